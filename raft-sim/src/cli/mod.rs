//! The command line. Each command has a module with its `Args` and a `run` function.

// These four replace the standard macros in all commands. They escape control characters on a terminal and never panic.
macro_rules! print {
    ($($text:tt)*) => { $crate::cli::output::print(&format!($($text)*)) };
}
macro_rules! println {
    ($($text:tt)*) => { $crate::cli::output::print(&(format!($($text)*) + "\n")) };
}
macro_rules! eprint {
    ($($text:tt)*) => { $crate::cli::output::eprint(&format!($($text)*)) };
}
macro_rules! eprintln {
    ($($text:tt)*) => { $crate::cli::output::eprint(&(format!($($text)*) + "\n")) };
}

mod bench;
mod bugs;
mod check;
mod explore;
mod export;
mod input;
mod limited_run;
mod logs;
mod names;
mod output;
mod progress;
mod replay;
mod run;
mod scenarios;
mod shrink;
mod sweep;

use std::error::Error;
use std::process::ExitCode;

use clap::{CommandFactory, FromArgMatches, Parser, Subcommand};

/// Exit code for an invalid command line, file or document.
const BAD_INPUT: u8 = 2;

/// An error is printed on stderr and ends the program with [`BAD_INPUT`].
type CliResult<T = ExitCode> = Result<T, Box<dyn Error>>;

/// Simulate, explore and check Raft clusters deterministically
#[derive(Parser)]
#[command(name = "raft-sim", bin_name = "raft-sim", version, args_override_self = true)]
#[command(after_help = "In place of a file name, - means stdin or stdout.\n\
    Exit codes: 0 success, 1 a check failed, 2 bad input, 3 a search reached its limit.")]
struct Cli {
    #[command(subcommand)]
    command: Option<Command>,
}

#[derive(Subcommand)]
enum Command {
    /// Run a scenario and check its expectations and Raft's invariants
    Run(run::Args),
    /// List the built-in scenarios
    List(scenarios::Args),
    /// Model-check a small cluster: visit every reachable state within bounds
    Explore(explore::Args),
    /// Run many seeds with random faults and print one line of JSON for each
    Sweep(sweep::Args),
    /// Reduce a failing seed to a minimal scenario
    Shrink(shrink::Args),
    /// Write a run in the format of another tool
    Export(export::Args),
    /// Run a trace again and compare every event
    Replay(replay::Args),
    /// Check client histories for linearizability or a weaker consistency level
    Check(check::Args),
    /// Analyze given logs: who can win, what survives, and how they can arise
    Logs(logs::Args),
    /// Inject known bugs one at a time and report which property detects each
    Bugs(bugs::Args),
    /// Measure the speed of the simulator
    Bench(bench::Args),
    /// Print a completion script for a shell
    Completions {
        /// The shell that will load the script
        shell: clap_complete::Shell,
    },
}

/// Parses the command line and runs its command.
pub(crate) fn main() -> ExitCode {
    match definition().try_get_matches().and_then(|matches| Cli::from_arg_matches(&matches)) {
        Ok(cli) => dispatch(cli.command).unwrap_or_else(|error| {
            eprintln!("raft-sim: {error}");
            ExitCode::from(BAD_INPUT)
        }),
        Err(error) if error.use_stderr() => {
            eprint!("{error}");
            ExitCode::from(BAD_INPUT)
        }
        Err(help) => {
            print!("{help}");
            ExitCode::SUCCESS
        }
    }
}

/// All commands and options. As with getopt, the value of an option may start with a hyphen.
fn definition() -> clap::Command {
    Cli::command().mut_subcommands(|command| {
        command.mut_args(|arg| {
            let is_option = !arg.is_positional() && arg.get_action().takes_values();
            arg.allow_hyphen_values(is_option)
        })
    })
}

fn dispatch(command: Option<Command>) -> CliResult {
    match command {
        Some(Command::Run(args)) => run::run(&args),
        Some(Command::List(args)) => scenarios::list(&args),
        Some(Command::Explore(args)) => explore::run(&args),
        Some(Command::Sweep(args)) => sweep::run(&args),
        Some(Command::Shrink(args)) => shrink::run(&args),
        Some(Command::Export(args)) => export::run(&args),
        Some(Command::Replay(args)) => replay::run(&args),
        Some(Command::Check(args)) => Ok(check::run(&args)),
        Some(Command::Logs(args)) => logs::run(&args),
        Some(Command::Bugs(args)) => bugs::run(&args),
        Some(Command::Bench(args)) => bench::run(&args),
        Some(Command::Completions { shell }) => {
            let mut script = Vec::new();
            clap_complete::generate(shell, &mut definition(), "raft-sim", &mut script);
            output::print(&String::from_utf8(script)?);
            Ok(ExitCode::SUCCESS)
        }
        None => {
            print!("{}", definition().render_help());
            Ok(ExitCode::SUCCESS)
        }
    }
}
