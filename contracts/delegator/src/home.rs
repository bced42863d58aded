//! When assets may leave their home, and how they return.

use cosmwasm_std::{Addr, Coin, CosmosMsg, Deps, DepsMut, Empty, Env, Response, StdResult, Uint128};
use cw_ownable::Ownership;
use mars_control::{assert_nonzero, query, tokens};
use mars_types::treasury::{AssetsResponse, Level, QueryMsg, Recovery};
use mars_types::{events, token, Asset, AssetUnchecked, Bps, InvalidInput, Invariant};
use serde::{Deserialize, Serialize};

use crate::error::ContractError;
use crate::state::{Books, Config, CONFIG};

type Result<T = Response> = std::result::Result<T, ContractError>;

/// The treasury takes these both with a coin and inside a cw20 `Send`.
#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
enum TreasuryMsg {
    TakeBack {},
    FundSurplus {},
}

/// Part of `SolvencyResponse`. Reading all of it takes more than the 100 locals that chains allow in a function.
#[derive(Deserialize)]
struct Solvency {
    recovery: Option<Recovery>,
    unpriced: Vec<Asset>,
    coverage: Option<Uint128>,
}

/// Refuses unless the treasury can do without the assets in this contract, and would take them back.
pub fn assert_surplus(deps: Deps, env: &Env, config: &Config) -> Result<()> {
    let Invariant { holds, left: creator, right: owner, .. } = treasury_takes_back(deps, env, config)?;
    if !holds {
        return Err(InvalidInput::new("creator of the delegator", creator, owner).into());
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
    // Without a coverage there is no USDM to cover.
    if coverage.is_some_and(|coverage| coverage < Uint128::from(Bps::ONE.0)) {
        return Err(ContractError::CoverageShort { coverage });
    }
    Ok(())
}

/// The creator of this contract owns the treasury.
pub fn treasury_takes_back(deps: Deps, env: &Env, config: &Config) -> Result<Invariant> {
    let creator = deps.querier.query_wasm_contract_info(&env.contract.address)?.creator;
    let ownership: Ownership<String> = query(deps.querier, &config.treasury, &QueryMsg::Ownership {})?;
    Ok(Invariant::equal(
        "creator_owns_the_treasury",
        creator.into_string(),
        ownership.owner.unwrap_or_default(),
    ))
}

/// What can go home of one asset in this contract.
pub struct Idle {
    /// For a coin of USDM or XMS, its token.
    asset: Asset,
    pub amount: Uint128,
    /// The part of USDM or XMS that is here as coins.
    coins: Option<Coin>,
}

impl Idle {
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
        let mut amount = tokens::balance(deps.querier, holder, &asset)?.checked_add(amount_of(&coins))?;
        if config.belongs_to_treasury() && asset == config.asset {
            amount = safe_to_take_back(deps, config, amount)?;
        }
        Ok(Self { asset, amount, coins })
    }
}

/// What was unstaked always returns. Anyone may have sent the rest, and a flood of a failed asset would water down
/// exits, so the rest waits until the treasury would also mint with it.
fn safe_to_take_back(deps: Deps, config: &Config, balance: Uint128) -> Result<Uint128> {
    #[derive(Deserialize)]
    struct Simulation {
        receipt: Option<Empty>,
    }
    let returning = Books::load(deps.storage)?.returning;
    let amount = balance.saturating_sub(returning);
    let mint =
        QueryMsg::SimulateMint { asset: config.asset.clone().into(), amount, min_out: None, deadline: None };
    let would_mint =
        || matches!(query(deps.querier, &config.treasury, &mint), Ok(Simulation { receipt: Some(_) }));
    Ok(if amount.is_zero() || would_mint() { balance } else { returning })
}

fn amount_of(coins: &Option<Coin>) -> Uint128 {
    coins.as_ref().map_or(Uint128::zero(), |coin| coin.amount)
}

pub fn give_back(deps: DepsMut, env: &Env, asset: Option<AssetUnchecked>) -> Result {
    let config = CONFIG.load(deps.storage)?;
    let asset = asset.map_or_else(|| Ok(config.asset.clone()), |asset| asset.check(deps.api))?;
    let Idle { asset, amount, coins } = Idle::query(deps.as_ref(), &env.contract.address, &config, asset)?;
    assert_nonzero(amount)?;
    if asset == config.asset {
        let returned = if config.bonds_xms() { amount_of(&coins) } else { amount };
        let books = Books::load(deps.storage)?;
        Books { returning: books.returning.saturating_sub(returned), ..books }.save(deps.storage, &config)?;
    }
    let mut response = Response::new().add_attribute("action", "give_back");
    if let (Asset::Cw20(token), Some(coins)) = (&asset, coins) {
        response =
            response.add_message(tokens::execute(token, &token::ExecuteMsg::FromCoins {}, vec![coins])?);
    }
    Ok(response.add_message(pay_home(&config, &asset, amount)?).add_event(events::GivenBack {
        asset,
        amount,
        recipient: config.home,
    }))
}

fn pay_home(config: &Config, asset: &Asset, amount: Uint128) -> StdResult<CosmosMsg> {
    if !config.belongs_to_treasury() {
        return tokens::pay(asset, &config.home, amount);
    }
    // Anyone can put other assets here, so these have to pass the treasury's checks of a gift.
    let msg = if *asset == config.asset { TreasuryMsg::TakeBack {} } else { TreasuryMsg::FundSurplus {} };
    match asset {
        Asset::Cw20(token) => tokens::send(token, &config.treasury, amount, &msg),
        Asset::Native(denom) => tokens::execute(&config.treasury, &msg, vec![Coin::new(amount, denom)]),
    }
}
