//! Replaces the DWARF of a wasm module by a source map, which browsers read without an extension.
//!
//! The map of a module has one generated line, and the column is the offset in the file.

use std::collections::BTreeMap;
use std::fs;

use anyhow::{Context as _, Result, ensure};
use gimli::{Dwarf, EndianSlice, LittleEndian};
use serde_json::json;
use wasm_encoder::{CustomSection, Encode as _, Module, RawSection};
use wasmparser::{Parser, Payload};

/// Only these sources are mapped. The map names them relative to the workspace, which is the working directory.
const SOURCES: &str = "raft-core/src/";

/// All other code is mapped to this text, which is on the ignore list. A debugger then hides its frames and does not disassemble it.
const OTHER: (&str, &str) = (
    "raft-core/other-code.txt",
    "This code is in the simulator or in a library, and has no source here. Step out to return.\n",
);

/// From an address on: a file and a line (from 1), or code without source.
type Lines = BTreeMap<u64, Option<(String, u64)>>;

/// Returns the module without DWARF and its source map. The last section of the module names `url` as the map's address.
///
/// The DWARF has to go: if it is there, Chrome ignores the map and asks for an extension.
pub(crate) fn extract(wasm: &[u8], url: &str) -> Result<(Vec<u8>, String)> {
    let mut module = Module::new();
    let mut dwarf = BTreeMap::new();
    let mut code_start = 0;
    for payload in Parser::new(0).parse_all(wasm) {
        let payload = payload?;
        let Some((id, range)) = payload.as_section() else { continue };
        match payload {
            Payload::CustomSection(section) if section.name().starts_with(".debug_") => {
                dwarf.insert(section.name(), section.data());
            }
            _ => {
                module.section(&RawSection { id, data: &wasm[range.clone()] });
                if matches!(payload, Payload::CodeSectionStart { .. }) {
                    // DWARF addresses count from the body of the code section.
                    code_start = (module.len() - range.len()) as u64;
                }
            }
        }
    }
    let mut data = Vec::new();
    url.encode(&mut data);
    module.section(&CustomSection { name: "sourceMappingURL".into(), data: data.into() });

    let lines = read_lines(&dwarf)?;
    ensure!(lines.values().any(Option::is_some), "the module has no line tables for {SOURCES}");
    Ok((module.finish(), write_map(&lines, code_start)?))
}

fn read_lines(sections: &BTreeMap<&str, &[u8]>) -> Result<Lines> {
    let dwarf = Dwarf::load(|id| {
        anyhow::Ok(EndianSlice::new(sections.get(id.name()).copied().unwrap_or_default(), LittleEndian))
    })?;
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

/// Rows of one line are merged and every column is 0, so that one step of the debugger is one line.
fn write_map(lines: &Lines, code_start: u64) -> Result<String> {
    let mut sources: Vec<&str> = lines.values().flatten().map(|(file, _)| file.as_str()).collect();
    sources.sort_unstable();
    sources.dedup();

    let mut segments = Vec::new();
    let mut current = None;
    // Each field of a segment is the difference from its previous value.
    let mut previous = [0; 4];
    for (address, place) in lines {
        if current.replace(place) == Some(place) {
            continue;
        }
        let (source, line) = match place {
            Some((file, line)) => (sources.partition_point(|it| *it < file.as_str()), line - 1),
            None => (sources.len(), 0),
        };
        let fields = [code_start + address, source as u64, line, 0].map(u64::cast_signed);
        let mut segment = String::new();
        for (field, previous) in fields.iter().zip(previous) {
            push_vlq(&mut segment, field - previous);
        }
        previous = fields;
        segments.push(segment);
    }

    let read = |file: &&str| fs::read_to_string(file).with_context(|| format!("cannot read {file}"));
    let mut contents = sources.iter().map(read).collect::<Result<Vec<_>>>()?;
    let ignored = [sources.len()];
    sources.push(OTHER.0);
    contents.push(OTHER.1.to_owned());
    let map = json!({
        "version": 3,
        "sources": sources,
        "sourcesContent": contents,
        "names": [],
        "mappings": segments.join(","),
        "ignoreList": ignored,
        // Firefox reads only this one.
        "x_google_ignoreList": ignored,
    });
    Ok(map.to_string())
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
