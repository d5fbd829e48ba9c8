//! One record as it was signed, with its findings and its receipt.

use askama::Template;
use plenary_procedure::values::document;
use plenary_rpc::answer::{Receipt, Record, Sequel};
use serde_json::Value;

use crate::page::{
    File, Finding, Layout, Link, PageError, PageRequest, RecordRow, filters, finding::written, format, link, offer,
    record_row::summary, request::params,
};

#[derive(Template)]
#[template(path = "record.html")]
struct RecordPage {
    layout: Layout,
    summary: String,
    record: Record,
    signers: Vec<Link>,
    sequel: Sequel,
    subjects: Vec<Link>,
    body: Vec<(String, String)>,
    documents: Vec<File>,
    findings: Vec<Finding>,
    receipt: Option<Receipt>,
}

impl RecordPage {
    /// The name of its receipt, below the pages of records.
    fn receipt_name(&self) -> String {
        format!("{}/receipt.tar", self.record.line.id)
    }
}

/// The record that an address names, by its id, with or without `sha256:`, or by the index of its entry.
pub(crate) fn reference(id: &str) -> Value {
    match id.parse::<u64>() {
        Ok(index) if id.len() < 20 => index.into(),
        _ if id.starts_with("sha256:") => id.into(),
        _ => format!("sha256:{id}").into(),
    }
}

/// The page of a record.
pub(crate) fn page(request: &PageRequest<'_>, id: &str) -> Result<String, PageError> {
    let record: Record = request.ask("ledger_getRecord", &params([("id", reference(id))]))?;
    let own = request.group.as_ref().map(|group| group.id.as_str());
    let summary = summary(&record.line.record_type);
    let RecordRow { signers, .. } = RecordRow::of(record.line.clone(), &request.paths, own);
    let mut subjects: Vec<Link> =
        record.line.subjects.iter().map(|subject| link::to_subject(subject, &request.paths, own)).collect();
    // Several chains may have the same page.
    subjects.dedup();
    let page = RecordPage {
        layout: request.layout(&format::title(&summary)).offering(offer::of_record(request, &record, "mistake")),
        summary,
        signers,
        sequel: request.sequel(&record.line)?,
        subjects,
        body: record.body.iter().map(|(name, value)| (format::title(name), written(value))).collect(),
        documents: document::named(&record.body).iter().map(|it| File::of(it, request)).collect::<Result<_, _>>()?,
        findings: record.line.findings.iter().cloned().map(Finding::from).collect(),
        // The newest records have a receipt as soon as a quorum has cosigned them.
        receipt: request.ask("proof_getReceipt", &params([("id", record.line.index.0.into())])).ok(),
        record,
    };
    Ok(page.render()?)
}
