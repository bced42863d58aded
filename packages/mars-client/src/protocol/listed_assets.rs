//! The assets that the protocol lists on the chain, of which a network file may lack some.

use std::collections::{BTreeMap, BTreeSet};

use cosmrs::proto::cosmos::bank::v1beta1::{QueryDenomMetadataRequest, QueryDenomMetadataResponse};
use cw20::{Cw20QueryMsg, TokenInfoResponse};
use futures_util::try_join;
use mars_types::swap::{Native, NativesResponse, PoolResponse};
use mars_types::{AssetUnchecked, swap};

use crate::chain::{Chain, together};
use crate::network::Asset;
use crate::protocol::list::PAGE;
use crate::protocol::pools;
use crate::{Error, Mars, Result};

/// Units that clients print, but that are not assets.
const RESERVED: [&str; 2] = ["LP", "USD"];
const LP_DECIMALS: u8 = 6;

/// An asset with the symbol that the chain gives it, which its issuer may have chosen.
struct Listing {
    id: AssetUnchecked,
    symbol: Option<String>,
    decimals: u8,
}

/// Queries the assets of the treasury, the coins of Mars Swap and its LP tokens, except those in the network file.
/// An asset whose symbol could be mistaken for another's is [unnamed](Asset::unnamed).
pub async fn missing(mars: &Mars) -> Result<Vec<Asset>> {
    with_pools(mars, mars.swap().all_pools()).await
}

/// Like [`missing`], with only the LP tokens of [`pools::shown`].
pub async fn bounded(mars: &Mars) -> Result<Vec<Asset>> {
    with_pools(mars, pools::shown(mars, None)).await
}

/// The LP token with a unit like `MLP-7`, `umlp-7` or `cw20:ADDRESS`, if its pool exists.
pub async fn lp_token(mars: &Mars, unit: &str) -> Result<Option<Asset>> {
    let Ok(swap) = mars.network().contract("swap") else { return Ok(None) };
    let found = match unit.strip_prefix("cw20:") {
        Some(token) => pools::of_lp_token(mars.chain(), &swap.address, token).await?,
        None => pools::of_lp_unit(mars.chain(), &swap.address, unit).await?,
    };
    Ok(found.map(|pool| Listing::of_pool(pool).as_claimed()))
}

/// Whether an asset has the symbol of an LP token. [`missing`] gives no other token that of an existing pool.
pub fn is_lp_token(asset: &Asset) -> bool {
    asset.cw20_address().is_some()
        && asset.symbol.strip_prefix("MLP-").is_some_and(|id| id.parse::<u32>().is_ok())
}

/// `pools` is awaited only if the network has a swap contract.
async fn with_pools(
    mars: &Mars,
    pools: impl Future<Output = Result<Vec<PoolResponse>>>,
) -> Result<Vec<Asset>> {
    let of_treasury =
        async { Ok(if mars.has("treasury") { mars.treasury().assets().await?.assets } else { vec![] }) };
    let of_swap = async {
        let Ok(swap) = mars.network().contract("swap") else { return Ok((vec![], vec![])) };
        let after = |last: Option<&Native>| swap::QueryMsg::Natives {
            start_after: last.map(|last| last.denom.clone()),
            limit: PAGE,
        };
        try_join!(mars.chain().list(&swap.address, after, |page: NativesResponse| page.natives), pools)
    };
    let (backing, (natives, pools)) = try_join!(of_treasury, of_swap)?;
    let backing = backing.into_iter().map(|entry| (entry.asset.into(), entry.decimals));
    let natives = natives.into_iter().map(|it| (AssetUnchecked::Native(it.denom), it.decimals));
    let listings = backing.chain(natives).map(|(id, decimals)| Listing { id, symbol: None, decimals });
    let listings = listings.chain(pools.into_iter().map(Listing::of_pool));
    let mut new: Vec<Listing> = Vec::new();
    for listing in listings {
        let in_file = mars.network().assets.iter().any(|asset| AssetUnchecked::from(asset) == listing.id);
        if !in_file && new.iter().all(|other| other.id != listing.id) {
            new.push(listing);
        }
    }
    let with_symbol = |listing: Listing| async move {
        match listing.symbol {
            Some(_) => Ok::<_, Error>(listing),
            None => Ok(Listing { symbol: symbol(mars.chain(), &listing).await?, ..listing }),
        }
    };
    let new = together(new.into_iter().map(with_symbol)).await?;
    Ok(named(&new, &mars.network().assets))
}

/// The symbol of a token's contract or of a coin's metadata. Without metadata, `uatom` with 6 decimals is ATOM.
async fn symbol(chain: &Chain, listing: &Listing) -> Result<Option<String>> {
    let (answer, by_convention) = match &listing.id {
        AssetUnchecked::Cw20(address) => {
            let info = chain.smart::<TokenInfoResponse>(address, &Cw20QueryMsg::TokenInfo {}).await;
            (info.map(|info| info.symbol), None)
        }
        AssetUnchecked::Native(denom) => {
            let request = QueryDenomMetadataRequest { denom: denom.clone() };
            let answer: Result<QueryDenomMetadataResponse> =
                chain.query("/cosmos.bank.v1beta1.Query/DenomMetadata", &request).await;
            let micro = denom.strip_prefix('u').filter(|rest| listing.decimals == 6 && rest.len() >= 3);
            (answer.map(|answer| answer.metadata.unwrap_or_default().symbol), micro.map(str::to_uppercase))
        }
    };
    match answer {
        // IBC describes a coin by its base unit, as in UATOM, which would be off by a million.
        Ok(_) if matches!(&listing.id, AssetUnchecked::Native(denom) if denom.starts_with("ibc/")) => {
            Ok(None)
        }
        Ok(symbol) if !symbol.is_empty() => Ok(Some(symbol)),
        Err(error @ Error::Unreachable { .. }) => Err(error),
        _ => Ok(by_convention),
    }
}

/// Gives each listing its symbol, unless one of its units would then look like a unit of another asset.
fn named(listings: &[Listing], known: &[Asset]) -> Vec<Asset> {
    let claimed: Vec<Asset> = listings.iter().map(Listing::as_claimed).collect();
    let mut users: BTreeMap<String, usize> = RESERVED.iter().map(|unit| (shape(unit), 1)).collect();
    for shape in known.iter().chain(&claimed).flat_map(shapes) {
        *users.entry(shape).or_default() += 1;
    }
    let checked = claimed.into_iter().map(|asset| {
        match shapes(&asset).iter().all(|shape| users.get(shape) == Some(&1)) {
            true => asset,
            false => Asset::unnamed(&(&asset).into()),
        }
    });
    // A denom such as `uusdm` must not make that unit of a known asset ambiguous.
    checked.filter(|asset| known.iter().flat_map(Asset::units).all(|(unit, _)| unit != asset.base)).collect()
}

impl Listing {
    fn of_pool(PoolResponse { pool, lp_token, .. }: PoolResponse) -> Self {
        Self {
            id: AssetUnchecked::Cw20(lp_token.into()),
            symbol: Some(format!("MLP-{pool}")),
            decimals: LP_DECIMALS,
        }
    }

    fn as_claimed(&self) -> Asset {
        let is_plain = |symbol: &&str| {
            (2..=12).contains(&symbol.len())
                && symbol.starts_with(|c: char| c.is_ascii_alphabetic())
                && symbol.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '.' | '-'))
        };
        match (&self.id, self.symbol.as_deref().filter(is_plain)) {
            (AssetUnchecked::Native(denom), Some(symbol)) if !denom.eq_ignore_ascii_case(symbol) => {
                Asset::native(denom, symbol, self.decimals.into())
            }
            (AssetUnchecked::Cw20(address), Some(symbol)) => {
                Asset::cw20(address, symbol, self.decimals.into())
            }
            (id, _) => Asset::unnamed(id),
        }
    }
}

/// Whether a reader could take `unit` for a unit of one of these assets.
pub fn resembles(unit: &str, assets: &[Asset]) -> bool {
    assets.iter().any(|asset| shapes(asset).contains(&shape(unit)))
}

fn shapes(asset: &Asset) -> BTreeSet<String> {
    asset.units().map(|(unit, _)| shape(unit)).collect()
}

/// Normalizes a unit's case, punctuation and lookalike characters.
fn shape(unit: &str) -> String {
    let letters = unit.chars().filter(char::is_ascii_alphanumeric).map(|c| match c.to_ascii_lowercase() {
        '0' => 'o',
        '1' | 'i' => 'l',
        '5' => 's',
        '8' => 'b',
        c => c,
    });
    letters.collect::<String>().replace("rn", "m")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn symbols(coins: &[(&str, &str)]) -> Vec<String> {
        let listing = |(denom, symbol): &(&str, &str)| Listing {
            id: AssetUnchecked::native(*denom),
            symbol: Some(symbol.to_string()),
            decimals: 6,
        };
        let known = [Asset::native("uusdc", "USDC", 6), Asset::cw20("mars1usdm", "USDM", 6)];
        named(&coins.iter().map(listing).collect::<Vec<_>>(), &known)
            .into_iter()
            .map(|asset| asset.symbol)
            .collect()
    }

    #[test]
    fn no_asset_poses_as_another() {
        assert_eq!(symbols(&[("uusdt", "USDT"), ("coin", "USDC.e")]), ["USDT", "USDC.e"]);
        for symbol in [
            "USDC",
            "Usdc",
            "U5DC",
            "USD-C",
            "usdrn",
            "uusdm",
            "USD\u{421}",
            "000USDC",
            "USD",
            "A\nB",
            "",
            "COIN",
        ] {
            assert_eq!(symbols(&[("coin", symbol)]), ["native:coin"], "{symbol}");
        }
        assert_eq!(symbols(&[("one", "DAI"), ("two", "DAl")]), ["native:one", "native:two"]);
        assert!(symbols(&[("uusdm", "OTHER"), ("cw20:mars1usdm", "MORE")]).is_empty());
    }
}
