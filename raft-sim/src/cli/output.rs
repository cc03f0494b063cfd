//! Stdout, stderr, and files that are written atomically.

use std::fmt::Write as _;
use std::fs::File;
use std::io::{self, IsTerminal, Write};
use std::path::{Path, PathBuf};

use super::BAD_INPUT;
use super::input::is_stdio;

/// Writes to stdout, or ends the program if that fails.
pub(super) fn print(text: &str) {
    if let Err(error) = write_stream(io::stdout().lock(), text) {
        eprintln!("raft-sim: stdout: {error}");
        std::process::exit(BAD_INPUT.into());
    }
}

/// Writes to stderr. A failure there cannot be reported anywhere.
pub(super) fn eprint(text: &str) {
    _ = write_stream(io::stderr().lock(), text);
}

fn write_stream(mut stream: impl Write + IsTerminal, text: &str) -> io::Result<()> {
    if stream.is_terminal() {
        stream.write_all(escape(text).as_bytes())?;
    } else {
        stream.write_all(text.as_bytes())?;
    }
    stream.flush()
}

/// Replaces control characters other than newline and tab, and bidirectional overrides, so that text from a file cannot
/// control the terminal. The escapes are those of JSON, so JSON stays valid.
pub(super) fn escape(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for character in text.chars() {
        let is_override = matches!(character, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
        if is_override || (character.is_control() && !matches!(character, '\n' | '\t')) {
            _ = write!(escaped, "\\u{:04x}", u32::from(character));
        } else {
            escaped.push(character);
        }
    }
    escaped
}

/// The file that an `--out` option names; `None` means stdout.
pub(super) fn file(out: Option<&Path>) -> Option<&Path> {
    out.filter(|path| !is_stdio(path))
}

/// Writes a text to the file that `out` names, atomically, or to stdout.
pub(super) fn write(out: Option<&Path>, text: &str) -> Result<(), String> {
    let Some(path) = file(out) else {
        print(text);
        return Ok(());
    };
    Partial::beside(path).write(text.as_bytes()).map_err(|error| format!("{}: {error}", path.display()))
}

/// Fails early if `out` names a file that cannot be created. Returns its resolved path; `None` for stdout, a pipe or a device.
pub(super) fn check(out: Option<&Path>) -> Result<Option<PathBuf>, String> {
    let Some(path) = file(out) else { return Ok(None) };
    let partial = Partial::beside(path);
    if !partial.is_replaced() {
        return Ok(None);
    }
    partial.create().map_err(|error| format!("{}: {error}", path.display()))?;
    Ok(Some(partial.path.clone()))
}

/// As [`check`], for a command that reads `input`. It also fails if `out` would replace that file.
pub(super) fn check_with_input(out: Option<&Path>, input: Option<&Path>) -> Result<(), String> {
    let input = file(input).and_then(|path| path.canonicalize().ok());
    match (out, check(out)?) {
        (Some(out), Some(resolved)) if Some(&resolved) == input.as_ref() => {
            Err(format!("{}: this file is the input; give --out another name", out.display()))
        }
        _ => Ok(()),
    }
}

/// A temporary file that replaces its destination when it is finished, and is deleted otherwise.
pub(super) struct Partial {
    partial: PathBuf,
    path: PathBuf,
}

impl Partial {
    /// A temporary file next to `path`, after following symbolic links. A pipe or device is written to directly.
    pub(super) fn beside(path: &Path) -> Self {
        let path = path.canonicalize().or_else(|_| new_path(path)).unwrap_or_else(|_| path.to_owned());
        if path.exists() && !path.is_file() {
            return Self { partial: path.clone(), path };
        }
        let mut name = path.file_name().unwrap_or_default().to_owned();
        name.push(format!(".{}.partial", std::process::id()));
        Self { partial: path.with_file_name(name), path }
    }

    /// Creates the temporary file.
    pub(super) fn create(&self) -> io::Result<File> {
        File::create(&self.partial)
    }

    fn write(self, bytes: &[u8]) -> io::Result<()> {
        std::fs::write(&self.partial, bytes)?;
        self.finish()
    }

    /// Renames the temporary file to its destination.
    pub(super) fn finish(self) -> io::Result<()> {
        if self.is_replaced() { std::fs::rename(&self.partial, &self.path) } else { Ok(()) }
    }

    fn is_replaced(&self) -> bool {
        self.partial != self.path
    }
}

impl Drop for Partial {
    fn drop(&mut self) {
        if self.is_replaced() {
            // This fails after `finish`, which has renamed the file.
            let _ = std::fs::remove_file(&self.partial);
        }
    }
}

/// The canonical path of a file that does not exist yet.
fn new_path(path: &Path) -> io::Result<PathBuf> {
    let folder = path.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."));
    Ok(folder.canonicalize()?.join(path.file_name().unwrap_or_default()))
}

#[cfg(test)]
mod tests {
    #[test]
    fn control_characters_are_escaped() {
        assert_eq!(super::escape("\u{1b}[2J\r\u{9b}\u{202e}任期\t\n"), "\\u001b[2J\\u000d\\u009b\\u202e任期\t\n");
    }
}
