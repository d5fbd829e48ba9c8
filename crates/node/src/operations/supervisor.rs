//! What a node tells systemd if that runs it: that it has started, that it is at work, and how it is.

use std::{
    env,
    os::{
        linux::net::SocketAddrExt as _,
        unix::net::{SocketAddr, UnixDatagram},
    },
    sync::Arc,
    time::Duration,
};

use tokio::{
    sync::watch,
    time::{sleep, timeout},
};

use crate::{opening::rebuild::Progress, shared::Shared};

/// How often it is told at least. An operator reads the status right after a start, when no other node is reached yet.
const USUALLY: Duration = Duration::from_secs(2);

/// How long it waits for a node that makes its ledger anew, from one sign of progress to the next.
const PATIENCE: Duration = Duration::from_secs(300);

/// The supervisor that started this process and wants to hear from it.
pub(crate) struct Supervisor {
    socket: UnixDatagram,
    every: Duration,
}

impl Supervisor {
    /// The one that the environment names, if there is one.
    pub(crate) fn of_process() -> Option<Self> {
        let name = env::var("NOTIFY_SOCKET").ok()?;
        let patience = env::var("WATCHDOG_USEC").ok().and_then(|text| text.parse().ok());
        Self::at(&name, patience.map(Duration::from_micros))
    }

    /// The one that listens on the socket `name`, and expects a sign of life within `patience`.
    fn at(name: &str, patience: Option<Duration>) -> Option<Self> {
        let address = match name.strip_prefix('@') {
            Some(name) => SocketAddr::from_abstract_name(name),
            None => SocketAddr::from_pathname(name),
        };
        let socket = UnixDatagram::unbound().ok()?;
        socket.connect_addr(&address.ok()?).ok()?;
        // A supervisor that does not read must not hold up the node.
        socket.set_nonblocking(true).ok()?;
        let every = patience.and_then(|patience| patience.checked_div(3)).unwrap_or(USUALLY).min(USUALLY);
        Some(Self { socket, every })
    }

    /// Tells how far the ledger is that the node makes anew before it starts; without progress its time runs out.
    pub(crate) async fn await_ledger(self, mut progress: watch::Receiver<Progress>) {
        while progress.changed().await.is_ok() {
            let words = progress.borrow_and_update().to_string();
            self.tell(&format!("EXTEND_TIMEOUT_USEC={}\nSTATUS={words}", PATIENCE.as_micros()));
            sleep(self.every).await;
        }
    }

    /// Tells that the node has started, and from then on how it is, until it is to stop.
    pub(crate) async fn accompany(self, node: Arc<Shared>, mut stop: watch::Receiver<bool>) {
        self.tell("READY=1");
        let _farewell = Farewell(&self);
        loop {
            let status = node.status.get();
            let (watchdog, agreement, ledger) =
                (node.watchdog.check(), node.agreement(&status), node.has_caught_up(&status));
            let ill = [&watchdog, &agreement].into_iter().find(|check| !check.holds);
            self.tell(&format!("STATUS={}", ill.unwrap_or(&ledger).words));
            if watchdog.holds {
                self.tell("WATCHDOG=1");
            }
            if timeout(self.every, stop.wait_for(|stop| *stop)).await.is_ok() {
                return;
            }
        }
    }

    fn tell(&self, what: &str) {
        // It is told again soon, and nothing depends on it here.
        drop(self.socket.send(what.as_bytes()));
    }
}

/// Tells that the node stops, also where that goes so fast that its tasks are cut off before they hear of it.
struct Farewell<'a>(&'a Supervisor);

impl Drop for Farewell<'_> {
    fn drop(&mut self) {
        self.0.tell("STOPPING=1");
    }
}

#[cfg(test)]
mod tests {
    use plenary_core::Height;

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn a_node_that_makes_its_ledger_anew_has_time_as_long_as_it_gets_on() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("notify");
        let listener = UnixDatagram::bind(&path).unwrap();
        listener.set_nonblocking(true).unwrap();
        let supervisor = Supervisor::at(path.to_str().unwrap(), None).unwrap();
        let (progress, heard) = watch::channel(Progress::default());
        let [height, last] = [3, 9].map(|height| Height::new(height).unwrap());
        progress.send_replace(Progress { height, last });
        drop(progress);
        supervisor.await_ledger(heard).await;
        let mut told = [0; 256];
        let length = listener.recv(&mut told).unwrap();
        let expected = "EXTEND_TIMEOUT_USEC=300000000\n\
                        STATUS=it takes over the ledger of an earlier version, at block 3 of 9";
        assert_eq!(str::from_utf8(&told[..length]), Ok(expected));
        assert!(listener.recv(&mut told).is_err(), "without progress nothing is told");
    }

    #[test]
    fn it_is_told_on_a_socket_with_a_path_or_without() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("notify");
        let abstract_name = format!("plenary-test-{}", std::process::id());
        let listeners = [
            (path.to_str().unwrap().to_owned(), UnixDatagram::bind(&path).unwrap()),
            (
                format!("@{abstract_name}"),
                UnixDatagram::bind_addr(&SocketAddr::from_abstract_name(&abstract_name).unwrap()).unwrap(),
            ),
        ];
        //    its patience, and how often it is told
        for ((name, listener), (patience, every)) in listeners.into_iter().zip([(3, 1), (120, 2)]) {
            let supervisor = Supervisor::at(&name, Some(Duration::from_secs(patience))).unwrap();
            assert_eq!(supervisor.every, Duration::from_secs(every));
            supervisor.tell("READY=1");
            let mut heard = [0; 64];
            let length = listener.recv(&mut heard).unwrap();
            assert_eq!(&heard[..length], b"READY=1");
        }
        assert!(Supervisor::at("/nowhere/notify", None).is_none());
    }
}
