//! Staking, unstaking and claiming, with validators or in another DAO.

use cosmwasm_std::{Addr, Coin, CosmosMsg, Deps, DepsMut, Env, Response, Uint128};
use mars_access::{assert_nonzero, assert_owner, subtract, tokens};
use mars_types::delegator::{Venue, MAX_VALIDATORS};
use mars_types::treasury::query_recovery;
use mars_types::{events, token, Asset, InvalidInput, ListError};

use crate::error::ContractError;
use crate::state::{Config, Totals, CONFIG};
use crate::{chain, dao_dao, home};

type Result<T = Response> = std::result::Result<T, ContractError>;

/// Current staked amounts, by validator or staking contract.
pub struct Stakes(pub Vec<(String, Uint128)>);

impl Stakes {
    pub fn query(deps: Deps, env: &Env, config: &Config) -> Result<Self> {
        Ok(Self(match &config.venue {
            Venue::Chain {} => {
                let delegations = chain::delegations(deps.querier, &env.contract.address)?;
                delegations.into_iter().map(|entry| (entry.validator, entry.amount.amount)).collect()
            }
            Venue::Contract { staking, .. } => {
                vec![(staking.into(), dao_dao::staked(deps.querier, env, staking, &config.asset)?)]
            }
        }))
    }

    pub fn total(&self) -> Result<Uint128> {
        Ok(self.0.iter().try_fold(Uint128::zero(), |sum, (_, amount)| sum.checked_add(*amount))?)
    }

    fn staked_with(&self, validator: &str) -> Uint128 {
        self.0.iter().find(|(name, _)| name == validator).map_or(Uint128::zero(), |(_, amount)| *amount)
    }

    /// Caps `amount` at the current stake. Otherwise a validator could make any proposal to unstake
    /// fail by incurring a small slash during the vote.
    fn cap_at_stake(&self, amount: Uint128, validator: &str) -> Result<Uint128> {
        assert_nonzero(amount)?;
        match self.staked_with(validator) {
            staked if staked.is_zero() => Err(ListError::not_found("stake", validator).into()),
            staked => Ok(amount.min(staked)),
        }
    }

    /// Limits the number of validators, so that `claim` can withdraw all rewards in one
    /// transaction.
    fn assert_validator_limit(&self, validator: &str) -> Result<()> {
        let others = self.0.iter().filter(|(name, _)| name != validator).count();
        Ok(ListError::unless_at_most("validators", others.saturating_add(1), MAX_VALIDATORS)?)
    }
}

pub fn stake(deps: DepsMut, env: &Env, sender: &Addr, amount: Uint128, validator: Option<String>) -> Result {
    assert_owner(deps.storage, sender)?;
    let config = CONFIG.load(deps.storage)?;
    let validator = stake_target(&config.venue, validator)?;
    let convert = prepare_payment(deps.as_ref(), env, &config, amount)?;
    let stakes = Stakes::query(deps.as_ref(), env, &config)?;
    stakes.assert_validator_limit(&validator)?;
    let stake = match &config.venue {
        Venue::Chain {} => {
            chain::delegate(&env.contract.address, &validator, staking_coin(deps.as_ref(), &config, amount)?)
        }
        Venue::Contract { staking, .. } => dao_dao::stake(staking, &config.asset, amount)?,
    };
    let totals = Totals { staked: stakes.total()?.checked_add(amount)?, ..Totals::load(deps.storage)? };
    totals.save(deps.storage, &config)?;
    Ok(Response::new()
        .add_attribute("action", "stake")
        .add_messages(convert)
        .add_message(stake)
        .add_event(events::VenueStaked { asset: config.asset, amount, validator }))
}

pub fn redelegate(deps: Deps, env: &Env, sender: &Addr, amount: Uint128, from: String, to: String) -> Result {
    assert_owner(deps.storage, sender)?;
    let config = CONFIG.load(deps.storage)?;
    assert_native_staking(&config.venue, "redelegate")?;
    let mut stakes = Stakes::query(deps, env, &config)?;
    let amount = stakes.cap_at_stake(amount, &from)?;
    if amount == stakes.staked_with(&from) {
        stakes.0.retain(|(validator, _)| *validator != from);
    }
    stakes.assert_validator_limit(&to)?;
    let coin = staking_coin(deps, &config, amount)?;
    Ok(Response::new()
        .add_attribute("action", "redelegate")
        .add_message(chain::redelegate(&env.contract.address, from.clone(), to.clone(), coin))
        .add_event(events::VenueUnstaked { asset: config.asset.clone(), amount, validator: from })
        .add_event(events::VenueStaked { asset: config.asset, amount, validator: to }))
}

pub fn unstake(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    amount: Uint128,
    validator: Option<String>,
) -> Result {
    let config = CONFIG.load(deps.storage)?;
    // Anyone can unstake in recovery mode, except for the DAO's validator stake, which protects the
    // treasury from hostile chain proposals.
    if config.delegates_dao_funds() || query_recovery(&deps.querier, &config.treasury)?.is_none() {
        assert_owner(deps.storage, sender)?;
    }
    let validator = stake_target(&config.venue, validator)?;
    let stakes = Stakes::query(deps.as_ref(), env, &config)?;
    let (amount, staked) = (stakes.cap_at_stake(amount, &validator)?, stakes.staked_with(&validator));
    // Concurrent unbonding entries are limited, so an attacker could fill them with dust.
    if amount < staked && !cw_ownable::is_owner(deps.storage, sender)? {
        return Err(ContractError::PartialUnstake { amount, staked });
    }
    let unstake = match &config.venue {
        Venue::Chain {} => chain::undelegate(
            &env.contract.address,
            &validator,
            staking_coin(deps.as_ref(), &config, amount)?,
        ),
        Venue::Contract { staking, .. } => dao_dao::unstake(staking, amount)?,
    };
    let returning = Totals::load(deps.storage)?.returning.checked_add(amount)?;
    Totals { staked: stakes.total()?.checked_sub(amount)?, returning }.save(deps.storage, &config)?;
    Ok(Response::new()
        .add_attribute("action", "unstake")
        .add_message(unstake)
        .add_event(events::VenueUnstaked { asset: config.asset, amount, validator }))
}

/// Claims staking rewards or unbonded tokens, and records any slashing. Succeeds even with nothing
/// to claim, so it is always safe to call before `give_back`.
pub fn claim(deps: DepsMut, env: &Env) -> Result {
    let config = CONFIG.load(deps.storage)?;
    let stakes = Stakes::query(deps.as_ref(), env, &config)?;
    let (totals, staked) = (Totals::load(deps.storage)?, stakes.total()?);
    let mut messages = match &config.venue {
        Venue::Chain {} => {
            let withdraw = |(validator, _)| chain::withdraw_rewards(&env.contract.address, validator);
            stakes.0.into_iter().map(withdraw).collect()
        }
        Venue::Contract { staking, .. } if dao_dao::claimable(deps.querier, env, staking)?.is_zero() => {
            vec![]
        }
        Venue::Contract { staking, .. } => vec![dao_dao::claim(staking)?],
    };
    // Burn the cw20 tokens backing slashed XMS, which would otherwise count as circulating.
    if config.delegates_xms() && staked < totals.staked {
        messages.push(tokens::execute(&config.xms, &token::ExecuteMsg::BurnLost {}, vec![])?);
    }
    Totals { staked, ..totals }.save(deps.storage, &config)?;
    Ok(Response::new().add_attribute("action", "claim").add_messages(messages))
}

/// Checks that `amount` can be staked or deposited. If the asset is XMS staked with validators,
/// returns a message that converts it to bank coins.
///
/// The DAO sends cw20 XMS and the chain returns bank coins. Only the cw20 balance is spent, so no
/// XMS is counted in both `staked` and `returning`.
pub fn prepare_payment(deps: Deps, env: &Env, config: &Config, amount: Uint128) -> Result<Option<CosmosMsg>> {
    assert_nonzero(amount)?;
    if config.belongs_to_treasury() {
        home::assert_surplus(deps, env, config)?;
    }
    let balance = tokens::balance(deps.querier, &env.contract.address, &config.asset)?;
    subtract(balance.u128(), amount, "the delegator's balance")?;
    Ok(config
        .delegates_xms()
        .then(|| tokens::to_coins(&config.xms, &env.contract.address, amount))
        .transpose()?)
}

/// Returns `amount` as a `Coin`. Fails unless the asset matches the chain's staking denom.
pub fn staking_coin(deps: Deps, config: &Config, amount: Uint128) -> Result<Coin> {
    let denom = match &config.asset {
        Asset::Cw20(token) => tokens::coin_of(deps.querier, token)?,
        Asset::Native(denom) if token::query_coin(&deps.querier, &config.xms)?.as_ref() == Some(denom) => {
            return Err(InvalidInput::new("asset", denom, "the XMS token instead of its coin").into());
        }
        Asset::Native(denom) => denom.clone(),
    };
    let bonded = chain::bonded_denom(deps.querier)?;
    if denom != bonded {
        return Err(InvalidInput::new("staking coin", denom, bonded).into());
    }
    Ok(Coin { denom, amount })
}

pub fn assert_native_staking(venue: &Venue, what: &'static str) -> Result<()> {
    match venue {
        Venue::Chain {} => Ok(()),
        Venue::Contract { .. } => Err(ContractError::WrongVenue { what, needs: "chain" }),
    }
}

/// Resolves the address to stake with: a validator, or an external DAO's staking contract.
fn stake_target(venue: &Venue, validator: Option<String>) -> Result<String> {
    match (venue, validator) {
        (_, Some(validator)) => assert_native_staking(venue, "a validator").map(|()| validator),
        (Venue::Contract { staking, .. }, None) => Ok(staking.into()),
        (Venue::Chain {}, None) => {
            Err(InvalidInput::new("validator", "none", "a validator's address").into())
        }
    }
}
