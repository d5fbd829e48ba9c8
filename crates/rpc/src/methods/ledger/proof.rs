//! Methods that hand out proofs, which anyone can check without this node.

use std::sync::Arc;

use plenary_core::{Height, Subject};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use tokio::time::sleep;

use crate::{
    fault::Fault,
    json::{Bytes, Hash, Number},
    limits,
    methods::{
        Arguments, Context, EntryAt, Kind, Method, Param, Reply, ledger::record::text, methods, optional, required,
    },
    reason::Reason,
    view::{ChangeView, View, ViewError},
};

/// An entry with the proof that it is in the log.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Receipt {
    /// The entry's place in the log.
    pub index: Number,
    /// The entry, byte for byte.
    pub entry: String,
    /// The C2SP tlog-proof.
    pub proof: String,
    /// After the first epoch: every change of validators with its proof, in their order.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub epochs: Vec<Change>,
    /// The seal that is the last entry under the proof's checkpoint.
    pub seal: String,
    /// Its index, and its path to the checkpoint's root.
    pub seal_path: String,
}

/// A change of validators with the proof that it is in the log of the epoch before it.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Change {
    /// The entry of its record, byte for byte.
    pub entry: String,
    /// The C2SP tlog-proof, under a checkpoint of the epoch before.
    pub proof: String,
}

/// Everything that an auditor checks of one subject.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Dossier {
    /// The subject.
    pub subject: String,
    /// The file: a deterministic archive, as docs/protocol.md describes it.
    pub file: Bytes,
}

/// The proof that the log only grew.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Consistency {
    /// The earlier size.
    pub old: Number,
    /// The later size.
    pub size: Number,
    /// The RFC 9162 path.
    pub path: Vec<Hash>,
}

/// From where on a dossier proves growth.
pub(crate) const SINCE: Param =
    optional("since", Kind::Number, "The size of an older checkpoint, from which the log's growth is proven.");

/// Of when a dossier is.
pub(crate) const AT: Param = optional("at", Kind::At, "The end of the ledger, or a deliverable's last approval.");

/// The methods.
pub(crate) fn methods() -> Vec<Method> {
    methods! {
        /// An entry of the log with the proof that validators have signed for it.
        "proof_getReceipt" [required("id", Kind::Entry, "The record's id, or the entry's place in the log.")]
            [NO_SUCH_RECORD, NOT_COSIGNED, HISTORY_NOT_HERE] => read receipt;
        /// The proof that the log only grew from one size to another.
        "proof_getConsistency" [
            required("old", Kind::Number, "The earlier size; at least 1."),
            optional("size", Kind::Number, "The later size; the log's own if absent."),
        ] [BAD_PARAM, HISTORY_NOT_HERE] => read consistency;
        /// Every change of validators that is closed, with the proof that those before it signed for it.
        "proof_listChanges" [] [HISTORY_NOT_HERE] => read changes;
        /// Everything that an auditor checks of one subject, as one file.
        "proof_getDossier" [required("subject", Kind::Subject, "The subject."), SINCE, AT]
            [NO_SUCH_SUBJECT, NO_APPROVAL, NOT_COSIGNED, HISTORY_NOT_HERE, DOSSIER_TOO_LARGE] => wait dossier;
    }
}

fn dossier(context: Context, arguments: Arguments) -> Reply<Dossier> {
    Box::pin(async move {
        let absent = || Fault::new(Reason::NO_SUCH_SUBJECT, "no record is about this subject");
        let subject = arguments.subject("subject").ok_or_else(absent)?;
        dossier_of(&context, subject, Arc::new(arguments)).await
    })
}

/// The dossier of a subject, as `since` and `at` ask for.
pub(crate) async fn dossier_of(
    context: &Context,
    subject: Subject,
    arguments: Arc<Arguments>,
) -> Result<Dossier, Fault> {
    let make = |asked| {
        let (subject, arguments) = (subject.clone(), Arc::clone(&arguments));
        context.make(move |view| make_dossier(view, &subject, asked, &arguments))
    };
    once_cosigned(context, make).await
}

/// Asks until the last block is cosigned, as long as that takes where no validator is missing.
///
/// `ask` is told the same height each time: on a busy ledger there is always a newer block without a checkpoint.
pub(crate) async fn once_cosigned<T, A: Future<Output = Result<T, Fault>>>(
    context: &Context,
    ask: impl Fn(Height) -> A,
) -> Result<T, Fault> {
    let asked = context.read(|view| Ok(view.head()?.height)).await?;
    for _ in 1..limits::DOSSIER_TRIES {
        match ask(asked).await {
            Err(fault) if fault.data.reason == Reason::NOT_COSIGNED.as_str() => sleep(limits::DOSSIER_PAUSE).await,
            other => return other,
        }
    }
    ask(asked).await
}

fn make_dossier(view: &dyn View, subject: &Subject, asked: Height, arguments: &Arguments) -> Result<Dossier, Fault> {
    let absent = || Fault::new(Reason::NO_SUCH_SUBJECT, "no record is about this subject");
    let since = arguments.number("since");
    let file = if arguments.text("at") == Some("approval") {
        if since.is_some() {
            let message = "a dossier of an approval is handed out as it was kept, without since";
            return Err(Fault::new(Reason::BAD_PARAM, message));
        }
        let message = "no dossier of an approval of this subject is kept here";
        view.approval_dossier(subject)?.ok_or_else(|| Fault::new(Reason::NO_APPROVAL, message))?
    } else {
        let size = view.head()?.log.size;
        if since.is_some_and(|since| since == 0 || size < since) {
            return Err(Fault::new(Reason::BAD_PARAM, format!("since must be 1 to {size}")));
        }
        view.dossier(subject, asked, since)?.ok_or_else(absent)?
    };
    if limits::DOSSIER_BYTES_MAX < file.len() {
        return Err(ViewError::TooLarge(limits::DOSSIER_BYTES_MAX).into());
    }
    Ok(Dossier { subject: subject.to_string(), file: Bytes(file) })
}

fn receipt(view: &dyn View, arguments: &Arguments) -> Result<Receipt, Fault> {
    let absent = || Fault::new(Reason::NO_SUCH_RECORD, "the log has no such entry");
    let index = match arguments.entry("id").ok_or_else(absent)? {
        EntryAt::Record(id) => view.record_index(&id)?.ok_or_else(absent)?,
        EntryAt::Index(index) => index,
    };
    let receipt = view.receipt(index)?.ok_or_else(absent)?;
    Ok(Receipt {
        index: Number(receipt.index),
        entry: text(receipt.entry)?,
        proof: receipt.proof,
        epochs: receipt.epochs.into_iter().map(change).collect::<Result<_, _>>()?,
        seal: text(receipt.seal)?,
        seal_path: receipt.seal_path,
    })
}

fn changes(view: &dyn View, _: &Arguments) -> Result<Vec<Change>, Fault> {
    view.changes()?.into_iter().map(change).collect()
}

fn change(change: ChangeView) -> Result<Change, Fault> {
    Ok(Change { entry: text(change.entry)?, proof: change.proof })
}

fn consistency(view: &dyn View, arguments: &Arguments) -> Result<Consistency, Fault> {
    let size = view.head()?.log.size;
    let old = arguments.number("old").unwrap_or_default();
    let new = arguments.number("size").unwrap_or(size);
    if old == 0 || new < old || size < new {
        let message = format!("sizes must be 1 to {size}, the earlier one first");
        return Err(Fault::new(Reason::BAD_PARAM, message));
    }
    let path = view.consistency(old, new)?;
    Ok(Consistency { old: Number(old), size: Number(new), path: path.into_iter().map(Hash).collect() })
}
