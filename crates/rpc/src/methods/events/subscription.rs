//! Subscriptions: what a websocket is told without asking again.
//!
//! A subscription is a place in the log and no queue. Its websocket reads the
//! next page when the client has taken the last one, so a slow client costs
//! nothing but time.

use std::{
    collections::VecDeque,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::{
    fault::{Fault, FaultData},
    json::Number,
    limits,
    methods::{
        Arguments, Context, Kind, Method, MethodInfo, Reply,
        events::{AFTER, ERRORS, Events, FILTER, Follower},
        required, wait,
    },
    reason::Reason,
};

/// The method that notifications name.
const NOTIFICATION: &str = "events_notification";

const SUBSCRIBE: MethodInfo = MethodInfo {
    name: "events_subscribe",
    summary: "Sends the records that become final after a place in the log, as notifications named \
              events_notification whose params are an EventsNotification; on a websocket alone.",
    params: &[AFTER, FILTER],
    errors: &{
        let [cursor, group, meeting, deliverable, organization, history, stopped] = ERRORS;
        let (socket, many) = (Reason::NEEDS_WEBSOCKET, Reason::TOO_MANY_SUBSCRIPTIONS);
        [cursor, group, meeting, deliverable, organization, history, stopped, socket, many]
    },
};

const UNSUBSCRIBE: MethodInfo = MethodInfo {
    name: "events_unsubscribe",
    summary: "Ends a subscription of this websocket, and tells where to go on.",
    params: &[required("subscription", Kind::Number, "The subscription's number.")],
    errors: &[Reason::NO_SUCH_SUBSCRIPTION, Reason::NEEDS_WEBSOCKET],
};

/// A subscription, and where it stands.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Subscription {
    /// Its number on this websocket.
    pub subscription: Number,
    /// Everything before this place has been sent or was not wanted.
    pub cursor: String,
}

/// What `events_notification` says: the next events, or why there are no more.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct EventsNotification {
    /// The subscription's number.
    pub subscription: Number,
    /// The next events. There may be none: then the cursor has moved on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<Events>,
    /// Why the subscription has ended; the last cursor is where to go on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub end: Option<FaultData>,
}

/// The methods.
pub(crate) fn methods() -> Vec<Method> {
    vec![wait(SUBSCRIBE, subscribe), wait(UNSUBSCRIBE, unsubscribe)]
}

fn subscribe(context: Context, arguments: Arguments) -> Reply<Subscription> {
    Box::pin(async move {
        let subscriptions = of_socket(&context)?;
        let follower = Follower::open(&context, arguments).await?;
        subscriptions.add(follower)
    })
}

fn unsubscribe(context: Context, arguments: Arguments) -> Reply<Subscription> {
    Box::pin(async move {
        let number = arguments.number("subscription").unwrap_or_default();
        let absent = || Fault::new(Reason::NO_SUCH_SUBSCRIPTION, "this websocket has no such subscription");
        let ended = of_socket(&context)?.take(|held| held.number == number).ok_or_else(absent)?;
        Ok(Subscription { subscription: Number(number), cursor: ended.follower.cursor() })
    })
}

fn of_socket(context: &Context) -> Result<Subscriptions, Fault> {
    let absent = || Fault::new(Reason::NEEDS_WEBSOCKET, "a call that is answered once cannot be told more later");
    context.caller.as_ref().and_then(|caller| caller.socket.get().cloned()).ok_or_else(absent)
}

/// The subscriptions of one websocket.
#[derive(Clone, Debug, Default)]
pub(crate) struct Subscriptions(Arc<Mutex<Table>>);

#[derive(Debug, Default)]
struct Table {
    /// The number that was given last.
    last: u64,
    /// Those that are alive; the one that was served last stands last.
    held: VecDeque<Held>,
}

#[derive(Debug)]
struct Held {
    number: u64,
    follower: Follower,
    /// The place that the client was told last.
    told: u64,
}

impl Subscriptions {
    fn add(&self, follower: Follower) -> Result<Subscription, Fault> {
        let mut table = self.table();
        if limits::SUBSCRIPTIONS_MAX <= table.held.len() {
            let message = format!("this websocket has {} subscriptions already", table.held.len());
            return Err(Fault::new(Reason::TOO_MANY_SUBSCRIPTIONS, message));
        }
        table.last = table.last.saturating_add(1);
        let number = table.last;
        let answer = Subscription { subscription: Number(number), cursor: follower.cursor() };
        table.held.push_back(Held { number, told: follower.position(), follower });
        Ok(answer)
    }

    fn take(&self, is_meant: impl Fn(&Held) -> bool) -> Option<Held> {
        let mut table = self.table();
        let at = table.held.iter().position(is_meant)?;
        table.held.remove(at)
    }

    /// Whether a log of `size` entries has something that no subscription's client was told yet.
    pub(crate) fn are_behind(&self, size: u64) -> bool {
        self.table().held.iter().any(|held| held.follower.is_behind(size))
    }

    /// Reads on for the subscription whose turn it is; the notification to send, if there is something to say.
    ///
    /// Calls of the same websocket are answered before and after, so that no
    /// subscription is ended meanwhile.
    pub(crate) async fn read(&self, context: &Context, size: u64) -> Option<String> {
        let mut held = self.take(|held| held.follower.is_behind(size))?;
        let subscription = Number(held.number);
        let notification = match held.follower.read(context).await {
            Ok(events) => {
                let left_out = held.follower.position().saturating_sub(held.told);
                let is_told = !events.events.is_empty() || limits::EVENTS_SCAN_MAX <= left_out;
                if is_told {
                    held.told = held.follower.position();
                }
                self.table().held.push_back(held);
                is_told.then_some(EventsNotification { subscription, next: Some(events), end: None })
            }
            Err(fault) => Some(EventsNotification { subscription, next: None, end: Some(*fault.data) }),
        };
        notification.map(|params| json!({ "jsonrpc": "2.0", "method": NOTIFICATION, "params": params }).to_string())
    }

    fn table(&self) -> MutexGuard<'_, Table> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
