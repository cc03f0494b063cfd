//! Seeded property tests of the parsers: valid inputs are mutated, and [`properties`] must hold for every mutant.

mod properties;

use rand_core::{Rng, SeedableRng};
use rand_pcg::Pcg32;

const MUTANTS: u64 = 300;
#[rustfmt::skip]
const FRAGMENTS: [&str; 32] = [
    "", " ", "\t", "\n", "\r", ",", ";", ":", "\"", "\\", "\\u", "[", "]", "{", "}", "(", "#", "#_", "^", "//", "/*", "*/",
    "-", "0", "9", "99999999999999999999", "nil", "null", "S", "台", "\u{feff}", "\u{2003}",
];

/// Checks a property on mutants of a sample. Some must be accepted and some refused, or the test would show little.
fn mutate(sample: &str, property: fn(&str) -> bool) {
    assert!(property(sample), "{sample}");
    let accepted = (0..MUTANTS).filter(|seed| property(&mutant(sample, *seed))).count();
    assert!((1..MUTANTS as usize).contains(&accepted), "{accepted} mutants accepted of {sample}");
}

/// Replaces one or two short ranges with a fragment of syntax or with another part of the sample.
fn mutant(sample: &str, seed: u64) -> String {
    let mut random = Pcg32::seed_from_u64(seed);
    let mut below = |end: usize| random.next_u32() as usize % end;
    let mut text = sample.to_owned();
    for _ in 0..=below(2) {
        let start = text.floor_char_boundary(below(text.len() + 1));
        let end = text.floor_char_boundary(start + below(3) * below(4));
        let from = sample.floor_char_boundary(below(sample.len()));
        let copied = &sample[from..sample.floor_char_boundary(from + below(40))];
        text.replace_range(start..end, if below(4) == 0 { copied } else { FRAGMENTS[below(FRAGMENTS.len())] });
    }
    text
}

#[test]
fn mutated_histories_are_refused_or_valid() {
    for sample in [
        include_str!("../../histories/jepsen.edn"),
        include_str!("../../histories/split-brain.edn"),
        include_str!("../../histories/jepsen.json"),
        include_str!("../../histories/history.txt"),
        include_str!("../../histories/jepsen-log.txt"),
        include_str!("../../histories/stale-read.jsonl"),
    ] {
        mutate(sample, properties::history);
    }
}

#[test]
fn mutated_documents_are_refused_or_valid() {
    let recording = r#"{"version":1,"scenario":{"version":1,"id":"a","title":"a title","cluster":{"servers":3,"seed":1}},
        "branches":[{"name":"main","headStep":1,"endMs":0,"actions":[{"step":0,"timeMs":0,"do":{"type":"heal"}}]}],
        "current":0,"step":0}"#;
    for sample in [include_str!("../../documents/typed.jsonc"), recording] {
        mutate(sample, properties::document);
    }
}

#[test]
fn mutated_logs_are_refused_or_valid() {
    mutate("S1: 1 1 2 # the leader\nS2: 1, 1\nS3: empty", properties::logs);
}
