use cosmwasm_std::{Addr, Deps, DepsMut, Env, Response, Uint128};
use mars_control::{assert_min_out, assert_nonzero, subtract};
use mars_math::minus;
use mars_types::events;
use mars_types::fixed_income::{SellReceipt, Size, Switch};

use crate::borrow::{fewest_notes, yearly_cost};
use crate::calm::assert_calm;
use crate::error::ContractError;
use crate::market::{Market, Trade};
use crate::pay::{self, Payout};
use crate::prices;
use crate::state::{Books, Holder, BOOKS};

/// The books after a sale.
struct Sold {
    books: Books,
    market: Market,
    holder: Holder,
    trade: Trade,
}

/// Sells notes of the sender to the pool.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    sender: Addr,
    date: u64,
    notes: Uint128,
    payout: Payout,
) -> Result<Response, ContractError> {
    let Sold { books, market, holder, trade } = sell(deps.as_ref(), env, &sender, date, notes)?;
    assert_min_out(trade.usdm.into(), payout.min_out)?;
    BOOKS.save(deps.storage, &books)?;
    market.save(deps.storage)?;
    holder.save(deps.storage, date, &sender)?;
    let response = Response::new().add_attribute("action", "sell").add_event(events::NotesSold {
        date,
        account: sender,
        notes,
        usdm: trade.usdm.into(),
        fee: trade.fee.into(),
        held: holder.notes.into(),
    });
    pay::usdm(response, deps.storage, &payout.recipient, trade.usdm)
}

/// What [`execute`] would do in this block.
pub fn simulate(
    deps: Deps,
    env: &Env,
    account: &Addr,
    date: u64,
    size: Size,
) -> Result<SellReceipt, ContractError> {
    let notes = match size {
        Size::Notes(notes) => notes,
        Size::Usdm(usdm) => fewest_notes(&Market::load(deps.storage, env, date)?, usdm.u128())?.into(),
    };
    let Sold { market, trade, .. } = sell(deps, env, account, date, notes)?;
    Ok(SellReceipt {
        notes,
        usdm: trade.usdm.into(),
        fee: trade.fee.into(),
        yearly: yearly_cost(&market, &trade)?,
    })
}

fn sell(deps: Deps, env: &Env, account: &Addr, date: u64, notes: Uint128) -> Result<Sold, ContractError> {
    assert_nonzero(notes)?;
    assert_calm(deps, env, &[Switch::Trade])?;
    let mut books = BOOKS.load(deps.storage)?;
    let mut market = Market::load(deps.storage, env, date)?;
    market.assert_open()?;
    prices::assert_all_known(deps, date)?;
    let mut holder = Holder::load(deps.storage, date, account)?;
    holder.notes = subtract(holder.notes, notes, "the account's notes (10^-6)")?;
    let trade = market.sell(&mut books, notes.u128())?;
    books.held = minus(books.held, trade.usdm)?;
    Ok(Sold { books, market, holder, trade })
}
