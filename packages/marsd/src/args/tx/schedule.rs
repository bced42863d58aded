use std::time::Duration;

use clap::Args;
use mars_client::moment::{Moment, seconds};

/// How XMS is released.
#[derive(Debug, Args)]
#[command(next_help_heading = "Release")]
pub struct ScheduleArgs {
    /// Time over which the XMS is released, like 540d
    #[arg(long, value_name = "DURATION", value_parser = seconds)]
    pub over: Option<Duration>,
    /// Length of a step: the XMS is released in equal steps, like one every 30d
    #[arg(long, value_name = "DURATION", value_parser = seconds, default_value = "1s", requires = "over")]
    pub step: Duration,
    /// When the first step begins: a duration from now, or seconds since 1970 [default: now]
    #[arg(long, value_name = "MOMENT", requires = "over")]
    pub release_from: Option<Moment>,
    /// Begin with the launch
    #[arg(long, conflicts_with = "release_from", requires = "over")]
    pub at_launch: bool,
}
