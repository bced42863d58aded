//! Fills each contract's lists with more than a page of its largest entries. Most are written straight to
//! storage, because creating them with messages would take months of blocks.

use cosmwasm_std::testing::MockApi;
use cosmwasm_std::{Addr, Coin, Decimal, Storage, Timestamp, Uint128};
use cw_storage_plus::{Map, PrimaryKey};
use cw20::Expiration;
use mars_testing::Actor::{Minter, Owner};
use mars_testing::Token::Usdc;
use mars_testing::{Bill, Contract, Mars, OnBench, XMS_USDC};
use mars_types::circulating::{Line, Run};
use mars_types::vesting::Schedule;
use mars_types::{Asset, Bps};
use serde_json::{Value, json};

use super::Page;
use crate::{MILLION, THOUSAND};

/// The whole XMS supply, or a billion USDM.
const AMOUNT: u128 = 1_000 * MILLION;
const YEAR: u64 = 365 * 86_400;

pub fn fill(mars: &mut Mars, contract: Contract) -> Vec<Page> {
    match contract {
        Contract::Usdm => token(&mut *storage(mars, contract)),
        Contract::Oracle => sources(&mut *storage(mars, contract)),
        Contract::Treasury => claims(&mut *storage(mars, contract)),
        Contract::Genesis => deposits(&mut *storage(mars, contract), 6),
        Contract::Sale => deposits(&mut *storage(mars, contract), 3),
        Contract::Payments => merchants(&mut *storage(mars, contract)),
        Contract::Bridge => channels(&mut *storage(mars, contract)),
        Contract::Swap => pools(mars),
        Contract::Staking => stakers(mars),
        Contract::Vesting => grants(mars),
        Contract::Airdrop => campaigns(mars),
        Contract::Incentives => farmers(mars),
        Contract::FixedIncome => loans(mars),
        Contract::Membership => drops(mars),
        Contract::Governance => proposals(mars),
        Contract::Gateway => outboxes(mars),
        Contract::Delegator => decisions(mars),
        _ => vec![],
    }
}

fn storage(mars: &mut Mars, contract: Contract) -> Box<dyn Storage + '_> {
    let address = contract.address(mars).clone();
    mars.app.contract_storage_mut(&address)
}

/// Writes to a map that its contract keeps private.
fn put<'a>(storage: &mut dyn Storage, map: &'static str, key: impl PrimaryKey<'a>, value: &Value) {
    storage.set(&Map::<_, ()>::new(map).key(key), value.to_string().as_bytes());
}

fn account(number: u32) -> Addr {
    MockApi::default().with_prefix("mars").addr_make(&number.to_string())
}

fn accounts() -> impl Iterator<Item = (u32, Addr)> {
    (1..=101).map(|number| (number, account(number)))
}

fn denom(number: u32) -> String {
    format!("u{number:0127}")
}

/// Text whose every byte takes six in JSON.
fn text(bytes: usize) -> String {
    "\u{1}".repeat(bytes)
}

fn expiry() -> Expiration {
    Expiration::AtTime(Timestamp::from_nanos(u64::MAX))
}

fn page(name: &'static str, entries: usize) -> Page {
    (name, json!({}), entries)
}

fn token(storage: &mut dyn Storage) -> Vec<Page> {
    let (one, allowance) = (account(0), json!({ "allowance": Uint128::MAX, "expires": expiry() }));
    for (_, other) in accounts() {
        put(storage, "balance", &other, &json!(Uint128::MAX));
        put(storage, "allowance", (&one, &other), &allowance);
        put(storage, "allowance", (&other, &one), &allowance);
        put(storage, "spender", (&one, &other), &json!({}));
    }
    vec![
        page("all_accounts", 30),
        ("all_allowances", json!({ "owner": one }), 30),
        ("all_spender_allowances", json!({ "spender": one }), 30),
    ]
}

fn all_feeders() -> mars_types::oracle::Source {
    let feeders = (0..).map(account).take(mars_types::oracle::MAX_FEEDERS).collect();
    mars_types::oracle::Source::Feeders { feeders, rules: Default::default() }
}

fn sources(storage: &mut dyn Storage) -> Vec<Page> {
    use mars_types::oracle::{MAX_GUARDED, Source};
    let source = Source::Guarded { sources: vec![all_feeders(); MAX_GUARDED], bound: Bps(500) };
    oracle::state::SOURCES.clear(storage);
    for (number, _) in accounts() {
        oracle::state::SOURCES.save(storage, &Asset::Native(denom(number)).key(), &source).unwrap();
    }
    vec![page("sources", 40)]
}

fn claims(storage: &mut dyn Storage) -> Vec<Page> {
    for (id, owner) in accounts() {
        put(
            storage,
            "claim",
            u64::from(id),
            &json!({ "owner": owner, "usdm": Uint128::MAX, "since": u64::MAX }),
        );
    }
    vec![page("claims", 30)]
}

fn deposits(storage: &mut dyn Storage, invariants: usize) -> Vec<Page> {
    use mars_raise::{DEPOSITS, Deposit, RAISE, Raise};
    let deposit = Deposit { amount: AMOUNT, weight: AMOUNT * 86_400, paid: 0 };
    for (_, account) in accounts() {
        DEPOSITS.save(storage, &account, &deposit).unwrap();
    }
    let raise =
        Raise { deposits: 101 * AMOUNT, weights: 101 * deposit.weight, ..RAISE.load(storage).unwrap() };
    RAISE.save(storage, &raise).unwrap();
    vec![page("accounts", 100), page("invariants", invariants)]
}

fn merchants(storage: &mut dyn Storage) -> Vec<Page> {
    use mars_types::payments::{MAX_ID, MAX_KEYS, MAX_NAME, Merchant};
    use payments::state::{
        COUNT, MERCHANTS, PAYMENTS, PROPOSED_OWNERS, Payment, PaymentRecord, REFUNDS, Refund, Signed, TOTALS,
        Totals,
    };
    for (id, owner) in accounts() {
        let (name, keys) = ("x".repeat(MAX_NAME), vec![[2; 33].into(); MAX_KEYS]);
        MERCHANTS.save(storage, id, &Merchant { owner, payout: account(0), name, keys }).unwrap();
        PROPOSED_OWNERS.save(storage, id, &account(0)).unwrap();
        TOTALS
            .save(storage, id, &Totals { payments: 101, paid: AMOUNT, refunded: AMOUNT, fees: AMOUNT })
            .unwrap();
        COUNT.save(storage, &id).unwrap();
        let (invoice, asset, [payer, refund_to]) =
            (text(MAX_ID), Asset::Native(denom(0)), [0, 1].map(account));
        let [usdm, fee, refunded, amount] = [u128::MAX; 4];
        let payment =
            Payment { invoice, payer, refund_to, usdm, fee, refunded, asset, amount, time: u64::MAX };
        let signed = Some(Signed { key: vec![2; 33], expiry: u64::MAX });
        PAYMENTS.save(storage, (1, id.into()), &PaymentRecord { payment, signed }).unwrap();
        let refund = Refund { payment: id.into(), usdm, refunded, time: u64::MAX };
        REFUNDS.save(storage, (1, id.into()), &refund).unwrap();
    }
    let [payments, refunds] = ["payments", "refunds"].map(|query| (query, json!({ "merchant": 1 }), 100));
    vec![page("merchants", 100), payments, refunds, page("invariants", 100)]
}

fn channels(storage: &mut dyn Storage) -> Vec<Page> {
    use bridge::state::{CHANNELS, Channel, OWED};
    // The longest identifiers that IBC allows.
    let [connection, counterparty_port, counterparty_channel] = [64, 128, 64].map(|bytes| "x".repeat(bytes));
    let channel = Channel { connection, counterparty_port, counterparty_channel, closed: false };
    for (id, owner) in accounts() {
        CHANNELS.save(storage, &format!("{id:064}"), &channel).unwrap();
        OWED.save(storage, (&account(0), &owner), &Uint128::MAX).unwrap();
    }
    vec![page("channels", 100), ("owed", json!({ "token": account(0) }), 100)]
}

/// Lopsided stable pools of four assets, whose prices take the most iterations.
fn pools(mars: &mut Mars) -> Vec<Page> {
    let coins: Vec<_> = (0..34).map(|number| Coin::new(AMOUNT * AMOUNT, denom(number))).collect();
    for coin in &coins {
        swap::state::NATIVES.save(&mut *storage(mars, Contract::Swap), &coin.denom, &6).unwrap();
    }
    let assets: Vec<_> = coins.iter().map(|coin| Asset::Native(coin.denom.clone())).collect();
    mars.app
        .init_modules(|router, _, storage| router.bank.init_balance(storage, &Owner.addr(), coins))
        .unwrap();
    for assets in assets.windows(mars_types::swap::MAX_POOL_ASSETS) {
        let pool = mars.create_stable(1, assets);
        mars.provide(Owner, pool, &[AMOUNT, AMOUNT, MILLION, MILLION]).unwrap();
    }
    vec![page("pools", 30), page("natives", 30), page("pauses", 60)]
}

fn stakers(mars: &mut Mars) -> Vec<Page> {
    use staking::state::{LEAVING, Leaving, STAKERS, Staker};
    let release = mars.now() + YEAR;
    let storage = &mut *storage(mars, Contract::Staking);
    let ([stake, delegated, owed], delegate) = ([AMOUNT; 3], Some(account(0)));
    let staker = Staker { stake, delegated, index: 0, owed, power_since: 1, delegate, boost: 2_000 };
    let leaving = vec![Leaving { amount: AMOUNT, release }; mars_types::staking::MAX_UNBONDINGS];
    for (_, account) in accounts() {
        STAKERS.voters.save(storage, &account, &staker).unwrap();
        LEAVING.save(storage, &account, &leaving).unwrap();
    }
    vec![page("stakers", 100)]
}

/// Accounts with a grant of every plan, a harvest in every period and an offer to a new beneficiary.
fn grants(mars: &mut Mars) -> Vec<Page> {
    use mars_types::vesting::{MAX_NAME, MAX_PLANS};
    use vesting::state::{ACCOUNTS, OFFER_LIMITS, OFFERS, OfferLimits, PLANS, Plan, VOTERS};
    let now = mars.now();
    let storage = &mut *storage(mars, Contract::Vesting);
    let grants = vec![Line { total: AMOUNT, start: now - YEAR, period: 1, count: 4 * YEAR }; MAX_PLANS];
    let harvests = (0..Run::PARTS).map(|age| Run { made: Run::bucket(now) - age, each: AMOUNT }).collect();
    let full = vesting::account::Account { released: AMOUNT, settled: now - 1, grants, harvests };
    let plan = Plan { schedule: Schedule::linear(now, YEAR), funded: AMOUNT.into(), assigned: AMOUNT.into() };
    let mut votes = VOTERS.load(storage, &account(0)).unwrap();
    (votes.own, votes.lent, votes.delegate) = (AMOUNT, AMOUNT, Some(account(0)));
    for (_, holder) in accounts() {
        PLANS.save(storage, (&holder, &text(MAX_NAME)), &plan).unwrap();
        ACCOUNTS.save(storage, &holder, &full).unwrap();
        VOTERS.voters.save(storage, &holder, &votes).unwrap();
        OFFERS.save(storage, &holder, &account(0)).unwrap();
        OFFER_LIMITS.save(storage, &holder, &OfferLimits { expires: u64::MAX, max: Uint128::MAX }).unwrap();
    }
    vec![page("plans", 100), page("accounts", 100)]
}

fn campaigns(mars: &mut Mars) -> Vec<Page> {
    use mars_types::airdrop::{ExecuteMsg, MAX_LABEL, MAX_LEAVES};
    let (start, schedule) = (mars.now(), Some(Schedule::linear(mars.now(), YEAR)));
    let campaign =
        airdrop::state::Campaign { root: [0; 32].into(), leaves: MAX_LEAVES, start, end: u64::MAX, schedule };
    for (number, _) in accounts() {
        let label = format!("{number:0MAX_LABEL$}");
        airdrop::state::CAMPAIGNS.save(&mut *storage(mars, Contract::Airdrop), &label, &campaign).unwrap();
        airdrop::state::LEFT.save(&mut *storage(mars, Contract::Airdrop), &label, &AMOUNT).unwrap();
        mars.tell_airdrop(Owner, &ExecuteMsg::Pause { label }).unwrap();
    }
    vec![page("campaigns", 100), page("pauses", 100)]
}

fn farmers(mars: &mut Mars) -> Vec<Page> {
    use incentives::state::{POOLS, Pool, STAKES, Stake};
    let stream = mars_types::stream::Stream { total: AMOUNT, duration: YEAR, elapsed: 0 };
    let pool = Pool { staked: 101 * AMOUNT, stream, updated: mars.now() - 1, ..Pool::default() };
    let storage = &mut *storage(mars, Contract::Incentives);
    POOLS.save(storage, XMS_USDC, &pool).unwrap();
    for (_, account) in accounts() {
        let stake = Stake { lp: AMOUNT, index: 0, owed: AMOUNT, extra: AMOUNT };
        STAKES.save(storage, (XMS_USDC, &account), &stake).unwrap();
    }
    vec![("stakers", json!({ "pool": XMS_USDC }), 100)]
}

/// Late loans, and a page that ends with three open maturities that each need the prices of ten assets.
fn loans(mars: &mut Mars) -> Vec<Page> {
    use fixed_income::state::{COLLATERAL, LOANS, Loan, SECURED_DEBT, TERMS};
    use oracle::state::{FEEDS, Feed, Quote, SOURCES};
    mars.accept_collateral();
    mars.mint(Minter, Usdc, THOUSAND).unwrap();
    let (now, open, usdc) = (mars.now(), *mars.dates().can_open.last().unwrap(), mars.asset(Usdc).key());
    mars.provide_term(Minter, open, THOUSAND).unwrap();
    let assets = (0..).map(|number| Asset::Native(denom(number)).key());
    let assets: Vec<_> = assets.take(mars_types::fixed_income::MAX_COLLATERAL).collect();
    for asset in &assets {
        let storage = &mut *storage(mars, Contract::Oracle);
        let quotes = vec![Some(Quote { price: Decimal::one(), time: now }); mars_types::oracle::MAX_FEEDERS];
        SOURCES.save(storage, asset, &all_feeders()).unwrap();
        FEEDS.save(storage, asset, &Feed { quotes, ..Feed::default() }).unwrap();
    }
    let storage = &mut *storage(mars, Contract::FixedIncome);
    let term = TERMS.may_load(storage, open).unwrap().unwrap();
    let listing = COLLATERAL.may_load(storage, &usdc).unwrap().unwrap();
    for date in (1..=27).chain(open..open + 4) {
        TERMS.save(storage, date, &term).unwrap();
        for asset in &assets {
            COLLATERAL.save(storage, asset, &listing).unwrap();
            SECURED_DEBT.save(storage, (date, asset), &AMOUNT).unwrap();
        }
    }
    for (_, borrower) in accounts() {
        LOANS
            .save(storage, (1, &assets[0], &borrower), &Loan { collateral: u128::MAX, debt: AMOUNT })
            .unwrap();
    }
    vec![page("dates", 30), ("loans", json!({ "date": 1 }), 30)]
}

fn drops(mars: &mut Mars) -> Vec<Page> {
    use mars_types::membership::{Class, Drop, List, MAX_APPROVALS, MAX_ART, MAX_DROPS, MAX_NAME, MAX_TEXT};
    use membership::state::{ART, DROP_COUNT, DROPS, OPERATORS, OWNED, ROUNDS, Round, TOKENS, Token};
    let (name, art, list) = (text(MAX_NAME), String::new(), Some(List { root: [0; 32].into(), start: 0 }));
    let drop = Drop { name, text: text(MAX_TEXT), art, list, ..mars.free_drop(Class::BoardingPass) };
    let storage = &mut *storage(mars, Contract::Membership);
    DROP_COUNT.save(storage, &MAX_DROPS).unwrap();
    let (owner, last_wearer, approvals) =
        (account(0), Some(account(1)), vec![(account(1), expiry()); MAX_APPROVALS]);
    let token = Token { owner, drop: 1, number: 1, level: 5, worn: false, last_wearer, round: 1, approvals };
    for (id, operator) in accounts() {
        DROPS.save(storage, id, &drop).unwrap();
        ART.save(storage, id, &"x".repeat(MAX_ART)).unwrap();
        ROUNDS.save(storage, id, &Round { number: 1, each: AMOUNT, until: u64::MAX, left: AMOUNT }).unwrap();
        TOKENS.save(storage, id.into(), &token).unwrap();
        OWNED.save(storage, (&token.owner, id.into()), &true).unwrap();
        OPERATORS.save(storage, (&token.owner, &operator), &expiry()).unwrap();
    }
    let of_owner = ["tokens", "all_operators"].map(|name| (name, json!({ "owner": token.owner }), 100));
    let of_all = ["drops", "drops_without_art", "all_tokens"].map(|name| page(name, 100));
    [&of_owner[..], &of_all, &[page("invariants", 102)]].concat()
}

fn proposals(mars: &mut Mars) -> Vec<Page> {
    use governance::state::{CASTS, CONTENTS, Cast, LAST, PROPOSALS, TITLES};
    use mars_types::governance::{Choice, MAX_DESCRIPTION, MAX_TITLE};
    mars.stake(Minter, 50 * MILLION).unwrap();
    mars.advance(5);
    mars.propose(Minter, Bill { description: text(MAX_DESCRIPTION), ..Bill::text() }).unwrap();
    let storage = &mut *storage(mars, Contract::Governance);
    let proposal = PROPOSALS.may_load(storage, 1).unwrap().unwrap();
    let content = storage.get(&CONTENTS.key(1)).unwrap();
    for (id, voter) in accounts() {
        PROPOSALS.save(storage, id.into(), &proposal).unwrap();
        storage.set(&CONTENTS.key(id.into()), &content);
        TITLES.save(storage, id.into(), &text(MAX_TITLE)).unwrap();
        CASTS.save(storage, (1, &voter), &Cast { choice: Choice::Abstain, power: AMOUNT }).unwrap();
        LAST.save(storage, &id.into()).unwrap();
    }
    vec![page("proposals", 100), ("votes", json!({ "proposal": 1 }), 100)]
}

fn outboxes(mars: &mut Mars) -> Vec<Page> {
    mars.open_gateway();
    for (_, owner) in accounts() {
        put(&mut *storage(mars, Contract::Gateway), "outboxes", &owner, &json!(owner));
    }
    vec![page("outboxes", 100)]
}

fn decisions(mars: &mut Mars) -> Vec<Page> {
    mars.open_bond();
    let decision = json!({ "option": "no_with_veto", "cast": false });
    for (id, _) in accounts() {
        put(&mut *storage(mars, Contract::Delegator), "decisions", u64::from(id), &decision);
    }
    vec![page("decisions", 100)]
}
