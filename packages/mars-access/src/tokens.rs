//! Balances and transfers of native coins and cw20 tokens.

use cosmwasm_std::{
    Addr, BankMsg, Binary, Coin, CosmosMsg, QuerierWrapper, StdResult, Uint128, WasmMsg, to_json_binary,
};
use cw20::BalanceResponse;
use mars_types::token::query_coin;
use mars_types::{Asset, Invariant};
use serde::Serialize;

use crate::error::AccessError;
use crate::query::query;

/// The subset of token messages that the contracts send. Serializing the full `Cw20ExecuteMsg`
/// would increase the wasm size.
#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
enum TokenMsg<'a> {
    Transfer { recipient: &'a Addr, amount: Uint128 },
    Send { contract: &'a Addr, amount: Uint128, msg: Binary },
    TransferFrom { owner: &'a Addr, recipient: &'a Addr, amount: Uint128 },
    IncreaseAllowance { spender: &'a Addr, amount: Uint128, expires: () },
    Mint { recipient: &'a Addr, amount: Uint128 },
    Burn { amount: Uint128 },
    ToCoins { amount: Uint128, recipient: &'a Addr },
}

#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
enum TokenQuery<'a> {
    Balance { address: &'a Addr },
}

/// Balance of `holder` in base units.
///
/// # Errors
/// If the cw20 balance query fails.
pub fn balance(querier: QuerierWrapper, holder: &Addr, asset: &Asset) -> Result<Uint128, AccessError> {
    Ok(match asset {
        Asset::Native(denom) => querier.query_balance(holder, denom)?.amount,
        Asset::Cw20(token) => {
            query::<BalanceResponse>(querier, token, &TokenQuery::Balance { address: holder })?.balance
        }
    })
}

/// Builds the invariant that `holder` has at least `required` of the asset. If the balance query
/// fails, only this invariant fails.
pub fn held_invariant(
    querier: QuerierWrapper,
    holder: &Addr,
    asset: &Asset,
    name: impl Into<String>,
    required: Uint128,
) -> Invariant {
    match balance(querier, holder, asset) {
        Ok(held) => Invariant::at_most(name, required, held),
        Err(_) => Invariant::at_most_unknown(name, required, "unknown: the token query failed"),
    }
}

/// Sends a native coin or cw20 token to an account.
pub fn pay(asset: &Asset, recipient: &Addr, amount: Uint128) -> StdResult<CosmosMsg> {
    match asset {
        Asset::Cw20(token) => transfer(token, recipient, amount),
        Asset::Native(denom) => {
            let amount = vec![Coin::new(amount, denom)];
            Ok(BankMsg::Send { to_address: recipient.to_string(), amount }.into())
        }
    }
}

pub fn transfer(token: &Addr, recipient: &Addr, amount: Uint128) -> StdResult<CosmosMsg> {
    execute(token, &TokenMsg::Transfer { recipient, amount }, vec![])
}

/// Builds a cw20 `Send` to a contract, with `hook` as its payload.
pub fn send(token: &Addr, contract: &Addr, amount: Uint128, hook: &impl Serialize) -> StdResult<CosmosMsg> {
    let msg = to_json_binary(hook)?;
    execute(token, &TokenMsg::Send { contract, amount, msg }, vec![])
}

/// Builds a cw20 `TransferFrom`, which spends this contract's allowance from `owner`.
pub fn transfer_from(token: &Addr, owner: &Addr, recipient: &Addr, amount: Uint128) -> StdResult<CosmosMsg> {
    execute(token, &TokenMsg::TransferFrom { owner, recipient, amount }, vec![])
}

/// Increases the allowance of `spender`.
pub fn increase_allowance(token: &Addr, spender: &Addr, amount: Uint128) -> StdResult<CosmosMsg> {
    execute(token, &TokenMsg::IncreaseAllowance { spender, amount, expires: () }, vec![])
}

pub fn mint(token: &Addr, recipient: &Addr, amount: Uint128) -> StdResult<CosmosMsg> {
    execute(token, &TokenMsg::Mint { recipient, amount }, vec![])
}

/// Burns tokens held by this contract.
pub fn burn(token: &Addr, amount: Uint128) -> StdResult<CosmosMsg> {
    execute(token, &TokenMsg::Burn { amount }, vec![])
}

/// Pays out this contract's USDM or XMS as bank coins.
pub fn to_coins(token: &Addr, recipient: &Addr, amount: Uint128) -> StdResult<CosmosMsg> {
    execute(token, &TokenMsg::ToCoins { amount, recipient }, vec![])
}

/// Queries the bank denom of USDM or XMS.
///
/// # Errors
/// If coin conversion is not enabled.
pub fn coin_of(querier: QuerierWrapper, token: &Addr) -> Result<String, AccessError> {
    query_coin(&querier, token)?.ok_or_else(|| AccessError::NoCoins { token: token.to_string() })
}

/// Builds a `WasmMsg::Execute` that calls a contract.
pub fn execute(contract: &Addr, message: &impl Serialize, funds: Vec<Coin>) -> StdResult<CosmosMsg> {
    let msg = to_json_binary(message)?;
    Ok(WasmMsg::Execute { contract_addr: contract.to_string(), msg, funds }.into())
}

#[cfg(test)]
mod tests {
    use cosmwasm_std::from_json;
    use cw20::{Cw20ExecuteMsg, Cw20QueryMsg};

    use super::*;

    #[test]
    fn messages_match_the_cw20_wire_format() {
        let [token, owner, other] = ["token", "owner", "other"].map(Addr::unchecked);
        let amount = Uint128::new(7);
        let sent = |message: StdResult<CosmosMsg>| {
            let CosmosMsg::Wasm(WasmMsg::Execute { contract_addr, msg, funds }) = message.unwrap() else {
                panic!("expected WasmMsg::Execute")
            };
            assert_eq!((contract_addr.as_str(), funds), ("token", vec![]));
            (from_json::<Cw20ExecuteMsg>(&msg).unwrap(), msg)
        };
        let (recipient, contract, spender) = (other.to_string(), other.to_string(), other.to_string());
        let hook = to_json_binary(&1).unwrap();
        for (message, expected) in [
            (
                transfer(&token, &other, amount),
                Cw20ExecuteMsg::Transfer { recipient: recipient.clone(), amount },
            ),
            (send(&token, &other, amount, &1), Cw20ExecuteMsg::Send { contract, amount, msg: hook }),
            (
                transfer_from(&token, &owner, &other, amount),
                Cw20ExecuteMsg::TransferFrom { owner: "owner".into(), recipient: recipient.clone(), amount },
            ),
            (
                increase_allowance(&token, &other, amount),
                Cw20ExecuteMsg::IncreaseAllowance { spender, amount, expires: None },
            ),
            (mint(&token, &other, amount), Cw20ExecuteMsg::Mint { recipient, amount }),
            (burn(&token, amount), Cw20ExecuteMsg::Burn { amount }),
        ] {
            assert_eq!(sent(message), (expected.clone(), to_json_binary(&expected).unwrap()));
        }
        let query = to_json_binary(&TokenQuery::Balance { address: &owner }).unwrap();
        assert_eq!(query, to_json_binary(&Cw20QueryMsg::Balance { address: "owner".into() }).unwrap());
    }
}
