//! Proofs that nothing about a subject was left out, and a look at proofs for
//! those who have no means to check them.

use std::sync::Arc;

use plenary_core::{Receipt, Subject, merkle};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    fault::Fault,
    json::{Hash, Number},
    methods::{
        Arguments, Context, Kind, Method, Reply,
        ledger::{proof::once_cosigned, record::text},
        methods, required,
    },
    reason::Reason,
    view::View,
};

/// The slot of a subject, and its way to a checkpoint.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Completeness {
    /// The subject.
    pub subject: String,
    /// How many records are about it.
    pub count: Number,
    /// The hash over them, in their order.
    pub head: Hash,
    /// The place of its slot among all slots.
    pub slot: Number,
    /// The RFC 9162 path from the slot to the root in the seal.
    pub path: Vec<Hash>,
    /// The seal, which is the last entry under the checkpoint.
    pub seal: String,
    /// Its index, and its path to the checkpoint's root.
    pub seal_path: String,
    /// The C2SP tlog-checkpoint.
    pub checkpoint: String,
}

/// How a proof came out.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum VerdictWord {
    /// The entry is in this node's log, as the proof says.
    Verified,
    /// It is not.
    NotVerified,
    /// The proof is about a part of the log that this node does not have yet.
    CannotTell,
}

/// What a node makes of a proof.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct ProofVerdict {
    /// How it came out.
    pub verdict: VerdictWord,
    /// Why, in a sentence.
    pub words: String,
}

/// The methods.
pub(crate) fn methods() -> Vec<Method> {
    methods! {
        /// The proof of how many records a subject has, and of the hash over them: who holds as many knows that none
        /// was left out.
        "proof_getCompleteness" [required("subject", Kind::Subject, "The subject.")]
            [NO_SUCH_SUBJECT, NOT_COSIGNED, HISTORY_NOT_HERE] => wait completeness;
        /// Whether a receipt is of this node's log. Who does not trust the node checks by other means, such as plenary
        /// verify.
        "proof_verify" [
            required("entry", Kind::Text, "The entry, byte for byte."),
            required("proof", Kind::Text, "Its C2SP tlog-proof."),
        ] [] => read verify;
    }
}

fn completeness(context: Context, arguments: Arguments) -> Reply<Completeness> {
    Box::pin(async move {
        let absent = || Fault::new(Reason::NO_SUCH_SUBJECT, "no record is about this subject");
        let subject: Arc<Subject> = Arc::new(arguments.subject("subject").ok_or_else(absent)?);
        let find = |asked| {
            let subject = Arc::clone(&subject);
            context.read(move |view| {
                let proven = view.slot_proof(&subject, asked)?.ok_or_else(absent)?;
                Ok(Completeness {
                    subject: subject.to_string(),
                    count: Number(proven.slot.chain.count),
                    head: Hash(proven.slot.chain.head),
                    slot: Number(proven.slot.index),
                    path: proven.path.into_iter().map(Hash).collect(),
                    seal: text(proven.seal)?,
                    seal_path: proven.seal_path,
                    checkpoint: proven.checkpoint,
                })
            })
        };
        once_cosigned(&context, find).await
    })
}

fn verify(view: &dyn View, arguments: &Arguments) -> Result<ProofVerdict, Fault> {
    let (entry, proof) = (arguments.text("entry").unwrap_or_default(), arguments.text("proof").unwrap_or_default());
    let (verdict, words) = judge(view, entry.as_bytes(), proof)?;
    Ok(ProofVerdict { verdict, words })
}

/// The checkpoint needs no signatures where its head is one that the log here has had.
fn judge(view: &dyn View, entry: &[u8], proof: &str) -> Result<(VerdictWord, String), Fault> {
    let fails = |words: String| Ok((VerdictWord::NotVerified, words));
    let receipt = match Receipt::parse(proof) {
        Ok(receipt) => receipt,
        Err(error) => return fails(format!("the proof cannot be read: {error}")),
    };
    let (old, new) = (receipt.checkpoint.head, view.head()?.log);
    if merkle::verify_inclusion(merkle::leaf_hash(entry), receipt.index, &old, &receipt.path).is_err() {
        return fails("the entry is not in the log that the checkpoint is of".to_owned());
    }
    if new.size < old.size {
        let words = format!("this node's log has {} entries, and the checkpoint is of {}", new.size, old.size);
        return Ok((VerdictWord::CannotTell, words));
    }
    if merkle::verify_consistency(&old, &new, &view.consistency(old.size, new.size)?).is_err() {
        return fails("the checkpoint is not of this ledger".to_owned());
    }
    Ok((VerdictWord::Verified, format!("the entry is number {} of this node's log", receipt.index)))
}
