//! The limit on a trade's loss, and the choice of a way within it.

use std::cmp::Reverse;

use cosmwasm_std::{Decimal, Uint128};
use mars_types::treasury::AssetFloor;
use mars_types::{Refusal, RefusalCode};

use super::value::TOTAL_LOSS;
use super::{Comparison, Quote, Unavailable, Way, floors};

/// The loss beyond which a trade gets a warning, in basis points.
pub const WARN_LOSS: i64 = 100;
/// The default limit on a trade's loss, in basis points.
pub const MAX_LOSS: i64 = 500;
/// The default limit for a swap that the client chose while the treasury is worth waiting for.
const MAX_HASTY_LOSS: i64 = 100;
/// The default limit for an exit that forfeits assets.
const MAX_FORFEIT: i64 = 50;
/// The default slippage. It also comes on top of the limit, for a user who gives a minimum in place of a tolerance.
const USUAL_SLIPPAGE: Decimal = Decimal::permille(5);
/// The most that a gateway swap or exit may slip if the client chose it.
pub(super) const MAX_UNASKED_SLIPPAGE: Decimal = Decimal::percent(1);

/// What the user asked for, which decides the default limit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Purpose {
    Trade,
    /// The payment of an invoice, which cannot wait for the treasury.
    Payment,
    /// A plain exit or a repayment. It has no default limit, because nobody is kept from leaving.
    Exit,
}

/// What the user accepts. Losses and impacts are in basis points.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct Limits {
    pub purpose: Purpose,
    /// Allows only this route.
    pub way: Option<Way>,
    /// Replaces the default limit of every route.
    pub max_loss: Option<i64>,
    /// Limits the price impact. Above [`MAX_LOSS`], it also replaces a swap's default limit, because profitable
    /// arbitrage has a large impact.
    pub max_impact: Option<i64>,
    /// The least amount to receive, in base units, in place of `slippage`. It lifts no limit.
    pub min_out: Option<Uint128>,
    /// How far below its quote a trade may end, as a fraction of 1.
    pub slippage: Decimal,
}

/// Why no quote was chosen. Figures are in basis points.
#[derive(Debug, thiserror::Error)]
pub enum NoQuote {
    #[error("the trade can lose {loss} basis points, and the maximum is {max_loss}")]
    PoorPrice { loss: i64, max_loss: i64, by_impact: bool },
    #[error("{0}")]
    Refused(Box<Refusal>),
    #[error("no way leads to the wanted asset for this amount")]
    NoWay,
    #[error("the price impact is {impact} basis points, and the maximum is {max_impact}")]
    Impact { impact: i64, max_impact: i64 },
}

/// What a trade with one pool loses, in basis points: one-sided liquidity, or notes. An unknown figure is None.
#[derive(Debug, Clone, Copy)]
pub struct PoolLoss {
    /// Against the oracle's prices. Negative for a gain.
    pub distance: Option<i64>,
    pub impact: Option<i64>,
}

impl PoolLoss {
    /// The greater of the two figures.
    pub fn loss(self) -> i64 {
        self.distance.max(self.impact).unwrap_or(0).max(0)
    }
}

impl Limits {
    /// The defaults.
    pub fn of(purpose: Purpose) -> Self {
        Self { purpose, way: None, max_loss: None, max_impact: None, min_out: None, slippage: USUAL_SLIPPAGE }
    }

    /// The one rule: the most that a trade may lose. None accepts any loss.
    fn on_loss(&self, default: i64, is_swap: bool) -> Option<i64> {
        let raised = self.max_impact.filter(|max| is_swap && *max > MAX_LOSS);
        self.max_loss.or((self.purpose != Purpose::Exit).then_some(raised.unwrap_or(default)))
    }

    fn on_quote(&self, all: &Comparison, quote: &Quote) -> Option<i64> {
        let is_swap = quote.offer.way == Way::Swap;
        let may_wait = is_swap && self.purpose == Purpose::Trade && self.way.is_none();
        let default = if !quote.offer.forfeits.is_empty() {
            MAX_FORFEIT
        } else if may_wait && (all.is_exit_in_doubt() || all.is_treasury_worth_waiting_for(quote)) {
            MAX_HASTY_LOSS
        } else {
            MAX_LOSS
        };
        // A large `max_impact` must not buy a poor swap in place of a better route that is over its own
        // limit.
        let is_best = quote.lead.is_some() || all.candidates(self.way).next() == Some(quote);
        self.on_loss(default, is_swap && is_best)
    }

    fn check(&self, loss: i64, impact: Option<i64>, max_loss: Option<i64>) -> Result<(), NoQuote> {
        match (impact.zip(self.max_impact), max_loss) {
            (Some((impact, max_impact)), _) if impact > max_impact => {
                Err(NoQuote::Impact { impact, max_impact })
            }
            (_, Some(max_loss)) if loss > max_loss => {
                Err(NoQuote::PoorPrice { loss, max_loss, by_impact: impact == Some(loss) })
            }
            _ => Ok(()),
        }
    }

    /// Applies a swap's limits to a trade with one pool.
    pub fn check_pool(&self, trade: PoolLoss) -> Result<(), NoQuote> {
        self.check(trade.loss(), trade.impact, self.on_loss(MAX_LOSS, true))
    }

    /// The least of the `quoted` output that keeps such a trade within its limit. Raise the user's minimum to this.
    pub fn pool_floor(&self, trade: PoolLoss, quoted: Uint128) -> Uint128 {
        let slippage = self.max_slippage(trade.distance.unwrap_or(trade.loss()), true);
        slippage.map(|it| super::below(quoted, it)).unwrap_or_default()
    }

    /// The minimums that keep a quote within its limit. Raise the user's own to these.
    pub fn loss_floors(&self, quote: &Quote) -> Vec<AssetFloor> {
        self.max_slippage(quote.distance.unwrap_or(quote.loss()), quote.offer.way == Way::Swap)
            .map(|slippage| floors(&quote.offer.gets, quote.offer.shortfall.as_ref(), slippage))
            .unwrap_or_default()
    }

    /// How far a trade that is quoted at this loss may slip, to its limit and then by the usual slippage.
    fn max_slippage(&self, loss: i64, is_swap: bool) -> Option<Decimal> {
        let [allowed, quoted] = [self.on_loss(MAX_LOSS, is_swap)?, loss]
            .map(|loss| TOTAL_LOSS.saturating_sub(loss).max(0).unsigned_abs());
        let kept = Decimal::checked_from_ratio(allowed, quoted).unwrap_or_default();
        Some(
            Decimal::one().saturating_sub(kept.saturating_mul(Decimal::one().saturating_sub(USUAL_SLIPPAGE))),
        )
    }

    /// The least that a gateway order must demand. Other traders can move a pool's price and an exit's basket, so a
    /// loose minimum or slippage never exposes a swap or an exit that the client chose.
    pub fn order_floor(&self, quote: &Quote) -> Uint128 {
        let mut floors = if self.min_out.is_some() { self.loss_floors(quote) } else { vec![] };
        if quote.offer.way != Way::Mint && self.way.is_none() {
            floors.extend(quote.floors(MAX_UNASKED_SLIPPAGE));
        }
        floors.iter().map(|floor| floor.least).max().unwrap_or_default()
    }
}

/// What a quote pays, if that is a single asset.
fn output(quote: &Quote) -> Uint128 {
    quote.offer.gets.first().map_or(Uint128::zero(), |gets| gets.amount)
}

impl Comparison {
    /// The candidates in the order in which they are tried. A gateway order's treasury route is no longer
    /// preferred if it pays less than the minimum.
    pub fn preferred(&self, limits: &Limits) -> Vec<&Quote> {
        let mut quotes: Vec<_> = self.candidates(limits.way).collect();
        if quotes.first().zip(limits.min_out).is_some_and(|(first, least)| output(first) < least) {
            quotes.sort_by_key(|quote| Reverse(quote.lead));
        }
        quotes
    }

    /// The best quote that passes its limits. If none does, the error is about the best.
    pub fn within(&self, limits: &Limits) -> Result<&Quote, NoQuote> {
        let mut declined = None;
        for quote in self.preferred(limits) {
            match limits.check(quote.loss(), quote.offer.impact, limits.on_quote(self, quote)) {
                Ok(()) => return Ok(quote),
                Err(reason) => declined = declined.or(Some(reason)),
            }
        }
        let mut asked = self.unavailable.iter().filter(|each| limits.way.is_none_or(|way| each.way == way));
        let refused = asked.find_map(|each| Some(NoQuote::Refused(Box::new(each.refusal.clone()?))));
        Err(declined.or(refused).unwrap_or(NoQuote::NoWay))
    }

    /// The quote of `way`, or else all that mainly pay the wanted asset, the best first.
    pub fn candidates(&self, way: Option<Way>) -> impl Iterator<Item = &Quote> {
        self.quotes.iter().filter(move |quote| way.map_or(!quote.other_assets, |way| quote.offer.way == way))
    }

    /// The best quote within the default limits of a trade.
    pub fn best(&self) -> Result<&Quote, NoQuote> {
        self.within(&Limits::of(Purpose::Trade))
    }

    /// Whether an exit may be worth more than it seems, because one of its assets has no current price.
    pub fn is_exit_in_doubt(&self) -> bool {
        let mut exits = self.on_this_chain().candidates(Some(Way::Exit));
        exits.any(|exit| !(exit.stale.is_empty() && exit.held.is_empty() && exit.unpriced.is_empty()))
    }

    /// The treasury route that would normally take this trade, if it refuses for now.
    pub fn treasury_refusal(&self) -> Option<&Unavailable> {
        let is_temporary = |it: &Refusal| !matches!(it.code, RefusalCode::NotListed | RefusalCode::TooSmall);
        self.unavailable
            .iter()
            .find(|each| each.way != Way::Swap && each.refusal.as_ref().is_some_and(is_temporary))
    }

    fn is_treasury_worth_waiting_for(&self, swap: &Quote) -> bool {
        let refusal = self.treasury_refusal().and_then(|it| it.refusal.as_ref());
        // Whoever gets a fair price for a depegged coin should not wait.
        let is_fair = swap.distance.is_some_and(|distance| distance <= WARN_LOSS);
        refusal.is_some_and(|it| it.code != RefusalCode::BelowStableGate || !is_fair)
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use mars_types::{Asset, AssetAmount};
    use serde_json::{Value, json};

    use super::*;
    use crate::trade::gateway::surest_first;
    use crate::trade::{Coverage, Offer, Prices, rank};
    use crate::vectors::{cases, field};

    fn way(name: &Value) -> Option<Way> {
        [Way::Mint, Way::Exit, Way::Redeem, Way::Swap].into_iter().find(|way| json!(way) == *name)
    }

    fn comparison(case: &Value) -> Comparison {
        let amount = |(denom, amount)| AssetAmount { asset: Asset::Native(denom), amount };
        let coverage =
            case["coverage"].as_str().map(|it| it.parse().map_or(Coverage::Unknown(vec![]), Coverage::Known));
        let offers = case["offers"].as_array().unwrap().iter().map(|offer| {
            let amounts = |name| {
                field::<Option<BTreeMap<_, _>>>(offer, name).into_iter().flatten().map(amount).collect()
            };
            let way = way(&offer["way"]).unwrap();
            Offer {
                impact: field(offer, "impact"),
                forfeits: amounts("forfeits"),
                coverage: coverage.clone().filter(|_| way == Way::Mint),
                lacks_xms: way == Way::Exit && offer["gets"]["xms"].is_null(),
                ..Offer::new(way, amounts("gets"))
            }
        });
        let (pays, wanted) = (amount(field(case, "pays")), Asset::Native(field(case, "wants")));
        let refused = field::<Option<_>>(case, "treasury")
            .map(|code| *Unavailable::new(Way::Mint, Some(Refusal::new(code, "", "", ""))));
        Comparison::new(
            rank(&Prices::of_case(case), &pays, &wanted, offers.collect()),
            refused.into_iter().collect(),
        )
    }

    #[test]
    fn shared_vectors() {
        for case in cases("ways", "choices") {
            let all = comparison(&case);
            let ranked: Vec<_> =
                all.quotes.iter().map(|it| (it.offer.way, it.gets_value, it.distance)).collect();
            assert_eq!(json!(ranked), case["ranked"], "{case}");
            assert_eq!(json!(all.quotes[0].lead), case["lead"], "{case}");
            assert_eq!(json!(all.quotes[0].warnings), case["warnings"], "{case}");
            let limits = Limits {
                way: way(&case["way"]),
                max_loss: field(&case, "max_loss"),
                ..Limits::of(Purpose::Trade)
            };
            let taken = all.within(&limits).ok().map(|quote| quote.offer.way);
            assert_eq!(json!(taken), case["takes"], "{case}");
            let max_loss = limits.on_quote(&all, &all.quotes[0]).unwrap();
            let helps = all.quotes.iter().any(|quote| quote.smaller_helps(max_loss));
            assert_eq!(json!(taken.is_none().then_some(helps)), case["smaller_helps"], "{case}");
        }
    }

    #[test]
    fn shared_vectors_of_limits() {
        for case in cases("ways", "limits") {
            let prices = json!({"a": [6, "1"], "b": [6, "1"], "c": [6, "1"]});
            let forfeits = case["forfeits"].as_str().map(|amount| json!({"c": amount}));
            let offer = json!({"way": case["quote"], "gets": {"b": "90"}, "forfeits": forfeits});
            let all = comparison(&json!({
                "prices": prices, "pays": ["a", "100"], "wants": "b", "offers": [offer], "treasury": case["treasury"],
            }));
            let purpose = match case["purpose"].as_str().unwrap() {
                "payment" => Purpose::Payment,
                "exit" => Purpose::Exit,
                _ => Purpose::Trade,
            };
            let limits =
                Limits { way: way(&case["way"]), max_loss: field(&case, "max_loss"), ..Limits::of(purpose) };
            assert_eq!(json!(limits.on_quote(&all, &all.quotes[0])), case["limit"], "{case}");
        }
    }

    #[test]
    fn a_trade_with_one_pool_has_the_limits_of_a_swap() {
        let check = |limits: Limits, distance, impact| {
            limits.check_pool(PoolLoss { distance, impact }).map_err(|reason| reason.to_string())
        };
        let (usual, leaving) = (Limits::of(Purpose::Trade), Limits::of(Purpose::Exit));
        let refused = Err("the trade can lose 501 basis points, and the maximum is 500".into());
        assert_eq!(check(usual, Some(500), Some(500)), Ok(()));
        assert_eq!(check(usual, None, None), Ok(()));
        assert_eq!(check(usual, Some(501), Some(0)), refused);
        assert_eq!(check(usual, Some(-900), Some(501)), refused);
        assert_eq!(check(Limits { max_impact: Some(600), ..usual }, Some(600), Some(0)), Ok(()));
        assert_eq!(check(leaving, None, Some(9_000)), Ok(()));
        assert_eq!(check(Limits { max_loss: Some(500), ..leaving }, None, Some(501)), refused);
        let fair = PoolLoss { distance: Some(0), impact: Some(0) };
        assert_eq!(usual.pool_floor(fair, Uint128::new(100_000)).u128(), 94_525);
    }

    /// The way and the minimum of a case's order, or why there is none.
    fn order(case: &Value) -> String {
        let offers = ["mint", "exit", "swap"].into_iter().filter(|way| !case[way].is_null()).map(|way| {
            let forfeits = case.get("forfeits").filter(|_| way == "exit").map(|amount| json!({"c": amount}));
            let impact = case.get("impact").filter(|_| way == "swap");
            json!({"way": way, "gets": {"b": case[way]}, "forfeits": forfeits, "impact": impact})
        });
        let mut all = comparison(&json!({
            "prices": {"a": [6, "1"], "b": [6, "1"], "c": [6, "1"]}, "status": {"c": case.get("status").unwrap_or(&json!("current"))},
            "pays": ["a", "100000000"], "wants": "b", "offers": offers.collect::<Vec<_>>(), "treasury": case["treasury"],
        }));
        let slippage = Decimal::bps(case["tolerance"].as_u64().unwrap_or(50));
        surest_first(&mut all.quotes, slippage);
        let limits = Limits {
            purpose: Purpose::Trade,
            way: way(&case["way"]),
            max_loss: field(case, "max_loss"),
            max_impact: field(case, "max_impact"),
            min_out: field(case, "min_out"),
            slippage,
        };
        match all.within(&limits) {
            Ok(quote) => {
                let own = limits.min_out.unwrap_or(quote.floors(slippage)[0].least);
                format!("{} {}", quote.offer.way, own.max(limits.order_floor(quote)))
            }
            Err(NoQuote::PoorPrice { max_loss, .. }) => format!("loss above {max_loss}"),
            Err(NoQuote::Impact { max_impact, .. }) => format!("impact above {max_impact}"),
            Err(other) => other.to_string(),
        }
    }

    #[test]
    fn shared_vectors_of_orders() {
        for case in [cases("orders", "orders"), cases("orders", "flags")].concat() {
            assert_eq!(order(&case), case["takes"], "{case}");
        }
    }
}
