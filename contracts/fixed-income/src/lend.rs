use cosmwasm_std::{Addr, Deps, DepsMut, Env, Response, Uint128};
use mars_control::assert_nonzero;
use mars_math::{minus, plus, yearly_bps_floor};
use mars_types::events;
use mars_types::fixed_income::{LendReceipt, Size, Switch};

use crate::calm::assert_calm;
use crate::error::ContractError;
use crate::market::{Market, Trade};
use crate::pay::{self, Payment};
use crate::state::{Books, Holder, BOOKS};
use crate::{prices, search};

/// Buys exactly these notes, and returns what is left of the payment.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    payment: &Payment,
    date: u64,
    notes: Uint128,
    recipient: Addr,
) -> Result<Response, ContractError> {
    let (mut books, market, trade) = lend(deps.as_ref(), env, date, notes.u128())?;
    let change = change(payment, &trade)?;
    let mut holder = Holder::load(deps.storage, date, &recipient)?;
    holder.notes = plus(holder.notes, trade.notes)?;
    books.held = plus(books.held, trade.usdm)?;
    BOOKS.save(deps.storage, &books)?;
    market.save(deps.storage)?;
    holder.save(deps.storage, date, &recipient)?;
    let event = bought(date, recipient, &trade, &holder);
    let response = Response::new().add_attribute("action", "lend").add_event(event);
    pay::usdm(response, deps.storage, &payment.sender, change)
}

/// What [`execute`] would do in this block.
pub fn simulate(deps: Deps, env: &Env, date: u64, size: Size) -> Result<LendReceipt, ContractError> {
    let notes = match size {
        Size::Notes(notes) => notes.u128(),
        Size::Usdm(usdm) => {
            let market = Market::load(deps.storage, env, date)?;
            if market.term.notes == 0 {
                market.assert_open()?;
                return Err(ContractError::NothingBorrowed);
            }
            search::most(market.term.notes, |notes| {
                let mut market = market;
                Ok(market.buy(&mut Books::default(), notes)?.usdm <= usdm.u128())
            })?
        }
    };
    let (_, market, trade) = lend(deps, env, date, notes)?;
    let yearly = yearly_bps_floor(trade.notes.saturating_sub(trade.usdm), trade.usdm, market.seconds_left())?;
    Ok(LendReceipt {
        notes: trade.notes.into(),
        cost: trade.usdm.into(),
        fee: trade.fee.into(),
        yearly: yearly.into(),
    })
}

fn lend(deps: Deps, env: &Env, date: u64, notes: u128) -> Result<(Books, Market, Trade), ContractError> {
    assert_nonzero(notes.into())?;
    assert_calm(deps, env, &[Switch::Trade])?;
    let mut books = BOOKS.load(deps.storage)?;
    let mut market = Market::load(deps.storage, env, date)?;
    market.assert_open()?;
    prices::assert_all_known(deps, date)?;
    let trade = market.buy(&mut books, notes)?;
    Ok((books, market, trade))
}

/// What is left of a payment for notes.
pub fn change(payment: &Payment, trade: &Trade) -> Result<u128, ContractError> {
    let (cost, max) = (trade.usdm.into(), payment.usdm.into());
    minus(payment.usdm, trade.usdm).map_err(|_| ContractError::MaxIn { cost, max })
}

pub fn bought(date: u64, account: Addr, trade: &Trade, holder: &Holder) -> events::NotesBought {
    events::NotesBought {
        date,
        account,
        notes: trade.notes.into(),
        usdm: trade.usdm.into(),
        fee: trade.fee.into(),
        held: holder.notes.into(),
    }
}
