//! JavaScript glue with one instance per call instead of one per page.

use std::{fs, path::Path};

use anyhow::{Context as _, Result, ensure};
use wasm_bindgen_cli_support::Bindgen;

use crate::{instrument, refresh, source_map, symbols};

/// The object that the generated script defines.
const GLOBAL: &str = "wasm_bindgen";
const CREATE: &str = "/** Instantiates the module; the classes returned belong to this instance alone. */\n";

/// Turns the compiler's `input` into the files that the site imports from `out_dir`, named after `stem` and `glue`.
pub(crate) fn generate(input: &Path, out_dir: &Path, stem: &str, glue: &str) -> Result<()> {
    fs::create_dir_all(out_dir).with_context(|| format!("cannot create {}", out_dir.display()))?;
    let bytes = fs::read(input).with_context(|| format!("cannot read {}", input.display()))?;

    // The `no-modules` flavour keeps all its state inside one function, so that calling the
    // function again gives an instance that shares nothing with the first.
    let mut script = Bindgen::new();
    script.input_bytes(stem, bytes.clone()).no_modules(true)?.no_modules_global(GLOBAL)?;
    let mut script = script.generate_output()?;
    remove_hashes(script.wasm_mut());

    // The `web` flavour declares the same classes and types as members of a module.
    let mut types = Bindgen::new();
    types.input_bytes(stem, bytes).web(true)?.typescript(true);
    let types = types.generate_output()?;
    let types = types.ts().context("wasm-bindgen gave no TypeScript")?;

    write(out_dir, &format!("{stem}_bg.wasm"), script.wasm_mut().emit_wasm())?;
    write(out_dir, &format!("{stem}.d.ts"), types)?;
    write(out_dir, &format!("{glue}.js"), module_around(script.js()))?;
    write(out_dir, &format!("{glue}.d.ts"), declarations(stem))
}

/// The same for the debug module, with a source map. Deriving types would take a second pass over a large module, so the one
/// script that imports this glue declares them.
pub(crate) fn generate_debug(input: &Path, out_dir: &Path, stem: &str, glue: &str, keep_dwarf: bool) -> Result<()> {
    fs::create_dir_all(out_dir).with_context(|| format!("cannot create {}", out_dir.display()))?;
    let mut script = Bindgen::new();
    script.input_path(input).out_name(stem).keep_debug(true).no_modules(true)?.no_modules_global(GLOBAL)?;
    let mut script = script.generate_output()?;

    remove_hashes(script.wasm_mut());
    instrument::add_hooks(script.wasm_mut())?;
    refresh::declare(script.wasm_mut());

    let map_name = format!("{stem}_bg.wasm.map");
    let (wasm, map) = source_map::extract(&script.wasm_mut().emit_wasm(), &map_name, keep_dwarf)?;
    let types =
        format!("{CREATE}export function createGlue(module: WebAssembly.Module, hooks?: object): Promise<unknown>;\n");
    write(out_dir, &format!("{stem}_bg.wasm"), wasm)?;
    write(out_dir, &map_name, map)?;
    write(out_dir, &format!("{glue}.js"), debug_module_around(script.js())?)?;
    write(out_dir, &format!("{glue}.d.ts"), types)
}

/// The hooks and the source map find functions by their names. In a quick build, the hashes would also add a megabyte, and Chrome
/// instantiates at most 8 MB synchronously.
fn remove_hashes(module: &mut walrus::Module) {
    for name in module.funcs.iter_mut().filter_map(|function| function.name.as_mut()) {
        *name = symbols::without_hashes(name);
    }
}

/// Wraps the script in an ES module that also supplies the imports of the hooks and returns their globals. It is
/// asynchronous, because Chrome refuses to instantiate more than 8 MB otherwise, and the module with DWARF is larger.
fn debug_module_around(script: &str) -> Result<String> {
    const IMPORTS: &str = "const imports = __wbg_get_imports();";
    ensure!(script.contains(IMPORTS), "the glue of wasm-bindgen does not contain `{IMPORTS}`");
    let script =
        script.replace(IMPORTS, "const imports = { ...__wbg_get_imports(), debugger: { ...unused, ...hooks } };");
    Ok(format!(
        "// Generated from raft-wasm; do not edit.\n\
         {CREATE}export async function createGlue(module, hooks) {{\n\
         const unused = {{ pause() {{}}, handled() {{}}, enter() {{}}, argument() {{}}, refresh() {{}}, variable() {{}}, leave() {{}} }};\n\
         {script}\n\
         const {{ tracing, calls, pauseAt, refreshing, stopping }} = await {GLOBAL}({{ module_or_path: module }});\n\
         return {{ ...{GLOBAL}, tracing, calls, pauseAt, refreshing, stopping }};\n\
         }}\n"
    ))
}

/// Wraps the script, unchanged, in an ES module.
fn module_around(script: &str) -> String {
    format!(
        "// Generated from raft-wasm; do not edit.\n\
         {CREATE}export function createGlue(module) {{\n\
         {script}\n\
         {GLOBAL}.initSync({{ module }});\n\
         return {GLOBAL};\n\
         }}\n"
    )
}

fn declarations(stem: &str) -> String {
    format!(
        "// Generated from raft-wasm; do not edit.\n\
         import type * as module from './{stem}.js';\n\
         \n\
         export type * from './{stem}.js';\n\
         \n\
         /** The classes of one instance: they share memory with each other and with nobody else. */\n\
         export type Glue = Omit<typeof module, 'default' | 'initSync'>;\n\
         \n\
         {CREATE}export function createGlue(module: WebAssembly.Module): Glue;\n"
    )
}

fn write(dir: &Path, name: &str, contents: impl AsRef<[u8]>) -> Result<()> {
    let path = dir.join(name);
    fs::write(&path, contents).with_context(|| format!("cannot write {}", path.display()))
}
