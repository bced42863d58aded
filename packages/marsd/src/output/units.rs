//! Formats amounts of the protocol's tokens and expirations.

use cosmwasm_std::Uint128;
use cw20::Expiration;
use mars_types::AssetUnchecked;

use super::figures::utc;
use crate::context::Context;
use crate::failure::Failure;

/// Formats an amount of a token of the protocol.
pub fn token(context: &Context, contract: &str, value: Uint128) -> Result<String, Failure> {
    let address = &context.network()?.contract(contract)?.address;
    Ok(context.show_amount(&AssetUnchecked::cw20(address), value))
}

pub fn expiration(expires: Expiration) -> String {
    match expires {
        Expiration::AtHeight(height) => format!("at block {height}"),
        Expiration::AtTime(time) => utc(time.seconds()),
        Expiration::Never {} => "never".into(),
    }
}
