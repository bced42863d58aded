//! One date as of this block. Messages change it in memory, and save it once.

use cosmwasm_std::{Env, Storage};
use mars_control::ControlError;
use mars_math::{
    bps_of_ceil, bps_of_floor, minus, mul_div_ceil, mul_div_floor, plus, within_share, NotePool,
};
use mars_types::fixed_income::{CLOSING_TIME, MAX_LENT, MAX_LOST};
use mars_types::ListError;

use crate::error::ContractError;
use crate::state::{Books, Holder, Term, TERMS};

/// A date, and the pool in which its notes are traded.
#[derive(Clone, Copy, Debug)]
pub struct Market {
    /// Block time at which its notes are due.
    pub date: u64,
    pub now: u64,
    pub term: Term,
}

/// Price of notes.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Trade {
    pub notes: u128,
    /// uusdm that the other side pays or gets.
    pub usdm: u128,
    pub fee: u128,
    /// Part of the fee that goes to the reserve.
    pub to_reserve: u128,
}

/// Debt written off.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Loss {
    pub notes: u128,
    /// uusdm that the reserve paid.
    pub covered: u128,
}

impl Market {
    pub fn load(storage: &dyn Storage, env: &Env, date: u64) -> Result<Self, ContractError> {
        let term = TERMS.may_load(storage, date)?.ok_or_else(|| ListError::not_found("date", date))?;
        Ok(Self { date, now: env.block.time.seconds(), term })
    }

    pub fn save(&self, storage: &mut dyn Storage) -> Result<(), ContractError> {
        Ok(TERMS.save(storage, self.date, &self.term)?)
    }

    /// Seconds until the date; 0 afterwards.
    pub fn seconds_left(&self) -> u64 {
        self.date.saturating_sub(self.now)
    }

    /// Notes can be traded.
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

    /// The date is far enough away for trades.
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

    /// Notes that can still be sold to the pool.
    pub fn room(&self) -> Result<u128, ContractError> {
        Ok(bps_of_floor(self.pool()?.size, MAX_LENT)?.saturating_sub(self.term.notes))
    }

    /// Sells notes to the pool.
    pub fn sell(&mut self, books: &mut Books, notes: u128) -> Result<Trade, ContractError> {
        let room = self.room()?;
        if notes > room {
            let what = "the pool takes no more notes than this";
            return Err(ContractError::LiquidityShort { what, notes: notes.into(), available: room.into() });
        }
        let discount = self.pool()?.discount_sold_ceil(self.seconds_left(), notes)?;
        let (fee, to_reserve) = self.fee(discount)?;
        let usdm = notes.saturating_sub(discount).saturating_sub(fee);
        if usdm == 0 {
            return Err(ControlError::TooSmall { amount: notes.into() }.into());
        }
        let term = &mut self.term;
        term.cash = minus(term.cash, plus(usdm, to_reserve)?)?;
        term.notes = plus(term.notes, notes)?;
        books.reserve = plus(books.reserve, to_reserve)?;
        Ok(Trade { notes, usdm, fee, to_reserve })
    }

    /// Buys notes from the pool.
    pub fn buy(&mut self, books: &mut Books, notes: u128) -> Result<Trade, ContractError> {
        let available = self.term.notes;
        if notes > available {
            let what = "the pool has fewer notes";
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
        let (fee, to_reserve) = self.fee(discount)?;
        let usdm = plus(minus(notes, discount)?, fee)?;
        let term = &mut self.term;
        term.cash = plus(term.cash, minus(usdm, to_reserve)?)?;
        term.notes = minus(available, notes)?;
        books.reserve = plus(books.reserve, to_reserve)?;
        Ok(Trade { notes, usdm, fee, to_reserve })
    }

    /// The fee for a discount, and its part for the reserve.
    fn fee(&self, discount: u128) -> Result<(u128, u128), ContractError> {
        let fee = bps_of_ceil(discount, self.term.params.fee.u128())?;
        Ok((fee, bps_of_floor(fee, self.term.params.to_reserve.u128())?))
    }

    /// What a debt costs at face value, with the late fee, uusdm.
    pub fn due(&self, debt: u128, seconds_late: u64) -> Result<u128, ContractError> {
        Ok(mars_math::late_debt_ceil(debt, self.term.params.late.u128(), seconds_late)?)
    }

    /// Cost of ending a debt, uusdm. While notes are traded, those of the pool are bought and end with it; the rest is paid
    /// in for the date. The debt itself is cleared by [`crate::borrower::Borrower::clear`].
    pub fn retire(
        &mut self,
        books: &mut Books,
        debt: u128,
        traded: bool,
        seconds_late: u64,
    ) -> Result<u128, ContractError> {
        let ended = if traded { debt.min(self.term.notes) } else { 0 };
        let bought = self.buy(books, ended)?;
        self.term.issued = minus(self.term.issued, ended)?;
        let rest = minus(debt, ended)?;
        let due = self.due(rest, seconds_late)?;
        self.pay_in(due, rest)?;
        Ok(plus(bought.usdm, due)?)
    }

    /// uusdm paid in for notes of debt. What is above them is a late fee.
    pub fn pay_in(&mut self, usdm: u128, notes: u128) -> Result<(), ContractError> {
        self.term.paid = plus(self.term.paid, usdm)?;
        self.term.late = plus(self.term.late, minus(usdm, notes)?)?;
        Ok(())
    }

    /// Debt that nobody pays: the reserve covers what it can, and all notes of the date bear the rest alike.
    pub fn write_off(&mut self, books: &mut Books, notes: u128) -> Result<Loss, ContractError> {
        let covered = notes.min(books.reserve);
        books.reserve = minus(books.reserve, covered)?;
        self.term.paid = plus(self.term.paid, covered)?;
        self.term.lost = plus(self.term.lost, minus(notes, covered)?)?;
        Ok(Loss { notes, covered })
    }

    /// Takes a share of the pool out: uusdm and notes.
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

    /// Adds `usdm` in proportion to the pool, and returns the notes that come with it and the units for both.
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

    /// uusdm that the notes of a holder get now. Everybody gets the same part, whoever comes first.
    pub fn owed(&self, holder: &Holder) -> Result<u128, ContractError> {
        if holder.notes == 0 {
            return Ok(0);
        }
        let share = mul_div_floor(holder.notes, self.term.paid, self.term.issued)?;
        Ok(minus(share, holder.received)?)
    }
}
