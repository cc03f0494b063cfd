//! Replaces the DWARF of a wasm module by a source map, which browsers read without an extension.
//!
//! The map of a module has one generated line, and the column is the offset in the file.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::ops::Range;

use anyhow::{Context as _, Result, ensure};
use serde_json::json;
use wasm_encoder::{CustomSection, Encode as _, Module, RawSection};
use wasmparser::{Operator, Parser, Payload};

use crate::parsed::{Function, Parsed};
use crate::{names, outline, refresh, symbols};

/// Only these sources are mapped. The map names them relative to the workspace, which is the working directory.
const SOURCES: &str = "raft-core/src/";

/// All other code is mapped to this text, which is on the ignore list. A debugger then hides its frames and does not disassemble it.
const OTHER: (&str, &str) = (
    "raft-core/other-code.txt",
    "This code is derived, or is in the simulator or a library, and has no source here. Step out to return.\n",
);

/// Containers and getters, which hold no rule of Raft. They are on the ignore list, so that Step into passes them.
const HELPERS: [&str; 8] = [
    "entry.rs",
    "node/replay/revision.rs",
    "node/view.rs",
    "payload.rs",
    "ready.rs",
    "rules.rs",
    "shared_vec.rs",
    "types.rs",
];

/// From an address on: a file and a line (from 1), or code without source.
pub(crate) type Lines = BTreeMap<u64, Option<(String, u64)>>;

/// The addresses in [`Lines`] whose column is not 0.
pub(crate) type Columns = BTreeMap<u64, u64>;

/// The lines of each source file, by its path.
pub(crate) type Sources = BTreeMap<String, Vec<String>>;

/// Returns the module and its source map. The last section of the module names `url` as the map's address.
///
/// With `keep_dwarf`, the DWARF comes directly before that section. Otherwise it is removed: Chrome prefers it to the map, and
/// needs an extension to read it. The module then shows its variables by itself, as [`refresh`] describes.
pub(crate) fn extract(wasm: &[u8], url: &str, keep_dwarf: bool) -> Result<(Vec<u8>, String)> {
    let parsed = Parsed::new(wasm)?;
    let rows = read_lines(&parsed)?;
    let mut sources = read_sources(&rows)?;
    ensure!(!sources.is_empty(), "the module has no line tables for {SOURCES}");
    let mut lines = Lines::from([(0, None)]);
    for function in &parsed.functions {
        lines.extend(function_lines(&parsed, function, &rows, &sources)?);
    }
    // The refreshes move the code, which would invalidate the DWARF.
    let rewritten = if keep_dwarf { None } else { Some(refresh::insert(&parsed, &lines, &sources)?) };

    let mut module = Module::new();
    let mut code_start = 0;
    for payload in Parser::new(0).parse_all(wasm) {
        let payload = payload?;
        let Some((id, range)) = payload.as_section() else { continue };
        match (payload, &rewritten) {
            (Payload::CustomSection(section), _) if section.name().starts_with(".debug_") => {}
            (Payload::CustomSection(section), Some(rewritten)) if section.name() == "name" => {
                module.section(&names::section(&parsed.names, &rewritten.locals));
            }
            (Payload::CodeSectionStart { .. }, _) => {
                let data = rewritten.as_ref().map_or(&wasm[range], |it| &it.code);
                module.section(&RawSection { id, data });
                code_start = (module.len() - data.len()) as u64;
            }
            _ => {
                module.section(&RawSection { id, data: &wasm[range] });
            }
        }
    }
    let mut add_section = |name: &str, data: &[u8]| {
        module.section(&CustomSection { name: name.into(), data: data.into() });
    };
    match &rewritten {
        Some(rewritten) => add_section("variables", rewritten.table.to_string().as_bytes()),
        None => parsed.debug_sections.iter().for_each(|(name, data)| add_section(name, data)),
    }
    let mut data = Vec::new();
    url.encode(&mut data);
    add_section("sourceMappingURL", &data);
    let (mut lines, columns) = rewritten.map_or((lines, Columns::new()), |it| (it.lines, it.columns));
    let module = module.finish();
    outline::add(&Parsed::new(&module)?, &mut lines, &mut sources)?;
    Ok((module, write_map(&lines, &columns, code_start, &sources)))
}

/// A branch continues after the `end` of its block, and so passes a breakpoint there.
pub(crate) fn is_breakable(operator: &Operator<'_>) -> bool {
    !matches!(operator, Operator::Block { .. } | Operator::Loop { .. } | Operator::Else | Operator::End)
}

fn read_sources(lines: &Lines) -> Result<Sources> {
    let files: BTreeSet<&String> = lines.values().flatten().map(|(file, _)| file).collect();
    let read = |file: &String| fs::read_to_string(file).with_context(|| format!("cannot read {file}"));
    files.into_iter().map(|file| Ok((file.clone(), read(file)?.split('\n').map(str::to_owned).collect()))).collect()
}

/// The lines of one function. Each starts at an instruction that can hold a breakpoint, which a row of DWARF need not: the first
/// one of a function points at its header. A derived function has no lines.
fn function_lines(module: &Parsed<'_>, function: &Function<'_>, rows: &Lines, sources: &Sources) -> Result<Lines> {
    let place_at = |address: u64| rows.range(..=address).next_back().and_then(|(_, place)| place.as_ref());
    let Range { start, end } = module.addresses(function);
    let places = || place_at(start).into_iter().chain(rows.range(start..end).filter_map(|(_, place)| place.as_ref()));
    let is_attribute = |(file, line): &(String, u64)| sources[file][*line as usize - 1].trim_start().starts_with("#[");
    if places().next().is_none() || places().any(is_attribute) {
        return Ok(Lines::new());
    }

    let head = places().next().and_then(|place| declaration(module.name(function), place, sources));
    let mut lines = Lines::from([(end, None)]);
    let mut current = None;
    for operator in function.body.get_operators_reader()?.into_iter_with_offsets() {
        let (operator, offset) = operator?;
        let place = place_at(module.address(offset));
        // A function without a prologue has no row for its `fn` line, so that line takes the first instruction.
        let place = if current.is_none() { head.as_ref().or(place) } else { place };
        if is_breakable(&operator) && place != current {
            lines.insert(module.address(offset), place.cloned());
            current = place;
        }
    }
    Ok(lines)
}

/// The `fn` line of the function with this full name, at or above a line of its body. A closure has none.
fn declaration(name: &str, (file, line): &(String, u64), sources: &Sources) -> Option<(String, u64)> {
    let path = symbols::path(name);
    let wanted = path.rsplit("::").next()?;
    let at = sources[file][..*line as usize].iter().rposition(|text| {
        text.split_once("fn ").and_then(|(_, rest)| rest.split(['(', '<']).next()).is_some_and(|it| it == wanted)
    })?;
    Some((file.clone(), at as u64 + 1))
}

fn read_lines(module: &Parsed<'_>) -> Result<Lines> {
    let dwarf = module.dwarf()?;
    let mut lines = Lines::from([(0, None)]);
    let mut units = dwarf.units();
    while let Some(header) = units.next()? {
        let unit = dwarf.unit(header)?;
        let Some(program) = unit.line_program.clone() else { continue };
        let (program, sequences) = program.sequences()?;
        // Functions that the linker dropped are at address 0 or -1.
        for sequence in sequences.iter().filter(|it| it.start != 0 && it.end < u64::from(u32::MAX)) {
            let mut rows = program.resume_from(sequence);
            while let Some((header, row)) = rows.next_row()? {
                if row.end_sequence() {
                    lines.entry(row.address()).or_insert(None);
                    continue;
                }
                let (Some(file), Some(line)) = (row.file(header), row.line()) else { continue };
                let Some(directory) = file.directory(header) else { continue };
                let directory = dwarf.attr_string(&unit, directory)?.to_string_lossy();
                let name = dwarf.attr_string(&unit, file.path_name())?.to_string_lossy();
                let path = format!("{directory}/{name}").replace('\\', "/");
                // Code that was inlined from elsewhere counts as part of the line before it.
                if let Some(at) = path.rfind(SOURCES) {
                    lines.insert(row.address(), Some((path[at..].to_owned(), line.get())));
                }
            }
        }
    }
    Ok(lines)
}

/// Rows of one line and column are merged, so that one step of the debugger is one line.
fn write_map(lines: &Lines, columns: &Columns, code_start: u64, texts: &Sources) -> String {
    let mut sources: Vec<&str> = lines.values().flatten().map(|(file, _)| file.as_str()).collect();
    sources.sort_unstable();
    sources.dedup();

    let mut segments = Vec::new();
    let mut current = None;
    // Each field of a segment is the difference from its previous value.
    let mut previous = [0; 4];
    for (address, place) in lines {
        let column = columns.get(address).copied().unwrap_or(0);
        if current.replace((place, column)) == Some((place, column)) {
            continue;
        }
        let (source, line) = match place {
            Some((file, line)) => (sources.partition_point(|it| *it < file.as_str()), line - 1),
            None => (sources.len(), 0),
        };
        let fields = [code_start + address, source as u64, line, column].map(u64::cast_signed);
        let mut segment = String::new();
        for (field, previous) in fields.iter().zip(previous) {
            push_vlq(&mut segment, field - previous);
        }
        previous = fields;
        segments.push(segment);
    }

    let mut contents: Vec<String> = sources.iter().map(|&file| texts[file].join("\n")).collect();
    let is_helper = |&at: &usize| sources[at].strip_prefix(SOURCES).is_some_and(|it| HELPERS.contains(&it));
    let ignored: Vec<usize> = (0..sources.len()).filter(is_helper).chain([sources.len()]).collect();
    sources.push(OTHER.0);
    contents.push(OTHER.1.to_owned());
    let map = json!({
        "version": 3,
        "sources": sources,
        "sourcesContent": contents,
        "names": [],
        "mappings": segments.join(","),
        "ignoreList": ignored,
        // Firefox reads only this one. It lacks the helpers, because Firefox disables the breakpoints of an ignored source.
        "x_google_ignoreList": [sources.len() - 1],
    });
    map.to_string()
}

/// Base64 VLQ: the sign in the lowest bit, then five bits per digit; the sixth bit says that another digit follows.
fn push_vlq(out: &mut String, value: i64) {
    const DIGITS: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    let mut rest = (value.unsigned_abs() << 1) | u64::from(value < 0);
    while rest >= 32 {
        out.push(DIGITS[(rest % 32 + 32) as usize].into());
        rest /= 32;
    }
    out.push(DIGITS[rest as usize].into());
}
