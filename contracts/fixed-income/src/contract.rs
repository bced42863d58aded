use cosmwasm_std::{
    entry_point, to_json_binary, Addr, Api, Binary, Coin, Deps, DepsMut, Env, MessageInfo, Response,
};
use cw20::Cw20ReceiveMsg;
use mars_access::{assert_deadline, assert_token, nonpayable, parse_hook, AccessError, Received};
use mars_types::fixed_income::{Cw20HookMsg, ExecuteMsg, InstantiateMsg, MigrateMsg, QueryMsg, Switch};
use mars_types::pause::GUARDIAN_PAUSE;
use mars_types::{checked_address, Asset, AssetUnchecked, Simulation};

use crate::borrower::LoanKey;
use crate::error::ContractError;
use crate::pay::{Payment, Payout};
use crate::state::{Config, ReserveMinimums, Totals, CONFIG, PARAMS, RESERVE_MINIMUMS, TOTALS};
use crate::{
    auction, borrow, claim, foreclose, invariants, lend, liquidate, overdue, provide, query, repay, reserve,
    roll, sell, settings, take, transfer, withdraw,
};

const NAME: &str = "mars:fixed-income";
const VERSION: &str = env!("CARGO_PKG_VERSION");
/// Supported cw20 hooks, listed in error messages.
const HOOKS: &str = "lend, provide_up_to, repay, liquidate, fund, borrow";

type Result<T = Response> = std::result::Result<T, ContractError>;

#[entry_point]
pub fn instantiate(mut deps: DepsMut, env: Env, info: MessageInfo, msg: InstantiateMsg) -> Result {
    mars_access::initialize(deps.branch(), &env, &info, (NAME, VERSION), &msg.owner, msg.guardian)?;
    let config = Config {
        usdm: checked_address(deps.api, "usdm", &msg.usdm)?,
        treasury: checked_address(deps.api, "treasury", &msg.treasury)?,
        oracle: checked_address(deps.api, "oracle", &msg.oracle)?,
        fee_collector: checked_address(deps.api, "fee_collector", &msg.fee_collector)?,
    };
    CONFIG.save(deps.storage, &config)?;
    let params = msg.params.unwrap_or_default();
    params.check()?;
    PARAMS.save(deps.storage, &params)?;
    TOTALS.save(deps.storage, &Totals::default())?;
    RESERVE_MINIMUMS.save(deps.storage, &ReserveMinimums::default())?;
    Ok(Response::new().add_attribute("action", "instantiate").add_attribute("owner", msg.owner))
}

#[entry_point]
pub fn execute(deps: DepsMut, env: Env, info: MessageInfo, msg: ExecuteMsg) -> Result {
    if !matches!(msg, ExecuteMsg::Borrow { .. }) {
        nonpayable(&info)?;
    }
    let (env, sender) = (&env, info.sender);
    match msg {
        ExecuteMsg::Receive(hook) => receive_cw20(deps, env, &sender, hook),
        ExecuteMsg::Borrow { date, asset, notes, min_out, deadline, recipient } => {
            let recipient = validate_recipient_and_deadline(deps.api, env, &sender, recipient, deadline)?;
            let key = loan_key(deps.api, date, &asset, sender)?;
            let collateral = attached_collateral(&info.funds, &key.asset)?;
            borrow::execute(deps, env, &key, collateral, notes, Payout { recipient, min_out })
        }
        ExecuteMsg::Take { date, asset, amount, recipient } => {
            let recipient = resolve_recipient(deps.api, env, &sender, recipient)?;
            let key = loan_key(deps.api, date, &asset, sender)?;
            take::execute(deps, env, &key, amount, &recipient)
        }
        ExecuteMsg::Roll { from, to, asset, notes, min_out, deadline } => {
            let key = loan_key(deps.api, from, &asset, sender)?;
            assert_deadline(env, deadline)?;
            roll::execute(deps, env, &key, to, notes, min_out)
        }
        ExecuteMsg::Sell { date, notes, min_out, deadline, recipient } => {
            let recipient = validate_recipient_and_deadline(deps.api, env, &sender, recipient, deadline)?;
            sell::execute(deps, env, sender, date, notes, Payout { recipient, min_out })
        }
        ExecuteMsg::Withdraw { date, units, recipient } => {
            let recipient = resolve_recipient(deps.api, env, &sender, recipient)?;
            withdraw::execute(deps, env, sender, date, units, &recipient)
        }
        ExecuteMsg::Transfer { date, notes, to: requested } => {
            let recipient = resolve_recipient(deps.api, env, &sender, Some(requested))?;
            transfer::execute(deps, env, sender, date, notes, recipient)
        }
        ExecuteMsg::Claim { date, recipient } => {
            let recipient = resolve_recipient(deps.api, env, &sender, recipient)?;
            claim::execute(deps, env, sender, date, &recipient)
        }
        ExecuteMsg::Collect {} => reserve::collect(deps, sender),
        ExecuteMsg::Cover { date } => reserve::cover(deps, env, sender, date),
        ExecuteMsg::SetReserveFloor { floor } => reserve::set_floor(deps, sender, floor),
        ExecuteMsg::Auction { date, asset, borrower } => {
            let key = parse_loan_key(deps.api, date, &asset, &borrower)?;
            auction::execute(deps, env, sender, key)
        }
        ExecuteMsg::Foreclose { date, asset, borrower } => {
            let key = parse_loan_key(deps.api, date, &asset, &borrower)?;
            foreclose::execute(deps, env, &sender, &key)
        }
        ExecuteMsg::ClaimCollateral { date, asset, recipient } => {
            let (recipient, asset) =
                (resolve_recipient(deps.api, env, &sender, recipient)?, asset.check(deps.api)?);
            foreclose::claim(deps, env, &sender, date, &asset, &recipient)
        }
        ExecuteMsg::ListCollateral { asset, cap } => {
            let asset = asset.check(deps.api)?;
            settings::list_collateral(deps, &sender, asset, cap)
        }
        ExecuteMsg::UpdateCollateral { asset, cap, open } => {
            let asset = asset.check(deps.api)?;
            settings::update_collateral(deps, &sender, asset, cap, open)
        }
        ExecuteMsg::UpdateParams { params } => settings::update_params(deps, &sender, params),
        ExecuteMsg::LowerCap { asset, cap } => {
            let asset = asset.check(deps.api)?;
            settings::lower_cap(deps, env, &sender, asset, cap)
        }
        ExecuteMsg::Pause { switch } => {
            let name = switch.to_string();
            Ok(mars_access::pause_switch(deps, env, &sender, &name, GUARDIAN_PAUSE)?)
        }
        ExecuteMsg::ConfirmPause { switch } => {
            Ok(mars_access::confirm_pause(deps.storage, env, &sender, &switch.to_string())?)
        }
        ExecuteMsg::Unpause { switch } => {
            if switch == Switch::Trade {
                overdue::record_unpause(deps.storage, env.block.time.seconds())?;
            }
            Ok(mars_access::unpause(deps.storage, env, &sender, &switch.to_string())?)
        }
        ExecuteMsg::SetGuardian { guardian } => Ok(mars_access::set_guardian(deps, env, &sender, guardian)?),
        ExecuteMsg::UpdateOwnership(action) => Ok(mars_access::update_ownership(deps, env, &sender, action)?),
    }
}

/// Handles a cw20 hook. Any contract can call this, so `token` must be USDM or a listed collateral asset.
fn receive_cw20(deps: DepsMut, env: &Env, token: &Addr, hook: Cw20ReceiveMsg) -> Result {
    let Received { sender, amount, message } = parse_hook(deps.api, hook, HOOKS)?;
    if let Cw20HookMsg::Borrow { date, notes, min_out, deadline, recipient } = message {
        let recipient = validate_recipient_and_deadline(deps.api, env, &sender, recipient, deadline)?;
        let key = LoanKey { date, asset: Asset::Cw20(token.clone()), borrower: sender };
        return borrow::execute(deps, env, &key, amount.u128(), notes, Payout { recipient, min_out });
    }
    assert_token(token, &CONFIG.load(deps.storage)?.usdm)?;
    let payment = &Payment { sender, usdm: amount.u128() };
    match message {
        Cw20HookMsg::Lend { date, notes, deadline, recipient } => {
            let recipient =
                validate_recipient_and_deadline(deps.api, env, &payment.sender, recipient, deadline)?;
            lend::execute(deps, env, payment, date, notes, recipient)
        }
        Cw20HookMsg::ProvideUpTo { date, buy, max_notes, min_units, deadline } => {
            assert_deadline(env, deadline)?;
            provide::execute(deps, env, payment, date, buy, provide::Limits { max_notes, min_units })
        }
        Cw20HookMsg::Repay { date, asset, borrower, notes, deadline } => {
            let borrower = match borrower {
                Some(borrower) => checked_address(deps.api, "borrower", &borrower)?,
                None => payment.sender.clone(),
            };
            let key = loan_key(deps.api, date, &asset, borrower)?;
            assert_deadline(env, deadline)?;
            repay::execute(deps, env, payment, &key, notes)
        }
        Cw20HookMsg::Liquidate { date, asset, borrower, min_taken, deadline, recipient } => {
            let key = parse_loan_key(deps.api, date, &asset, &borrower)?;
            let recipient =
                validate_recipient_and_deadline(deps.api, env, &payment.sender, recipient, deadline)?;
            liquidate::execute(deps, env, payment, &key, min_taken, &recipient)
        }
        Cw20HookMsg::Fund { date } => reserve::fund(deps, env, payment, date),
        // Unreachable: `Borrow` is handled above.
        Cw20HookMsg::Borrow { .. } => Err(AccessError::UnknownHook { bytes: 0, known: HOOKS }.into()),
    }
}

fn resolve_recipient(api: &dyn Api, env: &Env, sender: &Addr, requested: Option<String>) -> Result<Addr> {
    Ok(mars_access::recipient(api, env, sender, requested, "fixed income")?)
}

/// Resolves the recipient and checks the deadline.
fn validate_recipient_and_deadline(
    api: &dyn Api,
    env: &Env,
    sender: &Addr,
    requested: Option<String>,
    deadline: u64,
) -> Result<Addr> {
    let recipient = resolve_recipient(api, env, sender, requested)?;
    assert_deadline(env, deadline)?;
    Ok(recipient)
}

fn loan_key(api: &dyn Api, date: u64, asset: &AssetUnchecked, borrower: Addr) -> Result<LoanKey> {
    Ok(LoanKey { date, asset: asset.check(api)?, borrower })
}

fn parse_loan_key(api: &dyn Api, date: u64, asset: &AssetUnchecked, borrower: &str) -> Result<LoanKey> {
    loan_key(api, date, asset, checked_address(api, "borrower", borrower)?)
}

/// Returns the amount of native collateral sent with the message, or 0 if no funds were sent.
fn attached_collateral(funds: &[Coin], asset: &Asset) -> Result<u128> {
    match (funds, asset) {
        ([], _) => Ok(0),
        ([coin], Asset::Native(denom)) if coin.denom == *denom => Ok(coin.amount.u128()),
        _ => Err(AccessError::wrong_funds(funds, "only the collateral coin, or none").into()),
    }
}

#[entry_point]
pub fn query(deps: Deps, env: Env, msg: QueryMsg) -> Result<Binary> {
    let (env, api) = (&env, deps.api);
    let loan = |date: u64, asset: &AssetUnchecked, borrower: &str| parse_loan_key(api, date, asset, borrower);
    let account = |address: &str| checked_address(api, "address", address);
    Ok(match msg {
        QueryMsg::Config {} => to_json_binary(&query::config(deps)?),
        QueryMsg::Ownership {} => to_json_binary(&cw_ownable::get_ownership(deps.storage)?),
        QueryMsg::Collateral {} => to_json_binary(&query::collateral(deps)?),
        QueryMsg::Dates { start_after, limit } => {
            to_json_binary(&query::dates(deps, env, start_after, limit)?)
        }
        QueryMsg::Date { date } => to_json_binary(&query::date(deps, env, date)?),
        QueryMsg::Account { date, address } => {
            to_json_binary(&query::account(deps, date, account(&address)?)?)
        }
        QueryMsg::Loan { date, asset, borrower } => {
            to_json_binary(&query::loan(deps, env, &loan(date, &asset, &borrower)?)?)
        }
        QueryMsg::Loans { date, start_after, limit } => {
            to_json_binary(&query::loans(deps, env, date, start_after, limit)?)
        }
        QueryMsg::SimulateLend { date, size } => {
            to_json_binary(&Simulation::of(lend::simulate(deps, env, date, size)))
        }
        QueryMsg::SimulateProvide { date, address, usdm, buy } => {
            let payment = Payment { sender: account(&address)?, usdm: usdm.u128() };
            to_json_binary(&Simulation::of(provide::simulate(deps, env, &payment, date, buy)))
        }
        QueryMsg::SimulateRepay { date, asset, borrower, size } => {
            let key = loan(date, &asset, &borrower)?;
            to_json_binary(&Simulation::of(repay::simulate(deps, env, &key, size)))
        }
        QueryMsg::SimulateLiquidate { date, asset, borrower, usdm } => {
            let key = loan(date, &asset, &borrower)?;
            to_json_binary(&Simulation::of(liquidate::simulate(deps, env, &key, usdm)))
        }
        QueryMsg::SimulateBorrow { date, asset, borrower, collateral, size } => {
            let key = loan(date, &asset, &borrower)?;
            to_json_binary(&Simulation::of(borrow::simulate(deps, env, &key, collateral, size)))
        }
        QueryMsg::SimulateTake { date, asset, borrower, amount } => {
            let key = loan(date, &asset, &borrower)?;
            to_json_binary(&Simulation::of(take::simulate(deps, env, &key, amount)))
        }
        QueryMsg::SimulateRoll { from, to, asset, borrower, size } => {
            let key = loan(from, &asset, &borrower)?;
            to_json_binary(&Simulation::of(roll::simulate(deps, env, &key, to, size)))
        }
        QueryMsg::SimulateSell { date, address, size } => {
            to_json_binary(&Simulation::of(sell::simulate(deps, env, &account(&address)?, date, size)))
        }
        QueryMsg::SimulateWithdraw { date, address, units } => {
            to_json_binary(&Simulation::of(withdraw::simulate(deps, env, &account(&address)?, date, units)))
        }
        QueryMsg::SimulateClaim { date, address } => {
            to_json_binary(&Simulation::of(claim::simulate(deps, env, &account(&address)?, date)))
        }
        QueryMsg::SimulateAuction { date, asset, borrower } => {
            to_json_binary(&Simulation::of(auction::simulate(deps, env, &loan(date, &asset, &borrower)?)))
        }
        QueryMsg::SimulateForeclose { date, asset, borrower } => {
            to_json_binary(&Simulation::of(foreclose::simulate(deps, env, &loan(date, &asset, &borrower)?)))
        }
        QueryMsg::Foreclosed { date, address } => {
            to_json_binary(&foreclose::query(deps, env, date, &account(&address)?)?)
        }
        QueryMsg::Reserve {} => to_json_binary(&reserve::query(deps.storage)?),
        QueryMsg::Pauses {} => {
            to_json_binary(&mars_access::query_pauses(deps.storage, env, [Switch::Trade, Switch::Borrow])?)
        }
        QueryMsg::Invariants {} => to_json_binary(&invariants::check(deps, env)?),
    }?)
}

#[entry_point]
pub fn migrate(deps: DepsMut, _env: Env, _msg: MigrateMsg) -> Result {
    let response = mars_access::upgrade(deps.storage, NAME, VERSION)?;
    crate::migrate::migrate_state(deps.storage)?;
    Ok(response)
}
