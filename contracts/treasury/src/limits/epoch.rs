use cosmwasm_std::{Decimal, Deps, DepsMut, Env, Event, Response, Storage, Uint128};
use mars_math::{Ceiling, CeilingRules};
use mars_types::oracle::Market;
use mars_types::treasury::{Budget, CapTerm, ControlRatio, Params, Recovery, ReserveLimits, DAY};
use mars_types::{events, token, Asset, Bps, Epoch, RefusalCode, TokenBucket};

use crate::error::ContractError;
use crate::limits::recovery::{self, Change, PegReading, RecoveryInputs};
use crate::limits::{budget, control_ratio, queue, reserve_limits};
use crate::state::{EpochState, State, DAY_BUDGET, EPOCH_BUDGET, EPOCH_STATE, MINT_LIMIT};
use crate::valuation::assets::External;
use crate::valuation::circulating;
use crate::valuation::prices::{self, Prices};
use crate::valuation::supplies::Supplies;

/// Initial state: the previous epoch counts as closed, with a cap of 0 and the minimum ceiling.
pub fn start(storage: &mut dyn Storage, now: u64, params: &Params) -> Result<(), ContractError> {
    let floor = params.ceiling.floor;
    let epoch_state = EpochState {
        epoch: Epoch::at(now).previous(),
        closed_at: now,
        ceiling: floor,
        day: now / DAY,
        day_base: floor,
        // There are no assets yet.
        control: Some(ControlRatio { external_high: Uint128::zero(), all_priced: true, ratio: None }),
        ..EpochState::default()
    };
    MINT_LIMIT.save(storage, &TokenBucket::full(mint_capacity(params, &epoch_state)?, now))?;
    EPOCH_STATE.save(storage, &epoch_state)?;
    Ok(())
}

/// Closes the epoch if it has ended, and refreshes the next non-circulating XMS report that is due. The mint
/// limit is saved only at an epoch close, because refills round down and frequent calls would stop a small
/// limit from refilling.
pub fn poke(deps: DepsMut, env: &Env) -> Result<Response, ContractError> {
    let epoch = CurrentEpoch::now(deps.as_ref(), env)?;
    if epoch.closed_now {
        epoch.save(deps.storage)?;
    }
    Ok(Response::new()
        .add_attribute("action", "poke")
        .add_events(epoch.events())
        .add_submessages(circulating::next_query(deps.storage, env)?))
}

/// The current epoch's limits, including the effect of a pending epoch close.
#[derive(Clone)]
pub struct CurrentEpoch {
    pub state: EpochState,
    pub mint_limit: TokenBucket,
    /// The budget stored by the last redemption, until [`CurrentEpoch::refresh_budgets`] refreshes it.
    epoch_budget: Option<TokenBucket>,
    day_budget: Option<TokenBucket>,
    /// Loaded by [`CurrentEpoch::refresh_budgets`], if the owner has set any.
    reserve_limits: Option<ReserveLimits>,
    budgets_spent: bool,
    closed_now: bool,
    changed: bool,
    /// The active recovery, if any.
    pub recovery: Option<Recovery>,
    change: Option<Change>,
}

impl CurrentEpoch {
    /// Loads the current limits, for callers that need no other prices. Queries the oracle only if an epoch
    /// close is due.
    pub fn now(deps: Deps, env: &Env) -> Result<Self, ContractError> {
        let stored = Self::stored(deps.storage, env.block.time.seconds())?;
        if !stored.due(env) {
            return Ok(stored);
        }
        let state = State::load(deps.storage)?;
        let prices = Prices::query(deps, &state.config.oracle, vec![], Some(&state.config.xms));
        stored.closed(deps, env, &state, &prices)
    }

    /// Whether an epoch close is due, which needs XMS market data.
    pub fn due(&self, env: &Env) -> bool {
        Epoch::at(env.block.time.seconds()) > self.state.epoch
    }

    /// Closes the epoch if it is due, which can start or end recovery. XMS is treated as unpriced if `prices`
    /// has no market data.
    pub fn closed(
        self,
        deps: Deps,
        env: &Env,
        state: &State,
        prices: &Prices,
    ) -> Result<Self, ContractError> {
        if !self.due(env) {
            return Ok(self);
        }
        let supplies = Supplies::query(deps, env.block.time.seconds(), state)?;
        self.closed_with(deps, env, state, prices, &supplies)
    }

    /// Closes the epoch if it is due, using token supplies that the caller has already queried.
    pub fn closed_with(
        self,
        deps: Deps,
        env: &Env,
        state: &State,
        prices: &Prices,
        supplies: &Supplies,
    ) -> Result<Self, ContractError> {
        if !self.due(env) {
            return Ok(self);
        }
        let now = env.block.time.seconds();
        let mut epoch_state = close_epochs(deps, now, state, supplies, self.state.clone(), prices.market())?;
        let peg = self.read_peg(deps, state, prices, supplies)?;
        let inputs = RecoveryInputs {
            now,
            last: self.state.closed_at,
            queue: &queue::load(deps.storage)?,
            reserve: state.totals.reserve,
            user_owned: epoch_state.user_owned,
            market: prices.market(),
            market_paused: prices.has_market_error(RefusalCode::Paused),
            peg,
        };
        let (clocks, change) = inputs.advance(epoch_state.clocks, self.recovery)?;
        epoch_state.clocks = clocks;
        let recovery = change.map_or(self.recovery, Change::running);
        Self { state: epoch_state, closed_now: true, recovery, change, ..self }.resized(&state.params, now)
    }

    /// Reads USDM's price. Without one, it makes further queries only if a timer depends on their responses.
    fn read_peg(
        &self,
        deps: Deps,
        state: &State,
        prices: &Prices,
        supplies: &Supplies,
    ) -> Result<PegReading, ContractError> {
        if let Some(peg) = prices.peg() {
            return Ok(PegReading::Priced(peg));
        }
        let has_timer = self.recovery.is_some() || self.state.clocks.depeg.is_some();
        if has_timer && prices::is_paused(deps, &state.config.oracle, Asset::Cw20(state.config.usdm.clone()))
        {
            return Ok(PegReading::Paused);
        }
        Ok(match self.recovery {
            Some(_) => PegReading::Backing(External::query(deps, state, &supplies.position_totals)?.low),
            None => PegReading::Unknown,
        })
    }

    /// Loads the stored state and refills the mint limit, without closing the epoch.
    pub fn stored(storage: &dyn Storage, now: u64) -> Result<Self, ContractError> {
        Ok(Self {
            state: EPOCH_STATE.load(storage)?,
            mint_limit: MINT_LIMIT.load(storage)?.refilled(now, DAY)?,
            epoch_budget: EPOCH_BUDGET.may_load(storage)?,
            day_budget: DAY_BUDGET.may_load(storage)?,
            reserve_limits: None,
            budgets_spent: false,
            closed_now: false,
            changed: false,
            recovery: recovery::running(storage)?,
            change: None,
        })
    }

    /// Resizes the mint limit to match `params` and the supply cap, effective from `now`.
    pub fn resized(self, params: &Params, now: u64) -> Result<Self, ContractError> {
        let capacity = mint_capacity(params, &self.state)?;
        Ok(Self { mint_limit: self.mint_limit.refilled(now, DAY)?.resized(capacity), ..self })
    }

    /// Refreshes the redemption budgets, sizing them by the current supply and the depth at the last epoch
    /// close.
    pub fn refresh_budgets(self, deps: Deps, env: &Env, state: &State) -> Result<Self, ContractError> {
        let user_owned = self.user_owned(token::query_supply(&deps.querier, &state.config.usdm)?);
        let depth = self.state.depth.map(|depth| depth.u128());
        let current = |stored, window, Budget { of_user_owned, of_depth }| {
            let size =
                |usdm| mars_math::redemption_budget(usdm, depth, of_user_owned.u128(), of_depth.u128());
            budget::refresh(stored, env.block.time.seconds(), window, user_owned, &size).map(Some)
        };
        Ok(Self {
            epoch_budget: current(self.epoch_budget, Epoch::SECONDS, state.params.epoch_budget)?,
            day_budget: current(self.day_budget, DAY, state.params.day_budget)?,
            reserve_limits: reserve_limits::load(deps.storage, env)?,
            ..self
        })
    }

    pub fn epoch_budget(&self) -> TokenBucket {
        self.epoch_budget.unwrap_or_else(|| TokenBucket::full(Uint128::zero(), self.state.closed_at))
    }

    pub fn day_budget(&self) -> TokenBucket {
        self.day_budget.unwrap_or_else(|| TokenBucket::full(Uint128::zero(), self.state.closed_at))
    }

    /// The daily budget, narrowed to what the reserve's daily limit pays for if XMS has a `price`. It is never
    /// stored, because the price changes.
    pub fn day_budget_at(&self, price: Option<Decimal>, fee: Bps) -> Result<TokenBucket, ContractError> {
        match (&self.reserve_limits, price) {
            (Some(limits), Some(price)) => reserve_limits::narrow(self.day_budget(), limits, price, fee),
            _ => Ok(self.day_budget()),
        }
    }

    pub fn has_reserve_limits(&self) -> bool {
        self.reserve_limits.is_some()
    }

    /// Fails during recovery, including a recovery that this epoch close has just started.
    pub fn assert_not_in_recovery(&self) -> Result<(), ContractError> {
        self.recovery.map_or(Ok(()), |recovery| Err(ContractError::Recovery { since: recovery.since }))
    }

    /// Marks the epoch record as modified, so that it is saved.
    pub fn mark_changed(&mut self) {
        self.changed = true;
    }

    /// User-owned USDM for the supply cap: the total supply minus treasury-owned USDM.
    pub fn user_owned(&self, supply: Uint128) -> Uint128 {
        supply.saturating_sub(self.state.treasury_owned)
    }

    /// Deducts `usdm` from the daily mint limit. Fails if the limit is exceeded.
    pub fn spend_mint(&mut self, usdm: Uint128) -> Result<(), ContractError> {
        self.mint_limit =
            self.mint_limit.take(usdm).map_err(|left| ContractError::MintLimit { usdm, left })?;
        Ok(())
    }

    /// Deducts `usdm` from the epoch and daily budgets, and the `xms` paid for it from the reserve's daily
    /// limit. Fails if any of them is insufficient.
    pub fn spend_budgets(&mut self, usdm: Uint128, xms: Uint128) -> Result<(), ContractError> {
        if usdm.is_zero() {
            return Ok(());
        }
        let epoch =
            self.epoch_budget().take(usdm).map_err(|left| ContractError::EpochBudget { usdm, left })?;
        let day = self.day_budget().take(usdm).map_err(|left| ContractError::DayBudget { usdm, left })?;
        if let Some(ReserveLimits { per_day, .. }) = &mut self.reserve_limits {
            per_day.level = per_day.level.checked_sub(xms)?;
        }
        self.epoch_budget = Some(epoch);
        self.day_budget = Some(day);
        self.budgets_spent = true;
        Ok(())
    }

    /// Saves the limits. The epoch record is written only if it changed.
    pub fn save(&self, storage: &mut dyn Storage) -> Result<(), ContractError> {
        if self.closed_now || self.changed {
            EPOCH_STATE.save(storage, &self.state)?;
        }
        if let Some(change) = self.change {
            change.save(storage, self.state.closed_at)?;
        }
        self.save_mint_limit(storage)?;
        self.save_budgets(storage)
    }

    /// Saves only the state that a mint can change.
    pub fn save_after_mint(&self, storage: &mut dyn Storage) -> Result<(), ContractError> {
        if self.closed_now {
            self.save(storage)
        } else {
            self.save_mint_limit(storage)
        }
    }

    /// Saves only the state that a redemption can change. The mint limit is written only if the epoch closed.
    pub fn save_after_redemption(&self, storage: &mut dyn Storage) -> Result<(), ContractError> {
        if self.closed_now {
            self.save(storage)
        } else {
            self.save_budgets(storage)
        }
    }

    fn save_mint_limit(&self, storage: &mut dyn Storage) -> Result<(), ContractError> {
        Ok(MINT_LIMIT.save(storage, &self.mint_limit)?)
    }

    /// Writes the budgets only after a payout. Saving a budget whose capacity has shrunk below its usage
    /// would lose the excess usage.
    fn save_budgets(&self, storage: &mut dyn Storage) -> Result<(), ContractError> {
        if self.budgets_spent {
            EPOCH_BUDGET.save(storage, &self.epoch_budget())?;
            DAY_BUDGET.save(storage, &self.day_budget())?;
            if let Some(limits) = &self.reserve_limits {
                reserve_limits::save(storage, limits)?;
            }
        }
        Ok(())
    }

    /// Events to emit if this call closed the epoch.
    pub fn events(&self) -> Vec<Event> {
        let epoch_state = &self.state;
        let closed = self.closed_now.then(|| {
            events::EpochClosed {
                epoch: epoch_state.epoch,
                circulating: epoch_state.circulating,
                raw: epoch_state.raw.map_or_else(|| "none".into(), |raw| raw.to_string()),
                ceiling: epoch_state.ceiling,
                cap_user: epoch_state.cap_user,
                user_owned: epoch_state.user_owned,
            }
            .into()
        });
        closed.into_iter().chain(self.change.map(Change::event)).collect()
    }
}

/// Closes all epochs since `last` in a single step (R24).
fn close_epochs(
    deps: Deps,
    now: u64,
    state: &State,
    supplies: &Supplies,
    last: EpochState,
    market: Option<Market>,
) -> Result<EpochState, ContractError> {
    let State { params, .. } = state;
    let epoch = Epoch::at(now);
    let circulating = supplies.xms.at_most(last.circulating);
    // Without market data, the previous depth still limits the budgets, because the price may return within
    // the epoch. The same applies under stress, when nothing can be redeemed anyway.
    let last_depth = (last.depth_reported, last.depth);
    let (depth_reported, depth) = match market {
        Some(Market { stress: true, .. }) if last_depth.1.is_some() => last_depth,
        Some(Market { depth, .. }) => {
            (depth, depth.map(|now| last.depth_reported.map_or(now, |before| before.min(now))))
        }
        None => last_depth,
    };
    let xms_price = market.map(|market| market.mint);
    let price_term = xms_price
        .map(|price| {
            let price = price.atomics().u128();
            mars_math::price_term_floor(price, circulating.u128(), params.support_ratio.u128())
        })
        .transpose()?;
    let effective_depth =
        depth.map(|depth| market.and_then(|market| market.depth).map_or(depth, |now| depth.min(now)));
    let raw = price_term
        .map(|term| {
            mars_math::raw_cap(term, effective_depth.map(|depth| depth.u128()), params.depth_multiple.into())
        })
        .transpose()?;
    let before = Ceiling { value: last.ceiling.u128(), day: last.day, day_base: last.day_base.u128() };
    let ceiling = before.close(raw, epoch.since(last.epoch), now / DAY, &ceiling_rules(params))?;
    let binding = match (price_term, raw) {
        (Some(_), Some(raw)) if raw > ceiling.value => CapTerm::Ceiling,
        (Some(term), Some(raw)) if raw < term => CapTerm::Depth,
        (Some(_), Some(_)) => CapTerm::Price,
        _ => CapTerm::NoPrice,
    };
    Ok(EpochState {
        epoch,
        closed_at: now,
        xms_price,
        circulating,
        depth_reported,
        depth,
        price_term: price_term.map(Uint128::new),
        raw: raw.map(Uint128::new),
        ceiling: Uint128::new(ceiling.value),
        day: ceiling.day,
        day_base: Uint128::new(ceiling.day_base),
        cap_user: Uint128::new(raw.unwrap_or(last.cap_user.u128()).min(ceiling.value)),
        binding,
        user_owned: supplies.position_totals.to_cover(supplies.usdm),
        treasury_owned: supplies.position_totals.usdm_cap(),
        clocks: last.clocks,
        // The epoch must close even if the control ratio cannot be computed.
        control: control_ratio::at_close(deps, state, &supplies.position_totals, xms_price, circulating).ok(),
    })
}

fn ceiling_rules(params: &Params) -> CeilingRules {
    CeilingRules {
        floor: params.ceiling.floor.u128(),
        step_bps: params.ceiling.step.u128(),
        max_epochs: params.ceiling.max_epochs.into(),
        day_growth_bps: params.ceiling.day_growth.u128(),
    }
}

fn mint_capacity(params: &Params, epoch_state: &EpochState) -> Result<Uint128, ContractError> {
    let by_cap = mars_math::bps_of_floor(epoch_state.cap_user.u128(), params.mint_limit.rate.u128())?;
    Ok(params.mint_limit.floor.max(Uint128::new(by_cap)))
}
