use std::time::Duration;

use clap::Args;
use mars_client::moment::{Moment, seconds};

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
