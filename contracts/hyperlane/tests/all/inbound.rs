//! Returns: their proofs and installments.

use mars_testing::hyperlane::{evm_address, terms, Burn, Validator, ETHEREUM, VALIDATORS};
use mars_testing::Actor::{Attacker, Minter, Owner, Stranger};
use mars_testing::{refused, Mars};
use mars_types::hyperlane::agents::{MailboxQuery, MailboxResponse};
use mars_types::hyperlane::{ExecuteMsg, QueryMsg, UnpaidResponse};
use mars_types::RefusalCode::{BadMessage, Delivered, EscrowEmpty, NoQuorum, NotFound, RouteLimit};

use crate::{appoint, deliver, deliver_by, opened, used_for, AVALANCHE, DAY, ONE, SUCCESSORS};

#[track_caller]
fn assert_unpaid(mars: &Mars, burn: &Burn, expected: Option<u128>) {
    let UnpaidResponse { unpaid } = mars.ask_hyperlane(&QueryMsg::Unpaid { id: burn.id() });
    assert_eq!(unpaid.map(u128::from), expected);
    let delivered = mars.ask_hyperlane(&QueryMsg::Mailbox(MailboxQuery::MessageDelivered { id: burn.id() }));
    assert_eq!(MailboxResponse::Delivered(expected == Some(0)), delivered);
}

#[test]
fn a_large_return_is_paid_in_installments_and_only_once() {
    let mut mars = used_for(4);
    let recipient = mars.key_address(9);
    let burn = mars.burn_remotely(ETHEREUM, 0, &recipient, 130_000 * ONE);
    assert_unpaid(&mars, &burn, None);
    for rest in [30_000 * ONE, 5_000 * ONE, 0] {
        let response = mars.tell_hyperlane(Stranger, &burn.signed_by(&VALIDATORS[2..])).unwrap();
        assert_eq!(response.events.iter().any(|event| event.ty == "wasm-mailbox_process_id"), rest == 0);
        assert_eq!(mars.coins_of(&recipient, "uusdm"), 130_000 * ONE - rest);
        assert_unpaid(&mars, &burn, Some(rest));
        if rest > 0 {
            refused(deliver(&mut mars, &burn), RouteLimit, rest, 0);
        }
        mars.advance(DAY / 4);
    }
    refused(deliver(&mut mars, &burn), Delivered, burn.id(), "once");
}

#[test]
fn a_return_of_nothing_is_delivered_even_from_an_empty_escrow() {
    let mut mars = opened();
    let burn = mars.burn_remotely(ETHEREUM, 0, Stranger, 0);
    assert_eq!(deliver(&mut mars, &burn), Ok(0));
    refused(deliver(&mut mars, &burn), Delivered, burn.id(), "once");
}

#[test]
fn only_distinct_validators_in_their_order_count() {
    let mut mars = used_for(1);
    let burn = mars.burn_remotely(ETHEREUM, 0, Stranger, ONE);
    let cases: [(&[u8], u8); 6] =
        [(&[], 0), (&[1, 2], 2), (&[1, 1, 1], 1), (&[1, 3, 2], 2), (&[1, 2, 9], 2), (&[9, 1, 2, 3], 0)];
    for (keys, counted) in cases {
        let signers: Vec<_> = keys.iter().copied().map(Validator).collect();
        refused(deliver_by(&mut mars, &burn, &signers), NoQuorum, counted, 3);
    }
    assert_eq!(deliver_by(&mut mars, &burn, &[1, 3, 5].map(Validator)), Ok(ONE));
}

#[test]
fn a_signed_message_for_or_from_somebody_else_is_refused() {
    let mut mars = used_for(1);
    let honest = mars.burn_remotely(ETHEREUM, 0, Stranger, ONE);
    for (offset, part) in
        [(0, "version"), (40, "sender"), (44, "destination"), (76, "router"), (124, "amount")]
    {
        let mut burn = honest.clone();
        burn.message[offset] ^= 1;
        let refusal = deliver(&mut mars, &burn).unwrap_err();
        assert_eq!(
            (refusal.code, refusal.message),
            (BadMessage, format!("the message has the wrong {part}"))
        );
    }
    let of_another_tree = Burn { tree: evm_address(0xcc), ..honest.clone() };
    refused(deliver(&mut mars, &of_another_tree), BadMessage, evm_address(0xcc), &honest.tree);
    refused(deliver(&mut mars, &Burn { origin: AVALANCHE, ..honest }), NoQuorum, 0, 3);
}

#[test]
fn no_byte_of_a_proven_message_can_be_changed_or_dropped() {
    let mut mars = used_for(1);
    let burn = mars.burn_remotely(ETHEREUM, 0, Stranger, ONE);
    let parts = [burn.metadata(&VALIDATORS[..3]), burn.message];
    for part in 0..2 {
        for offset in 0..parts[part].len() {
            let (mut changed, mut cut) = (parts.clone(), parts.clone());
            changed[part][offset] ^= 1;
            cut[part].truncate(offset);
            for [metadata, message] in [changed, cut] {
                let process = ExecuteMsg::Process { metadata: metadata.into(), message: message.into() };
                let refusal = mars.tell_hyperlane(Stranger, &process).unwrap_err();
                assert!(matches!(refusal.code, BadMessage | NoQuorum | NotFound), "{refusal}");
            }
        }
    }
}

#[test]
fn new_validators_void_the_rest_of_a_forgery_and_complete_an_honest_return() {
    let mut mars = used_for(4);
    let forged = mars.burn_remotely(ETHEREUM, 0, Attacker, u128::MAX);
    let honest = mars.burn_remotely(ETHEREUM, 0, Stranger, 60_000 * ONE);
    assert_eq!(deliver(&mut mars, &forged), Ok(100_000 * ONE));
    mars.advance(DAY / 2);
    assert_eq!(deliver(&mut mars, &honest), Ok(50_000 * ONE));
    appoint(&mut mars, ETHEREUM, &SUCCESSORS);
    mars.advance(DAY);
    refused(deliver(&mut mars, &forged), NoQuorum, 0, 3);
    assert_eq!(deliver_by(&mut mars, &honest, &SUCCESSORS), Ok(10_000 * ONE));
}

#[test]
fn a_route_pays_from_its_own_escrow_until_somebody_refills_it() {
    let mut mars = used_for(1);
    mars.tell_hyperlane(Owner, &ExecuteMsg::SetRoute(terms(AVALANCHE))).unwrap();
    mars.send_to_remote(Minter, AVALANCHE, 10 * ONE).unwrap();
    let burn = mars.burn_remotely(AVALANCHE, 0, Stranger, 15 * ONE);
    assert_eq!(deliver(&mut mars, &burn), Ok(10 * ONE));
    refused(deliver(&mut mars, &burn), EscrowEmpty, 5 * ONE, 0);
    mars.pay_hyperlane(Minter, 7 * ONE, &ExecuteMsg::Refill { domain: AVALANCHE }).unwrap();
    assert_eq!(deliver(&mut mars, &burn), Ok(5 * ONE));
    assert_eq!(mars.coins_of(&mars.hyperlane, "uusdm"), 50_002 * ONE);
}
