//! The compilers of `run.sh`: that of C++ on sources that are laid out as RocksDB's, and that of the tests.

use std::{fs, path::Path, process::Command};

use crate::{root, run, said};

/// Compiles a program with the words that cargo's build scripts end on; what it prints.
fn compiled(folder: &Path, source: &str, flag: &str) -> String {
    let mut compiler = Command::new(root().join("node-config/compiler/c++"));
    compiler.current_dir(folder).env("OUT_DIR", folder);
    let output = compiler.args(["-I", "rocksdb", flag, "-o", "main.o", "-c", source]).output().unwrap();
    assert!(output.status.success(), "{}", said(&output));
    assert!(Command::new("g++").current_dir(folder).arg("main.o").status().unwrap().success());
    said(&Command::new(folder.join("a.out")).output().unwrap())
}

#[test]
fn only_tests_that_do_little_themselves_are_compiled_without_optimising() {
    let passed_on = |name: &str, words: &str| {
        let mut wrapper = Command::new(root().join("node-config/compiler/for-tests"));
        wrapper.env("CARGO_CRATE_NAME", name).arg("echo").args(words.split(' '));
        said(&wrapper.output().unwrap()).trim().to_owned()
    };
    assert_eq!(passed_on("demo", "--test -Copt-level=3"), "--test -Copt-level=3 -Copt-level=0 -Cdebug-assertions=off");
    // A library, a benchmark, and a search.
    for (name, words) in [("plenary_tests", "--crate-type lib"), ("stages", "--cfg test"), ("exploration", "--test")] {
        assert_eq!(passed_on(name, words), words);
    }
}

#[test]
fn the_headers_of_rocksdb_are_compiled_once_and_not_used_once_they_are_stale() {
    const HEADER: &str = "rocksdb/db/db_impl/db_impl.h";
    const SOURCE: &str = r#"
        #include <cstdio>
        #ifdef WORD
        #define HEADER "compiled"
        #else
        #define HEADER "read"
        #endif
        #include "db/db_impl/db_impl.h"
        int main() { std::printf("%s %s %d", HEADER, WORD, number); }
    "#;
    if run("clang++", &["--version"]).is_none() {
        return;
    }
    let folder = tempfile::tempdir().unwrap();
    let folder = folder.path();
    let write = |name: &str, text: &str| fs::write(folder.join(name), text).unwrap();
    let header = |word: &str| write(HEADER, &format!("#pragma once\n#define WORD \"{word}\"\nint number = N;\n"));
    let made = || fs::metadata(folder.join("headers.pch")).unwrap().modified().unwrap();
    fs::create_dir_all(folder.join(HEADER).parent().unwrap()).unwrap();
    header("old");
    ["rocksdb/one.cc", "rocksdb/two.cc", "other.cc"].into_iter().for_each(|name| write(name, SOURCE));

    assert_eq!(compiled(folder, "rocksdb/one.cc", "-DN=1"), "compiled old 1");
    let first = made();
    assert_eq!((compiled(folder, "rocksdb/two.cc", "-DN=1").as_str(), made()), ("compiled old 1", first));
    assert_eq!(compiled(folder, "other.cc", "-DN=1"), "read old 1");
    assert_eq!(compiled(folder, "rocksdb/one.cc", "-DN=2"), "read old 2");
    header("changed");
    assert_eq!(compiled(folder, "rocksdb/one.cc", "-DN=1"), "read changed 1");
}
