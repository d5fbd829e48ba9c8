//! The certificate of a deliverable: a page to print, with the agreed text and how to check it.

use askama::Template;
use plenary_rpc::answer::{Block, Checkpoint, Deliverable, Record};

use crate::{
    deliverables::{
        self, deliverable,
        lifecycle::{Lifecycle, text},
        objection,
        qr_code::QrCode,
    },
    page::{Layout, PageError, PageRequest, Version, filters, request::params},
};

#[derive(Template)]
#[template(path = "certificate.html")]
struct CertificatePage {
    layout: Layout,
    deliverable: Deliverable,
    group: String,
    agreement: Option<Agreement>,
    verification: Option<VerificationLink>,
}

/// The address at which the file of a printed certificate is verified, also as a QR code.
struct VerificationLink {
    address: String,
    code: QrCode,
}

/// The agreed text, and its place in the ledger.
struct Agreement {
    summary: String,
    objections: String,
    challenges: String,
    version: Option<Version>,
    /// What has taken its place, by a correction or a redaction.
    current: Option<Version>,
    record: Record,
    block: Block,
    checkpoint: Option<Checkpoint>,
}

/// The certificate of a deliverable, or that there is none.
pub(crate) fn page(request: &PageRequest<'_>, id: &str) -> Result<String, PageError> {
    let lifecycle = Lifecycle::read(request, id)?;
    let page = CertificatePage {
        layout: request.layout(&format!("Certificate of {id}")),
        group: request.group.as_ref().map_or_default(|group| group.title.clone()),
        agreement: agreement(request, &lifecycle)?,
        verification: verification(request),
        deliverable: lifecycle.deliverable,
    };
    Ok(page.render()?)
}

fn verification(request: &PageRequest<'_>) -> Option<VerificationLink> {
    let address = format!("{}{}", request.address.origin.as_ref()?, request.paths.at(None).page("verify"));
    Some(VerificationLink { code: QrCode::of(&address)?, address })
}

fn agreement(request: &PageRequest<'_>, lifecycle: &Lifecycle) -> Result<Option<Agreement>, PageError> {
    let record = lifecycle.deliverable.approval.map(|record| request.record(record)).transpose()?.flatten();
    let Some((record, summary)) = record.zip(deliverable::agreed(&lifecycle.deliverable)) else {
        return Ok(None);
    };
    let mut versions = lifecycle.versions(request)?;
    // A correction may bring the same files back, so the time counts too.
    let is_agreed = |it: &Version| {
        it.time <= record.line.time && it.manifest.is_some_and(|it| it.to_string() == text(&record, "manifest"))
    };
    let place = versions.iter().position(is_agreed);
    let version = place.map(|place| versions.remove(place));
    Ok(Some(Agreement {
        summary,
        objections: objections(lifecycle),
        challenges: deliverables::open_challenges(&lifecycle.deliverable).join(", "),
        version,
        current: versions.into_iter().next().filter(|_| place != Some(0)),
        block: request.ask("ledger_getBlock", &params([("height", record.line.height.0.into())]))?,
        checkpoint: request.ask("ledger_getCheckpoint", &params([])).ok(),
        record,
    }))
}

/// How many objections there were, and how they ended.
fn objections(lifecycle: &Lifecycle) -> String {
    let endings: Vec<&str> = lifecycle.deliverable.objections.iter().map(|line| objection::ending(line).0).collect();
    let mut kinds = endings.clone();
    kinds.sort_unstable();
    kinds.dedup();
    let told = kinds.iter().map(|kind| format!("{} {kind}", endings.iter().filter(|ending| ending == &kind).count()));
    match endings.len() {
        0 => "No objection was raised.".to_owned(),
        1 => format!("One objection was raised; it was {}.", endings.concat()),
        count => format!("{count} objections were raised: {}.", told.collect::<Vec<_>>().join(", ")),
    }
}
