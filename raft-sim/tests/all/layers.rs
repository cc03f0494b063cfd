//! The source is layered: a layer imports only itself and the layers before it in [`LAYERS`].

use std::fs;
use std::path::{Path, PathBuf};

use proc_macro2::{Delimiter, TokenStream, TokenTree};

const LAYERS: [&str; 9] = ["base", "model", "parts", "check", "scenario", "world", "timeline", "tools", "cli"];

/// Collects the top-level names that the paths in `tokens` refer to. `depth` is the number of modules below the crate root.
fn top_level_names(tokens: TokenStream, depth: usize, names: &mut Vec<String>) {
    let tokens: Vec<_> = tokens.into_iter().collect();
    for (at, token) in tokens.iter().enumerate() {
        if let TokenTree::Group(group) = token {
            let is_module = at >= 2 && is_word(&tokens[at - 2], "mod");
            top_level_names(group.stream(), depth + usize::from(is_module), names);
        } else if is_word(token, "crate") || is_word(token, "super") {
            follow(&tokens[at..], depth, names);
        }
    }
}

/// Follows the path or `use` tree at the start of `path`, and collects the names that it takes from the crate root.
fn follow(path: &[TokenTree], depth: usize, names: &mut Vec<String>) {
    let Some((first, rest)) = path.split_first() else { return };
    let depth = match first {
        TokenTree::Group(group) if group.delimiter() == Delimiter::Brace => {
            let items: Vec<_> = group.stream().into_iter().collect();
            return items.split(|token| is_sign(token, ',')).for_each(|item| follow(item, depth, names));
        }
        _ if is_word(first, "crate") => 0,
        _ if is_word(first, "super") => depth.saturating_sub(1),
        _ if depth == 0 => return names.push(first.to_string()),
        _ => return,
    };
    match rest {
        [a, b, rest @ ..] if is_sign(a, ':') && is_sign(b, ':') => follow(rest, depth, names),
        // An alias of the crate root would hide the paths that go through it.
        [word, ..] if depth == 0 && is_word(word, "as") => names.push("crate".into()),
        _ => {}
    }
}

fn is_word(token: &TokenTree, word: &str) -> bool {
    matches!(token, TokenTree::Ident(ident) if ident == word)
}

fn is_sign(token: &TokenTree, sign: char) -> bool {
    matches!(token, TokenTree::Punct(punct) if punct.as_char() == sign)
}

/// The later layers and root re-exports that a file uses. `file` is relative to `src`.
fn forbidden_imports(file: &Path, source: &str) -> Vec<String> {
    let layer = LAYERS.iter().position(|layer| file.starts_with(layer));
    let layer = layer.unwrap_or_else(|| panic!("{} is not in a layer", file.display()));
    let depth = file.components().count() - usize::from(file.ends_with("mod.rs"));
    let mut names = Vec::new();
    top_level_names(source.parse().unwrap(), depth, &mut names);
    names.retain(|name| !LAYERS[..=layer].contains(&name.as_str()));
    names
}

fn rust_files(folder: &Path) -> Vec<PathBuf> {
    let paths = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let files = paths.flat_map(|path| if path.is_dir() { rust_files(&path) } else { vec![path] });
    files.filter(|path| path.extension().is_some_and(|extension| extension == "rs")).collect()
}

#[test]
fn no_layer_imports_a_later_one() {
    let src = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    assert!(LAYERS.iter().all(|layer| src.join(layer).is_dir()));
    let mut violations = Vec::new();
    for path in rust_files(&src) {
        let file = path.strip_prefix(&src).unwrap();
        if file != Path::new("lib.rs") && file != Path::new("main.rs") {
            let names = forbidden_imports(file, &fs::read_to_string(&path).unwrap());
            violations.extend(names.iter().map(|name| format!("{} uses crate::{name}", file.display())));
        }
    }
    assert!(violations.is_empty(), "import only from earlier layers, by layer path:\n{}", violations.join("\n"));
}

#[test]
fn forbidden_imports_are_detected_in_every_form() {
    for (file, source, expected) in [
        ("model/rules.rs", "use crate::world::raft::World;", "world"),
        ("model/rules.rs", "use crate::{base::{time, hash}, parts::disk, {tools::sweep}};", "parts tools"),
        ("model/rules.rs", "fn f() { assert!(crate::check::health::HealthProperty::ALL.is_empty()); }", "check"),
        ("model/rules.rs", "use super::super::timeline::Timeline;", "timeline"),
        ("model/rules.rs", "use super::{event, super::timeline};", "timeline"),
        ("model/mod.rs", "use super::scenario::Scenario;", "scenario"),
        ("model/mod.rs", "mod tests { use super::super::world; }", "world"),
        ("model/rules.rs", "use crate::{Time, consistency::Level};", "Time consistency"),
        ("model/rules.rs", "use crate::*;", "*"),
        ("model/rules.rs", "use crate as root;", "crate"),
    ] {
        assert_eq!(forbidden_imports(Path::new(file), source).join(" "), expected, "{file}: {source}");
    }
}

#[test]
fn earlier_layers_comments_and_strings_are_allowed() {
    let source = r#"
        use crate::{base::time::Time, model::event};
        use super::super::base::hash;
        /// See [`crate::World`].
        pub(crate) const TEXT: &str = "crate::world"; // crate::tools
        mod tests { use super::super::action::Action; }
    "#;
    assert_eq!(forbidden_imports(Path::new("model/rules.rs"), source), [""; 0]);
}
