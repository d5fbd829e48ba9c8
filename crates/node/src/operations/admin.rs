//! The commands of an operator to a node that runs, over a Unix socket in its home.
//!
//! A command is one line of text, the answer begins with `ok` or `error`. Every user
//! who may write to the socket may give commands, so its permissions are the only
//! password: nothing of this is on any network.

use std::{
    fmt,
    fs::{self, File, Permissions},
    io::{self, BufRead as _, BufReader, Read as _, Write as _},
    os::{
        fd::AsRawFd as _,
        unix::{fs::PermissionsExt as _, net::UnixStream as Client},
    },
    path::PathBuf,
    time::Duration,
};

use thiserror::Error;
use tokio::{
    io::{AsyncBufReadExt as _, AsyncReadExt as _, AsyncWriteExt as _, BufReader as Lines},
    net::{UnixListener, UnixStream},
    sync::watch,
    task::spawn_blocking,
    time::{sleep, timeout},
};
use tracing::{info, warn};

use crate::{home::Home, log};

/// The socket's name in a node's home.
const NAME: &str = "admin";

/// Its permissions: for the owner and the group of the node.
const MODE: u32 = 0o660;

/// The longest command, in bytes.
const COMMAND_BYTES_MAX: u64 = 4_096;

/// How long an operator may take to give a command, and the node to take up its work again.
const TIMEOUT: Duration = Duration::from_secs(5);

/// What an operator can command.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Command {
    /// Hand out the ledger for a backup.
    Backup,
    /// Log by another filter, or say by which.
    Log(Option<String>),
    /// Stop, after what is under way.
    Stop,
}

/// Why a command was not carried out.
#[derive(Debug, Error)]
pub enum AdminError {
    /// No node runs in the home, or the user may not use the socket.
    #[error("{path} does not answer: {error}", path = path.display())]
    Silent {
        /// The socket.
        path: PathBuf,
        /// What the system says.
        error: io::Error,
    },
    /// The node refused.
    #[error("{0}")]
    Refused(String),
}

impl Command {
    fn parse(line: &str) -> Option<Self> {
        let line = line.trim_end();
        let (word, rest) = line.split_once(' ').unwrap_or((line, ""));
        match (word, rest) {
            ("backup", "") => Some(Self::Backup),
            ("log", "") => Some(Self::Log(None)),
            ("log", filter) => Some(Self::Log(Some(filter.to_owned()))),
            ("stop", "") => Some(Self::Stop),
            (_, _) => None,
        }
    }
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Backup => f.write_str("backup"),
            Self::Log(None) => f.write_str("log"),
            Self::Log(Some(filter)) => write!(f, "log {filter}"),
            Self::Stop => f.write_str("stop"),
        }
    }
}

impl Home {
    /// The socket for commands.
    pub fn admin(&self) -> PathBuf {
        self.path().join(NAME)
    }
}

/// Sends a command to the node that runs in `home`, and returns its answer.
pub fn send(home: &Home, command: &Command) -> Result<String, AdminError> {
    let silent = |error| AdminError::Silent { path: home.admin(), error };
    let (_folder, path) = address(home).map_err(silent)?;
    let mut stream = Client::connect(path).map_err(silent)?;
    writeln!(stream, "{command}").map_err(silent)?;
    let mut answer = String::new();
    BufReader::new(&stream).read_line(&mut answer).map_err(silent)?;
    if *command == Command::Stop {
        // The node lets go once it has come to its end.
        stream.read_to_end(&mut Vec::new()).map_err(silent)?;
    }
    match answer.trim_end().split_once(' ') {
        Some(("ok", said)) => Ok(said.to_owned()),
        Some((_, said)) => Err(AdminError::Refused(said.to_owned())),
        None => Err(silent(io::ErrorKind::UnexpectedEof.into())),
    }
}

/// Has the node that runs in `home` write its ledger to `out`, in the form of a backup's.
pub(crate) fn copy_ledger(home: &Home, out: &mut dyn io::Write) -> Result<(), AdminError> {
    let silent = |error| AdminError::Silent { path: home.admin(), error };
    let (_folder, path) = address(home).map_err(silent)?;
    let mut stream = Client::connect(path).map_err(silent)?;
    writeln!(stream, "{}", Command::Backup).map_err(silent)?;
    let mut reader = BufReader::new(&stream);
    let mut answer = String::new();
    reader.read_line(&mut answer).map_err(silent)?;
    if !answer.starts_with("ok ") {
        return Err(AdminError::Refused(answer.trim_end().trim_start_matches("error ").to_owned()));
    }
    io::copy(&mut reader, out).map(drop).map_err(silent)
}

/// The socket's address by way of its open folder: an address has room for 107
/// bytes, and a home may have a longer path.
fn address(home: &Home) -> io::Result<(File, PathBuf)> {
    let folder = File::open(home.path())?;
    let path = format!("/proc/self/fd/{}/{NAME}", folder.as_raw_fd());
    Ok((folder, path.into()))
}

/// The socket where commands are taken; this process alone has the home, so a socket that is there is an old one.
pub(crate) fn open(home: &Home) -> io::Result<UnixListener> {
    match fs::remove_file(home.admin()) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
        Ok(()) | Err(_) => {}
    }
    let (_folder, path) = address(home)?;
    let listener = UnixListener::bind(path)?;
    fs::set_permissions(home.admin(), Permissions::from_mode(MODE))?;
    Ok(listener)
}

/// Takes commands, one after the other, until the node is to stop; `write_ledger` writes the ledger for a backup.
///
/// The operator who has stopped the node waits until the stream that is returned closes.
pub(crate) async fn serve<E: fmt::Display + Send + 'static>(
    listener: UnixListener,
    stop: watch::Sender<bool>,
    write_ledger: impl Fn(Client) -> Result<(), E> + Clone + Send + 'static,
) -> UnixStream {
    loop {
        let stream = match listener.accept().await {
            Ok((stream, _)) => stream,
            Err(error) => {
                warn!(%error, "an order could not be taken");
                sleep(TIMEOUT).await;
                continue;
            }
        };
        let Ok(Ok((stream, Some(command)))) = timeout(TIMEOUT, attend(stream)).await else { continue };
        match command {
            Command::Log(_) => {}
            Command::Backup => {
                let write_ledger = write_ledger.clone();
                // Other commands are taken meanwhile.
                spawn_blocking(move || {
                    let lent = blocking(stream).map_err(|error| error.to_string());
                    match lent.and_then(|stream| write_ledger(stream).map_err(|error| error.to_string())) {
                        Ok(()) => info!("the ledger was handed out for a backup"),
                        Err(error) => warn!(%error, "the ledger was not handed out whole"),
                    }
                });
            }
            Command::Stop => {
                info!("an operator stops this node");
                stop.send_replace(true);
                return stream;
            }
        }
    }
}

/// The same stream for a thread of its own, which does not wait for ever.
fn blocking(stream: UnixStream) -> io::Result<Client> {
    let stream = stream.into_std()?;
    stream.set_nonblocking(false)?;
    stream.set_write_timeout(Some(TIMEOUT))?;
    Ok(stream)
}

/// Hears a command, carries it out unless it takes longer, and answers.
async fn attend(mut stream: UnixStream) -> io::Result<(UnixStream, Option<Command>)> {
    let mut line = String::new();
    Lines::new((&mut stream).take(COMMAND_BYTES_MAX)).read_line(&mut line).await?;
    let command = Command::parse(&line);
    let answer = match &command {
        Some(Command::Log(None)) => log::filter(),
        Some(Command::Log(Some(filter))) => log::choose(filter).map(|()| filter.clone()),
        Some(Command::Backup) => Ok("the ledger follows".to_owned()),
        Some(Command::Stop) => Ok("the node stops".to_owned()),
        None => {
            stream.write_all(b"error this is no order: there are backup, log, log FILTER and stop\n").await?;
            return Ok((stream, None));
        }
    };
    let answer = match answer {
        Ok(said) => format!("ok {said}\n"),
        Err(error) => format!("error {error}\n"),
    };
    stream.write_all(answer.as_bytes()).await?;
    Ok((stream, command))
}

#[cfg(test)]
mod tests {
    use std::{assert_matches, thread};

    use super::*;

    #[test]
    fn a_command_is_read_as_it_was_written() {
        for command in [
            Command::Backup,
            Command::Log(None),
            Command::Log(Some("info,plenary_net=debug".to_owned())),
            Command::Stop,
        ] {
            assert_eq!(Command::parse(&format!("{command}\n")), Some(command));
        }
        for line in ["", "halt", "stop now", "LOG"] {
            assert_eq!(Command::parse(line), None, "{line:?}");
        }
    }

    #[tokio::test]
    async fn commands_are_taken_in_a_home_with_a_long_path_and_by_the_group_alone() {
        let folder = tempfile::tempdir().unwrap();
        let long = folder.path().join("a".repeat(120));
        fs::create_dir(&long).unwrap();
        let home = Home::new(long);
        assert_matches!(send(&home, &Command::Stop), Err(AdminError::Silent { .. }));
        drop(open(&home).unwrap());
        let listener = open(&home).unwrap();
        assert_eq!(fs::metadata(home.admin()).unwrap().permissions().mode() & 0o7777, 0o660);
        let (stop, mut stopped) = watch::channel(false);
        let serving = tokio::spawn(serve(listener, stop, |_| Ok::<(), io::Error>(())));

        let send = |command: Command| {
            let home = home.clone();
            thread::spawn(move || send(&home, &command).map_err(|error| error.to_string()))
        };
        let refused = spawn_blocking({
            let asked = send(Command::Log(Some("info,=".to_owned())));
            move || asked.join().unwrap()
        });
        assert!(refused.await.unwrap().is_err());
        let asked = send(Command::Stop);
        stopped.wait_for(|stop| *stop).await.unwrap();
        assert!(!asked.is_finished(), "the node has not come to its end");
        drop(serving.await.unwrap());
        assert_eq!(asked.join().unwrap(), Ok("the node stops".to_owned()));
    }
}
