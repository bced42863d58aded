//! The limits on a trade's price, and the choice of a way within them.

use cosmwasm_std::{Decimal, Uint128};
use mars_types::{Refusal, RefusalCode};

use super::{Comparison, Quote, Unavailable, Way};

/// The loss beyond which a trade gets a warning, in basis points.
pub const WARN_LOSS: i64 = 100;
/// The loss beyond which a trade needs the user's consent, in basis points. [`Comparison::loss_limit`] can be lower.
pub const MAX_LOSS: i64 = 500;
/// The default limit on the loss of an exit that forfeits assets, in basis points.
const MAX_FORFEIT: i64 = 50;
/// The most that a gateway swap may slip if the client chose it in place of the treasury's way.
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
    /// Set if the user has named the least amount to receive, which replaces the default limit on a sale's swap.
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
        Self { purpose, way: None, max_loss: None, max_impact: None, has_minimum: false }
    }

    /// The least that a gateway order must demand, however loose the user's minimum or slippage is. Those may have
    /// been meant for the treasury, whose price no other trader can move.
    pub fn order_floor(&self, all: &Comparison, quote: &Quote) -> Uint128 {
        let floors = self.is_unasked_swap(all, quote).then(|| quote.floors(MAX_UNASKED_SLIPPAGE));
        floors.into_iter().flatten().map(|floor| floor.least).sum()
    }

    /// Whether the quote is a swap that stands in for a mint, for a declined way, or for an exit in doubt.
    fn is_unasked_swap(&self, all: &Comparison, quote: &Quote) -> bool {
        let is_second = all.candidates(None).next().is_some_and(|best| best.offer.way != Way::Swap);
        quote.offer.way == Way::Swap
            && self.way.is_none()
            && (self.purpose == Purpose::Purchase || is_second || all.is_exit_in_doubt())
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
        match (self.purpose, quote.offer.way) {
            (Purpose::Sale | Purpose::Payment, _) if self.is_unasked_swap(all, quote) => {
                Some(default.min(named))
            }
            (Purpose::Sale | Purpose::Payment, Way::Swap) => {
                (!self.has_minimum).then_some(default.max(named))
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

impl Comparison {
    /// The best quote that passes its limits. If none does, the error is about the best.
    pub fn within(&self, limits: &Limits) -> Result<&Quote, Declined> {
        let mut declined = None;
        for quote in self.candidates(limits.way) {
            match limits.check(self, quote) {
                Ok(()) => return Ok(quote),
                Err(reason) => declined = declined.or(Some(reason)),
            }
        }
        let mut asked = self.unavailable.iter().filter(|each| limits.way.is_none_or(|way| each.way == way));
        let refused = asked.find_map(|each| Some(Declined::Refused(Box::new(each.refusal.clone()?))));
        Err(declined.or(refused).unwrap_or(Declined::NoWay))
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

    /// A trade's default limit on the loss of the first quote. It is 1% for a swap while the treasury refuses, because
    /// waiting is cheaper, and while [the exit is in doubt](Self::is_exit_in_doubt).
    pub fn loss_limit(&self) -> i64 {
        self.quotes
            .first()
            .and_then(|best| Limits::of(Purpose::Trade).on_loss(self, best))
            .unwrap_or(MAX_LOSS)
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
    fn loose_limits_do_not_turn_a_declined_exit_into_a_poor_swap() {
        let all = comparison(&json!({
            "prices": {"a": [6, "1"], "b": [6, "1"], "c": [6, "1"]}, "pays": ["a", "100"], "wants": "b",
            "offers": [{"way": "exit", "gets": {"b": "99"}, "forfeits": {"c": "1"}}, {"way": "swap", "gets": {"b": "80"}}],
        }));
        let loose = Limits { max_impact: Some(9_000), has_minimum: true, ..Limits::of(Purpose::Sale) };
        assert!(matches!(all.within(&loose), Err(Declined::PoorPrice { loss: 100, max_loss: 50 })));
        assert_eq!(all.within(&Limits { way: Some(Way::Swap), ..loose }).unwrap().loss(), 2_000);
    }

    #[test]
    fn loose_limits_do_not_lift_the_limit_of_a_swap_while_the_exit_is_in_doubt() {
        let all = comparison(&json!({
            "prices": {"a": [6, "1"], "b": [6, "1"]}, "pays": ["a", "100"], "wants": "b",
            "offers": [{"way": "exit", "gets": {"b": "92"}, "forfeits": {"c": "8"}}, {"way": "swap", "gets": {"b": "96"}}],
        }));
        let loose = Limits { max_impact: Some(500), has_minimum: true, ..Limits::of(Purpose::Sale) };
        assert!(matches!(all.within(&loose), Err(Declined::PoorPrice { loss: 400, max_loss: 100 })));
    }

    /// Only `marsd` has limits on price impact.
    #[test]
    fn a_limit_on_impact_allows_only_as_much_loss_as_it_names() {
        let all = comparison(&json!({
            "prices": {"usdm": [6, "1"], "usdc": [6, "1"]}, "pays": ["usdm", "100"], "wants": "usdc",
            "offers": [{"way": "swap", "gets": {"usdc": "80"}, "impact": 600}],
        }));
        for (max_impact, max_loss, has_minimum, expected) in [
            (None, None, false, "Err(Impact { impact: 600, max_impact: 500 })"),
            (None, None, true, "Err(Impact { impact: 600, max_impact: 500 })"),
            (Some(700), None, false, "Err(PoorPrice { loss: 2000, max_loss: 700 })"),
            (Some(700), None, true, "Ok(2000)"),
            (Some(2_000), None, false, "Ok(2000)"),
            (None, Some(2_000), false, "Ok(2000)"),
            (Some(599), Some(2_000), false, "Err(Impact { impact: 600, max_impact: 599 })"),
            (Some(9_000), Some(1_999), true, "Err(PoorPrice { loss: 2000, max_loss: 1999 })"),
        ] {
            let limits = Limits { max_impact, max_loss, has_minimum, ..Limits::of(Purpose::Sale) };
            assert_eq!(format!("{:?}", all.within(&limits).map(Quote::loss)), expected, "{limits:?}");
        }
    }
}
