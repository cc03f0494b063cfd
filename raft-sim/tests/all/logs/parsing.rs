//! What the parser accepts, and what it says about the rest.

use raft_sim::logs::{Logs, MAX_ENTRIES, MAX_SERVERS, MAX_TERM, MAX_TEXT_BYTES};

use super::Dice;

fn read(text: &str) -> Vec<Vec<u64>> {
    let logs = Logs::parse(text).unwrap_or_else(|error| panic!("{error} in {text:?}"));
    logs.servers().iter().map(|log| log.terms.clone()).collect()
}

#[test]
fn names_are_kept_and_numbers_decide_the_order() {
    let names = |text| -> Vec<_> {
        Logs::parse(text).unwrap().servers().iter().map(|log| format!("{} {}", log.server, log.name)).collect()
    };
    assert_eq!(names("s2: 2\nS1 1"), ["1 S1", "2 s2"]);
    assert_eq!(read("s2: 2\nS1 1"), [[1], [2]]);
    assert_eq!(names("leader 1; (a); b) 1; (c) 1; 节点五：１"), ["1 leader", "2 (a)", "3 b)", "4 (c)", "5 节点五"]);
    assert_eq!(names("S0: 1; S1: 1"), ["1 S0", "2 S1"]);
}

#[test]
fn errors_name_the_line() {
    for (text, start) in [
        ("# nothing", "line 1: there is no log"),
        ("S1: 1\r\n\r\nS2: 1 x", "line 3: \"x\" is not a term"),
        ("1\r1 x", "line 2: \"x\" is not a term"),
        ("S1: 1 -2", "line 1: \"-2\" is not a term"),
        ("S1: 0", "line 1: a term is from 1 to 999, not 0"),
        ("S1: 99999999999999999999", "line 1: a term is from 1 to 999"),
        ("S1: 1\ns1: 1", "line 2: there are two servers named s1"),
        (": 1", "line 1: \"\" is not a server name"),
        (&"1\n".repeat(8), "line 8: there are more than 7 servers"),
        (&format!("1\n{}", "1 ".repeat(17)), "line 2: the log has more than 16 entries"),
        (&format!("1\n#{}", "空".repeat(MAX_TEXT_BYTES)), "line 2: the text is longer than"),
    ] {
        let message = Logs::parse(text).unwrap_err().to_string();
        assert!(message.starts_with(start), "{message}");
    }
}

/// Random logs, and a text for them in a random mix of the accepted forms.
fn typed(dice: &mut Dice) -> (Vec<Vec<u64>>, String) {
    let mut text = dice.pick(&["", "\u{feff}", "# logs\n"]).to_owned();
    let mut logs = Vec::new();
    let has_names = dice.below(5) > 0;
    for server in 1..=1 + dice.below(MAX_SERVERS as u64) {
        let log: Vec<_> = (0..dice.below(MAX_ENTRIES as u64 + 1)).map(|_| 1 + dice.below(MAX_TERM)).collect();
        let name = dice.pick(&["S?: ", "s? = ", "S? ", "(?) ", "?) ", "?:", "节点?：", "（s?）", "  server ?:\t"]);
        let name = if has_names { name } else { "" };
        let (open, close) = dice.pick(&[("", ""), ("[", "]"), ("( ", " )"), ("【", "】"), ("[", "],"), ("{", "}")]);
        // Without brackets, `112` alone may be three terms.
        let (open, close) = if log.len() == 1 && open.is_empty() { ("[", "]") } else { (open, close) };
        let words: Vec<_> = log.iter().map(u64::to_string).collect();
        let mut list = words.join(dice.pick(&[" ", ",", ", ", "\t", "，", "、", " | ", "\u{3000}"]));
        if log.is_empty() && (open.is_empty() || dice.below(2) == 0) {
            list = dice.pick(&["-", "empty", "空"]).into();
        }
        let end = dice.pick(&["\n", "\r\n", "\r", "; ", "；", " # S9: 1; 2\n", " // x\n\n"]);
        text.extend([&name.replace('?', &server.to_string()), open, &list, close, end]);
        logs.push(log);
    }
    (logs, text)
}

/// Goal: every accepted form reads back as the same logs. A damaged text gives logs within the limits or names a real line.
#[test]
fn random_texts_are_read_or_refused() {
    for seed in 0..500 {
        let mut dice = Dice::new(seed);
        let (logs, text) = typed(&mut dice);
        assert_eq!(read(&text), logs, "{text:?}");

        let mut damaged: Vec<char> = text.chars().collect();
        for _ in 0..=dice.below(3) {
            let at = dice.below(damaged.len() as u64) as usize;
            damaged[at] = dice.pick(&['(', ')', '[', ':', ';', '\n', '0', '7', ' ', 'é', '\0', '😀', '-']);
        }
        let damaged: String = damaged.into_iter().collect();
        match Logs::parse(&damaged) {
            Ok(logs) => {
                assert!(logs.servers().iter().map(|log| log.server).eq(1..=logs.servers().len() as u64));
                assert!(logs.servers().len() <= MAX_SERVERS);
                assert!(logs.servers().iter().all(|log| log.terms.len() <= MAX_ENTRIES && !log.terms.contains(&0)));
            }
            Err(error) => assert!((1..=damaged.split(['\n', '\r']).count()).contains(&error.line), "{damaged:?}"),
        }
    }
}
