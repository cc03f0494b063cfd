//! Generates `www/src/engine/catalog` from the tables of this crate: types, English templates and name lists.

#[path = "../../../raft-node-wasm/src/names.rs"]
mod node;

use std::fmt::Write as _;
use std::path::Path;

use crate::check::consistency::Level;
use crate::check::invariants::Invariant;
use crate::check::metrics::MetricName;
use crate::model::action::KindName;
use crate::model::event::Event;
use crate::model::rules::RuleName;
use crate::model::values::{Form, STATES};
use crate::model::wording::{CATALOG, Row, Shape, Table};

const COMMAND: &str = "UPDATE_SCHEMAS=1 cargo test -p raft-sim --lib typescript";

/// Goal: the files in the repository are the ones that follow from the tables.
#[test]
fn the_generated_typescript_is_up_to_date() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../www/src/engine/catalog");
    for (name, body) in [("types.ts", types()), ("english.ts", english()), ("names.ts", names())] {
        let text = format!("// Generated from raft-sim; do not edit. To regenerate: {COMMAND}\n\n{body}");
        let path = folder.join(name);
        if std::env::var_os("UPDATE_SCHEMAS").is_some() {
            std::fs::write(&path, &text).expect("the file can be written");
        }
        assert!(std::fs::read_to_string(&path).is_ok_and(|found| found == text), "{name} is stale; run {COMMAND}");
    }
}

fn types() -> String {
    let mut out =
        String::from("import type { Action, KindName, OperationView, RoleName } from '../../generated/glue.js';\n");
    for Table { name, shape, doc, rows } in CATALOG.iter().filter(|table| table.shape != Shape::Sentences) {
        _ = writeln!(out, "\n/** {} */", doc.trim());
        let members = |member: fn(&Row) -> String| rows.iter().map(member).collect::<Vec<_>>();
        let entries = members(|row| format!("  {}: {};\n", row.name, object(row, None))).concat();
        _ = match shape {
            Shape::Map => writeln!(out, "export interface {name} {{\n{entries}}}"),
            Shape::TaggedMap => writeln!(
                out,
                "export type {name} = {{ [K in keyof {name}s]: {{ type: K }} & {name}s[K] }}[keyof {name}s];\n\
                 export interface {name}s {{\n{entries}}}"
            ),
            Shape::Names => {
                writeln!(out, "export type {name} = {};", members(|row| format!("'{}'", row.name)).join(" | "))
            }
            _ => {
                let tag = |row: &Row| (*shape == Shape::Tagged).then_some(row.name);
                let objects: Vec<_> = rows.iter().map(|row| object(row, tag(row))).collect();
                writeln!(out, "export type {name} =\n  | {};", objects.join("\n  | "))
            }
        };
    }
    out
}

/// The type of a row's data.
fn object(row: &Row, tag: Option<&str>) -> String {
    let tag = tag.map(|tag| format!("type: '{tag}'"));
    let numbers = row.fields.iter().map(|(name, form)| format!("{name}: {}", type_of(*form)));
    let others = row.others.iter().map(|(name, typescript)| format!("{name}: {typescript}"));
    let fields = tag.into_iter().chain(numbers).chain(others).collect::<Vec<_>>().join("; ");
    match (row.base, fields.is_empty()) {
        ("", true) => "Record<string, never>".into(),
        ("", false) => format!("{{ {fields} }}"),
        (base, true) => base.into(),
        (base, false) => format!("{base} & {{ {fields} }}"),
    }
}

fn type_of(form: Form) -> String {
    match form {
        Form::Number | Form::Time => "number",
        Form::Optional => "number | null",
        Form::Flag => "boolean",
        Form::OptionalFlag => "boolean | null",
        Form::Servers => "number[]",
        Form::Role => "RoleName | null",
        Form::Kind => "KindName",
        Form::Text => "string",
        Form::State => return STATES.map(|state| format!("'{state}'")).join(" | "),
    }
    .into()
}

fn english() -> String {
    let mut out = String::from(
        "/** The English templates, by table and row. `raft-sim/src/model/wording/mod.rs` describes their placeholders. */\n\
         export const ENGLISH = {\n",
    );
    for table in CATALOG.iter().filter(|table| table.shape != Shape::Untagged) {
        _ = writeln!(out, "  {}: {{", table.name);
        for row in table.rows {
            _ = writeln!(out, "    {}: {},", row.name, json(row.template));
        }
        out.push_str("  },\n");
    }
    out + "};\n"
}

fn names() -> String {
    let mut out = String::from(
        "/** The invariants of the checker. */\n\
         export const INVARIANTS: readonly (readonly [id: string, name: string])[] = [\n",
    );
    for invariant in Invariant::ALL {
        _ = writeln!(out, "  [{}, {}],", json(invariant.id()), json(invariant.name()));
    }
    let cited: Vec<_> = Invariant::ALL.iter().map(|invariant| sections(invariant.statement())).collect();
    let mut units: Vec<_> = MetricName::ALL.iter().map(|metric| metric.unit()).collect();
    units.sort_unstable();
    units.dedup();
    _ = writeln!(
        out,
        "];\n\n/** The sections that the statement of each invariant cites, in the same order. */\n\
         export const INVARIANT_SECTIONS: readonly (readonly string[])[] = {};\n\n\
         /** The units of the metrics. */\n\
         export const METRIC_UNITS: readonly string[] = {};\n\n\
         /** The codes of the errors that the bindings of `RaftNode` throw. */\n\
         export const NODE_ERROR_CODES = {} as const;\n\n\
         /** The kinds of event that a `RaftNode` reports. */\n\
         export type NodeEventType = '{}';",
        json(&cited),
        json(&units),
        json(node::ERROR_CODES),
        node::EVENT_TYPES.join("' | '")
    );
    for (doc, name, list) in [
        ("The rules that can be switched off.", "RULE_NAMES", json(RuleName::ALL)),
        ("The kinds of message.", "MESSAGE_KINDS", json(&raft_core::MessageKind::ALL.map(KindName::from))),
        (
            "The kinds of event that stop a server, replace its disk or start it again.",
            "FAULT_EVENTS",
            json(&Event::FAULTS),
        ),
        ("Levels of consistency, from strong to weak. The first implies all others.", "LEVELS", json(&Level::ALL)),
    ] {
        _ = writeln!(out, "\n/** {doc} */\nexport const {name} = {list} as const;");
    }
    out
}

fn sections(text: &str) -> Vec<String> {
    let numbers =
        text.split('§').skip(1).filter_map(|rest| rest.split(|c: char| !c.is_ascii_digit() && c != '.').next());
    numbers.map(|number| format!("§{}", number.trim_end_matches('.'))).collect()
}

fn json(value: &(impl serde::Serialize + ?Sized)) -> String {
    serde_json::to_string(value).expect("strings are JSON")
}
