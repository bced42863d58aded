//! `query payments statement`: a merchant's payments and refunds in a period.

mod ledger;
mod period;
mod report;
#[cfg(test)]
mod tests;

use clap::Args;
use mars_client::chain::Chain;

use self::ledger::Ledger;
use self::period::{Period, Zone};
use self::report::{Report, Status};
use crate::context::Context;
use crate::failure::Outcome;
use crate::output::figures::utc;
use crate::output::units::token;
use crate::output::{Output, json_of};

#[derive(Debug, Args)]
pub struct Statement {
    /// Merchant id
    merchant: u32,
    /// A year, month or day, or a range that includes both ends: 2026-01, 2026-01-15..2026-02-14
    #[arg(long)]
    period: Period,
    /// The shop's IANA time zone, such as America/Mexico_City
    #[arg(long, value_name = "ZONE", default_value = "UTC")]
    time_zone: Zone,
}

impl Statement {
    pub async fn run(self, context: &Context, chain: &Chain) -> Outcome {
        let ledger = Ledger::read(context, chain, self.merchant).await?;
        let report = Report::new(&ledger, self.period, &self.time_zone)?;
        let Report { from, to, time_zone, status, totals, .. } = &report;
        context.say(format!(
            "{from} to {to} in {time_zone}: {} paid, {} in fees, {} refunded",
            token(context, "usdm", totals.paid)?,
            token(context, "usdm", totals.fee)?,
            token(context, "usdm", totals.refunded)?,
        ));
        if let Some(reason) = why_not_closed(status, ledger.time) {
            context.warn(format!("this statement can still change, because {reason}"));
        }
        Ok(Output::new(json_of(&report)?, report.csv()?))
    }
}

fn why_not_closed(status: &Status, now: u64) -> Option<String> {
    match status {
        Status::Open => Some(format!("the period is not over at the chain's time, {}", utc(now))),
        Status::Provisional => Some("refunds have no dates until the MarsDAO upgrades the contract".into()),
        Status::Closed => None,
    }
}
