//! Access control, and which messages accept native funds.

use cosmwasm_std::Coin;
use mars_testing::message;
use mars_testing::Actor::Minter;
use mars_types::payments::{Cw20HookMsg, ExecuteMsg, Switch};
use mars_types::{Asset, Bps, RefusalCode};

use super::world::{code, invoice, usdc, World, ONE};

#[test]
fn settings_require_the_owner_and_refunds_require_the_merchant() {
    let mut world = World::new();
    let switch = Switch::Pay;
    let owner_only = [
        ExecuteMsg::SetFee { fee: Bps(1) },
        ExecuteMsg::ConfirmPause { switch },
        ExecuteMsg::SetGuardian { guardian: None },
    ];
    for msg in owner_only {
        for who in ["guardian", "shop"] {
            assert_eq!(code(world.execute(who, &msg)), RefusalCode::Unauthorized, "{who}: {msg:?}");
        }
    }
    assert_eq!(code(world.execute("shop", &ExecuteMsg::Pause { switch })), RefusalCode::Unauthorized);
    assert_eq!(code(world.execute("shop", &ExecuteMsg::Unpause { switch })), RefusalCode::Unauthorized);
    let (terms, signature) = (invoice(), world.signature(&invoice()));
    world.pay_usdm(&terms, &signature, 12_500_000).unwrap();
    for who in ["owner", "buyer"] {
        assert_eq!(code(world.refund(who, &terms.id, 1)), RefusalCode::Unauthorized);
    }
}

#[test]
fn wrong_tokens_and_unexpected_funds_are_rejected() {
    let mut world = World::new();
    let (shop, contract) = (world.account("shop"), world.mars.payments.clone());
    let fake = world.mars.gold.clone();
    world.mars.give_asset(Minter, &shop, &Asset::Cw20(fake.clone()), ONE);
    let refund = Cw20HookMsg::Refund { merchant: 1, invoice: "A-1001".into() };
    assert_eq!(code(world.mars.send_token(&shop, &fake, &contract, ONE, &refund)), RefusalCode::WrongToken);
    world.mars.give_asset(Minter, &shop, &usdc(), ONE);
    let open = ExecuteMsg::OpenMerchant { name: "Shop".into(), payout: None, keys: vec![] };
    let coins = [Coin::new(ONE, "uusdc")];
    let opened = world.mars.transact(&shop, vec![message(&contract, &open, coins.into())]);
    assert_eq!(code(opened), RefusalCode::WrongFunds);
}
