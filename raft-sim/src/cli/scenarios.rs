//! The built-in scenarios, and `raft-sim list`.

use std::io::ErrorKind;
use std::path::Path;
use std::process::ExitCode;

use raft_sim::{RuleName, Scenario};
use serde_json::json;

use super::{CliResult, input, names};

/// The name and text of each file in `scenarios/`, sorted by name. `build.rs` writes the list.
const BUILT_IN: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/scenarios.rs"));

#[derive(clap::Args)]
pub(super) struct Args {
    /// Print one line of JSON for each scenario, with its question, rule and variants
    #[arg(long)]
    json: bool,
}

pub(super) fn list(args: &Args) -> CliResult {
    let width = BUILT_IN.iter().map(|(name, _)| name.len()).max().unwrap_or_default();
    for (name, text) in BUILT_IN {
        let scenario = Scenario::parse(text)?;
        if args.json {
            let line = json!({
                "name": name,
                "title": scenario.title.en,
                "question": scenario.question.map(|question| question.en),
                "rule": scenario.rule.map(RuleName::name),
                "variants": scenario.variants.iter().map(|variant| &variant.id).collect::<Vec<_>>(),
            });
            println!("{line}");
        } else {
            println!("{name:width$}  {}", scenario.title.en);
        }
    }
    Ok(ExitCode::SUCCESS)
}

/// Reads a file or stdin. If there is no such file, returns the built-in scenario of that name.
pub(super) fn read(path: &Path, max_bytes: usize) -> CliResult<String> {
    let error = match input::read(path, max_bytes) {
        Ok(text) => return input::text_form_error(&text).map_or(Ok(text), |error| Err(error.into())),
        Err(error) if error.kind() == ErrorKind::NotFound || path.is_dir() => error,
        Err(error) => return Err(error.into()),
    };
    if let Some((_, text)) = BUILT_IN.iter().find(|(name, _)| path.as_os_str() == *name) {
        return Ok((*text).to_owned());
    }
    if path.is_dir() {
        return Err(error.into());
    }
    let typed = path.file_stem().unwrap_or_default().to_string_lossy();
    let hint = names::did_you_mean(&typed, BUILT_IN.iter().map(|(name, _)| *name));
    Err(format!("no such file or built-in scenario; {}", hint.as_deref().unwrap_or("see raft-sim list")).into())
}
