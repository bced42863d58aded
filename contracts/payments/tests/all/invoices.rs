//! Invoice signing and payment.

use cosmwasm_std::HexBinary;
use k256::ecdsa::{Signature, SigningKey};
use mars_testing::refused;
use mars_types::payments::{ExecuteMsg, Invoice, InvoiceResponse, PaymentsResponse, QueryMsg, Switch};
use mars_types::RefusalCode;
use sha2::{Digest, Sha256};

use super::world::{code, invoice, public, sign, till, World, EXPIRY, NOW, ONE};

const SIGNATURE: &str = "6a33f655c6914f0bf39de05633cb42c47a3043f1e9bfd1bcfe4ca1fdcce8db570e124186ced8afe10ec7889cc979fe6b41a3eedeafa7ef3be64819cc8182c72e";

#[test]
fn hash_key_and_signature() {
    let text = invoice().signed_text("mars-1", "mars1payments");
    let hash = HexBinary::from(Sha256::digest(&text).as_slice());
    assert_eq!(hash.to_hex(), "39d614854741a94c97ee65016e95a5509951b1872f76f2a2c698069e52dbccfa");
    let key = "021623bd2ec55fd822803ca257a8d85ed2079877e0bbf29101c1edd80b84748b7b";
    assert_eq!(public(&till()).to_hex(), key);
    assert_eq!(sign(&till(), &text).to_hex(), SIGNATURE);
}

#[test]
fn only_what_was_signed_can_be_paid() {
    let mut world = World::new();
    let (terms, signature) = (invoice(), world.signature(&invoice()));
    let usdm = terms.usdm.u128();
    let shop = ExecuteMsg::OpenMerchant { name: "Another".into(), payout: None, keys: vec![public(&till())] };
    world.execute("other", &shop).unwrap();
    for changed in [
        Invoice { usdm: (usdm - 1).into(), ..terms.clone() },
        Invoice { expiry: EXPIRY + 1, ..terms.clone() },
        Invoice { id: "A-1002".into(), ..terms.clone() },
        Invoice { merchant: 2, ..terms.clone() },
    ] {
        let amount = changed.usdm.u128();
        assert_eq!(
            code(world.pay_usdm(&changed, &signature, amount)),
            RefusalCode::BadSignature,
            "{changed:?}"
        );
    }
    let elsewhere = sign(&till(), &terms.signed_text("mars-2", world.mars.payments.as_str()));
    for wrong in [elsewhere, HexBinary::from(&[1u8; 64]), HexBinary::from(&[1u8; 3])] {
        assert_eq!(code(world.pay_usdm(&terms, &wrong, usdm)), RefusalCode::BadSignature);
    }
    refused(world.pay_usdm(&terms, &signature, usdm - 1), RefusalCode::WrongAmount, usdm - 1, usdm);
    refused(world.pay_usdm(&terms, &signature, usdm + 1), RefusalCode::WrongAmount, usdm + 1, usdm);
}

#[test]
fn paid_in_time_and_once() {
    let mut world = World::new();
    let (terms, signature) = (invoice(), world.signature(&invoice()));
    let usdm = terms.usdm.u128();
    let query = QueryMsg::Invoice { merchant: 1, id: terms.id.clone() };
    assert_eq!(world.query::<InvoiceResponse>(&query).payment, None);
    world.mars.advance(EXPIRY - NOW);
    let receipt = world.pay_usdm(&terms, &signature, usdm).unwrap();
    assert_eq!((receipt.net.u128(), world.balance("shop", &world.usdm)), (usdm, usdm));
    let payment = world.query::<InvoiceResponse>(&query).payment.unwrap();
    assert_eq!((payment.payment, payment.payer, payment.time), (1, world.account("buyer"), EXPIRY));
    refused(world.pay_usdm(&terms, &signature, usdm), RefusalCode::Duplicate, &terms.id, "once");
    // Signature malleability: some libraries also accept the signature with `s` negated.
    let low = Signature::from_slice(&signature).unwrap();
    let (r, s) = low.split_scalars();
    let high = Signature::from_scalars(r, -s).unwrap();
    let high = HexBinary::from(high.to_bytes().as_slice());
    assert_eq!(code(world.pay_usdm(&terms, &high, usdm)), RefusalCode::Duplicate);
    world.mars.advance(EXPIRY + 1 - world.mars.now());
    let late = Invoice { id: "A-1002".into(), ..terms };
    let signature = world.signature(&late);
    refused(world.pay_usdm(&late, &signature, usdm), RefusalCode::DeadlinePassed, EXPIRY + 1, EXPIRY);
    world.mars.assert_invariants();
}

#[test]
fn a_payment_keeps_the_key_and_expiry_of_its_invoice() {
    let mut world = World::new();
    let tills = [1, 2, 3].map(|byte| SigningKey::from_slice(&[byte; 32]).unwrap());
    let set_keys = |keys| ExecuteMsg::UpdateMerchant {
        merchant: 1,
        name: None,
        payout: None,
        keys: Some(keys),
        owner: None,
    };
    world.execute("shop", &set_keys(tills.iter().map(public).collect())).unwrap();
    let chain_id = world.mars.app.block_info().chain_id;
    let mut expected = vec![];
    for (key, expiry) in tills.iter().rev().zip(EXPIRY..) {
        let terms = Invoice { id: expiry.to_string(), expiry, ..invoice() };
        let signature = sign(key, &terms.signed_text(&chain_id, world.mars.payments.as_str()));
        world.pay_usdm(&terms, &signature, terms.usdm.u128()).unwrap();
        expected.push((Some(public(key)), Some(expiry)));
    }
    let recorded = |world: &World| -> Vec<_> {
        let list: PaymentsResponse =
            world.query(&QueryMsg::Payments { merchant: 1, start_after: None, limit: None });
        list.payments.into_iter().map(|payment| (payment.key, payment.expiry)).collect()
    };
    assert_eq!(recorded(&world), expected);

    world.execute("shop", &set_keys(vec![public(&till())])).unwrap();
    world.refund("shop", &EXPIRY.to_string(), ONE).unwrap();
    assert_eq!(recorded(&world), expected, "after a change of keys and a refund");
}

#[test]
fn invalid_invoices_are_rejected() {
    let mut world = World::new();
    let good = invoice();
    for bad in [
        Invoice { id: String::new(), ..good.clone() },
        Invoice { id: "a".repeat(49), ..good.clone() },
        Invoice { id: "a b".into(), ..good.clone() },
        Invoice { usdm: 9_999u128.into(), ..good.clone() },
        Invoice { usdm: (1_000_000_000 * ONE + 1).into(), ..good.clone() },
    ] {
        let signature = world.signature(&bad);
        assert_eq!(code(world.pay_usdm(&bad, &signature, ONE)), RefusalCode::InvalidInput, "{bad:?}");
    }
}

#[test]
fn a_pause_stops_payments_but_not_refunds() {
    let mut world = World::new();
    let (terms, signature) = (invoice(), world.signature(&invoice()));
    world.pay_usdm(&terms, &signature, terms.usdm.u128()).unwrap();
    world.execute("guardian", &ExecuteMsg::Pause { switch: Switch::Pay }).unwrap();
    let next = Invoice { id: "A-1002".into(), ..terms.clone() };
    let signature = world.signature(&next);
    let paid = world.pay_usdm(&next, &signature, terms.usdm.u128());
    refused(paid, RefusalCode::Paused, "pay", NOW + 14 * 86_400);
    world.refund("shop", &terms.id, ONE).unwrap();
}
