//! A price together with its problems.

use mars_types::oracle::{ActionKind, Leg, Market};
use mars_types::{Asset, Price};

use crate::error::ContractError;

/// The best known price, and everything that is wrong with it. The purpose determines which problems matter.
#[derive(Default)]
pub struct Assessment {
    pub price: Option<Price>,
    /// The price without the speed limit, if feeders take part in it.
    pub reported: Option<Price>,
    pub failures: Vec<ContractError>,
    pub path: Vec<Leg>,
    /// Only set for pool prices.
    pub market: Option<Market>,
    /// Whether feeders resumed in this block after a gap. Prices of pools are then from before the gap.
    pub resumed: bool,
}

impl Assessment {
    pub fn of(price: Price) -> Self {
        Self { price: Some(price), ..Self::default() }
    }

    pub fn failed(failure: ContractError) -> Self {
        Self { failures: vec![failure], ..Self::default() }
    }

    /// The price without the speed limit.
    pub fn unlimited(&self) -> Option<Price> {
        self.reported.or(self.price)
    }

    /// The price, unless one of its problems rules out `action`.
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

    /// Adds `source` to the chain of sources behind the price.
    pub fn leg(self, asset: &Asset, source: &str) -> Self {
        let Some(Price { band, .. }) = self.price else {
            return self;
        };
        let leg = Leg { asset: asset.clone(), source: source.into(), pool: None, band };
        let path = std::iter::once(leg).chain(self.path).collect();
        Self { path, ..self }
    }
}
