//! `query payments statement`: a merchant's payments and refunds in a period.

use std::collections::HashMap;

use clap::Args;
use mars_client::io::json::json_of;
use mars_client::network::names::PAYMENTS;
use mars_client::statement::{self, Format, Period, Request, Status, Zone};
use mars_format::figures::utc;

use crate::context::Context;
use crate::failure::Outcome;
use crate::output::Output;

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
    /// In CSV, mark invoice ids like 00123 as text, so that a spreadsheet does not change them
    #[arg(long)]
    excel: bool,
}

impl Statement {
    pub async fn run(self, context: &Context) -> Outcome {
        let Self { merchant, period, time_zone, excel } = self;
        let network = context.network_file()?;
        // A missing contract is reported even if the node is down.
        network.contract(PAYMENTS)?;
        context.checked_status().await?;
        let request = Request { merchant, period, time_zone, sales: HashMap::new() };
        let found = statement::Statement::read(context, &request).await?;
        let statement::Statement { from, to, time_zone, totals, .. } = &found;
        context.say(format!(
            "{from} to {to} in {time_zone}: {} paid, {} in fees, {} refunded",
            context.show_token("usdm", totals.paid)?,
            context.show_token("usdm", totals.fee)?,
            context.show_token("usdm", totals.refunded)?,
        ));
        if let Some(reason) = why_not_closed(found.status, found.read_at) {
            context.warn(format!("this statement can still change, because {reason}"));
        }
        let format = if excel { Format::Excel } else { Format::Csv };
        Ok(Output::new(json_of(&found)?, found.text(format)))
    }
}

fn why_not_closed(status: Status, now: u64) -> Option<String> {
    match status {
        Status::Open => Some(format!("the period is not over at the chain's time, {}", utc(now))),
        Status::Closed => None,
    }
}
