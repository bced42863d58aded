//! Price sources and their rules.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, Api, Decimal, Uint128};

use super::{MAX_FEEDERS, MAX_GUARDED, MAX_POOLS, MIN_FRESH};
use crate::address::checked_address;
use crate::bps::Bps;
use crate::price::is_price;
use crate::refusal::InvalidInput;

/// Source of an asset's price.
#[cw_serde]
pub enum SourceBase<T> {
    /// A fixed price set by the owner.
    Fixed { price: Decimal },
    /// The median of the prices reported by several independent feeders.
    Feeders { feeders: Vec<T>, rules: FeederRules },
    /// TWAPs from swap pools that have this asset as their base. Each is converted to USD using the quote
    /// asset's own source. The deepest pool is used, and a pool quoted in USDM only if no other qualifies.
    Twap { swap: T, pools: Vec<u32>, rules: PoolRules },
    /// Cross-checks several sources, at most one of them `Feeders`. The band spans all of them, and the price
    /// is unavailable if they disagree.
    Guarded {
        sources: Vec<SourceBase<T>>,
        /// Maximum gap between the sources' price bands, from the lowest `high` to the highest `low`: 10 to
        /// 2,000 bp.
        bound: Bps,
    },
}

pub type Source = SourceBase<Addr>;
pub type SourceUnchecked = SourceBase<String>;

/// Freshness and quorum rules for feeder reports.
#[cw_serde]
#[derive(Copy)]
pub struct FeederRules {
    /// Maximum age of a report, in seconds: 30 to 600.
    pub max_age: u64,
    /// Maximum deviation from the median of all unexpired reports: 10 to 1,000 bp.
    pub deviation: Bps,
    /// Has no effect, and can be omitted. Responses keep it, because deployed clients read it.
    #[serde(default = "default_memory")]
    pub memory: u64,
    /// Minimum number of fresh reports: from 3 to the number of feeders.
    pub min_fresh: u8,
}

fn default_memory() -> u64 {
    600
}

impl Default for FeederRules {
    fn default() -> Self {
        Self { max_age: 120, deviation: Bps(200), memory: default_memory(), min_fresh: MIN_FRESH }
    }
}

/// Requirements that a pool must meet to serve as a price source.
#[cw_serde]
#[derive(Copy)]
pub struct PoolRules {
    /// Minimum pool depth (the value of its fair quote reserve), in µUSD: 10,000 to 10,000,000 USD.
    pub min_depth: Uint128,
    /// Minimum pool age, in seconds since it first received liquidity: 1,800 to 86,400.
    pub min_age: u64,
}

impl Default for PoolRules {
    fn default() -> Self {
        Self { min_depth: Uint128::new(50_000_000_000), min_age: 1_800 }
    }
}

impl PoolRules {
    fn check(&self, pools: &[u32]) -> Result<(), InvalidInput> {
        InvalidInput::unless_within("pools", pools.len(), 1, MAX_POOLS)?;
        if let Some(duplicate) =
            pools.iter().enumerate().find(|(index, pool)| pools.iter().take(*index).any(|p| p == *pool))
        {
            return Err(InvalidInput::new("pool", duplicate.1, "once"));
        }
        let (min, max) = (Uint128::new(10_000_000_000), Uint128::new(10_000_000_000_000));
        InvalidInput::unless_within("min_depth", self.min_depth, min, max)?;
        InvalidInput::unless_within("min_age", self.min_age, 1_800, 86_400)
    }
}

impl Source {
    /// Returns the underlying sources of a `Guarded` source, or just `self` for any other variant.
    pub fn parts(&self) -> &[Self] {
        match self {
            Self::Guarded { sources, .. } => sources,
            source => std::slice::from_ref(source),
        }
    }

    /// Returns the feeder addresses and reporting rules, if this source uses feeders.
    pub fn feeders(&self) -> Option<(&[Addr], &FeederRules)> {
        self.parts().iter().find_map(|source| match source {
            Self::Feeders { feeders, rules } => Some((feeders.as_slice(), rules)),
            _ => None,
        })
    }

    /// Whether the source includes a pool TWAP.
    pub fn is_pooled(&self) -> bool {
        self.parts().iter().any(|source| matches!(source, Self::Twap { .. }))
    }

    /// Whether the source includes a fixed price.
    pub fn is_fixed(&self) -> bool {
        self.parts().iter().any(|source| matches!(source, Self::Fixed { .. }))
    }
}

impl SourceUnchecked {
    pub fn check(&self, api: &dyn Api) -> Result<Source, InvalidInput> {
        match self {
            Self::Fixed { price } if is_price(*price) => Ok(Source::Fixed { price: *price }),
            Self::Fixed { price } => Err(InvalidInput::new("fixed price", price, "at least 10^-12")),
            Self::Feeders { feeders, rules } => {
                rules.check(feeders.len())?;
                let mut checked: Vec<Addr> = Vec::with_capacity(feeders.len());
                for feeder in feeders {
                    let addr = checked_address(api, "feeder", feeder)?;
                    if checked.contains(&addr) {
                        return Err(InvalidInput::new("feeder", feeder, "once"));
                    }
                    checked.push(addr);
                }
                Ok(Source::Feeders { feeders: checked, rules: *rules })
            }
            Self::Twap { swap, pools, rules } => {
                rules.check(pools)?;
                let swap = checked_address(api, "swap", swap)?;
                Ok(Source::Twap { swap, pools: pools.clone(), rules: *rules })
            }
            Self::Guarded { sources, bound } => {
                InvalidInput::unless_within("sources", sources.len(), 2, MAX_GUARDED)?;
                InvalidInput::unless_within("bound", *bound, Bps(10), Bps(2_000))?;
                let mut checked = Vec::with_capacity(sources.len());
                for source in sources {
                    if matches!(source, Self::Guarded { .. }) {
                        return Err(InvalidInput::new("source", "guarded", "a source that is not guarded"));
                    }
                    let uses_feeders = |source: &Source| matches!(source, Source::Feeders { .. });
                    let source = source.check(api)?;
                    if uses_feeders(&source) && checked.iter().any(uses_feeders) {
                        return Err(InvalidInput::new("feeders", "twice", "once"));
                    }
                    checked.push(source);
                }
                Ok(Source::Guarded { sources: checked, bound: *bound })
            }
        }
    }
}

impl From<Source> for SourceUnchecked {
    fn from(source: Source) -> Self {
        match source {
            Source::Fixed { price } => Self::Fixed { price },
            Source::Feeders { feeders, rules } => {
                Self::Feeders { feeders: feeders.into_iter().map(Addr::into_string).collect(), rules }
            }
            Source::Twap { swap, pools, rules } => Self::Twap { swap: swap.into_string(), pools, rules },
            Source::Guarded { sources, bound } => {
                Self::Guarded { sources: sources.into_iter().map(Into::into).collect(), bound }
            }
        }
    }
}

impl FeederRules {
    fn check(&self, feeders: usize) -> Result<(), InvalidInput> {
        InvalidInput::unless_within("max_age", self.max_age, 30, 600)?;
        InvalidInput::unless_within("deviation", self.deviation, Bps(10), Bps(1_000))?;
        InvalidInput::unless_within("feeders", feeders, usize::from(MIN_FRESH), MAX_FEEDERS)?;
        InvalidInput::unless_within("min_fresh", usize::from(self.min_fresh), usize::from(MIN_FRESH), feeders)
    }
}
