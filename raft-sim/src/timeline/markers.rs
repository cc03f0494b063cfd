//! Markers: the events of a branch that a user may want to jump to.

use std::iter;

use crate::base::time::Time;
use crate::model::event::EventId;
use crate::world::simulation::Marker;

/// Commits are stored separately. There are several per command, and a search for an election should not scan them.
#[derive(Clone, Default)]
pub(super) struct Markers {
    marks: Vec<Mark>,
    commits: Vec<Commit>,
}

#[derive(Clone, Copy)]
struct Mark {
    event: EventId,
    /// The highest term started so far.
    term: u64,
}

#[derive(Clone, Copy)]
struct Commit {
    event: EventId,
    /// The highest index committed so far. Each entry has an event, so the index fits the width of an event id.
    index: u32,
    time: Time,
}

impl Markers {
    /// Notes an event that comes after all others.
    pub(super) fn push(&mut self, event: EventId, time: Time, Marker { commit, term }: Marker) {
        if let Some(index) = commit {
            let before = self.commits.last().map_or(0, |commit| commit.index);
            self.commits.push(Commit { event, index: before.max(index as u32), time });
        } else {
            let before = self.marks.last().map_or(0, |mark| mark.term);
            self.marks.push(Mark { event, term: before.max(term.unwrap_or(0)) });
        }
    }

    /// A copy of those before an event.
    pub(super) fn before(&self, end: EventId) -> Self {
        Self { marks: self.split_marks(end).0.to_vec(), commits: self.split_commits(end).0.to_vec() }
    }

    /// Those from an event on, in their order.
    pub(super) fn since(&self, first: EventId, commits: bool) -> impl Iterator<Item = EventId> {
        let commits = if commits { self.split_commits(first).1 } else { &[] };
        let mut commits = commits.iter().map(|commit| commit.event).peekable();
        let mut marks = self.split_marks(first).1.iter().map(|mark| mark.event).peekable();
        iter::from_fn(move || {
            let mark = marks.peek().copied();
            commits.next_if(|&commit| mark.is_none_or(|mark| commit < mark)).or_else(|| marks.next())
        })
    }

    /// The highest term started up to and including an event.
    pub(super) fn term_at(&self, event: EventId) -> u64 {
        self.split_marks(EventId(event.0 + 1)).0.last().map_or(0, |mark| mark.term)
    }

    /// The event before `end` that first committed the highest committed entry. Followers learn of a commit later.
    pub(super) fn last_decision(&self, end: EventId) -> Option<EventId> {
        let (past, _) = self.split_commits(end);
        let highest = past.last()?.index;
        Some(past[past.partition_point(|commit| commit.index < highest)].event)
    }

    /// The time of the first commit in each window of this length that has one.
    pub(super) fn commit_times(&self, window: Time) -> impl Iterator<Item = Time> {
        let window_of = move |commit: &Commit| commit.time.0 / window.0.max(1);
        let mut rest = self.commits.as_slice();
        iter::from_fn(move || {
            let first = rest.first()?;
            rest = &rest[rest.partition_point(|commit| window_of(commit) == window_of(first))..];
            Some(first.time)
        })
    }

    fn split_marks(&self, at: EventId) -> (&[Mark], &[Mark]) {
        self.marks.split_at(self.marks.partition_point(|mark| mark.event < at))
    }

    fn split_commits(&self, at: EventId) -> (&[Commit], &[Commit]) {
        self.commits.split_at(self.commits.partition_point(|commit| commit.event < at))
    }
}
