//! The treasury's balance sheet, with its assets at the last reported prices.

use cosmwasm_std::Uint128;
use futures_util::try_join;
use mars_client::protocol::value::{Holding, Reserves, Status};
use mars_format::figures::{decimal, percent, price_status, span, usd, utc};
use mars_inspect::treasury::backing::{coverage, partial_sum, total};
use mars_inspect::treasury::reserve_limits;
use mars_types::treasury::{Level, ReserveLimits, SolvencyResponse};
use serde::Serialize;

use super::show::binding;
use crate::context::Context;
use crate::failure::Failure;
use crate::output::table::{Table, fields};

type Rows = Vec<(&'static str, String)>;

#[derive(Serialize)]
pub struct Solvency {
    /// The treasury's own figures, which count an asset at its lowest report, and as 0 without a current price. Only
    /// the coverage is that of `backing`.
    #[serde(flatten)]
    response: SolvencyResponse,
    /// The treasury's own coverage.
    #[serde(skip)]
    at_lowest_prices: Option<Uint128>,
    pub backing: Reserves,
    reserve_limits: Option<ReserveLimits>,
}

impl Solvency {
    pub async fn query(context: &Context) -> Result<Self, Failure> {
        context.network_file()?;
        let context = &context.pinned().await?;
        let ((mut response, backing), reserve_limits) =
            try_join!(Reserves::with_solvency(context), reserve_limits::query(context))?;
        let at_lowest_prices = std::mem::replace(&mut response.coverage, backing.coverage);
        Ok(Self { response, at_lowest_prices, backing, reserve_limits })
    }

    /// The coverage and what it is computed from, followed by the details in groups.
    pub fn table(&self, context: &Context) -> Result<Table, Failure> {
        let mut rows = self.summary(context)?;
        for (title, group) in [
            ("Assets", self.assets()),
            ("Supply", self.supply(context)?),
            ("Redemptions", self.redemptions(context)?),
            ("Income and spending", self.income()),
        ] {
            rows.extend([("", String::new()), (title, String::new())]);
            rows.extend(group);
        }
        Ok(fields(rows))
    }

    /// Whether the treasury's own figures include every asset.
    fn is_complete(&self) -> bool {
        self.response.unpriced.is_empty()
    }

    fn summary(&self, context: &Context) -> Result<Rows, Failure> {
        let Self { response, backing, .. } = self;
        let mut rows = vec![("coverage", coverage(backing))];
        if self.is_complete() && self.at_lowest_prices != backing.coverage {
            rows.push(("  at the lowest prices", percent(self.at_lowest_prices)));
        }
        rows.push(("external assets", total(backing.holdings.iter())));
        for Holding { asset, status, age, fixed, .. } in &backing.holdings {
            let symbol = context.symbol(asset);
            match status {
                Status::Paused if *fixed => {
                    rows.push(("  at a fixed price", format!("{symbol}: assumed, and paused")))
                }
                _ if *fixed => rows.push(("  at a fixed price", format!("{symbol}: assumed, not measured"))),
                Status::Current => {}
                Status::Unknown => rows.push(("  without a price", symbol)),
                _ => rows.push((
                    "  at its last price",
                    format!("{symbol}: {}, {} old", price_status(*status), span(*age)),
                )),
            }
        }
        rows.extend([
            ("user-owned USDM", context.show_token("usdm", response.user_owned)?),
            ("surplus", partial_sum(response.surplus, self.is_complete())),
            (
                "recovery",
                response.recovery.map_or("no".into(), |recovery| format!("since {}", utc(recovery.since))),
            ),
        ]);
        Ok(rows)
    }

    fn assets(&self) -> Rows {
        let names = ["  stablecoins", "  digital gold", "  layer-1 coins", "  DeFi tokens"];
        let of_level = |level| total(self.backing.holdings.iter().filter(move |each| each.level == level));
        names.into_iter().zip(Level::EXTERNAL.map(of_level)).collect()
    }

    fn supply(&self, context: &Context) -> Result<Rows, Failure> {
        let (response, usdm) = (&self.response, |value| context.show_token("usdm", value));
        let control_ratio = response.control_ratio.filter(|_| self.is_complete());
        Ok(vec![
            ("  cap", usdm(response.cap_user)?),
            ("  room under the cap", usdm(response.room)?),
            ("  cap limited by", binding(response.binding).into()),
            ("  control ratio", control_ratio.map_or("-".into(), |bp| decimal(bp, 4))),
            ("  minted in total", usdm(response.minted)?),
            ("  treasury-owned, for the cap", usdm(response.treasury_owned_cap)?),
            ("  treasury-owned, now", usdm(response.treasury_owned_now)?),
        ])
    }

    fn redemptions(&self, context: &Context) -> Result<Rows, Failure> {
        let mut rows = vec![("  redemption reserve", context.show_token("xms", self.response.reserve)?)];
        if let Some(limits) = &self.reserve_limits {
            rows.push(("  reserve limits", reserve_limits::summary(context, limits)?));
        }
        rows.extend([
            ("  waiting in the queue", context.show_token("usdm", self.response.queue)?),
            ("  redeemed in total", context.show_token("usdm", self.response.redeemed)?),
        ]);
        Ok(rows)
    }

    fn income(&self) -> Rows {
        let mut rows = vec![("  mint fees earned", usd(self.response.fees_captured))];
        if let Some(income) = &self.response.fee_income {
            rows.extend([
                ("  exit fees earned", usd(income.exit)),
                ("  fees paid out", usd(income.paid)),
                ("  fees payable now", usd(income.payable)),
            ]);
        }
        rows.push(("  can be spent today", usd(self.response.spend_left)));
        rows
    }
}
