use cosmwasm_std::{
    entry_point, to_json_binary, Addr, Binary, Coin, Deps, DepsMut, Env, MessageInfo, Response,
};
use cw20::Cw20ReceiveMsg;
use mars_access::{assert_deadline, assert_token, nonpayable, parse_hook, AccessError, Received};
use mars_types::pause::GUARDIAN_PAUSE;
use mars_types::payments::{
    Cw20HookMsg, ExecuteMsg, InstantiateMsg, MerchantUnchecked, MigrateMsg, QueryMsg, Switch, MAX_LIMIT,
};
use mars_types::{checked_address, Asset, AssetAmount, Bps, Simulation};

use crate::error::ContractError;
use crate::merchant::Changes;
use crate::pay::{self, Offer};
use crate::state::{Config, CONFIG, COUNT, FEE};
use crate::{merchant, query, refund, settings};

const NAME: &str = "mars:payments";
const VERSION: &str = env!("CARGO_PKG_VERSION");
/// Supported cw20 hooks, listed in error messages.
const HOOKS: &str = "pay, refund";

type Result<T = Response> = std::result::Result<T, ContractError>;

#[entry_point]
pub fn instantiate(mut deps: DepsMut, env: Env, info: MessageInfo, msg: InstantiateMsg) -> Result {
    mars_access::initialize(deps.branch(), &env, &info, (NAME, VERSION), &msg.owner, msg.guardian)?;
    let config = Config {
        usdm: checked_address(deps.api, "usdm", &msg.usdm)?,
        swap: checked_address(deps.api, "swap", &msg.swap)?,
        fee_collector: checked_address(deps.api, "fee_collector", &msg.fee_collector)?,
    };
    CONFIG.save(deps.storage, &config)?;
    FEE.save(deps.storage, &Bps(0))?;
    COUNT.save(deps.storage, &0)?;
    Ok(Response::new().add_attribute("action", "instantiate").add_attribute("owner", msg.owner))
}

#[entry_point]
pub fn execute(deps: DepsMut, env: Env, info: MessageInfo, msg: ExecuteMsg) -> Result {
    if !matches!(msg, ExecuteMsg::Pay { .. }) {
        nonpayable(&info)?;
    }
    let (env, sender) = (&env, info.sender);
    match msg {
        ExecuteMsg::Receive(hook) => receive_cw20(deps, env, &sender, hook),
        ExecuteMsg::OpenMerchant { name, payout, keys } => {
            let owner = sender.into_string();
            let payout = payout.unwrap_or_else(|| owner.clone());
            merchant::open(deps, env, MerchantUnchecked { owner, payout, name, keys })
        }
        ExecuteMsg::UpdateMerchant { merchant, name, payout, keys, owner } => {
            merchant::update(deps, env, &sender, merchant, Changes { name, payout, keys, owner })
        }
        ExecuteMsg::AcceptMerchant { merchant, payout } => {
            merchant::accept(deps, env, sender, merchant, payout)
        }
        ExecuteMsg::Pay { invoice, signature, route, deadline, refund_to } => {
            let paid = attached_coin(&info.funds)?;
            let refund_to = resolve_refund_address(&deps, env, &sender, refund_to)?;
            assert_deadline(env, deadline)?;
            pay::execute(deps, env, sender, refund_to, Offer { invoice, signature, paid, route })
        }
        ExecuteMsg::SetFee { fee } => settings::set_fee(deps, &sender, fee),
        ExecuteMsg::Pause { switch } => {
            let name = switch.to_string();
            Ok(mars_access::pause_switch(deps, env, &sender, &name, GUARDIAN_PAUSE)?)
        }
        ExecuteMsg::ConfirmPause { switch } => {
            Ok(mars_access::confirm_pause(deps.storage, env, &sender, &switch.to_string())?)
        }
        ExecuteMsg::Unpause { switch } => {
            Ok(mars_access::unpause(deps.storage, env, &sender, &switch.to_string())?)
        }
        ExecuteMsg::SetGuardian { guardian } => Ok(mars_access::set_guardian(deps, env, &sender, guardian)?),
        ExecuteMsg::UpdateOwnership(action) => Ok(mars_access::update_ownership(deps, env, &sender, action)?),
    }
}

/// Handles a cw20 hook. Any contract can call this, but a fake token yields no USDM from the swap, so the
/// transfer to the merchant fails.
fn receive_cw20(deps: DepsMut, env: &Env, token: &Addr, hook: Cw20ReceiveMsg) -> Result {
    let Received { sender, amount, message } = parse_hook(deps.api, hook, HOOKS)?;
    match message {
        Cw20HookMsg::Pay { invoice, signature, route, deadline, refund_to } => {
            let refund_to = resolve_refund_address(&deps, env, &sender, refund_to)?;
            assert_deadline(env, deadline)?;
            let paid = AssetAmount { asset: Asset::Cw20(token.clone()), amount };
            pay::execute(deps, env, sender, refund_to, Offer { invoice, signature, paid, route })
        }
        Cw20HookMsg::Refund { merchant, invoice } => {
            assert_token(token, &CONFIG.load(deps.storage)?.usdm)?;
            refund::execute(deps, env, &sender, amount, merchant, invoice)
        }
    }
}

fn resolve_refund_address(
    deps: &DepsMut,
    env: &Env,
    sender: &Addr,
    requested: Option<String>,
) -> Result<Addr> {
    Ok(mars_access::recipient(deps.api, env, sender, requested, "payments")?)
}

fn attached_coin(funds: &[Coin]) -> Result<AssetAmount> {
    match funds {
        [coin] => Ok(AssetAmount { asset: Asset::Native(coin.denom.clone()), amount: coin.amount }),
        _ => Err(AccessError::wrong_funds(funds, "one coin").into()),
    }
}

#[entry_point]
pub fn query(deps: Deps, env: Env, msg: QueryMsg) -> Result<Binary> {
    Ok(match msg {
        QueryMsg::Config {} => to_json_binary(&query::config(deps)?),
        QueryMsg::Ownership {} => to_json_binary(&cw_ownable::get_ownership(deps.storage)?),
        QueryMsg::Merchant { merchant } => to_json_binary(&query::merchant(deps, merchant)?),
        QueryMsg::Merchants { start_after, limit } => {
            to_json_binary(&query::merchants(deps, start_after, limit)?)
        }
        QueryMsg::Invoice { merchant, id } => to_json_binary(&query::invoice(deps, merchant, &id)?),
        QueryMsg::Payments { merchant, start_after, limit } => {
            to_json_binary(&query::payments(deps, merchant, start_after, limit)?)
        }
        QueryMsg::Refunds { merchant, start_after, limit } => {
            to_json_binary(&query::refunds(deps, merchant, start_after, limit)?)
        }
        QueryMsg::SimulatePay { invoice, signature, asset, amount, route } => {
            let paid = AssetAmount { asset: asset.check(deps.api)?, amount };
            to_json_binary(&pay::simulate(deps, &env, &Offer { invoice, signature, paid, route }))
        }
        QueryMsg::SimulateRefund { merchant, invoice, sender, usdm } => {
            let sender = checked_address(deps.api, "sender", &sender)?;
            to_json_binary(&Simulation::of(refund::simulate(deps, &sender, usdm, merchant, &invoice)))
        }
        QueryMsg::Pauses {} => to_json_binary(&mars_access::query_pauses(deps.storage, &env, [Switch::Pay])?),
        QueryMsg::Invariants { start_after, limit } => {
            to_json_binary(&query::invariants(deps, start_after, limit.unwrap_or(MAX_LIMIT))?)
        }
    }?)
}

#[entry_point]
pub fn migrate(deps: DepsMut, _env: Env, _msg: MigrateMsg) -> Result {
    Ok(mars_access::upgrade(deps.storage, NAME, VERSION)?)
}
