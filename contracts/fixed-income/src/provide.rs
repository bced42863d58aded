use cosmwasm_std::{Deps, DepsMut, Env, Response, Uint128};
use mars_access::{assert_min_out, assert_nonzero, subtract};
use mars_math::{minus, mul_div_ceil, plus};
use mars_types::events;
use mars_types::fixed_income::{ProvideReceipt, Switch, LOCKED_UNITS, MIN_FIRST};

use crate::error::ContractError;
use crate::lend::{bought, change};
use crate::market::{Market, Trade};
use crate::pause_checks::assert_calm;
use crate::pay::Payment;
use crate::state::{Holder, Totals, TOTALS};
use crate::{dates, prices, search};

/// State after adding liquidity.
struct DepositResult {
    totals: Totals,
    market: Market,
    holder: Holder,
    trade: Trade,
    receipt: ProvideReceipt,
    /// Whether this is the pool's first deposit.
    is_initial: bool,
}

/// What the sender accepts: a maximum of their own notes, and a minimum of pool shares.
pub struct Limits {
    pub max_notes: Uint128,
    pub min_units: Uint128,
}

/// Buys notes, then deposits the remaining USDM into the pool with a matching amount of the sender's notes.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    payment: &Payment,
    maturity: u64,
    buy: Uint128,
    Limits { max_notes, min_units }: Limits,
) -> Result<Response, ContractError> {
    let DepositResult { totals, market, holder, trade, receipt, is_initial } =
        compute_deposit(deps.as_ref(), env, payment, maturity, Some(buy))?;
    let own_notes = receipt.notes.saturating_sub(receipt.bought);
    if own_notes > max_notes {
        return Err(ContractError::MaxNotes { notes: own_notes, max: max_notes });
    }
    assert_min_out(receipt.units, min_units)?;
    let account = &payment.sender;
    TOTALS.save(deps.storage, &totals)?;
    market.save(deps.storage)?;
    holder.save(deps.storage, maturity, account)?;
    let mut response = Response::new().add_attribute("action", "provide");
    if is_initial {
        let (floor, slope) = (market.term.params.floor.0, market.term.params.slope.0);
        response =
            response.add_event(events::DateOpened { date: maturity, account: account.clone(), floor, slope });
    }
    if trade.notes > 0 {
        response = response.add_event(bought(maturity, account.clone(), &trade, &holder));
    }
    Ok(response.add_event(events::TermProvided {
        date: maturity,
        account: account.clone(),
        usdm: receipt.usdm,
        notes: receipt.notes,
        units: receipt.units,
        held: holder.units.into(),
    }))
}

/// Simulates adding liquidity. If `buy` is `None`, buys the minimum number of notes required.
pub fn simulate(
    deps: Deps,
    env: &Env,
    payment: &Payment,
    maturity: u64,
    buy: Option<Uint128>,
) -> Result<ProvideReceipt, ContractError> {
    Ok(compute_deposit(deps, env, payment, maturity, buy)?.receipt)
}

fn compute_deposit(
    deps: Deps,
    env: &Env,
    payment: &Payment,
    maturity: u64,
    buy: Option<Uint128>,
) -> Result<DepositResult, ContractError> {
    assert_calm(deps, env, &[Switch::Trade])?;
    let mut totals = TOTALS.load(deps.storage)?;
    let mut market = dates::load_or_new(deps.storage, env, maturity)?;
    prices::assert_collateral_reliable(deps, env, maturity)?;
    let mut holder = Holder::load(deps.storage, maturity, &payment.sender)?;
    let buy = match buy {
        Some(buy) => buy.u128().min(market.term.notes),
        None => min_notes_to_buy(&market, payment.usdm, holder.notes)?,
    };
    let trade = market.buy(&mut totals, buy)?;
    let usdm = change(payment, &trade)?;
    holder.notes = plus(holder.notes, trade.notes)?;
    let is_initial = market.term.units == 0;
    if is_initial && usdm < MIN_FIRST.u128() {
        let what = "the initial deposit (uusdm)";
        return Err(ContractError::BelowMinimum { what, amount: usdm.into(), min: MIN_FIRST });
    }
    let (notes, units) = market.provide(usdm)?;
    let units = if is_initial { minus(units, LOCKED_UNITS.u128())? } else { units };
    assert_nonzero(units.into())?;
    holder.notes = subtract(holder.notes, notes.into(), "the account's notes (10^-6)")?;
    holder.units = plus(holder.units, units)?;
    totals.held = plus(totals.held, payment.usdm)?;
    let receipt = ProvideReceipt {
        bought: trade.notes.into(),
        cost: trade.usdm.into(),
        usdm: usdm.into(),
        notes: notes.into(),
        units: units.into(),
    };
    Ok(DepositResult { totals, market, holder, trade, receipt, is_initial })
}

/// Returns the minimum number of notes to buy, in addition to the `owned` notes, so that the remaining USDM
/// can be deposited at the pool's current ratio.
fn min_notes_to_buy(market: &Market, usdm: u128, owned: u128) -> Result<u128, ContractError> {
    if market.term.notes == 0 {
        return Ok(0);
    }
    search::fewest(market.term.notes, |buy| {
        let mut market = *market;
        let cost = market.buy(&mut Totals::default(), buy)?.usdm;
        let needed = mul_div_ceil(market.term.notes, usdm.saturating_sub(cost), market.term.cash)?;
        Ok(plus(owned, buy)? >= needed)
    })
}
