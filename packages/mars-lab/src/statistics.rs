//! Averages over time, and medians over runs.

use std::collections::VecDeque;

/// Seconds that a [`MovingAverage`] covers, like the oracle's 30-minute average.
const WINDOW: u64 = 1_800;

/// The time-weighted average of a price that changes once per step.
pub struct MovingAverage {
    /// Newest first. The window covers only a part of the last one's step, or none of it.
    prices: VecDeque<f64>,
    step: u64,
}

impl MovingAverage {
    /// Assumes that the price has been `initial` so far. A step lasts `step` seconds.
    pub fn new(initial: f64, step: u64) -> Self {
        Self { prices: vec![initial; (WINDOW / step) as usize + 1].into(), step }
    }

    /// Returns the average once `price` has held for a step.
    pub fn advance(&mut self, price: f64) -> f64 {
        self.prices.pop_back();
        self.prices.push_front(price);
        let seconds = |age: u64| (WINDOW - age * self.step).min(self.step) as f64;
        self.prices.iter().zip(0..).map(|(price, age)| price * seconds(age)).sum::<f64>() / WINDOW as f64
    }
}

/// The values of one figure in several runs. Without any, it has no statistics.
pub struct Sample(Vec<f64>);

impl Sample {
    pub fn of(values: impl IntoIterator<Item = f64>) -> Self {
        let mut values: Vec<f64> = values.into_iter().collect();
        values.sort_by(f64::total_cmp);
        Self(values)
    }

    pub fn min(&self) -> Option<f64> {
        self.0.first().copied()
    }

    pub fn max(&self) -> Option<f64> {
        self.0.last().copied()
    }

    /// The mean of the two middle values if their number is even.
    pub fn median(&self) -> Option<f64> {
        let upper = self.upper_median()?;
        Some(upper.midpoint(self.0[(self.0.len() - 1) / 2]))
    }

    /// The higher of the two middle values if their number is even.
    pub fn upper_median(&self) -> Option<f64> {
        self.0.get(self.0.len() / 2).copied()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_price_leaves_the_average_after_30_minutes() {
        let mut average = MovingAverage::new(9.0, 600);
        // The means of 9 9 3, 9 3 6, 3 6 12 and 6 12 12.
        assert_eq!([3.0, 6.0, 12.0, 12.0].map(|price| average.advance(price)), [7.0, 6.0, 7.0, 10.0]);
    }

    #[test]
    fn a_step_that_is_partly_in_the_window_counts_in_part() {
        let mut average = MovingAverage::new(30.0, 480);
        // 30 minutes are three steps of 8 minutes, and 6 minutes of a fourth.
        assert_eq!([0.0; 4].map(|price| average.advance(price)), [22.0, 14.0, 6.0, 0.0]);
    }

    #[test]
    fn the_median_is_the_middle_value_or_the_mean_of_two() {
        let medians = |values: &[f64]| {
            let sample = Sample::of(values.iter().copied());
            (sample.median(), sample.upper_median())
        };
        assert_eq!(medians(&[]), (None, None));
        assert_eq!(medians(&[7.0]), (Some(7.0), Some(7.0)));
        assert_eq!(medians(&[100.0, 1.0, 2.0]), (Some(2.0), Some(2.0)));
        assert_eq!(medians(&[5.0, 100.0, 1.0, 2.0]), (Some(3.5), Some(5.0)));
    }
}
