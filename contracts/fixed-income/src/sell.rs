use cosmwasm_std::{Addr, Deps, DepsMut, Env, Response, Uint128};
use mars_access::{assert_min_out, assert_nonzero, subtract};
use mars_math::minus;
use mars_types::events;
use mars_types::fixed_income::{SellReceipt, Size, Switch};

use crate::borrow::{fewest_notes, yearly_cost};
use crate::error::ContractError;
use crate::market::{Market, Trade};
use crate::pause_checks::assert_calm;
use crate::pay::{self, Payout};
use crate::prices;
use crate::state::{Holder, Totals, TOTALS};

/// State after a sale.
struct SaleResult {
    totals: Totals,
    market: Market,
    holder: Holder,
    trade: Trade,
}

/// Sells the sender's notes to the pool.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    sender: Addr,
    maturity: u64,
    notes: Uint128,
    payout: Payout,
) -> Result<Response, ContractError> {
    let SaleResult { totals, market, holder, trade } =
        compute_note_sale(deps.as_ref(), env, &sender, maturity, notes)?;
    assert_min_out(trade.usdm.into(), payout.min_out)?;
    TOTALS.save(deps.storage, &totals)?;
    market.save(deps.storage)?;
    holder.save(deps.storage, maturity, &sender)?;
    let response = Response::new().add_attribute("action", "sell").add_event(events::NotesSold {
        date: maturity,
        account: sender,
        notes,
        usdm: trade.usdm.into(),
        fee: trade.fee.into(),
        held: holder.notes.into(),
    });
    pay::usdm(response, deps.storage, &payout.recipient, trade.usdm)
}

/// Simulates a note sale without changing state.
pub fn simulate(
    deps: Deps,
    env: &Env,
    account: &Addr,
    maturity: u64,
    size: Size,
) -> Result<SellReceipt, ContractError> {
    let notes = match size {
        Size::Notes(notes) => notes,
        Size::Usdm(usdm) => fewest_notes(&Market::load(deps.storage, env, maturity)?, usdm.u128())?.into(),
    };
    let SaleResult { market, trade, .. } = compute_note_sale(deps, env, account, maturity, notes)?;
    Ok(SellReceipt {
        notes,
        usdm: trade.usdm.into(),
        fee: trade.fee.into(),
        yearly: yearly_cost(&market, &trade)?,
    })
}

fn compute_note_sale(
    deps: Deps,
    env: &Env,
    account: &Addr,
    maturity: u64,
    notes: Uint128,
) -> Result<SaleResult, ContractError> {
    assert_nonzero(notes)?;
    assert_calm(deps, env, &[Switch::Trade])?;
    let mut totals = TOTALS.load(deps.storage)?;
    let mut market = Market::load(deps.storage, env, maturity)?;
    market.assert_open()?;
    prices::assert_collateral_reliable(deps, env, maturity)?;
    let mut holder = Holder::load(deps.storage, maturity, account)?;
    holder.notes = subtract(holder.notes, notes, "the account's notes (10^-6)")?;
    let trade = market.sell(&mut totals, notes.u128())?;
    totals.held = minus(totals.held, trade.usdm)?;
    Ok(SaleResult { totals, market, holder, trade })
}
