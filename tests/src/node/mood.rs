//! The troubles and the lies that a test can ask of a node.

use plenary_rpc::view::ViewError;

/// How a node behaves.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Mood {
    /// As it should.
    Well,
    /// Records wait for ever.
    Slow,
    /// Records wait for ever, and nothing is cosigned.
    Stuck,
    /// Records are final, and a witness is away without whom there is no receipt.
    Unwitnessed,
    /// Nobody has cosigned its newest block, or it hides that.
    Ahead,
    /// A block comes whenever a slot or a dossier is asked for, and the last two are never cosigned.
    Busy,
    /// More records come than it can take.
    Overloaded,
    /// Two validators are missing.
    Short,
    /// What it gives out as the record at index 2 is another.
    Lying,
    /// It gives the receipt of the entry at index 2 and the dossier of `tsb`, whichever are asked for.
    Confused,
    /// A rule refuses every record.
    Strict,
    /// It can say nothing about a record.
    Silent(ViewError),
    /// It never answers what is asked about a record.
    Hanging,
    /// Every read fails.
    Broken(ViewError),
}
