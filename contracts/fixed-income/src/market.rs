//! The market for one maturity. Handlers update it in memory and save it once.

use cosmwasm_std::{Env, Storage};
use mars_access::AccessError;
use mars_math::{
    bps_of_ceil, bps_of_floor, minus, mul_div_ceil, mul_div_floor, plus, within_share, NotePool,
};
use mars_types::fixed_income::{CLOSING_TIME, MAX_LENT, MAX_LOST};
use mars_types::ListError;

use crate::error::ContractError;
use crate::state::{Holder, Term, Totals, TERMS};

/// A maturity and its note pool, as of the current block.
#[derive(Clone, Copy, Debug)]
pub struct Market {
    /// Maturity, in Unix seconds.
    pub date: u64,
    pub now: u64,
    pub term: Term,
}

/// A purchase or sale of notes.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Trade {
    pub notes: u128,
    /// Amount that the trader pays or receives, in uusdm.
    pub usdm: u128,
    pub fee: u128,
    /// Part of the fee that goes to the reserve.
    pub to_reserve: u128,
}

/// Debt written off.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Loss {
    pub notes: u128,
    /// Amount covered by the reserve, in uusdm.
    pub covered: u128,
}

impl Market {
    pub fn load(storage: &dyn Storage, env: &Env, maturity: u64) -> Result<Self, ContractError> {
        let term =
            TERMS.may_load(storage, maturity)?.ok_or_else(|| ListError::not_found("maturity", maturity))?;
        Ok(Self { date: maturity, now: env.block.time.seconds(), term })
    }

    pub fn save(&self, storage: &mut dyn Storage) -> Result<(), ContractError> {
        Ok(TERMS.save(storage, self.date, &self.term)?)
    }

    /// Seconds until maturity, or 0 once matured.
    pub fn seconds_left(&self) -> u64 {
        self.date.saturating_sub(self.now)
    }

    /// Checks that the market is open for trading.
    pub fn assert_open(&self) -> Result<(), ContractError> {
        let Term { units, lost, issued, .. } = self.term;
        if units == 0 {
            return Err(ContractError::EmptyPool { date: self.date });
        }
        if !within_share(lost, issued, MAX_LOST)? {
            return Err(ContractError::BadDebt { lost: lost.into(), issued: issued.into() });
        }
        self.assert_time()
    }

    /// Checks that the trading cutoff before maturity has not passed.
    pub fn assert_time(&self) -> Result<(), ContractError> {
        if self.seconds_left() < CLOSING_TIME {
            return Err(ContractError::DateClosed {
                now: self.now,
                last: self.date.saturating_sub(CLOSING_TIME),
            });
        }
        Ok(())
    }

    pub fn pool(&self) -> Result<NotePool, ContractError> {
        let Term { params, cash, notes, .. } = self.term;
        let size = plus(cash, notes)?;
        Ok(NotePool { notes, size, floor_bps: params.floor.u128(), slope_bps: params.slope.u128() })
    }

    /// Remaining borrowing capacity: the notes that can still be sold to the pool.
    pub fn room(&self) -> Result<u128, ContractError> {
        Ok(bps_of_floor(self.pool()?.size, MAX_LENT)?.saturating_sub(self.term.notes))
    }

    /// Sells notes to the pool.
    pub fn sell(&mut self, totals: &mut Totals, notes: u128) -> Result<Trade, ContractError> {
        let capacity = self.room()?;
        if notes > capacity {
            let what = "the trade exceeds the pool's capacity";
            return Err(ContractError::LiquidityShort {
                what,
                notes: notes.into(),
                available: capacity.into(),
            });
        }
        let discount = self.pool()?.discount_sold_ceil(self.seconds_left(), notes)?;
        let (fee, to_reserve) = self.trading_fee(discount)?;
        let usdm = notes.saturating_sub(discount).saturating_sub(fee);
        if usdm == 0 {
            return Err(AccessError::TooSmall { amount: notes.into() }.into());
        }
        let term = &mut self.term;
        term.cash = minus(term.cash, plus(usdm, to_reserve)?)?;
        term.notes = plus(term.notes, notes)?;
        totals.reserve = plus(totals.reserve, to_reserve)?;
        Ok(Trade { notes, usdm, fee, to_reserve })
    }

    /// Buys notes from the pool.
    pub fn buy(&mut self, totals: &mut Totals, notes: u128) -> Result<Trade, ContractError> {
        let available = self.term.notes;
        if notes > available {
            let what = "the pool has too few notes";
            return Err(ContractError::LiquidityShort {
                what,
                notes: notes.into(),
                available: available.into(),
            });
        }
        if notes == 0 {
            return Ok(Trade::default());
        }
        let discount = self.pool()?.discount_bought_floor(self.seconds_left(), notes)?;
        let (fee, to_reserve) = self.trading_fee(discount)?;
        let usdm = plus(minus(notes, discount)?, fee)?;
        let term = &mut self.term;
        term.cash = plus(term.cash, minus(usdm, to_reserve)?)?;
        term.notes = minus(available, notes)?;
        totals.reserve = plus(totals.reserve, to_reserve)?;
        Ok(Trade { notes, usdm, fee, to_reserve })
    }

    /// Returns the trading fee on a discount, and the reserve's share of that fee.
    fn trading_fee(&self, discount: u128) -> Result<(u128, u128), ContractError> {
        let fee = bps_of_ceil(discount, self.term.params.fee.u128())?;
        Ok((fee, bps_of_floor(fee, self.term.params.to_reserve.u128())?))
    }

    /// Face value of `debt` plus late fees, in uusdm.
    pub fn due(&self, debt: u128, seconds_late: u64) -> Result<u128, ContractError> {
        Ok(mars_math::late_debt_ceil(debt, self.term.params.late.u128(), seconds_late)?)
    }

    /// Retires debt and returns the cost in uusdm. While trading is open, notes are bought back from the pool
    /// and burned; the remainder is repaid at face value. The caller reduces the loan with
    /// [`crate::borrower::Borrower::clear`].
    pub fn retire(
        &mut self,
        totals: &mut Totals,
        debt: u128,
        trading_open: bool,
        seconds_late: u64,
    ) -> Result<u128, ContractError> {
        let bought_back = if trading_open { debt.min(self.term.notes) } else { 0 };
        let bought = self.buy(totals, bought_back)?;
        self.term.issued = minus(self.term.issued, bought_back)?;
        let remainder = minus(debt, bought_back)?;
        let due = self.due(remainder, seconds_late)?;
        self.pay_in(due, remainder)?;
        Ok(plus(bought.usdm, due)?)
    }

    /// Records a repayment. Any amount above the face value of `notes` is a late fee.
    pub fn pay_in(&mut self, usdm: u128, notes: u128) -> Result<(), ContractError> {
        self.term.paid = plus(self.term.paid, usdm)?;
        self.term.late = plus(self.term.late, minus(usdm, notes)?)?;
        Ok(())
    }

    /// Writes off bad debt. The reserve absorbs the loss first, and the maturity's noteholders share the
    /// remainder pro rata.
    pub fn write_off(&mut self, totals: &mut Totals, notes: u128) -> Result<Loss, ContractError> {
        let covered = notes.min(totals.reserve);
        totals.reserve = minus(totals.reserve, covered)?;
        self.term.paid = plus(self.term.paid, covered)?;
        self.term.lost = plus(self.term.lost, minus(notes, covered)?)?;
        Ok(Loss { notes, covered })
    }

    /// Burns pool shares and returns the uusdm and notes withdrawn.
    pub fn withdraw(&mut self, units: u128) -> Result<(u128, u128), ContractError> {
        let term = &mut self.term;
        if units == 0 {
            return Ok((0, 0));
        }
        let usdm = mul_div_floor(term.cash, units, term.units)?;
        let notes = mul_div_floor(term.notes, units, term.units)?;
        term.cash = minus(term.cash, usdm)?;
        term.notes = minus(term.notes, notes)?;
        term.units = minus(term.units, units)?;
        Ok((usdm, notes))
    }

    /// Deposits `usdm` at the pool's current ratio. Returns the matching notes required and the shares
    /// issued.
    pub fn provide(&mut self, usdm: u128) -> Result<(u128, u128), ContractError> {
        let term = &mut self.term;
        let (notes, units) = if term.units == 0 {
            (0, usdm)
        } else {
            (mul_div_ceil(term.notes, usdm, term.cash)?, mul_div_floor(term.units, usdm, term.cash)?)
        };
        term.cash = plus(term.cash, usdm)?;
        term.notes = plus(term.notes, notes)?;
        term.units = plus(term.units, units)?;
        Ok((notes, units))
    }

    /// A holder's claimable amount, in uusdm. Payouts are pro rata, so claiming first gives no advantage.
    pub fn owed(&self, holder: &Holder) -> Result<u128, ContractError> {
        if holder.notes == 0 {
            return Ok(0);
        }
        let share = mul_div_floor(holder.notes, self.term.paid, self.term.issued)?;
        Ok(minus(share, holder.received)?)
    }
}
