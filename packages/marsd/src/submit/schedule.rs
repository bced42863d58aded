//! How XMS is released, as it was typed.

use mars_types::vesting::{Schedule, Start};

use crate::args::tx::schedule::ScheduleArgs;
use crate::context::Context;
use crate::failure::Failure;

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
