//! Totals of the tokens, and of the contracts that hold or move them.

use mars_testing::Contract;
use mars_types::Asset;

use super::recount::{Recount, packed, sum_by_key};

pub fn token(recount: &Recount) {
    let balances = recount.entries(&cw20_base::state::BALANCES);
    let balances = balances.iter().map(|(_, balance)| balance.u128());
    recount.equals(format_args!("supply of {}", recount.address), supply(recount), balances);
}

fn supply(token: &Recount) -> u128 {
    cw20_base::state::TOKEN_INFO.load(token.storage()).unwrap().total_supply.u128()
}

pub fn treasury(recount: &Recount) {
    use treasury::limits::queue;
    use treasury::valuation::positions;

    let storage = recount.storage();
    let queue = queue::load(storage).unwrap();
    let claims = (0..=queue.next).filter_map(|id| queue::find(storage, id).unwrap());
    recount.equals("waiting USDM", queue.waiting.u128(), claims.map(|claim| claim.usdm.u128()));
    let outcomes = [queue.waiting, queue.paid, queue.cancelled, queue.returned, queue.claimed];
    recount.equals("submitted USDM", queue.submitted.u128(), outcomes.map(u128::from));

    let positions = positions::load(storage).unwrap();
    for listing in treasury::state::REGISTRY.load(storage).unwrap() {
        let costs = positions.iter().flat_map(|position| position.assets.iter().zip(&position.cost));
        recount.equals(
            format_args!("cost basis of {}", listing.asset),
            positions::cost_of(storage, &listing.asset).unwrap().u128(),
            costs.filter(|(asset, _)| **asset == listing.asset).map(|(_, cost)| cost.u128()),
        );
    }
}

pub fn swap(recount: &Recount) {
    use swap::state::{MINED, POOLS, book, shares, terms};

    let (storage, mut booked) = (recount.storage(), vec![]);
    for pool in 1..=POOLS.load(storage).unwrap() {
        let shares = shares(storage, pool).unwrap();
        let lp = Recount::new(recount.mars, Contract::Lp, &shares.token);
        token(&lp);
        // A holder can burn LP tokens without withdrawing.
        recount.covers(format_args!("shares of pool {pool}"), shares.supply, [supply(&lp)]);
        if let Some(book) = book(storage, pool).unwrap() {
            let amounts = book.reserves.iter().zip(&book.owed).map(|(reserve, fees)| reserve + fees);
            booked.extend(terms(storage, pool).unwrap().assets.into_iter().zip(amounts));
        }
    }
    balances_cover(recount, booked);

    let mined = packed!(recount, MINED, |(day, account)| (*day, account));
    let fees = |is_total| {
        let entries = mined.iter().filter(move |((_, account), _)| account.is_empty() == is_total);
        entries.map(|((day, _), fees)| (day, *fees))
    };
    recount.each_equals("mined fees", fees(true), fees(false));
}

pub fn payments(recount: &Recount) {
    use payments::state::{PAID, PAYMENTS, Payment, REFUNDS, TOTALS, Totals};

    let totals = packed!(recount, TOTALS, |merchant| *merchant);
    let payments = packed!(recount, PAYMENTS, |key| *key);
    let total = |of: fn(&Totals) -> u128| totals.iter().map(move |(merchant, totals)| (merchant, of(totals)));
    let parts = |of: fn(&Payment) -> u128| {
        payments.iter().map(move |((merchant, _), record)| (merchant, of(&record.payment)))
    };
    recount.each_equals("payments", total(|all| all.payments.into()), parts(|_| 1));
    recount.each_equals("volume", total(|all| all.paid), parts(|payment| payment.usdm));
    recount.each_equals("fees", total(|all| all.fees), parts(|payment| payment.fee));
    recount.each_equals("refunded USDM", total(|all| all.refunded), parts(|payment| payment.refunded));

    let invoices = packed!(recount, PAID, |(merchant, invoice)| (*merchant, invoice));
    let invoices = invoices.iter().map(|((merchant, _), _)| (merchant, 1));
    recount.each_equals("paid invoices", total(|all| all.payments.into()), invoices);
    let refunds = packed!(recount, REFUNDS, |key| *key);
    recount.each_equals(
        "refunds",
        payments.iter().map(|(key, record)| (*key, record.payment.refunded)),
        refunds.iter().map(|((merchant, _), refund)| ((*merchant, refund.payment), refund.usdm)),
    );
}

pub fn bridge(recount: &Recount) {
    use bridge::state::{LANES, OWED, TOTAL_OWED};

    let (totals, refunds) = (recount.entries(&TOTAL_OWED), recount.entries(&OWED));
    let totals = totals.iter().map(|(token, owed)| (token, owed.u128()));
    let refunds = refunds.iter().map(|((token, _), owed)| (token, owed.u128()));
    recount.each_equals("unpaid refunds", totals.clone(), refunds);
    let lanes = packed!(recount, LANES, |(channel, token)| (channel, token));
    let booked = lanes.iter().map(|((_, token), lane)| (token, lane.outstanding.u128())).chain(totals);
    balances_cover(recount, booked.map(|(token, amount)| (Asset::Cw20(token.clone()), amount)));
}

/// The only total over the routes is the balance, which the contract itself compares with their escrows.
pub fn hyperlane(recount: &Recount) {
    recount.mars.assert_hyperlane();
}

/// A slash reaches the record only with the next stake, unstake or claim.
pub fn bond(recount: &Recount) {
    let holdings = recount.mars.holdings(recount.address);
    let parts = holdings.delegations.iter().map(|entry| entry.amount).chain([holdings.returning]);
    recount.covers("non-circulating XMS", recount.held().fixed, parts.map(u128::from));
}

/// For a contract whose only total of an asset is its balance, which includes gifts.
fn balances_cover(recount: &Recount, booked: impl IntoIterator<Item = (Asset, u128)>) {
    for (asset, sum) in sum_by_key(booked) {
        recount.covers(
            format_args!("balance of {asset}"),
            recount.mars.balance_of(recount.address, &asset),
            [sum],
        );
    }
}
