use cosmwasm_std::{Addr, Response, Storage, Uint128};
use mars_access::tokens;
use mars_types::Asset;

use crate::error::ContractError;
use crate::state::CONFIG;

/// USDM sent with a message.
pub struct Payment {
    pub sender: Addr,
    /// Amount, in uusdm.
    pub usdm: u128,
}

/// The recipient and slippage limit of a trade.
pub struct Payout {
    pub recipient: Addr,
    /// Minimum proceeds, in uusdm.
    pub min_out: Uint128,
}

/// Adds a USDM transfer to the response, unless the amount is zero.
pub fn usdm(
    response: Response,
    storage: &dyn Storage,
    to: &Addr,
    amount: u128,
) -> Result<Response, ContractError> {
    asset(response, &Asset::Cw20(CONFIG.load(storage)?.usdm), to, amount)
}

/// Adds a transfer to the response, unless the amount is zero.
pub fn asset(response: Response, asset: &Asset, to: &Addr, amount: u128) -> Result<Response, ContractError> {
    if amount == 0 {
        return Ok(response);
    }
    Ok(response.add_message(tokens::pay(asset, to, amount.into())?))
}
