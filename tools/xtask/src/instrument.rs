//! Lets JavaScript pause the debug module directly before a handler of `raft-core` is called.
//!
//! A debugger stops in every function that it steps into, so the way through the simulator is long. Instead of putting hooks
//! into the protocol's source, this adds the following around each call of a handler:
//!
//! ```text
//! if tracing { observer(arguments) }
//! calls += 1
//! isChosen = calls == pauseAt
//! if isChosen { debugger.pause() }
//! handler(arguments)
//! if isChosen { debugger.handled() }
//! ```
//!
//! `tracing`, `calls` and `pauseAt` are exported globals, and `debugger` has the imports. The observers are the exports
//! `observe_*` of raft-wasm/src/engine/debug/trace.rs.

use std::collections::BTreeMap;

use anyhow::{Context as _, Result, ensure};
use walrus::ir::{BinaryOp, Instr, InstrSeq, InstrSeqId, Value, Visitor, dfs_in_order};
use walrus::{ConstExpr, FunctionId, GlobalId, InstrSeqBuilder, LocalId, Module, ValType};

use crate::symbols;

/// What happens before a call.
#[derive(Clone)]
struct Hook {
    observer: FunctionId,
    /// The last arguments of the call are moved from the stack into these.
    locals: Vec<LocalId>,
    /// How many of them, from the first, the observer takes.
    observed: usize,
    callers: Callers,
    can_pause: bool,
}

/// Whose calls a hook applies to.
#[derive(Clone, Copy)]
enum Callers {
    OutsideCore,
    /// Outside the core, except for the function whose path ends with this.
    OutsideCoreExcept(&'static str),
    Methods(&'static [&'static str]),
    All,
}

/// The globals, the imports and the local.
struct Controls {
    tracing: GlobalId,
    calls: GlobalId,
    pause_at: GlobalId,
    pause: FunctionId,
    handled: FunctionId,
    is_chosen: LocalId,
}

/// Adds the hooks. Functions are found by their names, which must be free of hashes.
pub(crate) fn add_hooks(module: &mut Module) -> Result<()> {
    let hooks = hooks(module)?;
    let [tracing, calls, pause_at] = ["tracing", "calls", "pauseAt"].map(|name| {
        let global = module.globals.add_local(ValType::I32, true, false, ConstExpr::Value(Value::I32(0)));
        module.exports.add(name, global);
        global
    });
    let signature = module.types.add(&[], &[]);
    let [pause, handled] = ["pause", "handled"].map(|name| module.add_import_func("debugger", name, signature).0);
    let controls = Controls { tracing, calls, pause_at, pause, handled, is_chosen: module.locals.add(ValType::I32) };

    for function in module.funcs.iter_mut() {
        let (Some(caller), walrus::FunctionKind::Local(body)) = (&function.name, &mut function.kind) else { continue };
        let mut sites = CallSites { hooks: &hooks, caller: symbols::path(caller), found: Vec::new() };
        dfs_in_order(&mut sites, body, body.entry_block());
        // From the end, so that the positions of the remaining calls stay valid.
        for (block, position, hook) in sites.found.into_iter().rev() {
            let mut block = body.builder_mut().instr_seq(block);
            let mut rest = block.instrs_mut().split_off(position);
            append_hook(&mut block, hook, &controls);
            block.instrs_mut().push(rest.remove(0));
            if hook.can_pause {
                call_if_chosen(&mut block, controls.handled, &controls);
            }
            block.instrs_mut().append(&mut rest);
        }
    }
    Ok(())
}

/// The name of a method of `raft_core::Node`, from the path of a function. A closure is no method.
fn node_method(path: &str) -> Option<&str> {
    path.strip_prefix("raft_core::node::Node::").filter(|method| !method.contains("::"))
}

/// The hook of each function that has one.
fn hooks(module: &mut Module) -> Result<BTreeMap<FunctionId, Hook>> {
    let mut hooks = BTreeMap::new();
    for function in module.funcs.iter() {
        let path = function.name.as_deref().map(symbols::path);
        let Some(method) = path.as_deref().and_then(node_method) else { continue };
        let is_dispatched = method.starts_with("handle_") || method == "fire_timers";
        let (name, callers) = match method {
            _ if is_dispatched => ("handler", Callers::Methods(&["step", "advance"])),
            "event" => (method, Callers::All),
            // The simulator also calls it whenever a server resumes or ends a snapshot. That is no input to the node.
            "commit_by_present_rules" => (method, Callers::OutsideCoreExcept("::wake")),
            _ => (method, Callers::OutsideCore),
        };
        let Ok(observer) = module.exports.get_func(format!("observe_{name}")) else { continue };
        let wanted = module.types.params(module.funcs.get(observer).ty());
        let given = module.types.params(function.ty());
        // The address of a result may come before the arguments, and a generic argument after those that are observed.
        let first = (0..=given.len())
            .rfind(|&at| given[at..].starts_with(wanted))
            .with_context(|| format!("observe_{name} does not take the arguments of Node::{method}"))?;
        let locals = given[first..].iter().map(|&kind| module.locals.add(kind)).collect();
        hooks.insert(
            function.id(),
            Hook { observer, locals, observed: wanted.len(), callers, can_pause: name != "event" },
        );
    }
    for export in module.exports.iter().filter(|export| export.name.starts_with("observe_")) {
        let observer = module.exports.get_func(&export.name)?;
        ensure!(hooks.values().any(|hook| hook.observer == observer), "{} matches no method of Node", export.name);
    }
    Ok(hooks)
}

/// Finds the calls that get a hook in one function.
struct CallSites<'a> {
    hooks: &'a BTreeMap<FunctionId, Hook>,
    caller: String,
    found: Vec<(InstrSeqId, usize, &'a Hook)>,
}

impl<'instr> Visitor<'instr> for CallSites<'_> {
    fn start_instr_seq(&mut self, block: &'instr InstrSeq) {
        for (position, (instruction, _)) in block.instrs.iter().enumerate() {
            let Instr::Call(call) = instruction else { continue };
            let Some(hook) = self.hooks.get(&call.func) else { continue };
            // A method that the simulator passes as a function is called by a shim, which is named after the method.
            let is_shim = self.caller.strip_suffix("::call_once").and_then(node_method).is_some();
            let is_outside = is_shim || !self.caller.starts_with("raft_core::");
            let applies = match hook.callers {
                Callers::OutsideCore => is_outside,
                Callers::OutsideCoreExcept(ending) => is_outside && !self.caller.ends_with(ending),
                Callers::Methods(methods) => node_method(&self.caller).is_some_and(|it| methods.contains(&it)),
                Callers::All => true,
            };
            if applies {
                self.found.push((block.id(), position, hook));
            }
        }
    }
}

fn append_hook(block: &mut InstrSeqBuilder<'_>, hook: &Hook, controls: &Controls) {
    let load = |block: &mut InstrSeqBuilder<'_>, locals: &[LocalId]| {
        for &local in locals {
            block.local_get(local);
        }
    };
    for &local in hook.locals.iter().rev() {
        block.local_set(local);
    }
    let observe = |then: &mut InstrSeqBuilder<'_>| {
        load(then, &hook.locals[..hook.observed]);
        then.call(hook.observer);
    };
    block.global_get(controls.tracing).if_else(None, observe, |_| {});
    load(block, &hook.locals);
    if hook.can_pause {
        block.global_get(controls.calls).i32_const(1).binop(BinaryOp::I32Add).global_set(controls.calls);
        block.global_get(controls.calls).global_get(controls.pause_at).binop(BinaryOp::I32Eq);
        block.local_set(controls.is_chosen);
        call_if_chosen(block, controls.pause, controls);
    }
}

fn call_if_chosen(block: &mut InstrSeqBuilder<'_>, import: FunctionId, controls: &Controls) {
    let call = |then: &mut InstrSeqBuilder<'_>| {
        then.call(import);
    };
    block.local_get(controls.is_chosen).if_else(None, call, |_| {});
}
