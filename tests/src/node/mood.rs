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
    /// It tells the record at index 2 as that at the next, and as all that any subject has; its receipts are true.
    Mistaken,
    /// It tells entries with the second text in place of the first; its receipts are true.
    Misquoting(&'static str, &'static str),
    /// A rule refuses every record.
    Strict,
    /// It can say nothing about a record.
    Silent(ViewError),
    /// It cannot say how it is.
    Unaware,
    /// It never answers what is asked about a record.
    Hanging,
    /// Every read fails.
    Broken(ViewError),
}

impl Mood {
    /// Whether a record that is sent becomes final.
    pub(super) fn takes_records(&self) -> bool {
        let is_sound = matches!(self, Self::Well | Self::Unwitnessed | Self::Ahead | Self::Busy | Self::Short);
        is_sound || matches!(self, Self::Lying | Self::Confused | Self::Mistaken | Self::Misquoting(..))
    }
}

/// An entry with one text in place of another.
pub(super) fn misquoted(entry: Vec<u8>, what: &str, with: &str) -> Vec<u8> {
    String::from_utf8(entry).unwrap().replace(what, with).into_bytes()
}
