//! A method: its name, its parameters, what it answers and what can go wrong.
//!
//! One table of these registers the methods, checks what callers give, and
//! writes the OpenRPC document, so that the three cannot differ.

use std::{future::Future, num::NonZero, pin::Pin, sync::Arc, thread, time::Duration};

use axum::http::Extensions;
use rustix::time::{ClockId, clock_gettime};
use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::Serialize;
use serde_json::value::{RawValue, to_raw_value};
use tokio::{sync::Semaphore, task::spawn_blocking, time::Instant};

use crate::{
    fault::Fault,
    limits::{
        self,
        rate::{ClientBucket, Rate},
    },
    methods::{Arguments, Param, workers::Workers},
    reason::Reason,
    view::View,
};

/// A JSON text that is ready to be sent.
pub(crate) type Json = Box<RawValue>;

type BlockingHandler = Arc<dyn Fn(&dyn View, &Arguments) -> Result<Json, Fault> + Send + Sync>;
type AsyncHandler = Arc<dyn Fn(Context, Arguments) -> Reply<Json> + Send + Sync>;

/// An answer that is waited for.
pub(crate) type Reply<T> = Pin<Box<dyn Future<Output = Result<T, Fault>> + Send>>;

/// What is said of a method.
#[derive(Clone, Copy, Debug)]
pub(crate) struct MethodInfo {
    /// Its name: `namespace_verbNoun`.
    pub(crate) name: &'static str,
    /// What it answers, in a sentence.
    pub(crate) summary: &'static str,
    /// Its parameters, in the order of positions; four at most.
    pub(crate) params: &'static [Param],
    /// What can go wrong beside what can always go wrong.
    pub(crate) errors: &'static [Reason],
}

/// How a method is carried out.
#[derive(Clone)]
pub(crate) enum Handler {
    /// By reading the ledger, which may block.
    Read(BlockingHandler),
    /// By waiting for the replica.
    Wait(AsyncHandler),
}

/// A method of the interface.
#[derive(Clone)]
pub(crate) struct Method {
    /// What is said of it.
    pub(crate) info: MethodInfo,
    /// The schema of its answer.
    pub(crate) result: fn(&mut SchemaGenerator) -> Schema,
    /// How it is carried out.
    pub(crate) handler: Handler,
}

/// A method that reads the ledger.
pub(crate) fn read<T: Serialize + JsonSchema + 'static>(
    info: MethodInfo,
    run: fn(&dyn View, &Arguments) -> Result<T, Fault>,
) -> Method {
    let handler: BlockingHandler = Arc::new(move |view, arguments| to_json(&run(view, arguments)?));
    Method { info, result: SchemaGenerator::subschema_for::<T>, handler: Handler::Read(handler) }
}

/// A method that waits.
pub(crate) fn wait<T: Serialize + JsonSchema + Send + 'static>(
    info: MethodInfo,
    run: fn(Context, Arguments) -> Reply<T>,
) -> Method {
    let handler: AsyncHandler = Arc::new(move |context, arguments| {
        let answer = run(context, arguments);
        Box::pin(async move { to_json(&answer.await?) })
    });
    Method { info, result: SchemaGenerator::subschema_for::<T>, handler: Handler::Wait(handler) }
}

/// Lists methods, a row each: the parameters, what can go wrong beside what can always go wrong, and what carries it out.
///
/// ```text
/// /// What it answers, in a sentence.
/// "namespace_verbNoun" [PARAM, PARAM] [REASON, REASON] => read function;
/// ```
macro_rules! methods {
    ($($(#[doc = $summary:literal])+ $name:literal [$($param:expr),* $(,)?] [$($reason:ident),*]
        => $way:ident $run:path;)+) => {
        vec![$($crate::methods::$way(
            $crate::methods::MethodInfo {
                name: $name,
                summary: const { concat!($($summary),+).trim_ascii() },
                params: const { &[$($param),*] },
                errors: &[$($crate::reason::Reason::$reason),*],
            },
            $run,
        )),+]
    };
}

pub(crate) use methods;

pub(super) fn to_json<T: Serialize>(answer: &T) -> Result<Json, Fault> {
    to_raw_value(answer).map_err(|_| Fault::new(Reason::INTERNAL, "the answer cannot be written as JSON"))
}

/// Whom a call is carried out for.
#[derive(Clone)]
pub(crate) struct Caller {
    /// What pays for its work.
    pub(crate) bucket: ClientBucket,
    /// What methods keep for the websocket that it came over; empty for any other call, and then without a cost.
    pub(crate) socket: Extensions,
}

/// Where calls are carried out: the view, and how many may read it at once.
#[derive(Clone)]
pub struct Context {
    /// What the node shows.
    pub(crate) view: Arc<dyn View>,
    /// How many calls one address may make.
    pub(crate) rate: Rate,
    /// None unless it is that of one call.
    pub(crate) caller: Option<Caller>,
    reads: Arc<Semaphore>,
    checks: Arc<Semaphore>,
    checkers: Arc<Workers>,
    dossiers: Arc<Semaphore>,
}

/// How long a core has worked for this thread.
fn work_done() -> Duration {
    let worked = clock_gettime(ClockId::ThreadCPUTime);
    Duration::try_from(worked).unwrap_or_default()
}

/// Does `work`, for which `bucket` pays if it takes long.
fn charged<T>(bucket: &ClientBucket, work: impl FnOnce() -> T) -> T {
    let (begun, before) = (Instant::now(), work_done());
    let result = work();
    // To read a thread's own clock is a call of the system, and no thread works for longer than has passed.
    if limits::CALL_WORK <= begun.elapsed() {
        bucket.charge_for(work_done().saturating_sub(before));
    }
    result
}

fn lost<E>(_: E) -> Fault {
    Fault::new(Reason::INTERNAL, "the read was given up")
}

impl Context {
    /// A context for calls on `view`.
    pub fn new(view: Arc<dyn View>) -> Self {
        let cores = thread::available_parallelism().map_or(1, NonZero::get);
        let checks = cores.div_ceil(limits::CORES_PER_CHECK);
        let semaphore = |permits| Arc::new(Semaphore::new(permits));
        Self {
            view,
            rate: Rate::default(),
            caller: None,
            reads: semaphore(limits::READS_MAX),
            checks: semaphore(checks.saturating_mul(limits::RECORDS_AT_ONCE * 2)),
            checkers: Arc::new(Workers::new(checks)),
            dossiers: semaphore(limits::DOSSIERS_MAX),
        }
    }

    /// The same for one call.
    pub(crate) fn of(&self, caller: Option<Caller>) -> Self {
        Self { caller, ..self.clone() }
    }

    /// Reads on a thread that may block, once there is a permit.
    pub async fn read<T: Send + 'static>(
        &self,
        read: impl FnOnce(&dyn View) -> Result<T, Fault> + Send + 'static,
    ) -> Result<T, Fault> {
        spawn_blocking(self.job((&self.reads, 1), read).await?).await.map_err(lost)?
    }

    /// The same for one key or one entry.
    pub(crate) async fn look_up<T: Send + 'static>(
        &self,
        read: impl FnOnce(&dyn View) -> Result<T, Fault> + Send + 'static,
    ) -> Result<T, Fault> {
        match self.checkers.run_here(self.job((&self.reads, 1), read).await?) {
            Ok(found) => found,
            Err(job) => spawn_blocking(job).await.map_err(lost)?,
        }
    }

    /// Checks what costs the processor more than the disk, once there is a permit.
    pub(crate) async fn check<T: Send + 'static>(
        &self,
        check: impl FnOnce(&dyn View) -> Result<T, Fault> + Send + 'static,
    ) -> Result<T, Fault> {
        self.checkers.run(1, self.job((&self.checks, 1), check).await?).await.map_err(lost)?
    }

    /// The same for so many `records`, `limits::RECORDS_AT_ONCE` at most, with a permit for each.
    pub(crate) async fn check_records<T: Send + 'static>(
        &self,
        records: usize,
        check: impl FnOnce(&dyn View) -> Result<T, Fault> + Send + 'static,
    ) -> Result<T, Fault> {
        let job = self.job((&self.checks, u32::try_from(records).map_err(lost)?), check).await?;
        match if records == 1 { self.checkers.run_here(job) } else { Err(job) } {
            Ok(checked) => checked,
            Err(job) => self.checkers.run(records, job).await.map_err(lost)?,
        }
    }

    /// Makes a dossier, once there is a permit.
    pub(crate) async fn make<T: Send + 'static>(
        &self,
        make: impl FnOnce(&dyn View) -> Result<T, Fault> + Send + 'static,
    ) -> Result<T, Fault> {
        spawn_blocking(self.job((&self.dossiers, 1), make).await?).await.map_err(lost)?
    }

    /// Waits for permits; what is left to do on a thread that may block.
    async fn job<T, F: FnOnce(&dyn View) -> T + Send>(
        &self,
        (permits, count): (&Arc<Semaphore>, u32),
        read: F,
    ) -> Result<impl FnOnce() -> T + Send + use<T, F>, Fault> {
        let permit = Arc::clone(permits).acquire_many_owned(count).await.map_err(lost)?;
        let (view, bucket) = (Arc::clone(&self.view), self.caller.as_ref().map(|caller| caller.bucket.clone()));
        // The permit goes along, so that a caller that leaves does not free it before
        // the thread is free.
        Ok(move || {
            let answer = match &bucket {
                Some(bucket) => charged(bucket, || read(view.as_ref())),
                None => read(view.as_ref()),
            };
            drop(permit);
            answer
        })
    }

    /// Carries out a call.
    pub(crate) async fn call(&self, handler: &Handler, arguments: Arguments) -> Result<Json, Fault> {
        match handler {
            Handler::Read(read) => {
                let read = Arc::clone(read);
                self.read(move |view| read(view, &arguments)).await
            }
            Handler::Wait(wait) => wait(self.clone(), arguments).await,
        }
    }
}

#[cfg(test)]
mod tests {
    use std::net::Ipv4Addr;

    use super::*;
    use crate::limits::rate::RateLimiter;

    #[tokio::test]
    async fn long_work_is_paid_for() {
        let limiter = Arc::new(RateLimiter::new(Rate { per_second: 1, burst: 100 }));
        let (client, now) = (Ipv4Addr::LOCALHOST.into(), Instant::now());
        assert_eq!(limiter.take(client, 0, now), Ok(()));
        charged(&ClientBucket { limiter: Arc::clone(&limiter), client }, || {
            let end = work_done() + limits::CALL_WORK * 3;
            while work_done() < end {}
        });
        assert!(limiter.take(client, 98, now).is_err());
    }
}
