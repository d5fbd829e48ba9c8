//! `plenary config`: shows a node's settings with their origin, checks them, and explains all that there are.

use std::{fs, io, os::unix::fs::MetadataExt as _, path::Path};

use plenary_node::{
    config::{
        self, FILE_NAME, Outside,
        setting::{Kind, ValueSource},
    },
    home::{Home, HomeError, keyfile::KeyFileError},
};
use serde_json::{Value, json};

use crate::{
    args::{ConfigVerb, Options, SettingFlags},
    client::{machine::Machine, settings},
    exit::Exit,
    problem::Problem,
    screen::Screen,
};

/// Carries out a verb.
pub fn run(verb: &ConfigVerb, options: &Options, machine: &Machine, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    match verb {
        ConfigVerb::Show { origin, settings } => show(*origin, &gather(settings, options, machine)?, screen),
        ConfigVerb::Check { settings } => {
            let settings = gather(settings, options, machine)?;
            let home = Home::new(settings::home(options.home.as_deref(), machine)?);
            check(&settings, &home, screen)
        }
        ConfigVerb::Reference => {
            screen.file("reference", &config::reference())?;
            screen.done("plenary config check")
        }
        ConfigVerb::Path => {
            let path = settings::home(options.home.as_deref(), machine)?.join(FILE_NAME);
            screen.show(&path.display().to_string())?;
            screen.json(&json!({ "path": path.display().to_string() }))?;
            screen.done("plenary config show --origin")
        }
    }
}

/// The settings of the node that was named: from its file, the environment and what was typed.
pub fn gather(flags: &SettingFlags, options: &Options, machine: &Machine) -> Result<config::Settings, Problem> {
    let home = settings::home(options.home.as_deref(), machine)?;
    let outside = Outside { variables: machine.variables.clone(), flags: flags.0.clone() };
    Ok(config::Settings::gather(&home, &outside)?)
}

fn show(with_origin: bool, settings: &config::Settings, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    for (setting, value, place) in settings.each() {
        let origin = if with_origin { format!("    # {place}") } else { String::new() };
        screen.show(&format!("{} = {value}{origin}", setting.name))?;
    }
    let each = settings.each().map(|(setting, value, place)| {
        json!({ "name": setting.name, "value": Kind::write(value), "origin": place.to_string() })
    });
    screen.json(&each.collect::<Vec<Value>>())?;
    screen.done("plenary config reference    (what each is for, and the others)")
}

/// Checks what the node would refuse at its start, whether it runs already or not.
fn check(settings: &config::Settings, home: &Home, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    if home.has_key("validator") {
        match home.keys() {
            Err(HomeError::Key(KeyFileError::Io { path, error }))
                if error.kind() == io::ErrorKind::PermissionDenied && owner(&path) == owner(home.path()) =>
            {
                screen.say("the keys are the service's alone to read, and were not looked at");
            }
            Err(error) => return Err(error.into()),
            Ok(_) => {}
        }
    }
    let count = settings.each().filter(|(_, _, place)| **place != ValueSource::Default).count();
    screen.show(&format!("ok    {count} settings are given, the others have their defaults"))?;
    screen.json(&json!({ "given": count }))?;
    screen.done("plenary doctor")
}

fn owner(path: &Path) -> Option<u32> {
    fs::metadata(path).ok().map(|data| data.uid())
}
