//! What a node attests of documents: that it holds every file of a text, or has destroyed what was redacted.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use plenary_core::{hash::Digest, record::Name, subject::Subject, time::Moment};
use plenary_procedure::{
    document::{holding::DocumentAttest, redaction::DocumentRedact},
    execute::Base as _,
    record::record_type::RecordType,
    state::{Noun as _, document::Holding},
    values::text::{Number, Text},
};
use plenary_rpc::view::{Submission, View as LedgerView};
use plenary_store::{Error as StoreError, View};
use tracing::{debug, info};

use crate::{
    attestor::Attestor,
    clock,
    documents::{Documents, mentions::AcceptedRecord},
};

/// How long an attestation may take to stand in the ledger until it is sent once more.
const AGAIN_MS: u64 = 10 * 60 * 1_000;

/// An attestation that the ledger does not have yet.
#[derive(Clone, Debug)]
pub(crate) struct PendingAttestation {
    group: Name,
    /// When the text was recorded.
    after: Moment,
    body: DocumentAttest,
}

impl PendingAttestation {
    /// What tells it from others: the text, or the record that redacted one.
    fn key(&self) -> Digest {
        self.body.redacted.map_or(self.body.manifest.0, |record| record.0)
    }
}

/// What a node attests, for the organisation that has entrusted it with a key.
pub(crate) struct Attestations {
    attestor: Attestor,
    documents: Arc<Documents>,
    /// The way into the ledger.
    view: Arc<dyn LedgerView>,
    /// Texts and redactions of which nothing is left to say.
    settled: BTreeSet<Digest>,
    /// Those that were attested, and how long the ledger may take until they are attested once more.
    sent: BTreeMap<Digest, Moment>,
}

impl Attestations {
    pub(crate) const fn new(attestor: Attestor, documents: Arc<Documents>, view: Arc<dyn LedgerView>) -> Self {
        Self { attestor, documents, view, settled: BTreeSet::new(), sent: BTreeMap::new() }
    }

    /// Whether the ledger knows the node's key.
    pub(crate) fn are_entrusted(&self, view: &View<'_>) -> Result<bool, StoreError> {
        self.attestor.is_entrusted(view)
    }

    /// What is to be attested now that a file of the text which `record` published is here.
    ///
    /// Once a quorum of the validators has attested a text, the others need not.
    pub(crate) fn of_held(
        &mut self,
        view: &View<'_>,
        record: &AcceptedRecord,
    ) -> Result<Option<PendingAttestation>, StoreError> {
        let Some(edition) = record.edition() else { return Ok(None) };
        let manifest = edition.manifest();
        let documents = Arc::clone(&self.documents);
        let is_whole = || edition.documents.iter().all(|it| documents.shelf.size(&it.digest.0).is_some());
        let pending = pending(record, &edition.number, manifest, None).filter(|pending| !self.is_over(pending));
        let Some(pending) = pending else { return Ok(None) };
        let holders = holding(view, &pending)?.holders;
        if holders.contains(&Text(self.attestor.organization.clone()))
            || documents.shared.schedule().current.policy.quorum() <= holders.len()
        {
            self.settled.insert(manifest);
            return Ok(None);
        }
        Ok(is_whole().then_some(pending))
    }

    /// What is to be attested now that what `record` redacted is destroyed.
    pub(crate) fn of_destroyed(
        &mut self,
        view: &View<'_>,
        record: &AcceptedRecord,
    ) -> Result<Option<PendingAttestation>, StoreError> {
        let body = RecordType::DOCUMENT_REDACT.read::<DocumentRedact>(&record.record.body).ok();
        let pending =
            body.and_then(|body| pending(record, &body.document?.to_string(), body.before.0, Some(Text(record.id))));
        let Some(pending) = pending.filter(|pending| !self.is_over(pending)) else { return Ok(None) };
        if holding(view, &pending)?.destroyed.contains(&Text(self.attestor.organization.clone())) {
            self.settled.insert(pending.key());
            return Ok(None);
        }
        Ok(Some(pending))
    }

    /// Sends an attestation in.
    pub(crate) async fn send(&mut self, pending: &PendingAttestation) {
        let about = (&pending.group, RecordType::DOCUMENT_ATTEST);
        let record = self.attestor.sign(&self.documents.shared, about, pending.after, &pending.body);
        let Some(record) = record else { return };
        let (document, manifest) = (&pending.body.document, &pending.body.manifest);
        match self.view.submit(record).await {
            Ok(Submission::Refused(refusal)) => {
                // A text that gave way to another before anybody attested it.
                debug!(%document, %manifest, %refusal, "an attestation is not taken");
                self.settled.insert(pending.key());
            }
            Ok(Submission::Final { .. } | Submission::Pending | Submission::Unknown) => {
                let is_destroyed = pending.body.redacted.is_some();
                info!(%document, %manifest, is_destroyed, "attested");
                self.sent.insert(pending.key(), clock::now().plus_ms(AGAIN_MS));
            }
            // It is found again.
            Err(error) => debug!(%error, "an attestation cannot be sent now"),
        }
    }

    fn is_over(&mut self, pending: &PendingAttestation) -> bool {
        let now = clock::now();
        self.sent.retain(|_, until| now < *until);
        self.settled.contains(&pending.key()) || self.sent.contains_key(&pending.key())
    }
}

fn pending(
    record: &AcceptedRecord,
    number: &str,
    manifest: Digest,
    redacted: Option<Text<Digest>>,
) -> Option<PendingAttestation> {
    let document = Text(Number::parse(number)?);
    let body = DocumentAttest { document, manifest: Text(manifest), redacted };
    Some(PendingAttestation { group: record.record.group.clone()?, after: record.outcome.time, body })
}

fn holding(view: &View<'_>, pending: &PendingAttestation) -> Result<Holding, StoreError> {
    let subject = Subject::parse(&format!("{}/holding/{}", pending.group, pending.body.manifest.0.to_hex()));
    let state = subject.map(|subject| view.state(&subject)).transpose()?.flatten();
    Ok(state.and_then(Holding::take).unwrap_or_default())
}
