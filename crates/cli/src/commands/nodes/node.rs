//! `plenary node`: orders to a node of this machine; one that runs gets them over the socket in its home.

use plenary_node::{
    config::FILE_NAME,
    home::Home,
    log,
    operations::admin::{self, AdminError, Command},
};
use serde_json::json;

use crate::{
    args::{NodeVerb, Options},
    client::{machine::Machine, settings},
    commands::nodes::start,
    exit::Exit,
    problem::Problem,
    screen::Screen,
};

/// Gives the order, and says what the node answers.
pub fn run(verb: &NodeVerb, options: &Options, machine: &Machine, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let home = Home::new(settings::home(options.home.as_deref(), machine)?);
    let command = match verb {
        NodeVerb::Log { filter } => Command::Log(filter.clone()),
        NodeVerb::Stop => Command::Stop,
        NodeVerb::Refetch => return refetch(&home, screen),
    };
    let said = admin::send(&home, &command).map_err(|error| match error {
        AdminError::Silent { path, error } => Problem::Orders { path, error },
        AdminError::Refused(why) => Problem::usage(why, "correct what was given"),
    })?;
    match verb {
        NodeVerb::Log { filter } => {
            for word in filter.iter().flat_map(|filter| log::bare_targets(filter)) {
                let levels = "error, warn, info, debug or trace";
                screen.warn(&[format!("{word:?} is no level ({levels}), and is taken for a part of the program")]);
            }
            screen.show(&format!("{said}\n"))?;
            screen.json(&json!({ "filter": said }))?;
            screen.done("journalctl --unit plenary --follow    (where systemd runs the node)")
        }
        NodeVerb::Refetch => Ok(Exit::Done),
        NodeVerb::Stop => {
            screen.say("the node has stopped");
            screen.json(&json!({ "stopped": true }))?;
            screen.done(&start::command(&home))
        }
    }
}

/// Puts the ledger aside; keys, journal and documents stay.
fn refetch(home: &Home, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let is_home = home.genesis().exists() || home.path().join(FILE_NAME).exists();
    if !is_home || !home.data().exists() {
        return Err(Problem::not_found(
            format!("there is no ledger in {}", home.data().display()),
            "start the node: it gets the ledger from the others",
        ));
    }
    let aside = home.set_ledger_aside()?;
    screen.show(&aside.display().to_string())?;
    screen.json(&json!({ "aside": aside.display().to_string() }))?;
    screen.say("this is the old ledger: delete it once the node is READY, and not while others lack theirs as well");
    screen.done(&start::command(home))
}
