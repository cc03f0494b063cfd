//! `raft-sim logs`: who can win with given logs, what survives, and how the logs can arise.

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use raft_sim::logs::{
    Candidacy, DEFAULT_BUDGET, Impossibility, Logs, LogsAnalysis, LogsHistory, MAX_TEXT_BYTES, Reachability,
    UndecidedReason, VoteReason,
};

use super::{CliResult, input, output};

#[derive(clap::Args)]
#[command(after_help = "Example: raft-sim logs 'S1: 1 2 4; S2: 1 2; S3: 1 2; S4: 1; S5: 1 3'\n\
    Exit codes: 0 a history was found, 1 the logs are impossible, 2 bad input, 3 undecided.")]
pub(super) struct Args {
    /// A file, or the logs themselves: the term of each entry, with a newline or ; between servers
    #[arg(value_name = "FILE|TEXT")]
    logs: PathBuf,
    /// Print the analysis as JSON
    #[arg(long)]
    json: bool,
    /// Write the history as a scenario; with -, the analysis goes to stderr
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    /// Stop the search for a history after this many states
    #[arg(long, value_name = "STATES", default_value_t = DEFAULT_BUDGET)]
    budget: u64,
}

pub(super) fn run(args: &Args) -> CliResult {
    let logs = read(&args.logs)?;
    let out = args.out.as_deref();
    output::check_with_input(out, Some(&args.logs))?;
    let analysis = logs.analyze(args.budget);
    let text = if args.json { serde_json::to_string(&analysis)? } else { report(&analysis) };
    if out.is_some_and(input::is_stdio) {
        eprintln!("{text}");
    } else {
        println!("{text}");
    }
    match (&analysis.reachability, out) {
        (_, None) => {}
        (Reachability::Reachable { history }, _) => {
            output::write(out, &(serde_json::to_string_pretty(&history.scenario)? + "\n"))?;
        }
        _ => eprintln!("raft-sim: there is no history, so no scenario was written"),
    }
    Ok(ExitCode::from(match analysis.reachability {
        Reachability::Reachable { .. } => 0,
        Reachability::Impossible { .. } => 1,
        Reachability::Undecided { .. } => 3,
    }))
}

/// The argument is the text itself if it has a separator and no file has that name.
fn read(argument: &Path) -> Result<Logs, String> {
    let has_separator = |text: &&str| text.contains(|c: char| c.is_whitespace() || ":;,=|[：；，".contains(c));
    if let Some(text) = argument.to_str().filter(has_separator).filter(|_| !argument.exists()) {
        return Logs::parse(text).map_err(|error| format!("the argument is neither a file nor valid logs: {error}"));
    }
    let name = input::name(argument);
    let text = input::read(argument, MAX_TEXT_BYTES).map_err(|error| format!("{name}: {error}"))?;
    Logs::parse(&text).map_err(|error| format!("{name}: {}", input::explain(&text, &error)))
}

fn report(analysis: &LogsAnalysis) -> String {
    let mut lines = vec!["Logs".to_owned()];
    for log in &analysis.logs {
        let id = format!("S{}", log.server);
        let alias = if log.name.eq_ignore_ascii_case(&id) { String::new() } else { format!("  # {}", log.name) };
        lines.push(format!("  {id}: {}{alias}", terms(&log.terms)));
    }
    for skipped in &analysis.skipped {
        lines.push(format!("  # skipped the {} on line {}: {}", skipped.kind.name(), skipped.line, skipped.text));
    }
    if !analysis.elections.is_empty() {
        lines.push(format!("\nNext election (majority: {} of {})", analysis.majority, analysis.logs.len()));
        lines.extend(analysis.elections.iter().flat_map(election));
        lines.push(match analysis.safe_prefix.len() {
            0 => "\nCertain to survive: no entry".into(),
            last => format!("\nCertain to survive: up to index {last} {}", terms(&analysis.safe_prefix)),
        });
    }
    lines.push(String::new());
    match &analysis.reachability {
        Reachability::Reachable { history } => lines.extend(history_lines(history)),
        Reachability::Impossible { contradiction } => {
            lines.push(format!("Impossible: the logs contradict {}", contradiction.property()));
            lines.push(format!("  {}", evidence(contradiction)));
        }
        Reachability::Undecided { reason: UndecidedReason::BudgetExhausted, budget } => {
            lines.push(format!("Undecided: no history was found within {budget} states; raise --budget"));
        }
        Reachability::Undecided { reason: UndecidedReason::SearchExhausted, .. } => {
            lines.push("Undecided: no history without overwritten entries exists, and others are not searched".into());
        }
        Reachability::Undecided { .. } => {
            lines.push("Undecided: the simulator did not reproduce the planned history; please report this bug".into());
        }
    }
    lines.join("\n")
}

fn election(candidacy: &Candidacy) -> Vec<String> {
    const REASONS: [(VoteReason, &str); 5] = [
        (VoteReason::HigherLastTerm, "has a higher last term"),
        (VoteReason::LongerLog, "has the same last term and a longer log"),
        (VoteReason::EqualLog, "has the same last term and length"),
        (VoteReason::ShorterLog, "has the same last term and a shorter log"),
        (VoteReason::LowerLastTerm, "has a lower last term"),
    ];
    let candidate = candidacy.candidate;
    let granted = candidacy.votes.iter().filter(|vote| vote.granted).map(|vote| vote.voter);
    let outcome = if candidacy.can_win { "can win" } else { "cannot win" };
    let mut lines = vec![format!("  S{candidate} {outcome}; votes: {}", servers(granted))];
    for (reason, text) in REASONS {
        let mut votes = candidacy.votes.iter().filter(|vote| vote.reason == reason).peekable();
        if let Some(first) = votes.peek() {
            let answer = if first.granted { "granted" } else { "refused" };
            lines.push(format!("    {answer} by {}: S{candidate} {text}", servers(votes.map(|vote| vote.voter))));
        }
    }
    for lost in &candidacy.overwrites {
        lines.push(format!("    overwrites {} on S{} from index {}", terms(&lost.terms), lost.server, lost.from_index));
    }
    lines
}

fn history_lines(history: &LogsHistory) -> Vec<String> {
    let mut lines = vec!["Reachable: the simulator ran this history".to_owned()];
    let mut before: &[usize] = &[];
    for term in &history.leaders {
        let grown = (1..).zip(&term.lengths).filter(|&(server, length)| {
            server != term.leader && length > before.get(server as usize - 1).unwrap_or(&0)
        });
        let copies: Vec<_> = grown.map(|(server, length)| format!("S{server} (up to {length})")).collect();
        lines.push(format!(
            "  term {}: S{} is elected by {}, appends {} {}, replicates to {}",
            term.term,
            term.leader,
            servers(term.voters.iter().copied()),
            term.appended,
            if term.appended == 1 { "entry" } else { "entries" },
            if copies.is_empty() { "nobody".into() } else { copies.join(", ") },
        ));
        before = &term.lengths;
    }
    if history.without_no_op {
        lines
            .push("  A leader appends nothing, so the no-op entry is switched off, as in the paper's Figure 2.".into());
    }
    lines
}

fn evidence(contradiction: &Impossibility) -> String {
    match contradiction {
        Impossibility::MonotoneLog { server, index } => {
            format!("Entry {index} of S{server} has a lower term than the entry before it.")
        }
        Impossibility::LogMatching { servers: [a, b], index, term, differs_at } => {
            format!("S{a} and S{b} both have term {term} at index {index}, but differ at index {differs_at}.")
        }
        Impossibility::ElectionSafety { servers: [a, b], term, first_indexes: [on_a, on_b] } => {
            format!("Term {term} starts at index {on_a} on S{a} and at index {on_b} on S{b}, which takes two leaders.")
        }
        Impossibility::ElectionRestriction { term, candidate_log, newer_logs } => format!(
            "The leader of term {term} was a candidate with the log {}. It had no majority, because other servers \
             already had more up-to-date logs: {}.",
            terms(candidate_log),
            newer_logs.iter().map(|log| terms(log)).collect::<Vec<_>>().join(", "),
        ),
        other => format!("{other:?}"),
    }
}

fn terms(log: &[u64]) -> String {
    format!("[{}]", log.iter().map(u64::to_string).collect::<Vec<_>>().join(" "))
}

fn servers(ids: impl Iterator<Item = u64>) -> String {
    ids.map(|id| format!("S{id}")).collect::<Vec<_>>().join(" ")
}
