//! Text from a file or from stdin, up to a size limit.

use std::fmt::Display;
use std::fs::File;
use std::io::{self, ErrorKind, Read};
use std::path::Path;

/// Enough of the text form's commands to recognize it.
const TEXT_FORM_COMMANDS: [&str; 12] =
    ["servers", "scenario", "elect", "timeout", "write", "read", "partition", "isolate", "crash", "rule", "wait", ">"];
const TEXT_FORM: &str = "this is a scenario in the text form; convert it with \
                         `npx raft-playground compile FILE > scenario.json`, and give that file to raft-sim run";

/// Whether a path is `-`, which means stdin or stdout.
pub(super) fn is_stdio(path: &Path) -> bool {
    path.as_os_str() == "-"
}

/// What messages call an input.
pub(super) fn name(path: &Path) -> String {
    if is_stdio(path) { "stdin".into() } else { path.display().to_string() }
}

/// Why a text was refused. For the text form, the reader's own error would mislead.
pub(super) fn explain(text: &str, error: &dyn Display) -> String {
    text_form_error(text).unwrap_or_else(|| error.to_string())
}

/// The error for a text that is written in the text form.
pub(super) fn text_form_error(text: &str) -> Option<String> {
    let lines = (1..).zip(text.lines().map(str::trim_start));
    let mut lines = lines.take_while(|(_, line)| !line.starts_with(['{', '[', '(']) && !line.starts_with("/*"));
    let is_command = |word: &str| TEXT_FORM_COMMANDS.iter().any(|command| word.eq_ignore_ascii_case(command));
    let (line, _) = lines.find(|(_, line)| !line.contains(':') && line.split(' ').next().is_some_and(is_command))?;
    Some(format!("line {line}: {TEXT_FORM}"))
}

/// Reads UTF-8, or UTF-16 with a byte order mark. More than `max_bytes` is [`ErrorKind::FileTooLarge`]; the limit also holds
/// for pipes, whose size is not known in advance.
pub(super) fn read(path: &Path, max_bytes: usize) -> io::Result<String> {
    decode_utf8(read_bytes(path, max_bytes)?)
}

/// As [`read`], but what should be UTF-8 is not validated.
pub(super) fn read_bytes(path: &Path, max_bytes: usize) -> io::Result<Vec<u8>> {
    let too_large = || io::Error::new(ErrorKind::FileTooLarge, format!("more than {max_bytes} bytes, the size limit"));
    let limit = max_bytes as u64;
    let mut bytes = Vec::new();
    if is_stdio(path) {
        io::stdin().take(limit + 1).read_to_end(&mut bytes)?;
    } else {
        let file = File::open(path)?;
        let size = file.metadata()?.len();
        if size > limit {
            return Err(too_large());
        }
        bytes.try_reserve_exact(size as usize)?;
        file.take(limit + 1).read_to_end(&mut bytes)?;
    }
    if bytes.len() > max_bytes {
        return Err(too_large());
    }
    if let Some(format) = compression_of(&bytes) {
        let message = format!("the file is compressed ({format}); decompress it first");
        return Err(io::Error::new(ErrorKind::InvalidData, message));
    }
    match bytes.as_slice() {
        [0xFF, 0xFE, rest @ ..] => decode_utf16(rest, u16::from_le_bytes).map(String::into_bytes),
        [0xFE, 0xFF, rest @ ..] => decode_utf16(rest, u16::from_be_bytes).map(String::into_bytes),
        _ => Ok(bytes),
    }
}

/// The format in which a file is compressed, by its first bytes.
fn compression_of(bytes: &[u8]) -> Option<&'static str> {
    match bytes {
        [0x1f, 0x8b, ..] => Some("gzip"),
        [b'P', b'K', 3, 4, ..] => Some("zip"),
        [0x28, 0xb5, 0x2f, 0xfd, ..] => Some("zstd"),
        [0xfd, b'7', b'z', b'X', b'Z', ..] => Some("xz"),
        // The digit is the compression level.
        [b'B', b'Z', b'h', b'1'..=b'9', block @ ..] if block.starts_with(b"1AY&SY") => Some("bzip2"),
        _ => None,
    }
}

fn decode_utf8(bytes: Vec<u8>) -> io::Result<String> {
    let mut text = String::from_utf8(bytes).map_err(|error| {
        let offset = error.utf8_error().valid_up_to();
        invalid(&error.as_bytes()[..offset], &format!("UTF-8 at byte {offset}; save the file as UTF-8"))
    })?;
    // Some editors begin a file with a byte order mark.
    if text.starts_with('\u{feff}') {
        text.remove(0);
    }
    Ok(text)
}

fn decode_utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> io::Result<String> {
    let (pairs, odd) = bytes.as_chunks();
    let mut text = String::with_capacity(pairs.len());
    for character in char::decode_utf16(pairs.iter().copied().map(unit)) {
        let character = character.map_err(|_| invalid(text.as_bytes(), "UTF-16"))?;
        text.push(character);
    }
    if odd.is_empty() { Ok(text) } else { Err(invalid(text.as_bytes(), "UTF-16: the last character is incomplete")) }
}

/// The error for bad bytes that follow `valid`.
fn invalid(valid: &[u8], what: &str) -> io::Error {
    let line = valid.split(|&byte| byte == b'\n').count();
    io::Error::new(ErrorKind::InvalidData, format!("line {line}: invalid {what}"))
}
