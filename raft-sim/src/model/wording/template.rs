//! Fills the templates of the catalog. `www/src/engine/wording/template.ts` does the same on the page.

use serde_json::Value;

use super::CATALOG;

/// Fills a template with the fields of an object.
pub(super) fn fill(template: &str, fields: &Value) -> String {
    let mut text = String::new();
    let mut rest = template;
    while let Some((before, after)) = rest.split_once('{') {
        let (tag, after) = split(after, '}');
        text.push_str(before);
        text.push_str(&placeholder(tag, fields));
        rest = after.unwrap_or_default();
    }
    text + rest
}

fn placeholder(tag: &str, fields: &Value) -> String {
    if let Some(phrase) = tag.strip_prefix('>') {
        return row("Phrase", phrase, fields);
    }
    if let (condition, Some(branches)) = split(tag, '?') {
        let (yes, no) = split(branches, '|');
        return fill(if holds(condition, fields) { yes } else { no.unwrap_or_default() }, fields);
    }
    let (path, format) = split(tag, ':');
    let value = field(fields, path);
    let number = value.as_f64().unwrap_or_default();
    match format {
        Some("shown") if value.as_str() == Some("") => value.to_string(),
        None | Some("shown") => plain(value),
        Some("ms") => format!("{number} ms"),
        Some("percent") => format!("{}%", number / 10.0),
        Some("abs") => number.abs().to_string(),
        Some("previous") => value.as_u64().unwrap_or_default().saturating_sub(1).to_string(),
        Some("quoted") => value.to_string(),
        Some("kebab") => kebab(&plain(value)),
        Some("servers") => servers(value, ", "),
        Some("group") => servers(value, " "),
        Some("groups") => joined(value, " | ", |group| servers(group, " ")),
        Some(table) => match value {
            Value::String(name) => row(table, name, fields),
            Value::Object(_) => row(table, value["type"].as_str().unwrap_or("object"), value),
            _ => row(table, "number", fields),
        },
    }
}

fn holds(condition: &str, fields: &Value) -> bool {
    let (path, expected) = split(condition, '=');
    match (field(fields, path), expected) {
        (value, Some(expected)) => plain(value) == fill(expected, fields),
        (Value::Null | Value::Bool(false), None) => false,
        (Value::Array(items), None) => !items.is_empty(),
        (_, None) => true,
    }
}

/// The sentence of a row, or its name if the table lacks it.
fn row(table: &str, name: &str, fields: &Value) -> String {
    let mut rows = CATALOG.iter().filter(|known| known.name == table).flat_map(|table| table.rows);
    rows.find(|row| row.name == name).map_or_else(|| name.into(), |row| fill(row.template, fields))
}

/// Splits at the first `sign` outside braces.
fn split(text: &str, sign: char) -> (&str, Option<&str>) {
    let mut depth = 0;
    for (at, character) in text.char_indices() {
        if character == sign && depth == 0 {
            return (&text[..at], Some(&text[at + 1..]));
        }
        depth += i32::from(character == '{') - i32::from(character == '}');
    }
    (text, None)
}

fn field<'a>(fields: &'a Value, path: &str) -> &'a Value {
    path.split('.').fold(fields, |value, key| key.parse::<usize>().map_or_else(|_| &value[key], |at| &value[at]))
}

fn plain(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), Into::into)
}

fn kebab(name: &str) -> String {
    let dashed = name.chars().flat_map(|letter| letter.is_ascii_uppercase().then_some('-').into_iter().chain([letter]));
    dashed.collect::<String>().to_ascii_lowercase()
}

fn servers(ids: &Value, separator: &str) -> String {
    joined(ids, separator, |id| format!("S{id}"))
}

fn joined(list: &Value, separator: &str, item: impl Fn(&Value) -> String) -> String {
    list.as_array().into_iter().flatten().map(item).collect::<Vec<_>>().join(separator)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// Goal: each placeholder does what the module's table says, and the text of a user is never read as a template.
    #[test]
    fn placeholders_are_filled() {
        let fields = json!({
            "zero": 0, "no": false, "none": [], "ms": 12.5, "back": -3, "text": "{zero}|?", "rule": "noOpBeforeConfig",
            "groups": [[1, 2], [3]], "reason": { "type": "alreadyVoted", "votedFor": 2 }, "loss": "cut",
            "empty": "",
        });
        for (template, expected) in [
            ("{zero?a|b}{no?a|b}{none?a|b}{absent?a}", "abb"),
            ("{zero=0?a|b}{back={back:abs}?a|{no=false?c}}", "ac"),
            ("{ms:ms} {zero:percent} {zero:previous} {rule:kebab}", "12.5 ms 0% 0 no-op-before-config"),
            ("{text?{text} {text:quoted}}", "{zero}|? \"{zero}|?\""),
            ("{empty:shown} {loss:shown}", "\"\" cut"),
            ("{groups:groups}; {groups.0:servers}", "S1 S2 | S3; S1, S2"),
            ("{reason:VoteDenial}; {loss:LossReason}", "it already voted for S2 in this term; the link is cut"),
        ] {
            assert_eq!(fill(template, &fields), expected, "{template}");
        }
    }
}
