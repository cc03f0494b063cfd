//! Progress of a long command, on stderr.

use std::io::{self, IsTerminal};
use std::time::{Duration, Instant};

use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};

/// Time before the bar first appears, and between its updates.
const BAR_INTERVAL: Duration = Duration::from_millis(250);
/// Time between two lines where stderr is not a terminal.
const LINE_INTERVAL: Duration = Duration::from_secs(2);

/// A progress bar on a terminal, and an occasional line anywhere else. Short work shows neither. Dropping it erases the bar.
pub(super) struct Progress {
    total: Option<u64>,
    is_terminal: bool,
    bar: Option<ProgressBar>,
    shown_at: Instant,
}

impl Progress {
    /// Without a total, a spinner replaces the bar.
    pub(super) fn new(total: Option<u64>) -> Self {
        Self { total, is_terminal: io::stderr().is_terminal(), bar: None, shown_at: Instant::now() }
    }

    /// Reports how much of the total is done. Cheap to call often: `message` runs only when something is shown.
    pub(super) fn update(&mut self, done: u64, message: impl FnOnce() -> String) {
        if self.shown_at.elapsed() < if self.is_terminal { BAR_INTERVAL } else { LINE_INTERVAL } {
            return;
        }
        self.shown_at = Instant::now();
        if !self.is_terminal {
            return eprintln!("{}", message());
        }
        let bar = self.bar.get_or_insert_with(|| {
            let template = if self.total.is_some() { "[{bar:30}] {wide_msg}" } else { "{spinner} {wide_msg}" };
            let style = ProgressStyle::with_template(template).expect("both templates are valid");
            ProgressBar::with_draw_target(self.total, ProgressDrawTarget::stderr())
                .with_style(style.progress_chars("=> "))
        });
        bar.set_position(done);
        bar.set_message(super::output::escape(&message()));
    }

    /// Erases the bar so that a line can be printed. A later update draws it again.
    pub(super) fn clear(&mut self) {
        if let Some(bar) = self.bar.take() {
            bar.finish_and_clear();
        }
    }
}

impl Drop for Progress {
    fn drop(&mut self) {
        self.clear();
    }
}
