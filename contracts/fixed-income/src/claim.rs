use cosmwasm_std::{Addr, Deps, DepsMut, Env, Response};
use mars_math::{minus, plus};
use mars_types::events;
use mars_types::fixed_income::{ClaimReceipt, WithdrawReceipt};

use crate::error::ContractError;
use crate::market::Market;
use crate::pay;
use crate::state::{Holder, TOTALS};
use crate::withdraw::withdrawn;

/// State after a claim.
struct ClaimResult {
    market: Market,
    holder: Holder,
    /// Pool shares burned.
    units: u128,
    share: WithdrawReceipt,
    /// Payout on the notes, in uusdm.
    paid: u128,
}

/// Burns the sender's pool shares, then pays out the amount claimable on their notes.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    sender: Addr,
    maturity: u64,
    recipient: &Addr,
) -> Result<Response, ContractError> {
    let ClaimResult { market, holder, units, share, paid } =
        compute_claim(deps.as_ref(), env, &sender, maturity)?;
    market.save(deps.storage)?;
    holder.save(deps.storage, maturity, &sender)?;
    let out = plus(share.usdm.u128(), paid)?;
    let mut totals = TOTALS.load(deps.storage)?;
    totals.held = minus(totals.held, out)?;
    TOTALS.save(deps.storage, &totals)?;
    let mut response = Response::new().add_attribute("action", "claim");
    if units > 0 {
        response =
            response.add_event(withdrawn(maturity, sender.clone(), units.into(), &share, holder.units));
    }
    let (usdm, received) = (paid.into(), holder.received.into());
    response = response.add_event(events::NotesPaid { date: maturity, account: sender, usdm, received });
    pay::usdm(response, deps.storage, recipient, out)
}

/// Simulates a claim on matured notes without changing state.
pub fn simulate(deps: Deps, env: &Env, account: &Addr, maturity: u64) -> Result<ClaimReceipt, ContractError> {
    let ClaimResult { share, paid, .. } = compute_claim(deps, env, account, maturity)?;
    Ok(ClaimReceipt { withdrawn: share.usdm, paid: paid.into() })
}

fn compute_claim(deps: Deps, env: &Env, account: &Addr, maturity: u64) -> Result<ClaimResult, ContractError> {
    let mut market = Market::load(deps.storage, env, maturity)?;
    if market.now < maturity {
        return Err(ContractError::TooEarly { now: market.now, from: maturity });
    }
    let mut holder = Holder::load(deps.storage, maturity, account)?;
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
    Ok(ClaimResult { market, holder, units, share, paid })
}
