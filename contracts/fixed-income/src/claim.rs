use cosmwasm_std::{Addr, Deps, DepsMut, Env, Response};
use mars_math::{minus, plus};
use mars_types::events;
use mars_types::fixed_income::{ClaimReceipt, WithdrawReceipt};

use crate::error::ContractError;
use crate::market::Market;
use crate::pay;
use crate::state::{Holder, BOOKS};
use crate::withdraw::withdrawn;

/// The books after a claim.
struct Claimed {
    market: Market,
    holder: Holder,
    /// Units taken back, and their share of the pool.
    units: u128,
    share: WithdrawReceipt,
    /// uusdm for notes.
    paid: u128,
}

/// Takes the sender's units back, then pays what the notes get.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    sender: Addr,
    date: u64,
    recipient: &Addr,
) -> Result<Response, ContractError> {
    let Claimed { market, holder, units, share, paid } = claim(deps.as_ref(), env, &sender, date)?;
    market.save(deps.storage)?;
    holder.save(deps.storage, date, &sender)?;
    let out = plus(share.usdm.u128(), paid)?;
    let mut books = BOOKS.load(deps.storage)?;
    books.held = minus(books.held, out)?;
    BOOKS.save(deps.storage, &books)?;
    let mut response = Response::new().add_attribute("action", "claim");
    if units > 0 {
        response = response.add_event(withdrawn(date, sender.clone(), units.into(), &share, holder.units));
    }
    let (usdm, received) = (paid.into(), holder.received.into());
    response = response.add_event(events::NotesPaid { date, account: sender, usdm, received });
    pay::usdm(response, deps.storage, recipient, out)
}

/// What [`execute`] would do in this block.
pub fn simulate(deps: Deps, env: &Env, account: &Addr, date: u64) -> Result<ClaimReceipt, ContractError> {
    let Claimed { share, paid, .. } = claim(deps, env, account, date)?;
    Ok(ClaimReceipt { withdrawn: share.usdm, paid: paid.into() })
}

fn claim(deps: Deps, env: &Env, account: &Addr, date: u64) -> Result<Claimed, ContractError> {
    let mut market = Market::load(deps.storage, env, date)?;
    if market.now < date {
        return Err(ContractError::TooEarly { now: market.now, from: date });
    }
    let mut holder = Holder::load(deps.storage, date, account)?;
    let units = std::mem::take(&mut holder.units);
    let (usdm, notes) = market.withdraw(units)?;
    holder.notes = plus(holder.notes, notes)?;
    let paid = market.owed(&holder)?;
    if plus(usdm, paid)? == 0 {
        return Err(ContractError::NothingToClaim);
    }
    holder.received = plus(holder.received, paid)?;
    market.term.claimed = plus(market.term.claimed, paid)?;
    let share = WithdrawReceipt { usdm: usdm.into(), notes: notes.into() };
    Ok(Claimed { market, holder, units, share, paid })
}
