use cosmwasm_std::{entry_point, to_json_binary, Binary, Deps, DepsMut, Env, IbcMsg, MessageInfo, Response};
use cw_storage_plus::Item;
use mars_access::{assert_nonzero, nonpayable, tokens, AccessError};
use mars_types::gateway::{MAX_TIMEOUT, MIN_TIMEOUT};
use mars_types::outbox::{ConfigResponse, ExecuteMsg, InstantiateMsg, QueryMsg};
use mars_types::{checked_address, events, AssetUnchecked, InvalidInput};

const NAME: &str = "mars:outbox";
const VERSION: &str = env!("CARGO_PKG_VERSION");

const CONFIG: Item<ConfigResponse> = Item::new("config");

type Result<T = Response> = std::result::Result<T, AccessError>;

#[entry_point]
pub fn instantiate(deps: DepsMut, _env: Env, info: MessageInfo, msg: InstantiateMsg) -> Result {
    nonpayable(&info)?;
    cw2::set_contract_version(deps.storage, NAME, VERSION)?;
    let owner = checked_address(deps.api, "owner", &msg.owner)?;
    CONFIG.save(deps.storage, &ConfigResponse { gateway: info.sender, owner })?;
    Ok(Response::new().add_attribute("action", "instantiate").add_attribute("owner", msg.owner))
}

#[entry_point]
pub fn execute(deps: DepsMut, env: Env, info: MessageInfo, msg: ExecuteMsg) -> Result {
    nonpayable(&info)?;
    let ConfigResponse { gateway, owner } = CONFIG.load(deps.storage)?;
    match msg {
        ExecuteMsg::Send { coin, channel, receiver, timeout, memo } => {
            if info.sender != gateway {
                return Err(AccessError::Unauthorized { sender: info.sender.into(), role: "gateway" });
            }
            InvalidInput::unless_within("timeout", timeout, MIN_TIMEOUT, MAX_TIMEOUT)?;
            let transfer = IbcMsg::Transfer {
                channel_id: channel.clone(),
                to_address: receiver.clone(),
                amount: coin.clone(),
                timeout: env.block.time.plus_seconds(timeout).into(),
                memo,
            };
            let event =
                events::OutboxSent { owner, channel, receiver, denom: coin.denom, amount: coin.amount };
            Ok(Response::new().add_attribute("action", "send").add_message(transfer).add_event(event))
        }
        ExecuteMsg::Withdraw { denom } => {
            let asset = AssetUnchecked::native(&denom).check(deps.api)?;
            let amount = tokens::balance(deps.querier, &env.contract.address, &asset)?;
            assert_nonzero(amount)?;
            Ok(Response::new()
                .add_attribute("action", "withdraw")
                .add_message(tokens::pay(&asset, &owner, amount)?)
                .add_event(events::OutboxWithdrawn { owner, denom, amount }))
        }
    }
}

#[entry_point]
pub fn query(deps: Deps, _env: Env, msg: QueryMsg) -> Result<Binary> {
    let QueryMsg::Config {} = msg;
    Ok(to_json_binary(&CONFIG.load(deps.storage)?)?)
}
