//! Finds the lines without terms that head a group of servers, such as `Partition B:` above `S3: 1`.

use std::collections::BTreeSet;

use super::label::{self, Kind};
use super::pattern::{Pattern, ordinal};
use super::row::Row;

/// What the position of a row says about it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Position {
    /// It heads servers.
    Title,
    /// It heads servers, but a server without entries could stand there too.
    DoubtfulTitle,
    /// It would head servers, but it may be the one whose number is missing.
    InGap,
    Other,
}

/// The position of each row.
pub(super) fn positions(rows: &[Row<'_>]) -> Vec<Position> {
    let mut positions = above_servers(rows);
    let first_log = rows.iter().position(|row| row.length() > 0).unwrap_or_default();
    let titles: Vec<_> = (0..rows.len()).filter(|at| positions[*at] == Position::Title).collect();
    let label = |at: usize| rows[at].label.unwrap_or_default();
    // `Logs:` at the top heads the whole text, and no group.
    let heads_group = |at: &usize| !is_server_name(label(*at)) && (*at > first_log || !is_plain_title(&rows[*at]));
    let groups = titles.iter().copied().filter(heads_group).count();
    for at in titles {
        if is_server_name(label(at)) {
            // `Leader:` is a title if the text lists its servers in groups.
            if groups == 0 || !label(at).split(' ').any(label::is_role) {
                positions[at] = Position::DoubtfulTitle;
            }
        } else if at > first_log && groups == 1 && !is_plain_title(&rows[at]) {
            positions[at] = Position::DoubtfulTitle;
        }
    }
    positions
}

/// Whether a label that stands alone cannot be meant as a name.
pub(super) fn is_plain_title(row: &Row<'_>) -> bool {
    let label = row.label.unwrap_or_default();
    row.is_loose || label::is_heading(label) || matches!(label::kind(label), Kind::Title | Kind::Corner)
}

fn is_server_name(label: &str) -> bool {
    let is_known = matches!(label::kind(label), Kind::Server | Kind::Role | Kind::Letter);
    (is_known && !label::has_title_word(label)) || label::describes_server(label)
}

/// Marks each label that stands alone, directly above a server of the prevailing pattern, and has another pattern.
fn above_servers(rows: &[Row<'_>]) -> Vec<Position> {
    let is_variable = |row: &Row<'_>| row.label.is_some_and(|label| label::kind(label) == Kind::Variable);
    let logs = rows.iter().filter(|row| row.terms.is_ok() && !row.is_bare() && !is_variable(row));
    let pattern = Pattern::prevailing(logs.map(|row| row.label)).filter(Pattern::is_counted);
    let number = |row: &Row<'_>| {
        ordinal(row.label?).filter(|_| row.terms.is_ok() && pattern.as_ref() == Some(&Pattern::of(row.label)))
    };
    let numbers: BTreeSet<_> = rows.iter().filter_map(number).collect();
    let position = |(at, row): (usize, &Row<'_>)| {
        let is_candidate = row.is_bare() && number(row).is_none() && !is_variable(row) && numbers.len() > 1;
        match rows.get(at + 1).filter(|next| is_candidate && next.line > row.line).and_then(number) {
            Some(next) if (1..next).all(|earlier| numbers.contains(&earlier)) => Position::Title,
            Some(_) => Position::InGap,
            None => Position::Other,
        }
    };
    rows.iter().enumerate().map(position).collect()
}
