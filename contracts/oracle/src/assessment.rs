//! The result of evaluating a price source.

use cosmwasm_std::Decimal;
use mars_access::AccessError;
use mars_types::oracle::{ActionKind, Held, Leg, Market};
use mars_types::{Asset, Price};

use crate::error::ContractError;

/// The best known price and its failed checks. The intended action determines which failures matter.
#[derive(Default)]
pub struct Assessment {
    pub price: Option<Price>,
    /// The price before the speed limit is applied, if the source includes feeders.
    pub reported: Option<Price>,
    /// The speed limit's anchor, if the source includes feeders.
    pub anchor: Option<Decimal>,
    /// A pool's median at the anchor of its quote asset, while that asset is falling.
    pub pool_anchor: Option<Decimal>,
    pub failures: Vec<ContractError>,
    pub path: Vec<Leg>,
    /// Market data, present only if the source includes a pool.
    pub market: Option<Market>,
    /// Whether feeders resumed in this block after an outage, in which case pool prices are still stale.
    pub resumed: bool,
}

impl Assessment {
    pub fn of(price: Price) -> Self {
        Self { price: Some(price), ..Self::default() }
    }

    pub fn failed(failure: ContractError) -> Self {
        Self { failures: vec![failure], ..Self::default() }
    }

    /// Callers see only the first failure, and a pause must reset the treasury's recovery timers.
    pub fn with_pause_first(mut self) -> Self {
        let is_pause = |failure: &_| matches!(failure, ContractError::Access(AccessError::Paused { .. }));
        if let Some(at) = self.failures.iter().position(is_pause) {
            let pause = self.failures.remove(at);
            self.failures.insert(0, pause);
        }
        self
    }

    /// Returns the price before rate limiting.
    pub fn raw_price(&self) -> Option<Price> {
        self.reported.or(self.price)
    }

    /// The direction in which the speed limit changes the median, if it does.
    pub fn held(&self) -> Option<Held> {
        let (limited, reported) = (self.price?.median, self.reported?.median);
        (limited != reported).then_some(if limited > reported { Held::Up } else { Held::Down })
    }

    /// The anchor, while it is above the median. Reports can lower the median by 10% within a transaction,
    /// but the anchor only over time, so it sets the floor for whatever the treasury pays out.
    pub fn lagging_anchor(&self) -> Option<Decimal> {
        let median = self.price?.median;
        self.anchor.max(self.pool_anchor).filter(|anchor| *anchor > median)
    }

    /// Returns the price, or the first failed check that makes it unusable for `action`.
    pub fn price_for(mut self, action: ActionKind, asset: &Asset) -> Result<Price, ContractError> {
        if let Some(at) = self.failures.iter().position(|failure| failure.rules_out(action)) {
            return Err(self.failures.swap_remove(at));
        }
        if let Some(price) = self.price {
            return Ok(price);
        }
        let unknown = || ContractError::NotListed { asset: asset.clone() };
        Err(self.failures.into_iter().next().unwrap_or_else(unknown))
    }

    /// Prepends `source` to the price path.
    pub fn leg(self, asset: &Asset, source: &str) -> Self {
        let Some(Price { band, .. }) = self.price else {
            return self;
        };
        let leg = Leg { asset: asset.clone(), source: source.into(), pool: None, band };
        let path = std::iter::once(leg).chain(self.path).collect();
        Self { path, ..self }
    }
}
