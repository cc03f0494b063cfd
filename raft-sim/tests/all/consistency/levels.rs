//! One history at every level of consistency.

use raft_sim::consistency::{DEFAULT_BUDGET, Level, LevelVerdicts, Model};

use super::verdicts::history;

/// A name, a history, the levels that it breaks, and who is to blame for the last of them.
type Row<'a> = (&'a str, Model, &'a str, &'a [Level], &'a [u64]);

/// Goal: each history breaks exactly the levels that it should, and the operations that are named are the offending ones.
#[test]
fn the_ladder_tells_levels_apart() {
    let (register, text) = (Model::CasRegister, Model::KvAppend);
    let all = Level::ALL;
    let table: &[Row<'_>] = &[
        ("all is well", register, "0 write 1 0-1; 1 read 1 2-3", &[], &[]),
        ("another client reads late", register, "0 write 1 0-1; 1 read - 2-3", &all[..1], &[0, 1]),
        (
            "reads go back, though every client writes once",
            register,
            "0 write 1 0-1; 1 write 2 2-3; 2 read 2 4-5; 2 read 1 6-7; 3 read 1 4-5; 3 read 2 6-7",
            &[Level::Linearizable, Level::Sequential, Level::MonotonicReads],
            &[0, 1, 2, 3],
        ),
        (
            "two orders for two readers",
            register,
            "0 write 1 0-9; 1 write 2 0-9; 2 read 1 10-11; 2 read 2 12-13; 3 read 2 10-11; 3 read 1 12-13",
            &[Level::Linearizable, Level::Sequential, Level::MonotonicReads],
            &[0, 1, 2, 3, 4, 5],
        ),
        (
            "the own write is not seen",
            register,
            "0 write 1 0-1; 0 read - 2-3",
            &[Level::Linearizable, Level::Sequential, Level::ReadYourWrites],
            &[0, 1],
        ),
        (
            "the writes of a client change places",
            register,
            "0 write 1 0-9; 0 write 2 10-19; 1 read 2 20-21; 1 read 1 22-23",
            &[Level::Linearizable, Level::Sequential, Level::MonotonicReads, Level::MonotonicWrites],
            &[0, 1, 2, 3],
        ),
        (
            "an answer of a growing text lacks what was read before",
            text,
            "0 append a 0-1; 0 append b 2-3; 1 read ab 4-5; 1 read a 6-7",
            &[Level::Linearizable, Level::Sequential, Level::MonotonicReads],
            &[2, 3],
        ),
        (
            "an answer lacks what one of two was that contradict each other",
            text,
            "0 append a 0-5; 2 append b 0-5; 1 read a 6-12; 1 read b 6-12; 1 read a 20-21",
            &[Level::Linearizable, Level::Sequential, Level::MonotonicReads],
            &[3, 4],
        ),
        (
            "an answer of a growing text lacks what was appended before",
            text,
            "0 append a 0-1; 0 append b 2-3; 0 read a 6-7; 1 read ab 4-5",
            &[Level::Linearizable, Level::Sequential, Level::ReadYourWrites],
            &[1, 2, 3],
        ),
        (
            "what was appended first stands last",
            text,
            "0 append a 0-1; 0 append b 2-3; 1 read ba 4-5",
            &[Level::Linearizable, Level::Sequential, Level::MonotonicWrites],
            &[0, 1, 2],
        ),
        (
            "an answer to a question stands before it",
            text,
            "0 append a 0-1; 1 read a 2-3; 1 append b 4-5; 2 read ba 6-7",
            &[Level::Linearizable, Level::Sequential, Level::WritesFollowReads],
            &[1, 2, 3],
        ),
        (
            "an answer to a question is seen before it",
            register,
            "0 write 1 0-?; 1 read 1 2-3; 1 write 2 4-5; 2 read 2 6-7; 2 read 1 8-9",
            &[Level::Linearizable, Level::Sequential, Level::WritesFollowReads],
            &[0, 1, 2, 3, 4],
        ),
        (
            "the own write is not seen, and every value was written twice",
            register,
            "0 write 1 0-1; 0 write 2 2-3; 0 write 1 4-5; 0 write 2 6-7; 0 read 1 8-9",
            &[Level::Linearizable, Level::Sequential, Level::ReadYourWrites],
            &[3, 4],
        ),
        (
            "reads go back, and every value was written twice",
            register,
            "0 write 1 0-1; 0 write 1 2-3; 0 write 2 4-5; 0 write 2 6-7; 1 read 2 8-9; 1 read 1 10-11; 2 read 2 12-13",
            &[Level::Linearizable, Level::Sequential, Level::MonotonicReads],
            &[4, 5],
        ),
        (
            "a key that was set and appended to is empty for its client",
            Model::Kv,
            "0 write a 0-1; 0 append b 2-3; 0 read - 4-5",
            &[Level::Linearizable, Level::Sequential, Level::ReadYourWrites],
            &[1, 2],
        ),
        (
            "what is carried out twice was there from the first time on",
            Model::KvAppend,
            "0 append a 0-1; 0 append b 2-3; 1 read aba 4-5",
            &[Level::Linearizable, Level::Sequential],
            &[2],
        ),
    ];
    for (name, model, lines, broken, blamed) in table {
        let verdicts = LevelVerdicts::of(&history(*model, lines), DEFAULT_BUDGET);
        let found: Vec<_> = verdicts.iter().filter(|(_, verdict)| !verdict.holds()).map(|(level, _)| *level).collect();
        assert_eq!(found, *broken, "{name}: {verdicts:#?}");
        if let Some((_, verdict)) = verdicts.iter().rev().find(|(_, verdict)| !verdict.holds()) {
            let mut operations = verdict.conflict().unwrap().operations.clone();
            operations.sort_unstable();
            assert_eq!(operations, *blamed, "{name}: {}", verdict.conflict().unwrap().words);
        }
    }
}

/// Goal: a client with 20,000 appends is judged in a time that grows with them, and not with their pairs.
#[test]
fn long_sessions_are_judged() {
    let pieces: Vec<_> = (0..20_000).map(|at| format!("{at:05},")).collect();
    let append = |(at, piece): (usize, &String)| format!("0 append {piece} {}-{}", 2 * at, 2 * at + 1);
    let appends: Vec<_> = pieces.iter().enumerate().map(append).collect();
    let whole = pieces.concat();
    for (answer, holds) in [(&whole[..], true), (&whole[..whole.len() - 6], false)] {
        let history = history(Model::KvAppend, &format!("{}; 0 read {answer} 50000-50001", appends.join("; ")));
        assert!(Level::MonotonicWrites.check(&history, DEFAULT_BUDGET).holds());
        assert_eq!(Level::ReadYourWrites.check(&history, DEFAULT_BUDGET).holds(), holds);
    }
}
