//! Values the ways to trade at the oracle's prices, and ranks them.

use std::cmp::Reverse;

use cosmwasm_std::{Decimal, Uint128};
use mars_types::swap::Hop;
use mars_types::treasury::{AssetFloor, BasketReceipt};
use mars_types::{Asset, AssetAmount, Bps};
use serde::Serialize;

use super::{Shortfall, WARN_LOSS, Way, floors, token};
use crate::Result;
use crate::network::Network;
use crate::value::{Prices, Status};

/// What a user should know before taking a quote.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Warning {
    /// It loses more than [`WARN_LOSS`].
    Loss,
    /// An asset has no price, so the loss is unknown.
    Unpriced,
    /// An exit pays assets whose price is not current.
    Stale,
    /// An exit loses because the treasury's prices trail the reports.
    Held,
    /// An exit loses, and includes no XMS for the shortfall.
    XmsWithheld,
}

/// What one way pays.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct Offer {
    pub way: Way,
    pub gets: Vec<AssetAmount>,
    /// Empty in the treasury.
    pub route: Vec<Hop>,
    /// The basis points lost by moving the pools' prices, without fees. None if a pool has no price.
    pub impact: Option<i64>,
    #[serde(skip)]
    pub(super) shortfall: Option<Shortfall>,
    /// Set for an exit that pays no XMS.
    #[serde(skip)]
    pub(super) lacks_xms: bool,
}

impl Offer {
    /// An offer without a route or a price impact.
    pub fn new(way: Way, gets: Vec<AssetAmount>) -> Self {
        Self { way, gets, route: vec![], impact: Some(0), shortfall: None, lacks_xms: false }
    }

    /// What a simulated exit pays.
    pub fn exit(network: &Network, receipt: &BasketReceipt) -> Result<Self> {
        let offer = Self::new(Way::Exit, receipt.paid.clone());
        let lacks_xms = offer.amount_of(&token(network, "xms")?).is_zero();
        Ok(Self { shortfall: Shortfall::of(network, receipt)?, lacks_xms, ..offer })
    }

    pub(super) fn amount_of(&self, asset: &Asset) -> Uint128 {
        self.gets.iter().find(|each| each.asset == *asset).map_or(Uint128::zero(), |each| each.amount)
    }
}

/// An offer with its dollar values.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct Quote {
    pub pays: AssetAmount,
    #[serde(flatten)]
    pub offer: Offer,
    /// In µUSD. None without a price.
    pub pays_value: Option<Uint128>,
    /// In µUSD, of the assets that have a price. None if none has.
    pub gets_value: Option<Uint128>,
    /// The assets that `gets_value` leaves out.
    pub unpriced: Vec<Asset>,
    /// An exit's assets whose price is not current. They may have crashed since.
    pub stale: Vec<Asset>,
    /// An exit's assets whose price the speed limit holds back.
    pub held: Vec<Asset>,
    /// An exit's assets whose price the oracle assumes instead of measuring it. A pause makes them `stale` too.
    pub fixed: Vec<Asset>,
    /// The basis points lost against the oracle's prices, with fees. Negative for a gain.
    pub distance: Option<i64>,
    /// The further basis points lost if the `stale` assets other than the wanted one are worth nothing.
    pub at_risk: i64,
    /// Set for an exit whose largest part is not the wanted asset. It is never the best.
    pub other_assets: bool,
    /// For a swap that beats the treasury: by how many base units of the wanted asset, rounded down.
    pub lead: Option<Uint128>,
    pub warnings: Vec<Warning>,
}

impl Quote {
    pub(super) fn of(prices: &Prices, pays: &AssetAmount, wanted: &Asset, offer: Offer) -> Self {
        let total = |amounts: &[AssetAmount]| {
            amounts.iter().filter_map(|each| prices.value(each)).reduce(Uint128::saturating_add)
        };
        let (pays_value, gets_value) = (prices.value(pays), total(&offer.gets));
        let points = |value: Uint128| {
            let points = value.checked_multiply_ratio(Bps::ONE.u128(), pays_value?).ok()?;
            i64::try_from(points.u128()).ok()
        };
        let distance = pays_value.zip(gets_value).and_then(|(paid, got)| {
            let points = points(paid.abs_diff(got))?;
            Some(if got > paid { points.saturating_neg() } else { points })
        });
        let unpriced = offer.gets.iter().filter(|each| prices.value(each).is_none());
        let basket = offer.gets.iter().filter(|_| offer.way == Way::Exit);
        let stale = basket.clone().filter(|each| prices.status(&each.asset).is_outdated());
        let fixed = basket.clone().filter(|each| prices.is_fixed(&each.asset));
        let held = basket.filter(|each| prices.status(&each.asset) == Status::Held);
        let unwanted: Vec<AssetAmount> =
            stale.clone().filter(|each| each.asset != *wanted).cloned().collect();
        let amount = offer.amount_of(wanted);
        let own = prices.value(&AssetAmount { asset: wanted.clone(), amount }).unwrap_or_default();
        let quote = Self {
            pays: pays.clone(),
            pays_value,
            gets_value,
            unpriced: unpriced.map(|each| each.asset.clone()).collect(),
            distance,
            at_risk: total(&unwanted).and_then(points).unwrap_or(0),
            stale: stale.map(|each| each.asset.clone()).collect(),
            held: held.map(|each| each.asset.clone()).collect(),
            fixed: fixed.map(|each| each.asset.clone()).collect(),
            other_assets: amount.is_zero() || offer.gets.iter().any(|each| prices.value(each) > Some(own)),
            lead: None,
            warnings: vec![],
            offer,
        };
        Self { warnings: quote.find_warnings(), ..quote }
    }

    fn find_warnings(&self) -> Vec<Warning> {
        let loses = self.loss() > WARN_LOSS;
        let unpriced = self.pays_value.is_none() || !self.unpriced.is_empty();
        let (is_short, held) = (loses && !unpriced, !self.held.is_empty());
        let found = [
            loses.then_some(Warning::Loss),
            unpriced.then_some(Warning::Unpriced),
            (!self.stale.is_empty()).then_some(Warning::Stale),
            (is_short && held).then_some(Warning::Held),
            (is_short && !held && self.offer.lacks_xms).then_some(Warning::XmsWithheld),
        ];
        found.into_iter().flatten().collect()
    }

    /// For an exit that gives up a part of its basket: drops the warnings that blame the treasury for the loss.
    pub fn mark_partial(&mut self) {
        self.warnings.retain(|warning| !matches!(warning, Warning::Held | Warning::XmsWithheld));
    }

    /// The greater of the distance from the oracle and the price impact, in basis points: the oracle's price may be
    /// stale. The impact does not count against a swap that beats the treasury.
    pub fn loss(&self) -> i64 {
        self.distance.max(self.offer.impact.filter(|_| self.lead.is_none())).unwrap_or(0).max(0)
    }

    /// For a quote that loses more than `max_loss`: whether a smaller amount would not.
    pub fn smaller_helps(&self, max_loss: i64) -> bool {
        let distance = self.distance.unwrap_or(0);
        self.offer.impact.is_some_and(|impact| impact > 0 && distance.saturating_sub(impact) < max_loss)
    }

    /// The minimum to accept of each asset. A swap may slip only by its lead, or a front-runner could lure a trade
    /// into a pool and pay it less than the treasury.
    pub fn floors(&self, slippage: Decimal) -> Vec<AssetFloor> {
        let mut floors = floors(&self.offer.gets, self.offer.shortfall.as_ref(), slippage);
        if let (Some(lead), [floor], [gets]) = (self.lead, floors.as_mut_slice(), self.offer.gets.as_slice())
        {
            floor.least = floor.least.max(gets.amount.saturating_sub(lead));
        }
        floors
    }
}

/// Values the offers for `pays`, and puts the best first. Equal ones keep their order.
pub fn rank(prices: &Prices, pays: &AssetAmount, wanted: &Asset, offers: Vec<Offer>) -> Vec<Quote> {
    let mut quotes: Vec<Quote> =
        offers.into_iter().map(|offer| Quote::of(prices, pays, wanted, offer)).collect();
    quotes.sort_by_key(|quote| {
        (quote.other_assets, Reverse((quote.gets_value.unwrap_or_default(), quote.offer.amount_of(wanted))))
    });
    if let [best, next, ..] = quotes.as_mut_slice()
        && best.offer.way == Way::Swap
        && !next.other_assets
    {
        let [own, other] = [&*best, &*next].map(|it| it.gets_value.unwrap_or(it.offer.amount_of(wanted)));
        let lead = best.offer.amount_of(wanted).checked_multiply_ratio(own.saturating_sub(other), own);
        best.lead = Some(lead.unwrap_or_default());
        best.warnings = best.find_warnings();
    }
    quotes
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use mars_types::Refusal;
    use serde_json::json;

    use super::*;
    use crate::trade::{Comparison, Unavailable};
    use crate::vectors::{cases, field};

    #[test]
    fn shared_vectors() {
        let amount = |(denom, amount)| AssetAmount { asset: Asset::Native(denom), amount };
        for case in cases("ways", "choices") {
            let prices = Prices::of_case(&case);
            let offers = case["offers"].as_array().unwrap().iter().map(|offer| {
                let ways = [Way::Mint, Way::Exit, Way::Redeem, Way::Swap];
                let way = ways.into_iter().find(|way| json!(way) == offer["way"]).unwrap();
                let gets = field::<BTreeMap<_, _>>(offer, "gets").into_iter().map(amount).collect();
                let lacks_xms = way == Way::Exit && offer["gets"]["xms"].is_null();
                Offer { impact: field(offer, "impact"), lacks_xms, ..Offer::new(way, gets) }
            });
            let wanted = Asset::Native(field(&case, "wants"));
            let quotes = rank(&prices, &amount(field(&case, "pays")), &wanted, offers.collect());
            let ranked: Vec<_> = quotes.iter().map(|it| (it.offer.way, it.gets_value, it.distance)).collect();
            assert_eq!(json!(ranked), case["ranked"], "{case}");
            assert_eq!(json!(quotes[0].lead), case["lead"], "{case}");
            assert_eq!(json!(quotes[0].warnings), case["warnings"], "{case}");
            let refused = field::<Option<_>>(&case, "treasury").map(|code| Unavailable {
                way: Way::Mint,
                refusal: Some(Refusal::new(code, "", "", "")),
                fits: None,
            });
            let all = Comparison { quotes, unavailable: refused.into_iter().collect() };
            let taken = all.best().ok().map(|quote| quote.offer.way);
            let helps = all.quotes.iter().any(|quote| quote.smaller_helps(all.loss_limit()));
            assert_eq!(json!(taken.is_none().then_some(helps)), case["smaller_helps"], "{case}");
            assert_eq!(json!(taken), case["takes"], "{case}");
        }
    }
}
