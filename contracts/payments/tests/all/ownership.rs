//! Two-step transfer of merchant ownership.

use cosmwasm_std::Addr;
use mars_testing::refused;
use mars_types::payments::{ExecuteMsg, Invoice};
use mars_types::RefusalCode;

use super::world::{code, invoice, public, till, World};

const ACCEPT: ExecuteMsg = ExecuteMsg::AcceptMerchant { merchant: 1, payout: None };

fn update(payout: Option<Addr>, owner: Option<Addr>) -> ExecuteMsg {
    let [payout, owner] = [payout, owner].map(|account| account.map(Addr::into_string));
    ExecuteMsg::UpdateMerchant { merchant: 1, name: None, payout, keys: None, owner }
}

fn propose(world: &mut World, to: &str) {
    world.execute("shop", &update(None, Some(world.account(to)))).unwrap();
}

#[test]
fn a_proposed_owner_has_no_rights_until_it_accepts() {
    let mut world = World::new();
    let [shop, ada, bo] = ["shop", "ada", "bo"].map(|name| world.account(name));
    propose(&mut world, "ada");
    let merchant = world.merchant();
    assert_eq!((merchant.details.owner, merchant.proposed_owner), (shop, Some(ada.clone())));
    assert_eq!(code(world.execute("ada", &update(None, None))), RefusalCode::Unauthorized);
    refused(world.execute("bo", &ACCEPT), RefusalCode::Unauthorized, bo, "its proposed owner");

    world.execute("ada", &ACCEPT).unwrap();
    let merchant = world.merchant();
    assert_eq!((merchant.details.owner, merchant.proposed_owner), (ada, None));
    assert_eq!(code(world.execute("shop", &update(None, None))), RefusalCode::Unauthorized);
    assert_eq!(code(world.execute("ada", &ACCEPT)), RefusalCode::Unauthorized);
}

#[test]
fn the_owner_can_replace_or_cancel_a_pending_transfer() {
    let mut world = World::new();
    propose(&mut world, "ada");
    propose(&mut world, "bo");
    assert_eq!(code(world.execute("ada", &ACCEPT)), RefusalCode::Unauthorized);
    world.execute("shop", &update(None, None)).unwrap();
    assert_eq!(world.merchant().proposed_owner, Some(world.account("bo")));
    propose(&mut world, "shop");
    assert_eq!(world.merchant().proposed_owner, None);
    assert_eq!(code(world.execute("bo", &ACCEPT)), RefusalCode::Unauthorized);
}

#[test]
fn the_former_owner_cannot_keep_the_payments() {
    for (payout, receiver) in [(None, "ada"), (Some("bank"), "bank")] {
        let mut world = World::new();
        propose(&mut world, "ada");
        world.execute("shop", &update(Some(world.account("accomplice")), None)).unwrap();
        let payout = payout.map(|name| world.account(name).into_string());
        world.execute("ada", &ExecuteMsg::AcceptMerchant { merchant: 1, payout }).unwrap();
        world.pay_usdm(&invoice(), &world.signature(&invoice()), 12_500_000).unwrap();
        assert_eq!(world.balance(receiver, &world.usdm), 12_500_000);
    }
}

/// Anyone can register any public key, so the signature must cover the merchant id.
#[test]
fn registering_another_merchants_key_does_not_redirect_payments() {
    let mut world = World::new();
    let copy =
        ExecuteMsg::OpenMerchant { name: "Cafe Mars".into(), payout: None, keys: vec![public(&till())] };
    world.execute("stranger", &copy).unwrap();
    let (redirected, signature) = (Invoice { merchant: 2, ..invoice() }, world.signature(&invoice()));
    assert_eq!(code(world.pay_usdm(&redirected, &signature, 12_500_000)), RefusalCode::BadSignature);
}
