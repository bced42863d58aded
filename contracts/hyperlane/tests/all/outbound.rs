//! Transfers to another chain.

use cosmwasm_std::{coins, to_hex, HexBinary};
use mars_testing::hyperlane::{evm_address, keccak, terms, ETHEREUM};
use mars_testing::Actor::{Keeper, Minter, Owner};
use mars_testing::{attribute, event, message, refused, Mars};
use mars_types::hyperlane::{ExecuteMsg, QueryMsg, RouteTerms, TransferReceipt};
use mars_types::RefusalCode::{InvalidInput, NotFound, RouteCap, RouteLimit, WrongAmount, WrongFunds};
use mars_types::{Refusal, Simulation};

use crate::{opened, revise, used_for, HOUR, ONE};

/// Sends one USDM, and asserts that the simulation predicts the outcome.
fn send_to(mars: &mut Mars, dest_domain: u32, recipient: &HexBinary) -> Result<(), Refusal> {
    let (recipient, amount) = (recipient.clone(), ONE.into());
    let simulation: Simulation<TransferReceipt> =
        mars.ask_hyperlane(&QueryMsg::SimulateTransfer { dest_domain, recipient: recipient.clone(), amount });
    let sent = mars
        .pay_hyperlane(Minter, 2 * ONE, &ExecuteMsg::TransferRemote { dest_domain, recipient, amount })
        .map(drop);
    assert_eq!(simulation.result().map(|receipt| receipt.total.u128()), sent.clone().map(|()| 2 * ONE));
    sent
}

#[test]
fn a_transfer_locks_its_amount_pays_the_fee_and_dispatches_a_message() {
    let mut mars = used_for(1);
    let (solvency, fees) = (mars.solvency(), mars.coins_of(Keeper, "uusdm"));
    let response = mars.send_to_remote(Minter, ETHEREUM, 5 * ONE).unwrap();
    assert_eq!(mars.coins_of(&mars.hyperlane, "uusdm"), 50_005 * ONE);
    assert_eq!(mars.coins_of(Keeper, "uusdm"), fees + ONE);
    assert_eq!(mars.solvency(), solvency);

    let (sender, router, recipient) = (to_hex(mars.word(&mars.hyperlane)), evm_address(0xaa), evm_address(1));
    let expected = format!("03 00000001 00001b59 {sender} 00000001 {router} {recipient} {:064x}", 5 * ONE)
        .replace(' ', "");
    assert_eq!(attribute(event(&response, "mailbox_dispatch"), "message"), expected);
    let id = to_hex(keccak(&[&HexBinary::from_hex(&expected).unwrap()]));
    for kind in ["mailbox_dispatch_id", "hpl_hook_merkle::post_dispatch", "mars_route_sent"] {
        assert_eq!(attribute(event(&response, kind), "message_id"), id);
    }
    assert_eq!(attribute(event(&response, "hpl_hook_merkle::post_dispatch"), "index"), "1");
}

#[test]
fn the_coins_are_exactly_the_amount_plus_the_fee() {
    let mut mars = opened();
    let send =
        ExecuteMsg::TransferRemote { dest_domain: ETHEREUM, recipient: evm_address(1), amount: ONE.into() };
    for paid in [2 * ONE - 1, 2 * ONE + 1] {
        refused(mars.pay_hyperlane(Minter, paid, &send), WrongAmount, paid, 2 * ONE);
    }
    let in_usdc = message(&mars.hyperlane, &send, coins(2 * ONE, "uusdc"));
    refused(mars.transact(Minter, vec![in_usdc]), WrongFunds, "2000000uusdc", "USDM coins only");
    revise(&mut mars, ETHEREUM, |terms| terms.fee = 0u128.into()).unwrap();
    mars.pay_hyperlane(Minter, ONE, &send).unwrap();
}

#[test]
fn a_recipient_must_suit_the_route() {
    let mut mars = opened();
    let (short, long) = (evm_address(1), HexBinary::from([1; 32]));
    for wrong in [&evm_address(0), &long] {
        refused(send_to(&mut mars, ETHEREUM, wrong), InvalidInput, wrong, "a nonzero address of 20 bytes");
    }
    refused(send_to(&mut mars, ETHEREUM, &[1; 20].into()), InvalidInput, 20, 32);
    let router = evm_address(0xaa);
    refused(
        send_to(&mut mars, ETHEREUM, &router),
        InvalidInput,
        router,
        "an account other than the token itself",
    );
    refused(send_to(&mut mars, 9, &long), NotFound, 9, "an existing entry");

    let solana = RouteTerms { address_bytes: 32, router: [2; 32].into(), tree: [3; 32].into(), ..terms(9) };
    mars.tell_hyperlane(Owner, &ExecuteMsg::SetRoute(solana)).unwrap();
    refused(send_to(&mut mars, 9, &short), InvalidInput, short, "a nonzero address of 32 bytes");
    send_to(&mut mars, 9, &long).unwrap();
}

#[test]
fn the_daily_limit_refills_until_the_cap_binds() {
    let mut mars = used_for(8);
    refused(mars.send_to_remote(Minter, ETHEREUM, 150_000 * ONE), RouteLimit, 150_000 * ONE, 50_000 * ONE);
    mars.send_to_remote(Minter, ETHEREUM, 50_000 * ONE).unwrap();
    refused(mars.send_to_remote(Minter, ETHEREUM, 1), RouteLimit, 1, 0);
    mars.advance(12 * HOUR);
    mars.send_to_remote(Minter, ETHEREUM, 25_000 * ONE).unwrap();
    mars.advance(24 * HOUR);
    refused(
        mars.send_to_remote(Minter, ETHEREUM, 25_000 * ONE + 1),
        RouteCap,
        25_000 * ONE + 1,
        25_000 * ONE,
    );
    mars.send_to_remote(Minter, ETHEREUM, 25_000 * ONE).unwrap();
}

/// Waiting for the limit to refill would not help.
#[test]
fn the_error_names_the_cap_if_the_daily_limit_is_equally_tight() {
    let (mut mars, room) = (used_for(9), 50_000 * ONE);
    refused(mars.send_to_remote(Minter, ETHEREUM, room + 1), RouteCap, room + 1, room);
}
