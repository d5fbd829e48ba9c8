//! Commands that the program prints, pasted into a shell: they work whatever a file or a folder is called.

use std::{path::Path, process::Command};

use plenary_cli::exit::Exit;

use crate::{
    MEMBER, announce,
    desk::{Desk, Done, june, october, serve},
    group,
};

/// Whoever sends a file chooses its name. Unquoted, this one is several words, and runs a command of its own.
const NAME: &str = "Zoë's draft (2) $(touch ran)";

fn type_in(desk: &Desk, words: &[&str], exit: Exit) -> Done {
    let done = desk.type_words(words.iter().map(|word| (*word).to_owned()).collect());
    assert_eq!(done.exit, exit, "{done:?}");
    done
}

/// Pastes lines into a shell, which ends at the first that fails; gives its exit code, and all that it says.
fn paste(desk: &Desk, lines: &str) -> (Option<i32>, String) {
    let programs = Path::new(env!("CARGO_BIN_EXE_plenary")).parent().unwrap();
    let mut shell = Command::new("bash");
    shell.args(["-eo", "pipefail", "-c", &format!("exec 2>&1\n{lines}")]).current_dir(desk.path(""));
    shell.env("PATH", format!("{}:{}", programs.display(), std::env::var("PATH").unwrap()));
    let done = shell.env("HOME", desk.path("")).env("PLENARY_NODE", desk.url()).output().unwrap();
    assert!(!desk.path("ran").exists(), "{lines}");
    (done.status.code(), String::from_utf8(done.stdout).unwrap())
}

/// The lines of an explanation that are whole commands, for the ledger of that name.
fn commands(explanation: &str, anchor: &str) -> String {
    let is_command = |line: &&str| ["(printf", "head", "tar", "plenary", "bash"].iter().any(|it| line.starts_with(it));
    let lines: Vec<&str> = explanation.lines().map(str::trim_start).filter(is_command).collect();
    lines.join("\n").replace("sha256:ANCHOR", anchor)
}

/// What follows the last `label` in its line, without the remark that is set off from it.
fn after<'a>(label: &str, said: &'a str) -> &'a str {
    said.rsplit_once(label).unwrap().1.lines().next().unwrap().split("    (").next().unwrap()
}

/// A desk with a contribution and its receipt; gives the file and the anchor.
fn contributed() -> (Desk, String, String) {
    let memory = group();
    let desk = Desk::new(&serve(&memory), june);
    announce(&desk);
    let desk = desk.at(october);
    let (file, key, anchor) = (desk.file(NAME, "synthetic"), desk.key(MEMBER), memory.id().to_string());
    type_in(&desk, &["contribution", "submit", &file, "--meeting", "1", "--title", "Paper", "--key", &key], Exit::Done);
    (desk, file, anchor)
}

#[test]
fn a_receipt_is_checked_as_it_is_explained() {
    let (desk, file, anchor) = contributed();
    for explained in [file.clone(), format!("{file}.receipt")] {
        let explanation = type_in(&desk, &["receipt", "explain", &explained], Exit::Done).data;
        let (code, said) = paste(&desk, &commands(&explanation, &anchor));
        assert_eq!(code, Some(0), "{explanation}\n{said}");
        let sums = [after("sha256:", &anchor), after("# sha256:", &explanation)].map(|sum| format!("{sum}  -\n"));
        assert!(said.starts_with(&sums.concat()) && said.contains("\nVERIFIED"), "{explanation}\n{said}");
    }
}

#[test]
fn a_dossier_is_checked_as_it_is_explained() {
    let (desk, file, anchor) = contributed();
    let file = format!("{file}.tar");
    type_in(&desk, &["dossier", "get", "fg-dlt/meeting/1", "--out", &file], Exit::Done);
    let explanation = type_in(&desk, &["dossier", "explain", &file], Exit::Done).data;
    let (code, said) = paste(&desk, &commands(&explanation, &anchor));
    assert_eq!(code, Some(17), "{explanation}\n{said}");
    assert!(said.starts_with(after("sha256:", &anchor)), "{explanation}\n{said}");
}

#[test]
fn a_dossier_with_a_colon_in_its_name_is_unpacked_on_this_machine() {
    let (desk, _, anchor) = contributed();
    let (code, said) = paste(&desk, "plenary dossier get fg-dlt/meeting/1 --out 'meeting 10:30.tar'");
    assert_eq!(code, Some(0), "{said}");
    let (_, explanation) = paste(&desk, "plenary dossier explain 'meeting 10:30.tar'");
    let (_, verdict) = paste(&desk, &format!("plenary verify dossier 'meeting 10:30.tar' --anchor {anchor}"));
    for command in [commands(&explanation, &anchor).lines().next().unwrap(), after("next: ", &verdict)] {
        // Were the name taken for a machine's, tar would call that with a program that only fails.
        let (code, said) = paste(&desk, &format!("TAR_OPTIONS=--rsh-command=/bin/false {command}; rm -r entries"));
        assert_eq!(code, Some(0), "{command}\n{said}");
    }
}

#[test]
fn what_is_written_into_a_folder_is_found_by_the_next_step() {
    let (desk, file, _) = contributed();
    let (folder, key) = (format!("{file} texts"), desk.key(MEMBER));
    for words in [&["contribution", "get", "DLT-I-001", "--key", &key, "--out", &folder][..], &["man", &folder]] {
        let told = type_in(&desk, words, Exit::Done).talk;
        // Not every machine has the program of that name.
        let (code, said) = paste(&desk, &format!("man() {{ test -f \"$@\"; }}\n{}", after("next: ", &told)));
        assert_eq!(code, Some(0), "{told}\n{said}");
    }
}

#[test]
fn a_witness_cosigns_again_as_it_is_told() {
    let memory = group();
    let desk = Desk::new(&serve(&memory), june);
    let (home, anchor) = (desk.path(NAME).display().to_string(), memory.id().to_string());
    type_in(&desk, &["witness", "init", "--home", &home, "--name", "observer.example/witness"], Exit::Done);
    let told = type_in(&desk, &["witness", "cosign", "--home", &home, "--anchor", &anchor], Exit::Done).talk;
    let (code, said) = paste(&desk, after("next: ", &told));
    assert!(code == Some(0) && said.contains("cosigned"), "{told}\n{said}");
}

#[test]
fn a_missing_home_is_made_as_the_remedy_says() {
    let desk = Desk::new("http://localhost:1", june);
    let home = desk.path(NAME);
    let told = type_in(&desk, &["start", "--home", home.to_str().unwrap()], Exit::NotFound).talk;
    let (code, said) = paste(&desk, &format!("{} --name operator-d --org operator-d", after("do: ", &told)));
    assert!(code == Some(0) && home.join("node.toml").exists(), "{told}\n{said}");
}

#[test]
fn an_older_checkpoint_may_come_through_a_pipe() {
    let (desk, _, anchor) = contributed();
    let lines = format!(
        "plenary receipt get 2 --out second\nplenary verify ledger --anchor {anchor} --since <(cat second/proof)"
    );
    let (code, said) = paste(&desk, &lines);
    assert_eq!(code, Some(0), "{said}");
}

#[test]
fn a_document_in_place_of_an_older_checkpoint_is_no_verdict_on_the_ledger() {
    let (desk, _, anchor) = contributed();
    std::fs::write(desk.path("letter.txt"), b"caf\xe9\n").unwrap();
    let (code, said) = paste(&desk, &format!("plenary verify ledger --anchor {anchor} --since letter.txt"));
    assert!(code == Some(2) && said.contains("error: letter.txt is no checkpoint"), "{said}");
}
