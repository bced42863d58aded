//! Dutch auction for an overdue loan whose collateral has no oracle price. The amount of collateral offered
//! for the whole debt rises until it is all of it. The clock then stops, and the loan can be foreclosed.
//!
//! A contract cannot distinguish a chain halt from inactivity, so each call advances the auction by at most
//! `AUCTION_STEP` seconds. Any new oracle price resets the auction, so that a series of brief outages cannot
//! force a sale.

use cosmwasm_std::{Addr, Deps, DepsMut, Env, Response, Storage};
use mars_access::assert_nonzero;
use mars_math::AuctionPrice;
use mars_types::events;
use mars_types::fixed_income::{AuctionReceipt, AUCTION_END, AUCTION_STEP, DAY, SALE_TIME};

use crate::borrower::{Borrower, Ledger, LoanKey};
use crate::error::ContractError;
use crate::liquidation::Offer;
use crate::overdue::Overdue;
use crate::prices;
use crate::state::{Auction, AUCTIONS};

/// Minimum age of the last oracle price before an auction can start, in seconds.
const MIN_PRICE_AGE: u64 = DAY;

impl Auction {
    pub fn save(&self, storage: &mut dyn Storage, key: &LoanKey) -> Result<(), ContractError> {
        Ok(AUCTIONS.save(storage, (key.date, &key.asset.key(), &key.borrower), self)?)
    }

    /// Also rewinds an auction that a version before 0.17.0 ran past the end.
    fn advanced_to(self, now: u64) -> Self {
        let step = now.saturating_sub(self.last_call).min(AUCTION_STEP);
        Self { elapsed: self.elapsed.saturating_add(step).min(AUCTION_END), last_call: now, ..self }
    }

    pub fn price(&self) -> AuctionPrice {
        let left = SALE_TIME.saturating_sub(self.elapsed);
        AuctionPrice { debt: self.due, collateral: self.collateral.max(1), elapsed: self.elapsed, left }
    }
}

/// Loads the loan's auction, or `None` if it has not started. Fails if the loan is not eligible for auction.
fn load_active(deps: Deps, key: &LoanKey, borrower: &Borrower) -> Result<Option<Auction>, ContractError> {
    let (now, from) = (borrower.market.now, Overdue::query(deps, &borrower.market)?.earliest_auction_time());
    if now < from {
        return Err(ContractError::NotOverdue { now, from });
    }
    let price_age = prices::price_age(deps, &key.asset);
    if price_age < MIN_PRICE_AGE {
        return Err(ContractError::PriceTooRecent { price_age, min: MIN_PRICE_AGE });
    }
    let stored = AUCTIONS.may_load(deps.storage, (key.date, &key.asset.key(), &key.borrower))?;
    Ok(stored.filter(|auction| now.saturating_sub(auction.last_call) < price_age))
}

/// The loan's auction, advanced to the current block, if it accepts bids.
pub fn load_if_accepting_bids(deps: Deps, key: &LoanKey, borrower: &Borrower) -> Option<Auction> {
    let auction = load_active(deps, key, borrower).ok()??.advanced_to(borrower.market.now);
    (auction.elapsed > 0).then_some(auction)
}

/// Starts a collateral auction, or updates the elapsed time of a running one.
pub fn execute(deps: DepsMut, env: &Env, sender: Addr, key: LoanKey) -> Result<Response, ContractError> {
    let (auction, AuctionReceipt { elapsed, max_bid, lot, .. }) = start_or_advance(deps.as_ref(), env, &key)?;
    auction.save(deps.storage, &key)?;
    let LoanKey { date: maturity, asset, borrower } = key;
    let event = events::Auction { date: maturity, borrower, sender, asset, elapsed, max_bid, lot };
    Ok(Response::new().add_attribute("action", "auction").add_event(event))
}

/// Simulates starting or advancing an auction without changing state.
pub fn simulate(deps: Deps, env: &Env, key: &LoanKey) -> Result<AuctionReceipt, ContractError> {
    Ok(start_or_advance(deps, env, key)?.1)
}

fn start_or_advance(
    deps: Deps,
    env: &Env,
    key: &LoanKey,
) -> Result<(Auction, AuctionReceipt), ContractError> {
    let ledger = Ledger::load(deps.storage, &key.asset)?;
    let borrower = Borrower::existing(deps, env, key)?;
    let (now, due) = (borrower.market.now, borrower.due()?);
    assert_nonzero(due.into())?;
    let stored = load_active(deps, key, &borrower)?;
    let new = Auction { collateral: borrower.loan.collateral, due, elapsed: 0, last_call: now };
    let auction = stored.map_or(new, |auction| auction.advanced_to(now));
    let (max_bid, lot) = if auction.elapsed == 0 {
        (due, 0)
    } else {
        let offer = Offer::at_auction_price(&borrower, auction.price())?;
        (offer.most, offer.settle(&ledger, &borrower, offer.most)?.taken)
    };
    let last_call = stored.map(|auction| auction.last_call);
    Ok((
        auction,
        AuctionReceipt { last_call, elapsed: auction.elapsed, max_bid: max_bid.into(), lot: lot.into() },
    ))
}
