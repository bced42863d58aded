//! The limits on a trade's price, and the choice of a way within them.

use std::cmp::Reverse;

use cosmwasm_std::{Decimal, Uint128};
use mars_types::treasury::AssetFloor;
use mars_types::{Refusal, RefusalCode};

use super::value::TOTAL_LOSS;
use super::{Comparison, Quote, Unavailable, Way, floors};

/// The loss beyond which a trade gets a warning, in basis points.
pub const WARN_LOSS: i64 = 100;
/// The loss beyond which a trade needs the user's consent, in basis points. [`Comparison::loss_limit`] can be lower.
pub const MAX_LOSS: i64 = 500;
/// The default limit on the loss of an exit that forfeits assets, in basis points.
const MAX_FORFEIT: i64 = 50;
/// The slippage on top of `max_loss`, for a user who gives a minimum in place of a tolerance.
const USUAL_SLIPPAGE: Decimal = Decimal::permille(5);
/// The most that a gateway swap or exit may slip if the client chose it.
pub(super) const MAX_UNASKED_SLIPPAGE: Decimal = Decimal::percent(1);

/// What the user asked for, which decides the default limits.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Purpose {
    /// The best trade on this chain.
    Trade,
    /// An order for the gateway that gets USDM.
    Purchase,
    /// An order for the gateway that cashes USDM out.
    Sale,
    /// The payment of an invoice, here or through the gateway.
    Payment,
    /// A swap, mint, exit or redemption, by the command of that name.
    Direct,
}

/// What the user accepts. Figures are in basis points.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct Limits {
    pub purpose: Purpose,
    /// Allows only this way.
    pub way: Option<Way>,
    /// Limits every way, and replaces all defaults.
    pub max_loss: Option<i64>,
    /// Limits a swap's price impact. In a sale or a payment, it also changes the default limit on loss.
    pub max_impact: Option<i64>,
    /// The least amount to receive, in base units. A sale's swap that meets it has no default limit on loss.
    pub min_out: Option<Uint128>,
    /// Set if the user has a minimum that `min_out` does not give. A sale then takes the way that pays most.
    pub has_minimum: bool,
}

/// Why no quote was chosen. Figures are in basis points.
#[derive(Debug, thiserror::Error)]
pub enum Declined {
    #[error("the trade can lose {loss} basis points, and the maximum is {max_loss}")]
    PoorPrice { loss: i64, max_loss: i64 },
    #[error("{0}")]
    Refused(Box<Refusal>),
    #[error("no way leads to the wanted asset for this amount")]
    NoWay,
    #[error("the price impact is {impact} basis points, and the maximum is {max_impact}")]
    Impact { impact: i64, max_impact: i64 },
}

impl Limits {
    /// The defaults.
    pub fn of(purpose: Purpose) -> Self {
        Self { purpose, way: None, max_loss: None, max_impact: None, min_out: None, has_minimum: false }
    }

    /// The least that a gateway order must demand. Other traders can move a pool's price and an exit's basket, so a
    /// loose minimum or slippage never exposes a swap or an exit that the client chose.
    pub fn order_floor(&self, _all: &Comparison, quote: &Quote) -> Uint128 {
        let mut floors =
            if self.has_minimum || self.min_out.is_some() { self.loss_floors(quote) } else { vec![] };
        if quote.offer.way != Way::Mint && self.way.is_none() {
            floors.extend(quote.floors(MAX_UNASKED_SLIPPAGE));
        }
        floors.iter().map(|floor| floor.least).max().unwrap_or_default()
    }

    /// The minimums that keep a quote within `max_loss` and the usual slippage. Raise the user's own to these.
    pub fn loss_floors(&self, quote: &Quote) -> Vec<AssetFloor> {
        let Some(max_loss) = self.max_loss else { return vec![] };
        let [allowed, quoted] = [max_loss, quote.distance.unwrap_or(quote.loss())]
            .map(|loss| TOTAL_LOSS.saturating_sub(loss).max(0).unsigned_abs());
        let kept = Decimal::checked_from_ratio(allowed, quoted).unwrap_or_default();
        let slippage =
            Decimal::one().saturating_sub(kept.saturating_mul(Decimal::one().saturating_sub(USUAL_SLIPPAGE)));
        floors(&quote.offer.gets, quote.offer.shortfall.as_ref(), slippage)
    }

    fn meets_minimum(&self, quote: &Quote) -> bool {
        self.min_out.map_or(self.has_minimum, |least| least <= output(quote))
    }

    /// The table of defaults. None accepts any loss.
    fn default_loss(&self, all: &Comparison, quote: &Quote) -> Option<i64> {
        let for_swap =
            |should_wait: bool| if should_wait && self.way.is_none() { WARN_LOSS } else { MAX_LOSS };
        match (self.purpose, quote.offer.way) {
            (Purpose::Direct, _) | (Purpose::Purchase, Way::Mint) => None,
            (Purpose::Trade | Purpose::Purchase, Way::Swap) => {
                Some(for_swap(all.is_exit_in_doubt() || all.is_treasury_worth_waiting_for(quote)))
            }
            (Purpose::Sale, Way::Swap) => Some(for_swap(all.is_exit_in_doubt())),
            _ if !quote.offer.forfeits.is_empty() => Some(MAX_FORFEIT),
            _ => Some(MAX_LOSS),
        }
    }

    /// Sales and payments had `max_impact` and a minimum before they had `max_loss`, so those override defaults too.
    fn on_loss(&self, all: &Comparison, quote: &Quote) -> Option<i64> {
        if self.max_loss.is_some() {
            return self.max_loss;
        }
        let default = self.default_loss(all, quote)?;
        let named = self.max_impact.unwrap_or(default);
        let is_second = all.candidates(self.way).next() != Some(quote);
        match (self.purpose, quote.offer.way) {
            (Purpose::Payment, Way::Swap) if is_second => Some(default.min(named)),
            (Purpose::Sale | Purpose::Payment, Way::Swap) => {
                (!self.meets_minimum(quote)).then_some(self.max_impact.map_or(default, |it| it.max(MAX_LOSS)))
            }
            (Purpose::Payment, _) => Some(named),
            _ if !quote.offer.forfeits.is_empty() => Some(default.min(named)),
            _ => Some(default),
        }
    }

    fn on_impact(&self) -> Option<i64> {
        self.max_impact.or((self.purpose != Purpose::Trade && self.max_loss.is_none()).then_some(MAX_LOSS))
    }

    fn check(&self, all: &Comparison, quote: &Quote) -> Result<(), Declined> {
        if let Some((impact, max_impact)) = quote.offer.impact.zip(self.on_impact())
            && impact > max_impact
        {
            return Err(Declined::Impact { impact, max_impact });
        }
        match self.on_loss(all, quote) {
            Some(max_loss) if quote.loss() > max_loss => {
                Err(Declined::PoorPrice { loss: quote.loss(), max_loss })
            }
            _ => Ok(()),
        }
    }
}

/// What a quote pays, if that is a single asset.
fn output(quote: &Quote) -> Uint128 {
    quote.offer.gets.first().map_or(Uint128::zero(), |gets| gets.amount)
}

impl Comparison {
    /// The candidates in the order in which they are tried. An order's sure way loses its place if it may miss the minimum.
    pub fn preferred(&self, limits: &Limits) -> Vec<&Quote> {
        let mut quotes: Vec<_> = self.candidates(limits.way).collect();
        let may_miss = |first: &&Quote| match limits.min_out {
            Some(least) => output(first) < least,
            None => limits.has_minimum && limits.purpose == Purpose::Sale,
        };
        if quotes.first().is_some_and(may_miss) {
            quotes.sort_by_key(|quote| Reverse(quote.lead));
        }
        quotes
    }

    /// The best quote that passes its limits. If none does, the error is about the best.
    pub fn within(&self, limits: &Limits) -> Result<&Quote, Declined> {
        let mut declined = None;
        for quote in self.preferred(limits) {
            match limits.check(self, quote) {
                Ok(()) => return Ok(self.exit_instead_of(quote, limits).unwrap_or(quote)),
                Err(reason) => declined = declined.or(Some(reason)),
            }
        }
        let mut asked = self.unavailable.iter().filter(|each| limits.way.is_none_or(|way| each.way == way));
        let refused = asked.find_map(|each| Some(Declined::Refused(Box::new(each.refusal.clone()?))));
        Err(declined.or(refused).unwrap_or(Declined::NoWay))
    }

    /// A seller whose own limits accept a poor swap gets the exit if that pays more, even after its forfeit.
    fn exit_instead_of(&self, swap: &Quote, limits: &Limits) -> Option<&Quote> {
        let is_poor = limits.purpose == Purpose::Sale
            && swap.offer.way == Way::Swap
            && limits.max_loss.is_none()
            && limits.min_out.is_none_or(|least| least <= output(swap))
            && Limits::of(Purpose::Sale).check(self, swap).is_err();
        self.candidates(limits.way).find(|exit| is_poor && output(exit) > output(swap))
    }

    /// The quote of `way`, or else all that mainly pay the wanted asset, the best first.
    pub fn candidates(&self, way: Option<Way>) -> impl Iterator<Item = &Quote> {
        self.quotes.iter().filter(move |quote| way.map_or(!quote.other_assets, |way| quote.offer.way == way))
    }

    /// The best quote within the default limits of a trade.
    pub fn best(&self) -> Result<&Quote, Declined> {
        self.within(&Limits::of(Purpose::Trade))
    }

    /// The quote of `way`, or else the best, that loses at most `max_loss` basis points.
    pub fn choose(&self, way: Option<Way>, max_loss: i64) -> Result<&Quote, Declined> {
        self.within(&Limits { way, max_loss: Some(max_loss), ..Limits::of(Purpose::Trade) })
    }

    /// Whether an exit may be worth more than it seems, because one of its assets has no current price.
    pub fn is_exit_in_doubt(&self) -> bool {
        let mut exits = self.on_this_chain().candidates(Some(Way::Exit));
        exits.any(|exit| !(exit.stale.is_empty() && exit.held.is_empty() && exit.unpriced.is_empty()))
    }

    /// The treasury's way that would normally take this trade, if it refuses for now.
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
            let max_loss = limits.on_loss(&all, &all.quotes[0]).unwrap();
            let helps = all.quotes.iter().any(|quote| quote.smaller_helps(max_loss));
            assert_eq!(json!(taken.is_none().then_some(helps)), case["smaller_helps"], "{case}");
        }
    }

    #[test]
    fn only_max_loss_lets_an_exit_forfeit_more_or_a_purchase_lose_more() {
        for (purpose, offer, max_loss) in [
            (Purpose::Sale, json!({"way": "exit", "gets": {"b": "92"}, "forfeits": {"c": "8"}}), 50),
            (Purpose::Purchase, json!({"way": "swap", "gets": {"b": "92"}}), 500),
        ] {
            let prices = json!({"a": [6, "1"], "b": [6, "1"], "c": [6, "1"]});
            let all =
                comparison(&json!({"prices": prices, "pays": ["a", "100"], "wants": "b", "offers": [offer]}));
            let loose = Limits { max_impact: Some(9_000), has_minimum: true, ..Limits::of(purpose) };
            let expected = Declined::PoorPrice { loss: 800, max_loss };
            assert_eq!(all.within(&loose).unwrap_err().to_string(), expected.to_string());
        }
    }

    #[test]
    fn a_limit_on_impact_does_not_turn_a_payments_mint_into_a_poorer_swap() {
        let all = comparison(&json!({
            "prices": {"a": [6, "1"], "b": [6, "1"]}, "pays": ["a", "100"], "wants": "b",
            "offers": [{"way": "mint", "gets": {"b": "98"}}, {"way": "swap", "gets": {"b": "96"}}],
        }));
        let limits = Limits { max_impact: Some(100), ..Limits::of(Purpose::Payment) };
        assert!(matches!(all.within(&limits), Err(Declined::PoorPrice { loss: 200, max_loss: 100 })));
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
            purpose: if case["exit"].is_null() { Purpose::Purchase } else { Purpose::Sale },
            way: way(&case["way"]),
            max_loss: field(case, "max_loss"),
            max_impact: field(case, "max_impact"),
            min_out: field(case, "min_out"),
            has_minimum: case["has_minimum"] == true,
        };
        match all.within(&limits) {
            Ok(quote) => {
                let own = limits.min_out.unwrap_or(quote.floors(slippage)[0].least);
                format!("{} {}", quote.offer.way, own.max(limits.order_floor(&all, quote)))
            }
            Err(Declined::PoorPrice { max_loss, .. }) => format!("loss above {max_loss}"),
            Err(Declined::Impact { max_impact, .. }) => format!("impact above {max_impact}"),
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
