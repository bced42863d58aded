//! What every message and cw20 hook must refuse, according to the manual.
//!
//! A row names a sample from `src/manual`, which must succeed as it is. Then one thing changes at a time:
//!
//! | Entry | The message is sent | Checked besides the code |
//! |---|---|---|
//! | `late` | one second after its deadline | value and limit; it succeeds at the deadline |
//! | `minimum`, `maximum` | with an impossible limit | it succeeds at the exact limit, and not one unit beyond |
//! | `zero`, `unpaid` | with an amount of zero, zero tokens or no coins | the value of `too_small` |
//! | `fake_token` | through an unknown cw20 token | the value, except for `not_in_pool` |
//! | `paused_by`, `stopped_by` | while the owner has paused each of these switches | |
//! | `in_recovery`, `recovery_before` | in a recovery | |
//!
//! In the first four, the contract itself must refuse, unless `by` names another.
//!
//! What a row leaves out is checked too. **The message must succeed while all other switches of the protocol are
//! paused, and in a recovery unless the row says otherwise.** So a bare row means that neither can stop it.
//!
//! The contracts' own tests cover senders, simulation queries, IBC packets, the order of checks, amounts that round
//! to zero, claims of nothing, and the scope and duration of a pause.

use cosmwasm_std::Uint128;
use mars_testing::Actor::{Owner, Stranger};
use mars_testing::Contract::{self, *};
use mars_testing::fixture::*;
use mars_testing::{DropList, Mars, Role, Switch, XMS_USDC};
use mars_types::RefusalCode::*;
use mars_types::incentives;
use mars_types::membership::{self, Class, Drop, Price};
use mars_types::treasury::PositionKind;
use serde_json::{Value, json};

use super::row::Fault::{FakeToken, Late, Set};
use super::row::{ACCEPTED, Row, row};
use super::schema;
use crate::{MILLION, ONE};

const PRICES: Switch = Switch { contract: Oracle, name: "asset" };
const XMS_PRICE: Switch = Switch { contract: Oracle, name: "asset XMS" };
const MINT: Switch = Switch { contract: Treasury, name: "mint" };
const ASSET: Switch = Switch { contract: Treasury, name: "asset" };
const REDEEM: Switch = Switch { contract: Treasury, name: "redeem" };
const SETTLE: Switch = Switch { contract: Treasury, name: "settle" };
const ALLOCATE: Switch = Switch { contract: Treasury, name: "allocate" };
const SWAP: Switch = Switch { contract: Swap, name: "swap:POOL" };
const PROVIDE: Switch = Switch { contract: Swap, name: "provide:POOL" };
const STAKE: Switch = Switch { contract: Staking, name: "stake" };
const CONVERT: Switch = Switch { contract: Collector, name: "convert" };
const DISTRIBUTE: Switch = Switch { contract: Collector, name: "distribute" };
const CAMPAIGN: Switch = Switch { contract: Airdrop, name: "CAMPAIGN" };
const STAKE_LP: Switch = Switch { contract: Incentives, name: "deposit" };
const TRADE_REWARDS: Switch = Switch { contract: Incentives, name: "trades" };
const TRADE_NOTES: Switch = Switch { contract: FixedIncome, name: "trade" };
const BORROW: Switch = Switch { contract: FixedIncome, name: "borrow" };
const MINT_NFT: Switch = Switch { contract: Membership, name: "mint" };
const PAY: Switch = Switch { contract: Payments, name: "pay" };
const CHANNEL_OUT: Switch = Switch { contract: Bridge, name: "out:CHANNEL" };
const ROUTE_OUT: Switch = Switch { contract: Hyperlane, name: "out:DOMAIN" };
const ROUTE_HOME: Switch = Switch { contract: Hyperlane, name: "home:DOMAIN" };

const SETTING: &str = "a setting for later calls, which moves nothing now";
const PROPOSED: &str = "their recipients check them when the proposal is executed";

pub fn rows(contract: Contract) -> Vec<Row> {
    let mut rows = match contract {
        Usdm | Xms | Lp => token(contract).into_iter().chain(coins(contract)).collect(),
        Oracle => oracle(),
        Treasury => [issuance(), exits(), liquidity(), treasury_control()].into_iter().flatten().collect(),
        Swap => swap(),
        Staking => staking(),
        Collector => collector(),
        Governance => governance(),
        Vesting => vesting(),
        Airdrop => airdrop(),
        Incentives => incentives(),
        Genesis => genesis(),
        Sale => sale(),
        FixedIncome => notes().into_iter().chain(loans()).collect(),
        Membership => membership(),
        Payments => payments(),
        Bridge => bridge(),
        Gateway => gateway(),
        Outbox => outbox(),
        Delegator => delegator(),
        Hyperlane => hyperlane(),
    };
    let messages = schema::messages(contract);
    rows.extend(common().into_iter().filter(|row| messages.keys().any(|message| row.is_for(message))));
    rows
}

/// For every contract that has these messages.
fn common() -> Vec<Row> {
    vec![
        row("pause"),
        row("confirm_pause").given(paused),
        row("unpause").given(paused),
        row("set_guardian"),
        row("update_ownership: transfer_ownership"),
        row("update_ownership: accept_ownership"),
        row("update_ownership: renounce_ownership").always(InvalidInput),
    ]
}

/// Tokens accept zero, as cw20-base does.
fn token(token: Contract) -> Vec<Row> {
    // A `send` fails with the message that it carries: a redemption, a stake or a withdrawal.
    let send = |name| match token {
        Usdm => row(name).zero("amount", TooSmall).by(Treasury).paused_by(&[REDEEM]).in_recovery(Recovery),
        Xms => row(name).zero("amount", TooSmall).by(Staking).paused_by(&[STAKE]),
        _ => row(name).zero("amount", TooSmall).by(Swap),
    };
    vec![
        row("transfer").zero("amount", ACCEPTED),
        row("transfer_from").zero("amount", ACCEPTED),
        send("send"),
        send("send_from"),
        row("burn").zero("amount", ACCEPTED),
        row("burn_from").zero("amount", ACCEPTED),
        row("increase_allowance").zero("amount", ACCEPTED),
        row("decrease_allowance").zero("amount", ACCEPTED),
        if token == Xms { row("mint").always(NoMinter) } else { row("mint").zero("amount", ACCEPTED) },
        row("update_minter").always(Unauthorized),
        row("update_marketing").always(Unauthorized),
        row("upload_logo").always(Unauthorized),
    ]
}

fn coins(token: Contract) -> [Row; 5] {
    let rows = [
        row("open_coins").given(coins_are_only_named).maximum("max_locked", CoinSupply),
        row("to_coins").zero("amount", ACCEPTED),
        row("from_coins").unpaid(ACCEPTED),
        row("top_up"),
        row("burn_lost"),
    ];
    if token == Lp { rows.map(|other| row(other.sample).always(NoCoins)) } else { rows }
}

fn oracle() -> Vec<Row> {
    vec![
        row("feed").zero("reports.0.price", InvalidPrice),
        row("set_source").untried(&["source"], SETTING),
        row("remove_source"),
    ]
}

/// Pays backing into the treasury.
fn backing(name: &'static str) -> Row {
    row(name).paused_by(&[MINT, ASSET]).stopped_by(&[PRICES], NoPrice)
}

fn issuance() -> Vec<Row> {
    let mint = |name| backing(name).late("deadline").minimum("min_out").recovery_before(Late("deadline"));
    // The payment must be exactly what the terms accept.
    let launch = |name| {
        backing(name)
            .minimum("min_out")
            .unpaid(WrongFunds)
            .zero("terms.deposits", WrongFunds)
            .zero("terms.cap", WrongFunds)
            .zero("terms.bonus", ACCEPTED)
            .untried(
                &["terms.mode"],
                "the highest opening price reduces the accepted amount instead of refusing",
            )
    };
    vec![
        mint("mint").unpaid(WrongFunds),
        mint("receive: mint").unpaid(TooSmall).fake_token(NotListed),
        backing("mint").given(epoch_is_due).stopped_by(&[XMS_PRICE], NoPrice).in_recovery(Recovery),
        launch("launch").in_recovery(Recovery),
        launch("receive: launch")
            .given(events_are_in_gold)
            .zero_and_unpaid("terms.deposits", TooSmall)
            .fake_token(NotListed)
            .paused_by(&[PROVIDE, SWAP])
            .recovery_before(FakeToken),
        backing("fund_surplus").unpaid(WrongFunds),
        backing("receive: fund_surplus").given(events_are_in_gold).unpaid(TooSmall).fake_token(NotListed),
        row("take_back").unpaid(WrongFunds),
        row("receive: take_back").unpaid(TooSmall).fake_token(NotFound),
    ]
}

/// A hook that takes any amount of one token, except zero.
fn hook(name: &'static str) -> Row {
    row(name).unpaid(TooSmall).fake_token(WrongToken)
}

fn exits() -> Vec<Row> {
    let redeem = |name| {
        hook(name).late("deadline").minimum("min_out").paused_by(&[REDEEM]).recovery_before(Late("deadline"))
    };
    let exit = |row: Row| {
        row.with("basket.min_out", json!([{ "asset": { "native": "uusdc" }, "least": "0" }]))
            .late("basket.deadline")
            .minimum("basket.min_out.0.least")
    };
    vec![
        redeem("receive: redeem"),
        redeem("receive: redeem: at once")
            .stopped_by(&[SETTLE], QueueAhead)
            .stopped_by(&[XMS_PRICE], NoPrice),
        // Without a price, the whole amount is queued.
        hook("receive: redeem").given(xms_price_is_paused).paused_by(&[REDEEM]).in_recovery(Recovery),
        row("settle")
            .set("limit", 0, InvalidInput)
            .paused_by(&[SETTLE])
            .stopped_by(&[XMS_PRICE], NoPrice)
            .recovery_before(Set("limit", 0.into())),
        row("cancel"),
        exit(hook("receive: claim_basket")),
        exit(hook("receive: claim_basket")).given(basket_is_open),
        exit(row("claim_basket")).zero("amount", TooSmall),
        hook("receive: fund_reserve"),
        row("withdraw_reserve")
            .given(queue_is_empty)
            .zero("amount", TooSmall)
            .stopped_by(&[XMS_PRICE], NoPrice)
            .in_recovery(Recovery),
        row("set_reserve_limits").untried(&["per_day"], SETTING),
    ]
}

fn xms_price_is_paused(mars: &mut Mars) {
    mars.transact(Owner, switches(mars)[&XMS_PRICE].clone()).unwrap();
}

/// The DAO moves or risks external assets.
fn spending(name: &'static str) -> Row {
    row(name).stopped_by(&[PRICES], ControlRatio).in_recovery(Recovery)
}

fn liquidity() -> Vec<Row> {
    let priced =
        |name, amount| row(name).late("deadline").zero(amount, TooSmall).stopped_by(&[PRICES], NoPrice);
    let allocate = |name| priced(name, "amount").paused_by(&[ALLOCATE, ASSET, PROVIDE, SWAP]);
    vec![
        allocate("allocate").recovery_before(Late("deadline")),
        allocate("allocate: XMS position")
            .given(xms_position_is_open)
            .stopped_by(&[XMS_PRICE], NoPrice)
            .in_recovery(Recovery),
        row("allocate: XMS position").given(xms_position_is_empty).with("amount", "0").always(TooSmall),
        spending("deposit")
            .late("deadline")
            .minimum("min_lp")
            .zero("amounts", TooSmall)
            .paused_by(&[PROVIDE, SWAP]),
        priced("remove", "lp"),
        priced("remove: XMS position", "lp").given(xms_position_is_open).stopped_by(&[XMS_PRICE], NoPrice),
        row("remove: XMS position").given(xms_position_is_empty).with("lp", "0").always(TooSmall),
        row("unwind").given(in_recovery).only_in_recovery(),
        row("unwind: XMS position")
            .given(xms_position_can_be_unwound)
            .stopped_by(&[XMS_PRICE], NoPrice)
            .only_in_recovery(),
        row("register_position").untried(&["cap"], SETTING),
        row("update_position").untried(&["cap"], SETTING),
        row("update_position: reopen XMS position")
            .given(xms_position_is_closing)
            .stopped_by(&[PRICES], CoverageShort),
        row("unregister_position"),
    ]
}

fn xms_position_is_empty(mars: &mut Mars) {
    mars.register_position(XMS_USDC, PositionKind::Xms).unwrap();
}

fn treasury_control() -> Vec<Row> {
    vec![
        spending("spend").zero("amount", TooSmall),
        spending("pay_fees"),
        spending("call_dao"),
        row("vote_chain"),
        row("declare_recovery").in_recovery(Recovery),
        row("end_recovery").given(in_recovery).only_in_recovery(),
        row("poke").given(epoch_is_due),
        row("record_non_circulating"),
        row("update_non_circulating"),
        row("register_asset").untried(&["cap"], SETTING),
        row("update_asset").untried(&["cap"], SETTING),
        row("update_params").untried(&["params"], SETTING),
        row("lower_limits").untried(&["limits"], SETTING),
        row("set_genesis"),
    ]
}

fn swap() -> Vec<Row> {
    let trade = |name| row(name).late("deadline").paused_by(&[SWAP]);
    let provide = |name| row(name).late("deadline").minimum("min_lp").paused_by(&[PROVIDE, SWAP]);
    vec![
        trade("swap").minimum("min_out").unpaid(WrongFunds),
        trade("receive: swap").minimum("min_out").unpaid(TooSmall).fake_token(NotInPool),
        // The payment is the maximum.
        trade("swap_exact_out")
            .zero("amount_out", TooSmall)
            .set("amount_out", (100 * ONE).to_string(), MaxIn)
            .unpaid(WrongFunds),
        // A stable pool rounds the cost of nothing up.
        trade("swap_exact_out")
            .with("route", json!([{ "pool": USDC_BUSD, "ask": { "native": "ubusd" } }]))
            .zero("amount_out", TooSmall),
        trade("receive: swap_exact_out").zero("amount_out", TooSmall).unpaid(MaxIn).fake_token(NotInPool),
        provide("provide").zero("amounts", TooSmall).unpaid(WrongFunds),
        provide("provide: and stake").zero("amounts", TooSmall).unpaid(WrongFunds).paused_by(&[STAKE_LP]),
        provide("receive: provide").unpaid(TooSmall).fake_token(NotInPool),
        provide("receive: provide: and stake").unpaid(TooSmall).fake_token(NotInPool).paused_by(&[STAKE_LP]),
        hook("receive: withdraw").late("deadline").minimum("min_outs.0").minimum("min_outs.1"),
        hook("receive: withdraw_one").late("deadline").minimum("min_out").paused_by(&[SWAP]),
        row("create_pool"),
        row("create_pool: stable"),
        row("collect_fees"),
        row("update_config"),
        row("update_params"),
        row("set_creation_fee").untried(&["fee"], SETTING),
        row("register_native"),
        row("set_fee"),
        row("set_share_limits"),
        row("ramp_amplification"),
        row("stop_ramp"),
        row("set_mined"),
        row("set_farm"),
        row("reserve_pool"),
        row("set_pauser"),
    ]
}

fn staking() -> Vec<Row> {
    vec![
        hook("receive: stake").paused_by(&[STAKE]),
        hook("receive: buy_back"),
        row("receive: fund_emission").unpaid(InvalidInput).fake_token(WrongToken),
        row("unstake").zero("amount", TooSmall),
        row("rebond").zero("amount", TooSmall).paused_by(&[STAKE]),
        row("withdraw"),
        row("claim"),
        row("claim: restake").paused_by(&[STAKE]),
        row("delegate"),
        row("boost"),
        row("set_membership"),
        row("plan_emission").untried(&["emission"], SETTING),
        row("set_collector"),
        row("update_params"),
    ]
}

fn collector() -> Vec<Row> {
    vec![
        row("convert").paused_by(&[CONVERT, SWAP]),
        row("distribute").paused_by(&[DISTRIBUTE]),
        row("withdraw").zero("amount", TooSmall),
        row("set_route"),
        row("update_params"),
    ]
}

fn governance() -> Vec<Row> {
    vec![
        row("propose").untried(&["messages"], PROPOSED),
        row("propose_without").untried(&["messages"], PROPOSED),
        row("vote").given(vote_is_open),
        row("vote_without").given(vote_is_open),
        row("queue").given(vote_is_over),
        row("execute").given(timelock_is_over),
        row("veto"),
        row("cancel"),
        row("accept_ownership").given(offered_to_the_dao),
        row("update_params"),
        row("patch_params"),
        row("update_sources"),
        row("update_contracts"),
    ]
}

fn vesting() -> Vec<Row> {
    vec![
        hook("receive: open"),
        hook("receive: fund"),
        hook("receive: harvest"),
        row("assign").zero("grants.0.amount", TooSmall),
        row("recover").zero("amount", TooSmall),
        row("recover_from").zero("amount", TooSmall),
        row("begin"),
        row("claim"),
        row("delegate"),
        row("offer"),
        row("accept"),
        row("set_grantors"),
    ]
}

fn airdrop() -> Vec<Row> {
    vec![
        hook("receive: open"),
        hook("receive: fund"),
        row("claim").zero("amount", Proof).paused_by(&[CAMPAIGN]),
        row("claim_for").zero("amount", Proof).paused_by(&[CAMPAIGN]),
        row("claim_for").given(list_grants_zero).with("label", "zero").with("amount", "0").always(TooSmall),
        row("sweep").given(airdrop_is_over).paused_by(&[CAMPAIGN]),
        row("cancel"),
    ]
}

fn list_grants_zero(mars: &mut Mars) {
    let list = DropList::new(mars, "zero", &[(mars.who(Role::Holder), 0)]);
    mars.open_drop(&list, ONE, None).unwrap();
}

fn incentives() -> Vec<Row> {
    vec![
        hook("receive: deposit").paused_by(&[STAKE_LP]),
        hook("receive: fund"),
        hook("receive: fund").given(trades_earn_nothing).with("purpose", "trades"),
        row("minted").zero("lp", TooSmall).paused_by(&[STAKE_LP]),
        row("withdraw").zero("lp", TooSmall),
        row("harvest"),
        row("claim_trades").paused_by(&[TRADE_REWARDS]).stopped_by(&[XMS_PRICE], NoPrice),
        row("recover").zero("amount", TooSmall),
        row("boost"),
        row("set_membership"),
        row("set_pools").untried(&["pools"], SETTING),
        row("update_params").untried(&["params"], SETTING),
    ]
}

/// Otherwise, one day's rewards are the smallest funding.
fn trades_earn_nothing(mars: &mut Mars) {
    let params = incentives::Params { pot: Uint128::zero(), ..incentives::Params::default() };
    mars.tell_incentives(Owner, &incentives::ExecuteMsg::UpdateParams { params }).unwrap();
}

fn genesis() -> Vec<Row> {
    vec![
        row("receive: fund").unpaid(WrongFunds).fake_token(WrongToken),
        row("deposit").given(events_are_funded).unpaid(WrongFunds),
        hook("receive: deposit").given(events_are_in_gold),
        backing("launch")
            .given(events_are_over)
            .paused_by(&[PROVIDE, SWAP])
            .stopped_by(&[XMS_PRICE], NoPrice)
            .in_recovery(Recovery),
        row("claim").given(events_are_closed),
        row("claim").given(events_are_cancelled),
        row("recover").given(events_are_cancelled),
        row("cancel"),
        row("reschedule"),
    ]
}

fn sale() -> Vec<Row> {
    vec![
        row("receive: fund").unpaid(WrongFunds).fake_token(WrongToken),
        row("buy").given(events_are_funded).unpaid(WrongFunds),
        hook("receive: buy").given(events_are_in_gold),
        row("finish").given(events_are_over).paused_by(&[ASSET]),
        row("claim").given(events_are_closed),
        row("claim").given(events_are_cancelled),
        row("fund_stakers").given(events_are_closed),
        row("collect").given(events_are_closed),
        row("recover").given(events_are_cancelled),
        row("cancel"),
        row("reschedule"),
    ]
}

/// Trades with the pool of a maturity.
fn note_trade(name: &'static str) -> Row {
    row(name).late("deadline").paused_by(&[TRADE_NOTES]).in_recovery(Recovery)
}

fn notes() -> Vec<Row> {
    // Notes do not trade while their collateral is in doubt.
    let secured = |name| note_trade(name).paused_by(&[ASSET]).stopped_by(&[PRICES], NoPrice);
    // The payment is the maximum.
    let buy = |name| secured(name).unpaid(MaxIn).fake_token(WrongToken);
    vec![
        buy("receive: lend").zero("notes", TooSmall),
        // A provider who buys no notes must have some.
        buy("receive: provide_up_to").minimum("min_units").zero("buy", Balance),
        secured("receive: provide_up_to")
            .with("buy", "0")
            .with("max_notes", MILLION.to_string())
            .maximum("max_notes", MaxIn)
            .unpaid(TooSmall),
        note_trade("receive: provide_up_to: first")
            .given(notes_are_due)
            .minimum("min_units")
            .unpaid(TooSmall)
            .fake_token(WrongToken),
        secured("sell").minimum("min_out").zero("notes", TooSmall),
        row("withdraw").zero("units", TooSmall),
        // Zero is refused before the maturity is looked up.
        row("sell").with("date", 0).with("notes", "0").always(TooSmall),
        row("withdraw").with("date", 0).with("units", "0").always(TooSmall),
        row("transfer").zero("notes", TooSmall),
        row("claim").given(notes_are_due),
        row("claim_collateral").given(loan_is_foreclosed),
        hook("receive: fund"),
        row("cover").given(loan_is_foreclosed),
        row("collect").given(loan_is_repaid),
        row("set_reserve_floor").untried(&["floor"], SETTING),
        row("update_params").untried(&["params"], SETTING),
    ]
}

fn loans() -> Vec<Row> {
    let borrow = |name| note_trade(name).minimum("min_out").paused_by(&[BORROW, ASSET, PRICES]);
    let liquidate = || hook("receive: liquidate").late("deadline").minimum("min_taken").paused_by(&[PRICES]);
    vec![
        // Borrowing no notes only adds collateral.
        borrow("borrow").zero("notes", ACCEPTED).unpaid(CollateralShort),
        borrow("receive: borrow").zero("notes", ACCEPTED).unpaid(CollateralShort).fake_token(NotListed),
        row("borrow: collateral only").late("deadline").unpaid(TooSmall),
        row("receive: borrow: collateral only").late("deadline").unpaid(TooSmall).fake_token(NotListed),
        borrow("roll").zero("notes", TooSmall),
        row("receive: repay").late("deadline").zero("notes", TooSmall).unpaid(MaxIn).fake_token(WrongToken),
        row("take").zero("amount", TooSmall).paused_by(&[ASSET, PRICES]),
        row("take").given(loan_is_repaid),
        // A pause of trading or a recovery protects a late loan, but not an undercollateralized one.
        liquidate().given(loan_is_late).stopped_by(&[TRADE_NOTES], Healthy).in_recovery(Healthy),
        liquidate().given(loan_can_be_foreclosed),
        row("auction")
            .given(collateral_has_no_price)
            .stopped_by(&[TRADE_NOTES], TooEarly)
            .in_recovery(TooEarly),
        row("foreclose").given(loan_can_be_foreclosed).paused_by(&[ASSET, PRICES]),
        row("list_collateral").untried(&["cap"], SETTING),
        row("update_collateral").untried(&["cap"], SETTING),
        row("lower_cap").untried(&["cap"], SETTING),
    ]
}

fn membership() -> Vec<Row> {
    vec![
        row("mint").paused_by(&[MINT_NFT]),
        // The sample pays XMS. The first drop is free.
        row("receive: mint")
            .given(fifth_drop_costs_usdm)
            .unpaid(WrongAmount)
            .fake_token(WrongToken)
            .set("drop", 1, WrongToken)
            .set("drop", 5, WrongToken)
            .paused_by(&[MINT_NFT]),
        hook("receive: reward").zero("each", TooSmall),
        row("claim_reward"),
        row("end_reward").given(airdrop_is_over),
        row("forge"),
        row("wear"),
        row("take_off"),
        row("tell"),
        row("transfer_nft"),
        row("send_nft"),
        row("approve"),
        row("revoke"),
        row("approve_all"),
        row("revoke_all"),
        row("burn"),
        row("create_drop").untried(&["drop.price"], SETTING),
        row("update_drop"),
        row("set_boosts"),
        row("set_listeners"),
    ]
}

fn fifth_drop_costs_usdm(mars: &mut Mars) {
    let drop = Drop { price: Some(Price::Usdm(ONE.into())), ..mars.free_drop(Class::Item) };
    mars.tell_membership(Owner, &membership::ExecuteMsg::CreateDrop { drop }).unwrap();
}

fn payments() -> Vec<Row> {
    let pay = |name| {
        row(name).late("deadline").late("invoice.expiry").zero("invoice.usdm", InvalidInput).paused_by(&[PAY])
    };
    vec![
        pay("pay").unpaid(WrongFunds).paused_by(&[SWAP]),
        // Any token other than USDM needs a route.
        pay("receive: pay").unpaid(WrongAmount).fake_token(NotInPool),
        pay("receive: pay: another token").unpaid(MaxIn).fake_token(NotInPool).paused_by(&[SWAP]),
        hook("receive: refund"),
        row("open_merchant"),
        row("update_merchant"),
        row("accept_merchant"),
        row("set_fee"),
    ]
}

fn bridge() -> Vec<Row> {
    vec![
        row("receive: transfer").unpaid(InvalidInput).fake_token(WrongToken).paused_by(&[CHANNEL_OUT]),
        row("claim"),
        row("set_lane").set("token", Stranger.addr().as_str(), WrongToken).untried(&["out", "home"], SETTING),
    ]
}

fn gateway() -> Vec<Row> {
    // The gateway passes an order's terms to the contract that fills it.
    let order = |row: Row, venue| row.unpaid(WrongFunds).late("deadline").by(venue);
    let mint = |name| order(backing(name), Treasury).in_recovery(Recovery);
    let trade = |name| order(row(name), Swap).paused_by(&[SWAP]);
    let pay = |row: Row, expiry, usdm| {
        row.late(expiry).by(Payments).zero(usdm, InvalidInput).by(Payments).paused_by(&[PAY]).set(
            usdm,
            MILLION.to_string(),
            MinOut,
        )
    };
    let (expiry, usdm) = ("action.pay.invoice.expiry", "action.pay.invoice.usdm");
    vec![
        mint("order: mint").minimum("action.mint.min_out").by(Treasury),
        trade("order: buy").minimum("action.buy.min_out").by(Swap),
        trade("order: sell").minimum("action.sell.min_out").by(Swap),
        order(row("order: exit"), Treasury)
            .zero("action.exit.min_out", InvalidInput)
            .minimum("action.exit.min_out")
            .by(Treasury),
        // The amount of the invoice is the minimum.
        pay(order(row("order: pay"), Payments), expiry, usdm),
        pay(mint("order: mint and pay"), expiry, usdm).by(Treasury),
        pay(
            trade("order: buy and pay"),
            "action.buy_and_pay.invoice.expiry",
            "action.buy_and_pay.invoice.usdm",
        )
        .by(Swap),
        row("deliver").given(order_is_under_way),
        row("sweep"),
        row("set_payments"),
    ]
}

fn outbox() -> Vec<Row> {
    vec![row("send").untried(&["coin"], "only the gateway sends it, and never with zero"), row("withdraw")]
}

fn delegator() -> Vec<Row> {
    let for_treasury = |name| row(name).given(delegator_serves_the_treasury);
    vec![
        row("stake").zero("amount", TooSmall),
        row("redelegate").zero("amount", TooSmall),
        row("unstake").zero("amount", TooSmall),
        row("release").zero("amount", TooSmall),
        row("give_back"),
        row("claim"),
        row("decide"),
        row("vote"),
        row("propose").given(venue_is_another_dao).untried(&["messages"], PROPOSED),
        row("propose_chain").zero("deposit", TooSmall),
        for_treasury("stake")
            .with("validator", Value::Null)
            .stopped_by(&[PRICES], CoverageShort)
            .in_recovery(Recovery),
        // Assets that were never staked return only if the treasury would mint for them, or the DAO releases them.
        for_treasury("give_back").stopped_by(&[MINT, ASSET, PRICES], TooSmall).in_recovery(TooSmall),
        for_treasury("release"),
    ]
}

fn hyperlane() -> Vec<Row> {
    vec![
        row("transfer_remote").zero("amount", TooSmall).unpaid(WrongFunds).paused_by(&[ROUTE_OUT]),
        row("process").paused_by(&[ROUTE_HOME]),
        row("refill").unpaid(WrongFunds),
        row("announce"),
        row("set_route").untried(&["cap", "fee", "out", "home"], SETTING),
    ]
}
