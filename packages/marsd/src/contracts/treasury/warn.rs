//! Warns of mints and redemptions that are worth less than they cost. A check that fails never stops them.

use mars_client::chain::Chain;
use mars_client::warnings::{is_undercovered, redemption_lags};
use mars_types::AssetUnchecked;
use mars_types::oracle::{self, MarketResponse};
use mars_types::treasury::{QueryMsg, SolvencyResponse};

use crate::context::names::{ORACLE, TREASURY};
use crate::context::{Context, ask};
use crate::failure::Failure;
use crate::output::figures::{decimal, percent};

pub async fn of_mint(context: &Context, chain: &Chain) {
    say(context, shortfall(context, chain).await);
}

pub async fn of_redemption(context: &Context, chain: &Chain) {
    say(context, fall(context, chain).await);
}

fn say(context: &Context, found: Result<Option<String>, Failure>) {
    let unchecked = |failure: Failure| Some(format!("this price cannot be checked: {}", failure.text()));
    if let Some(warning) = found.unwrap_or_else(unchecked) {
        context.say_before_asking(format!("warning: {warning}"));
    }
}

async fn shortfall(context: &Context, chain: &Chain) -> Result<Option<String>, Failure> {
    let SolvencyResponse { coverage, unpriced, .. } =
        ask(context, chain, TREASURY, &QueryMsg::Solvency {}).await?;
    Ok((unpriced.is_empty() && coverage.is_some_and(is_undercovered)).then(|| {
        format!(
            "at the lowest reported prices, the treasury's assets cover only {} of USDM, \
             so an exit may return less than you pay",
            percent(coverage)
        )
    }))
}

async fn fall(context: &Context, chain: &Chain) -> Result<Option<String>, Failure> {
    let network = context.network()?;
    let query = oracle::QueryMsg::Market { asset: AssetUnchecked::cw20(&network.contract("xms")?.address) };
    let MarketResponse { market, .. } = ask(context, chain, ORACLE, &query).await?;
    let Some(market) = market.filter(redemption_lags) else { return Ok(None) };
    let is_old = chain.predates(&network.contract(TREASURY)?.address, [0, 18, 0]).await?;
    let [now, price] = [market.mint, if is_old { market.redeem } else { market.payout_price() }]
        .map(|price| decimal(price.atomics().multiply_ratio(1u128, 10u128.pow(12)), 6));
    Ok(Some(format!(
        "XMS has fallen to {now} USD, but redemptions still value it at {price} USD, and the queue can wait \
         up to a day; to get the treasury's assets at once, use marsd tx treasury exit"
    )))
}
