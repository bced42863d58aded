//! Quotes orders for the gateway. All assets are those of the gateway's chain.

use cosmwasm_std::{Decimal, Uint128};
use mars_types::gateway::Action;
use mars_types::{AssetAmount, AssetUnchecked};

use super::limit::MAX_UNASKED_SLIPPAGE;
use super::payment::{Sources, mint_with_margin};
use super::{Comparison, Offer, Quote, SwapQuote, Way, above, quote_swap, rank, survey, token, trusted};
use crate::checkout::invoice::SignedInvoice;
use crate::network::amount::Amount;
use crate::network::{self, Network};
use crate::trade::route::Goal;
use crate::{Error, Mars, Result};

/// The most that an order gives up to take the treasury route, whose price is more predictable.
const MAX_SURE_DISCOUNT: Decimal = Decimal::permille(5);

/// Compares a mint of USDM with its purchase, or an exit with a sale.
/// With `only`, it quotes just that route. The treasury route comes first if it forfeits nothing, and trails
/// by at most `slippage` and 0.5%.
pub async fn compare_orders(
    mars: &Mars,
    pays: &Amount,
    wanted: &network::Asset,
    only: Option<Way>,
    slippage: Decimal,
) -> Result<Comparison> {
    let paid = AssetAmount { asset: trusted((&pays.asset).into()), amount: pays.value };
    let (usdm, output) = (token(mars.network(), "usdm")?, trusted(wanted.into()));
    // The treasury comes first, and so wins a tie: no other trader can move its price.
    let ways = if output == usdm {
        check_coin(&pays.asset)?;
        [Way::Mint, Way::Swap]
    } else if paid.asset == usdm {
        [Way::Exit, Way::Swap]
    } else {
        return Err(Error::Usage(format!("the gateway trades only USDM, not {pays} for {}", wanted.symbol)));
    };
    let ways: Vec<Way> = ways.into_iter().filter(|way| only.is_none_or(|only| *way == only)).collect();

    let direct = super::ways(mars, pays, wanted).await?;
    let delivered = |Quote { offer, .. }: &Quote| {
        let (gets, forfeits) = offer.gets.iter().cloned().partition(|each| each.asset == output);
        // The slippage of a whole basket does not apply to its XMS alone.
        Offer { gets, forfeits, shortfall: None, ..offer.clone() }
    };
    let mut offers: Vec<Offer> =
        ways.iter().flat_map(|way| direct.candidates(Some(*way))).map(delivered).collect();
    offers.retain(|offer| !offer.amount_of(&output).is_zero());
    let prices = survey(mars, &paid, &mut offers).await?;
    let mut quotes = rank(&prices, &paid, &output, offers);
    surest_first(&mut quotes, slippage);
    Ok(Comparison {
        quotes,
        unavailable: direct.unavailable.iter().filter(|each| ways.contains(&each.way)).cloned().collect(),
        direct: Some(Box::new(direct)),
    })
}

/// Other trades can erase a swap's small lead while the transfer travels, and the order would then be refunded.
pub(super) fn surest_first(quotes: &mut [Quote], slippage: Decimal) {
    if let [swap, sure] = &*quotes
        && let (Some(lead), [gets]) = (swap.lead, swap.offer.gets.as_slice())
        && sure.offer.forfeits.is_empty()
        && lead <= gets.amount.mul_floor(slippage.min(MAX_SURE_DISCOUNT))
    {
        quotes.reverse();
    }
}

/// The action for a quote of [`compare_orders`]. [`Quote::floors`] gives the usual `min_out`.
pub fn order_action(network: &Network, quote: &Quote, min_out: Uint128) -> Result<Action> {
    let Offer { way, gets, route, .. } = quote.offer.clone();
    match (way, gets.as_slice()) {
        (Way::Mint, _) => Ok(Action::Mint { min_out }),
        (Way::Swap, _) if quote.pays.asset == token(network, "usdm")? => Ok(Action::Sell { route, min_out }),
        (Way::Swap, _) => Ok(Action::Buy { route, min_out }),
        (Way::Exit, [only]) => Ok(Action::Exit { asset: only.asset.clone().into(), min_out }),
        _ => Err(Error::Usage(format!("the gateway cannot {way} as this quote does"))),
    }
}

/// Quotes the transfers of a coin that pay an invoice of `due` uusdm, the smaller first. An order spends all that it is
/// sent, so each quote includes its margin for `slippage`. The USDM beyond `due` is the buyer's change.
pub async fn compare_gateway_payments(
    mars: &Mars,
    coin: &network::Asset,
    due: Uint128,
    slippage: Decimal,
) -> Result<Comparison> {
    check_coin(coin)?;
    let asset = AssetUnchecked::from(coin);
    let Sources { mut mint, mut swap } = Sources::smallest(mars, &asset, due).await?;
    if let Some(least) = mint.as_mut().and_then(|mint| mint.receipt.as_mut())
        && let Some(more) = mint_with_margin(mars, &asset, above(least.amount, slippage)).await?
    {
        *least = more;
    }
    // A front-runner can take a swap's whole margin, so it is capped. That alone must not make it beat the mint.
    let margin = slippage.min(MAX_UNASKED_SLIPPAGE);
    let can_mint = mint.as_ref().is_some_and(|mint| mint.receipt.is_some());
    if can_mint && margin < slippage {
        swap = None;
    } else if let Some(least) = swap.as_ref().and_then(SwapQuote::deal) {
        let sent = Goal::Sell(above(least.pays.amount, margin).u128());
        swap = quote_swap(mars, &asset, &token(mars.network(), "usdm")?.into(), sent).await?;
        // Without a margin, rounding can leave the swap short of the invoice.
        swap =
            swap.filter(|it| it.simulation.receipt.as_ref().is_none_or(|receipt| receipt.ask.amount >= due));
    }
    Sources { mint, swap }.compare(mars).await
}

/// The action that pays an invoice: by a quote of [`compare_gateway_payments`], or with USDM if there is none.
pub fn payment_action(signed: &SignedInvoice, quote: Option<&Quote>) -> Action {
    let (invoice, signature) = (signed.invoice.clone(), signed.signature.clone().into());
    match quote.filter(|quote| quote.offer.way == Way::Swap) {
        Some(swap) => Action::BuyAndPay { route: swap.offer.route.clone(), invoice, signature },
        None => Action::Pay { invoice, signature },
    }
}

/// The treasury and the pools know XMS as a token, so even its coin cannot pay for USDM.
fn check_coin(asset: &network::Asset) -> Result<()> {
    match asset.cw20_address() {
        Some(_) => {
            Err(Error::Usage(format!("the gateway gets USDM with IBC coins, not with {}", asset.symbol)))
        }
        None => Ok(()),
    }
}
