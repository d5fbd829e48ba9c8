//! `plenary record`: signs and sends record files, which their signers pass on to each other.

use std::path::{Path, PathBuf};

use plenary_core::{
    PartialRecord, Signer,
    record::{FILE_BYTES_MAX, NAMESPACE},
    signature::passkey::ARMOUR_BYTES_MAX,
};
use serde_json::json;

use crate::{
    args::{RecordVerb, values},
    client::{anchors, session::Session},
    exit::Exit,
    files, forms,
    problem::Problem,
    screen::{Screen, record},
    submission::{self, FollowUp, receipt_folder::ReceiptFolder},
    text::{plain, quoted},
};

mod pending;

/// Carries out a verb.
pub fn run(verb: &RecordVerb, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    match verb {
        RecordVerb::Sign { more, .. } | RecordVerb::Submit { more, .. } if screen.is_json() && !more.is_empty() => {
            Err(Problem::usage("--json tells of one record", "name one file, or leave --json out"))
        }
        RecordVerb::Sign { file, more } => sign(&Vec::from_iter([file].into_iter().chain(more)), session, screen),
        RecordVerb::Submit { file, more } => {
            [file].into_iter().chain(more).try_fold(Exit::Done, |_, file| submit(file, session, screen))
        }
        RecordVerb::Make { record_type, form } => {
            forms::record::run(values::parse_record_type("the type", record_type)?, form, session, screen)
        }
        RecordVerb::Deposit { file } => pending::deposit(file, &read(file)?, session, screen),
        RecordVerb::Collect { out } => pending::collect(out, session, screen),
        RecordVerb::Recall { file } => pending::recall(&read(file)?, session, screen),
        RecordVerb::Print { file } => print(file, session, screen),
        RecordVerb::Attach { file, signature } => attach(file, signature, session, screen),
    }
}

fn read(file: &Path) -> Result<PartialRecord, Problem> {
    Ok(PartialRecord::parse(files::read_text(file, FILE_BYTES_MAX)?.as_bytes())?)
}

/// All are shown before any is signed.
fn sign(files: &[&PathBuf], session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let mut partials = files.iter().map(|file| read(file)).collect::<Result<Vec<_>, _>>()?;
    for partial in &partials {
        check_time(partial, session)?;
        check_turn(partial, session)?;
        anchors::admit(partial.record().ledger, session.machine)?;
        screen.say(&describe(partial));
    }
    if session.settings.is_dry_run {
        return partials.iter().try_fold(Exit::Done, |_, it| {
            submission::show_dry_run(session, screen, it, "nothing was signed (dry run)")
        });
    }
    submission::sign_all(session, screen, &session.key()?, &mut partials)?;
    partials.iter().zip(files).try_fold(Exit::Done, |_, (partial, file)| submission::pass_on(screen, partial, file))
}

/// Shows the line, and the commands with which ssh-keygen signs it.
fn print(file: &Path, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let partial = read(file)?;
    check_time(&partial, session)?;
    let Some(Signer { role, who }) = partial.next_signer() else {
        return Err(submission::all_signed());
    };
    let name = quoted(file);
    let commands = [
        format!("head -n 1 {name} > {name}.line"),
        format!("ssh-keygen -Y sign -n {NAMESPACE} -f KEY {name}.line"),
        format!("plenary record attach {name} {name}.line.sig"),
    ];
    let line = String::from_utf8_lossy(partial.line()).into_owned();
    screen.say(&describe(&partial));
    screen.show(&format!("{}\n\nto sign it as the {role} {who}, with ssh-keygen alone:\n", plain(line.trim_end())))?;
    screen.show(&commands.iter().map(|command| format!("  {command}\n")).collect::<String>())?;
    screen.json(&json!({ "id": partial.id().to_string(), "line": line, "commands": commands,
        "missing": { "as": role.as_str(), "who": who.as_str() } }))?;
    // A record file is its line and its signatures, one after the other.
    screen.say(&format!("without this program, cat {name}.line.sig >> {name} adds the signature as well"));
    screen.done(&format!("plenary record attach {name} {name}.line.sig    (once it is signed)"))
}

fn attach(file: &Path, signature: &Path, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let mut partial = read(file)?;
    check_time(&partial, session)?;
    let armour = files::read_text(signature, ARMOUR_BYTES_MAX)?;
    if session.settings.is_dry_run {
        partial.add(armour)?;
        return submission::show_dry_run(
            session,
            screen,
            &partial,
            "the signature is right; nothing was written (dry run)",
        );
    }
    partial.add(armour)?;
    submission::pass_on(screen, &partial, file)
}

fn submit(file: &Path, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let partial = read(file)?;
    check_time(&partial, session)?;
    let record = partial.complete()?;
    submission::enclosures::find(file, &record.record().body, session)?;
    if session.settings.is_dry_run {
        return submission::show_dry_run(session, screen, &partial, "nothing was sent (dry run)");
    }
    // A record that is sent again out of the folder for its receipt gets that receipt there.
    let folder = file.parent().filter(|folder| folder.is_dir() && file.ends_with("record"));
    let document = folder.unwrap_or(file);
    let next = format!("plenary verify receipt {}", quoted(ReceiptFolder::beside(document).path()));
    let document = Some(document.to_path_buf());
    submission::submit(session, screen, &record, &FollowUp { document, next })
}

fn check_time(partial: &PartialRecord, session: &Session<'_>) -> Result<(), Problem> {
    let expires = partial.record().expires;
    if session.machine.now() <= expires {
        return Ok(());
    }
    Err(Problem::RecordStep {
        what: format!("the record's signatures lapsed at {expires}"),
        remedy: "make the record anew, and let all sign it before it expires".to_owned(),
    })
}

/// Refuses to sign out of turn, if the settings name a signer.
fn check_turn(partial: &PartialRecord, session: &Session<'_>) -> Result<(), Problem> {
    let Some(Signer { role, who }) = partial.next_signer() else {
        return Ok(());
    };
    let is_other_role = session.settings.role.is_some_and(|own| own.as_str() != role.as_str());
    let is_other_person = session.settings.who.as_ref().is_some_and(|own| own != who);
    if !is_other_role && !is_other_person {
        return Ok(());
    }
    Err(Problem::RecordStep {
        what: format!("the next to sign is the {role} {who}"),
        remedy: "pass the file to them, or correct --as and --who".to_owned(),
    })
}

/// What is about to be signed, in words and with every field.
fn describe(partial: &PartialRecord) -> String {
    let record = partial.record();
    let group = record.group.as_ref().map_or_default(|group| format!(" of {group}"));
    format!(
        "record     {}\ntype       {}{group}\nhappened   {}\nexpires    {}\n{}",
        partial.id(),
        plain(&record.record_type),
        record.at,
        record.expires,
        record::body(&record.body)
    )
}
