//! The assets that the guard watches.

use cosmwasm_std::Decimal;
use mars_client::Result;
use mars_types::oracle::{Source, SourceEntry};
use mars_types::treasury::{AssetEntry, AssetsResponse, Level};

use crate::markets::OwnPrice;
use crate::tick::Tick;
use crate::{feed, loans};

/// An asset that the treasury accepts or holds or that secures a debt, with the oracle's source of its price.
pub struct Guarded {
    pub entry: AssetEntry,
    pub oracle: Option<SourceEntry>,
    pub secures_debt: bool,
}

pub async fn query(tick: Tick<'_>) -> Result<Vec<Guarded>> {
    let sources = feed::sources(tick).await?.sources;
    let AssetsResponse { assets } = tick.treasury().assets().await?;
    // Broken loans must not blind the guard. It then assumes that every asset secures a debt.
    let collateral = loans::securing_debt(tick).await.ok();
    let guarded = |entry: AssetEntry| Guarded {
        oracle: sources.iter().find(|source| source.asset == entry.asset).cloned(),
        secures_debt: collateral.as_ref().is_none_or(|all| all.contains(&entry.asset)),
        entry,
    };
    let matters = |it: &Guarded| it.entry.listed || !it.entry.held.is_zero() || it.secures_debt;
    Ok(assets.into_iter().map(guarded).filter(matters).collect())
}

impl Guarded {
    /// None for a coin that the MarsDAO has delisted and written down, whose failure is no news.
    pub fn fixed_price(&self) -> Option<Decimal> {
        let is_at_par = |price: Decimal| self.entry.level == Level::Stable && price >= Decimal::one();
        self.oracle.as_ref()?.source.parts().iter().find_map(|part| match part {
            Source::Fixed { price } if self.entry.listed || is_at_par(*price) => Some(*price),
            _ => None,
        })
    }

    /// Whether its failure could still cost money, so that a dead IBC client calls for a pause.
    pub fn is_trusted(&self) -> bool {
        self.entry.listed || self.fixed_price().is_some() || (self.secures_debt && self.is_fed())
    }

    fn is_fed(&self) -> bool {
        self.oracle.as_ref().is_some_and(|oracle| oracle.source.feeders().is_some())
    }

    pub fn needs_own_price(&self) -> bool {
        self.entry.level != Level::Xms && (self.is_fed() || self.fixed_price().is_some())
    }

    pub fn price_among<'a>(&self, prices: &'a [OwnPrice]) -> Option<&'a OwnPrice> {
        prices.iter().find(|price| price.asset == self.entry.asset)
    }
}
