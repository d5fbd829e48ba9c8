//! `plenary start`: runs a node until it is interrupted.

use std::path::Path;

use plenary_node::{Mode, home::Home, log, process};
use serde_json::json;
use tokio::{
    signal::unix::{SignalKind, signal},
    sync::watch,
};

use crate::{
    args::{Options, StartArgs},
    client::{machine::Machine, settings},
    commands::nodes::config::gather,
    exit::Exit,
    problem::Problem,
    screen::Screen,
    text::quoted,
};

/// The package's service; a container has the same home without it.
const SERVICE: &str = "/lib/systemd/system/plenary.service";

/// What the operator types so that the node in `home` runs again.
pub fn command(home: &Home) -> String {
    typed(home, "start")
}

/// What the operator types so that it runs from now on.
pub fn first_command(home: &Home) -> String {
    typed(home, "enable --now")
}

fn typed(home: &Home, order: &str) -> String {
    if home.is_packaged() && Path::new(SERVICE).exists() {
        format!("sudo systemctl {order} plenary")
    } else {
        format!("plenary start --home {}", quoted(home.path()))
    }
}

/// Runs the node.
pub fn run(args: &StartArgs, options: &Options, machine: &Machine, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let home = Home::new(settings::home(options.home.as_deref(), machine)?);
    // Read first: for a folder without a node this gives the better message.
    let settings = gather(&args.settings, options, machine)?;
    if !home.genesis().exists() {
        return Err(Problem::not_found(
            format!("{} is not there, so the node does not know its network", home.genesis().display()),
            "plenary network join INVITATION; the secretariat has the invitation",
        ));
    }
    log::init(settings.config.log_format).map_err(|error| {
        Problem::usage(format!("PLENARY_LOG cannot be used: {error}"), "correct it or leave it out")
    })?;
    let runtime = process::threads::runtime().map_err(|_| Problem::Defect("no runtime could be started"))?;
    let mode = if args.observer { Mode::Observer } else { Mode::Validator };
    let ended = runtime.block_on(async {
        let asked = stop_signal()?;
        let (stop, stopped) = watch::channel(false);
        tokio::spawn(async move {
            asked.await;
            stop.send_replace(true);
        });
        let mut told = Ok(());
        let tell = |started: plenary_node::Started| {
            let url = settings::reached(started.web);
            screen.say(&format!("listening for members on http://{}", started.web));
            screen.say(&format!("health and figures on http://{}/readyz and /metrics", started.ops));
            screen.next(&format!("in another terminal: plenary status --node {url}"));
            told = screen.json(&json!({ "url": url }));
        };
        let ended = plenary_node::run(&home, settings, mode, stopped, Box::new(tell)).await;
        ended.map_err(Problem::from)?;
        told.map(|()| Exit::Done)
    });
    // Its threads write until here.
    drop(runtime);
    let taken = home.take_over();
    ended.and_then(|exit| Ok(taken.map(|()| exit)?))
}

/// Resolves when the process is asked to stop, or its terminal is closed.
pub fn stop_signal() -> Result<impl Future<Output = ()>, Problem> {
    let listen = |kind| signal(kind).map_err(|_| Problem::Defect("the system lets nobody interrupt the program"));
    let mut interrupt = listen(SignalKind::interrupt())?;
    let mut terminate = listen(SignalKind::terminate())?;
    // To listen for it would undo `nohup`.
    let mut hangup = (!process::ignores_hangup()).then(|| listen(SignalKind::hangup())).transpose()?;
    Ok(async move {
        tokio::select! {
            _ = interrupt.recv() => (),
            _ = terminate.recv() => (),
            Some(()) = async { hangup.as_mut()?.recv().await } => (),
        }
    })
}
