//! How much memory answers may take up while they are sent: what a slow client has not read yet waits there.

use std::{net::IpAddr, sync::Arc};

use axum::{
    body::{Body, Bytes, HttpBody as _},
    response::Response,
};
use http_body_util::BodyExt as _;

use crate::{
    fault::Fault,
    limits::{
        self, client,
        quota::{Permit, Quota},
    },
    reason::Reason,
};

/// The bytes of answers that are being sent to all clients, and the client of one connection.
#[derive(Clone, Debug)]
pub(crate) struct SendQuota {
    sending: Quota<IpAddr>,
    client: IpAddr,
}

impl SendQuota {
    /// The share that `client` has in what is being sent.
    pub(crate) const fn new(sending: Quota<IpAddr>, client: IpAddr) -> Self {
        Self { sending, client }
    }

    /// A permit for so many bytes of an answer, which needs none if it is small.
    pub(crate) fn try_acquire(&self, bytes: usize) -> Result<Option<Permit<IpAddr>>, Fault> {
        if bytes <= limits::SMALL_BYTES_MAX {
            return Ok(None);
        }
        let own = client::share(self.client, limits::SENDING_PER_CLIENT_BYTES_MAX, limits::SENDING_BYTES_MAX);
        let permit = self.sending.try_acquire(self.client, bytes, own).ok_or_else(|| {
            let fault = Fault::new(Reason::RATE_LIMITED, "answers that are still being read leave no room for more");
            fault.retry_after(limits::WRITE_STALL.as_secs().saturating_mul(1_000))
        })?;
        Ok(Some(permit))
    }

    /// An answer that holds a permit for its bytes until the last is sent; refused if there is no room.
    ///
    /// One that is made while it is sent always has room.
    pub(crate) fn hold(&self, answer: Response) -> Result<Response, Fault> {
        let bytes = answer.body().size_hint().exact().and_then(|bytes| usize::try_from(bytes).ok());
        let Some(permit) = self.try_acquire(bytes.unwrap_or_default())?.map(Arc::new) else { return Ok(answer) };
        let hold = move |bytes| Bytes::from_owner(Permitted { bytes, _permit: Arc::clone(&permit) });
        Ok(answer.map(|body| Body::new(body.map_frame(move |frame| frame.map_data(&hold)))))
    }
}

/// Bytes with their permit, wherever they wait.
struct Permitted {
    bytes: Bytes,
    _permit: Arc<Permit<IpAddr>>,
}

impl AsRef<[u8]> for Permitted {
    fn as_ref(&self) -> &[u8] {
        &self.bytes
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn an_answer_has_its_permit_until_its_last_byte_is_gone() {
        let sending = Quota::new(limits::SENDING_BYTES_MAX);
        let [quota, other] = [1, 2].map(|last| SendQuota::new(sending.clone(), IpAddr::from([192, 0, 2, last])));
        let answer = |bytes| Response::new(Body::from(vec![0; bytes]));
        let most = limits::SENDING_PER_CLIENT_BYTES_MAX;
        let sent = quota.hold(answer(most)).unwrap();
        assert_eq!(quota.hold(answer(most)).unwrap_err().data.reason, "rate_limited");
        assert!(quota.hold(answer(limits::SMALL_BYTES_MAX)).is_ok());
        assert!(other.hold(answer(most)).is_ok());
        let last = sent.into_body().collect().await.unwrap().to_bytes().split_off(most - 1);
        assert!(quota.hold(answer(most)).is_err());
        drop(last);
        assert!(quota.hold(answer(most)).is_ok());
    }
}
