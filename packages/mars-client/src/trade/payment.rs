//! What an invoice's USDM costs in another asset, and the margin that a buyer adds to that.

use cosmwasm_std::{Decimal, Uint128};
use futures_util::try_join;
use mars_types::treasury::{MintReceipt, QueryMsg};
use mars_types::{AssetUnchecked, Simulation};

use super::{
    Comparison, Deal, Quote, SwapQuote, Unavailable, Way, above, appraise, quote_swap, token, trusted,
};
use crate::chain::together;
use crate::trade::route::Goal;
use crate::{Mars, Result};

/// A mint and a swap that each turn the same asset into USDM.
pub(crate) struct Sources {
    /// None for XMS, which clients only swap.
    pub mint: Option<Simulation<MintReceipt>>,
    /// None without a route.
    pub swap: Option<SwapQuote>,
}

impl Sources {
    /// The smallest of each that yields `due`.
    pub async fn smallest(mars: &Mars, asset: &AssetUnchecked, due: Uint128) -> Result<Self> {
        let usdm = token(mars.network(), "usdm")?;
        let is_only_swapped = [&usdm, &token(mars.network(), "xms")?].contains(&&trusted(asset.clone()));
        let mint = async {
            if is_only_swapped {
                return Ok(None);
            }
            Ok(Some(mars.treasury().required_for_mint(asset.clone(), due).await?.simulation))
        };
        let usdm = usdm.into();
        let (swap, mint) = try_join!(quote_swap(mars, asset, &usdm, Goal::Buy(due.u128())), mint)?;
        Ok(Self { mint, swap })
    }

    /// The cheaper first. The mint wins a tie: no other trader can move its price.
    pub(super) async fn compare(self, mars: &Mars) -> Result<Comparison> {
        let (mut deals, mut unavailable) = (vec![], vec![]);
        match self.mint.map(Simulation::result) {
            Some(Ok(receipt)) => deals.push(Deal::mint(mars.network(), &receipt)?),
            Some(Err(refusal)) => unavailable.push(*Unavailable::new(Way::Mint, Some(refusal))),
            None => {}
        }
        match self.swap.as_ref().and_then(SwapQuote::deal) {
            Some(deal) => deals.push(deal),
            None => {
                unavailable.push(*Unavailable::new(Way::Swap, self.swap.and_then(|it| it.simulation.refusal)))
            }
        }
        deals.sort_by_key(|deal| deal.pays.amount);
        let quotes =
            deals.into_iter().map(|Deal { pays, offer }| async move { appraise(mars, &pays, offer).await });
        Ok(Comparison::new(together(quotes).await?, unavailable))
    }
}

/// Quotes a mint and a swap that yield `due` uusdm, the cheaper first. The quotes have no [margin](with_margin).
pub async fn compare_payments(mars: &Mars, asset: &AssetUnchecked, due: Uint128) -> Result<Comparison> {
    let (mars, pays, usdm) = (&mars.remembering(), trusted(asset.clone()), token(mars.network(), "usdm")?);
    let compared = async { Sources::smallest(mars, asset, due).await?.compare(mars).await };
    mars.chain().reading_ahead(super::read_ahead(mars, &pays, &usdm, None), compared).await
}

/// What to send for a quoted payment, so that it still succeeds if the price slips. It is at most `max`.
pub async fn with_margin(mars: &Mars, quote: &Quote, slippage: Decimal, max: Uint128) -> Result<Uint128> {
    let cost = quote.pays.amount;
    let amount = above(cost, slippage).min(max);
    if quote.offer.way == Way::Swap || amount <= cost {
        return Ok(amount);
    }
    let mint = mint_with_margin(mars, &quote.pays.asset.clone().into(), amount).await?;
    Ok(mint.map_or(cost, |receipt| receipt.amount))
}

/// None if the mint is better without its margin. The treasury keeps all that it is sent, so an asset that it values at
/// exactly $1 gets none. Nor does a mint that the margin would push over one of the treasury's limits.
pub(super) async fn mint_with_margin(
    mars: &Mars,
    asset: &AssetUnchecked,
    amount: Uint128,
) -> Result<Option<MintReceipt>> {
    let query = QueryMsg::SimulateMint { asset: asset.clone(), amount, min_out: None, deadline: None };
    let simulation: Simulation<MintReceipt> = mars.treasury().query(&query).await?;
    Ok(simulation.receipt.filter(|receipt| receipt.price != Decimal::one()))
}
