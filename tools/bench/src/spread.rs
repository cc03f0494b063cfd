//! How repeated measurements are reported.

use std::fmt;

/// Prints as "median (lowest to highest)", with the precision of the format string.
pub(crate) struct Spread(Vec<f64>);

/// `values` must not be empty.
pub(crate) fn spread(values: impl Iterator<Item = f64>) -> Spread {
    let mut sorted: Vec<f64> = values.collect();
    sorted.sort_by(f64::total_cmp);
    Spread(sorted)
}

impl fmt::Display for Spread {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let digits = f.precision().unwrap_or(0);
        let [median, lowest, highest] = [self.0.len() / 2, 0, self.0.len() - 1].map(|at| self.0[at]);
        write!(f, "{median:.digits$} ({lowest:.digits$} to {highest:.digits$})")
    }
}
