//! `plenary network continue`: another network goes on with a ledger that has lost too many validators for good.

use std::path::{Path, PathBuf};

use plenary_core::{Demand, Predecessor, RecordFile, Signer};
use plenary_node::{
    home::Home,
    operations::{backup::Backup, continuation::Remains},
};
use serde_json::Value;

use super::{Invitation, read_requests, show_terms, terms_as_json};
use crate::{
    client::machine::Machine,
    commands::nodes::{
        backup,
        founding::{self, Foundation},
        rebuild,
    },
    exit::Exit,
    problem::Problem,
    screen::Screen,
    text::{plain, quoted},
};

/// What the person gives it: the new name of the log, and a notice.
type Wishes<'a> = (Option<&'a str>, Option<&'a str>);

/// Writes an invitation, and the log that goes on, to a new folder.
pub(super) fn run(
    (home, requests): (&Home, &[PathBuf]),
    wishes: Wishes<'_>,
    out: &Path,
    (machine, screen): (&Machine, &mut Screen<'_>),
) -> Result<Exit, Problem> {
    let remains = Remains::read(home, &mut |now| rebuild::tell(now, screen))?;
    let prepared = prepare(&remains, requests, wishes, (out, machine));
    let undecided = remains.undecided();
    remains.close()?;
    let invitation = prepared?;
    // Read as those who get it will read it, so that nothing unusable is sent out.
    Backup::at(out).verify_log(&mut |height| backup::tell(height, screen))?;
    show_terms(&invitation, screen)?;
    show_break(&invitation, screen)?;
    show_undecided(&undecided, screen)?;
    let mut told = terms_as_json(&invitation);
    if let Value::Object(fields) = &mut told {
        fields.insert("folder".to_owned(), out.display().to_string().into());
        fields.insert("undecided".to_owned(), undecided.iter().map(|file| file.id().to_string()).collect());
    }
    screen.json(&told)?;
    let (folder, ledger) = (out.display(), invitation.ledger());
    screen.say(&format!(
        "wrote {folder}; {} stays as it is: keep it, and start no node there any more\n\
         1. publish the fingerprint where the old one was published, and in a second place\n\
         2. send the folder to all validators of the new ledger\n\
         3. each of them joins, brings back documents, and starts its node\n\
         4. members trust the new fingerprint, and send again what had no receipt",
        home.path().display()
    ));
    screen.done(&format!("plenary network join {} --anchor {ledger}    (each validator)", quoted(folder.to_string())))
}

fn prepare(
    remains: &Remains,
    requests: &[PathBuf],
    (origin, notice): Wishes<'_>,
    (out, machine): (&Path, &Machine),
) -> Result<Invitation, Problem> {
    let (founders, nodes) = read_requests(requests)?;
    let (before, continues) = (remains.ledger(), remains.continuation());
    let number = continues.ledgers.len().saturating_add(1);
    let foundation = Foundation {
        origin: origin.map_or_else(|| format!("{}/{number}", before.founding().origin), str::to_owned),
        notice: notice.map(str::to_owned).or_else(|| before.genesis().notice.clone()),
        clock: before.genesis().clock,
        continues: Some(continues),
        time: machine.now(),
        authorities: Vec::new(),
        demand: Demand::default(),
    };
    let line = founding::found(foundation, &founders)?;
    remains.hand_over(&line, machine.now(), &Backup::at(out))?;
    let invitation = Invitation::of(line, nodes)?;
    invitation.write(out)?;
    Ok(invitation)
}

/// Says what goes on, and up to where.
fn show_break(invitation: &Invitation, screen: &mut Screen<'_>) -> Result<(), Problem> {
    let Some(Predecessor { height, size, checkpoint, .. }) =
        invitation.continues.as_ref().and_then(|continuation| continuation.ledgers.last())
    else {
        return Ok(());
    };
    screen.show(&format!(
        "goes on      all {size} entries up to block {height}; the last signed head has {}\n\
         compare      another home with a later block has more: continue from that one",
        checkpoint.head.size
    ))
}

/// Lists the records that were under way.
fn show_undecided(undecided: &[RecordFile], screen: &mut Screen<'_>) -> Result<(), Problem> {
    screen.show("cut          records without a receipt that stand in no block: to be signed and sent again")?;
    for file in undecided {
        let record = file.record();
        let signers: Vec<String> = record.signers.iter().map(|Signer { role, who }| format!("{role} {who}")).collect();
        screen.show(&format!(
            "             {} by {}: {}",
            plain(&record.record_type),
            signers.join(", "),
            file.id()
        ))?;
    }
    Ok(())
}
