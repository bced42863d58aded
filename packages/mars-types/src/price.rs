use cosmwasm_schema::cw_serde;
use cosmwasm_std::Decimal;

/// A price range, in USD per whole token with 18 decimals, where `low` ≤ `high`. The protocol values deposits
/// at `low` and payouts at `high`.
#[cw_serde]
#[derive(Copy)]
pub struct PriceBand {
    pub low: Decimal,
    pub high: Decimal,
}

impl PriceBand {
    /// Creates a zero-width band at `price`.
    pub fn exact(price: Decimal) -> Self {
        Self { low: price, high: price }
    }

    /// The low price as an 18-decimal fixed-point integer.
    pub fn low18(&self) -> u128 {
        self.low.atomics().u128()
    }

    /// The high price as an 18-decimal fixed-point integer.
    pub fn high18(&self) -> u128 {
        self.high.atomics().u128()
    }
}

/// An oracle price: its low-to-high band, median and age.
#[cw_serde]
#[derive(Copy)]
pub struct Price {
    pub band: PriceBand,
    /// Median price, in USD per whole token. Used for display, for the stablecoin peg check and to value
    /// exits.
    pub median: Decimal,
    /// Age in seconds of the oldest source used.
    pub age: u64,
}

impl Price {
    /// Merges two prices, taking the band that spans both, the midpoint of their medians and the greater age.
    pub fn joined(&self, other: &Self) -> Self {
        let (low, high) = (self.median.min(other.median), self.median.max(other.median));
        let midpoint = low.atomics().u128().midpoint(high.atomics().u128());
        Self {
            band: PriceBand {
                low: self.band.low.min(other.band.low),
                high: self.band.high.max(other.band.high),
            },
            median: Decimal::new(midpoint.into()),
            age: self.age.max(other.age),
        }
    }

    /// Raises the median and the high end of the band to `floor`, if there is one.
    pub fn at_least(self, floor: Option<Decimal>) -> Self {
        let floor = floor.unwrap_or_default();
        let band = PriceBand { high: self.band.high.max(floor), ..self.band };
        Self { band, median: self.median.max(floor), ..self }
    }
}

/// Whether `price` is at least the minimum valid price of 10^-12 USD.
pub fn is_price(price: Decimal) -> bool {
    price.atomics().u128() >= mars_math::MIN_PRICE
}
