//! Conversion between cw20 tokens and bank coins.
//!
//! The contract holds all unissued coins. It locks a token for each coin that it pays out, so
//! **circulating coins ≤ locked tokens**. Locked tokens are held in the contract's own cw20 balance,
//! which cannot receive transfers.

use cosmwasm_std::{Addr, Coin, Deps, DepsMut, Env, MessageInfo, Response, Storage, Uint128};
use mars_access::{nonpayable, tokens, AccessError};
use mars_types::token::{CoinsResponse, MIN_COIN_SUPPLY, TOP_UP};
use mars_types::{checked_address, events, Asset, AssetUnchecked, InvalidInput};
use serde::{Deserialize, Serialize};

use crate::contract::{USDM, XMS};
use crate::error::ContractError;
use crate::ledger::{balance, checked_recipient, checked_sum, credit, debit};
use crate::state::{ENABLED_DENOM, PENDING_DENOM, TOKEN_INFO};
use crate::supply::reduce_supply;

type Result<T = Response> = std::result::Result<T, ContractError>;

/// Length of a key-derived account address, in bytes.
const USER_ADDRESS_LENGTH: usize = 20;

/// Sets the bank denom. Allowed only on instantiation or migration, since an arbitrary caller could
/// pick a denom they can mint.
pub fn set_denom(deps: DepsMut, denom: String) -> Result<()> {
    let kind = cw2::get_contract_version(deps.storage)?.contract;
    if kind != USDM && kind != XMS {
        return Err(InvalidInput::new("token for a bank denom", kind, "USDM or XMS").into());
    }
    if denom.starts_with("ibc/") {
        return Err(InvalidInput::new("coin", denom, "a coin of this chain").into());
    }
    AssetUnchecked::native(&denom).check(deps.api)?;
    match ENABLED_DENOM.may_load(deps.storage)? {
        None => Ok(PENDING_DENOM.save(deps.storage, &denom)?),
        Some(open) if open == denom => Ok(()),
        Some(denom) => Err(ContractError::ConversionAlreadyEnabled { denom }),
    }
}

/// Enables conversion to bank coins. The caller deposits the unissued coins and locks cw20 tokens
/// to back the coins already in circulation.
pub fn enable_conversion(deps: DepsMut, env: &Env, info: MessageInfo, max_locked: Uint128) -> Result {
    if let Some(denom) = ENABLED_DENOM.may_load(deps.storage)? {
        return Err(ContractError::ConversionAlreadyEnabled { denom });
    }
    let denom = PENDING_DENOM.may_load(deps.storage)?.ok_or_else(|| conversion_disabled_error(env))?;
    attached_amount(&info.funds, &denom)?;
    let BankSupply { supply, outside: locked } = BankSupply::query(deps.as_ref(), env, &denom)?;
    if supply < MIN_COIN_SUPPLY {
        return Err(ContractError::BankSupplyTooLow { supply });
    }
    // Coins slashed before conversion was enabled have no locked tokens for `burn_lost` to burn.
    let burned = TOKEN_INFO.load(deps.storage)?.total_supply.saturating_sub(supply);
    let needed = checked_sum(locked, burned)?;
    if needed > max_locked {
        return Err(ContractError::MaxLockedExceeded { needed, max: max_locked });
    }
    debit(deps.storage, &info.sender, needed)?;
    credit(deps.storage, &env.contract.address, locked)?;
    reduce_supply(deps.storage, burned)?;
    PENDING_DENOM.remove(deps.storage);
    ENABLED_DENOM.save(deps.storage, &denom)?;
    Ok(action_response("open_coins").add_event(events::CoinsOpened {
        sender: info.sender,
        denom,
        locked,
        burned,
    }))
}

/// Converts the sender's cw20 tokens to bank coins. `amount` defaults to the full balance.
pub fn to_coins(
    deps: DepsMut,
    env: &Env,
    info: MessageInfo,
    amount: Option<Uint128>,
    recipient: Option<String>,
) -> Result {
    nonpayable(&info)?;
    let (owner, denom) = (info.sender, load_enabled_denom(deps.storage, env)?);
    let recipient = match recipient {
        Some(recipient) => checked_recipient(deps.api, env, "recipient", &recipient)?,
        None => owner.clone(),
    };
    let amount = amount.map_or_else(|| balance(deps.storage, &owner), Ok)?;
    issue_coins(
        deps.storage,
        env,
        action_response("to_coins"),
        events::ToCoins { owner, recipient, denom, amount },
    )
}

/// Converts enough tokens for an account to pay its first fee. Skips contracts, whose accounting
/// relies on their token balance.
pub fn top_up(deps: DepsMut, env: &Env, info: &MessageInfo, account: &str) -> Result {
    nonpayable(info)?;
    let denom = load_enabled_denom(deps.storage, env)?;
    let owner = checked_address(deps.api, "account", account)?;
    if !is_user_account(deps.as_ref(), &owner)? {
        return Ok(action_response("top_up"));
    }
    let missing = TOP_UP.saturating_sub(deps.querier.query_balance(&owner, &denom)?.amount);
    let amount = missing.min(balance(deps.storage, &owner)?);
    issue_coins(
        deps.storage,
        env,
        action_response("top_up"),
        events::ToCoins { recipient: owner.clone(), owner, denom, amount },
    )
}

/// Whether the address belongs to a user rather than a contract. The length check excludes
/// contracts not yet instantiated, and the query covers chains with 20-byte contract addresses.
fn is_user_account(deps: Deps, account: &Addr) -> Result<bool> {
    Ok(deps.api.addr_canonicalize(account.as_str())?.len() == USER_ADDRESS_LENGTH
        && deps.querier.query_wasm_contract_info(account).is_err())
}

/// Locks tokens and pays out the same amount of coins.
fn issue_coins(storage: &mut dyn Storage, env: &Env, response: Response, event: events::ToCoins) -> Result {
    if event.amount.is_zero() {
        return Ok(response);
    }
    debit(storage, &event.owner, event.amount)?;
    credit(storage, &env.contract.address, event.amount)?;
    let pay = tokens::pay(&Asset::Native(event.denom.clone()), &event.recipient, event.amount)?;
    Ok(response.add_message(pay).add_event(event))
}

/// Converts the attached bank coins to cw20 tokens.
pub fn from_coins(storage: &mut dyn Storage, env: &Env, mut info: MessageInfo) -> Result {
    load_enabled_denom(storage, env)?;
    Ok(action_response("from_coins").add_events(convert_attached_coins(storage, env, &mut info)?))
}

/// Unlocks a token for each attached coin, and removes the coins from `info`.
pub fn convert_attached_coins(
    storage: &mut dyn Storage,
    env: &Env,
    info: &mut MessageInfo,
) -> Result<Option<events::FromCoins>> {
    if info.funds.is_empty() {
        return Ok(None);
    }
    let funds = std::mem::take(&mut info.funds);
    let denom =
        ENABLED_DENOM.may_load(storage)?.ok_or_else(|| AccessError::wrong_funds(&funds, "no coins"))?;
    let amount = attached_amount(&funds, &denom)?;
    debit(storage, &env.contract.address, amount)?;
    credit(storage, &info.sender, amount)?;
    Ok(Some(events::FromCoins { owner: info.sender.clone(), denom, amount }))
}

/// Burns locked tokens whose coins were destroyed, so that they stop counting as circulating.
pub fn burn_lost(deps: DepsMut, env: &Env, info: &MessageInfo) -> Result {
    nonpayable(info)?;
    let denom = load_enabled_denom(deps.storage, env)?;
    let outside = BankSupply::query(deps.as_ref(), env, &denom)?.outside;
    let amount = balance(deps.storage, &env.contract.address)?.saturating_sub(outside);
    if amount.is_zero() {
        return Ok(action_response("burn_lost"));
    }
    debit(deps.storage, &env.contract.address, amount)?;
    reduce_supply(deps.storage, amount)?;
    Ok(action_response("burn_lost").add_event(events::LostBurned { denom, amount }))
}

pub fn query(deps: Deps, env: &Env) -> Result<CoinsResponse> {
    let (open, denom) = match ENABLED_DENOM.may_load(deps.storage)? {
        None => (false, PENDING_DENOM.may_load(deps.storage)?),
        denom => (true, denom),
    };
    let outside = match &denom {
        Some(denom) => BankSupply::query(deps, env, denom)?.outside,
        None => Uint128::zero(),
    };
    Ok(CoinsResponse { denom, open, locked: balance(deps.storage, &env.contract.address)?, outside })
}

/// Coin supply as reported by the bank module.
struct BankSupply {
    supply: Uint128,
    /// Coins that this contract does not hold.
    outside: Uint128,
}

impl BankSupply {
    fn query(deps: Deps, env: &Env, denom: &str) -> Result<Self> {
        #[derive(Serialize)]
        struct Request<'a> {
            bank: BankQuery<'a>,
        }
        #[derive(Serialize)]
        #[serde(rename_all = "snake_case")]
        enum BankQuery<'a> {
            Supply { denom: &'a str },
        }
        #[derive(Deserialize)]
        struct Supply {
            amount: Coin,
        }
        let request = Request { bank: BankQuery::Supply { denom } };
        let supply = mars_access::query_chain::<Supply>(deps.querier, &request)?.amount.amount;
        let unissued = deps.querier.query_balance(&env.contract.address, denom)?.amount;
        Ok(Self { supply, outside: supply.checked_sub(unissued)? })
    }
}

fn attached_amount(funds: &[Coin], denom: &str) -> Result<Uint128> {
    match funds {
        [] => Ok(Uint128::zero()),
        [coin] if coin.denom == denom => Ok(coin.amount),
        _ => Err(AccessError::wrong_funds(funds, "the token's own coin").into()),
    }
}

fn load_enabled_denom(storage: &dyn Storage, env: &Env) -> Result<String> {
    ENABLED_DENOM.may_load(storage)?.ok_or_else(|| conversion_disabled_error(env))
}

fn conversion_disabled_error(env: &Env) -> ContractError {
    AccessError::NoCoins { token: env.contract.address.to_string() }.into()
}

fn action_response(name: &str) -> Response {
    Response::new().add_attribute("action", name)
}
