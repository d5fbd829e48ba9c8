//! The program `plenary`; everything it does is in the library, so that tests can do it too.

use std::{
    panic,
    process::{self, ExitCode},
};

#[global_allocator]
static ALLOCATOR: tikv_jemallocator::Jemalloc = tikv_jemallocator::Jemalloc;

fn main() -> ExitCode {
    let tell = panic::take_hook();
    // After a panic no thread may go on: the node is restarted, and reads its state from the disk.
    panic::set_hook(Box::new(move |fault| {
        tell(fault);
        process::abort();
    }));
    plenary_cli::main()
}
