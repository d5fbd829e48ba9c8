//! Records that wait for a further signature, as the typed client leaves and fetches them.

use hyper::body::Bytes;
use plenary_core::{Digest, PartialRecord};

use super::{CALL_TIMEOUT, Client, ClientError, ProtocolProblem, Sent};
use crate::answer::RefusalLine;

impl Client {
    /// `PUT /pending`: leaves a record with the nodes, for those who have yet to sign it.
    pub async fn deposit(&self, record: &PartialRecord) -> Result<(), ClientError> {
        self.about_pending("PUT", "", record.to_string()).await.map(drop)
    }

    /// `GET /pending`: the records among whose signers the requester is.
    pub async fn pending(&self) -> Result<Vec<PartialRecord>, ClientError> {
        let texts: Option<Vec<String>> =
            serde_json::from_slice(&self.about_pending("GET", "", String::new()).await?).ok();
        let records =
            texts.and_then(|texts| texts.iter().map(|text| PartialRecord::parse(text.as_bytes()).ok()).collect());
        records.ok_or_else(|| self.protocol(ProtocolProblem::Form))
    }

    /// `DELETE /pending/ID`, with the first signer's signature of `pending::recall_text`.
    pub async fn recall(&self, id: Digest, armour: &str) -> Result<(), ClientError> {
        self.about_pending("DELETE", &format!("/{id}"), armour.to_owned()).await.map(drop)
    }

    async fn about_pending(&self, method: &'static str, below: &str, body: String) -> Result<Bytes, ClientError> {
        let (status, answer) = self.send(Sent { method, path: format!("/pending{below}"), body }, CALL_TIMEOUT).await?;
        if status.is_success() {
            return Ok(answer);
        }
        let RefusalLine { code, data } =
            serde_json::from_slice(&answer).map_err(|_| self.protocol(ProtocolProblem::Form))?;
        Err(ClientError::Refused { code, data: Box::new(data) })
    }
}
