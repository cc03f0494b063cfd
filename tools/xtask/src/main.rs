//! Build steps that need Rust libraries. Called by the npm scripts, never by hand.
//!
//! `xtask bindgen <input.wasm> <out-dir> <stem> <glue>` writes what JavaScript needs to load a module:
//!
//! - `<stem>_bg.wasm`: the module, not yet optimised;
//! - `<glue>.js`: `createGlue(module)`, one independent instance at each call;
//! - `<glue>.d.ts` and `<stem>.d.ts`: their types, derived from Rust.
//!
//! `xtask bindgen-debug` takes the same arguments and a module with full DWARF. It writes the module, its glue, and the source
//! map `<stem>_bg.wasm.map`. `xtask bindgen-dwarf` does the same, and the module keeps its DWARF.

mod bindgen;
mod instrument;
mod names;
mod outline;
mod parsed;
mod refresh;
mod source_map;
mod symbols;
mod variables;

use std::{env, path::Path, process::ExitCode};

use anyhow::{Result, bail};

fn main() -> ExitCode {
    let arguments: Vec<String> = env::args().skip(1).collect();
    match run(&arguments.iter().map(String::as_str).collect::<Vec<_>>()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("xtask: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn run(arguments: &[&str]) -> Result<()> {
    match *arguments {
        ["bindgen", input, out_dir, stem, glue] => bindgen::generate(Path::new(input), Path::new(out_dir), stem, glue),
        [command @ ("bindgen-debug" | "bindgen-dwarf"), input, out_dir, stem, glue] => {
            bindgen::generate_debug(Path::new(input), Path::new(out_dir), stem, glue, command == "bindgen-dwarf")
        }
        _ => bail!("unknown arguments: tools/xtask/src/main.rs lists the commands"),
    }
}
