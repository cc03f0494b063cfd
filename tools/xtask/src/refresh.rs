//! Gives each Rust variable an `externref` local, which a debugger shows by its name, and keeps these locals current.
//!
//! Every function that has source gets these calls of the imports in www/src/debugger/reader/frames.ts:
//!
//! ```text
//! at its start:       enter(function, stack pointer); argument(index, value) for each parameter that locates a variable
//! on leaving a line:  refresh(line, scope); local = variable(slot) for each name
//! on returning:       leave()
//! ```
//!
//! They run only while the exported global `refreshing` is set. A debugger stops before the first instruction of a line, so
//! the refresh for that line is part of the line that control comes from.
//!
//! The arguments can be read only once the prologue has stored them. So a `nop` follows the first refresh, and has column 0 of
//! the `fn` line, where a debugger puts a breakpoint on that line. The prologue has a later column, and step into stops there.
//! A closure of one line has no refresh, so all of it has a later column, and a breakpoint on that line does not stop in it.
//!
//! Wherever control can enter a line, the code is `if stopping { pause(); nop }`. JavaScript sets that exported global in the
//! refresh for the line, and clears it in `pause`. Stepping out of `pause` then stops at the `nop`, before the line has run.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context as _, Result, ensure};
use serde_json::{Value, json};
use walrus::ConstExpr;
use wasm_encoder::{BlockType, Encode as _, InstructionSink, ValType};
use wasmparser::Operator;

use crate::names::{self, Locals};
use crate::parsed::{Function, Parsed};
use crate::source_map::{Columns, Lines, Sources, is_breakable};
use crate::variables::{self, Variable};

const SWITCH: &str = "refreshing";
const STOP: &str = "stopping";

/// Declares the imports and the globals. This shifts the indices of functions, so it comes before the module is emitted.
pub(crate) fn declare(module: &mut walrus::Module) {
    use walrus::ValType::{I32, Ref};
    let imports: [(&str, &[_], &[_]); 5] = [
        ("enter", &[I32, I32], &[]),
        ("argument", &[I32, I32], &[]),
        ("refresh", &[I32, I32], &[]),
        ("variable", &[I32], &[Ref(walrus::RefType::EXTERNREF)]),
        ("leave", &[], &[]),
    ];
    for (name, parameters, results) in imports {
        let signature = module.types.add(parameters, results);
        module.add_import_func("debugger", name, signature);
    }
    for name in [SWITCH, STOP] {
        let global = module.globals.add_local(I32, true, false, ConstExpr::Value(walrus::ir::Value::I32(0)));
        module.exports.add(name, global);
    }
}

#[derive(Default)]
pub(crate) struct Rewritten {
    /// The body of the code section.
    pub(crate) code: Vec<u8>,
    /// With the addresses of that code.
    pub(crate) lines: Lines,
    pub(crate) columns: Columns,
    pub(crate) locals: BTreeMap<u32, Locals>,
    /// `VariableTable` in www/src/debugger/reader/table.ts.
    pub(crate) table: Value,
}

pub(crate) fn insert(module: &Parsed<'_>, lines: &Lines, sources: &Sources) -> Result<Rewritten> {
    let found = variables::read(module)?;
    ensure!(!found.types.is_empty(), "the module has no DWARF for the variables of raft-core");
    let mut out = Rewritten { lines: Lines::from([(0, None)]), ..Rewritten::default() };
    let mut functions = serde_json::Map::new();
    module.functions.len().encode(&mut out.code);
    for function in &module.functions {
        let addresses = module.addresses(function);
        let Some((file, line)) = lines.range(addresses.clone()).find_map(|(_, place)| place.as_ref()) else {
            function.body.as_bytes().encode(&mut out.code);
            continue;
        };
        let declared = found.functions.range(addresses).flat_map(|(_, variables)| variables);
        let variables = declared.filter(|it| is_in_source(it, &sources[file])).collect();
        let mut writer = Writer::new(module, function, lines, variables)?;
        let starts = writer.write_body()?;
        writer.code.encode(&mut out.code);
        let body_start = out.code.len() - writer.code.len();
        // A closure has no `fn`, and any column after 0 serves.
        let column = sources[file][*line as usize - 1].find("fn ").map_or(1, |at| at + "fn ".len());
        out.columns.insert((body_start + starts[0].0) as u64, column as u64);
        if let Some(end) = writer.prologue_end {
            out.lines.insert((body_start + end) as u64, Some((file.clone(), *line)));
        }
        out.lines.extend(starts.into_iter().map(|(at, old)| ((body_start + at) as u64, lines[&old].clone())));
        out.lines.insert(out.code.len() as u64, None);
        functions.insert(function.index.to_string(), writer.describe());
        out.locals.insert(function.index, writer.locals);
    }
    out.table = json!({ "functions": functions, "types": found.types });
    Ok(out)
}

/// `for`, `?` and macros declare variables that the source does not have, such as `iter` and `residual`.
fn is_in_source(variable: &Variable, source: &[String]) -> bool {
    let name = variable.name.split('.').next();
    let line = source.get(variable.line.wrapping_sub(1)).map_or("", String::as_str);
    line.split(|it: char| !it.is_alphanumeric() && it != '_' && it != '.').any(|word| Some(word) == name)
}

/// Rewrites one function. Instructions are identified by their positions in `operators`.
struct Writer<'a> {
    module: &'a Parsed<'a>,
    function: &'a Function<'a>,
    lines: &'a Lines,
    /// Each with its offset in the file.
    operators: Vec<(Operator<'a>, usize)>,
    /// The `end` of each block, loop, `if` and `else`. An `if` that has an `else` ends there.
    ends: BTreeMap<usize, usize>,
    variables: Vec<&'a Variable>,
    locals: Locals,
    /// The file and the indices of the variables in scope, the innermost first.
    scopes: Vec<(&'a str, Vec<usize>)>,
    code: Vec<u8>,
    /// The position in `code` of the `nop` after the prologue. `None` if the first line branches, so that it could be skipped.
    prologue_end: Option<usize>,
}

impl<'a> Writer<'a> {
    fn new(
        module: &'a Parsed<'a>,
        function: &'a Function<'a>,
        lines: &'a Lines,
        mut variables: Vec<&'a Variable>,
    ) -> Result<Self> {
        let operators: Vec<_> =
            function.body.get_operators_reader()?.into_iter_with_offsets().collect::<Result<_, _>>()?;
        let (mut ends, mut open) = (BTreeMap::new(), Vec::new());
        for (at, (operator, _)) in operators.iter().enumerate() {
            if matches!(operator, Operator::Else | Operator::End) {
                ends.extend(open.pop().map(|start| (start, at)));
            }
            if matches!(operator, Operator::Block { .. } | Operator::Loop { .. } | Operator::If { .. } | Operator::Else)
            {
                open.push(at);
            }
        }
        variables.sort_by_key(|it| it.line);
        // One more local holds the condition of a branch.
        let mut locals = Locals { first_named: function.parameters + 1, names: Vec::new() };
        for group in function.body.get_locals_reader()? {
            locals.first_named += group?.0;
        }
        for variable in &variables {
            if !locals.names.contains(&variable.name) {
                locals.names.push(variable.name.clone());
            }
        }
        let (scopes, code) = (Vec::new(), Vec::new());
        Ok(Self { module, function, lines, operators, ends, variables, locals, scopes, code, prologue_end: None })
    }

    /// Returns where each line starts: the position in the new body, and the old address.
    fn write_body(&mut self) -> Result<Vec<(usize, u64)>> {
        let groups = self.function.body.get_locals_reader()?;
        (groups.get_count() + 2).encode(&mut self.code);
        self.code.extend(&self.module.bytes[groups.original_position()..self.operators[0].1]);
        for (count, kind) in [(1, ValType::I32), (self.locals.names.len(), ValType::EXTERNREF)] {
            count.encode(&mut self.code);
            kind.encode(&mut self.code);
        }
        let first = self.next_breakable(0).context("a function with source has no instruction")?;
        let mut starts = vec![(self.code.len(), self.address(first))];
        self.write_enter()?;

        // Where a branch to each enclosing label continues.
        let mut labels = vec![self.operators.len()];
        let mut is_prologue = true;
        for at in 0..self.operators.len() {
            if at != first && self.lines.contains_key(&self.address(at)) {
                starts.push((self.code.len(), self.address(at)));
            }
            if at > first && self.can_enter_line(at) {
                self.write_stop()?;
            }
            let (operator, offset) = self.operators[at].clone();
            self.write_branch(at, &operator, &labels)?;
            let end = self.operators.get(at + 1).map_or(self.function.body.range().end, |next| next.1);
            self.code.extend(&self.module.bytes[offset..end]);
            match operator {
                Operator::Block { .. } | Operator::If { .. } => labels.push(self.ends[&at]),
                Operator::Loop { .. } => labels.push(at),
                Operator::End => labels.truncate(labels.len() - 1),
                _ => {}
            }
            let jumps = matches!(
                operator,
                Operator::Br { .. } | Operator::BrTable { .. } | Operator::Return | Operator::Unreachable
            );
            is_prologue &=
                !jumps && !matches!(operator, Operator::BrIf { .. } | Operator::If { .. } | Operator::Loop { .. });
            if is_breakable(&operator) && !jumps {
                let edge = self.edge(at, at + 1)?;
                self.code.extend(&edge);
                if is_prologue && !edge.is_empty() {
                    is_prologue = false;
                    self.prologue_end = Some(self.code.len());
                    InstructionSink::new(&mut self.code).nop();
                }
            }
        }
        Ok(starts)
    }

    fn write_enter(&mut self) -> Result<()> {
        let mut code = Vec::new();
        let mut sink = InstructionSink::new(&mut code);
        sink.i32_const(self.function.index as i32);
        match self.frame() {
            Some((stack_pointer, _)) => sink.global_get(stack_pointer),
            None => sink.i32_const(0),
        };
        sink.call(self.import("enter")?);
        let bases: BTreeSet<u32> = self.variables.iter().filter_map(|it| self.location(it)?.parameter).collect();
        for base in bases {
            sink.i32_const(base as i32).local_get(base).call(self.import("argument")?);
        }
        self.code.extend(self.if_refreshing(&code));
        Ok(())
    }

    /// Whether the instruction starts a line, or is the target of a branch, which can lead into the middle of one.
    fn can_enter_line(&self, at: usize) -> bool {
        let mut labels = self.operators[..at].iter().rev().map(|it| &it.0).take_while(|it| !is_breakable(it));
        let is_target = is_breakable(&self.operators[at].0) && labels.any(|it| !matches!(it, Operator::Block { .. }));
        is_target || self.lines.contains_key(&self.address(at))
    }

    fn write_stop(&mut self) -> Result<()> {
        let (stopping, pause) = (self.module.exports[STOP], self.import("pause")?);
        InstructionSink::new(&mut self.code).global_get(stopping).if_(BlockType::Empty).call(pause).nop().end();
        Ok(())
    }

    /// Writes what comes before an instruction that may jump: the refresh for the target that it is about to take.
    fn write_branch(&mut self, at: usize, operator: &Operator<'_>, labels: &[usize]) -> Result<()> {
        let label = |depth: u32| labels[labels.len() - 1 - depth as usize];
        // Each target is taken if the operand is in its range.
        let mut targets = Vec::new();
        match operator {
            Operator::Br { relative_depth } => return self.write_jump(at, label(*relative_depth)),
            Operator::Return => return self.write_jump(at, labels[0]),
            Operator::BrIf { relative_depth } => targets.push((1, true, label(*relative_depth))),
            Operator::If { .. } => targets.push((0, false, self.ends[&at] + 1)),
            Operator::BrTable { targets: table } => {
                for (value, depth) in (0..).zip(table.targets()) {
                    targets.push((value, false, label(depth?)));
                }
                targets.push((table.len() as i32, true, label(table.default())));
            }
            _ => {}
        }
        let operand = self.locals.first_named - 1;
        for (value, or_more, target) in targets {
            let edge = self.edge(at, target)?;
            if edge.is_empty() {
                continue;
            }
            let mut sink = InstructionSink::new(&mut self.code);
            sink.local_tee(operand).i32_const(value);
            if or_more { sink.i32_ge_u() } else { sink.i32_eq() }.if_(BlockType::Empty);
            self.code.extend(edge);
            InstructionSink::new(&mut self.code).end().local_get(operand);
        }
        Ok(())
    }

    fn write_jump(&mut self, from: usize, to: usize) -> Result<()> {
        let edge = self.edge(from, to)?;
        self.code.extend(edge);
        Ok(())
    }

    /// The code for passing from one instruction to another. It is empty where a debugger cannot stop.
    fn edge(&mut self, from: usize, to: usize) -> Result<Vec<u8>> {
        let mut code = Vec::new();
        let mut sink = InstructionSink::new(&mut code);
        let Some(to) = self.next_breakable(to) else {
            sink.call(self.import("leave")?);
            return Ok(self.if_refreshing(&code));
        };
        let address = self.address(to);
        let can_stop = self.place(to) != self.place(from) || self.lines.contains_key(&address);
        let Some((file, line)) = self.place(to).filter(|_| can_stop) else { return Ok(code) };

        let mut visible: Vec<usize> = (0..self.variables.len()).rev().collect();
        visible.retain(|&it| self.variables[it].ranges.iter().any(|range| range.contains(&address)));
        visible.sort_by_key(|&it| std::cmp::Reverse(self.variables[it].depth));
        let scope = (file.as_str(), visible);
        let index = self.scopes.iter().position(|it| *it == scope).unwrap_or_else(|| {
            self.scopes.push(scope);
            self.scopes.len() - 1
        });
        sink.i32_const(*line as i32).i32_const(index as i32).call(self.import("refresh")?);
        for slot in 0..self.locals.names.len() as u32 {
            sink.i32_const(slot as i32).call(self.import("variable")?).local_set(self.locals.first_named + slot);
        }
        Ok(self.if_refreshing(&code))
    }

    fn if_refreshing(&self, body: &[u8]) -> Vec<u8> {
        let mut code = Vec::new();
        InstructionSink::new(&mut code).global_get(self.module.exports[SWITCH]).if_(BlockType::Empty);
        code.extend(body);
        InstructionSink::new(&mut code).end();
        code
    }

    /// The first instruction from `at` on that does something. `None` if the function returns first.
    fn next_breakable(&self, at: usize) -> Option<usize> {
        match &self.operators.get(at)?.0 {
            Operator::Else => self.next_breakable(self.ends[&at]),
            operator if is_breakable(operator) => Some(at),
            _ => self.next_breakable(at + 1),
        }
    }

    /// The global of the stack pointer and the size of the frame, from the prologue.
    fn frame(&self) -> Option<(u32, i32)> {
        match self.operators[..] {
            [
                (Operator::GlobalGet { global_index }, _),
                (Operator::I32Const { value }, _),
                (Operator::I32Sub, _),
                ..,
            ] => Some((global_index, value)),
            _ => None,
        }
    }

    /// DWARF has the numbers of the locals from before wasm-bindgen, which keeps only those of the parameters.
    fn location(&self, variable: &'a Variable) -> Option<&'a variables::Location> {
        variable
            .location
            .as_ref()
            .filter(|it| it.parameter.map_or(self.frame().is_some(), |at| at < self.function.parameters))
    }

    fn address(&self, at: usize) -> u64 {
        self.module.address(self.operators[at].1)
    }

    fn place(&self, at: usize) -> Option<&'a (String, u64)> {
        self.lines.range(..=self.address(at)).next_back()?.1.as_ref()
    }

    fn import(&self, name: &str) -> Result<u32> {
        let index = self.module.imports.iter().position(|it| *it == name);
        Ok(index.with_context(|| format!("the module does not import {name}"))? as u32)
    }

    fn describe(&self) -> Value {
        let variables = self.variables.iter().map(|&it| {
            let location = self.location(it);
            json!({
                "name": it.name,
                "type": it.layout,
                "parameter": location.and_then(|it| it.parameter),
                "offsets": location.map(|it| &it.offsets),
            })
        });
        json!({
            "name": names::shorten(self.module.name(self.function)),
            "frameSize": self.frame().map_or(0, |(_, size)| size),
            "names": self.locals.names,
            "variables": variables.collect::<Vec<_>>(),
            "scopes": self.scopes,
        })
    }
}
