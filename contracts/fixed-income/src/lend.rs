use cosmwasm_std::{Addr, Deps, DepsMut, Env, Response, Uint128};
use mars_access::assert_nonzero;
use mars_math::{minus, plus, yearly_bps_floor};
use mars_types::events;
use mars_types::fixed_income::{LendReceipt, Size, Switch};

use crate::error::ContractError;
use crate::market::{Market, Trade};
use crate::pause_checks::assert_calm;
use crate::pay::{self, Payment};
use crate::state::{Holder, Totals, TOTALS};
use crate::{prices, search};

/// Buys the requested amount of notes from the pool and refunds any excess payment.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    payment: &Payment,
    maturity: u64,
    notes: Uint128,
    recipient: Addr,
) -> Result<Response, ContractError> {
    let (mut totals, market, trade) = compute_note_purchase(deps.as_ref(), env, maturity, notes.u128())?;
    let change = change(payment, &trade)?;
    let mut holder = Holder::load(deps.storage, maturity, &recipient)?;
    holder.notes = plus(holder.notes, trade.notes)?;
    totals.held = plus(totals.held, trade.usdm)?;
    TOTALS.save(deps.storage, &totals)?;
    market.save(deps.storage)?;
    holder.save(deps.storage, maturity, &recipient)?;
    let event = bought(maturity, recipient, &trade, &holder);
    let response = Response::new().add_attribute("action", "lend").add_event(event);
    pay::usdm(response, deps.storage, &payment.sender, change)
}

/// Simulates a note purchase without changing state.
pub fn simulate(deps: Deps, env: &Env, maturity: u64, size: Size) -> Result<LendReceipt, ContractError> {
    let notes = match size {
        Size::Notes(notes) => notes.u128(),
        Size::Usdm(usdm) => {
            let market = Market::load(deps.storage, env, maturity)?;
            if market.term.notes == 0 {
                market.assert_open()?;
                return Err(ContractError::NothingBorrowed);
            }
            search::most(market.term.notes, |notes| {
                let mut market = market;
                Ok(market.buy(&mut Totals::default(), notes)?.usdm <= usdm.u128())
            })?
        }
    };
    let (_, market, trade) = compute_note_purchase(deps, env, maturity, notes)?;
    let yearly = yearly_bps_floor(trade.notes.saturating_sub(trade.usdm), trade.usdm, market.seconds_left())?;
    Ok(LendReceipt {
        notes: trade.notes.into(),
        cost: trade.usdm.into(),
        fee: trade.fee.into(),
        yearly: yearly.into(),
    })
}

fn compute_note_purchase(
    deps: Deps,
    env: &Env,
    maturity: u64,
    notes: u128,
) -> Result<(Totals, Market, Trade), ContractError> {
    assert_nonzero(notes.into())?;
    assert_calm(deps, env, &[Switch::Trade])?;
    let mut totals = TOTALS.load(deps.storage)?;
    let mut market = Market::load(deps.storage, env, maturity)?;
    market.assert_open()?;
    prices::assert_collateral_reliable(deps, env, maturity)?;
    let trade = market.buy(&mut totals, notes)?;
    Ok((totals, market, trade))
}

/// Returns the excess payment to refund after a note purchase. Fails if the payment does not cover the cost.
pub fn change(payment: &Payment, trade: &Trade) -> Result<u128, ContractError> {
    let (cost, max) = (trade.usdm.into(), payment.usdm.into());
    minus(payment.usdm, trade.usdm).map_err(|_| ContractError::MaxIn { cost, max })
}

/// Builds the `NotesBought` event.
pub fn bought(maturity: u64, account: Addr, trade: &Trade, holder: &Holder) -> events::NotesBought {
    events::NotesBought {
        date: maturity,
        account,
        notes: trade.notes.into(),
        usdm: trade.usdm.into(),
        fee: trade.fee.into(),
        held: holder.notes.into(),
    }
}
