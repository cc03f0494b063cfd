//! Random small histories, judged here and by trying every order.

use raft_sim::consistency::{Act, DEFAULT_BUDGET, History, Level, Model, Operation, Status, Value, Verdict};

use super::oracle::{check_witness, is_explained, of_client, real_time};

/// Numbers that look like chance and are the same everywhere.
pub(crate) struct Dice(pub(crate) u64);

impl Dice {
    pub(crate) fn roll(&mut self, sides: u64) -> u64 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) % sides
    }
}

/// A small history of any model: a store that now and then answers what it should not.
pub(crate) fn random_history(seed: u64) -> History {
    let mut dice = Dice(seed.wrapping_mul(0x9E37_79B9_7F4A_7C15) ^ 0x5851_F42D_4C95_7F2D);
    let model = [Model::CasRegister, Model::KvAppend, Model::Kv][dice.roll(3) as usize];
    let values = 1 + dice.roll(3);
    let value = |dice: &mut Dice| match (model, dice.roll(values + 1)) {
        (_, 0) => Value::Null,
        (Model::KvAppend, number) => ["a", "b", "ab"][number as usize - 1].into(),
        (Model::Kv, 1) if values == 3 => "1".into(),
        (_, number) => Value::Integer(number as i64),
    };
    let mut history = History { initial: value(&mut dice), ..History::new("random", model) };
    let (keys, clients, sloppiness) = (1 + dice.roll(2), 1 + dice.roll(4), dice.roll(4));
    let mut states = vec![history.initial.clone(); keys as usize];
    let mut free_at = vec![0; clients as usize];
    for id in 0..2 + dice.roll(6) {
        let (client, key) = (dice.roll(clients) as usize, dice.roll(keys) as usize);
        let call = free_at[client] + dice.roll(4);
        let end = call + dice.roll(6);
        free_at[client] = end + 1 - dice.roll(8) / 7;
        let status = match dice.roll(8) {
            0 => Status::Fail,
            1 | 2 => Status::Unknown,
            _ => Status::Ok,
        };
        let state = &mut states[key];
        let act = match (dice.roll(5), model) {
            (0 | 1, _) => Act::Read(if dice.roll(6) < sloppiness { value(&mut dice) } else { state.clone() }),
            (2, Model::CasRegister | Model::Kv) => {
                let expected = if dice.roll(2) == 0 { state.clone() } else { value(&mut dice) };
                Act::Cas { swapped: expected == *state || dice.roll(9) == 0, expected, new: value(&mut dice) }
            }
            (2 | 3, Model::KvAppend | Model::Kv) => Act::Append(["a", "b", ""][dice.roll(3) as usize].into()),
            (4, Model::Kv) => Act::Delete,
            _ => Act::Write(value(&mut dice)),
        };
        let takes_effect = status == Status::Ok || (status == Status::Unknown && dice.roll(2) == 0);
        match &act {
            Act::Write(value) | Act::Cas { new: value, swapped: true, .. } if takes_effect => *state = value.clone(),
            Act::Delete if takes_effect => *state = Value::Null,
            Act::Append(piece) if takes_effect => {
                let text = state.text().map_or_else(|| format!("{state}"), Into::into);
                *state = Value::Text((text + piece).into());
            }
            _ => {}
        }
        let returned = (status == Status::Ok || dice.roll(2) == 0).then_some(end);
        let (client, key) = (client as u64, ["x", "y"][key].into());
        history.operations.push(Operation { id, client, key, act, call, returned, status });
    }
    history
}

/// One register to which no value is written twice, and answers that may be old.
fn random_register(seed: u64) -> History {
    let mut dice = Dice(seed.wrapping_mul(0x9E37_79B9_7F4A_7C15) ^ 0x5851_F42D_4C95_7F2D);
    let mut history = History::new("register", Model::CasRegister);
    for id in 0..4 + dice.roll(4) {
        let seen = (id + 1).checked_sub(dice.roll(4)).filter(|_| dice.roll(12) > 0);
        let act = match dice.roll(2) {
            0 => Act::Write(Value::Integer(id as i64)),
            _ => Act::Read(seen.map_or(Value::Null, |id| Value::Integer(id as i64))),
        };
        let (call, status) = (2 * id + dice.roll(5), if dice.roll(6) == 0 { Status::Unknown } else { Status::Ok });
        let returned = Some(call + dice.roll(9));
        history.operations.push(Operation { id, client: id, key: "x".into(), act, call, returned, status });
    }
    history
}

/// One register with two or three values and many a cas, most of which find something else. Answers may be wrong.
pub(crate) fn random_cas_register(seed: u64, operations: u64, clients: u64, sloppiness: u64) -> History {
    let mut dice = Dice(seed.wrapping_mul(0x9E37_79B9_7F4A_7C15) ^ 0x5851_F42D_4C95_7F2D);
    let values = 2 + dice.roll(2);
    let mut moments = Vec::new();
    let mut free_at = vec![0; clients as usize];
    for id in 0..operations {
        let client = dice.roll(clients);
        let call = free_at[client as usize] + dice.roll(3);
        let end = call + dice.roll(4 * clients);
        free_at[client as usize] = end + 1;
        moments.push((call + dice.roll(end - call + 1), id, client, call, end));
    }
    moments.sort_unstable();
    let mut history = History::new("cas-register", Model::CasRegister);
    let mut state = Value::Null;
    for (_, id, client, call, end) in moments {
        let [value, expected] = [(); 2].map(|()| Value::Integer(dice.roll(values) as i64));
        let is_wrong = dice.roll(1_000) < sloppiness;
        let act = match dice.roll(6) {
            0 => Act::Write(value),
            1 => Act::Read(if is_wrong { value } else { state.clone() }),
            _ => Act::Cas { swapped: (expected == state) != is_wrong, expected, new: value },
        };
        if let Act::Write(value) | Act::Cas { new: value, swapped: true, .. } = &act {
            state = value.clone();
        }
        let (key, returned, status) = ("x".into(), Some(end), Status::Ok);
        history.operations.push(Operation { id, client, key, act, call, returned, status });
    }
    history
}

/// Goal: on 10,000 random histories of all models, kinds and outcomes the verdict is that of trying every order, every witness
/// is legal, and so is every prefix.
#[test]
fn linearizable_as_by_brute_force() {
    let mut violated = 0;
    for seed in 0..10_000 {
        let history = random_history(seed);
        history.validate().unwrap();
        let verdict = history.linearizable(DEFAULT_BUDGET);
        let expected = is_explained(&history, real_time);
        assert_eq!(verdict.holds(), expected, "seed {seed}: {verdict:?}\n{}", history.to_jsonl());
        match verdict {
            Verdict::Holds { witness } => {
                for order in witness {
                    check_witness(&history, order.key.as_deref(), &order.operations, real_time);
                }
            }
            Verdict::Violated(conflict) => {
                violated += 1;
                assert!(!conflict.operations.is_empty(), "seed {seed}");
            }
            Verdict::Exhausted { .. } => panic!("seed {seed}: exhausted"),
        }
    }
    assert!((2_000..8_000).contains(&violated), "{violated} of 10,000 violated");
}

/// Goal: the same for registers to which no value is written twice, which are judged without a search.
#[test]
fn linearizable_without_a_search_as_by_brute_force() {
    let mut verdicts = [0, 0];
    for seed in 0..20_000 {
        let history = random_register(seed);
        let verdict = history.linearizable(DEFAULT_BUDGET);
        assert_eq!(
            verdict.holds(),
            is_explained(&history, real_time),
            "seed {seed}: {verdict:?}\n{}",
            history.to_jsonl()
        );
        verdicts[usize::from(verdict.holds())] += 1;
        if let Verdict::Holds { witness } = verdict {
            for order in witness {
                check_witness(&history, order.key.as_deref(), &order.operations, real_time);
            }
        }
    }
    assert!(verdicts.iter().all(|count| *count > 2_000), "{verdicts:?}");
}

/// Goal: the same for registers with few values and many a cas, of which many orders are as good as each other.
#[test]
fn linearizable_with_many_refused_cas_as_by_brute_force() {
    let mut verdicts = [0, 0];
    for seed in 0..10_000 {
        let history = random_cas_register(seed, 4 + seed % 5, 1 + seed % 7, 150);
        let verdict = history.linearizable(DEFAULT_BUDGET);
        let expected = is_explained(&history, real_time);
        assert_eq!(verdict.holds(), expected, "seed {seed}: {verdict:?}\n{}", history.to_jsonl());
        verdicts[usize::from(expected)] += 1;
        if let Verdict::Holds { witness } = verdict {
            check_witness(&history, Some("x"), &witness[0].operations, real_time);
        }
    }
    assert!(verdicts.iter().all(|count| *count > 2_000), "{verdicts:?}");
}

/// Goal: where 50 operations are open at any time and most are a refused cas, a legal order is found without a search.
#[test]
fn many_refused_cas_need_no_search() {
    for seed in 0..3 {
        let history = random_cas_register(seed, 2_000, 50, 0);
        let verdict = history.linearizable(0);
        let Verdict::Holds { witness } = verdict else { panic!("seed {seed}: {verdict:?}") };
        check_witness(&history, Some("x"), &witness[0].operations, real_time);
    }
}

/// Goal: the same for sequential consistency, with one order for all keys.
#[test]
fn sequential_as_by_brute_force() {
    let mut violated = 0;
    for seed in 0..10_000 {
        let history = random_history(seed);
        let verdict = Level::Sequential.check(&history, DEFAULT_BUDGET);
        assert_eq!(
            verdict.holds(),
            is_explained(&history, of_client),
            "seed {seed}: {verdict:?}\n{}",
            history.to_jsonl()
        );
        match verdict {
            Verdict::Holds { witness } => check_witness(&history, None, &witness[0].operations, of_client),
            Verdict::Violated(_) => violated += 1,
            Verdict::Exhausted { .. } => panic!("seed {seed}: exhausted"),
        }
    }
    assert!((1_000..8_000).contains(&violated), "{violated} of 10,000 violated");
}

/// Goal: no judge of a session reports what one order of everything explains; each of them reports something.
#[test]
fn what_is_sequential_holds_in_every_session() {
    let mut violated = [0; 4];
    for seed in 0..10_000 {
        let history = random_history(seed);
        let is_sequential = is_explained(&history, of_client);
        for (level, violated) in Level::ALL[2..].iter().zip(&mut violated) {
            let verdict = level.check(&history, DEFAULT_BUDGET);
            assert!(verdict.holds() || !is_sequential, "seed {seed}: {level:?} {verdict:?}\n{}", history.to_jsonl());
            *violated += u32::from(!verdict.holds());
        }
    }
    assert!(violated.iter().all(|violated| *violated > 3), "{violated:?}");
}

/// Goal: each explanation of an impossible value is true of its history, and the operations that it names cannot be ordered
/// even on their own.
#[test]
fn explanations_of_impossible_values_are_true() {
    const CLAIMS: [&str; 4] =
        ["no operation wrote", "completed before the first", "saw the initial value", "saw the value from"];
    let mut counts = [0; CLAIMS.len()];
    for mut history in (0..5_000).flat_map(|seed| [random_history(seed), random_cas_register(seed, 10, 2, 200)]) {
        let Verdict::Violated(conflict) = history.linearizable(DEFAULT_BUDGET) else { continue };
        let Some(claim) = CLAIMS.iter().position(|claim| conflict.words.contains(claim)) else { continue };
        counts[claim] += 1;
        let find = |id: &u64| history.operations.iter().find(|operation| operation.id == *id).unwrap();
        let named: Vec<_> = conflict.operations.iter().map(find).collect();
        let reader = named[0];
        let (Act::Read(seen) | Act::Cas { expected: seen, .. }) = &reader.act else { panic!("{conflict:?}") };
        let is_seen =
            |value: &Value| value == seen || (history.model == Model::KvAppend && value.text() == seen.text());
        let is_source = |other: &&Operation| match &other.act {
            _ if other.id == reader.id || other.key != reader.key || other.status == Status::Fail => false,
            Act::Write(new) | Act::Cas { new, swapped: true, .. } => is_seen(new),
            act => *act == Act::Delete && is_seen(&Value::Null),
        };
        let first_call = history.operations.iter().filter(is_source).map(|source| source.call).min();
        let is_unwritten = first_call.is_none() || first_call > reader.returned;
        let is_initial = is_seen(&history.initial);
        let replaces = |write: &Operation| write.act.is_mutation() && !is_source(&write) && real_time(write, reader);
        let is_true = match (claim, &named[1..]) {
            (0, []) => !is_initial && first_call.is_none(),
            (1, [first]) => !is_initial && is_unwritten && is_source(first) && first_call == Some(first.call),
            (2, [write]) => is_initial && is_unwritten && replaces(write),
            (3, [source, write]) => is_source(source) && real_time(source, write) && replaces(write),
            _ => false,
        };
        assert!(is_true, "{}\n{}", conflict.words, history.to_jsonl());
        history.operations.retain(|operation| conflict.operations.contains(&operation.id));
        assert!(!is_explained(&history, real_time), "{}\n{}", conflict.words, history.to_jsonl());
    }
    assert!(counts.iter().all(|count| *count > 20), "{counts:?}");
}
