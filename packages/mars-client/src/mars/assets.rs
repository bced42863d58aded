//! Looks up assets by their ids, and formats amounts. The chain is queried only if the network file lacks one.

use std::fmt;
use std::sync::{Mutex, OnceLock};
use std::time::Duration;

use cosmwasm_std::Uint128;
use mars_types::AssetUnchecked;
use mars_types::asset::AssetBase;

use crate::network::amount::{AmountError, amount_text, grouped};
use crate::network::{Asset, Network};
use crate::protocol::listed_assets;
use crate::{Error, Mars};

/// A slow node must not hold up a command that only wants a symbol.
const LISTING_TIMEOUT: Duration = Duration::from_secs(15);

#[derive(Debug, Default)]
pub(super) struct Listing {
    /// The assets from both the file and the chain, or the query error. Loaded when the file first lacks an asset.
    all: OnceLock<Result<Vec<Asset>, String>>,
    /// The LP tokens that the user has named, and that `all` lacks.
    named: Mutex<Vec<Asset>>,
}

impl Listing {
    /// Never asks the node for more.
    pub fn only(network: &Network) -> Self {
        Self { all: Ok(network.assets.clone()).into(), named: Mutex::default() }
    }
}

async fn within_timeout<T>(query: impl Future<Output = Result<T, Error>>) -> Result<T, String> {
    let found = tokio::time::timeout(LISTING_TIMEOUT, Box::pin(query)).await;
    found.map_err(|_| "the node is too slow")?.map_err(|error| error.to_string())
}

/// Blocks, on a thread of its own, because amounts are parsed and formatted in synchronous code.
fn blocking<T: Send>(query: impl AsyncFnOnce() -> Result<T, String> + Send) -> Result<T, String> {
    let run = || {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
        runtime.map_err(|error| error.to_string())?.block_on(query())
    };
    std::thread::scope(|scope| scope.spawn(run).join()).map_err(|_| "the query failed")?
}

impl Mars {
    /// The assets of the network file, followed by the others that the protocol lists. The first call queries the
    /// node; if that fails, there are only those of the file.
    pub fn assets(&self) -> &[Asset] {
        self.known
            .listing
            .all
            .get_or_init(|| blocking(async || self.query_assets().await))
            .as_deref()
            .unwrap_or(self.file_assets())
    }

    /// Like [`Mars::assets`], but other reads go on meanwhile.
    pub async fn load_assets(&self) -> &[Asset] {
        let all = &self.known.listing.all;
        if all.get().is_none() {
            let found = self.query_assets().await;
            all.get_or_init(|| found);
        }
        self.assets()
    }

    /// The assets of the network file, or none without one.
    pub fn file_assets(&self) -> &[Asset] {
        &self.network().assets
    }

    pub fn file_asset(&self, id: &AssetUnchecked) -> Option<&Asset> {
        self.file_assets().iter().find(|asset| AssetUnchecked::from(*asset) == *id)
    }

    /// USDM or XMS, if this is the denom of its coin.
    pub fn token_behind(&self, denom: &str) -> Option<&Asset> {
        self.coins().asset(denom).filter(|asset| asset.cw20_address().is_some())
    }

    /// The listed asset that a coin stands for.
    pub fn listed_coin(&self, denom: &str) -> Option<&Asset> {
        self.token_behind(denom).or_else(|| self.listed(&AssetUnchecked::native(denom)))
    }

    async fn query_assets(&self) -> Result<Vec<Asset>, String> {
        let missing = within_timeout(listed_assets::bounded(&self.at(None))).await?;
        Ok([self.file_assets(), &missing].concat())
    }

    /// An asset that no list has: one that is named by its id, or the LP token of any pool.
    fn unlisted(&self, unit: &str) -> Option<Asset> {
        self.lp_token(unit).or_else(|| Some(Asset::unnamed(&parse_id(unit)?)))
    }

    fn lp_token(&self, unit: &str) -> Option<Asset> {
        // A node that has just failed is not asked again.
        self.known.listing.all.get()?.as_ref().ok()?;
        let asset =
            blocking(async || within_timeout(listed_assets::lp_token(&self.at(None), unit)).await).ok()??;
        self.known.listing.named.lock().ok()?.push(asset.clone());
        Some(asset)
    }

    fn listed_or_named(&self, id: &impl fmt::Display) -> Option<Asset> {
        let has_id = |asset: &&Asset| AssetUnchecked::from(*asset).to_string() == id.to_string();
        self.listed(id)
            .cloned()
            .or_else(|| self.known.listing.named.lock().ok()?.iter().find(has_id).cloned())
    }

    /// Parses with the assets of the file, then with those of the chain too, and last with unlisted ones.
    pub fn resolve<T>(&self, parse: impl Fn(&[Asset]) -> Result<T, AmountError>) -> Result<T, AmountError> {
        let mut assets = match parse(self.file_assets()) {
            Err(AmountError::Unknown { .. }) => self.assets().to_vec(),
            parsed => return parsed,
        };
        loop {
            let parsed = parse(&assets);
            let Err(AmountError::Unknown { unit, .. }) = &parsed else { return parsed };
            let Some(asset) = self.unlisted(unit).filter(|asset| !assets.contains(asset)) else {
                return parsed;
            };
            assets.push(asset);
        }
    }

    /// Formats a coin of the bank module: `1.5 USDC`, or `7 ufoo` if the denom is not listed.
    pub fn show_coin(&self, denom: &str, amount: &str) -> String {
        let id = AssetUnchecked::native(denom);
        match (self.listed_coin(denom), amount.parse()) {
            (Some(asset), Ok(value)) => amount_text(value, asset),
            _ if listed_assets::resembles(denom, self.assets()) => format!("{} {id}", grouped(amount)),
            _ => format!("{} {denom}", grouped(amount)),
        }
    }

    /// The symbol of an asset, or its id if it is not listed.
    pub fn symbol<T: fmt::Display>(&self, asset: &AssetBase<T>) -> String {
        self.listed_or_named(asset).map_or_else(|| asset.to_string(), |listed| listed.symbol)
    }

    /// Replaces asset ids (`native:DENOM`, `cw20:ADDRESS`) in a text from a contract by their symbols.
    pub fn with_symbols(&self, text: &str) -> String {
        let is_separator = |c: char| !c.is_ascii_alphanumeric() && !"/:._-".contains(c);
        let replaced = text.split_inclusive(is_separator).map(|word| {
            let id = word.trim_end_matches(|c: char| !c.is_ascii_alphanumeric());
            self.listed_or_named(&id).map_or_else(|| word.into(), |asset| word.replacen(id, &asset.symbol, 1))
        });
        replaced.collect()
    }

    /// Replaces coins like `1500000uusdc` in an error of the chain by `1.5 USDC`.
    pub fn with_whole_coins(&self, text: &str) -> String {
        let replaced = text.split_inclusive([' ', ',']).map(|word| {
            let coin = word.trim_end_matches([' ', ',', ':']);
            let parsed = coin.parse::<cosmwasm_std::Coin>().ok();
            match parsed.and_then(|coin| Some((coin.amount, self.listed_coin(&coin.denom)?))) {
                Some((value, asset)) => word.replacen(coin, &amount_text(value, asset), 1),
                None => word.into(),
            }
        });
        replaced.collect()
    }

    /// Formats an amount of an asset.
    pub fn show_amount<T: fmt::Display>(&self, asset: &AssetBase<T>, value: Uint128) -> String {
        match self.listed_or_named(asset) {
            Some(listed) => amount_text(value, &listed),
            None => format!("{} {asset}", grouped(&value.to_string())),
        }
    }

    /// Formats an amount of the token whose contract has this name.
    pub fn show_token(&self, contract: &str, value: Uint128) -> Result<String, Error> {
        Ok(self.show_amount(&AssetUnchecked::cw20(self.contract(contract)?), value))
    }

    /// Finds a listed asset by its id, `native:DENOM` or `cw20:ADDRESS`.
    pub fn listed(&self, id: &impl fmt::Display) -> Option<&Asset> {
        let id = parse_id(&id.to_string())?;
        self.file_asset(&id).or_else(|| self.assets().iter().find(|asset| AssetUnchecked::from(*asset) == id))
    }

    /// Why the chain's assets could not be read, if that was tried.
    pub fn listing_error(&self) -> Option<&str> {
        self.known.listing.all.get()?.as_ref().err().map(String::as_str)
    }
}

/// Parses `native:DENOM` or `cw20:ADDRESS`.
pub fn parse_id(text: &str) -> Option<AssetUnchecked> {
    match text.split_once(':')? {
        (_, "") => None,
        ("native", denom) => Some(AssetUnchecked::native(denom)),
        ("cw20", address) => Some(AssetUnchecked::cw20(address)),
        _ => None,
    }
}
