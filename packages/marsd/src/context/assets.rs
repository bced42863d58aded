//! Parses the assets and amounts that the user types.

use cosmwasm_std::Uint128;
use mars_client::chain::Chain;
use mars_client::network::Asset;
use mars_client::network::amount::{Amount, AmountError, find_asset};
use mars_client::proto::cosmos::base::v1beta1::Coin;
use mars_client::{Error, parse_id};
use mars_types::AssetUnchecked;

use super::Context;
use crate::failure::Failure;

type Result<T, E = Failure> = std::result::Result<T, E>;

impl Context {
    /// An account's listed coins, and a page of its others.
    pub async fn coins_of(&self, chain: &Chain, address: &str) -> Result<Vec<Coin>> {
        let listed = || {
            self.warn(format!(
                "unlisted coins may be left out; marsd query bank balances {address} shows all"
            ));
            self.assets().iter().filter_map(|asset| self.coins().denom(&asset.into())).collect()
        };
        Ok(chain.balances_including(address, listed).await?)
    }

    /// Like `resolve`, for what the user has typed.
    fn typed<T>(&self, parse: impl Fn(&[Asset]) -> Result<T, AmountError>) -> Result<T> {
        self.network_file()?;
        self.resolve(parse).map_err(|error| match (&error, self.listing_error()) {
            (AmountError::Unknown { unit, suggestion: None }, Some(reason)) => Failure::usage(format!(
                "asset {unit:?} is not in the network file, and the chain's assets cannot be read: {reason}"
            )),
            _ => error.into(),
        })
    }

    pub fn amount(&self, text: &str) -> Result<Amount> {
        self.typed(|assets| Amount::parse(text, assets)).inspect(|amount| self.subject.was_typed(amount))
    }

    pub fn amounts(&self, text: &str) -> Result<Vec<Amount>> {
        let amounts = self.typed(|assets| Amount::parse_list(text, assets))?;
        amounts.iter().for_each(|amount| self.subject.was_typed(amount));
        Ok(amounts)
    }

    /// Converts coins to base units for the node, which does not know the network file: `1.5MARS,7ufoo`
    /// becomes `1500000umars,7ufoo`. Unlisted coins are left as they are.
    pub fn in_base_units(&self, coins: &str) -> Result<String> {
        let parts =
            coins.split(',').map(|part| match self.resolve(|assets| Amount::parse(part.trim(), assets)) {
                Ok(amount) if amount.asset.cw20_address().is_some() => {
                    Err(Failure::usage(format!("{amount} is a cw20 token, not a coin of the bank module")))
                }
                Ok(amount) => Ok(format!("{}{}", amount.value, amount.asset.base)),
                Err(error @ (AmountError::Decimals { .. } | AmountError::Ambiguous { .. })) => {
                    Err(error.into())
                }
                Err(_) => Ok(part.into()),
            });
        Ok(parts.collect::<Result<Vec<_>>>()?.join(","))
    }

    /// Finds an asset by symbol, denom, `native:DENOM` or `cw20:ADDRESS`.
    pub fn asset(&self, name: &str) -> Result<Asset> {
        self.typed(|assets| find_asset(name, assets).cloned())
    }

    /// The asset as used in contract messages.
    pub fn asset_id(&self, name: &str) -> Result<AssetUnchecked> {
        parse_id(name).map_or_else(|| Ok((&self.asset(name)?).into()), Ok)
    }

    /// The denom of a coin of the bank module. The chain may have coins that nobody has listed.
    pub fn denom(&self, name: &str) -> Result<String> {
        match self.resolve(|assets| find_asset(name, assets).cloned()) {
            Ok(asset) if asset.cw20_address().is_none() => Ok(asset.base),
            Ok(token) => self.coins().denom(&(&token).into()).ok_or_else(|| {
                Failure::usage(format!(
                    "{name} is a cw20 token, not a coin of the bank module; see marsd query token"
                ))
            }),
            Err(AmountError::Unknown { suggestion: None, .. }) => Ok(name.into()),
            Err(error) => Err(error.into()),
        }
    }
}

/// Finds a cw20 token by name. Returns its address too.
pub fn token_of(context: &Context, name: &str) -> Result<(Asset, String)> {
    let asset = context.asset(name)?;
    let address = asset.cw20_address().map(String::from).ok_or_else(|| {
        Error::Usage(format!("{name} is a coin of the bank module, not a cw20 token; see marsd query bank"))
    })?;
    Ok((asset, address))
}

/// The contract name and the address of a token that the bridge accepts.
pub fn bridged(context: &Context, token: &str) -> Result<(&'static str, String)> {
    let asset = context.asset(token)?;
    for name in ["usdm", "xms"] {
        let address = context.contract(name)?;
        if asset.cw20_address() == Some(address) {
            return Ok((name, address.into()));
        }
    }
    Err(Failure::usage(format!("the bridge does not accept {token}, only USDM and XMS")))
}

/// Parses an amount, which must be of the given token of the protocol.
pub fn of_token(context: &Context, text: &str, contract: &str) -> Result<Amount> {
    let amount = context.amount(text)?;
    let address = context.contract(contract)?;
    if amount.asset.cw20_address() != Some(address) {
        let expected = contract.to_uppercase();
        return Err(Error::Usage(format!("{text} is {}, expected {expected}", amount.asset.symbol)).into());
    }
    Ok(amount)
}

/// Parses an amount, which must be of the given asset.
pub fn amount_of_asset(context: &Context, text: &str, asset: &AssetUnchecked) -> Result<Uint128> {
    let amount = context.amount(text)?;
    if AssetUnchecked::from(&amount.asset) != *asset {
        let (got, expected) = (&amount.asset.symbol, context.symbol(asset));
        return Err(Error::Usage(format!("{text} is {got}, expected {expected}")).into());
    }
    Ok(amount.value)
}

/// The token whose contract has this name.
pub fn token_asset(context: &Context, contract: &str) -> Result<Asset, Failure> {
    context.asset(&format!("cw20:{}", context.contract(contract)?))
}
