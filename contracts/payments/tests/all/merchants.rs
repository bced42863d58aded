//! Opening and changing merchants, and their lists.

use cosmwasm_std::{from_json, HexBinary};
use mars_sandbox::refused;
use mars_types::payments::{ExecuteMsg, Invoice, MerchantsResponse, PaymentsResponse, QueryMsg};
use mars_types::{Invariant, InvariantsResponse, RefusalCode};

use super::world::{code, invoice, public, till, World};

fn update(name: Option<&str>, payout: Option<String>, keys: Option<Vec<HexBinary>>) -> ExecuteMsg {
    ExecuteMsg::UpdateMerchant { merchant: 1, name: name.map(Into::into), payout, keys, owner: None }
}

#[test]
fn names_can_be_in_any_script() {
    let mut world = World::new();
    for name in ["Café Müller", "Пекарня", "مقهى", "नमस्ते", &"茶".repeat(40)] {
        let outcome = world.tell("shop", &update(Some(name), None, None));
        assert!(outcome.is_ok(), "{name}");
    }
}

#[test]
fn a_merchant_has_a_readable_name_and_readable_keys() {
    let mut world = World::new();
    let open = |name: &str, keys| ExecuteMsg::OpenMerchant { name: name.into(), payout: None, keys };
    let long = "a".repeat(41);
    for name in [
        "",
        " ",
        " a",
        "a<b",
        "https://a",
        &long,
        "a\u{200b}b",
        "\u{202e}ab",
        "a\u{a0}b",
        "a\u{9b}",
        "\u{3164}",
    ] {
        assert_eq!(code(world.tell("ada", &open(name, vec![]))), RefusalCode::InvalidInput, "{name}");
    }
    let mut uncompressed = public(&till()).to_vec();
    uncompressed[0] = 4;
    for keys in [vec![public(&till()); 6], vec![uncompressed.into()], vec![HexBinary::from(&[2u8; 32])]] {
        assert_eq!(code(world.tell("ada", &open("Ada", keys))), RefusalCode::InvalidInput);
    }
    world.tell("ada", &open("Ada & Bo, Ltd. - 'Mars' 7", vec![])).unwrap();
    let told: MerchantsResponse = world.ask(&QueryMsg::Merchants { start_after: Some(1), limit: None });
    assert_eq!((told.merchants.len(), told.merchants[0].merchant), (1, 2));
}

/// A stolen till key is replaced, and signs nothing any more.
#[test]
fn the_owner_replaces_keys_and_the_payout_address() {
    let mut world = World::new();
    let (terms, signature) = (invoice(), world.signature(&invoice()));
    assert_eq!(code(world.tell("ada", &update(Some("Mine"), None, None))), RefusalCode::Unauthorized);
    let bank = world.account("bank").into_string();
    world.tell("shop", &update(None, Some(bank), Some(vec![]))).unwrap();
    assert_eq!(code(world.pay_usdm(&terms, &signature, 12_500_000)), RefusalCode::BadSignature);
    world.tell("shop", &update(Some("Shop"), None, Some(vec![public(&till())]))).unwrap();
    world.pay_usdm(&terms, &signature, 12_500_000).unwrap();
    assert_eq!(world.balance("bank", &world.usdm), 12_500_000);
    world.refund("bank", &terms.id, 1).unwrap();
    let itself = world.contract.to_string();
    let refusal = world.tell("shop", &update(None, Some(itself.clone()), None));
    refused(refusal, RefusalCode::InvalidInput, itself, "anyone but payments");
}

#[test]
fn a_shop_reads_its_payments_in_order() {
    let mut world = World::new();
    for number in 0..5 {
        let terms = Invoice { id: format!("{}", 9 - number), ..invoice() };
        let signature = world.signature(&terms);
        world.pay_usdm(&terms, &signature, 12_500_000).unwrap();
    }
    let page = |start_after, limit| {
        let told: PaymentsResponse = world.ask(&QueryMsg::Payments { merchant: 1, start_after, limit });
        told.payments.into_iter().map(|payment| payment.invoice).collect::<Vec<_>>()
    };
    assert_eq!(page(None, Some(2)), ["9", "8"]);
    assert_eq!(page(Some(2), None), ["7", "6", "5"]);
    assert_eq!((world.merchant().payments, world.merchant().paid.u128()), (5, 62_500_000));
}

/// However many merchants there are, the answer stays small enough for a node.
#[test]
fn invariants_come_in_pages_of_a_hundred_merchants() {
    let mut world = World::new();
    let open = ExecuteMsg::OpenMerchant { name: "Ada".into(), payout: None, keys: vec![] };
    for _ in 0..101 {
        world.tell("ada", &open).unwrap();
    }
    let page = |start_after, limit| {
        let told: InvariantsResponse = world.ask(&QueryMsg::Invariants { start_after, limit });
        let name = |law: Option<&Invariant>| law.map(|law| law.name.clone()).unwrap_or_default();
        (told.invariants.len(), name(told.invariants.first()), name(told.invariants.last()))
    };
    let law = |merchant: u32| format!("refunds_of_merchant_{merchant}_were_paid");
    assert_eq!(page(None, None), (100, law(1), law(100)));
    assert_eq!(page(Some(100), Some(1_000)), (2, law(101), law(102)));
    assert_eq!(page(Some(7), Some(3)), (3, law(8), law(10)));
    let former: QueryMsg = from_json(br#"{"invariants":{}}"#).unwrap();
    assert_eq!(world.ask::<InvariantsResponse>(&former).invariants.len(), 100);
}
