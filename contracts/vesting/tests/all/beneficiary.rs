//! Transferring a vesting balance and its voting power to a new beneficiary.

use cw_ownable::Action;
use mars_testing::Actor::{Attacker, Keeper, Minter, Owner, Trader};
use mars_testing::{attribute, event, refused, Actor, Contract, Mars};
use mars_types::vesting::{ExecuteMsg, GrantorRole};
use mars_types::{Refusal, RefusalCode};
use mars_vesting::state::{ACCOUNTS, OFFERS, OFFER_LIMITS, TOTALS};

use super::{grant, linear, monthly, DAY, ONE};

fn offer(mars: &mut Mars, from: Actor, to: Actor) -> Result<(), Refusal> {
    let to = Some(to.addr().into_string());
    mars.tell_vesting(from, &ExecuteMsg::Offer { to }).map(drop)
}

fn accept(from: Actor) -> ExecuteMsg {
    ExecuteMsg::Accept { from: from.addr().into_string() }
}

#[test]
fn a_transfer_preserves_the_whole_balance() {
    let mut mars = Mars::deploy();
    mars.add_grantor(Keeper, GrantorRole::Farm);
    let schedule = linear(&mars, 100);
    for (who, amount) in [(Minter, 1_000_003), (Trader, 700_001)] {
        grant(&mut mars, who, amount, schedule);
        mars.harvest_to(Keeper, who, 60 * 7).unwrap();
    }
    grant(&mut mars, Minter, 5 * ONE, monthly(18));
    mars.advance(10 * DAY + 1);
    let before = [Minter, Trader].map(|who| mars.vesting_account(who));
    offer(&mut mars, Minter, Trader).unwrap();
    assert_eq!(mars.vesting_account(Minter).offered_to, Some(Trader.addr()));
    let response = mars.tell_vesting(Trader, &accept(Minter)).unwrap();
    let changed = event(&response, "mars_beneficiary");
    assert_eq!(attribute(changed, "amount"), before[0].power.to_string());
    let books = TOTALS.load(&*mars.app.contract_storage(&mars.vesting)).unwrap();
    assert_eq!(books.owed_since, mars.app.block_info().height, "the total is checkpointed");
    let after = mars.vesting_account(Trader);
    assert_eq!(after.power, before[0].power + before[1].power);
    // The merged grants are rounded down once instead of twice.
    let claimable = before[0].claimable + before[1].claimable;
    assert!(after.claimable >= claimable && after.claimable.u128() - claimable.u128() <= 1);
    assert_eq!(after.grants.len(), 2, "what has the same schedule is one grant");
    let left = mars.vesting_account(Minter);
    assert_eq!((left.power.u128(), left.locked.u128(), left.claimable.u128()), (0, 0, 0));
    mars.assert_invariants();
    mars.claim_vested(Trader).unwrap();
    mars.advance(300 * DAY);
    mars.claim_vested(Trader).unwrap();
    assert_eq!(mars.vesting_account(Trader).locked.u128(), 5 * ONE);
    mars.assert_invariants();
}

#[test]
fn only_the_recipient_can_accept_and_offers_are_revocable() {
    let mut mars = Mars::deploy();
    let schedule = linear(&mars, 100);
    grant(&mut mars, Minter, ONE, schedule);
    let minter = Minter.addr();
    let none = "an existing entry";
    refused(mars.tell_vesting(Trader, &accept(Minter)), RefusalCode::NotFound, &minter, none);
    offer(&mut mars, Minter, Trader).unwrap();
    refused(mars.tell_vesting(Attacker, &accept(Minter)), RefusalCode::NotFound, &minter, none);
    mars.tell_vesting(Minter, &ExecuteMsg::Offer { to: None }).unwrap();
    refused(mars.tell_vesting(Trader, &accept(Minter)), RefusalCode::NotFound, &minter, none);
    offer(&mut mars, Minter, Trader).unwrap();
    mars.tell_vesting(Trader, &accept(Minter)).unwrap();
    refused(mars.tell_vesting(Trader, &accept(Minter)), RefusalCode::NotFound, &minter, none);
    // An empty account cannot be transferred.
    offer(&mut mars, Minter, Trader).unwrap();
    refused(mars.tell_vesting(Trader, &accept(Minter)), RefusalCode::TooSmall, 0, "more");
    refused(offer(&mut mars, Minter, Minter), RefusalCode::Duplicate, minter, "once");
    let limit = "any address except the owner and this contract";
    refused(offer(&mut mars, Minter, Owner), RefusalCode::InvalidInput, Owner.addr(), limit);
}

#[test]
fn votes_transfer_regardless_of_delegation() {
    let mut mars = Mars::deploy();
    for (who, amount) in [(Minter, 10 * ONE), (Trader, ONE), (Keeper, 3 * ONE)] {
        let schedule = linear(&mars, 100);
        grant(&mut mars, who, amount, schedule);
    }
    let lend = |mars: &mut Mars, from: Actor, to: Actor| {
        let to = Some(to.addr().into_string());
        mars.tell_vesting(from, &ExecuteMsg::Delegate { to }).unwrap();
    };
    // The two accounts delegate to each other.
    lend(&mut mars, Minter, Trader);
    lend(&mut mars, Trader, Minter);
    lend(&mut mars, Keeper, Minter);
    let powers = |mars: &Mars| [Minter, Trader, Keeper].map(|who| mars.vesting_account(who).power.u128());
    assert_eq!(powers(&mars), [4 * ONE, 10 * ONE, 0]);
    mars.advance(5);
    offer(&mut mars, Minter, Trader).unwrap();
    mars.tell_vesting(Trader, &accept(Minter)).unwrap();
    assert_eq!(powers(&mars), [14 * ONE, 0, 0], "what others lent stays, and the rest is lent as before");
    let before = mars.height() - 1;
    assert_eq!([Minter, Trader].map(|who| mars.vesting_power_at(who, before)), [4 * ONE, 10 * ONE]);
    mars.assert_invariants();
}

#[test]
fn an_offer_expires_and_covers_no_later_grant() {
    let mut mars = Mars::deploy();
    let schedule = linear(&mars, 100);
    grant(&mut mars, Minter, ONE, schedule);
    let assert_void = |mars: &mut Mars| {
        assert_eq!(mars.vesting_account(Minter).offered_to, None);
        assert_eq!(mars.tell_vesting(Trader, &accept(Minter)).unwrap_err().code, RefusalCode::NotFound);
    };
    offer(&mut mars, Minter, Trader).unwrap();
    grant(&mut mars, Minter, ONE, schedule);
    assert_void(&mut mars);
    offer(&mut mars, Minter, Trader).unwrap();
    mars.advance(30 * DAY - 1);
    assert_eq!(mars.vesting_account(Minter).offered_to, Some(Trader.addr()));
    mars.advance(1);
    assert_void(&mut mars);
}

#[test]
fn an_offer_of_an_earlier_version_expires_30_days_after_the_migration() {
    let mut mars = Mars::deploy();
    let vesting = mars.vesting.clone();
    OFFERS.save(&mut *mars.app.contract_storage_mut(&vesting), &Minter.addr(), &Trader.addr()).unwrap();
    mars.set_stored_version(Contract::Vesting, Contract::Vesting.name(), "0.15.0");
    mars.migrate(Contract::Vesting).unwrap();
    mars.advance(30 * DAY - 1);
    // A later migration does not renew it.
    mars.set_stored_version(Contract::Vesting, Contract::Vesting.name(), "0.16.0");
    mars.migrate(Contract::Vesting).unwrap();
    assert_eq!(mars.vesting_account(Minter).offered_to, Some(Trader.addr()));
    mars.advance(1);
    assert_eq!(mars.vesting_account(Minter).offered_to, None);
}

#[test]
fn a_recipient_who_has_since_become_the_owner_cannot_accept() {
    let mut mars = Mars::deploy();
    grant(&mut mars, Minter, ONE, monthly(18));
    offer(&mut mars, Minter, Trader).unwrap();
    let transfer = Action::TransferOwnership { new_owner: Trader.addr().into_string(), expiry: None };
    mars.tell_vesting(Owner, &ExecuteMsg::UpdateOwnership(transfer)).unwrap();
    mars.tell_vesting(Trader, &ExecuteMsg::UpdateOwnership(Action::AcceptOwnership)).unwrap();
    let limit = "any address except the owner and this contract";
    refused(mars.tell_vesting(Trader, &accept(Minter)), RefusalCode::InvalidInput, Trader.addr(), limit);
}

#[test]
fn a_transfer_deletes_the_offer_and_the_emptied_account() {
    let mut mars = Mars::deploy();
    let stored = |mars: &Mars| {
        let (storage, minter) = (&*mars.app.contract_storage(&mars.vesting), &Minter.addr());
        [ACCOUNTS.has(storage, minter), OFFERS.has(storage, minter), OFFER_LIMITS.has(storage, minter)]
    };
    grant(&mut mars, Minter, ONE, monthly(18));
    offer(&mut mars, Minter, Trader).unwrap();
    assert_eq!(stored(&mars), [true; 3]);
    mars.tell_vesting(Trader, &accept(Minter)).unwrap();
    assert_eq!(stored(&mars), [false; 3]);
}
