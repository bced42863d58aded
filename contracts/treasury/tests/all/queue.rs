//! Queued redemptions: queueing, payment in order, and cancellation.

use cosmwasm_std::Uint128;
use mars_testing::Actor::{Attacker, Keeper, Minter, Owner, Stranger, Trader};
use mars_testing::Token::{Usdc, Xms};
use mars_testing::{decimal, refused, Mars, Redeem, Script};
use mars_treasury::limits::queue::{self, Claim};
use mars_types::oracle::Market;
use mars_types::treasury::{ClaimsResponse, ExecuteMsg, QueryMsg, Queue, Settlement, SwitchUnchecked};
use mars_types::{Bps, PriceBand, RefusalCode};

use super::{MILLION, ONE, THOUSAND};

const DAY: u64 = 86_400;

/// 2 M USDM, budgets of 10% both per epoch and per day, XMS at $0.40.
fn two_million_out(reserve: u128) -> Mars {
    let mut mars = Mars::builder()
        .xms_price("0.4")
        .reserve(reserve)
        .params(|params| {
            params.ceiling.floor = (10 * MILLION).into();
            params.mint_limit.floor = (10 * MILLION).into();
            params.epoch_budget.of_user_owned = Bps(1_000);
        })
        .build();
    mars.mint(Minter, Usdc, 2 * MILLION).unwrap();
    mars.give_usdm(Minter, Trader, 200 * THOUSAND);
    mars.give_usdm(Minter, Attacker, 200 * THOUSAND);
    mars.next_epoch();
    mars.poke(Keeper).unwrap();
    mars
}

/// Queues claims while XMS has no price. No time passes.
fn queued(mars: &mut Mars, claims: &[(mars_testing::Actor, u128)]) {
    mars.remove_price(Xms);
    for (who, usdm) in claims {
        let receipt = mars.redeem_with(*who, Redeem::of(*usdm).or_queue()).unwrap();
        assert_eq!((receipt.usdm.u128(), receipt.price, receipt.queued.u128()), (0, None, *usdm));
    }
    mars.fix_price(Xms, "0.4");
}

fn settlement(id: u64, owner: mars_testing::Actor, burned: u128, paid: u128, remaining: u128) -> Settlement {
    let [burned, paid, returned, remaining] = [burned, paid, 0, remaining].map(Uint128::new);
    Settlement { id, owner: owner.addr(), burned, paid, returned, remaining }
}

#[test]
fn the_budget_pays_the_first_claim_and_part_of_the_next() {
    let mut mars = two_million_out(5 * MILLION);
    queued(&mut mars, &[(Minter, 150 * THOUSAND), (Trader, 80 * THOUSAND), (Attacker, 10 * THOUSAND)]);
    let receipt = mars.settle(Keeper, 30).unwrap();
    assert_eq!(
        receipt.claims,
        [
            settlement(0, Minter, 150 * THOUSAND, 373_875 * ONE, 0),
            settlement(1, Trader, 50 * THOUSAND, 124_625 * ONE, 30 * THOUSAND),
        ]
    );
    assert_eq!(receipt.reserve.u128(), 4_501_500 * ONE);
    assert_eq!((receipt.epoch_budget.u128(), receipt.waiting.u128()), (0, 40 * THOUSAND));
    assert_eq!(mars.waiting_claim(2).unwrap().usdm.u128(), 10 * THOUSAND);
    mars.assert_invariants();
    // The remainder keeps its position in the queue.
    mars.next_epoch();
    mars.next_epoch();
    mars.next_day();
    let receipt = mars.settle(Keeper, 30).unwrap();
    let ids: Vec<u64> = receipt.claims.iter().map(|settled| settled.id).collect();
    assert_eq!(ids, [1, 2]);
    let expected = Queue {
        head: 3,
        next: 3,
        submitted: (240 * THOUSAND).into(),
        paid: (240 * THOUSAND).into(),
        ..Queue::default()
    };
    assert_eq!(mars.redemption_queue(), expected);
    assert_eq!(mars.solvency().redeemed.u128(), 240 * THOUSAND);
    mars.assert_invariants();
}

#[test]
fn a_small_reserve_pays_part_of_a_claim() {
    let mut mars = two_million_out(100 * THOUSAND);
    queued(&mut mars, &[(Minter, 150 * THOUSAND), (Trader, 80 * THOUSAND)]);
    let receipt = mars.settle(Keeper, 30).unwrap();
    let a = settlement(0, Minter, 40_120_361_083, 99_999_999_999, 109_879_638_917);
    assert_eq!(receipt.claims, [a]);
    assert_eq!(receipt.reserve.u128(), 1);
    mars.assert_invariants();
    // One uxms cannot pay anything more, and no claim is skipped.
    assert_eq!(mars.settle(Keeper, 30).unwrap().claims, []);
    mars.fund_reserve(Owner, MILLION).unwrap();
    assert_eq!(mars.settle(Keeper, 30).unwrap().claims[0].id, 0);
}

#[test]
fn cancelling_costs_the_redemption_fee_for_seven_days() {
    let mut mars = two_million_out(100 * MILLION);
    queued(&mut mars, &[(Trader, 10 * THOUSAND), (Trader, 10 * THOUSAND)]);
    let receipt = mars.cancel_claim(Trader, 0).unwrap();
    assert_eq!((receipt.returned.u128(), receipt.fee.u128()), (9_970 * ONE, 30 * ONE));
    mars.advance_fresh(7 * DAY - 1);
    let eve = mars.snapshot();
    assert_eq!(mars.cancel_claim(Trader, 1).unwrap().fee.u128(), 30 * ONE);
    mars.restore(&eve);
    mars.advance_fresh(1);
    assert_eq!(mars.waiting_claim(1).unwrap().free_from, mars.now());
    assert_eq!(mars.cancel_claim(Trader, 1).unwrap().returned.u128(), 10 * THOUSAND);
    assert_eq!(mars.redemption_queue().waiting.u128(), 0);
    mars.assert_invariants();
}

#[test]
fn the_cancellation_fee_is_rounded_up() {
    let mut mars = two_million_out(100 * MILLION);
    // 0.3% of 10.000001 is 0.03000000.
    queued(&mut mars, &[(Trader, 10 * ONE + 1)]);
    assert_eq!(mars.cancel_claim(Trader, 0).unwrap().fee.u128(), 30_001);
}

#[test]
fn cancelling_is_free_while_settling_is_paused_or_xms_has_no_price() {
    let mut mars = two_million_out(100 * MILLION);
    queued(&mut mars, &[(Trader, 10 * THOUSAND), (Trader, 10 * THOUSAND)]);
    let start = mars.snapshot();
    mars.tell_treasury(Owner, &ExecuteMsg::Pause { switch: SwitchUnchecked::Settle }).unwrap();
    assert_eq!(mars.cancel_claim(Trader, 0).unwrap().fee.u128(), 0);
    mars.restore(&start);
    mars.remove_price(Xms);
    assert_eq!(mars.cancel_claim(Trader, 0).unwrap().fee.u128(), 0);
    mars.restore(&start);
    // A pause of redemption does not pause settling.
    mars.tell_treasury(Owner, &ExecuteMsg::Pause { switch: SwitchUnchecked::Redeem }).unwrap();
    assert_eq!(mars.cancel_claim(Trader, 0).unwrap().fee.u128(), 30 * ONE);
    mars.settle(Keeper, 5).unwrap();
}

#[test]
fn only_the_owner_can_cancel_a_claim_and_only_once() {
    let mut mars = two_million_out(100 * MILLION);
    queued(&mut mars, &[(Trader, 10 * THOUSAND), (Minter, 10 * THOUSAND)]);
    for stranger in [Owner, Minter, Attacker] {
        refused(mars.cancel_claim(stranger, 0), RefusalCode::Unauthorized, stranger.addr(), "claim owner");
    }
    mars.cancel_claim(Trader, 0).unwrap();
    refused(mars.cancel_claim(Trader, 0), RefusalCode::NotFound, 0, "an existing entry");
    refused(mars.cancel_claim(Trader, 2), RefusalCode::NotFound, 2, "an existing entry");
}

#[test]
fn a_claim_belongs_to_the_recipient() {
    let mut mars = two_million_out(100 * MILLION);
    mars.remove_price(Xms);
    mars.redeem_with(Minter, Redeem::of(20 * ONE).recipient(Stranger).or_queue()).unwrap();
    assert_eq!(mars.waiting_claim(0).unwrap().owner, Stranger.addr());
    assert_eq!(mars.cancel_claim(Minter, 0).unwrap_err().code, RefusalCode::Unauthorized);
    mars.cancel_claim(Stranger, 0).unwrap();
    assert_eq!(mars.usdm_of(Stranger), 20 * ONE);
}

#[test]
fn what_exceeds_the_budget_is_queued_or_the_whole_call_is_refused() {
    let mut mars = two_million_out(100 * MILLION);
    let redeem = Redeem::of(300 * THOUSAND);
    refused(
        mars.redeem_with(Minter, redeem.clone()),
        RefusalCode::EpochBudget,
        300 * THOUSAND,
        200 * THOUSAND,
    );
    let receipt = mars.redeem_with(Minter, redeem.or_queue()).unwrap();
    assert_eq!((receipt.usdm.u128(), receipt.queued.u128()), (200 * THOUSAND, 100 * THOUSAND));
    assert_eq!((receipt.xms.u128(), receipt.claim), (498_500 * ONE, Some(0)));
    mars.assert_invariants();
}

#[test]
fn what_exceeds_the_reserve_is_queued() {
    let mut mars = two_million_out(100 * THOUSAND);
    let receipt = mars.redeem_with(Minter, Redeem::of(150 * THOUSAND).or_queue()).unwrap();
    assert_eq!((receipt.usdm.u128(), receipt.xms.u128()), (40_120_361_083, 99_999_999_999));
    let mut mars = two_million_out(0);
    let receipt = mars.redeem_with(Minter, Redeem::of(150 * THOUSAND).or_queue()).unwrap();
    assert_eq!((receipt.usdm.u128(), receipt.queued.u128()), (0, 150 * THOUSAND));
}

#[test]
fn min_out_applies_pro_rata_to_what_is_paid_immediately() {
    let mut mars = two_million_out(100 * MILLION);
    let redeem = Redeem::of(300 * THOUSAND).or_queue();
    // 200 of 300 thousand are paid with 498,500 XMS, exactly enough for a minimum of 747,750 for all of it.
    let enough = 747_750 * ONE;
    refused(
        mars.redeem_with(Minter, redeem.clone().min_out(enough + 1)),
        RefusalCode::MinOut,
        498_500 * ONE,
        498_500 * ONE + 1,
    );
    mars.redeem_with(Minter, redeem.min_out(enough)).unwrap();
    // The minimum does not apply if nothing is paid immediately.
    mars.redeem_with(Minter, Redeem::of(20 * ONE).or_queue().min_out(u128::MAX)).unwrap();
}

#[test]
fn the_minimum_claim_is_ten_usdm() {
    let mut mars = two_million_out(100 * MILLION);
    mars.remove_price(Xms);
    let least = 10 * ONE;
    refused(
        mars.redeem_with(Minter, Redeem::of(least - 1).or_queue()),
        RefusalCode::ClaimMinimum,
        least - 1,
        least,
    );
    mars.redeem_with(Minter, Redeem::of(least).or_queue()).unwrap();
    mars.cancel_claim(Minter, 0).unwrap();
    // The queued rest of a redemption cannot be smaller either.
    mars.fix_price(Xms, "0.4");
    let rest = mars.redeem_with(Minter, Redeem::of(200 * THOUSAND + 1).or_queue());
    refused(rest, RefusalCode::ClaimMinimum, 1, least);
}

#[test]
fn those_already_waiting_are_paid_first() {
    let mut mars = two_million_out(100 * MILLION);
    queued(&mut mars, &[(Minter, 300 * THOUSAND)]);
    refused(mars.redeem(Trader, 20 * ONE), RefusalCode::QueueAhead, 100 * THOUSAND, "an empty queue");
    let receipt = mars.redeem_with(Trader, Redeem::of(20 * ONE).or_queue()).unwrap();
    // The same call pays the first claim.
    assert_eq!(receipt.settled, [settlement(0, Minter, 200 * THOUSAND, 498_500 * ONE, 100 * THOUSAND)]);
    assert_eq!((receipt.usdm.u128(), receipt.claim), (0, Some(1)));
    mars.assert_invariants();
}

#[test]
fn a_redemption_settles_up_to_five_claims_before_it_is_paid() {
    let mut mars = two_million_out(100 * MILLION);
    let claims = [(Minter, 10 * ONE), (Trader, 10 * ONE)].repeat(3);
    queued(&mut mars, &claims);
    let start = mars.snapshot();
    let receipt = mars.redeem_with(Attacker, Redeem::of(20 * ONE).or_queue()).unwrap();
    assert_eq!((receipt.settled.len(), receipt.usdm.u128()), (5, 0));
    mars.restore(&start);
    mars.cancel_claim(Trader, 5).unwrap();
    let receipt = mars.redeem(Attacker, 20 * ONE).unwrap();
    assert_eq!((receipt.settled.len(), receipt.usdm.u128()), (5, 20 * ONE));
    mars.assert_invariants();
}

#[test]
fn cancelled_claims_count_towards_the_limit() {
    let mut mars = two_million_out(100 * MILLION);
    queued(&mut mars, &[(Trader, 10 * ONE), (Trader, 10 * ONE), (Minter, 10 * ONE)]);
    mars.cancel_claim(Trader, 0).unwrap();
    mars.cancel_claim(Trader, 1).unwrap();
    assert_eq!(mars.settle(Keeper, 2).unwrap().claims, []);
    assert_eq!(mars.settle(Keeper, 1).unwrap().claims.len(), 1);
}

#[test]
fn an_emptied_queue_leaves_no_gaps_ahead_of_the_next_claim() {
    let mut mars = two_million_out(100 * MILLION);
    queued(&mut mars, &[(Trader, 10 * ONE); 3]);
    mars.cancel_claim(Trader, 1).unwrap();
    mars.cancel_claim(Trader, 2).unwrap();
    let one_left = mars.snapshot();
    mars.cancel_claim(Trader, 0).unwrap();
    assert_eq!(mars.redemption_queue().head, 3);
    mars.restore(&one_left);
    mars.settle(Keeper, 2).unwrap();
    assert_eq!(mars.redemption_queue().head, 3);
}

#[test]
fn no_usdm_is_burned_for_less_than_one_unit_of_xms() {
    // At $2, the last uxms covers 2 uusdm, which are worth 0.997 uxms after the fee.
    let mut mars = two_million_out(1);
    mars.fix_price(Xms, "2");
    let redeem = mars.redeem_message(&Redeem::of(20 * ONE).or_queue());
    let response = mars.transact(Minter, vec![redeem]).unwrap();
    assert!(response.events.iter().all(|event| event.ty != "wasm-mars_redeem"));
    assert_eq!(mars.settle(Keeper, 1).unwrap().claims, []);
    assert_eq!(mars.waiting_claim(0).unwrap().usdm.u128(), 20 * ONE);
}

#[test]
fn claims_wait_while_the_price_and_its_averages_are_more_than_a_tenth_apart() {
    let mut mars = two_million_out(100 * MILLION);
    queued(&mut mars, &[(Trader, 10 * ONE)]);
    let waiting = mars.snapshot();
    let mut settle = |prices: [&str; 4]| {
        let [mint, redeem, twap_30m, twap_24h] = prices.map(decimal);
        mars.restore(&waiting);
        mars.script_market(Market { mint, redeem, twap_30m, twap_24h, stress: false, depth: None });
        mars.settle(Keeper, 1).map(|receipt| receipt.claims.len())
    };
    // The payout price can be 1.1 × the 30-minute average, rounded up.
    let [average, most, more] = ["0.400000000000000001", "0.440000000000000002", "0.440000000000000003"];
    assert_eq!(settle(["0.4", most, average, "0.4"]), Ok(1));
    refused(settle(["0.4", more, average, "0.4"]), RefusalCode::Stress, more, most);
    // After a fall, one of the averages must be within a tenth of the lowest price.
    assert_eq!(settle(["0.4", "0.46", "0.45", "0.44"]), Ok(1));
    assert_eq!(settle(["0.4", "0.46", "0.44", "0.45"]), Ok(1));
    refused(settle(["0.4", "0.46", "0.45", "0.46"]), RefusalCode::Stress, "0.45", "0.44");
}

#[test]
fn a_settlement_has_a_maximum_limit() {
    let mut mars = two_million_out(100 * MILLION);
    for limit in [0, 31, u32::MAX] {
        refused(mars.settle(Keeper, limit), RefusalCode::InvalidInput, limit, "1 to 30");
    }
    assert_eq!(mars.settle(Keeper, 30).unwrap().claims, []);
}

#[test]
fn a_remainder_too_small_to_be_paid_is_returned() {
    let mut mars = two_million_out(100 * MILLION);
    queued(&mut mars, &[(Trader, 10 * ONE), (Minter, 50 * ONE)]);
    // At $3,000,000 per XMS a claim of 10 USDM is worth 3.3 uxms, at $30,000,000 nothing.
    mars.fix_price(Xms, "30000000");
    let before = mars.usdm_of(Trader);
    let receipt = mars.settle(Keeper, 1).unwrap();
    assert_eq!((receipt.claims[0].returned.u128(), receipt.claims[0].burned.u128()), (10 * ONE, 0));
    assert_eq!(mars.usdm_of(Trader), before + 10 * ONE);
    assert_eq!(mars.redemption_queue().returned.u128(), 10 * ONE);
    mars.assert_invariants();
}

#[test]
fn under_stress_everything_is_queued() {
    let mut mars = two_million_out(100 * MILLION);
    let calm = Market::of_band(PriceBand::exact(decimal("0.4")));
    let stress = Market { stress: true, ..calm };
    mars.script_market(stress);
    let code = |result: Result<_, mars_types::Refusal>| result.map(drop).unwrap_err().code;
    assert_eq!(code(mars.redeem(Minter, 20 * ONE)), RefusalCode::Stress);
    let receipt = mars.redeem_with(Minter, Redeem::of(20 * ONE).or_queue()).unwrap();
    assert_eq!(receipt.queued.u128(), 20 * ONE);
    refused(mars.settle(Keeper, 1), RefusalCode::Stress, "more than 5 %", "5 %");
    mars.script_market(Script::default());
    assert_eq!(mars.settle(Keeper, 1).unwrap_err().code, RefusalCode::NoPrice);
    mars.script_market(calm);
    assert_eq!(mars.settle(Keeper, 1).unwrap().claims.len(), 1);
}

#[test]
fn settling_can_be_paused_separately() {
    let mut mars = two_million_out(100 * MILLION);
    queued(&mut mars, &[(Trader, 10 * ONE)]);
    mars.tell_treasury(Owner, &ExecuteMsg::Pause { switch: SwitchUnchecked::Settle }).unwrap();
    refused(mars.settle(Keeper, 1), RefusalCode::Paused, "settle", "owner");
    // The first claim keeps its priority, so nobody is paid directly either.
    assert_eq!(mars.redeem(Minter, ONE).unwrap_err().code, RefusalCode::QueueAhead);
    mars.cancel_claim(Trader, 0).unwrap();
    mars.redeem(Minter, ONE).unwrap();
}

#[test]
fn the_reserve_is_locked_while_anyone_waits() {
    let mut mars = two_million_out(100 * MILLION);
    queued(&mut mars, &[(Trader, 10 * ONE)]);
    let withdraw =
        ExecuteMsg::WithdrawReserve { amount: Uint128::one(), recipient: Owner.addr().into_string() };
    refused(mars.tell_treasury(Owner, &withdraw), RefusalCode::ReserveLocked, 10 * ONE, "an empty queue");
    mars.cancel_claim(Trader, 0).unwrap();
    mars.tell_treasury(Owner, &withdraw).unwrap();
}

#[test]
fn queued_usdm_is_user_owned() {
    let mut mars = two_million_out(100 * MILLION);
    let before = mars.solvency();
    queued(&mut mars, &[(Trader, 100 * THOUSAND)]);
    let after = mars.solvency();
    assert_eq!((after.user_owned, after.coverage), (before.user_owned, before.coverage));
    assert_eq!(after.queue.u128(), 100 * THOUSAND);
}

#[test]
fn claims_are_listed_in_pages_and_by_owner() {
    let mut mars = two_million_out(100 * MILLION);
    let claims: Vec<_> =
        (0..31).map(|at| (if at % 2 == 0 { Minter } else { Trader }, (10 + at) * ONE)).collect();
    queued(&mut mars, &claims);
    let ids = |mars: &Mars, owner: Option<mars_testing::Actor>, start_after, limit| -> Vec<u64> {
        let owner = owner.map(|owner| owner.addr().into_string());
        let answer: ClaimsResponse = mars.ask_treasury(&QueryMsg::Claims { owner, start_after, limit });
        answer.claims.into_iter().map(|claim| claim.id).collect()
    };
    assert_eq!(ids(&mars, None, None, None), (0..10).collect::<Vec<_>>());
    assert_eq!(ids(&mars, None, Some(9), Some(30)), (10..31).collect::<Vec<_>>());
    assert_eq!(ids(&mars, None, None, Some(31)), (0..30).collect::<Vec<_>>());
    assert_eq!(ids(&mars, Some(Trader), None, Some(3)), [1, 3, 5]);
    assert_eq!(ids(&mars, Some(Trader), Some(5), Some(2)), [7, 9]);
    assert_eq!(ids(&mars, Some(Stranger), None, None), Vec::<u64>::new());
    mars.cancel_claim(Trader, 3).unwrap();
    assert_eq!(ids(&mars, Some(Trader), None, Some(2)), [1, 5]);
}

#[test]
fn a_refused_settlement_or_cancellation_changes_nothing() {
    let mut mars = two_million_out(100 * MILLION);
    queued(&mut mars, &[(Trader, 10 * ONE)]);
    mars.remove_price(Xms);
    mars.next_epoch();
    let result = mars.assert_unchanged(|mars| mars.settle(Keeper, 1));
    assert_eq!(result.unwrap_err().code, RefusalCode::NoPrice);
    let result = mars.assert_unchanged(|mars| mars.cancel_claim(Attacker, 0));
    assert_eq!(result.unwrap_err().code, RefusalCode::Unauthorized);
}

#[test]
fn the_invariants_report_a_claim_that_is_empty_or_outside_the_queue() {
    let mut mars = Mars::deploy();
    let start = mars.snapshot();
    for (id, usdm, holds) in [(4, ONE, false), (5, ONE, true), (5, 0, false), (6, ONE, false)] {
        mars.restore(&start);
        let claim = Claim { owner: Minter.addr(), usdm: usdm.into(), since: mars.now() };
        let mut storage = mars.app.contract_storage_mut(&mars.treasury);
        queue::save(&mut *storage, &Queue { head: 5, next: 6, ..Queue::default() }).unwrap();
        queue::add(&mut *storage, id, &claim).unwrap();
        drop(storage);
        let checks = mars.treasury_invariants().invariants;
        let check = checks.iter().find(|check| check.name == "claims_outside_of_the_queue").unwrap();
        assert_eq!(check.holds, holds, "claim {id} of {usdm}");
    }
}
