//! Recovery: if XMS can no longer pay for redemptions, USDM is exchanged for its backing.

use cosmwasm_std::{Addr, Decimal, DepsMut, Env, Event, Response, Storage, Uint128};
use cw_storage_plus::Item;
use mars_access::assert_owner;
use mars_types::oracle::{Market, Peg};
use mars_types::treasury::{
    Clock, Clocks, Queue, Recovery, RecoveryCause, DAY, RECOVERY_CLOCK, RECOVERY_CLOSINGS,
    RECOVERY_ENDED_KEY, RECOVERY_GAP, RECOVERY_KEY, UNWIND_WAIT,
};
use mars_types::{events, token, Bps};

use crate::error::ContractError;
use crate::state::EPOCH_STATE;
use crate::valuation::positions;

/// The active recovery; unset if there is none.
const RECOVERY: Item<Recovery> = Item::new(RECOVERY_KEY);
/// Block time at which the last recovery ended.
pub const ENDED: Item<u64> = Item::new(RECOVERY_ENDED_KEY);

/// USDM is considered depegged below this price, and back on peg at [`REPEG_PRICE`] or above.
const DEPEG_PRICE: Decimal = Decimal::percent(95);
const REPEG_PRICE: Decimal = Decimal::percent(99);
/// Minimum coverage for ending recovery when no pool prices USDM. Mirrors [`REPEG_PRICE`].
const MIN_COVERAGE: Bps = Bps(9_900);
/// Value of the reserve required for recovery to end automatically, as a share of user-owned USDM.
const MIN_RESERVE: Bps = Bps(1_000);

/// Loads the active recovery, if any.
pub fn running(storage: &dyn Storage) -> Result<Option<Recovery>, ContractError> {
    Ok(RECOVERY.may_load(storage)?)
}

/// Guards operations that are disabled during recovery.
pub fn assert_not_running(storage: &dyn Storage) -> Result<(), ContractError> {
    running(storage)?.map_or(Ok(()), |recovery| Err(ContractError::Recovery { since: recovery.since }))
}

/// Whether exits are exempt from the fee. This applies during recovery, once all backing has been
/// withdrawn from pools or a day has passed.
pub fn basket_open(
    storage: &dyn Storage,
    env: &Env,
    recovery: Option<Recovery>,
) -> Result<bool, ContractError> {
    let Some(Recovery { since, .. }) = recovery else {
        return Ok(false);
    };
    let waited = env.block.time.seconds() >= since.saturating_add(UNWIND_WAIT);
    Ok(waited || !positions::any(storage)?)
}

/// Starts recovery regardless of the trigger conditions (owner only).
pub fn declare(deps: DepsMut, env: &Env, sender: &Addr) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    assert_not_running(deps.storage)?;
    let recovery = Recovery { since: env.block.time.seconds(), cause: RecoveryCause::Declared };
    let event = Change::Started(recovery).save(deps.storage, recovery.since)?;
    reset_timers(deps.storage)?;
    Ok(Response::new().add_attribute("action", "declare_recovery").add_event(event))
}

/// Ends recovery regardless of the trigger conditions (owner only).
pub fn end(deps: DepsMut, env: &Env, sender: &Addr) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    running(deps.storage)?.ok_or(ContractError::NoRecovery)?;
    let event = Change::Ended("owner").save(deps.storage, env.block.time.seconds())?;
    reset_timers(deps.storage)?;
    Ok(Response::new().add_attribute("action", "end_recovery").add_event(event))
}

/// Resets all timers when recovery starts or ends.
fn reset_timers(storage: &mut dyn Storage) -> Result<(), ContractError> {
    let mut epoch_state = EPOCH_STATE.load(storage)?;
    epoch_state.clocks = Clocks::default();
    Ok(EPOCH_STATE.save(storage, &epoch_state)?)
}

/// Start or end of recovery.
#[derive(Clone, Copy)]
pub enum Change {
    Started(Recovery),
    Ended(&'static str),
}

impl Change {
    pub fn running(self) -> Option<Recovery> {
        match self {
            Self::Started(recovery) => Some(recovery),
            Self::Ended(_) => None,
        }
    }

    pub fn save(self, storage: &mut dyn Storage, now: u64) -> Result<Event, ContractError> {
        match self {
            Self::Started(recovery) => RECOVERY.save(storage, &recovery)?,
            Self::Ended(_) => {
                RECOVERY.remove(storage);
                ENDED.save(storage, &now)?;
            }
        }
        Ok(self.event())
    }

    pub fn event(self) -> Event {
        match self {
            Self::Started(Recovery { cause, since }) => events::RecoveryStarted { cause, since }.into(),
            Self::Ended(by) => events::RecoveryEnded { by: by.into() }.into(),
        }
    }
}

/// What an epoch close knows about USDM's price.
#[derive(Clone, Copy)]
pub enum PegReading {
    Priced(Peg),
    /// A pause keeps the pools from pricing USDM.
    Paused,
    /// No pool prices USDM during a recovery. Holds the external assets at the low price, in µUSD.
    Backing(Uint128),
    Unknown,
}

/// Inputs for evaluating the recovery conditions at an epoch close.
pub struct RecoveryInputs<'a> {
    pub now: u64,
    /// Block time of the previous epoch close.
    pub last: u64,
    pub queue: &'a Queue,
    pub reserve: Uint128,
    pub user_owned: Uint128,
    pub market: Option<Market>,
    /// Whether market data is unavailable because of a pause.
    pub market_paused: bool,
    pub peg: PegReading,
}

impl RecoveryInputs<'_> {
    /// Advances the timers and reports whether recovery starts or ends. A pause resets the timers that need
    /// the paused price. If it only froze them, the guardian could lift it for each close and so run them out.
    pub fn advance(
        &self,
        clocks: Clocks,
        running: Option<Recovery>,
    ) -> Result<(Clocks, Option<Change>), ContractError> {
        let next = if running.is_some() {
            Clocks {
                healed: self.update_timer(clocks.healed, Some(self.has_recovered()?)),
                ..Clocks::default()
            }
        } else {
            Clocks {
                shortage: self.update_timer(clocks.shortage, self.has_reserve_shortfall()?),
                depeg: self.update_timer(clocks.depeg, self.is_depegged()),
                no_price: self.update_timer(clocks.no_price, Some(self.has_unpriced_claims())),
                healed: None,
            }
        };
        let causes = [
            (next.shortage, RecoveryCause::Shortage),
            (next.depeg, RecoveryCause::Depeg),
            (next.no_price, RecoveryCause::NoPrice),
        ];
        let due = causes.into_iter().find(|(clock, _)| self.timer_expired(*clock));
        let change = match due {
            Some((_, cause)) => Some(Change::Started(Recovery { since: self.now, cause })),
            None => self.timer_expired(next.healed).then_some(Change::Ended("clock")),
        };
        Ok(if change.is_some() { (Clocks::default(), change) } else { (next, None) })
    }

    /// Updates one condition's timer. If the condition is unknown, the timer is frozen, so an intermittent
    /// price cannot keep resetting it. `since` shifts forward by the time that does not count: the whole gap
    /// since the last epoch close if the condition is unknown, and otherwise any excess over
    /// [`RECOVERY_GAP`].
    fn update_timer(&self, clock: Option<Clock>, holds: Option<bool>) -> Option<Clock> {
        let gap = self.now.saturating_sub(self.last);
        match (clock, holds) {
            (_, Some(false)) | (None, None) => None,
            (None, Some(true)) => Some(Clock { since: self.now, closings: 1 }),
            (Some(Clock { since, closings }), None) => {
                Some(Clock { since: since.saturating_add(gap), closings })
            }
            (Some(Clock { since, closings }), Some(true)) => Some(Clock {
                since: since.saturating_add(gap.saturating_sub(RECOVERY_GAP)),
                closings: closings.saturating_add(1),
            }),
        }
    }

    fn timer_expired(&self, clock: Option<Clock>) -> bool {
        clock.is_some_and(|Clock { since, closings }| {
            self.now.saturating_sub(since) >= RECOVERY_CLOCK && closings >= RECOVERY_CLOSINGS
        })
    }

    /// Value of the reserve at the 30-minute TWAP, rounded down, in µUSD.
    fn reserve_value(&self) -> Result<Option<Uint128>, ContractError> {
        let Some(market) = self.market else {
            return Ok(None);
        };
        let price = market.twap_30m.atomics().u128();
        Ok(Some(Uint128::new(mars_math::value_floor(self.reserve.u128(), price, token::DECIMALS)?)))
    }

    fn has_reserve_shortfall(&self) -> Result<Option<bool>, ContractError> {
        if self.market_paused {
            return Ok(Some(false));
        }
        Ok(self.reserve_value()?.map(|reserve_value| self.queue.waiting > reserve_value))
    }

    /// Whether claims are queued while XMS has no price, for a reason other than a pause.
    fn has_unpriced_claims(&self) -> bool {
        !self.market_paused && self.market.is_none() && !self.queue.waiting.is_zero()
    }

    /// Whether USDM is depegged. Unknown until its pool is a day old.
    fn is_depegged(&self) -> Option<bool> {
        match self.peg {
            PegReading::Priced(peg) => (peg.age >= DAY).then(|| peg.twap_30m < DEPEG_PRICE),
            PegReading::Paused => Some(false),
            PegReading::Backing(_) | PegReading::Unknown => None,
        }
    }

    /// Whether the conditions for ending recovery hold. If no pool prices USDM because the treasury withdrew
    /// its liquidity, coverage replaces the peg check, since USDM can be exchanged for the assets.
    fn has_recovered(&self) -> Result<bool, ContractError> {
        let part = |bps: Bps| mars_math::bps_of_ceil(self.user_owned.u128(), bps.u128()).map(Uint128::new);
        let at_peg = match self.peg {
            PegReading::Priced(peg) => peg.twap_30m >= REPEG_PRICE,
            PegReading::Backing(external) => external >= part(MIN_COVERAGE)?,
            PegReading::Paused | PegReading::Unknown => false,
        };
        let min = self.queue.waiting.max(part(MIN_RESERVE)?);
        Ok(at_peg && self.reserve_value()?.is_some_and(|reserve_value| reserve_value >= min))
    }
}
