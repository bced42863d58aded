//! The treasury's balance sheet, with its assets at the last reported prices.

use cosmwasm_std::Uint128;
use mars_client::chain::Chain;
use mars_client::value::{Holding, Reserves, Status};
use mars_types::treasury::{Level, QueryMsg, SolvencyResponse};
use serde::Serialize;

use super::show::binding;
use crate::context::names::TREASURY;
use crate::context::{Context, ask};
use crate::failure::Failure;
use crate::output::figures::{decimal, percent, price_status, span, usd, utc};
use crate::output::table::{Table, fields};
use crate::output::units::token;

#[derive(Serialize)]
pub struct Solvency {
    /// The treasury's own figures, which count an asset at its lowest report, and as 0 without a current price.
    #[serde(flatten)]
    response: SolvencyResponse,
    pub backing: Reserves,
}

impl Solvency {
    pub async fn query(context: &Context, chain: &Chain) -> Result<Self, Failure> {
        let (network, chain) = (context.network()?, &chain.pinned().await?);
        let response: SolvencyResponse = ask(context, chain, TREASURY, &QueryMsg::Solvency {}).await?;
        Ok(Self { backing: Reserves::query(chain, network, response.usdm_supply).await?, response })
    }

    pub fn table(&self, context: &Context) -> Result<Table, Failure> {
        let Self { response, backing } = self;
        let is_complete = response.unpriced.is_empty();
        let mut rows = vec![("external assets", total(backing.holdings.iter()))];
        let names = ["  stablecoins", "  digital gold", "  layer-1 coins", "  DeFi tokens"];
        for (name, level) in names.into_iter().zip(Level::EXTERNAL) {
            rows.push((name, total(backing.holdings.iter().filter(|each| each.level == level))));
        }
        for Holding { asset, status, age, .. } in &backing.holdings {
            let symbol = context.symbol(asset);
            match status {
                Status::Current => {}
                Status::Unknown => rows.push(("  without a price", symbol)),
                _ => rows.push((
                    "  at its last price",
                    format!("{symbol}: {}, {} old", price_status(*status), span(*age)),
                )),
            }
        }
        rows.extend([
            ("user-owned USDM", token(context, "usdm", response.user_owned)?),
            ("treasury-owned, for the cap", token(context, "usdm", response.treasury_owned_cap)?),
            ("treasury-owned, now", token(context, "usdm", response.treasury_owned_now)?),
            (
                "coverage",
                if backing.unpriced.is_empty() { percent(backing.coverage) } else { "unknown".into() },
            ),
        ]);
        if is_complete && response.coverage != backing.coverage {
            rows.push(("  at the lowest prices", percent(response.coverage)));
        }
        rows.extend([
            ("surplus", partial_sum(response.surplus, is_complete)),
            ("can be spent today", usd(response.spend_left)),
            ("redemption reserve", token(context, "xms", response.reserve)?),
            (
                "control ratio",
                response.control_ratio.filter(|_| is_complete).map_or("-".into(), |bp| decimal(bp, 4)),
            ),
            ("cap", token(context, "usdm", response.cap_user)?),
            ("room under the cap", token(context, "usdm", response.room)?),
            ("cap limited by", binding(response.binding).into()),
            ("minted in total", token(context, "usdm", response.minted)?),
            ("redeemed in total", token(context, "usdm", response.redeemed)?),
            ("waiting in the queue", token(context, "usdm", response.queue)?),
            (
                "recovery",
                response.recovery.map_or("no".into(), |recovery| format!("since {}", utc(recovery.since))),
            ),
            ("mint fees earned", usd(response.fees_captured)),
        ]);
        if let Some(income) = &response.fee_income {
            rows.extend([
                ("exit fees earned", usd(income.exit)),
                ("fees paid out", usd(income.paid)),
                ("fees payable now", usd(income.payable)),
            ]);
        }
        Ok(fields(rows))
    }
}

fn total<'a>(mut holdings: impl Iterator<Item = &'a Holding> + Clone) -> String {
    let sum = holdings.clone().filter_map(|each| each.value).fold(Uint128::zero(), Uint128::saturating_add);
    partial_sum(sum, holdings.all(|each| each.value.is_some()))
}

/// Formats µUSD that leave out assets without a price, unless `is_complete`.
fn partial_sum(sum: Uint128, is_complete: bool) -> String {
    match (is_complete, sum.is_zero()) {
        (true, _) => usd(sum),
        (false, true) => "unknown".into(),
        (false, false) => format!("at least {}", usd(sum)),
    }
}
