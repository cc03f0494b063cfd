//! Jepsen's formats: what is understood, what is skipped, and what is refused by name.

use raft_sim::SimError;
use raft_sim::consistency::{
    Act, DEFAULT_BUDGET, FileFormat, Hint, History, HistoryFile, Level, Model, ReadOptions, Value, Verdict,
};

const EDN: &str = include_str!("../../histories/jepsen.edn");
const JSON: &str = include_str!("../../histories/jepsen.json");
const TABLE: &str = include_str!("../../histories/history.txt");
const LOG: &str = include_str!("../../histories/jepsen-log.txt");
const NAMED: &str = include_str!("../../histories/named-processes.edn");

fn parse(text: &str) -> Result<HistoryFile, SimError> {
    HistoryFile::parse(text, &ReadOptions::default())
}

fn verdict(file: &HistoryFile) -> Verdict {
    file.check(Level::Linearizable, &[], DEFAULT_BUDGET, &|_| {}).unwrap()
}

/// An operation of process 0 on two lines, with these fields in its invocation and in its completion.
fn operation(invocation: &str, completion: &str) -> String {
    format!("{{:process 0 :type :invoke {invocation}}}\n{{:process 0 :type :ok {completion}}}\n")
}

fn echoed(fields: &str) -> String {
    operation(fields, fields)
}

#[test]
fn every_format_is_detected_and_gives_the_same_history() {
    let expected = parse(EDN).unwrap();
    assert_eq!(expected.history().counts().to_string(), "4 operations on 2 keys, 1 with unknown outcome");
    assert!(verdict(&expected).holds());
    let prefixed = |prefix: &str| TABLE.lines().flat_map(|line| [prefix, line, "\n"]).collect::<String>();
    let table = [
        (EDN.to_owned(), FileFormat::Edn, 10),
        (format!("[{EDN}]"), FileFormat::Edn, 10),
        (EDN.replace("\n{", "\n#jepsen.history.Op{"), FileFormat::Edn, 10),
        (JSON.to_owned(), FileFormat::JepsenJson, 9),
        (JSON[1..JSON.len() - 2].replace("},\n", "}\n"), FileFormat::JepsenJson, 9),
        (TABLE.to_owned(), FileFormat::JepsenText, 8),
        (TABLE.replace('\t', "  "), FileFormat::JepsenText, 8),
        (TABLE.replace("timed out", "timed out\n  at Client.read"), FileFormat::JepsenText, 9),
        (LOG.to_owned(), FileFormat::JepsenLog, 10),
        (prefixed("\u{1b}[1;32m").replace('\t', "\u{1b}[0m\t"), FileFormat::JepsenText, 8),
        (prefixed("INFO  jepsen.util - "), FileFormat::JepsenLog, 8),
        (prefixed("[10:00:01] jepsen worker 0 - jepsen.util ").replace('\t', " "), FileFormat::JepsenLog, 8),
    ];
    for (text, format, last_line) in table {
        for text in [format!("\u{feff}{}", text.replace('\n', "\r\n")), text.replace('\n', "\r"), text] {
            let file = parse(&text).unwrap_or_else(|error| panic!("{error}\n{text}"));
            assert_eq!(
                (file.format(), file.history(), file.warnings()),
                (format, expected.history(), &[][..]),
                "{text}"
            );
            assert_eq!(file.operations().last().unwrap().1.line, last_line, "{text}");
        }
    }
}

#[test]
fn fences_and_comments_around_a_history_are_read_as_blank_lines() {
    let wrappings =
        [("// run 3\n", ""), ("```json\n", "```"), ("# Run 3\n\n~~~\n  // é\n", "~~~\n\n"), ("", "// end\n")];
    for history in [EDN, JSON, TABLE, LOG, include_str!("../../histories/stale-read.jsonl")] {
        for (before, after) in wrappings {
            let expected = parse(&("\n".repeat(before.lines().count()) + history)).unwrap();
            for newline in ["\n", "\r\n", "\r"] {
                let text = [before, history, after].concat().replace('\n', newline);
                assert_eq!(parse(&text).as_ref(), Ok(&expected), "{text}");
            }
        }
    }
}

#[test]
fn a_stale_read_of_the_initial_value_does_not_blame_a_later_write() {
    let text = [":f :write :value 1", ":f :read :value 0", ":f :write :value 0"].map(echoed).concat();
    let file = HistoryFile::parse(&text, &ReadOptions::new(Some(Value::Integer(0)), None)).unwrap();
    assert_eq!(
        verdict(&file).conflict().unwrap().words,
        "stale value: line 3 (client 0 reads 0 from r) saw the initial value, but line 1 (client 0 writes 1 to r) had \
         replaced it and completed earlier"
    );
}

#[test]
fn a_key_field_neither_raises_nor_hides_a_violation() {
    let holds = |key: &str, value: u8| {
        let read = operation(&format!(":f :get :key {key} :value nil"), &format!(":f :get :value {value}"));
        let text = [echoed(":f :put :key :a :value 1"), echoed(":f :put :key :b :value 2"), read].concat();
        verdict(&parse(&text).unwrap()).holds()
    };
    assert_eq!([holds(":a", 1), holds(":a", 2), holds(":b", 2)], [true, false, true]);
}

#[test]
fn a_violation_names_lines_indexes_and_clients() {
    assert_eq!(
        verdict(&parse(NAMED).unwrap()).conflict().unwrap().words,
        "stale value: line 7, :index 25 (client bob reads 1 from r) saw the value from line 3, :index 21 (client alice \
         writes 1 to r), but line 5, :index 23 (client alice writes 2 to r) had replaced it and completed earlier"
    );
    let mixed = parse(&NAMED.replace(":alice", "0")).unwrap();
    assert_eq!(mixed.operations().map(|(operation, _)| operation.client).collect::<Vec<_>>(), [0, 0, 1]);
    let unset = parse(&NAMED.replace(":read, :value 1", ":read, :value nil")).unwrap();
    assert!(verdict(&unset).conflict().unwrap().words.contains("Knossos"));
}

#[test]
fn all_of_edn_is_read() {
    let deep = format!("{}{}", "[".repeat(100), "]".repeat(100));
    let odd = r#"[\a \] \newline \u00e9 1.5e3 2/3 4M 99999999999999999999N ##Inf #"\d\"" #{1 #_2} a/b #inst "2025"
        #object[Foo 0x1f "x"] #:a{:b 1} ^:meta (1 #_#_ 2 3) {#_:gone} "\ud800"]"#;
    let write = format!(r#":f :write #_:value #_ 7 :value "\ud83d\ude00\n" :debug {odd} :exception {deep} #_[]"#);
    let text = format!("#_{{:process 1}} ; {{\"a\" 1}}\n[{} #_ nothing] #_ 1 ;", operation(&write, ":f :write"));
    let file = parse(&text).unwrap();
    assert_eq!(file.history().operations[0].act, Act::Write("😀\n".into()));
    assert_eq!(file.operations().next().unwrap().1.to_string(), "lines 2 and 4");
}

#[test]
fn what_could_change_the_verdict_is_refused_by_name() {
    let write = echoed(":f :write :value 1");
    let table = [
        (echoed(":f :write :data 1") + &echoed(":f :read :data 7"), "line 1: :value", "is needed in this event"),
        (write.clone() + &operation(":f :read", ":f :read :data 7"), "line 4: :value", "is needed in this event"),
        (write.clone() + &operation(":f :read :value 1", ":f :read"), "line 4: :value", "write nil"),
        ("0 :invoke :read 1\n0 :ok :read".into(), "line 2: :value", "write nil"),
        (operation(":f :write :value 1", ":f :write :success false"), "line 2: :success", ":type :fail"),
        (operation(":f :read :key 1", ":f :read :value 0 :found? false"), "line 2: :found?", ":type :fail"),
        (
            write.clone() + &operation(":f :read :value nil", ":f :read :value nil :data 7"),
            "line 4: :data",
            "in :value",
        ),
        (operation(":f :write :value 1", ":f :read").replace(":ok", ":fail"), "line 2: :f", "another function"),
        (write.clone() + &echoed(":f :incr").replace(":process 0", ":process :bob"), "line 3: :f", "counter"),
        (History::new("empty", Model::Kv).to_jsonl(), "line 1", "no client operations"),
        (History::new("empty", Model::Kv).to_edn(), "line 1", "no client operations"),
        ("{:process :nemesis :type :info :f :start}".into(), "line 1", "no client operations"),
        (
            "INFO jepsen.util - 0 :invoke :read nil\nINFO jepsen.db - restarted\n0 :ok :read 7".into(),
            "line 3",
            "no log prefix",
        ),
        (echoed(":f :cas :from 1 :to 2"), "line 1: :value", "is needed in this event"),
        (operation(":f :read", ":f :read :value nil :result 3"), "line 2: :result", "could change the verdict"),
        (echoed(":f :cas :value [1 2] :success false"), "line 2: :success", ":swapped false"),
        (echoed(":f :cas :value [1 2] :swapped :no"), "line 2: :swapped", "true or false"),
        (echoed(":f :write :value 1 :value 2"), "line 1", "twice"),
        (echoed(":f :write :key [1 2] :value 1"), "line 1: :key", "as a key"),
        (echoed(":f :write :key 1 :value [2 3]"), "line 1: :value", "a list"),
        (echoed(":f :write :value 010"), "line 1: :value", "leading zero"),
        (echoed(":f :append :value nil"), "line 1: :value", "text to append"),
        (echoed(":f :delete :value :a"), "line 1: :value", ":key"),
        (operation(":f :read", ":f :read :value #{1 2}"), "line 2: :value", "a set"),
        (operation(":f :read", ":f :read :value [1 2]"), "line 2: :value", "a list"),
        (operation(":f :read :key 1", ":f :read :key 2 :value 1"), "line 2: :value", "another key"),
        (operation(":f :cas :value [1 2]", ":f :cas :value [1 3]"), "line 2: :value", "another value"),
        (operation(":f :read", ":f :write"), "line 2: :f", "another function"),
        (write.clone() + &echoed(":f :write :value [1 2]"), "line 3: :value", "in all or in none"),
        (echoed(":f :write :value :a") + &echoed(":f :read :value \"a\""), "line 3: :value", "a keyword earlier"),
        (echoed(":f :read :value [1 2]") + &echoed(":f :read :value [\"1\" 2]"), "line 3: :value", "one type"),
        (echoed(":f :read :value [[:r 9 nil] [:r 8 nil]]"), "line 1: :value", "transactions are not supported"),
        (echoed(":value [[:append 1 1]]"), "line 1: :value", "transactions are not supported"),
        (
            echoed(":value [[:r 1 nil] [:r 2 nil] [:r 3 nil] [:r 4 nil]]"),
            "line 1: :value",
            "transactions are not supported",
        ),
        (echoed(":f :write :value [[:w 1 1] [:w 2 1] [:w 3 1] [:w 4 1]]"), "line 1: :value", "a transaction"),
        (echoed(":f :add :value 1").replace(":process 0", ":process :bob"), "line 1: :f", "set or counter"),
        (
            write.clone() + &(write.clone() + &echoed(":f :incr")).replace(":process 0", ":process :bob"),
            "line 5: :f",
            "counter",
        ),
        (format!("about {TABLE}"), "line 2", "no log prefix"),
        (format!("about {}", TABLE.replacen('\n', "\nnot linearizable\n", 1)), "line 3", "no log prefix"),
        (echoed(":f :txn :value [[:r 1 nil]]"), "line 1: :f", "transaction workload"),
        (echoed(":f :enqueue :value 1"), "line 1: :f", "supported are registers"),
        (echoed(":f :wirte :value 1"), "line 1: :f", "did you mean \"write\"?"),
        (":nemesis :info :start nil".into(), "line 1", "no client operations"),
        ("[]".into(), "line 1", "no client operations"),
        ("0,1 :invoke :write 1".into(), "line 1", "separated by"),
        ("0 :invoke :write x 1".into(), "line 1: :value", "one value"),
        (TABLE.replace("0\t:ok\t:write\t[\"y", "0\t:okay\t:write\t[\"y"), "line 5", "four columns"),
        (LOG.repeat(2), "line 16", "second test"),
        (JSON.replace("\"read\"", "\"add\""), "line 9: f", "set or counter workload"),
        (JSON.replace("null", "nil"), "line 9", "not JSON"),
        (TABLE.replace('\t', ","), "line 1", "separated by"),
        (TABLE.replace('\t', "; "), "line 1", "separated by"),
        ("process,type,f,value\n\"0\",\":invoke\",\":write\",\"1\"".into(), "line 2", "separated by"),
        ("process\ttype\tf\tvalue\n\"0\"\t\":invoke\"\t\":write\"\t\"1\"".into(), "line 2", "no quotes"),
        ("\t:invoke\t:write\t1\n\t:ok\t:write\t1".into(), "line 1", "four columns"),
        (format!("```json\n{}```", JSON.replace("null", "nil")), "line 10", "not JSON"),
        (format!("```\n{JSON}```\n").repeat(2), "line 13", "not JSON"),
        (format!("The history:\n```\n{JSON}```"), "line 1", "text before the history"),
        ("```\n```".into(), "line 1", "the formats are"),
        ("some notes".into(), "line 1", "the formats are"),
    ];
    for (text, path, words) in table {
        let error = parse(&text).expect_err(&text);
        assert!(error.path.as_deref() == Some(path) && error.message.contains(words), "{text}\n{error}");
    }
}

/// Whether a text is linearizable, or the place of its error.
fn outcome(text: &str) -> Result<bool, String> {
    let checked = parse(text).and_then(|file| file.check(Level::Linearizable, &[], DEFAULT_BUDGET, &|_| {}));
    assert!(checked.is_ok() || History::parse(text).is_err(), "{text}");
    checked.map(|verdict| verdict.holds()).map_err(|error| error.path.unwrap())
}

/// Goal: the logs of two clients, one after the other, get a verdict only if `:time` gives the same one as the lines.
#[test]
fn a_verdict_that_depends_on_the_order_is_refused() {
    for clock in ["?", "0.?5", "?.5e-06", "\"2025-03-01T10:00:0?Z\"", "\"2025-03-01 10:00:0?.5\"", "\"10:00:0?\""] {
        let timed = |process: u8, fields: &str, times: [u8; 2]| {
            let [call, end] = times.map(|time| format!("{fields} :time {}", clock.replace('?', &time.to_string())));
            operation(&call, &end).replace(":process 0", &format!(":process {process}"))
        };
        let write = timed(0, ":f :write :value 1", [3, 6]);
        let read = |value: &str, times| timed(1, &format!(":f :read :value {value}"), times);
        let refused = Err("line 3: :time".to_owned());
        // A stale read that the lines hide, and two correct reads that they make look wrong.
        assert_eq!(outcome(&(read("nil", [7, 8]) + &write)), refused, "{clock}");
        assert_eq!(outcome(&(read("1", [7, 8]) + &write)), refused, "{clock}");
        assert_eq!(outcome(&(read("1", [4, 5]) + &write)), refused, "{clock}");
        let renamed = (read("nil", [7, 8]) + &write).replace(":time", ":timestamp");
        assert_eq!(outcome(&renamed), Err("line 3: :timestamp".to_owned()), "{clock}");
        // Both orders agree.
        assert_eq!(outcome(&(write.clone() + &read("1", [5, 8]))), Ok(true), "{clock}");
        assert_eq!(outcome(&(read("7", [7, 8]) + &write)), Ok(false), "{clock}");
    }
}

#[test]
fn times_are_compared_by_their_value_however_they_are_written() {
    let history = |first: &str, second: &str, times: [&str; 4]| {
        let timed = |fields: &str, at: usize| format!("{fields} :time {}", times[at]);
        let later = operation(&timed(second, 2), &timed(second, 3)).replace(":process 0", ":process 1");
        operation(&timed(first, 0), &timed(first, 1)) + &later
    };
    let (write, read) = (":f :write :value 1", ":f :read :value nil");
    for times in [
        ["9.5e-06", "0.0012", "0.002", "3"],
        ["9500000.0", "9900000.0", "1.05E7", "11000000"],
        [
            "\"2025-03-01T10:00:00+08:00\"",
            "\"2025-03-01T10:00:00.5+08:00\"",
            "\"2025-03-01T02:00:01Z\"",
            "\"2025-03-01T02:00:02Z\"",
        ],
    ] {
        assert_eq!(outcome(&history(write, read, times)), Ok(false), "{times:?}");
        let [a, b, c, d] = times;
        assert_eq!(outcome(&history(read, write, [c, d, a, b])), Err("line 3: :time".to_owned()), "{times:?}");
    }
}

#[test]
fn a_time_that_cannot_be_read_is_refused() {
    let stale = |clock: &str| {
        let at =
            |fields: &str, second: u8| echoed(&format!("{fields} :time {}", clock.replace('?', &second.to_string())));
        at(":f :read :value nil", 7).replace(":process 0", ":process 1") + &at(":f :write :value 1", 3)
    };
    for clock in ["\"2024-05-01 12:00:0?,123\"", "\"May 1 12:00:0?\"", "\"?ms\"", "[? 0]", "?/2", "\"NaN\""] {
        let error = parse(&stale(clock)).unwrap_err();
        assert!(error.to_string().starts_with("line 1: :time: a number or an ISO 8601"), "{clock}: {error}");
    }
    // The forms that the error names are read, and so are negative numbers.
    for clock in ["1.2?", "\"2024-05-01T12:00:0?.123Z\"", "\"2024-05-01 12:00:0?.123\"", "\"12:00:0?.123\"", "-?e-?"] {
        assert_eq!(outcome(&stale(clock)), Err("line 3: :time".to_owned()), "{clock}");
    }
    for unknown in ["-1", "nil"] {
        assert_eq!(outcome(&stale(unknown)), Ok(true), "{unknown}");
    }
}

#[test]
fn without_keys_a_field_that_may_be_the_key_is_refused() {
    let on = |field: &str, f: &str, key: u8, value: u8| echoed(&format!(":f :{f} :{field} :r{key} :value {value}"));
    let writes = |field: &str| (0..20).map(|key| on(field, "write", key, key)).collect::<String>();
    let refused = |line: u8, field: &str| Err(format!("line {line}: :{field}"));
    for field in ["name", "register", "id"] {
        // Many keys are written, and one is read back.
        assert_eq!(outcome(&(writes(field) + &on(field, "read", 3, 3))), refused(3, field));
    }
    assert_eq!(outcome(&(on("name", "write", 1, 1) + &on("name", "read", 2, 1))), refused(3, "name"));
    assert_eq!(outcome(&(echoed(":f :write :value 1") + &on("name", "read", 2, 1))), refused(3, "name"));
    let json = r#"{"process":0,"type":"invoke","f":"write","name":"a","value":1}
        {"process":1,"type":"invoke","f":"read","name":"b"}
        {"process":1,"type":"ok","f":"read","name":"b","value":1}"#;
    assert_eq!(outcome(json), Err("line 2: name".to_owned()));
    assert_eq!(outcome(&json.replace("name", "key")), Ok(false));
}

#[test]
fn a_field_that_is_no_key_leaves_the_verdict() {
    let verdicts = |write: &str, read: &str| {
        let write = echoed(&format!(":f :write :value 1 {write}"));
        ["1", "nil"].map(|value| outcome(&(write.clone() + &echoed(&format!(":f :read :value {value} {read}")))))
    };
    let right = [Ok(true), Ok(false)];
    for field in ["thread", "server", "seq", "name", "register"] {
        assert_eq!(verdicts(&format!(":key :x :{field} 1"), &format!(":key :x :{field} 2")), right, "{field}");
    }
    for field in ["thread", "server", "seq", "id", "op-id", "requestId", "uuid"] {
        assert_eq!(verdicts(&format!(":{field} 1"), &format!(":{field} 2")), right, "{field}");
    }
    let swapped = echoed(":f :cas :value [nil 1] :retried false") + &echoed(":f :read :value 1");
    assert_eq!(outcome(&swapped), Ok(true));
}

#[test]
fn options_override_the_file() {
    let edn = operation(":f :get", ":f :get :value \"\"");
    let history = parse(&edn).unwrap().history().clone();
    for text in [history.to_jsonl(), history.to_edn(), edn] {
        let holds =
            |initial, model| verdict(&HistoryFile::parse(&text, &ReadOptions::new(initial, model)).unwrap()).holds();
        assert_eq!(
            [holds(None, None), holds(Some("".into()), None), holds(None, Some(Model::KvAppend))],
            [false, true, true]
        );
    }
    let values = ["-3", "nil", "null", "\"null\"", ":a", "a", "true", ""].map(|text| text.parse::<Value>().unwrap());
    let (a, null) = (Value::from("a"), Value::Null);
    assert_eq!(
        values,
        [Value::Integer(-3), null.clone(), null, "null".into(), a.clone(), a, Value::Bool(true), "".into()]
    );
    assert!(["1.5", "a b", "[1]"].iter().all(|text| text.parse::<Value>().is_err()));
}

#[test]
fn the_edn_of_the_first_release_is_read() {
    let text = r#"; {"type":"history","name":"old","model":"kv","initial":null}
{:process 0, :type :invoke, :f :put, :value ["x" "1"], :client 0, :index 0, :time 90000}
{:process 0, :type :ok, :f :put, :value ["x" "1"], :client 0, :index 1, :time 95000}
{:process 1, :type :invoke, :f :cas, :value ["x" [nil "2"]], :client 0, :index 2, :time 96000}
{:process 1, :type :ok, :f :cas, :value ["x" [nil "2"]], :client 0, :index 3, :time 97000, :swapped false}
{:process 0, :type :invoke, :f :delete, :value ["x" nil], :client 0, :index 4, :time 98000}
{:process 0, :type :ok, :f :delete, :value ["x" nil], :client 0, :index 5, :time 99000}
{:process 2, :type :invoke, :f :get, :value ["x" nil], :client 1, :index 6, :time 100000}
{:process 2, :type :ok, :f :get, :value ["x" nil], :client 1, :index 7, :time 101000}"#;
    let file = parse(text).unwrap();
    assert_eq!((file.history().name.as_str(), file.history().operations.len()), ("old", 4));
    assert!(verdict(&file).holds() && file.warnings().is_empty());
}

/// Goal: what has one sensible meaning is read, with a warning if a field was skipped.
#[test]
fn harmless_irregularities_are_read() {
    let write = echoed(":f :write :value 1");
    let nemesis = |name: &str, f: &str| echoed(f).replace(":process 0", &format!(":process {name}"));
    let served = |value: &str| operation(":f :read", &format!(":f :read :value {value} :by \"n1\""));
    let table = [
        (write.clone() + &nemesis(":disk-nemesis", ":f :fill"), 1, ""),
        (write.clone() + &nemesis(":file-nemesis", ":f :delete :value \"wal\""), 1, ""),
        (write.clone() + "{:process :partitioner :type :info :f :start}", 1, ""),
        (operation(":f :read", ":f :read :value nil") + &write, 2, ""),
        (echoed(":f :read :value nil :from \"n1\""), 1, "skipped unknown fields: \"from\""),
        (served("nil") + &write + &served("1"), 3, "skipped unknown fields: \"by\""),
        (echoed(":f :write :value 1 :path \"/a\"").repeat(2), 2, "skipped unknown fields: \"path\""),
        (operation(":f :write :value 1", ":f :crash").replace(":ok", ":info"), 1, ""),
        (operation(":f :delete :value [1 nil]", ":f :delete :value [1 7]"), 1, ""),
        (echoed(":f :append :value \"a\"") + &operation(":f :append :value \"b\"", ":f :append :value \"ab\""), 2, ""),
        (write.replace('{', "#Op{"), 1, ""),
    ];
    for (text, operations, warning) in table {
        let file = parse(&text).unwrap_or_else(|error| panic!("{error}\n{text}"));
        assert!(verdict(&file).holds() && file.history().operations.len() == operations, "{text}");
        let warnings: Vec<_> = file.warnings().iter().map(ToString::to_string).collect();
        assert_eq!(warnings.join("\n"), warning, "{text}");
        assert_eq!(History::parse(&text).as_ref(), Ok(file.history()));
    }
}

#[test]
fn a_report_at_the_end_of_a_log_may_repeat_events() {
    let file = parse(&format!("{LOG}Not linearizable. The prefix was:\n0\t:invoke\t:read\t3\n")).unwrap();
    assert_eq!(file.history(), parse(LOG).unwrap().history());
    assert!(file.warnings()[0].message.contains("without a log prefix"));
}

#[test]
fn a_log_may_hold_other_bytes_outside_its_operations() {
    let read = |parts: &[&[u8]]| HistoryFile::parse_bytes(&parts.concat(), &ReadOptions::default());
    let (log, stray) = (LOG.as_bytes(), &b"\xbf\xaa\xca\xbc\0\n"[..]);
    assert_eq!(read(&[stray, log]).unwrap().history(), parse(LOG).unwrap().history());
    let in_value = read(&[log, b"INFO jepsen.util - 5 :invoke :write [\"x\" \"\xb0\xa1\"]"]).unwrap_err();
    assert!(in_value.to_string().starts_with("line 16: the file is not UTF-8"), "{in_value}");
    assert!(read(&[b"; ", stray, EDN.as_bytes()]).unwrap_err().message.contains("save it as UTF-8"));
}

#[test]
fn a_violation_suggests_the_option_that_explains_it() {
    let hints = |text: &str| parse(text).map(|file| file.hints(&verdict(&file))).unwrap();
    let (write, read) =
        (|value| echoed(&format!(":f :write :value {value}")), |value| echoed(&format!(":f :read :value {value}")));
    let zero = [Hint::Initial { value: Value::Integer(0) }];
    assert_eq!(hints(&(read("0") + &write(1))), zero);
    assert_eq!(hints(&(echoed(":f :cas :value [0 1]") + &write(0))), zero);
    assert_eq!(hints(&(write(1) + &read("0"))), []);
    assert_eq!(hints(NAMED), []);

    let text = write(1) + &read("nil");
    assert_eq!(hints(&text), [Hint::NilMatchesAny]);
    let mut options = ReadOptions::default();
    options.nil_matches_any = true;
    let holds = |text: &str| verdict(&HistoryFile::parse(text, &options).unwrap()).holds();
    assert_eq!([holds(&text), holds(NAMED)], [true, false]);
}
