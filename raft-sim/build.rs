//! Lists the built-in scenarios for the `raft-sim` program. The library does not contain them.

use std::fmt::Write;
use std::path::PathBuf;
use std::{env, fs};

fn main() -> Result<(), Box<dyn std::error::Error>> {
    println!("cargo::rerun-if-changed=build.rs");
    // The program is not built for WebAssembly, and a changed scenario must not rebuild those modules.
    if env::var("CARGO_CFG_TARGET_FAMILY").is_ok_and(|families| families.contains("wasm")) {
        return Ok(());
    }
    // `scenarios` links to the repository's folder, and `cargo package` copies the files. Git on Windows may not create links.
    let root = PathBuf::from(env::var("CARGO_MANIFEST_DIR")?);
    let folder = if root.join("scenarios").is_dir() { "scenarios" } else { "../scenarios" };
    println!("cargo::rerun-if-changed={folder}");

    let mut names = Vec::new();
    for entry in fs::read_dir(root.join(folder))? {
        let file = entry?.file_name().to_string_lossy().into_owned();
        // Editors and macOS leave hidden files such as `._figure-8.json`.
        if file.starts_with('.') {
            continue;
        }
        names.extend(file.strip_suffix(".json").map(str::to_owned));
    }
    names.sort();
    let mut list = String::new();
    for name in names {
        let file = format!("/{folder}/{name}.json");
        writeln!(list, "({name:?}, include_str!(concat!(env!(\"CARGO_MANIFEST_DIR\"), {file:?}))),")?;
    }
    Ok(fs::write(PathBuf::from(env::var("OUT_DIR")?).join("scenarios.rs"), format!("&[\n{list}]\n"))?)
}
