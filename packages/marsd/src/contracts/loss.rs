//! Tells a trader what a quote loses, and what to do instead.

use mars_client::trade::{Comparison, Quote, WARN_LOSS, Warning, Way};
use mars_types::Asset;

use super::trade::{amounts, dollars, points};
use crate::context::Context;
use crate::failure::Failure;

/// Prints a quote's warnings.
pub fn warn(context: &Context, quote: &Quote) {
    let symbols =
        |assets: &[Asset]| assets.iter().map(|it| context.symbol(it)).collect::<Vec<_>>().join(" and ");
    for warning in &quote.warnings {
        match warning {
            Warning::Loss if quote.distance > Some(WARN_LOSS) => warn_of_distance(context, quote),
            Warning::Loss => context.warn(format!("price impact: {}", points(quote.offer.impact))),
            Warning::Unpriced => {
                let paid = quote.pays_value.is_none().then(|| quote.pays.asset.clone());
                context.warn(format!(
                    "this price cannot be checked, because the oracle has none for {}",
                    symbols(&[paid.as_slice(), &quote.unpriced].concat())
                ));
            }
            Warning::Stale => {
                let (fixed, reported): (Vec<_>, Vec<_>) =
                    quote.stale.iter().cloned().partition(|asset| quote.fixed.contains(asset));
                for (assets, state) in [(reported, "not current"), (fixed, "only assumed, and has been paused")] {
                    if !assets.is_empty() {
                        context.warn(format!(
                            "the price of {} is {state}, so the exit may be worth less than shown",
                            symbols(&assets)
                        ));
                    }
                }
            }
            Warning::Held => context.warn(format!(
                "the treasury's price of {} trails the reports; an exit may pay more once it has caught up",
                symbols(&quote.held)
            )),
            Warning::XmsWithheld => context.warn(
                "this exit includes no XMS for the shortfall: the reserve pays only while all prices are current \
                 and redemptions are not paused, and you cannot claim it later",
            ),
        }
    }
}

/// Warns of a price that is far from the oracle's.
pub fn warn_of_distance(context: &Context, quote: &Quote) {
    if quote.distance <= Some(WARN_LOSS) {
        return;
    }
    let (at_least, up_to) = if quote.unpriced.is_empty() { ("", "") } else { ("at least ", "up to ") };
    context.warn(format!(
        "this {} turns {} into {at_least}{}, which is {up_to}{} below the oracle's prices",
        if quote.offer.way == Way::Redeem { "redemption".into() } else { quote.offer.way.to_string() },
        dollars(quote.pays_value),
        dollars(quote.gets_value),
        points(quote.distance)
    ));
}

/// What the treasury offers in place of a trade that does not go through.
pub fn alternatives(context: &Context, comparison: &Comparison, pay: &Asset) -> Vec<String> {
    let fits = comparison.unavailable.iter().find_map(|each| each.fits).map(|amount| {
        format!("trade {} now, which the treasury still takes", context.show_amount(pay, amount))
    });
    let exit = comparison.quotes.iter().find(|quote| quote.offer.way == Way::Exit);
    let exit =
        exit.map(|exit| format!("get {} with marsd tx treasury exit", amounts(context, &exit.offer.gets)));
    fits.into_iter().chain(exit).collect()
}

/// Why a swap may lose less than usual, if the exit is the reason.
pub fn doubt(comparison: &Comparison) -> Option<String> {
    let exit = comparison.quotes.iter().find(|quote| quote.offer.way == Way::Exit)?;
    comparison.is_exit_in_doubt().then(|| {
        format!(
            "an exit is worth {} at the last reports, but more if those are wrong",
            dollars(exit.gets_value)
        )
    })
}

/// The failure of a trade that can lose more than allowed. Both figures are in basis points.
pub fn poor_price(loss: i64, max_loss: i64, cause: Option<String>, mut options: Vec<String>) -> Failure {
    options.push(format!("accept the loss with --max-loss {}", loss.unsigned_abs().div_ceil(100)));
    let [loss, max_loss] = [loss, max_loss].map(|figure| points(Some(figure)));
    let cause = cause.map(|cause| format!("; {cause}")).unwrap_or_default();
    Failure::Guarded {
        message: format!("the trade can lose {loss}, more than the maximum of {max_loss}{cause}"),
        hint: options.join(", or "),
    }
}
