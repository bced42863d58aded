use cosmwasm_std::{Deps, DepsMut, Env, Response, Uint128};
use mars_control::{assert_min_out, assert_nonzero, subtract};
use mars_math::{minus, mul_div_ceil, plus};
use mars_types::events;
use mars_types::fixed_income::{ProvideReceipt, Switch, LOCKED_UNITS, MIN_FIRST};

use crate::calm::assert_calm;
use crate::error::ContractError;
use crate::lend::{bought, change};
use crate::market::{Market, Trade};
use crate::pay::Payment;
use crate::state::{Books, Holder, BOOKS};
use crate::{dates, prices, search};

/// The books after a provision.
struct Provided {
    books: Books,
    market: Market,
    holder: Holder,
    trade: Trade,
    receipt: ProvideReceipt,
    /// Whether it opened the date.
    first: bool,
}

/// Buys notes, then provides the rest of the payment together with notes of the sender.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    payment: &Payment,
    date: u64,
    buy: Uint128,
    min_units: Uint128,
) -> Result<Response, ContractError> {
    let Provided { books, market, holder, trade, receipt, first } =
        provide(deps.as_ref(), env, payment, date, Some(buy))?;
    assert_min_out(receipt.units, min_units)?;
    let account = &payment.sender;
    BOOKS.save(deps.storage, &books)?;
    market.save(deps.storage)?;
    holder.save(deps.storage, date, account)?;
    let mut response = Response::new().add_attribute("action", "provide");
    if first {
        let (floor, slope) = (market.term.params.floor.0, market.term.params.slope.0);
        response = response.add_event(events::DateOpened { date, account: account.clone(), floor, slope });
    }
    if trade.notes > 0 {
        response = response.add_event(bought(date, account.clone(), &trade, &holder));
    }
    Ok(response.add_event(events::TermProvided {
        date,
        account: account.clone(),
        usdm: receipt.usdm,
        notes: receipt.notes,
        units: receipt.units,
        held: holder.units.into(),
    }))
}

/// What [`execute`] would do in this block. Without `buy`, it buys the fewest notes that suffice.
pub fn simulate(
    deps: Deps,
    env: &Env,
    payment: &Payment,
    date: u64,
    buy: Option<Uint128>,
) -> Result<ProvideReceipt, ContractError> {
    Ok(provide(deps, env, payment, date, buy)?.receipt)
}

fn provide(
    deps: Deps,
    env: &Env,
    payment: &Payment,
    date: u64,
    buy: Option<Uint128>,
) -> Result<Provided, ContractError> {
    assert_calm(deps, env, &[Switch::Trade])?;
    let mut books = BOOKS.load(deps.storage)?;
    let mut market = dates::load_or_new(deps.storage, env, date)?;
    prices::assert_all_known(deps, date)?;
    let mut holder = Holder::load(deps.storage, date, &payment.sender)?;
    let buy = match buy {
        Some(buy) => buy.u128().min(market.term.notes),
        None => fewest_to_buy(&market, payment.usdm, holder.notes)?,
    };
    let trade = market.buy(&mut books, buy)?;
    let usdm = change(payment, &trade)?;
    holder.notes = plus(holder.notes, trade.notes)?;
    let first = market.term.units == 0;
    if first && usdm < MIN_FIRST.u128() {
        let what = "the first provision (uusdm)";
        return Err(ContractError::BelowMinimum { what, amount: usdm.into(), min: MIN_FIRST });
    }
    let (notes, units) = market.provide(usdm)?;
    let units = if first { minus(units, LOCKED_UNITS.u128())? } else { units };
    assert_nonzero(units.into())?;
    holder.notes = subtract(holder.notes, notes.into(), "the account's notes (10^-6)")?;
    holder.units = plus(holder.units, units)?;
    books.held = plus(books.held, payment.usdm)?;
    let receipt = ProvideReceipt {
        bought: trade.notes.into(),
        cost: trade.usdm.into(),
        usdm: usdm.into(),
        notes: notes.into(),
        units: units.into(),
    };
    Ok(Provided { books, market, holder, trade, receipt, first })
}

/// The fewest notes to buy so that, with those that the account has, the rest of `usdm` can be provided.
fn fewest_to_buy(market: &Market, usdm: u128, owned: u128) -> Result<u128, ContractError> {
    if market.term.notes == 0 {
        return Ok(0);
    }
    search::fewest(market.term.notes, |buy| {
        let mut market = *market;
        let cost = market.buy(&mut Books::default(), buy)?.usdm;
        let needed = mul_div_ceil(market.term.notes, usdm.saturating_sub(cost), market.term.cash)?;
        Ok(plus(owned, buy)? >= needed)
    })
}
