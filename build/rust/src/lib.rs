//! The glue between your node and the grader. You need not read or change it.

pub mod node;
pub mod types;

use std::cell::{Cell, RefCell};
use std::panic::Location;

use serde::{Deserialize, Serialize};

use node::Raft;
use types::*;

/// A node's only access to the outside. Its effects happen in call order.
#[derive(Debug)]
pub struct Context {
    /// This server's number.
    pub id: ServerId,
    peers: Vec<ServerId>,
    random: Cell<u64>,
}

impl Context {
    /// The numbers of the other servers.
    pub fn peers(&self) -> Vec<ServerId> {
        self.peers.clone()
    }

    /// A seeded number from 0 up to but not including 1.
    pub fn random(&self) -> f64 {
        // SplitMix64.
        let mut bits = self.random.get().wrapping_add(0x9e37_79b9_7f4a_7c15);
        self.random.set(bits);
        bits = (bits ^ (bits >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        bits = (bits ^ (bits >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((bits ^ (bits >> 31)) >> 11) as f64 / (1u64 << 53) as f64
    }

    /// The simulated time in milliseconds.
    pub fn now(&self) -> f64 {
        NOW.get()
    }

    /// Calls `on_timer(name)` once, after `ms`. It replaces a timer of the same name.
    #[track_caller]
    pub fn set_timer(&self, name: &str, ms: f64) {
        effect(Output::SetTimer { name, ms });
    }

    /// Cancels the timer, if it is set.
    #[track_caller]
    pub fn clear_timer(&self, name: &str) {
        effect(Output::ClearTimer { name });
    }

    /// Sends a message, which may be lost, delayed, reordered or duplicated.
    #[track_caller]
    pub fn send(&self, to: ServerId, message: impl Into<Message>) {
        let message = message.into();
        effect(Output::Send { to, message });
    }

    /// From stage 2: gives the next committed entry to the state machine.
    #[track_caller]
    pub fn apply(&self, index: Index, command: &Command) {
        effect(Output::Apply { index, command });
    }

    /// From stage 3: saves what `Raft::new` receives after a restart, in place of all earlier.
    #[track_caller]
    pub fn persist(
        &self,
        current_term: Term,
        voted_for: Option<ServerId>,
        log: &[Entry],
        snapshot: &Snapshot,
    ) {
        let state = Stored {
            current_term,
            voted_for,
            log,
            snapshot,
        };
        effect(Output::Persist { state });
    }

    /// From stage 4: replaces the state machine with a snapshot.
    #[track_caller]
    pub fn restore(&self, index: Index, data: &Data) {
        effect(Output::Restore { index, data });
    }

    /// Prints a line, which a failure shows with its step. `println!` reaches nobody.
    pub fn print(&self, text: impl std::fmt::Display) {
        let line = format!("{text}\n");
        let range = [line.as_ptr() as usize, line.len()];
        // SAFETY: `range` and `line` outlive the call, which writes only its last argument.
        unsafe { fd_write(1, &range, 1, &mut 0) };
    }
}

#[derive(Deserialize)]
struct Input {
    now: f64,
    #[serde(flatten)]
    call: Call,
}

#[derive(Deserialize)]
#[serde(tag = "type", rename_all = "camelCase")]
enum Call {
    Start {
        id: ServerId,
        peers: Vec<ServerId>,
        saved: Option<Saved>,
        seed: u64,
    },
    Message {
        from: ServerId,
        message: Message,
    },
    Timer {
        name: String,
    },
    Propose {
        command: Command,
    },
    Compact {
        index: Index,
        data: Data,
    },
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Stored<'a> {
    current_term: Term,
    voted_for: Option<ServerId>,
    log: &'a [Entry],
    snapshot: &'a Snapshot,
}

#[derive(Serialize)]
#[serde(
    tag = "type",
    rename_all = "camelCase",
    rename_all_fields = "camelCase"
)]
enum Output<'a> {
    Send {
        to: ServerId,
        message: Message,
    },
    Persist {
        state: Stored<'a>,
    },
    SetTimer {
        name: &'a str,
        ms: f64,
    },
    ClearTimer {
        name: &'a str,
    },
    Apply {
        index: Index,
        command: &'a Command,
    },
    Restore {
        index: Index,
        data: &'a Data,
    },
    Panic {
        text: String,
    },
    State {
        role: Role,
        commit_index: Index,
        #[serde(flatten)]
        stored: Stored<'a>,
    },
}

#[derive(Serialize)]
struct Located<'a> {
    #[serde(flatten)]
    output: Output<'a>,
    #[serde(skip_serializing_if = "Option::is_none")]
    at: Option<String>,
}

// `cargo check` compiles for your own system, whose C library has another `read`.
#[link(wasm_import_module = "raft")]
unsafe extern "C" {
    #[cfg_attr(target_arch = "wasm32", link_name = "read")]
    fn raft_read(pointer: *mut u8);
    #[cfg_attr(target_arch = "wasm32", link_name = "emit")]
    fn raft_emit(pointer: *const u8, length: usize);
}

#[link(wasm_import_module = "wasi_snapshot_preview1")]
unsafe extern "C" {
    fn fd_write(file: u32, ranges: &[usize; 2], count: usize, written: &mut usize) -> u32;
}

thread_local! {
    static NODE: RefCell<Option<Raft>> = const { RefCell::new(None) };
    static NOW: Cell<f64> = const { Cell::new(0.0) };
}

#[unsafe(no_mangle)]
extern "C" fn raft_call_v1(length: usize) {
    let mut bytes = vec![0; length];
    // SAFETY: the host writes exactly `length` bytes.
    unsafe { raft_read(bytes.as_mut_ptr()) };
    let input: Input =
        serde_json::from_slice(&bytes).expect("a message lacks a field of its struct");
    NOW.set(input.now);
    NODE.with_borrow_mut(|slot| {
        match (input.call, &mut *slot) {
            (
                Call::Start {
                    id,
                    peers,
                    saved,
                    seed,
                },
                _,
            ) => {
                std::panic::set_hook(Box::new(report_panic));
                let ctx = Context {
                    id,
                    peers,
                    random: Cell::new(seed),
                };
                *slot = Some(Raft::new(ctx, saved.unwrap_or_default()));
            }
            (Call::Message { from, message }, Some(node)) => node.on_message(from, message),
            (Call::Timer { name }, Some(node)) => node.on_timer(&name),
            (Call::Propose { command }, Some(node)) => node.on_propose(command),
            (Call::Compact { index, data }, Some(node)) => node.on_compact(index, data),
            (_, None) => {}
        }
        let node = slot.as_ref().expect("the first input starts the node");
        let stored = Stored {
            current_term: node.current_term,
            voted_for: node.voted_for,
            log: &node.log,
            snapshot: &node.snapshot,
        };
        emit(
            Output::State {
                role: node.role,
                commit_index: node.commit_index,
                stored,
            },
            None,
        );
    });
}

fn report_panic(panic: &std::panic::PanicHookInfo) {
    // The first line is the place. One in a library would not help to find the cause.
    let report = panic.to_string();
    let text = report.split_once('\n').map_or("", |(_, text)| text).into();
    emit(
        Output::Panic { text },
        panic.location().filter(|at| at.file().starts_with("src")),
    );
}

#[track_caller]
fn effect(output: Output) {
    emit(output, Some(Location::caller()));
}

fn emit(output: Output, at: Option<&Location>) {
    let at = at.map(|at| format!("{}:{}", at.file(), at.line()));
    let bytes = serde_json::to_vec(&Located { output, at }).expect("JSON can hold every field");
    // SAFETY: the host copies the bytes before it returns.
    unsafe { raft_emit(bytes.as_ptr(), bytes.len()) };
}
