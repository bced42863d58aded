use cosmwasm_std::{Addr, Coin, CosmosMsg, HexBinary};
use mars_testing::Actor::{Attacker, Keeper, Trader};
use mars_testing::Token::Usdc;
use mars_testing::{USDM_USDC, hop, message};
use mars_types::Bps;
use mars_types::payments::{
    Cw20HookMsg, ExecuteMsg, Invoice, MerchantResponse, MerchantsResponse, PaymentsResponse, QueryMsg, Switch,
};

use super::super::action::Dice;
use super::super::world::{Outcome, THOUSAND, World};
use super::{Driver, forge, hooks, offer, set_guardian, update_ownership, variants};

pub const DRIVER: Driver = Driver {
    contract: "payments",
    actions: &[
        ("payments/receive", 1),
        ("payments/receive/pay", 3),
        ("payments/receive/refund", 4),
        ("payments/open_merchant", 3),
        ("payments/update_merchant", 3),
        ("payments/accept_merchant", 3),
        ("payments/pay", 3),
        ("payments/set_fee", 1),
        ("payments/pause", 1),
        ("payments/confirm_pause", 2),
        ("payments/unpause", 3),
        ("payments/set_guardian", 1),
        ("payments/update_ownership", 1),
    ],
    never: &["receive"],
    dao_messages: &["set_fee", "pause", "confirm_pause", "unpause", "set_guardian", "update_ownership"],
    act,
    dao_message,
    messages: || variants::<ExecuteMsg>().chain(hooks::<Cw20HookMsg>()).collect(),
};

fn act(world: &mut World, name: &str, dice: &mut Dice) -> Outcome {
    let contract = world.mars.payments.clone();
    match name {
        "receive" => {
            // An account poses as USDM.
            let (invoice, signature) = invoice(world, dice);
            let pay =
                Cw20HookMsg::Pay { invoice, signature, route: vec![], deadline: u64::MAX, refund_to: None };
            let forged = forge(Attacker.addr(), dice.part(THOUSAND), &pay);
            world.tell(Attacker, [message(&contract, &ExecuteMsg::Receive(forged), vec![])])
        }
        "open_merchant" => {
            let (who, keys) = (world.user(dice), vec![world.mars.till_key()]);
            let payout = world.recipient(dice).map(Addr::into_string);
            let open = ExecuteMsg::OpenMerchant { name: format!("Shop {}", dice.roll()), payout, keys };
            world.tell(who, [message(&contract, &open, vec![])])
        }
        "update_merchant" => {
            let Some(merchant) = merchant(world, dice) else { return Outcome::Idle };
            let who = if dice.once_in(6) { Keeper.addr() } else { merchant.details.owner.clone() };
            let update = ExecuteMsg::UpdateMerchant {
                merchant: merchant.merchant,
                name: Some(format!("Shop {}", dice.roll())),
                payout: world.recipient(dice).map(Addr::into_string),
                keys: None,
                owner: (!dice.once_in(4)).then(|| world.user(dice).addr().into_string()),
            };
            let outcome = world.tell(who, [message(&contract, &update, vec![])]);
            assert_eq!(owner_of(world, merchant.merchant), merchant.details.owner, "a new owner must accept");
            outcome
        }
        "accept_merchant" => accept_merchant(world, dice),
        "receive/pay" => {
            let (invoice, signature) = invoice(world, dice);
            let (amount, deadline) = (invoice.usdm.u128(), world.deadline(dice));
            let pay = Cw20HookMsg::Pay { invoice, signature, route: vec![], deadline, refund_to: None };
            let (who, usdm) = (world.user(dice), world.mars.usdm.clone());
            world.mars.send_token(who, &usdm, &contract, amount, &pay).into()
        }
        // Pays in USDC and receives change.
        "pay" => {
            let (invoice, signature) = invoice(world, dice);
            let amount = invoice.usdm.u128() * 11 / 10;
            let (route, deadline) = (vec![hop(USDM_USDC, &world.usdm())], world.deadline(dice));
            let pay = ExecuteMsg::Pay { invoice, signature, route, deadline, refund_to: None };
            let coin = Coin::new(amount, Usdc.denom().unwrap());
            world.tell(Trader, [message(&contract, &pay, vec![coin])])
        }
        "receive/refund" => refund(world, dice),
        "update_ownership" => update_ownership(world, &contract, dice),
        _ => {
            let call = dao_message(world, name, dice);
            let stops = matches!(name, "pause" | "unpause");
            let guardian: Vec<Addr> = world.guardian_of(&contract).into_iter().filter(|_| stops).collect();
            world.rule(&contract, &guardian, call, dice)
        }
    }
}

fn merchants(world: &World) -> Vec<MerchantResponse> {
    let question = QueryMsg::Merchants { start_after: None, limit: Some(100) };
    world.mars.ask_payments::<MerchantsResponse>(&question).merchants
}

fn merchant(world: &World, dice: &mut Dice) -> Option<MerchantResponse> {
    dice.pick(&merchants(world)).cloned()
}

fn owner_of(world: &World, merchant: u32) -> Addr {
    world.mars.ask_payments::<MerchantResponse>(&QueryMsg::Merchant { merchant }).details.owner
}

/// The proposed owner takes a merchant over, or somebody else tries to.
fn accept_merchant(world: &mut World, dice: &mut Dice) -> Outcome {
    let offers: Vec<(u32, Addr)> =
        merchants(world).into_iter().filter_map(|shop| Some((shop.merchant, shop.proposed_owner?))).collect();
    let Some((merchant, proposed)) = dice.pick(&offers).cloned() else { return Outcome::Idle };
    let who = if dice.once_in(4) { world.user(dice).addr() } else { proposed.clone() };
    let expected = if who == proposed { proposed } else { owner_of(world, merchant) };
    let call = message(&world.mars.payments, &ExecuteMsg::AcceptMerchant { merchant, payout: None }, vec![]);
    let outcome = world.tell(who, [call]);
    assert_eq!(owner_of(world, merchant), expected);
    outcome
}

/// An invoice of any merchant, sometimes one that was paid, and sometimes signed for another sum.
pub(super) fn invoice(world: &World, dice: &mut Dice) -> (Invoice, HexBinary) {
    let merchant = merchant(world, dice).map_or(1, |merchant| merchant.merchant);
    let invoice = Invoice {
        merchant,
        id: (dice.roll() % 500).to_string(),
        usdm: (10_000 + dice.part(THOUSAND)).into(),
        expiry: world.deadline(dice),
    };
    let signature = world.mars.sign_invoice(&invoice);
    let usdm = if dice.once_in(10) { invoice.usdm + invoice.usdm } else { invoice.usdm };
    (Invoice { usdm, ..invoice }, signature)
}

/// The merchant refunds a payment, sometimes too much.
fn refund(world: &mut World, dice: &mut Dice) -> Outcome {
    let Some(merchant) = merchant(world, dice) else { return Outcome::Idle };
    let number = merchant.merchant;
    let question = QueryMsg::Payments { merchant: number, start_after: None, limit: Some(100) };
    let payments = world.mars.ask_payments::<PaymentsResponse>(&question).payments;
    let Some(payment) = dice.pick(&payments) else { return Outcome::Idle };
    let left = (payment.usdm - payment.refunded).u128();
    let usdm = if dice.once_in(8) { left + 1 } else { dice.part(left) };
    let hook = Cw20HookMsg::Refund { merchant: number, invoice: payment.invoice.clone() };
    let (token, contract) = (world.mars.usdm.clone(), world.mars.payments.clone());
    world.mars.send_token(&merchant.details.owner, &token, &contract, usdm, &hook).into()
}

fn dao_message(world: &World, name: &str, dice: &mut Dice) -> Option<CosmosMsg> {
    let contract = &world.mars.payments;
    let switch = Switch::Pay;
    let msg = match name {
        "set_fee" => ExecuteMsg::SetFee { fee: Bps(dice.roll() % 55) },
        "pause" => ExecuteMsg::Pause { switch },
        "confirm_pause" => ExecuteMsg::ConfirmPause { switch },
        "unpause" => ExecuteMsg::Unpause { switch },
        "set_guardian" => return Some(set_guardian(world, contract, dice)),
        "update_ownership" => return Some(offer(world, contract)),
        other => unreachable!("payments are not told {other}"),
    };
    Some(message(contract, &msg, vec![]))
}
