//! The last resort for an overdue loan whose collateral has no price: bidders pay the debt for a growing part of the
//! collateral, and later a shrinking part of the debt for all of it.
//!
//! A contract cannot tell a halt of the chain from a quiet week, so the clock runs only while somebody keeps calling.
//! Short gaps in a price must not add up to a sale, so any new price ends the auction, and the next one starts anew.

use cosmwasm_std::{Addr, Deps, DepsMut, Env, Response, Storage};
use mars_control::assert_nonzero;
use mars_math::AuctionPrice;
use mars_types::events;
use mars_types::fixed_income::{AuctionReceipt, AUCTION_STEP, DAY, SALE_TIME};

use crate::borrower::{Borrower, Ledger, LoanKey};
use crate::error::ContractError;
use crate::liquidation::Offer;
use crate::overdue::Overdue;
use crate::prices;
use crate::state::{Auction, AUCTIONS};

/// Seconds that the oracle must have had no new price.
const MIN_SILENCE: u64 = DAY;

impl Auction {
    pub fn save(&self, storage: &mut dyn Storage, key: &LoanKey) -> Result<(), ContractError> {
        Ok(AUCTIONS.save(storage, (key.date, &key.asset.key(), &key.borrower), self)?)
    }

    fn advanced(self, now: u64) -> Self {
        let counted = now.saturating_sub(self.last_call).min(AUCTION_STEP);
        Self { elapsed: self.elapsed.saturating_add(counted).min(SALE_TIME), last_call: now, ..self }
    }

    pub fn price(&self) -> AuctionPrice {
        let left = SALE_TIME.saturating_sub(self.elapsed);
        AuctionPrice { debt: self.due, collateral: self.collateral.max(1), elapsed: self.elapsed, left }
    }
}

/// The auction of a loan as its last call left it; none if it has yet to start. Refuses if there can be none now.
fn running(deps: Deps, key: &LoanKey, borrower: &Borrower) -> Result<Option<Auction>, ContractError> {
    let (now, from) = (borrower.market.now, Overdue::query(deps, &borrower.market)?.auction_from());
    if now < from {
        return Err(ContractError::NotOverdue { now, from });
    }
    let silence = prices::silence(deps, &key.asset);
    if silence < MIN_SILENCE {
        return Err(ContractError::HasPrice { silence, min: MIN_SILENCE });
    }
    let stored = AUCTIONS.may_load(deps.storage, (key.date, &key.asset.key(), &key.borrower))?;
    Ok(stored.filter(|auction| now.saturating_sub(auction.last_call) <= silence))
}

/// The auction of a loan as of this block, if it accepts bids.
pub fn open_for_bids(deps: Deps, key: &LoanKey, borrower: &Borrower) -> Option<Auction> {
    let auction = running(deps, key, borrower).ok()??.advanced(borrower.market.now);
    (auction.elapsed > 0).then_some(auction)
}

/// Starts an auction, or advances its clock.
pub fn execute(deps: DepsMut, env: &Env, sender: Addr, key: LoanKey) -> Result<Response, ContractError> {
    let (auction, AuctionReceipt { elapsed, max_bid, lot, .. }) = call(deps.as_ref(), env, &key)?;
    auction.save(deps.storage, &key)?;
    let LoanKey { date, asset, borrower } = key;
    let event = events::Auction { date, borrower, sender, asset, elapsed, max_bid, lot };
    Ok(Response::new().add_attribute("action", "auction").add_event(event))
}

/// What [`execute`] would do in this block.
pub fn simulate(deps: Deps, env: &Env, key: &LoanKey) -> Result<AuctionReceipt, ContractError> {
    Ok(call(deps, env, key)?.1)
}

fn call(deps: Deps, env: &Env, key: &LoanKey) -> Result<(Auction, AuctionReceipt), ContractError> {
    let ledger = Ledger::load(deps.storage, &key.asset)?;
    let borrower = Borrower::existing(deps, env, key)?;
    let (now, due) = (borrower.market.now, borrower.due()?);
    assert_nonzero(due.into())?;
    let stored = running(deps, key, &borrower)?;
    let new = Auction { collateral: borrower.loan.collateral, due, elapsed: 0, last_call: now };
    let auction = stored.map_or(new, |auction| auction.advanced(now));
    let (max_bid, lot) = if auction.elapsed == 0 {
        (due, 0)
    } else {
        let offer = Offer::in_auction(&borrower, auction.price())?;
        (offer.most, offer.settle(&ledger, &borrower, offer.most)?.taken)
    };
    let last_call = stored.map(|auction| auction.last_call);
    Ok((
        auction,
        AuctionReceipt { last_call, elapsed: auction.elapsed, max_bid: max_bid.into(), lot: lot.into() },
    ))
}
