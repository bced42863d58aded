//! The treasury's ways to trade, and how much of a refused trade fits within its limits.

use cosmwasm_std::Uint128;
use mars_types::treasury::{BasketTerms, EpochResponse, MintReceipt, QueryMsg, RedeemReceipt};
use mars_types::{Asset, AssetAmount, Refusal, RefusalCode, Simulation};

use super::{Attempt, Coverage, Offer, Prices, Unavailable, Way, offered, token};
use crate::chain::together;
use crate::protocol::value::Reserves;
use crate::{Mars, Result};

/// A deadline that never passes: the end of the year 9999.
const NEVER: u64 = 253_402_300_799;
/// A trade can exceed several limits, and each refusal names only one.
const FIT_ATTEMPTS: usize = 6;
const FIT_DIGITS: u32 = 6;

/// Simulates each route that applies to the pair of assets.
pub async fn offers(mars: &Mars, pays: &AssetAmount, wanted: &Asset) -> Result<Vec<Attempt>> {
    let (usdm, xms) = (token(mars.network(), "usdm")?, token(mars.network(), "xms")?);
    let only = |amount: Uint128| vec![AssetAmount { asset: wanted.clone(), amount }];
    let (amount, min_out, deadline) = (pays.amount, None, None);
    let offer = |way| async move {
        let treasury = mars.treasury();
        Ok(match way {
            Way::Mint => {
                let asset = pays.asset.clone().into();
                let simulation =
                    treasury.query(&QueryMsg::SimulateMint { asset, amount, min_out, deadline }).await?;
                offered(way, simulation, |receipt: MintReceipt| only(receipt.usdm))
            }
            Way::Redeem => {
                let query = QueryMsg::SimulateRedeem { usdm: amount, queue: false, min_out, deadline };
                offered(way, treasury.query(&query).await?, |receipt: RedeemReceipt| only(receipt.xms))
            }
            _ => {
                let basket = BasketTerms { min_out: vec![], skip: vec![], deadline: NEVER, recipient: None };
                let Simulation { receipt, refusal } =
                    treasury.simulate_claim_basket(None, Some(amount), basket).await?;
                let offer = receipt.map(|receipt| Offer::exit(mars.network(), &receipt)).transpose()?;
                offer.ok_or_else(|| Unavailable::new(way, refusal))
            }
        })
    };
    let ways = [
        (Way::Mint, *wanted == usdm && pays.asset != xms),
        (Way::Redeem, pays.asset == usdm && *wanted == xms),
        (Way::Exit, pays.asset == usdm),
    ];
    together(ways.into_iter().filter(|(_, applies)| *applies).map(|(way, _)| offer(way))).await
}

/// None while there is no USDM to cover.
pub async fn coverage(mars: &Mars) -> Result<Option<Coverage>> {
    let (_, Reserves { unpriced, coverage, .. }) = Reserves::with_solvency(mars).await?;
    Ok(if unpriced.is_empty() { coverage.map(Coverage::Known) } else { Some(Coverage::Unknown(unpriced)) })
}

/// The part of `pays` that a route still accepts after refusing the whole amount, confirmed by a simulation.
pub async fn fit(
    mars: &Mars,
    prices: &Prices,
    pays: &AssetAmount,
    wanted: &Asset,
    refused: &Unavailable,
) -> Result<Option<Uint128>> {
    let (way, mut pays, mut refusal) = (refused.way, pays.clone(), refused.refusal.clone());
    for _ in 0..FIT_ATTEMPTS {
        let Some(amount) = refusal.and_then(|refusal| within_limit(prices, &pays, &refusal)) else { break };
        pays.amount = amount;
        let results = offers(mars, &pays, wanted).await?;
        if results.iter().flatten().any(|offer| offer.way == way && !offer.amount_of(wanted).is_zero()) {
            return Ok(Some(amount));
        }
        refusal =
            results.into_iter().filter_map(Result::err).find(|it| it.way == way).and_then(|it| it.refusal);
    }
    Ok(None)
}

/// The size of a refilling limit that the refused trade exceeds even when it is full. This only explains a refusal, so a
/// failed query gives None.
pub async fn exceeded_capacity(mars: &Mars, refused: &Unavailable) -> Option<Uint128> {
    use RefusalCode::{DayBudget, EpochBudget, MintLimit};
    let refusal =
        refused.refusal.as_ref().filter(|it| matches!(it.code, MintLimit | EpochBudget | DayBudget))?;
    let epoch: EpochResponse = mars.treasury().epoch().await.ok()?;
    let capacity = match refusal.code {
        MintLimit => epoch.mint_limit.capacity,
        _ => epoch.epoch_budget.capacity.min(epoch.day_budget.capacity),
    };
    // A budget of 0 can open with the next epoch.
    (!capacity.is_zero() && refusal.value.parse::<Uint128>().ok()? > capacity).then_some(capacity)
}

/// The next amount to try, rounded down to six digits. None if a smaller one cannot help.
fn within_limit(prices: &Prices, tried: &AssetAmount, refusal: &Refusal) -> Option<Uint128> {
    use RefusalCode as Code;
    let value: Uint128 = refusal.value.parse().ok()?;
    let over = value.saturating_sub(refusal.limit.parse().ok()?);
    let (whole, excess) = match refusal.code {
        Code::MintLimit
        | Code::ClassLimit
        | Code::EpochBudget
        | Code::DayBudget
        | Code::ExitBudget
        | Code::ReserveShort => (value, over),
        // A cap limits a total, so its excess is compared with the trade in dollars.
        Code::SupplyCap => (prices.value(tried)?, over),
        Code::AssetCap => {
            (prices.value(tried)?, prices.value(&AssetAmount { amount: over, ..tried.clone() })?)
        }
        _ => return None,
    };
    let amount = tried.amount.checked_multiply_ratio(whole.saturating_sub(excess), whole).ok()?.u128();
    let step = 10u128.pow(amount.checked_ilog10()?.saturating_sub(FIT_DIGITS - 1));
    Some(Uint128::new(amount / step * step))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::vectors::{cases, field};

    #[test]
    fn shared_vectors() {
        for case in cases("ways", "fits") {
            let (denom, amount) = field(&case, "pays");
            let (code, value, limit): (RefusalCode, String, String) = field(&case, "refusal");
            let tried = AssetAmount { asset: Asset::Native(denom), amount };
            let next = within_limit(&Prices::of_case(&case), &tried, &Refusal::new(code, "", value, limit));
            assert_eq!(json!(next.unwrap_or_default()), case["next"], "{case}");
        }
    }
}
