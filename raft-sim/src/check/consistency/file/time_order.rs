//! The order that `:time` gives to the events of a Jepsen history. If it contradicts the lines, a verdict must hold in both orders.

use chrono::{DateTime, Utc};

use super::super::history::History;
use super::super::jsonl::in_line;
use super::event::{Event, present};
use super::form::Form;
use crate::base::error::SimError;
use crate::base::reasons;

/// A `:time` counts to nine decimal places.
const TIME_SCALE: u32 = 1_000_000_000;
/// What Jepsen writes for a time that it does not know.
const UNKNOWN_TIME: Form<'static> = Form::Integer(-1);

/// The order of the events by `:time`, in a file whose lines have another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct TimeOrder {
    /// The rank of each event.
    ranks: Vec<u64>,
    /// The error if the two orders give different verdicts. It names the first line on which the time decreases.
    pub(super) error: SimError,
}

/// Collects the `:time` of each event. An event without one has that of the event before it.
#[derive(Default)]
pub(super) struct Times {
    times: Vec<i128>,
    first_decrease: Option<SimError>,
}

impl TimeOrder {
    /// `history` with its events in this order.
    pub(super) fn applied_to(&self, history: &History) -> History {
        let mut history = history.clone();
        for operation in &mut history.operations {
            let call = self.ranks[operation.call as usize];
            operation.returned = operation.returned.map(|event| self.ranks[event as usize].max(call));
            operation.call = call;
        }
        history
    }
}

impl Times {
    /// Notes the time of the next event. It must get every event, so that an event's position finds its time.
    pub(super) fn add(&mut self, event: &Event<'_>, is_of_client: bool) -> Result<(), SimError> {
        let last = self.times.last().copied().unwrap_or(i128::MIN);
        let (name, field) = match (&event.time, &event.timestamp) {
            (None, Some((name, value))) => (&**name, Some(value)),
            (time, _) => ("time", time.as_ref()),
        };
        let located = |error: SimError| in_line(event.line, error.at(format!(":{name}")));
        let time = match present(field).filter(|form| is_of_client && **form != UNKNOWN_TIME) {
            Some(form) => time_in(form).ok_or_else(|| located(reasons::unreadable_time()))?,
            None => last,
        };
        if time < last && self.first_decrease.is_none() {
            self.first_decrease = Some(located(reasons::ambiguous_order()));
        }
        self.times.push(time);
        Ok(())
    }

    /// `None` if the lines are in the order of their times.
    pub(super) fn into_order(self) -> Option<TimeOrder> {
        let error = self.first_decrease?;
        let mut sorted = self.times.clone();
        sorted.sort_unstable();
        let ranks = self.times.iter().map(|time| sorted.partition_point(|other| other < time) as u64);
        Some(TimeOrder { ranks: ranks.collect(), error })
    }
}

/// A number that orders integers, decimals and ISO 8601 timestamps.
fn time_in(form: &Form<'_>) -> Option<i128> {
    let scaled = |whole: i64| i128::from(whole) * i128::from(TIME_SCALE);
    let text = match form {
        Form::Integer(time) => return Some(scaled(*time)),
        // Clojure marks its big numbers with a letter.
        Form::Number(text) => text.trim_end_matches(['M', 'N']),
        Form::String(text) => text,
        _ => return None,
    };
    if let Ok(number) = text.parse::<f64>() {
        return number.is_finite().then(|| (number * f64::from(TIME_SCALE)) as i128);
    }
    // Timestamps without a zone, or without a date too, are compared as if they shared them.
    let forms = [text.to_owned(), format!("{text}Z"), format!("1970-01-01T{text}Z")];
    let time = forms.iter().find_map(|form| form.parse::<DateTime<Utc>>().ok())?;
    Some(scaled(time.timestamp()) + i128::from(time.timestamp_subsec_nanos()))
}
