//! User text as a label in an export.

use crate::base::limits::MAX_LABEL_CHARS;

/// Replaces control characters with spaces and truncates the text.
pub(super) fn one_line(text: &str) -> String {
    let plain = text.chars().map(|character| if is_control(character) { ' ' } else { character });
    let mut line: String = plain.clone().take(MAX_LABEL_CHARS).collect();
    if plain.count() > MAX_LABEL_CHARS {
        line.push('…');
    }
    line
}

/// Control characters, line separators, bidirectional marks and the byte order mark.
fn is_control(character: char) -> bool {
    character.is_control()
        || matches!(character, '\u{2028}'..='\u{202E}' | '\u{200E}' | '\u{200F}' | '\u{2066}'..='\u{2069}' | '\u{FEFF}')
}
