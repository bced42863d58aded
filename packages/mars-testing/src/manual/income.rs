//! Sample messages for fixed income, membership and payments, and the states in which they succeed.

use cosmwasm_std::{Binary, Coin, Uint128};
use mars_types::membership::{Class, Drop, OwnerOfResponse, Price};
use mars_types::payments::Invoice;
use mars_types::{Asset, Bps, fixed_income, membership, payments, treasury};

use super::samples::{Sample, Samples, guardian};
use super::world::Role;
use crate::actors::Actor::{Attacker, Guardian, Minter, Owner, Stranger};
use crate::contract::Contract;
use crate::deploy::Mars;
use crate::swap::{USDM_USDC, XMS_USDC, hop};
use crate::tokens::Token;

/// One token with 6 decimals.
const ONE: u128 = 1_000_000;
const DAY: u64 = 86_400;

/// Tokens of the holder; the first token belongs to a marketplace.
const WORN: &str = "2";
const CAPTAIN: &str = "3";
const ITEMS: [&str; 2] = ["4", "5"];
/// The drop that costs XMS.
const PRICED: u32 = 4;

/// The holder has a loan, notes, pool shares, membership tokens and a shop.
pub fn prepare(mars: &mut Mars) {
    let holder = mars.who(Role::Holder);
    mars.accept_collateral();
    let (asset, cap) = (mars.unchecked(Token::Gold), Uint128::new(1_000 * ONE));
    let gold = fixed_income::ExecuteMsg::ListCollateral { asset, cap };
    mars.tell_fixed_income(Owner, &gold).unwrap();
    for date in mars.dates().can_open {
        mars.provide_term(Minter, date, 10_000 * ONE).unwrap();
    }
    let [near, far] = dates(mars);
    mars.borrow(&holder, far, Coin::new(5_000 * ONE, "uusdc"), 1_000 * ONE).unwrap();
    mars.lend(&holder, far, 100 * ONE).unwrap();
    mars.provide_term(&holder, near, 100 * ONE).unwrap();

    mars.connect_membership();
    let price = Some(Price::Xms(ONE.into()));
    let drop = Drop { price, ..mars.free_drop(Class::Item) };
    mars.tell_membership(Owner, &membership::ExecuteMsg::CreateDrop { drop }).unwrap();
    let market = mars.deploy_marketplace();
    let mint = |drop| membership::ExecuteMsg::Mint { drop, proof: None, limit: None };
    mars.tell_membership(Owner, &mint(1)).unwrap();
    let (recipient, token_id) = (market.into_string(), "1".into());
    mars.tell_membership(Owner, &membership::ExecuteMsg::TransferNft { recipient, token_id }).unwrap();
    for drop in [1, 2, 3, 3] {
        mars.tell_membership(&holder, &mint(drop)).unwrap();
    }
    mars.tell_membership(&holder, &membership::ExecuteMsg::Wear { token_id: WORN.into() }).unwrap();
    let (membership, until) = (mars.membership.clone(), mars.now() + 50 * DAY);
    let reward = membership::Cw20HookMsg::Reward { drop: 2, each: ONE.into(), until };
    mars.send_xms(Owner, &membership, ONE, &reward).unwrap();

    let keys = vec![mars.till_key()];
    let open = payments::ExecuteMsg::OpenMerchant { name: "Mars Cafe".into(), payout: None, keys };
    mars.tell_payments(&holder, &open).unwrap();
    let owner = Some(mars.who(Role::PendingOwner).into_string());
    let offer =
        payments::ExecuteMsg::UpdateMerchant { merchant: 1, name: None, payout: None, keys: None, owner };
    mars.tell_payments(&holder, &offer).unwrap();
    let (usdm, contract) = (mars.usdm.clone(), mars.payments.clone());
    mars.send_token(Attacker, &usdm, &contract, ONE, &pay(mars, "paid")).unwrap();
}

/// An unused maturity, and the maturity of the holder's loan.
fn dates(mars: &Mars) -> [u64; 2] {
    let dates: Vec<u64> = mars.dates().dates.iter().map(|date| date.date).collect();
    let [.., near, far] = dates[..] else { panic!("two dates are open") };
    [near, far]
}

/// Invoices of the holder's shop for a single USDM.
pub fn invoice(mars: &Mars, id: &str) -> Invoice {
    Invoice { merchant: 1, id: id.into(), usdm: ONE.into(), expiry: mars.now() }
}

fn pay(mars: &Mars, id: &str) -> payments::Cw20HookMsg {
    let invoice = invoice(mars, id);
    let signature = mars.sign_invoice(&invoice);
    payments::Cw20HookMsg::Pay { invoice, signature, route: vec![], deadline: mars.now(), refund_to: None }
}

pub fn paused(mars: &mut Mars) {
    let switch = fixed_income::Switch::Trade;
    mars.tell_fixed_income(Guardian, &fixed_income::ExecuteMsg::Pause { switch }).unwrap();
    let switch = membership::Switch::Mint;
    mars.tell_membership(Guardian, &membership::ExecuteMsg::Pause { switch }).unwrap();
    let switch = payments::Switch::Pay;
    mars.tell_payments(Guardian, &payments::ExecuteMsg::Pause { switch }).unwrap();
}

/// Without any debt, the loss reserve has a surplus.
pub fn loan_is_repaid(mars: &mut Mars) {
    let ([_, far], holder, usdc) = (dates(mars), mars.who(Role::Holder), mars.asset(Token::Usdc));
    mars.give_usdm(Minter, &holder, 1_000 * ONE);
    mars.repay(&holder, far, &usdc, 1_000 * ONE).unwrap();
}

/// The grace period has just ended.
pub fn loan_is_late(mars: &mut Mars) {
    overdue_by(mars, 2 * DAY);
}

fn overdue_by(mars: &mut Mars, seconds: u64) {
    let [_, far] = dates(mars);
    mars.advance_fresh(far + seconds - mars.now());
}

/// Both maturities have passed, and the loan has been late for long enough to be foreclosed.
pub fn notes_are_due(mars: &mut Mars) {
    overdue_by(mars, 32 * DAY);
}

pub fn collateral_has_no_price(mars: &mut Mars) {
    overdue_by(mars, 8 * DAY);
    mars.silence(Token::Usdc);
    mars.advance_fresh(DAY);
}

/// A recovery has lasted since before the loan was due, and its collateral covers half of it.
pub fn loan_can_be_foreclosed(mars: &mut Mars) {
    let [_, far] = dates(mars);
    mars.tell_treasury(Owner, &treasury::ExecuteMsg::DeclareRecovery {}).unwrap();
    mars.advance(far + fixed_income::FORECLOSE_AFTER - mars.now());
    mars.jump_price(Token::Usdc, "0.1");
}

/// The reserve has been funded since.
pub fn loan_is_foreclosed(mars: &mut Mars) {
    loan_can_be_foreclosed(mars);
    let ([_, date], asset) = (dates(mars), mars.unchecked(Token::Usdc));
    let borrower = mars.who(Role::Holder).into_string();
    mars.tell_fixed_income(Stranger, &fixed_income::ExecuteMsg::Foreclose { date, asset, borrower }).unwrap();
    let (usdm, contract) = (mars.usdm.clone(), mars.fixed_income.clone());
    mars.send_token(Attacker, &usdm, &contract, ONE, &fixed_income::Cw20HookMsg::Fund { date: None })
        .unwrap();
}

pub(super) fn fixed_income(mars: &Mars) -> Vec<Sample> {
    use fixed_income::{Cw20HookMsg as Hook, ExecuteMsg as Msg, Params, Switch};
    let [near, far] = dates(mars);
    let (usdm, usdc) = (Asset::Cw20(mars.usdm.clone()), mars.unchecked(Token::Usdc));
    let (deadline, none, notes) = (u64::MAX, Uint128::zero(), Uint128::new(ONE));
    // A maturity that can be opened once the others have passed.
    let new = far + 90 * DAY;
    let (holder, to) = (mars.who(Role::Holder).into_string(), Stranger.addr().into_string());
    let asset = || usdc.clone();
    let borrower = || holder.clone();
    let (min_out, switch, debt) = (none, Switch::Trade, Params::default().min_debt);
    let (coin, gold) = (|| Coin::new(200 * ONE, "uusdc"), mars.asset(Token::Gold));
    let borrow = |notes| Msg::Borrow { date: far, asset: asset(), notes, min_out, deadline, recipient: None };
    let borrow_with_token = |notes| Hook::Borrow { date: far, notes, min_out, deadline, recipient: None };
    let roll =
        Msg::Roll { from: far, to: near, asset: asset(), notes: (1_100 * ONE).into(), min_out, deadline };
    Samples::of(mars, Contract::FixedIncome)
        .sent(&usdm, 2 * ONE, &Hook::Lend { date: far, notes, deadline, recipient: None })
        .sent(
            &usdm,
            2 * ONE,
            &Hook::ProvideUpTo { date: far, buy: notes, max_notes: none, min_units: none, deadline },
        )
        .sent(
            &usdm,
            100 * ONE,
            &Hook::ProvideUpTo { date: new, buy: none, max_notes: none, min_units: none, deadline },
        )
        .variant("first")
        .sent(
            &usdm,
            2 * ONE,
            &Hook::Repay { date: far, asset: asset(), borrower: Some(borrower()), notes, deadline },
        )
        .sent(
            &usdm,
            100 * ONE,
            &Hook::Liquidate {
                date: far,
                asset: asset(),
                borrower: borrower(),
                min_taken: none,
                deadline,
                recipient: None,
            },
        )
        .sent(&usdm, ONE, &Hook::Fund { date: None })
        .sent(&gold, Token::Gold.units(1), &borrow_with_token(debt))
        .sent(&gold, Token::Gold.units(1), &borrow_with_token(none))
        .variant("collateral only")
        .paying(coin(), &borrow(debt))
        .paying(coin(), &borrow(none))
        .variant("collateral only")
        .add(&Msg::Take { date: far, asset: asset(), amount: notes, recipient: None })
        .add(&roll)
        .add(&Msg::Sell { date: far, notes, min_out, deadline, recipient: None })
        .add(&Msg::Withdraw { date: near, units: notes, recipient: None })
        .add(&Msg::Transfer { date: far, notes, to })
        .add(&Msg::Claim { date: near, recipient: None })
        .add(&Msg::Collect {})
        .add(&Msg::ListCollateral { asset: mars.unchecked(Token::Busd), cap: notes })
        .add(&Msg::UpdateCollateral { asset: asset(), cap: notes, open: true })
        .add(&Msg::UpdateParams { params: Params::default() })
        .add(&Msg::LowerCap { asset: asset(), cap: notes })
        .add(&Msg::Pause { switch })
        .add(&Msg::ConfirmPause { switch })
        .add(&Msg::Unpause { switch })
        .add(&Msg::SetGuardian { guardian: guardian(mars) })
        .ownership()
        .add(&Msg::Auction { date: far, asset: asset(), borrower: borrower() })
        .add(&Msg::Foreclose { date: far, asset: asset(), borrower: borrower() })
        .add(&Msg::ClaimCollateral { date: far, asset: asset(), recipient: None })
        .add(&Msg::Cover { date: far })
        .add(&Msg::SetReserveFloor { floor: notes })
        .all
}

pub(super) fn membership(mars: &Mars) -> Vec<Sample> {
    use membership::{Boosts, Cw20HookMsg as Hook, ExecuteMsg as Msg, QueryMsg, Switch};
    let (xms, switch) = (mars.asset(Token::Xms), Switch::Mint);
    let (account, captain) = (Stranger.addr().into_string(), || CAPTAIN.to_string());
    let to = || account.clone();
    let question = QueryMsg::OwnerOf { token_id: "1".into(), include_expired: None };
    let market = mars.ask_membership::<OwnerOfResponse>(&question).owner;
    let [keep, burn] = ITEMS.map(String::from);
    let until = mars.now() + 10 * DAY;
    Samples::of(mars, Contract::Membership)
        .sent(&xms, ONE, &Hook::Mint { drop: PRICED, proof: None, limit: None })
        .sent(&xms, 2 * ONE, &Hook::Reward { drop: 3, each: ONE.into(), until })
        .add(&Msg::Mint { drop: 1, proof: None, limit: None })
        .add(&Msg::Forge { keep, burn: burn.clone() })
        .add(&Msg::Wear { token_id: captain() })
        .add(&Msg::TakeOff { token_id: WORN.into() })
        .add(&Msg::Tell { account: mars.who(Role::Holder).into_string() })
        .add(&Msg::ClaimReward { token_ids: vec![captain()] })
        .add(&Msg::EndReward { drop: 2 })
        .add(&Msg::TransferNft { recipient: to(), token_id: captain() })
        .add(&Msg::SendNft { contract: market, token_id: captain(), msg: Binary::default() })
        .add(&Msg::Approve { spender: to(), token_id: captain(), expires: None })
        .add(&Msg::Revoke { spender: to(), token_id: captain() })
        .add(&Msg::ApproveAll { operator: to(), expires: None })
        .add(&Msg::RevokeAll { operator: to() })
        .add(&Msg::Burn { token_id: burn })
        .add(&Msg::CreateDrop { drop: mars.free_drop(Class::Item) })
        .add(&Msg::UpdateDrop { drop: 1, supply: None, end: None, list: None, open: None })
        .add(&Msg::SetBoosts { boosts: Boosts::default() })
        .add(&Msg::SetListeners { listeners: vec![] })
        .add(&Msg::Pause { switch })
        .add(&Msg::ConfirmPause { switch })
        .add(&Msg::Unpause { switch })
        .add(&Msg::SetGuardian { guardian: guardian(mars) })
        .ownership()
        .all
}

pub(super) fn payments(mars: &Mars) -> Vec<Sample> {
    use payments::{Cw20HookMsg as Hook, ExecuteMsg as Msg, Switch};
    let (usdm, switch, invoice) = (Asset::Cw20(mars.usdm.clone()), Switch::Pay, invoice(mars, "open"));
    let (signature, route) = (mars.sign_invoice(&invoice), vec![hop(USDM_USDC, &usdm)]);
    let pay_token = Hook::Pay {
        invoice: invoice.clone(),
        signature: signature.clone(),
        route: [vec![hop(XMS_USDC, &mars.asset(Token::Usdc))], route.clone()].concat(),
        deadline: mars.now(),
        refund_to: None,
    };
    let pay_coin = Msg::Pay { invoice, signature, route, deadline: mars.now(), refund_to: None };
    let update = Msg::UpdateMerchant { merchant: 1, name: None, payout: None, keys: None, owner: None };
    Samples::of(mars, Contract::Payments)
        .sent(&usdm, ONE, &pay(mars, "open"))
        .sent(&mars.asset(Token::Xms), 10 * ONE, &pay_token)
        .variant("another token")
        .sent(&usdm, ONE, &Hook::Refund { merchant: 1, invoice: "paid".into() })
        .add(&Msg::OpenMerchant { name: "Another".into(), payout: None, keys: vec![] })
        .add(&update)
        .add(&Msg::AcceptMerchant { merchant: 1, payout: None })
        .paying(Coin::new(2 * ONE, "uusdc"), &pay_coin)
        .add(&Msg::SetFee { fee: Bps(1) })
        .add(&Msg::Pause { switch })
        .add(&Msg::ConfirmPause { switch })
        .add(&Msg::Unpause { switch })
        .add(&Msg::SetGuardian { guardian: guardian(mars) })
        .ownership()
        .all
}
