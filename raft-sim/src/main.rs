//! `raft-sim`: simulates and checks Raft clusters from the command line.

#[cfg(not(target_family = "wasm"))]
mod cli;

#[cfg(not(target_family = "wasm"))]
fn main() -> std::process::ExitCode {
    // A closed pipe ends the program silently, as in `raft-sim run figure-8 --detail | head`.
    sigpipe::reset();
    cli::main()
}

/// Only the library is built for WebAssembly; the program's dependencies are not.
#[cfg(target_family = "wasm")]
fn main() -> Result<(), &'static str> {
    Err("the raft-sim program does not run on WebAssembly")
}
