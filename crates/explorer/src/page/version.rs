//! A version of a text: its files, and the contributions that went into it.

use plenary_procedure::{deliverable::BaselinePublish, values::document};
use plenary_rpc::{
    answer::Record,
    json::{Hash, Time},
};
use serde_json::Value;

use crate::page::{File, Link, PageError, PageRequest, link};

/// A version.
pub(crate) struct Version {
    /// What it is called, such as `Version 1`.
    pub(crate) title: String,
    /// When it was recorded.
    pub(crate) time: Time,
    /// The record that brought it.
    pub(crate) record: Hash,
    /// Its files.
    pub(crate) files: Vec<File>,
    /// The contributions that are taken into it.
    pub(crate) taken: Vec<Link>,
}

impl Version {
    /// The version that a record brought.
    pub(crate) fn of(title: String, record: &Record, request: &PageRequest<'_>) -> Result<Self, PageError> {
        let body = serde_json::from_value::<BaselinePublish>(Value::Object(record.body.clone()));
        let link = |number: String| Link { path: request.paths.to("contributions", &number), label: number };
        let taken = body.map_or_default(|body| body.taken);
        Ok(Self {
            title,
            time: record.line.time,
            record: record.line.id,
            files: document::named(&record.body).iter().map(|it| File::of(it, request)).collect::<Result<_, _>>()?,
            taken: taken.iter().map(|number| link(number.to_string())).collect(),
        })
    }

    /// The files of any record, called after who signed it.
    pub(crate) fn by_source(record: &Record, request: &PageRequest<'_>) -> Result<Self, PageError> {
        let signers = record.line.signers.iter().map(|it| link::to_signer(&it.role, &it.who, &request.paths).label);
        Self::of(format!("From {}", signers.collect::<Vec<_>>().join(" and ")), record, request)
    }

    /// The name of its receipt, below the pages of records.
    pub(crate) fn receipt(&self) -> String {
        format!("{}/receipt.tar", self.record)
    }
}
