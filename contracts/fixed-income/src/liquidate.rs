use cosmwasm_std::{Addr, Deps, DepsMut, Env, Response, Uint128};
use mars_access::assert_min_out;
use mars_math::{minus, plus};
use mars_types::events;
use mars_types::fixed_income::LiquidateReceipt;

use crate::borrower::{Borrower, Ledger, LoanKey};
use crate::error::ContractError;
use crate::liquidation::{Offer, Outcome};
use crate::market::Loss;
use crate::pay::{self, Payment};
use crate::state::Auction;
use crate::{auction, prices};

/// State after a liquidation.
struct LiquidationResult {
    ledger: Ledger,
    borrower: Borrower,
    offer: Offer,
    outcome: Outcome,
    loss: Loss,
    /// The updated auction, if the liquidation is an auction bid.
    auction: Option<Auction>,
}

/// Liquidates a late or undercollateralized loan: repays debt, seizes collateral and refunds any excess
/// payment.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    payment: &Payment,
    key: &LoanKey,
    min_taken: Uint128,
    recipient: &Addr,
) -> Result<Response, ContractError> {
    let LiquidationResult { ledger, borrower, outcome, loss, auction, .. } =
        compute_liquidation(deps.as_ref(), env, key, payment.usdm)?;
    let Outcome { paid, taken, .. } = outcome;
    assert_min_out(taken.into(), min_taken)?;
    if let Some(auction) = auction {
        auction.save(deps.storage, key)?;
    }
    ledger.save(deps.storage)?;
    borrower.save(deps.storage, &ledger.asset)?;
    let response = liquidation_response("liquidate", &payment.sender, &ledger, &borrower, &outcome, loss);
    let response = pay::asset(response, &ledger.asset, recipient, taken)?;
    pay::usdm(response, deps.storage, &payment.sender, minus(payment.usdm, paid)?)
}

/// Builds the response and events for a liquidation or foreclosure.
pub fn liquidation_response(
    action: &str,
    sender: &Addr,
    ledger: &Ledger,
    borrower: &Borrower,
    outcome: &Outcome,
    loss: Loss,
) -> Response {
    let maturity = borrower.market.date;
    let liquidated = events::Liquidated {
        date: maturity,
        borrower: borrower.account.clone(),
        sender: sender.clone(),
        asset: ledger.asset.clone(),
        usdm: outcome.paid.into(),
        taken: outcome.taken.into(),
        debt: borrower.loan.debt.into(),
        collateral: borrower.loan.collateral.into(),
    };
    let lost = (loss.notes > 0).then(|| events::Lost {
        date: maturity,
        notes: loss.notes.into(),
        covered: loss.covered.into(),
        lost: borrower.market.term.lost.into(),
    });
    Response::new().add_attribute("action", action).add_event(liquidated).add_events(lost)
}

/// Simulates a liquidation with a payment of `usdm`.
pub fn simulate(
    deps: Deps,
    env: &Env,
    key: &LoanKey,
    usdm: Uint128,
) -> Result<LiquidateReceipt, ContractError> {
    let LiquidationResult { borrower, offer, outcome, .. } =
        compute_liquidation(deps, env, key, usdm.u128())?;
    Ok(LiquidateReceipt {
        most: offer.most.into(),
        paid: outcome.paid.into(),
        taken: outcome.taken.into(),
        returned: Uint128::zero(),
        written_off: outcome.written_off.into(),
        loan: borrower.loan.into(),
    })
}

fn compute_liquidation(
    deps: Deps,
    env: &Env,
    key: &LoanKey,
    sent: u128,
) -> Result<LiquidationResult, ContractError> {
    let mut ledger = Ledger::load(deps.storage, &key.asset)?;
    let mut borrower = Borrower::existing(deps, env, key)?;
    let (offer, auction) = match prices::for_liquidation(deps, &key.asset) {
        Ok(price) => (Offer::at_price(deps, &ledger, &borrower, price.high18)?, None),
        Err(no_price) => {
            let auction = auction::load_if_accepting_bids(deps, key, &borrower).ok_or(no_price)?;
            (Offer::at_auction_price(&borrower, auction.price())?, Some(auction))
        }
    };
    let outcome = offer.settle(&ledger, &borrower, sent)?;
    borrower.market.pay_in(outcome.paid, outcome.cleared)?;
    let loss = borrower.market.write_off(&mut ledger.totals, outcome.written_off)?;
    borrower.clear(&mut ledger, plus(outcome.cleared, outcome.written_off)?)?;
    borrower.unlock(&mut ledger, outcome.taken)?;
    ledger.totals.held = plus(ledger.totals.held, outcome.paid)?;
    Ok(LiquidationResult { ledger, borrower, offer, outcome, loss, auction })
}
