//! Solvency checks for staking treasury assets, and transfers back to the `home` address.

use cosmwasm_std::{Addr, Coin, CosmosMsg, Deps, DepsMut, Empty, Env, Response, StdResult, Uint128};
use cw_ownable::Ownership;
use mars_access::{assert_nonzero, assert_owner, query, subtract, tokens};
use mars_types::treasury::{AssetsResponse, Level, QueryMsg, Recovery};
use mars_types::{events, token, Asset, AssetUnchecked, Bps, InvalidInput, Invariant};
use serde::{Deserialize, Serialize};

use crate::error::ContractError;
use crate::state::{Config, Totals, CONFIG};

type Result<T = Response> = std::result::Result<T, ContractError>;

/// Treasury deposit messages, sent either with attached coins or as a cw20 `Send` hook.
#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
enum TreasuryMsg {
    TakeBack {},
    FundSurplus {},
}

/// A subset of `SolvencyResponse`. Deserializing the full type would exceed the chain's limit of
/// 100 locals per Wasm function.
#[derive(Deserialize)]
struct Solvency {
    recovery: Option<Recovery>,
    unpriced: Vec<Asset>,
    coverage: Option<Uint128>,
}

/// Fails unless the treasury is fully backed without this contract's assets, and would accept their return.
pub fn assert_surplus(deps: Deps, env: &Env, config: &Config) -> Result<()> {
    let Invariant { holds, left: creator, right: owner, .. } = creator_owns_treasury(deps, env, config)?;
    if !holds {
        return Err(InvalidInput::new("delegator creator", creator, owner).into());
    }
    let AssetsResponse { assets } = query(deps.querier, &config.treasury, &QueryMsg::Assets {})?;
    let level = assets.iter().find(|entry| entry.asset == config.asset).map(|entry| entry.level);
    if !matches!(level, Some(Level::LayerOne | Level::DeFi)) {
        return Err(InvalidInput::new("asset", &config.asset, "an asset of class 3 or 4").into());
    }
    let Solvency { recovery, unpriced, coverage } =
        query(deps.querier, &config.treasury, &QueryMsg::Solvency {})?;
    if recovery.is_some() {
        return Err(ContractError::Recovery);
    }
    if !unpriced.is_empty() {
        return Err(ContractError::CoverageShort { coverage: None });
    }
    // Coverage is undefined when users hold no USDM.
    if coverage.is_some_and(|coverage| coverage < Uint128::from(Bps::ONE.0)) {
        return Err(ContractError::CoverageShort { coverage });
    }
    Ok(())
}

/// Checks the invariant that this contract was instantiated by the treasury's owner.
pub fn creator_owns_treasury(deps: Deps, env: &Env, config: &Config) -> Result<Invariant> {
    let creator = deps.querier.query_wasm_contract_info(&env.contract.address)?.creator;
    let ownership: Ownership<String> = query(deps.querier, &config.treasury, &QueryMsg::Ownership {})?;
    Ok(Invariant::equal(
        "creator_owns_the_treasury",
        creator.into_string(),
        ownership.owner.unwrap_or_default(),
    ))
}

/// The returnable balance of one asset.
pub struct IdleBalance {
    /// USDM and XMS are always identified by their cw20 token.
    asset: Asset,
    pub amount: Uint128,
    /// The part of a USDM or XMS balance that is held as bank coins.
    coins: Option<Coin>,
}

impl IdleBalance {
    pub fn query(deps: Deps, holder: &Addr, config: &Config, mut asset: Asset) -> Result<Self> {
        let mut coins = None;
        for token in [&config.usdm, &config.xms] {
            let Some(denom) = token::query_coin(&deps.querier, token)? else { continue };
            let token = Asset::Cw20(token.clone());
            if asset == token || asset == Asset::Native(denom.clone()) {
                asset = token;
                coins =
                    Some(deps.querier.query_balance(holder, denom)?).filter(|coin| !coin.amount.is_zero());
            }
        }
        let mut amount = tokens::balance(deps.querier, holder, &asset)?.checked_add(coin_amount(&coins))?;
        if config.belongs_to_treasury() && asset == config.asset {
            amount = returnable_amount(deps, config, amount)?;
        }
        Ok(Self { asset, amount, coins })
    }
}

/// Returns how much of `balance` can be sent back to the treasury. Unstaked funds always qualify.
/// Any excess may be a donation, which could dilute exits if the asset has collapsed, so it is held
/// until the treasury would accept it in a mint.
fn returnable_amount(deps: Deps, config: &Config, balance: Uint128) -> Result<Uint128> {
    #[derive(Deserialize)]
    struct Simulation {
        receipt: Option<Empty>,
    }
    let returning = Totals::load(deps.storage)?.returning;
    let amount = balance.saturating_sub(returning);
    let mint =
        QueryMsg::SimulateMint { asset: config.asset.clone().into(), amount, min_out: None, deadline: None };
    let would_mint =
        || matches!(query(deps.querier, &config.treasury, &mint), Ok(Simulation { receipt: Some(_) }));
    Ok(if amount.is_zero() || would_mint() { balance } else { returning })
}

fn coin_amount(coins: &Option<Coin>) -> Uint128 {
    coins.as_ref().map_or(Uint128::zero(), |coin| coin.amount)
}

/// Sends the returnable balance of an asset to the `home` address. Anyone can call this.
pub fn give_back(deps: DepsMut, env: &Env, asset: Option<AssetUnchecked>) -> Result {
    let config = CONFIG.load(deps.storage)?;
    let asset = asset.map_or_else(|| Ok(config.asset.clone()), |asset| asset.check(deps.api))?;
    let IdleBalance { asset, amount, coins } =
        IdleBalance::query(deps.as_ref(), &env.contract.address, &config, asset)?;
    assert_nonzero(amount)?;
    if asset == config.asset {
        let returned = if config.delegates_xms() { coin_amount(&coins) } else { amount };
        let totals = Totals::load(deps.storage)?;
        Totals { returning: totals.returning.saturating_sub(returned), ..totals }
            .save(deps.storage, &config)?;
    }
    let mut response = Response::new().add_attribute("action", "give_back");
    if let (Asset::Cw20(token), Some(coins)) = (&asset, coins) {
        response =
            response.add_message(tokens::execute(token, &token::ExecuteMsg::FromCoins {}, vec![coins])?);
    }
    Ok(response.add_message(return_funds_msg(&config, &asset, amount)?).add_event(events::GivenBack {
        asset,
        amount,
        recipient: config.home,
    }))
}

/// Lets the owner send funds to the `home` address. The amount is explicit, to exclude donations
/// made during the DAO's vote. `returning` is unchanged, so unstaked funds remain returnable.
pub fn release(deps: Deps, env: &Env, sender: &Addr, amount: Uint128) -> Result {
    assert_owner(deps.storage, sender)?;
    assert_nonzero(amount)?;
    let config = CONFIG.load(deps.storage)?;
    let balance = tokens::balance(deps.querier, &env.contract.address, &config.asset)?;
    subtract(balance.u128(), amount, "the delegator's balance")?;
    Ok(Response::new()
        .add_attribute("action", "release")
        .add_message(return_funds_msg(&config, &config.asset, amount)?)
        .add_event(events::GivenBack { asset: config.asset, amount, recipient: config.home }))
}

fn return_funds_msg(config: &Config, asset: &Asset, amount: Uint128) -> StdResult<CosmosMsg> {
    if !config.belongs_to_treasury() {
        return tokens::pay(asset, &config.home, amount);
    }
    // Any other asset may be an unsolicited transfer, so it must pass the treasury's donation
    // checks.
    let msg = if *asset == config.asset { TreasuryMsg::TakeBack {} } else { TreasuryMsg::FundSurplus {} };
    match asset {
        Asset::Cw20(token) => tokens::send(token, &config.treasury, amount, &msg),
        Asset::Native(denom) => tokens::execute(&config.treasury, &msg, vec![Coin::new(amount, denom)]),
    }
}
