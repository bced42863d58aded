//! Orders from this chain and another one, and refunds of what was sent there.

use cosmwasm_std::{Addr, Coin, Uint128};
use mars_testing::Actor::{Attacker, Trader};
use mars_testing::Token::{self, Usdc};
use mars_testing::{IBC_USDC, Mars, USDM_USDC, escrow, hop, message};
use mars_types::gateway::{Action, ExecuteMsg, Order};
use mars_types::{Asset, outbox};

use super::super::action::Dice;
use super::super::world::{Outcome, THOUSAND, World};
use super::{Driver, payments, update_ownership, variants};

pub const GATEWAY: Driver = Driver {
    contract: "gateway",
    actions: &[
        ("gateway/order/mint", 5),
        ("gateway/order/sell", 4),
        ("gateway/order/exit", 4),
        ("gateway/order/pay", 5),
        ("gateway/order/buy", 3),
        ("gateway/order/buy_and_pay", 4),
        ("gateway/order", 3),
        ("gateway/set_payments", 1),
        ("gateway/no_order", 2),
        ("gateway/deliver", 1),
        ("gateway/sweep", 2),
        ("gateway/update_ownership", 1),
    ],
    never: &["deliver"],
    dao_messages: &[],
    act,
    dao_message: |_, _, _| None,
    messages: || {
        let in_memos = variants::<Action>().map(|action| format!("order/{action}"));
        variants::<ExecuteMsg>().chain(in_memos).chain(["no_order".into()]).collect()
    },
};

pub const OUTBOX: Driver = Driver {
    contract: "outbox",
    actions: &[("outbox/send", 1), ("outbox/refund", 2), ("outbox/withdraw", 2)],
    never: &["send"],
    dao_messages: &[],
    act,
    dao_message: |_, _, _| None,
    messages: || variants::<outbox::ExecuteMsg>().chain(["refund".into()]).collect(),
};

fn act(world: &mut World, name: &str, dice: &mut Dice) -> Outcome {
    let (gateway, outbox) = (world.mars.gateway.clone(), world.mars.outbox.clone());
    let usdm = Coin::new(dice.part(world.mars.coins_of(escrow(), "uusdm") / 2), "uusdm");
    let min_out = Uint128::one();
    let to_usdm = vec![hop(USDM_USDC, &Asset::Cw20(world.mars.usdm.clone()))];
    match name {
        "order/mint" => {
            order(world, Coin::new(dice.part(20 * THOUSAND), IBC_USDC), Action::Mint { min_out }, dice)
        }
        "order" => order_here(world, dice.part(THOUSAND), Action::Mint { min_out }, dice),
        "order/buy" => order_here(world, dice.part(THOUSAND), Action::Buy { route: to_usdm, min_out }, dice),
        "order/buy_and_pay" => {
            let (invoice, signature) = payments::invoice(world, dice);
            let amount = invoice.usdm.u128() * dice.pick(&[99, 102, 110]).unwrap() / 100;
            order_here(world, amount, Action::BuyAndPay { route: to_usdm, invoice, signature }, dice)
        }
        "order/pay" => {
            let (invoice, signature) = payments::invoice(world, dice);
            let amount = invoice.usdm.u128() * dice.pick(&[99, 100, 102, 110]).unwrap() / 100;
            let in_usdm = dice.once_in(2) && amount <= usdm.amount.u128();
            let paid = Coin::new(amount, if in_usdm { "uusdm" } else { IBC_USDC });
            order(world, paid, Action::Pay { invoice, signature }, dice)
        }
        "set_payments" => {
            let set = ExecuteMsg::SetPayments { contract: world.mars.payments.to_string() };
            world.rule(&gateway, &[], Some(message(&gateway, &set, vec![])), dice)
        }
        "deliver" => world.tell(Attacker, [message(&gateway, &ExecuteMsg::Deliver {}, vec![])]),
        "sweep" => {
            let sweep = ExecuteMsg::Sweep { denom: usdm.denom, recipient: world.user(dice).addr().into() };
            world.rule(&gateway, &[], Some(message(&gateway, &sweep, vec![])), dice)
        }
        "update_ownership" => update_ownership(world, &gateway, dice),
        "send" => {
            let (channel, receiver) = ("channel-1".into(), "osmo1mallory".into());
            let send = outbox::ExecuteMsg::Send { coin: usdm, channel, receiver, timeout: 600, memo: None };
            world.tell(world.user(dice), [message(&outbox, &send, vec![])])
        }
        "withdraw" => {
            let owned = world.mars.coins_of(Trader, "uusdm") + world.mars.coins_of(&outbox, "uusdm");
            let withdraw = outbox::ExecuteMsg::Withdraw { denom: usdm.denom };
            let outcome = world.tell(Attacker, [message(&outbox, &withdraw, vec![])]);
            assert_eq!(world.mars.coins_of(Trader, "uusdm"), owned);
            outcome
        }
        _ if usdm.amount.is_zero() => Outcome::Idle,
        "order/sell" => {
            let route = vec![hop(USDM_USDC, &world.mars.asset(Usdc))];
            order(world, usdm, Action::Sell { route, min_out }, dice)
        }
        "order/exit" => {
            let asset = world.mars.unchecked(Usdc);
            order(world, usdm, Action::Exit { asset, min_out }, dice)
        }
        "no_order" | "refund" => {
            world.mars.refund(if name == "refund" { outbox } else { gateway }, usdm);
            Outcome::Done
        }
        other => unreachable!("not a message of the gateway or an outbox: {other}"),
    }
}

fn order_here(world: &mut World, uusdc: u128, action: Action, dice: &mut Dice) -> Outcome {
    let (who, gateway) = (world.user(dice), world.mars.gateway.clone());
    let order = Order { deadline: world.deadline(dice), ..world.mars.order(who, action) };
    let before = held(&world.mars, &gateway);
    let outcome = world.mars.place_order(Trader, vec![Coin::new(uusdc.max(1), "uusdc")], order);
    assert_eq!(held(&world.mars, &gateway), before);
    outcome.into()
}

/// An order leaves nothing in the gateway or the outbox, and takes nothing that was there.
fn order(world: &mut World, coin: Coin, action: Action, dice: &mut Dice) -> Outcome {
    let (owner, deadline, mars) = (world.user(dice), world.deadline(dice), &mut world.mars);
    let returns = dice.once_in(if matches!(action, Action::Pay { .. }) { 10 } else { 2 });
    let order = if returns { mars.order_and_return(owner, action) } else { mars.order(owner, action) };
    let holders = [mars.gateway.clone(), mars.outbox_of(owner).address];
    let held = |mars: &Mars| holders.each_ref().map(|who| held(mars, who));
    let before = held(mars);
    let outcome = mars.send_order(coin, Order { deadline, ..order });
    assert_eq!(held(mars), before);
    outcome.into()
}

fn held(mars: &Mars, who: &Addr) -> Vec<u128> {
    let coins = ["uusdm", IBC_USDC].map(|denom| mars.coins_of(who, denom));
    Token::ALL
        .map(|token| mars.balance(who, token))
        .into_iter()
        .chain(coins)
        .chain([mars.usdm_of(who)])
        .collect()
}
