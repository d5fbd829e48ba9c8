//! `plenary completions` and `plenary man`: files that a package installs beside the program.

use std::{fs, path::Path};

use clap_complete::Shell;
use serde_json::json;

use crate::{exit::Exit, forms::commands, problem::Problem, screen::Screen, text::quoted};

/// Writes the completion script of a shell.
pub fn complete(shell: Shell, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut commands::command(), "plenary", &mut script);
    screen.file("completions", &String::from_utf8_lossy(&script))?;
    screen.done(&format!("put this where {shell} looks for completions"))
}

/// Writes a manual page for each command into a folder.
pub fn describe(folder: &Path, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let failed = |error| Problem::file(folder, error);
    fs::create_dir_all(folder).map_err(failed)?;
    clap_mangen::generate_to(commands::command(), folder).map_err(failed)?;
    screen.say(&format!("wrote the manual pages into {}", folder.display()));
    screen.json(&json!({ "folder": folder.display().to_string() }))?;
    screen.done(&format!("man {}", quoted(folder.join("plenary.1"))))
}
