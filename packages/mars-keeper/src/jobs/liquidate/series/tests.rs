use std::collections::BTreeSet;

use mars_client::Refused;
use mars_types::fixed_income::{LiquidateReceipt, Loan, Params};

use super::*;
use crate::loans::tests::{btc, loan};

/// Loans of so many USDM. Their collateral supports 4,800.
fn series(debts: &[u128], start: u64) -> Series {
    let entry = |(id, usdm): (usize, &u128)| {
        let mut loan = loan(*usdm);
        loan.borrower = Addr::unchecked(format!("mars1{id}"));
        Entry::new(Debt { date: 1, terms: Params::default(), loan })
    };
    let usdm = Asset::Native("uusdm".into());
    let series = Series::new("keeper", usdm, Uint128::MAX, Uint128::zero(), Pace::default());
    Series { entries: debts.iter().enumerate().map(entry).collect(), start, ..series }
}

fn queue(series: &Series) -> Vec<(usize, Troubled)> {
    series.queue(&[btc(Some(60_000))], 0)
}

/// The next batch, if every open loan can be repaid in full.
fn batch(series: &Series) -> Batch {
    let payment = |(id, troubled): (usize, Troubled)| {
        let (paid, zero, loan) = (troubled.loan.due, Uint128::zero(), Loan::default());
        let receipt =
            LiquidateReceipt { most: paid, paid, taken: paid, returned: zero, written_off: zero, loan };
        Payment { id, troubled, receipt, amount: paid, min_taken: paid, value: paid }
    };
    let open = queue(series).into_iter().filter(|(id, _)| series.is(*id, State::Open));
    let payments = open.take(series.pace.size()).map(payment).collect();
    let call = Call { messages: vec![], why: String::new(), reward: Uint128::zero() };
    Batch { call, asset: Asset::Native("sats".into()), payments, is_sold: true }
}

fn ids(batch: &Batch) -> BTreeSet<usize> {
    batch.payments.iter().map(|it| it.id).collect()
}

#[test]
fn keepers_agree_on_the_worst_loans_but_take_similar_ones_in_their_own_order() {
    // Lenders' exposure is 70 to 129 USDM on the first 300.
    let debts = Vec::from_iter((0..300).map(|id| 4_870 + id % 60).chain([4_810, 5_000, 5_800]));
    let [one, other] = [0, u64::MAX / 2].map(|start| series(&debts, start));
    for series in [&one, &other] {
        let order = Vec::from_iter(queue(series).iter().map(|(id, _)| *id));
        assert_eq!([order[0], order[1], order[302]], [302, 301, 300]);
    }
    assert_eq!(&ids(&batch(&one)) & &ids(&batch(&other)), [301, 302].into());
}

#[test]
fn only_a_failure_in_a_block_moves_the_keeper_to_other_loans() {
    let refused = || Refused { codespace: "wasm".into(), code: 5, log: String::new() };
    let mut series = series(&[5_000; 300], 0);
    series.failed(&batch(&series), Error::Rejected(refused())).unwrap();
    assert_eq!((series.start, series.pace.size()), (0, 20));
    let lost =
        Error::Failed { txhash: String::new(), height: 1, gas_used: 1, gas_wanted: 2, refused: refused() };
    series.failed(&batch(&series), lost).unwrap();
    assert_eq!((series.start == 0, series.pace.size()), (false, 10));
}

#[test]
fn an_early_quote_holds_only_for_a_whole_payment_at_the_same_price() {
    let mut series = series(&[5_000], 0);
    let sent = batch(&series);
    let (whole, debt) = (sent.payments[0].clone(), Uint128::new(5_000_000_000));
    let at = |usd| series.queue(&[btc(Some(usd))], 0).remove(0).1;
    assert!(whole.still_holds(&at(60_000), debt));
    assert!(!whole.still_holds(&at(59_999), debt), "another price");
    assert!(!whole.still_holds(&at(60_000), debt - Uint128::one()), "the balance has shrunk");
    let part = Payment { receipt: LiquidateReceipt { most: debt + debt, ..whole.receipt }, ..whole.clone() };
    assert!(!part.still_holds(&at(60_000), debt + debt), "the balance has grown");

    series.ahead.insert(whole.id, whole);
    let refused = Refused { codespace: "wasm".into(), code: 5, log: String::new() };
    let two = Batch { payments: [sent.payments.as_slice(); 2].concat(), ..sent };
    series.failed(&two, Error::Rejected(refused)).unwrap();
    assert!(series.ahead.is_empty(), "a rival may be at work");
}

#[test]
fn the_worst_loans_that_were_passed_over_get_one_more_look_before_each_batch() {
    let debts = [[5_800; 50].as_slice(), &[4_810; 200]].concat();
    let mut series = series(&debts, 0);
    let pass_over = |series: &mut Series, ids| (0..ids).for_each(|id| series.set(id, State::PassedOver));
    pass_over(&mut series, 150);
    for _ in 0..2 {
        let small = batch(&series);
        assert!(series.retry_before(&small, &queue(&series)));
        assert_eq!(ids(&batch(&series)).range(..50).count(), 40);
        // They still do not pay, and must not hold up the others.
        pass_over(&mut series, 50);
        assert!(!series.retry_before(&small, &queue(&series)));
        series.paid(&small);
    }
}
