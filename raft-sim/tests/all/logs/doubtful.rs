//! How each line is accounted for, and which lines are refused because they have two meanings.

use raft_sim::logs::{LineKind, Logs};

use super::Dice;

const PLAIN: &str = "S1: 1 1 2\nS2: 1 1\nS3: 1";

fn parse(text: &str) -> Logs {
    Logs::parse(&text.replace('@', PLAIN)).unwrap_or_else(|error| panic!("{error} in {text:?}"))
}

/// Each row has a text, in which `@` stands for [`PLAIN`], and its servers' names or the reason and the line of its error.
fn assert_read(table: &[(&str, &str)]) {
    let outcome = |text: &str| match Logs::parse(&text.replace('@', PLAIN)) {
        Ok(logs) => logs.servers().iter().map(|log| log.name.as_str()).collect::<Vec<_>>().join(","),
        Err(error) => format!("{} {}", serde_json::to_value(&error).unwrap()["reason"].as_str().unwrap(), error.line),
    };
    let wrong = table.iter().filter(|(text, expected)| outcome(text) != *expected);
    let wrong: Vec<_> = wrong.map(|(text, _)| format!("{text:?}: {}", outcome(text))).collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn titles_are_read() {
    assert_read(&[
        ("Partition A:\nS1: 1 1 2\nS2: 1 1\nPartition B:\nS3: 1\nS4: 1\nS5: 1", "S1,S2,S3,S4,S5"),
        ("多数派一侧：\n节点2：1\n节点3：1\n另一侧：\n节点1：1", "节点1,节点2,节点3"),
        ("Left:\n(a) 1\n(b) 1\nRight:\n(c) 1", "(a),(b),(c)"),
        ("Survivors:\n@", "S1,S2,S3"),
        ("S1: 1\nS2: 1\nCrashed:\nS3: 1", "S1,S2,S3"),
        ("Old leader:\nS1: 1 1 2\nFollowers:\nS2: 1 1\nS3: 1", "S1,S2,S3"),
        ("Leader:\nS1: 1 1 2\nFollowers:\nS2: 1 1\nS3: 1", "S1,S2,S3"),
        ("Survivors:\nS3: 1\nS4: 1\nS5: 1", "S3,S4,S5"),
        ("剩余节点：\nS2: 1 1 2\nS3: 1 1\nS4: 1", "S2,S3,S4"),
    ]);
}

#[test]
fn a_name_alone_is_an_empty_log_unless_it_may_be_a_title() {
    assert_read(&[
        ("@\nS4:", "S1,S2,S3,S4"),
        ("@\nnew server:", "S1,S2,S3,new server"),
        ("old leader:\nS2: 1\nS3: 1", "old leader,S2,S3"),
        ("leader: 1 2\nfollower 1:\nfollower 2:", "leader,follower 1,follower 2"),
        ("alice: 1\nbob:\ncarol: 1", "alice,bob,carol"),
        ("alice: 1\ncrashed:\ncarol: 1", "unusualName 2"),
        ("S1: 1\nzed:\nS3: 1", "unusualName 2"),
        ("S1: 1\nS2: 1\nzed:\nS3: 1", "ambiguousLine 3"),
        ("zed:\nS3: 1\nS4: 1", "ambiguousLine 1"),
        ("@\nAnswers:", "ambiguousLine 4"),
        ("standby:\n@", "ambiguousLine 1"),
        ("standby: []\n@", "standby,S1,S2,S3"),
    ]);
}

#[test]
fn a_server_that_is_not_named_like_the_others_is_refused() {
    assert_read(&[
        ("@\ncrashed: 3", "unusualName 4"),
        ("@\ncrashed: [3]", "unusualName 4"),
        ("@\ncrashed: none", "unusualName 4"),
        ("Candidate: none\nS2: 1\nS3: 1", "unusualName 1"),
        ("S1: 1\nS2: 1\nC", "unusualName 3"),
        ("@\nfoo: 1", "unusualName 4"),
        ("Points: 10\n@", "unusualName 1"),
        ("@\n答案：1、2", "unusualName 4"),
        ("i: 1 2 3\n@", "unusualName 1"),
        ("@\nLeader: 1, 2", "unusualName 4"),
        ("@\nold leader: 2", "unusualName 4"),
        ("@\n7", "unusualName 4"),
        ("S1: [1 1]\nS2: [1]\ncrashed: [2]", "unusualName 3"),
        ("S1: [1 1]\nS2: [1]\npartition: [1 2]", "unusualName 3"),
        ("alice: 1 1\nbob: 1\nlagging: 3", "unusualName 3"),
        ("i: 1 2 3\na: 1\nb: 1", "unusualName 1"),
        ("1 1\n1\ncrashed: 2", "unusualName 3"),
        ("alice: 1\nbob: 1\ncrashed: 3", "unusualName 3"),
        ("alice: 1\nbob: 1\nexpected: 1 2", "unusualName 3"),
        ("i: 1 2 3\nalice: 1\nbob: 1", "unusualName 1"),
        ("S1: 1\nS2: 1\nup: 1\ndown: 2\nslow: 2", "unusualName 3"),
    ]);
}

#[test]
fn ordinary_names_are_read() {
    assert_read(&[
        ("Logs:\n@\nS4: []\nS5: - # new\ncommitIndex = 1", "S1,S2,S3,S4,S5"),
        ("leader 1 1 4\n(a) 1 1\n(b) 1", "leader,(a),(b)"),
        ("leader: 1 1\nfollower 1: 1", "leader,follower 1"),
        ("leader: 1 1\n@", "leader,S1,S2,S3"),
        ("old leader: 1 2\n@", "old leader,S1,S2,S3"),
        ("@\nserver 4: 1", "S1,S2,S3,server 4"),
        ("S1 (leader): 1 1\ns2: 1", "S1 (leader),s2"),
        ("alice: 1\nbob (crashed): 1\nanna: 1", "alice,bob (crashed),anna"),
        ("10.0.0.1: 1\n10.0.1.17: 1", "10.0.0.1,10.0.1.17"),
        ("节点一：1\n节点二：1\n节点三：1", "节点一,节点二,节点三"),
        ("[[1,1],[],[1]]", "S1,S2,S3"),
        ("A. 1 1\nB. 1\nC. -", "A,B,C"),
        ("New York: 1 1 2\nLondon: 1 1\nTokyo: 1", "New York,London,Tokyo"),
        ("primary: 1 1 2\nreplica 1: 1 1\nreplica 2: 1", "primary,replica 1,replica 2"),
        ("L: 1 1 2\nF1: 1 1\nF2: 1", "L,F1,F2"),
        ("领导者: 1 1 2\n节点1: 1 1\n节点2: 1", "领导者,节点1,节点2"),
        ("us-east-1: 1 1 2\nus-east-2: 1 1\neu-west-1: 1", "us-east-1,us-east-2,eu-west-1"),
        (r#"{"a": [1, 1, 2], "b": [1, 1], "x": [1]}"#, "a,b,x"),
        (r#"[{"id": "us-east-1", "log": [1, 1]}, {"id": "eu-west-1", "log": [1]}]"#, "us-east-1,eu-west-1"),
    ]);
}

#[test]
fn a_server_without_a_vote_is_refused() {
    assert_read(&[
        ("S1: 1\nS2: 1\nS3: 1 (learner)", "nonVoter 3"),
        ("S1: 1\nS2: 1\nS3 (non-voting): 1", "nonVoter 3"),
        ("Voters:\nS1: 1\nS2: 1\nLearners:\nS3: 1", "nonVoter 4"),
        ("@\nS3 是 Learner", "nonVoter 4"),
        ("@\n# S4: 1 (learner)", "S1,S2,S3"),
    ]);
}

#[test]
fn no_part_of_a_word_is_dropped() {
    assert_read(&[
        ("N#1: 2 2 3\nN#2: 2 2", "N#1,N#2"),
        ("N#1 2 2 3; N#2 2 2 # slow", "N#1,N#2"),
        ("Node #1: 2 2 3\nNode #2: 2 2", "Node #1,Node #2"),
        (r#"{"N#1": [2, 2, 3], "N#2": [2, 2]}"#, "N#1,N#2"),
        ("S1: 1 1#2\nS2: 1", "commentInWord 1"),
        ("S1: 1\nS2: 1//2", "commentInWord 2"),
        ("Homework #2\nS1: 1 #1: 2\nS2: 1# slow\nS3: 1//slow", "S1,S2,S3"),
    ]);
    let logs = parse("N#1: 2 2 3\nN#2: 2 2");
    assert_eq!(logs.servers().iter().map(|log| &log.terms[..]).collect::<Vec<_>>(), [&[2, 2, 3][..], &[2, 2]]);
}

#[test]
fn a_line_that_can_be_cut_in_two_ways_is_refused() {
    for text in ["1,1 1,1", "1,1 1,1 1", "1 1,1 1,1"] {
        let error = Logs::parse(text).unwrap_err();
        assert_eq!(serde_json::to_value(&error).unwrap()["reason"], "ambiguousLine");
        assert!(error.to_string().contains("at its commas or at its spaces"), "{error}");
    }
}

#[test]
fn numbers_that_may_not_be_one_entry_each_are_refused() {
    assert_read(&[
        ("S1: 112\nS2: 11\nS3: 1", "joinedTerms 1"),
        ("S1: 1\nS2: 121", "joinedTerms 2"),
        ("S1,S2\n112,11", "joinedTerms 1"),
        ("S1: [112]\nS2: [11]", "S1,S2"),
        ("[[12],[11]]", "S1,S2"),
        ("S1: 11 12\nS2: 11", "S1,S2"),
        ("S1: 10\nS2: 11", "S1,S2"),
        ("S1, T3, 1, 1, 2", "mixedTerms 1"),
        ("| S1 | T1 | T1 |\n\n| S2 | T1 | 1 |", "mixedTerms 3"),
    ]);
}

#[test]
fn a_form_that_is_not_read_is_refused_with_one_that_is() {
    for text in [
        "127.0.0.1:8001: 1 1\n127.0.0.1:8002: 1",
        "S1’s log: 1 1\nS2’s log: 1",
        "S1: <1, 1>\nS2: <1>",
        "Leader: 1 1\nFollower: 1 1\nFollower: 1",
        "- id: 1\n  log: [1, 1]\n- id: 2\n  log: [1]",
        "servers:\n  - id: S1\n    log: [1, 1]\n  - id: S2\n    log: [1]",
    ] {
        let message = Logs::parse(text).unwrap_err().to_string();
        assert!(message.contains("\"S1: 1 1 2\"") || message.contains("\"S1: [1 1 2]\""), "{text:?}: {message}");
    }
}

#[test]
fn every_line_is_accounted_for() {
    for (text, kinds) in [
        ("Logs:\n\nindex: 1 2 3\n@ (slow)\n# mine\nWho wins?", "Title Header Server Server Server Note Note"),
        ("```\n| | 1 |\n|---|---|\n| S1 | 1 |\n```", "Markup Header Markup Server Markup"),
        ("index,S1,S2\n1,1,1\n2,1,\nWho wins?", "Server Server Server Note"),
        ("Up:\nS1: 1\nDown:\nS2: 1", "Title Server Title Server"),
        ("S1:\n1 1\nS2:\n1", "Server Server Server Server"),
        ("S1:\n- 1\n- 1\nS2:\n- 1", "Server Server Server Server Server"),
        ("[\n{\"id\": 1,\n\"term\": 2,\n\"log\": [1,\n2]}\n]", "Markup Server Note Server Server Markup"),
        ("S1: 1\nnextIndex: [2,\n2]", "Server Note Note"),
    ] {
        let found: Vec<_> = parse(text).lines().iter().map(|line| format!("{:?}", line.kind)).collect();
        assert_eq!(found.join(" "), kinds, "{text:?}");
    }
}

/// Two to five logs in one style: the lines, and the terms that they mean.
fn given(dice: &mut Dice) -> (Vec<String>, Vec<Vec<u64>>) {
    let style =
        dice.pick(&["S?: ", "s? = ", "S? ", "Node ?: ", "节点?：", "N#?: ", "db-?: ", "(!) ", "!: ", "?: ", ""]);
    let first = dice.pick(&[0, 1, 1, 1, 2, 3]);
    let (mut lines, mut logs) = (Vec::new(), Vec::new());
    for at in 0..2 + dice.below(4) {
        let mut log: Vec<_> = (0..dice.below(5)).map(|_| 1 + dice.below(3)).collect();
        log.sort_unstable();
        let letter = char::from(b'a' + at as u8).to_string();
        let name = style.replace('?', &(first + at).to_string()).replace('!', &letter);
        let terms: Vec<_> = log.iter().map(u64::to_string).collect();
        lines.push(name + &if log.is_empty() { "[]".to_owned() } else { terms.join(" ") });
        logs.push(log);
    }
    (lines, logs)
}

/// A title or a note. Half of the words are made up, so no list in the parser can know them.
fn remark(dice: &mut Dice) -> String {
    let made_up: String = (0..2 + dice.below(6)).map(|_| char::from(b'a' + dice.below(26) as u8)).collect();
    let known = dice.pick(&[
        "Partition A",
        "Group 2",
        "Survivors",
        "Old leader",
        "Candidate",
        "Followers",
        "Logs",
        "crashed",
        "Points",
        "Q1",
        "Answers",
        "i",
        "term",
        "index",
        "Server room",
        "答案",
        "剩余节点",
        "分区一",
    ]);
    let word = dice.pick(&[known, &made_up]);
    let form = dice.pick(&[
        "?:",
        "?:",
        "?",
        "?: 3",
        "? = 2",
        "? 2",
        "?: 1, 2",
        "?: 1 2 3 4 5",
        "?: none",
        "?: see above",
        "**?:**",
    ]);
    form.replace('?', word)
}

/// Goal: titles and notes never change the servers, and every line is accounted for.
#[test]
fn titles_and_notes_leave_the_servers_or_are_refused() {
    let (mut same, mut wrong) = (0, Vec::new());
    for seed in 0..1000 {
        let mut dice = Dice::new(seed);
        let (mut lines, meant) = given(&mut dice);
        assert!(parse(&lines.join("\n")).servers().iter().map(|log| &log.terms).eq(&meant), "{lines:?}");
        let given = lines.clone();
        for _ in 0..=dice.below(3) {
            lines.insert(dice.below(lines.len() as u64 + 1) as usize, remark(&mut dice));
        }
        let text = lines.join("\n");
        let logs = match Logs::parse(&text) {
            Ok(logs) => logs,
            Err(error) => {
                assert!((1..=lines.len()).contains(&error.line), "{text:?}");
                continue;
            }
        };
        assert!(logs.lines().iter().map(|line| line.line).eq(1..=lines.len()), "{text:?}");
        if logs.servers().iter().map(|log| &log.terms).eq(&meant) {
            let mut kinds = lines.iter().zip(logs.lines());
            assert!(kinds.all(|(line, read)| !given.contains(line) || read.kind == LineKind::Server), "{text:?}");
            same += 1;
        } else if !text.to_lowercase().contains("old leader") {
            // That is also the name of a server.
            wrong.push(text);
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
    // Refusing a text is allowed, but must not be how the test passes.
    assert!(same > 100, "{same} read as meant");
}
