//! Refund limits and refund addresses.

use mars_testing::refused;
use mars_testing::Actor::Minter;
use mars_types::payments::Cw20HookMsg;
use mars_types::{Asset, RefusalCode};

use super::world::{code, invoice, World, ONE};

#[test]
fn partial_refunds_up_to_the_amount_paid() {
    let mut world = World::new();
    let (terms, signature) = (invoice(), world.signature(&invoice()));
    assert_eq!(code(world.refund("shop", &terms.id, ONE)), RefusalCode::NotFound);
    world.pay_usdm(&terms, &signature, 12_500_000).unwrap();
    assert_eq!(world.refund("shop", &terms.id, 12 * ONE).unwrap().left.u128(), 500_000);
    refused(world.refund("shop", &terms.id, 500_001), RefusalCode::RefundLimit, 12_500_001, 12_500_000);
    world.refund("shop", &terms.id, 500_000).unwrap();
    refused(world.refund("shop", &terms.id, 1), RefusalCode::RefundLimit, 12_500_001, 12_500_000);
    assert_eq!(world.balance("buyer", &world.usdm), 12_500_000);
    assert_eq!(world.merchant().refunded.u128(), 12_500_000);
    world.mars.assert_invariants();
}

#[test]
fn refunds_go_to_the_refund_address() {
    let mut world = World::new();
    let (invoice, signature) = (invoice(), world.signature(&invoice()));
    let Asset::Cw20(token) = world.usdm.clone() else { panic!("USDM is a token") };
    let (buyer, contract) = (world.account("buyer"), world.mars.payments.clone());
    world.mars.give_usdm(Minter, &buyer, 12_500_000);
    let refund_to = Some(world.account("friend").into_string());
    let id = invoice.id.clone();
    let pay = Cw20HookMsg::Pay { invoice, signature, route: vec![], deadline: u64::MAX, refund_to };
    world.mars.send_token(&buyer, &token, &contract, 12_500_000, &pay).unwrap();
    world.refund("shop", &id, ONE).unwrap();
    assert_eq!((world.balance("friend", &world.usdm), world.balance("buyer", &world.usdm)), (ONE, 0));
}
