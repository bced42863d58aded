//! Values the ways to trade at the oracle's prices, and ranks them.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use cosmwasm_std::{Decimal, Uint128};
use mars_types::oracle::{self, ActionKind, InspectResponse};
use mars_types::swap::Hop;
use mars_types::treasury::{self, AssetFloor, AssetsResponse};
use mars_types::{Asset, AssetAmount, AssetUnchecked, Bps};
use serde::Serialize;

use super::{Shortfall, Way, floors, token};
use crate::chain::Chain;
use crate::network::Network;
use crate::{Error, Result};

const USDM_DECIMALS: u8 = 6;

/// Dollar prices of assets.
#[derive(Debug, Clone, Default)]
pub struct Prices {
    /// The decimals, and the price of a whole token.
    last: BTreeMap<Asset, (u8, Decimal)>,
    /// Assets whose price the oracle rejects for minting, for example because it is old or paused.
    stale: BTreeSet<Asset>,
}

impl Prices {
    /// The oracle's last prices, even if they are too old for minting. USDM counts as $1.
    pub async fn query(chain: &Chain, network: &Network, assets: &[Asset]) -> Result<Self> {
        let (mut prices, usdm) = (Self::default(), token(network, "usdm")?);
        let others: BTreeSet<&Asset> = assets.iter().filter(|asset| **asset != usdm).collect();
        for asset in others {
            let query = oracle::QueryMsg::Inspect { asset: asset.clone().into() };
            let InspectResponse { price, verdicts, .. } =
                match chain.smart(&network.contract("oracle")?.address, &query).await {
                    Err(Error::Rejected(_)) => continue,
                    response => response?,
                };
            if let Some(price) = price
                && let Some(decimals) = decimals(chain, network, asset).await?
            {
                prices.insert(asset.clone(), decimals, price.median);
                if verdicts.iter().any(|each| each.action == ActionKind::Mint && each.refusal.is_some()) {
                    prices.stale.insert(asset.clone());
                }
            }
        }
        prices.insert(usdm, USDM_DECIMALS, Decimal::one());
        Ok(prices)
    }

    /// Sets the price of a whole token.
    pub fn insert(&mut self, asset: Asset, decimals: u8, usd: Decimal) {
        self.last.insert(asset, (decimals, usd));
    }

    /// In µUSD, rounded down.
    pub fn value(&self, of: &AssetAmount) -> Option<Uint128> {
        let (decimals, usd) = self.last.get(&of.asset)?;
        let scale = 10u128.checked_pow(u32::from(*decimals).saturating_add(12))?;
        Some(of.amount.checked_multiply_ratio(usd.atomics(), scale).unwrap_or(Uint128::MAX))
    }
}

/// The treasury may have listed an asset after the network file was written.
async fn decimals(chain: &Chain, network: &Network, asset: &Asset) -> Result<Option<u8>> {
    let id = AssetUnchecked::from(asset.clone());
    if let Some(known) = network.assets.iter().find(|known| AssetUnchecked::from(*known) == id) {
        return Ok(known.decimals().try_into().ok());
    }
    let listed: AssetsResponse =
        chain.smart(&network.contract("treasury")?.address, &treasury::QueryMsg::Assets {}).await?;
    Ok(listed.assets.iter().find(|entry| entry.asset == *asset).map(|entry| entry.decimals))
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
}

impl Offer {
    /// An offer without a route or a price impact.
    pub fn new(way: Way, gets: Vec<AssetAmount>) -> Self {
        Self { way, gets, route: vec![], impact: Some(0), shortfall: None }
    }

    fn amount_of(&self, asset: &Asset) -> Uint128 {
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
    /// The basis points lost against the oracle's prices, with fees. Negative for a gain.
    pub distance: Option<i64>,
    /// The further basis points lost if the `stale` assets other than the wanted one are worth nothing.
    pub at_risk: i64,
    /// Set for an exit whose largest part is not the wanted asset. It is never the best.
    pub other_assets: bool,
    /// For a swap that beats the treasury: by how many base units of the wanted asset, rounded down.
    pub lead: Option<Uint128>,
}

impl Quote {
    fn of(prices: &Prices, pays: &AssetAmount, wanted: &Asset, offer: Offer) -> Self {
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
        let stale =
            offer.gets.iter().filter(|each| offer.way == Way::Exit && prices.stale.contains(&each.asset));
        let unwanted: Vec<AssetAmount> =
            stale.clone().filter(|each| each.asset != *wanted).cloned().collect();
        let amount = offer.amount_of(wanted);
        let own = prices.value(&AssetAmount { asset: wanted.clone(), amount }).unwrap_or_default();
        Self {
            pays: pays.clone(),
            pays_value,
            gets_value,
            unpriced: unpriced.map(|each| each.asset.clone()).collect(),
            distance,
            at_risk: total(&unwanted).and_then(points).unwrap_or(0),
            stale: stale.map(|each| each.asset.clone()).collect(),
            other_assets: amount.is_zero() || offer.gets.iter().any(|each| prices.value(each) > Some(own)),
            lead: None,
            offer,
        }
    }

    /// The greater of the distance from the oracle, with what is at risk, and the price impact, in basis points: the
    /// oracle's price may be stale. The impact does not count against a swap that beats the treasury.
    pub fn loss(&self) -> i64 {
        let distance = self.distance.map(|distance| distance.saturating_add(self.at_risk));
        distance.max(self.offer.impact.filter(|_| self.lead.is_none())).unwrap_or(0).max(0)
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
    }
    quotes
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::trade::Comparison;
    use crate::vectors::{cases, field};

    #[test]
    fn shared_vectors() {
        let amount = |(denom, amount)| AssetAmount { asset: Asset::Native(denom), amount };
        for case in cases("ways", "choices") {
            let mut prices = Prices::default();
            for (denom, (decimals, usd)) in field::<BTreeMap<String, _>>(&case, "prices") {
                prices.insert(Asset::Native(denom), decimals, usd);
            }
            prices.stale =
                field::<Option<Vec<_>>>(&case, "stale").into_iter().flatten().map(Asset::Native).collect();
            let offers = case["offers"].as_array().unwrap().iter().map(|offer| {
                let ways = [Way::Mint, Way::Exit, Way::Redeem, Way::Swap];
                let way = ways.into_iter().find(|way| json!(way) == offer["way"]).unwrap();
                let gets = field::<BTreeMap<_, _>>(offer, "gets").into_iter().map(amount).collect();
                Offer { impact: field(offer, "impact"), ..Offer::new(way, gets) }
            });
            let wanted = Asset::Native(field(&case, "wants"));
            let quotes = rank(&prices, &amount(field(&case, "pays")), &wanted, offers.collect());
            let ranked: Vec<_> = quotes.iter().map(|it| (it.offer.way, it.gets_value, it.distance)).collect();
            assert_eq!(json!(ranked), case["ranked"], "{case}");
            assert_eq!(json!(quotes[0].lead), case["lead"], "{case}");
            let taken = Comparison { quotes, unavailable: vec![] }.best().ok().map(|quote| quote.offer.way);
            assert_eq!(json!(taken), case["takes"], "{case}");
        }
    }
}
