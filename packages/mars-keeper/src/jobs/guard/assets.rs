//! The assets that the guard watches.

use cosmwasm_std::Decimal;
use mars_client::Result;
use mars_types::oracle::{Source, SourceEntry};
use mars_types::treasury::{AssetEntry, AssetsResponse, Level, QueryMsg};

use crate::feed;
use crate::jobs::View;
use crate::markets::OwnPrice;

/// An asset that the treasury accepts or holds, with the oracle's source of its price.
pub struct Guarded {
    pub entry: AssetEntry,
    pub oracle: Option<SourceEntry>,
}

pub async fn query(view: View<'_>) -> Result<Vec<Guarded>> {
    let sources = feed::sources(view).await?.sources;
    let AssetsResponse { assets } = view.ask("treasury", &QueryMsg::Assets {}).await?;
    let guarded = |entry: AssetEntry| Guarded {
        oracle: sources.iter().find(|source| source.asset == entry.asset).cloned(),
        entry,
    };
    Ok(assets.into_iter().filter(|entry| entry.listed || !entry.held.is_zero()).map(guarded).collect())
}

impl Guarded {
    /// None for a coin that the MarsDAO has delisted and written down, whose failure is no news.
    pub fn fixed_price(&self) -> Option<Decimal> {
        self.oracle.as_ref()?.source.parts().iter().find_map(|part| match part {
            Source::Fixed { price } if self.entry.listed || *price >= Decimal::one() => Some(*price),
            _ => None,
        })
    }

    pub fn needs_own_price(&self) -> bool {
        let is_fed = self.oracle.as_ref().is_some_and(|oracle| oracle.source.feeders().is_some());
        self.entry.level != Level::Xms && (is_fed || self.fixed_price().is_some())
    }

    pub fn price_among<'a>(&self, prices: &'a [OwnPrice]) -> Option<&'a OwnPrice> {
        prices.iter().find(|price| price.asset == self.entry.asset)
    }
}
