//! Prints a quote's warnings.

use mars_client::trade::{Coverage, Quote, WARN_LOSS, Warning, Way};
use mars_format::figures::{amounts, dollars, percent, points};
use mars_types::Asset;

use crate::context::Context;

pub fn of(context: &Context, quote: &Quote) {
    for warning in &quote.warnings {
        match warning {
            Warning::Loss => of_loss(context, quote),
            Warning::Unpriced => {
                let paid = quote.pays_value.is_none().then(|| quote.pays.asset.clone());
                context.warn(format!(
                    "this price cannot be checked, because the oracle has none for {}",
                    symbols(context, &[paid.as_slice(), &quote.unpriced].concat())
                ));
            }
            Warning::Stale => of_stale_prices(context, quote),
            Warning::Held => context.warn(format!(
                "the treasury's price of {} trails the reports; {}",
                symbols(context, &quote.held),
                match quote.offer.way {
                    Way::Exit => "an exit may pay more once it has caught up",
                    _ => "the figures shown use the reports, which may be wrong",
                }
            )),
            Warning::XmsWithheld => context.warn(
                "this exit includes no XMS for the shortfall: the reserve pays only while all prices are current \
                 and redemptions are not paused, and you cannot claim it later",
            ),
            Warning::Uncovered => context.warn(uncovered(context, quote)),
        }
    }
    if !quote.offer.forfeits.is_empty() {
        context.warn(format!("this exit forfeits {}", amounts(context, &quote.offer.forfeits)));
    }
}

fn of_loss(context: &Context, quote: &Quote) {
    if quote.distance > Some(WARN_LOSS) && quote.gets_value.is_some() {
        let is_complete = quote.offer.gets.iter().all(|each| !quote.unpriced.contains(&each.asset));
        let (at_least, up_to) = if is_complete { ("", "") } else { ("at least ", "up to ") };
        context.warn(format!(
            "this {} turns {} into {at_least}{}, which is {up_to}{} below the oracle's prices",
            noun(quote),
            dollars(quote.pays_value),
            dollars(quote.gets_value),
            points(quote.distance)
        ));
    } else if quote.offer.impact > Some(WARN_LOSS) {
        context.warn(format!("price impact: {}", points(quote.offer.impact)));
    }
}

fn of_stale_prices(context: &Context, quote: &Quote) {
    let (fixed, reported): (Vec<_>, Vec<_>) =
        quote.stale.iter().cloned().partition(|asset| quote.fixed.contains(asset));
    for (assets, state) in [(reported, "not current"), (fixed, "only assumed, and has been paused")] {
        if !assets.is_empty() {
            let (assets, trade) = (symbols(context, &assets), noun(quote));
            context
                .warn(format!("the price of {assets} is {state}, so the {trade} may lose more than shown"));
        }
    }
}

fn uncovered(context: &Context, quote: &Quote) -> String {
    match &quote.offer.coverage {
        Some(Coverage::Known(coverage)) => format!(
            "at the last reported prices, the treasury's assets cover only {} of USDM, \
             so an exit may return less than you pay",
            percent(Some(*coverage))
        ),
        Some(Coverage::Unknown(assets)) if !assets.is_empty() => {
            format!("USDM's coverage is unknown, because there is no price for {}", symbols(context, assets))
        }
        _ => "USDM's coverage cannot be read; see marsd query treasury solvency".into(),
    }
}

fn noun(quote: &Quote) -> String {
    if quote.offer.way == Way::Redeem { "redemption".into() } else { quote.offer.way.to_string() }
}

fn symbols(context: &Context, assets: &[Asset]) -> String {
    assets.iter().map(|asset| context.symbol(asset)).collect::<Vec<_>>().join(" and ")
}
