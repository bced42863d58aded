//! Appraises offers at the oracle's prices, and ranks them. Every [`Quote`] is made here.

use std::cmp::Reverse;

use cosmwasm_std::{Decimal, Uint128};
use mars_types::treasury::AssetFloor;
use mars_types::{Asset, AssetAmount, Bps};
use serde::Serialize;

use super::{Coverage, Deal, Offer, WARN_LOSS, Way, floors};
use crate::protocol::value::{Prices, Status};
use crate::trade::warnings::is_undercovered;

/// In basis points.
pub(super) const TOTAL_LOSS: i64 = 10_000;

/// What a user should know before taking a quote.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Warning {
    /// It loses more than [`WARN_LOSS`].
    Loss,
    /// An asset has no price, so the loss is unknown.
    Unpriced,
    /// An asset's price is late or paused.
    Stale,
    /// The contracts' price of an asset trails its reports.
    Held,
    /// An exit loses, and includes no XMS for the shortfall.
    XmsWithheld,
    /// It mints while the treasury's assets do not cover USDM, or may not.
    Uncovered,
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
    /// The received or forfeited assets that have no price.
    pub unpriced: Vec<Asset>,
    /// The assets, on either side, whose price is late or paused.
    pub stale: Vec<Asset>,
    /// The assets whose price the speed limit holds back.
    pub held: Vec<Asset>,
    /// The assets whose price the oracle assumes instead of measuring it. A pause makes them `stale` too.
    pub fixed: Vec<Asset>,
    /// The basis points lost against the oracle's prices, with fees. Negative for a gain.
    pub distance: Option<i64>,
    /// The further basis points lost if the `stale` assets other than the wanted one are worth nothing.
    pub at_risk: i64,
    /// Set for an exit whose largest part is not the wanted asset. It is never the best.
    pub other_assets: bool,
    /// For a swap that beats the treasury: by how many base units of the wanted asset, rounded down.
    pub lead: Option<Uint128>,
    loss: i64,
    pub warnings: Vec<Warning>,
}

impl Quote {
    fn of(prices: &Prices, pays: &AssetAmount, wanted: &Asset, offer: Offer) -> Self {
        let total = |amounts: &[AssetAmount]| {
            amounts.iter().filter_map(|each| prices.value(each)).reduce(Uint128::saturating_add)
        };
        let (pays_value, gets_value) = (prices.value(pays), total(&offer.gets));
        let distance = pays_value.zip(gets_value).and_then(|(paid, got)| distance(paid, got));
        let with = |is_so: &dyn Fn(&Asset) -> bool| -> Vec<Asset> {
            [&pays.asset].into_iter().chain(offer.assets()).filter(|asset| is_so(asset)).cloned().collect()
        };
        let stale = with(&|asset| prices.status(asset).is_outdated());
        let mut unwanted = offer.gets.clone();
        unwanted.retain(|each| each.asset != *wanted && stale.contains(&each.asset));
        let amount = offer.amount_of(wanted);
        let own = prices.value(&AssetAmount { asset: wanted.clone(), amount }).unwrap_or_default();
        let mut quote = Self {
            pays: pays.clone(),
            pays_value,
            gets_value,
            unpriced: offer.assets().filter(|asset| prices.get(asset).is_none()).cloned().collect(),
            // Without a price, the part of a basket that is delivered may be worth nothing.
            distance: distance.or((!offer.forfeits.is_empty()).then_some(TOTAL_LOSS)),
            at_risk: total(&unwanted).zip(pays_value).and_then(|(part, paid)| share(part, paid)).unwrap_or(0),
            stale,
            held: with(&|asset| prices.status(asset) == Status::Held),
            fixed: with(&|asset| prices.is_fixed(asset)),
            other_assets: amount.is_zero() || offer.gets.iter().any(|each| prices.value(each) > Some(own)),
            lead: None,
            loss: 0,
            warnings: vec![],
            offer,
        };
        quote.assess();
        quote
    }

    /// Derives the loss and the warnings from the other fields.
    fn assess(&mut self) {
        let Offer { impact, forfeits, coverage, lacks_xms, .. } = &self.offer;
        self.loss = self.distance.max(impact.filter(|_| self.lead.is_none())).unwrap_or(0).max(0);
        let (loses, held) = (self.loss > WARN_LOSS, !self.held.is_empty());
        let unpriced = self.pays_value.is_none() || !self.unpriced.is_empty();
        let has_other_cause = unpriced || held || !forfeits.is_empty();
        let uncovered = coverage.as_ref().is_some_and(|coverage| match coverage {
            Coverage::Known(points) => is_undercovered(*points),
            Coverage::Unknown(_) => true,
        });
        let found = [
            loses.then_some(Warning::Loss),
            unpriced.then_some(Warning::Unpriced),
            (!self.stale.is_empty()).then_some(Warning::Stale),
            held.then_some(Warning::Held),
            (loses && *lacks_xms && !has_other_cause).then_some(Warning::XmsWithheld),
            uncovered.then_some(Warning::Uncovered),
        ];
        self.warnings = found.into_iter().flatten().collect();
    }

    /// The greater of the distance from the oracle and the price impact, in basis points: the oracle's price may be
    /// stale. The impact does not count against a swap that beats the treasury.
    pub fn loss(&self) -> i64 {
        self.loss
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

/// The basis points lost by paying one value for another. Negative for a gain.
pub(super) fn distance(paid: Uint128, got: Uint128) -> Option<i64> {
    let points = share(paid.abs_diff(got), paid)?;
    Some(if got > paid { points.saturating_neg() } else { points })
}

/// In basis points, rounded down.
fn share(part: Uint128, whole: Uint128) -> Option<i64> {
    i64::try_from(part.checked_multiply_ratio(Bps::ONE.u128(), whole).ok()?.u128()).ok()
}

impl Deal {
    /// Appraises it at these prices.
    pub fn at(self, prices: &Prices) -> Quote {
        let wanted = self.offer.gets.first().unwrap_or(&self.pays).asset.clone();
        Quote::of(prices, &self.pays, &wanted, self.offer)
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
        // Without a price, beating the delivered part of a basket proves nothing.
        && (best.gets_value.is_some() || next.offer.forfeits.is_empty())
    {
        let [own, other] = [&*best, &*next].map(|it| it.gets_value.unwrap_or(it.offer.amount_of(wanted)));
        let lead = best.offer.amount_of(wanted).checked_multiply_ratio(own.saturating_sub(other), own);
        best.lead = Some(lead.unwrap_or_default());
        best.assess();
    }
    quotes
}
