//! "Did you mean" for misspelled names.

/// Longer input is not a misspelled name, and comparing it would be slow.
const MAX_NAME_BYTES: usize = 64;

/// The candidate that `name` most likely misspells, if one is close. Case, hyphens and underscores are ignored, and one edit is
/// allowed for every three letters.
pub fn closest_name<'a>(name: &str, candidates: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    if name.len() > MAX_NAME_BYTES {
        return None;
    }
    let letters = |name: &str| name.replace(['-', '_'], "").to_ascii_lowercase();
    let name = letters(name);
    let close = candidates.into_iter().filter_map(|candidate| {
        let known = letters(candidate);
        let distance = strsim::osa_distance(&name, &known);
        (distance <= known.len() / 3).then_some((distance, candidate))
    });
    close.min_by_key(|(distance, _)| *distance).map(|(_, candidate)| candidate)
}
