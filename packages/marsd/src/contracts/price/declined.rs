//! Says why a trade does not go through, and what would.

use mars_client::trade::{Comparison, Limits, NoQuote, Purpose, Unavailable, Way};
use mars_format::figures::{amount_text, amounts, dollars, points};
use mars_format::refusal::refusal_text_about;

use crate::context::Context;
use crate::failure::Failure;

pub(super) fn explain(
    context: &Context,
    reason: NoQuote,
    all: &Comparison,
    limits: &Limits,
    goal: &str,
) -> Failure {
    let mut options = if limits.purpose == Purpose::Exit { vec![] } else { alternatives(context, all) };
    let advice = (!options.is_empty()).then(|| options.join(", or "));
    match reason {
        NoQuote::Refused(refusal) => Failure::WouldRefuse { refusal, advice },
        NoQuote::NoWay => {
            let advice = advice.map(|advice| format!("; you can {advice}")).unwrap_or_default();
            Failure::usage(match limits.way {
                Some(way) => format!("--way {way} cannot {goal}{advice}"),
                None => format!("neither the pools nor the treasury can {goal}{advice}"),
            })
        }
        NoQuote::Impact { impact, max_impact } => high_impact(impact, max_impact, options),
        NoQuote::PoorPrice { loss, max_loss, by_impact } => {
            let refused = all.treasury_refusal();
            if limits.purpose == Purpose::Payment {
                options.push("pay with another asset".into());
            } else if refused.is_none_or(|it| it.fits.is_none())
                && all.candidates(limits.way).any(|it| it.smaller_helps(max_loss))
            {
                options.push("try a smaller amount".into());
            }
            let refusal = refused.and_then(|it| {
                Some(format!("; the treasury {} [{}]", cannot(context, it), it.refusal.as_ref()?.code))
            });
            let cause = refusal.or_else(|| doubt(all)).unwrap_or_default();
            poor_price(loss, max_loss, by_impact, &cause, options)
        }
    }
}

/// Like [`explain`], for a trade with one pool.
pub(super) fn explain_pool(reason: NoQuote) -> Failure {
    match reason {
        NoQuote::Impact { impact, max_impact } => high_impact(impact, max_impact, vec![]),
        NoQuote::PoorPrice { loss, max_loss, by_impact } => {
            let options = by_impact.then(|| "try a smaller amount".into());
            poor_price(loss, max_loss, by_impact, "", Vec::from_iter(options))
        }
        other => Failure::internal(other),
    }
}

fn poor_price(loss: i64, max_loss: i64, by_impact: bool, cause: &str, mut options: Vec<String>) -> Failure {
    options.push(accept_loss(loss));
    let [loss, max_loss] = [loss, max_loss].map(|figure| points(Some(figure)));
    let measure = if by_impact { " by its price impact" } else { "" };
    Failure::Guarded {
        message: format!("the trade can lose {loss}{measure}, more than the maximum of {max_loss}{cause}"),
        hint: options.join(", or "),
    }
}

/// The hint that names the flag for a loss of this many basis points.
fn accept_loss(loss: i64) -> String {
    format!("accept the loss with --max-loss {}", whole_percent(loss))
}

/// Both figures are in basis points, rounded down. `options` are other ways to trade.
fn high_impact(impact: i64, max: i64, mut options: Vec<String>) -> Failure {
    // Pieces in quick succession lose as much as the whole.
    options.push("trade a part and wait for the price to recover".into());
    options.push(format!("accept the impact with --max-impact {}", whole_percent(impact.saturating_add(1))));
    Failure::Guarded {
        message: format!(
            "the price impact of {} is above the maximum of {}: the trade is too large for the pools",
            points(Some(impact)),
            points(Some(max))
        ),
        hint: options.join(", or "),
    }
}

pub fn cannot(context: &Context, Unavailable { way, refusal, capacity, .. }: &Unavailable) -> String {
    let why = refusal.as_ref().map_or("no route can fill this amount".into(), |refusal| {
        refusal_text_about(refusal, &context.subject)
    });
    let never = capacity
        .and_then(|most| context.show_token("usdm", most).ok())
        .map(|most| format!("; waiting does not help, because the limit refills only to {most}"));
    format!("cannot {way}: {}{}", context.with_symbols(&why), never.unwrap_or_default())
}

fn whole_percent(points: i64) -> u64 {
    points.unsigned_abs().div_ceil(100).min(100)
}

/// What the treasury offers in place of the trade.
fn alternatives(context: &Context, all: &Comparison) -> Vec<String> {
    let fits = all.unavailable.iter().find_map(|each| each.fits).zip(context.subject.paid());
    let fits = fits.map(|(amount, asset)| {
        format!("trade {} now, which the treasury still takes", amount_text(amount, &asset))
    });
    let exit = all.on_this_chain().candidates(Some(Way::Exit));
    let exit =
        exit.map(|exit| format!("get {} with marsd tx treasury exit", amounts(context, &exit.offer.gets)));
    fits.into_iter().chain(exit).collect()
}

/// Why a swap may lose less than usual, if the exit is the reason.
fn doubt(all: &Comparison) -> Option<String> {
    let exit = all.on_this_chain().candidates(Some(Way::Exit)).next().filter(|_| all.is_exit_in_doubt())?;
    let worth = dollars(Some(exit.gets_value?));
    Some(format!("; an exit is worth {worth} at the last reports, but more if those are wrong or missing"))
}
