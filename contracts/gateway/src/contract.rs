use cosmwasm_std::{
    entry_point, to_json_binary, Addr, Binary, Deps, DepsMut, Env, IbcBasicResponse,
    IbcDestinationCallbackMsg, MessageInfo, Response,
};
use mars_access::{assert_owner, nonpayable};
use mars_types::gateway::{
    ConfigResponse, ExecuteMsg, InstantiateMsg, MigrateMsg, PaymentsResponse, QueryMsg,
};
use mars_types::{checked_address, events, Invariant, InvariantsResponse, ListError};

use crate::error::ContractError;
use crate::state::{CONFIG, DELIVERY, PAYMENTS};
use crate::{deliver, order, outboxes};

const NAME: &str = "mars:gateway";
const VERSION: &str = env!("CARGO_PKG_VERSION");

type Result<T = Response> = std::result::Result<T, ContractError>;

#[entry_point]
pub fn instantiate(mut deps: DepsMut, env: Env, info: MessageInfo, msg: InstantiateMsg) -> Result {
    mars_access::initialize(deps.branch(), &env, &info, (NAME, VERSION), &msg.owner, None)?;
    if deps.querier.query_wasm_code_info(msg.outbox_code).is_err() {
        return Err(ListError::not_found("code", msg.outbox_code).into());
    }
    let config = ConfigResponse {
        usdm: checked_address(deps.api, "usdm", &msg.usdm)?,
        treasury: checked_address(deps.api, "treasury", &msg.treasury)?,
        swap: checked_address(deps.api, "swap", &msg.swap)?,
        outbox_code: msg.outbox_code,
    };
    CONFIG.save(deps.storage, &config)?;
    Ok(Response::new().add_attribute("action", "instantiate").add_attribute("owner", msg.owner))
}

#[entry_point]
pub fn ibc_destination_callback(
    deps: DepsMut,
    env: Env,
    msg: IbcDestinationCallbackMsg,
) -> Result<IbcBasicResponse> {
    order::from_packet(deps, &env, msg)
}

#[entry_point]
pub fn execute(deps: DepsMut, env: Env, info: MessageInfo, msg: ExecuteMsg) -> Result {
    if !matches!(msg, ExecuteMsg::Order(_)) {
        nonpayable(&info)?;
    }
    match msg {
        ExecuteMsg::Order(order) => order::from_caller(deps, &env, &info.funds, order),
        ExecuteMsg::Deliver {} => deliver::deliver(deps, &env, info.sender),
        ExecuteMsg::Sweep { denom, recipient } => deliver::sweep(deps, &env, &info.sender, denom, recipient),
        ExecuteMsg::SetPayments { contract } => set_payments(deps, info.sender, &contract),
        ExecuteMsg::UpdateOwnership(action) => {
            Ok(mars_access::update_ownership(deps, &env, &info.sender, action)?)
        }
    }
}

fn set_payments(deps: DepsMut, sender: Addr, contract: &str) -> Result {
    assert_owner(deps.storage, &sender)?;
    PAYMENTS.save(deps.storage, &checked_address(deps.api, "contract", contract)?)?;
    Ok(Response::new()
        .add_attribute("action", "set_payments")
        .add_event(events::LimitsSet { sender, what: "set_payments".into() }))
}

#[entry_point]
pub fn query(deps: Deps, env: Env, msg: QueryMsg) -> Result<Binary> {
    Ok(match msg {
        QueryMsg::Config {} => to_json_binary(&CONFIG.load(deps.storage)?),
        QueryMsg::Payments {} => {
            to_json_binary(&PaymentsResponse { contract: PAYMENTS.may_load(deps.storage)? })
        }
        QueryMsg::Ownership {} => to_json_binary(&cw_ownable::get_ownership(deps.storage)?),
        QueryMsg::Outbox { owner } => {
            to_json_binary(&outboxes::query_outbox(deps, &env, checked_address(deps.api, "owner", &owner)?)?)
        }
        QueryMsg::Outboxes { start_after, limit } => {
            to_json_binary(&outboxes::query_outboxes(deps, start_after, limit)?)
        }
        QueryMsg::Invariants {} => {
            let undelivered =
                Invariant::equal("undelivered_orders", u8::from(DELIVERY.exists(deps.storage)), 0);
            to_json_binary(&InvariantsResponse::from(vec![undelivered]))
        }
    }?)
}

#[entry_point]
pub fn migrate(deps: DepsMut, _env: Env, _msg: MigrateMsg) -> Result {
    Ok(mars_access::upgrade(deps.storage, NAME, VERSION)?)
}
