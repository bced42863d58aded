//! Each depositor's pro rata share.
#![allow(clippy::unwrap_used, clippy::arithmetic_side_effects)]

use cosmwasm_std::Uint128;
use mars_math::bps_of_floor;
use mars_raise::{Deposit, Portion, Raise};
use mars_types::raise::Status;

const ONE: u128 = 1_000_000;
const MILLION: u128 = 1_000_000 * ONE;

fn raise(deposits: &[Deposit]) -> Raise {
    let sum = |of: fn(&Deposit) -> u128| deposits.iter().map(of).sum();
    let (deposits, weights) = (sum(|deposit| deposit.amount), sum(|deposit| deposit.weight));
    Raise { status: Status::Closed, funded: true, deposits, weights }
}

fn of(amount: u128) -> Deposit {
    Deposit { amount, weight: amount, paid: 0 }
}

/// Paid in, refunds, USDM, and the units of the asset that stay with the event.
fn filled(amounts: &[u128], accepted: u128) -> (Vec<u128>, Vec<u128>, Vec<u128>, u128) {
    let deposits: Vec<Deposit> = amounts.iter().copied().map(of).collect();
    let (raise, taken) = (raise(&deposits), Uint128::new(accepted));
    let portion = |deposit: &Deposit| Portion::of(deposit, &raise, taken).unwrap();
    let paid_in: Vec<u128> = deposits.iter().map(|deposit| portion(deposit).paid_in).collect();
    let refunds: Vec<u128> = deposits.iter().map(|deposit| portion(deposit).refund).collect();
    let usdm = deposits.iter().map(|deposit| Portion::share(deposit, &raise, taken).unwrap()).collect();
    let stays = paid_in.iter().sum::<u128>() - accepted;
    (paid_in, refunds, usdm, stays)
}

#[test]
fn three_fifths_are_taken() {
    let (_, refunds, usdm, _) = filled(&[10_000 * ONE, 5 * MILLION - 10_000 * ONE], 3 * MILLION);
    assert_eq!((usdm.first(), refunds.first()), (Some(&(6_000 * ONE)), Some(&(4_000 * ONE))));
}

/// If the accepted amount were rounded down, the last refund could not be paid.
#[test]
fn refunds_are_never_more_than_what_is_held() {
    assert_eq!(filled(&[1, 1, 1], 1), (vec![1, 1, 1], vec![0, 0, 0], vec![0, 0, 0], 2));
    let (paid_in, refunds, usdm, stays) = filled(&[100, 200, 700], 333);
    assert_eq!(paid_in, [34, 67, 234]);
    assert_eq!(refunds, [66, 133, 466]);
    assert_eq!(usdm, [33, 66, 233]);
    assert_eq!(stays, 2);
}

#[test]
fn the_bonus_follows_the_time_before_the_end() {
    let deposit = |amount: u128, hours: u128| Deposit { amount, weight: amount * hours * 3_600, paid: 0 };
    let deposits = [deposit(1_000 * ONE, 24), deposit(3_000 * ONE, 6)];
    let raise = raise(&deposits);
    let split = |deposit: &Deposit| {
        let bonus = Portion::share_by_weight(deposit, &raise, Uint128::new(7_000 * ONE)).unwrap();
        [2_000, 8_000].map(|bps| bps_of_floor(bonus, bps).unwrap())
    };
    assert_eq!(deposits.each_ref().map(split), [[800 * ONE, 3_200 * ONE], [600 * ONE, 2_400 * ONE]]);
}
