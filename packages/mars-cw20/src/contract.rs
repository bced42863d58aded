//! The plain cw20 implementation shared by all tokens. [`crate::entry`] adds the messages that convert to and from
//! bank coins.

use cosmwasm_std::{Binary, Deps, DepsMut, Env, MessageInfo, Response, StdResult, Storage};
use cw20::Cw20ExecuteMsg;
use mars_types::token::{InstantiateMsg, MigrateMsg, QueryMsg, XMS_SUPPLY};
use mars_types::InvalidInput;

use crate::{coins, ContractError, SendToMinter};

const VERSION: &str = env!("CARGO_PKG_VERSION");
/// cw2 contract names, which identify the token kind.
pub(crate) const USDM: &str = "mars:usdm-cw20";
pub(crate) const XMS: &str = "mars:xms-cw20";
const LP: &str = "mars:lp-cw20";

type Result<T = Response> = std::result::Result<T, ContractError>;

pub fn instantiate(mut deps: DepsMut, env: Env, info: MessageInfo, mut msg: InstantiateMsg) -> Result {
    mars_access::nonpayable(&info)?;
    let coin = msg.coin.take();
    let response = create(deps.branch(), env, msg)?;
    if let Some(denom) = coin {
        coins::set_denom(deps, denom)?;
    }
    Ok(response)
}

/// USDM and LP tokens start without a supply and have a permanent minter. XMS starts with its whole supply
/// and has no minter.
fn create(mut deps: DepsMut, env: Env, msg: InstantiateMsg) -> Result {
    let response = Response::new().add_attribute("action", "instantiate");
    let (kind, name, symbol, minter) = match msg {
        InstantiateMsg {
            distribution: Some(distribution), minter: None, name: None, symbol: None, ..
        } => {
            cw2::set_contract_version(deps.storage, XMS, VERSION)?;
            let supply =
                crate::issue(deps.branch(), &env, ("Mars Ecosystem Token", "XMS"), None, &distribution)?;
            if supply != XMS_SUPPLY {
                return Err(InvalidInput::new("total initial balances", supply, XMS_SUPPLY).into());
            }
            return Ok(response.add_attribute("supply", supply));
        }
        InstantiateMsg { distribution: None, minter: Some(minter), name: None, symbol: None, .. } => {
            (USDM, "USD Mars".into(), "USDM".into(), minter)
        }
        InstantiateMsg {
            distribution: None,
            minter: Some(minter),
            name: Some(name),
            symbol: Some(symbol),
            ..
        } => (LP, name, symbol, minter),
        _ => {
            let limit = "distribution; minter; or name, symbol and minter";
            return Err(InvalidInput::new("combination of fields", "another", limit).into());
        }
    };
    cw2::set_contract_version(deps.storage, kind, VERSION)?;
    crate::issue(deps, &env, (&name, &symbol), Some(&minter), &[])?;
    Ok(response.add_attribute("minter", minter))
}

pub fn execute(deps: DepsMut, env: Env, info: MessageInfo, msg: Cw20ExecuteMsg) -> Result {
    let to_minter = match msg {
        Cw20ExecuteMsg::Send { .. } | Cw20ExecuteMsg::SendFrom { .. } => send_to_minter_policy(deps.storage)?,
        _ => SendToMinter::Credited,
    };
    crate::execute(deps, &env, info, msg, to_minter)
}

/// LP tokens sent to the swap contract are burned immediately, because sending them withdraws
/// liquidity.
fn send_to_minter_policy(storage: &dyn Storage) -> StdResult<SendToMinter> {
    Ok(match cw2::get_contract_version(storage)?.contract == LP {
        true => SendToMinter::Burned,
        false => SendToMinter::Credited,
    })
}

pub fn query(deps: Deps, env: Env, msg: QueryMsg) -> Result<Binary> {
    crate::query(deps, &env, msg)
}

/// Migrates a token, preserving its kind. Any other contract fails the cw2 name check. A migration that sets the
/// bank denom does not require a version bump.
pub fn migrate(deps: DepsMut, _env: Env, msg: MigrateMsg) -> Result {
    let stored = cw2::get_contract_version(deps.storage)?;
    let response = if msg.coin.is_some() && stored.version == VERSION {
        Response::new().add_attribute("action", "migrate").add_attribute("version", VERSION)
    } else {
        let kind = [USDM, XMS, LP].into_iter().find(|kind| *kind == stored.contract).unwrap_or(USDM);
        let response = mars_access::upgrade(deps.storage, kind, VERSION)?;
        crate::spenders::migrate(deps.storage)?;
        response
    };
    if let Some(denom) = msg.coin {
        coins::set_denom(deps, denom)?;
    }
    Ok(response)
}
