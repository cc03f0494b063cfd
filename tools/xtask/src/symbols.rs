//! Reads the demangled names of functions, which are v0 symbols.

/// Drops the hash after each crate, such as `[5c1f0a7e]`.
pub(crate) fn without_hashes(name: &str) -> String {
    let is_hex = |text: &str| text.bytes().all(|digit| digit.is_ascii_hexdigit());
    let mut parts = name.split('[');
    let mut result = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        // wasm-bindgen numbers equal names in the same form. A slice, such as `[f32]`, never follows a name directly.
        let follows_name = result.ends_with(|it: char| it.is_alphanumeric() || "_>}".contains(it));
        match part.split_once(']') {
            Some((hash, rest)) if follows_name && is_hex(hash) => result.push_str(rest),
            _ => result.extend(["[", part]),
        }
    }
    result
}

/// Drops traits and type arguments from a name without hashes: `<a::List<u8> as b::Get>::get::<u32>` becomes `a::List::get`.
pub(crate) fn path(name: &str) -> String {
    // The arrow of a function type closes no bracket.
    let name = name.replace(" -> ", " ");
    // The leading brackets enclose the type of a method, which stays. All others enclose what is dropped.
    let mut rest = name.trim_start_matches(['<', '&']).trim_start_matches("mut ").trim_start_matches('<');
    let mut result = String::new();
    let mut depth = 0_usize;
    while let Some(letter) = rest.chars().next() {
        match letter {
            '<' => depth += 1,
            '>' => depth = depth.saturating_sub(1),
            _ if depth > 0 => {}
            // The trait reaches to the bracket that closes the type.
            _ if rest.starts_with(" as ") => depth = 1,
            _ if rest.starts_with("::<") || rest.starts_with(":<") => {}
            _ => result.push(letter),
        }
        rest = &rest[letter.len_utf8()..];
    }
    result
}

#[cfg(test)]
mod tests {
    use super::{path, without_hashes};

    #[test]
    fn hashes_are_dropped_and_slices_stay() {
        for (name, expected) in [
            ("<raft_core[5c1f0a7e3b9d2468]::node::Node>::step", "<raft_core::node::Node>::step"),
            ("<[f32] as core[3b9d2468]::fmt::Debug>::fmt[2]", "<[f32] as core::fmt::Debug>::fmt"),
            ("core[3b9d2468]::mem::take::<&mut [[u8; 4]]>[1]", "core::mem::take::<&mut [[u8; 4]]>"),
            ("raft_core[5c1f]::log::head", "raft_core::log::head"),
        ] {
            assert_eq!(without_hashes(name), expected);
        }
    }

    #[test]
    fn a_path_has_no_traits_or_type_arguments() {
        for (name, expected) in [
            ("<a::Node>::compact::<alloc::vec::Vec<u8>>", "a::Node::compact"),
            ("<a::Node>::event::<<a::Node>::step::{closure#0}>::{closure#1}", "a::Node::event::{closure#1}"),
            ("<a::List<fn(u8) -> u8> as b::Get<u32>>::get", "a::List::get"),
            ("<<a::Node>::step::{closure#0} as b::FnOnce<()>>::call_once", "a::Node::step::{closure#0}::call_once"),
            ("<&mut a::Node as b::Debug>::fmt", "a::Node::fmt"),
            ("core::ptr::drop_in_place::<a::Node>", "core::ptr::drop_in_place"),
        ] {
            assert_eq!(path(name), expected);
        }
    }
}
