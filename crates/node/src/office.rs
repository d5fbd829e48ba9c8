//! The node's part in the work of its office: the way to other offices, and the tasks that keep that work going.

use std::{fs, os::unix::fs::PermissionsExt as _, path::Path, sync::Arc, time::Duration};

use plenary_core::Name;
use plenary_net::PeerName;
use plenary_office::{
    Office, Settings,
    error::OfficeError,
    mail::{
        MailSettings, Mailer,
        relay::{Relay, Server},
    },
    peers::Peers,
};
use plenary_rpc::{
    session,
    view::{Seat, Submission, View, ViewError},
};
use plenary_vault::vault::Vault;
use tokio::{
    runtime::Handle,
    sync::Semaphore,
    task::{self, JoinSet},
    time::{Instant, sleep},
};
use tracing::error;

use crate::{
    config::{self, Config},
    documents::exchange::{DocumentExchange, DocumentRequest},
    error::NodeError,
    home::Home,
    shared::Shared,
};

/// The pause between two turns of a task.
const TURN: Duration = Duration::from_secs(1);

/// After how many turns the ledger is looked at again, at the latest and at the earliest.
const IDLE_TURNS: u32 = 60;
const BUSY_TURNS: u32 = 2;

/// How many questions to other offices may be under way: anybody can cause one, and each holds a thread of the pages.
const ASKING_MAX: usize = 3;

/// How long one is tried, and the pause between two tries: a node answers one question at a time.
const ASK_WITHIN: Duration = Duration::from_secs(4);
const ASK_AGAIN: Duration = Duration::from_millis(130);

/// The office of the node that answers members on `port`, and what sends its mail.
pub(crate) fn open(
    view: Arc<dyn View>,
    home: &Home,
    config: &Config,
    port: u16,
) -> Result<(Arc<Office>, Option<Mailer>), NodeError> {
    let vault =
        config.vault.organization.as_ref().map(|_| Vault::open(&home.path().join(&config.vault.folder))).transpose()?;
    let settings = Settings {
        folder: home.office(),
        origin: config.web.public_url.as_deref().map_or_else(|| format!("http://localhost:{port}"), session::origin_of),
        sites: config.web.sites.iter().map(|(id, site)| (id.clone(), session::origin_of(site))).collect(),
        organization: config.vault.organization.clone().map(|name| name.0),
        shared_with: config.vault.shared_with.clone().map(|name| name.0),
        sends_mail: config.mail.server.is_some(),
    };
    let (office, sends_news) = (
        Arc::new(Office::new(view, vault, settings)),
        config.mail.sender.as_ref().is_some_and(|it| it.0.as_str() == config.name),
    );
    let settings = MailSettings { sends_news, organizations: config.mail.organizations.clone() };
    let mailer = relay(home, config)?.map(|relay| Mailer::open(Arc::clone(&office), relay, settings)).transpose()?;
    Ok((office, mailer))
}

/// Connects to the mail server that the settings name, and sends nothing; whether they name one.
pub fn check_mail(home: &Home, config: &Config) -> Result<bool, NodeError> {
    relay(home, config)?
        .map_or(Ok(false), |relay| relay.check().map(|()| true).map_err(|error| NodeError::Mail(error.to_string())))
}

fn relay(home: &Home, config: &Config) -> Result<Option<Relay>, NodeError> {
    let Some((server, from)) = config.mail.server.as_deref().and_then(Server::parse).zip(config.mail.from.as_ref())
    else {
        return Ok(None);
    };
    let credentials = config.mail.credentials.as_ref().map(|path| credentials(&home.path().join(path))).transpose()?;
    let credentials = credentials.as_ref().map(|(user, password)| (user.as_str(), password.as_str()));
    Relay::new(&server, from, credentials).map(Some).map_err(|error| NodeError::Mail(error.to_string()))
}

fn credentials(path: &Path) -> Result<(String, String), NodeError> {
    let wrong = |what: &str| NodeError::Mail(format!("{} {what}", path.display()));
    let text = config::read_text(path).map_err(|error| wrong(&format!("cannot be read: {error}")))?;
    // What systemd hands to a service looks as if its group could read it.
    if fs::metadata(path).is_ok_and(|it| it.permissions().mode() & 0o007 != 0) {
        return Err(wrong("can be read by everybody"));
    }
    let mut lines = text.lines().map(str::to_owned);
    lines.next().zip(lines.next()).ok_or_else(|| wrong("has fewer than two lines"))
}

/// The offices of the other validators.
pub(crate) struct OtherOffices {
    shared: Arc<Shared>,
    exchange: Arc<DocumentExchange>,
    runtime: Handle,
    asking: Semaphore,
}

impl OtherOffices {
    pub(crate) fn new(shared: Arc<Shared>, exchange: Arc<DocumentExchange>) -> Self {
        Self { shared, exchange, runtime: Handle::current(), asking: Semaphore::new(ASKING_MAX) }
    }

    fn ask_one(&self, peer: PeerName, question: &[u8]) -> Option<Vec<u8>> {
        let _permit = self.asking.try_acquire().ok()?;
        // An older program would cut this node off for a question that it does not know.
        self.shared.status.get().peers.get(&peer)?.program.as_ref().filter(|program| !program.editions.is_empty())?;
        let (exchange, request) = (Arc::clone(&self.exchange), DocumentRequest::Office(question.to_vec()));
        // As a task, which ends with the node; a timer that this thread waited on would panic then.
        let asking = self.runtime.spawn(async move {
            let end = Instant::now().checked_add(ASK_WITHIN)?;
            loop {
                match exchange.ask(peer, &request).await {
                    None if Instant::now() < end => sleep(ASK_AGAIN).await,
                    answer => return answer,
                }
            }
        });
        self.runtime.block_on(asking).ok()?
    }
}

impl Peers for OtherOffices {
    fn ask(&self, organization: &Name, question: &[u8]) -> Vec<Option<Vec<u8>>> {
        let schedule = self.shared.schedule();
        let theirs = schedule
            .current
            .seats
            .iter()
            .filter(|seat| seat.validator.organization == *organization && !self.shared.is_own(seat));
        theirs.map(|seat| self.ask_one(seat.peer, question)).collect()
    }
}

/// When a task last looked at the ledger, and what it last complained of.
#[derive(Default)]
struct Rounds {
    size: u64,
    turns: u32,
    /// How many turns it waits while the log stays as it is.
    pause: u32,
    trouble: String,
}

impl Rounds {
    /// Whether it is time to look again.
    fn is_due(&mut self, view: &dyn View) -> bool {
        let size = view.head().map_or(0, |head| head.log.size);
        self.turns = self.turns.saturating_add(1);
        let is_due = self.turns >= if size == self.size { self.pause } else { BUSY_TURNS };
        if is_due {
            // What another node does about the same record comes a little later.
            self.pause =
                if size == self.size { self.pause.saturating_mul(2).clamp(BUSY_TURNS, IDLE_TURNS) } else { BUSY_TURNS };
            (self.size, self.turns) = (size, 0);
        }
        is_due
    }

    /// Says what is wrong once, and again when that changes.
    fn note<T>(&mut self, result: Result<T, impl ToString>) -> Option<T> {
        let trouble = match result {
            Ok(done) => return Some(done),
            Err(error) => error.to_string(),
        };
        if trouble != self.trouble {
            error!(error = trouble, "the office cannot do its work");
            self.trouble = trouble;
        }
        None
    }
}

/// Starts the tasks of a node with a vault.
pub(crate) fn start(
    tasks: &mut JoinSet<()>,
    view: Arc<dyn View>,
    (office, mailer): (Arc<Office>, Option<Mailer>),
    peers: Arc<OtherOffices>,
) {
    if office.has_vault() {
        tasks.spawn(take_in(Arc::clone(&view), office, peers));
    }
    if let Some(mailer) = mailer {
        tasks.spawn(send_mail(view, mailer));
    }
}

/// Sends the joining records in that are admitted, and keeps the vault up with those that the ledger has taken.
async fn take_in(view: Arc<dyn View>, office: Arc<Office>, peers: Arc<OtherOffices>) {
    let mut rounds = Rounds::default();
    loop {
        sleep(TURN).await;
        if !rounds.is_due(&*view) {
            continue;
        }
        let (office, peers) = (Arc::clone(&office), Arc::clone(&peers));
        let Ok((admitted, copied)) = task::spawn_blocking(move || (office.settle(), office.copy_vaults(&*peers))).await
        else {
            return;
        };
        rounds.note(copied);
        for record in rounds.note(admitted).into_iter().flatten() {
            let Some(record) = rounds.note(record) else { continue };
            if let Ok(Submission::Refused(refusal)) = view.submit(record).await {
                rounds
                    .note::<()>(Err(format!("the ledger does not take a joining record that is admitted: {refusal}")));
            }
        }
    }
}

/// Whether most validators are known to have no block that this node lacks.
fn is_up_to_date(view: &dyn View) -> Result<bool, ViewError> {
    let (peers, own) = (view.peers()?, view.status()?);
    let level =
        peers.iter().filter(|peer| peer.validator.is_some() && peer.height.is_some_and(|it| it <= own.head.height));
    Ok(level.count().saturating_add(usize::from(own.seat == Seat::Validator)) > view.validators()?.len() / 2)
}

async fn send_mail(view: Arc<dyn View>, mut mailer: Mailer) {
    let mut rounds = Rounds::default();
    loop {
        // A node that is behind would remind of what is done, and write to somebody who is erased.
        while !is_up_to_date(&*view).unwrap_or(false) {
            sleep(TURN).await;
        }
        let is_due = rounds.is_due(&*view);
        let turn = task::spawn_blocking(move || {
            let reminded = if is_due { mailer.gather_reminders() } else { Ok(()) };
            let done: [Result<bool, OfficeError>; 4] = [
                reminded.map(|()| false),
                mailer.gather_invitations().map(|()| false),
                mailer.gather_records(),
                mailer.send(),
            ];
            (mailer, done)
        });
        let Ok((own, done)) = turn.await else { return };
        mailer = own;
        if !done.map(|has_more| rounds.note(has_more)).contains(&Some(true)) {
            sleep(TURN).await;
        }
    }
}
