//! Documents on their way between this machine and a node.
//!
//! A node takes what a record names from anybody, and anything else from members;
//! it hands out public documents to everybody, and the others to those who may read them.
//! Where it asks for a signature, one request is signed, and nothing else.

use std::{
    fs::{self, File, OpenOptions, TryLockError},
    io::Write as _,
    path::Path,
    time::Duration,
};

use plenary_core::{Digest, Object, Record};
use plenary_procedure::{
    record::RecordType,
    values::{Pid, document},
};
use plenary_rpc::client::{
    Client, ClientError, ProtocolProblem,
    transfer::{Outgoing, Standing},
};
use plenary_verifier::receipt::FileIdentity;

use crate::{
    client::session::Session,
    files::read_file,
    problem::Problem,
    screen::Screen,
    submission::{document::BYTES_MAX, identity},
    text::plain,
};

/// How often a node is asked for the holders of a document, and the pause between two questions.
const ASKS: u32 = 20;
const PAUSE: Duration = Duration::from_millis(500);

/// Bytes after which it is said how far a document is.
const TELL_EVERY: u64 = 8 << 20;

/// Sends the files of this command that a record names which waits for its block: until then no other node copies them.
pub fn put_waiting(body: &Object, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<(), Problem> {
    for document in document::named(body) {
        if let Some(file) = session.file(&document.digest.0) {
            leave(&file, &document.digest.0, session, screen)?;
        }
    }
    Ok(())
}

/// Sends the files of this command that a record names, now that it is final.
pub fn put_named(record: &Record, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<(), Problem> {
    let has_names = RecordType::parse(&record.record_type).is_some_and(|it| it.about().is_restricted);
    for document in document::named(&record.body) {
        let digest = document.digest.0;
        match session.file(&digest) {
            // No quorum of the validators need come to hold it.
            Some(file) if has_names => drop(leave(&file, &digest, session, screen)?),
            Some(file) => {
                let holders = send(&file, &digest, session, screen)?;
                screen.say(&format!(
                    "held       {} by {}",
                    plain(&file.display().to_string()),
                    plain(&held_by(&holders))
                ));
            }
            None => screen.say(&format!("elsewhere  {digest}: plenary document put FILE sends it, if nobody has")),
        }
    }
    Ok(())
}

/// The holders of a document, in words.
pub fn held_by(holders: &[String]) -> String {
    match holders {
        [] => "the node alone".to_owned(),
        [one] => format!("1 validator: {one}"),
        many => format!("{} validators: {}", many.len(), many.join(", ")),
    }
}

/// Sends a file to the node unless it is there; how it stood before.
fn leave(file: &Path, digest: &Digest, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Standing, Problem> {
    let standing = session.remote.ask(async |client| client.document_standing(digest).await)?;
    if standing.size.is_none() {
        upload(file, digest, &standing, session, screen)?;
    }
    Ok(standing)
}

/// Sends a file unless it is there, waits until a quorum holds it, and gives the holders.
pub fn send(
    file: &Path,
    digest: &Digest,
    session: &Session<'_>,
    screen: &mut Screen<'_>,
) -> Result<Vec<String>, Problem> {
    let standing = leave(file, digest, session, screen)?;
    if session.remote.needs_person() {
        return Ok(standing.holders);
    }
    let quorum = session.remote.ask(async |client| client.status().await)?.quorum.0;
    let mut holders = standing.holders;
    for _ in 0..ASKS {
        if holders.len() >= usize::try_from(quorum).unwrap_or(usize::MAX) {
            break;
        }
        session.remote.pause(PAUSE);
        let now = session.remote.ask(async |client| client.document_standing(digest).await)?;
        // What no record names yet is copied by nobody.
        if now.size.is_none() {
            break;
        }
        holders = now.holders;
    }
    Ok(holders)
}

fn upload(
    file: &Path,
    digest: &Digest,
    standing: &Standing,
    session: &Session<'_>,
    screen: &mut Screen<'_>,
) -> Result<(), Problem> {
    let name = plain(&file.display().to_string());
    let opened = File::open(file).map_err(|error| Problem::file(file, error))?;
    let size = opened.metadata().map_err(|error| Problem::file(file, error))?.len();
    let mut from = if standing.begun < size { standing.begun } else { 0 };
    loop {
        let outgoing = Outgoing { digest, file: &opened, size, from };
        let mut told = from;
        let sent = ask(session, async |client| {
            let mut tell = |through: u64| {
                if told.saturating_add(TELL_EVERY) <= through {
                    told = through;
                    screen.say(&format!("sending    {name}: {} of {} MiB", through >> 20, size >> 20));
                }
            };
            client.put_document(&outgoing, &mut tell).await
        });
        match sent {
            Err(Problem::Node(ClientError::Refused { data, .. }))
                if from > 0 && ["upload_gap", "hash_mismatch"].contains(&data.reason.as_str()) =>
            {
                // What was there was not the beginning of this file.
                from = 0;
            }
            sent => {
                sent?;
                screen.say(&format!("sent       {name}: {size} bytes"));
                return Ok(());
            }
        }
    }
}

/// Writes a document into a new file, and checks that it is the one.
///
/// It goes on from what an interrupted attempt has left in `NAME.partial`.
pub fn fetch(digest: &Digest, path: &Path, session: &Session<'_>) -> Result<FileIdentity, Problem> {
    if path.exists() {
        return Err(Problem::FileExists { path: path.to_path_buf() });
    }
    let partial = path.with_added_extension("partial");
    let file = OpenOptions::new().create(true).append(true).open(&partial);
    let mut file = file.map_err(|error| Problem::file(&partial, error))?;
    // Another command would go on writing to what this one has checked. Not every disk has locks.
    if let Err(TryLockError::WouldBlock) = file.try_lock() {
        return Err(Problem::taken(format!("another command is fetching {}", path.display()), "wait for its end"));
    }
    let begun = file.metadata().map_err(|error| Problem::file(&partial, error))?.len();
    let missing = begun..u64::try_from(BYTES_MAX).unwrap_or(u64::MAX);
    let mut failed = None;
    let mut keep = |bytes: &[u8]| file.write_all(bytes).inspect_err(|error| failed = Some(error.kind()));
    let got = ask(session, async |client| client.get_document(digest, missing.clone(), &mut keep).await);
    if let Some(kind) = failed {
        return Err(Problem::file(&partial, kind.into()));
    }
    if let Err(Problem::Node(ClientError::Protocol { problem: ProtocolProblem::TooLong, .. })) = &got {
        // What is longer than any document is the beginning of none.
        fs::remove_file(&partial).map_err(|error| Problem::file(&partial, error))?;
    }
    got?;
    let found = FileIdentity::of(&read_file(&partial, BYTES_MAX)?);
    if found.digest != *digest {
        fs::remove_file(&partial).map_err(|error| Problem::file(&partial, error))?;
        // What was there may have been the beginning of another revision, which is no fault of the node's.
        let other = Problem::OtherContent { expected: *digest, found: found.digest };
        return if begun == 0 { Err(other) } else { fetch(digest, path, session) };
    }
    fs::rename(&partial, path).map_err(|error| Problem::file(path, error))?;
    Ok(found)
}

/// Makes a request; if the node asks for a signature, the reader is found by the key.
pub fn ask<T>(
    session: &Session<'_>,
    mut call: impl AsyncFnMut(&Client) -> Result<T, ClientError>,
) -> Result<T, Problem> {
    match session.remote.ask(&mut call) {
        Err(problem) if problem.is_refusal("not_signed") => {
            session.remote.name(&reader(session)?);
            session.remote.ask(call)
        }
        answer => answer,
    }
}

/// The reader's name in a query: a participant with the group, or an organisation.
pub fn reader(session: &Session<'_>) -> Result<String, Problem> {
    let key = session.key()?;
    let mut who = session.settings.who.clone();
    for capacity in identity::KINDS {
        if who.is_none() {
            who = identity::find(session, capacity, key.public())?;
        }
    }
    let who = who.ok_or_else(|| identity::unknown(session, key.public()))?;
    if Pid::parse(who.as_str()).is_some() { session.id(who.as_str()) } else { Ok(who.to_string()) }
}
