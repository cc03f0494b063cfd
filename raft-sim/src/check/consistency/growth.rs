//! The guarantees of a session for a key that only grows: an answer tells everything that was appended before it.

use std::collections::BTreeMap;

use super::history::{Act, History, Operation, Status};
use super::level::{Label, Level};
use super::walk::{Moment, walks};

/// Answers of a client, beside the longest one, that are compared with everything that it had appended.
const MAX_FORKS: usize = 100;

/// Two or three operations that contradict a guarantee, and a sentence. No assumption is needed.
pub(super) fn conflict(
    history: &History,
    operations: &[&Operation],
    level: Level,
    label: Label<'_>,
) -> Option<(Vec<u64>, String)> {
    let walks = walks(operations);
    if level == Level::MonotonicReads {
        return walks.iter().find_map(|walk| reads_go_back(walk, label));
    }
    let answers = Answers::new(history, operations)?;
    walks.iter().find_map(|walk| answers.conflict(walk, level, label))
}

/// The text of an answer.
fn answer(operation: &Operation) -> Option<&str> {
    match &operation.act {
        Act::Read(value) if operation.status == Status::Ok => value.text(),
        _ => None,
    }
}

/// Two answers to a client of which the later one lacks something. Only the longest earlier answer must be looked at; and if two
/// that came at once contradict each other, both, since no later one can have all that is in them.
fn reads_go_back(walk: &[(u64, Moment, &Operation)], label: Label<'_>) -> Option<(Vec<u64>, String)> {
    let mut longest: Option<(&Operation, &str)> = None;
    let mut fork: Option<(&Operation, &str)> = None;
    walk.iter().find_map(|&(_, moment, one)| match moment {
        Moment::Return => {
            let seen = answer(one)?;
            let known = longest.map_or("", |(_, known)| known);
            if !seen.starts_with(known) && !known.starts_with(seen) {
                fork = fork.or(Some((one, seen)));
            } else if longest.is_none() || known.len() < seen.len() {
                longest = Some((one, seen));
            }
            None
        }
        Moment::Call => {
            let text = answer(one)?;
            let (earlier, _) = [longest, fork].into_iter().flatten().find(|(_, seen)| !text.starts_with(seen))?;
            let words =
                format!("{} does not begin with what the client had read before: {}", label(one), label(earlier));
            Some((vec![earlier.id, one.id], words))
        }
    })
}

/// What stands where in the longest answer, and what the pieces are.
struct Answers<'a> {
    /// The text and the number of each append, in order.
    pieces: Vec<(&'a str, u64)>,
    /// Where the answers begin to consist of pieces.
    start: usize,
    longest: &'a str,
    reader: Option<&'a Operation>,
    /// Where the piece of an operation begins and ends in the longest answer.
    places: BTreeMap<u64, (usize, usize)>,
}

impl<'a> Answers<'a> {
    /// `None` if the pieces cannot be told apart, or the longest answer consists of something else.
    fn new(history: &'a History, operations: &[&'a Operation]) -> Option<Self> {
        let piece = |one: &&'a Operation| match &one.act {
            Act::Append(piece) => Some((&**piece, one.id)),
            _ => None,
        };
        let mut pieces: Vec<_> = operations.iter().filter_map(piece).collect();
        pieces.sort_unstable();
        // No piece begins another one, so a text can be read in one way only.
        let is_clear = pieces.first().is_some_and(|(piece, _)| !piece.is_empty())
            && pieces.windows(2).all(|pair| !pair[1].0.starts_with(pair[0].0));
        let reader = operations.iter().copied().max_by_key(|one| answer(one).map(str::len));
        let longest = reader.and_then(answer).filter(|_| is_clear)?;
        let start = history.initial.text().map_or(0, str::len);
        let mut answers = Self { pieces, start, longest, reader, places: BTreeMap::new() };
        answers.places = answers.read(longest)?;
        Some(answers)
    }

    /// Where the pieces of a text begin and end, by the number of their appends.
    fn read(&self, text: &str) -> Option<BTreeMap<u64, (usize, usize)>> {
        let mut places = BTreeMap::new();
        let mut at = self.start;
        while at < text.len() {
            let rest = text.get(at..)?;
            let found = self.pieces.partition_point(|(piece, _)| *piece <= rest).checked_sub(1)?;
            let (piece, id) = self.pieces[found];
            if piece.is_empty() || !rest.starts_with(piece) {
                return None;
            }
            // What was carried out twice was there from the first time on.
            places.entry(id).or_insert((at, at + piece.len()));
            at += piece.len();
        }
        Some(places)
    }

    /// How far into the longest answer something reaches that a client knew: what it appended, or what it had read. Beyond its
    /// end if it is not there at all. `None`: it tells nothing.
    fn reach(&self, known: &Operation, level: Level) -> Option<usize> {
        let end = |id: &u64| self.places.get(id).map_or(usize::MAX, |(_, end)| *end);
        if level != Level::WritesFollowReads {
            return matches!(known.act, Act::Append(_)).then(|| end(&known.id));
        }
        let text = answer(known)?;
        if self.longest.starts_with(text) {
            return Some(text.len());
        }
        self.read(text)?.keys().map(end).max()
    }

    /// Up to where everything that a client knew must reach, for an operation that it called later: to the end of an answer, or
    /// to the place of what it appended.
    fn room(&self, later: &Operation, level: Level) -> Option<usize> {
        match level {
            Level::ReadYourWrites => answer(later).filter(|text| self.longest.starts_with(text)).map(str::len),
            _ => self.places.get(&later.id).map(|(start, _)| *start),
        }
    }

    /// Two operations of a client. Of all that it knew at a call, only what reaches furthest must be looked at.
    fn conflict(
        &self,
        walk: &[(u64, Moment, &Operation)],
        level: Level,
        label: Label<'_>,
    ) -> Option<(Vec<u64>, String)> {
        let (mut furthest, mut appended): (Option<(usize, &Operation)>, _) = (None, Vec::new());
        let mut forks = 0;
        walk.iter().find_map(|&(_, moment, one)| match moment {
            Moment::Return => {
                let reach = self.reach(one, level)?;
                furthest = furthest.filter(|(most, _)| *most >= reach).or(Some((reach, one)));
                appended.push(one);
                None
            }
            Moment::Call => {
                let lacking = match self.room(one, level) {
                    Some(room) => furthest.filter(|(reach, _)| *reach > room).map(|(_, first)| first),
                    None if level == Level::ReadYourWrites && forks < MAX_FORKS => {
                        // An answer that the longest one does not begin with is read by itself.
                        let places = self.read(answer(one)?)?;
                        forks += 1;
                        appended.iter().copied().find(|first| !places.contains_key(&first.id))
                    }
                    None => None,
                };
                lacking.map(|first| self.explain(first, one, level, label))
            }
        })
    }

    fn explain(&self, first: &Operation, second: &Operation, level: Level, label: Label<'_>) -> (Vec<u64>, String) {
        let reader = self.reader.filter(|reader| reader.id != second.id);
        let what = match level {
            Level::ReadYourWrites => "an answer does not contain what the client had appended before",
            Level::MonotonicWrites => "what a client appended later stands before what it appended first",
            _ => "what a client appended stands before what it had read",
        };
        let involved: Vec<_> = [Some(first), Some(second), reader].into_iter().flatten().collect();
        let named: Vec<_> = involved.iter().map(|operation| label(operation)).collect();
        (involved.iter().map(|operation| operation.id).collect(), format!("{what}: {}", named.join("; ")))
    }
}
