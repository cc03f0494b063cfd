//! How fast histories are checked, next to another checker: `cargo run --release -p raft-sim --example checker_speed -- DIR [PEER]`.
//!
//! Writes histories of 10,000 operations by 50 clients into DIR as JSON lines and times the linearizability checker on each,
//! without reading the file. PEER is a program that reads such a file, decides the same, and prints `Ok`, `Illegal` or
//! `Unknown`, and the milliseconds that this took. Rounds of the two alternate, until the peer gives up.

use std::error::Error;
use std::path::Path;
use std::process::Command;
use std::time::Instant;

use raft_sim::consistency::{Act, DEFAULT_BUDGET, History, Model, Operation, Status, Value, Verdict};

const OPERATIONS: u64 = 10_000;
const CLIENTS: usize = 50;
const ROUNDS: usize = 7;

fn main() -> Result<(), Box<dyn Error>> {
    let mut arguments = std::env::args().skip(1);
    let folder = arguments.next().ok_or("name a folder for the histories")?;
    let peer = arguments.next();
    println!("| history | verdict | ms | peer | ms | ratio |\n|---|---|---|---|---|---|");
    for history in histories() {
        let file = Path::new(&folder).join(format!("{}.jsonl", history.name));
        std::fs::write(&file, history.to_jsonl())?;
        let (mut ours, mut theirs, mut words, mut said) = (Vec::new(), Vec::new(), "", String::new());
        for _ in 0..ROUNDS {
            let start = Instant::now();
            let verdict = history.linearizable(DEFAULT_BUDGET);
            ours.push(start.elapsed().as_secs_f64() * 1e3);
            words = match verdict {
                Verdict::Holds { .. } => "Ok",
                Verdict::Violated(_) => "Illegal",
                Verdict::Exhausted { .. } => "Unknown",
            };
            // Who has given up once would do so again.
            if let Some(peer) = peer.as_ref().filter(|_| said != "Unknown") {
                let output = String::from_utf8(Command::new(peer).arg(&file).output()?.stdout)?;
                let [verdict, ms, ..] = output.split_whitespace().collect::<Vec<_>>()[..] else {
                    return Err(format!("{peer} says {output:?}").into());
                };
                theirs.push(ms.parse()?);
                verdict.clone_into(&mut said);
            }
        }
        let mut ratios: Vec<f64> = theirs.iter().zip(&ours).map(|(their, our)| their / our).collect();
        print!("| {} | {words} | {} |", history.name, spread(&mut ours));
        if peer.is_some() {
            print!(" {said} | {} | {} |", spread(&mut theirs), spread(&mut ratios));
        }
        println!();
    }
    Ok(())
}

/// The median, the lowest and the highest value.
fn spread(values: &mut [f64]) -> String {
    values.sort_by(f64::total_cmp);
    format!("{:.1} ({:.1} to {:.1})", values[values.len() / 2], values[0], values[values.len() - 1])
}

fn histories() -> Vec<History> {
    let store = |name, model, keys, values| Store {
        name,
        model,
        keys,
        values,
        cas: 0,
        knows: true,
        unknown_permille: 0,
        busy: 300,
    };
    let unique = store("register-unique", Model::CasRegister, 1, 1 << 40);
    let few = store("register-few-values", Model::CasRegister, 1, 5);
    let cas = Store { cas: 1, busy: 50, ..store("cas-register", Model::CasRegister, 1, 5) };
    let refused = Store { cas: 4, knows: false, busy: 990, ..store("refused-cas", Model::CasRegister, 1, 5) };
    let keys = store("register-10-keys", Model::CasRegister, 10, 1 << 40);
    let unknown = Store { unknown_permille: 20, ..store("many-unknown", Model::CasRegister, 10, 1 << 40) };
    let text = store("kv-append-5-keys", Model::KvAppend, 5, 0);
    let stores = [unique, few, cas, refused, keys, unknown, text];
    stores.iter().flat_map(|store| [store.history(false), store.history(true)]).collect()
}

/// A store that carries out each operation at one moment between its call and its return.
#[derive(Clone, Copy)]
struct Store {
    name: &'static str,
    model: Model,
    keys: u64,
    values: u64,
    /// How many are a cas for each read and each write.
    cas: u64,
    /// Whether every second cas knows what is there; the others guess.
    knows: bool,
    unknown_permille: u64,
    /// How much of the time a client waits for an answer, in thousandths.
    busy: u64,
}

impl Store {
    /// Operations by 50 clients. In the bad history, one read returns what was there long before.
    fn history(&self, is_bad: bool) -> History {
        let mut dice = Dice(11);
        let mut free_at = [0; CLIENTS];
        let mut moments = Vec::new();
        for id in 0..OPERATIONS {
            let client = id as usize % CLIENTS;
            let call = free_at[client] + dice.roll(2 * (1_000 - self.busy));
            let end = call + 1 + dice.roll(2 * self.busy);
            free_at[client] = end + 1;
            moments.push((call + dice.roll(end - call + 1), id, client as u64, call, end));
        }
        moments.sort_unstable();
        let name = format!("{}{}", self.name, if is_bad { "-bad" } else { "" });
        let mut history = History::new(name, self.model);
        let mut states = vec![(Value::Null, Value::Null); self.keys as usize];
        let mut is_spoilt = !is_bad;
        for (at, (_, id, client, call, end)) in moments.into_iter().enumerate() {
            let key = dice.roll(self.keys);
            let (older, state) = &mut states[key as usize];
            let new = if self.values > OPERATIONS { id } else { dice.roll(self.values.max(1)) };
            let new = Value::Integer(new as i64);
            let expected =
                if dice.roll(2) == 0 && self.knows { state.clone() } else { Value::Integer(dice.roll(5) as i64) };
            let act = match dice.roll(2 + self.cas) {
                0 if !is_spoilt && at as u64 > OPERATIONS / 2 && older != state && *older != Value::Null => {
                    is_spoilt = true;
                    Act::Read(older.clone())
                }
                0 => Act::Read(state.clone()),
                1 if self.model == Model::KvAppend => Act::Append(format!("{id},").into()),
                1 => Act::Write(new),
                _ => Act::Cas { swapped: expected == *state, expected, new },
            };
            if at as u64 == OPERATIONS / 10 || *older == Value::Null {
                older.clone_from(state);
            }
            let after = match &act {
                Act::Write(value) | Act::Cas { new: value, swapped: true, .. } => Some(value.clone()),
                Act::Append(piece) => Some(Value::Text((state.text().unwrap_or_default().to_owned() + piece).into())),
                _ => None,
            };
            if let Some(after) = after {
                *state = after;
            }
            let status = if dice.roll(1_000) < self.unknown_permille { Status::Unknown } else { Status::Ok };
            let key = format!("k{key}").into();
            history.operations.push(Operation { id, client, key, act, call, returned: Some(end), status });
        }
        history.operations.sort_by_key(|operation| operation.call);
        history
    }
}

/// Numbers that look like chance and are the same everywhere.
struct Dice(u64);

impl Dice {
    fn roll(&mut self, sides: u64) -> u64 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) % sides
    }
}
