//! The connection to a node: one call after the other, repeated and signed where the node asks for it.

use std::{
    pin::{Pin, pin},
    sync::atomic::{AtomicBool, Ordering},
    time::Duration,
};

use plenary_core::{Digest, TreeHead, merkle};
use plenary_rpc::{
    answer::Page,
    client::{Client, ClientError, Part},
};
use tokio::runtime::{Builder, Runtime};

use crate::{client::credentials::Credentials, problem::Problem};

/// How often a call is repeated after the node refused it as one too many.
const PATIENCE: u32 = 20;

/// The pause before the next try, if the node does not name one.
const PAUSE: Duration = Duration::from_millis(500);

/// How many items of a list are asked for at once.
const PAGE: usize = 500;

/// A connection to a node, with the credentials of the person who asks.
#[derive(Debug)]
pub struct Remote {
    runtime: Runtime,
    client: Client,
    credentials: Credentials,
    /// Whether the person must do something for each signature that the node asks for.
    needs_person: AtomicBool,
}

impl Remote {
    /// The node at `url`; nothing is sent yet.
    pub fn new(url: &str, credentials: Credentials) -> Result<Self, Problem> {
        let runtime = Builder::new_current_thread().enable_all().build();
        let runtime = runtime.map_err(|_| Problem::Defect("the system gives no event queue"))?;
        Ok(Self { runtime, client: Client::new(url)?, credentials, needs_person: AtomicBool::new(false) })
    }

    /// Another node, asked by the same person.
    pub fn another(&self, url: &str) -> Result<Self, Problem> {
        Self::new(url, self.credentials.clone())
    }

    /// The node's address.
    pub fn url(&self) -> String {
        self.client.url()
    }

    /// The credentials of the person who asks.
    pub const fn credentials(&self) -> &Credentials {
        &self.credentials
    }

    /// Whether each call costs the person a passphrase or a touch; a command then makes no call that it can do without.
    pub fn needs_person(&self) -> bool {
        self.needs_person.load(Ordering::Relaxed)
    }

    /// Names the reader in every call from now on.
    pub fn name(&self, reader: &str) {
        self.client.pass().name(reader);
    }

    /// Makes one call; repeats it if the node is busy, and signs it if the node answers members alone.
    pub fn ask<T>(&self, mut call: impl AsyncFnMut(&Client) -> Result<T, ClientError>) -> Result<T, Problem> {
        let (mut left, mut is_named, mut is_signed) = (PATIENCE, false, false);
        loop {
            let mut answer = None;
            self.wait(pin!(async { answer = Some(call(&self.client).await) }));
            match answer.ok_or(Problem::Defect("a call has no end"))? {
                Err(ClientError::Refused { data, .. }) if data.reason == "rate_limited" && left > 0 => {
                    self.pause(data.retry_after_ms.map_or(PAUSE, Duration::from_millis));
                    // A signature is good for one call.
                    (left, is_signed) = (left.saturating_sub(1), false);
                }
                Err(ClientError::Refused { code, data }) if data.reason == "not_signed" && !is_named => {
                    let Some(reader) = self.credentials.reader() else {
                        return Err(ClientError::Refused { code, data }.into());
                    };
                    self.name(&reader);
                    is_named = true;
                }
                Err(ClientError::Unsigned { text, .. }) if !is_signed => {
                    let key = self.credentials.key()?;
                    self.needs_person.store(!key.is_unattended(), Ordering::Relaxed);
                    self.client.pass().sign(&self.credentials.sign(&key, &text)?);
                    is_signed = true;
                }
                answer => return answer.map_err(Problem::from),
            }
        }
    }

    /// Asks for all pages of a list, and gives them as one.
    pub fn all<T>(
        &self,
        list: impl AsyncFn(&Client, &Part) -> Result<Page<T>, ClientError>,
    ) -> Result<Page<T>, Problem> {
        let mut whole: Option<Page<T>> = None;
        let mut part = Part { limit: Some(PAGE), cursor: None };
        loop {
            let page = self.ask(async |client| list(client, &part).await)?;
            part.cursor = page.next_cursor.clone();
            let mut sum = match whole {
                Some(Page { mut items, .. }) => {
                    items.extend(page.items);
                    Page { items, ..page }
                }
                None => page,
            };
            if part.cursor.is_none() {
                (sum.has_more, sum.next_cursor) = (false, None);
                return Ok(sum);
            }
            whole = Some(sum);
        }
    }

    /// The node's proof that its log began with `small` when it was `large`; empty if it needs or has none.
    pub fn path_between(&self, small: TreeHead, large: TreeHead) -> Result<Vec<Digest>, Problem> {
        if small.size == large.size {
            return Ok(Vec::new());
        }
        match self.ask(async |client| client.consistency(small.size, large.size).await) {
            Ok(answer) => Ok(answer.path.into_iter().map(|hash| hash.0).collect()),
            Err(Problem::Node(ClientError::Refused { .. })) => Ok(Vec::new()),
            Err(problem) => Err(problem),
        }
    }

    /// Whether the node proves that the larger of two heads began with the other.
    pub fn shows_one_log(&self, one: TreeHead, other: TreeHead) -> bool {
        let (small, large) = if one.size <= other.size { (one, other) } else { (other, one) };
        self.path_between(small, large).is_ok_and(|path| merkle::verify_consistency(&small, &large, &path).is_ok())
    }

    /// Waits before something is asked again.
    pub fn pause(&self, pause: Duration) {
        // A timer can only be made inside the runtime.
        self.wait(pin!(async { tokio::time::sleep(pause).await }));
    }

    /// Not generic: the runtime's loop would be compiled again for each type.
    fn wait(&self, work: Pin<&mut dyn Future<Output = ()>>) {
        self.runtime.block_on(work);
    }
}
