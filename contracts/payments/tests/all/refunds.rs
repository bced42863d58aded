//! Refund limits, refund addresses and the list of refunds.

use mars_testing::refused;
use mars_testing::Actor::Minter;
use mars_types::payments::{Cw20HookMsg, ExecuteMsg, Invoice, QueryMsg, RefundResponse, RefundsResponse};
use mars_types::{Asset, RefusalCode};

use super::world::{code, invoice, public, till, World, ONE};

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

fn refunds(world: &World, merchant: u32, start_after: Option<u64>, limit: u32) -> Vec<RefundResponse> {
    world.query::<RefundsResponse>(&QueryMsg::Refunds { merchant, start_after, limit: Some(limit) }).refunds
}

#[test]
fn each_refund_is_listed_with_its_own_time() {
    let mut world = World::new();
    for id in ["first", "second"] {
        let terms = Invoice { id: id.into(), ..invoice() };
        world.pay_usdm(&terms, &world.signature(&terms), 12_500_000).unwrap();
    }
    let mut expected = vec![];
    for (refund, payment, id, usdm, refunded) in
        [(1, 2, "second", 3, 3), (2, 1, "first", 4, 4), (3, 2, "second", 5, 8)]
    {
        world.mars.advance(86_400);
        let (time, refund_to) = (world.mars.now(), world.account("buyer"));
        world.refund("shop", id, usdm * ONE).unwrap();
        let [usdm, refunded] = [usdm, refunded].map(|amount| (amount * ONE).into());
        expected.push(RefundResponse {
            refund,
            payment,
            invoice: id.into(),
            refund_to,
            usdm,
            refunded,
            time,
        });
    }
    assert_eq!(code(world.refund("shop", "second", 5 * ONE)), RefusalCode::RefundLimit);
    assert_eq!(refunds(&world, 1, None, 100), expected);
    assert_eq!(refunds(&world, 1, Some(1), 1), expected[1..2]);
    assert_eq!(refunds(&world, 1, Some(3), 100), []);
}

#[test]
fn each_merchant_numbers_its_own_refunds() {
    let mut world = World::new();
    let open =
        ExecuteMsg::OpenMerchant { name: "Bar Mars".into(), payout: None, keys: vec![public(&till())] };
    world.execute("shop", &open).unwrap();
    let (usdm, contract, shop) =
        (world.mars.usdm.clone(), world.mars.payments.clone(), world.account("shop"));
    for merchant in [2, 1] {
        let invoice = Invoice { merchant, ..invoice() };
        let (signature, refund) =
            (world.signature(&invoice), Cw20HookMsg::Refund { merchant, invoice: invoice.id.clone() });
        let pay = Cw20HookMsg::Pay { invoice, signature, route: vec![], deadline: u64::MAX, refund_to: None };
        world.mars.send_token(Minter, &usdm, &contract, 12_500_000, &pay).unwrap();
        world.mars.send_token(&shop, &usdm, &contract, merchant.into(), &refund).unwrap();
    }
    for merchant in [1, 2] {
        let listed: Vec<_> = refunds(&world, merchant, None, 100)
            .iter()
            .map(|entry| (entry.refund, entry.usdm.u128()))
            .collect();
        assert_eq!(listed, [(1, u128::from(merchant))]);
    }
}
