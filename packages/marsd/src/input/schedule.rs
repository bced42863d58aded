//! How XMS is released, as it was typed.

use std::time::Duration;

use clap::Args;
use mars_client::io::moment::{Moment, seconds};
use mars_types::vesting::{Schedule, Start};

use crate::context::Context;
use crate::failure::Failure;

/// A vesting schedule.
#[derive(Debug, Args)]
#[command(next_help_heading = "Vesting")]
pub struct ScheduleArgs {
    /// Vesting duration, like 540d
    #[arg(long, value_name = "DURATION", value_parser = seconds)]
    pub over: Option<Duration>,
    /// Vest in equal steps of this length, like 30d
    #[arg(long, value_name = "DURATION", value_parser = seconds, default_value = "1s", requires = "over")]
    pub step: Duration,
    /// When vesting starts: a duration from now, or a Unix timestamp [default: now]
    #[arg(long, value_name = "TIME", requires = "over")]
    pub release_from: Option<Moment>,
    /// Start vesting when USDM launches
    #[arg(long, conflicts_with = "release_from", requires = "over")]
    pub at_launch: bool,
}

impl ScheduleArgs {
    /// None: all at once.
    pub async fn schedule(&self, context: &Context) -> Result<Option<Schedule>, Failure> {
        let Some(over) = self.over.map(|over| over.as_secs()) else {
            return Ok(None);
        };
        let period = self.step.as_secs();
        let count = over.checked_div(period).filter(|count| count.saturating_mul(period) == over);
        let count = count.ok_or_else(|| {
            Failure::usage("--over must be a whole number of steps of the length of --step")
        })?;
        let start = match (self.at_launch, self.release_from) {
            (true, _) => Start::AtLaunch,
            (false, from) => {
                let now = context.now().await?;
                Start::At(from.map_or(now, |from| from.after(now)))
            }
        };
        Ok(Some(Schedule { start, period, count }))
    }
}
