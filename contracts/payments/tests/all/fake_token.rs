//! Attack: a fake token calls the receive hook without transferring anything.

use cosmwasm_std::to_json_binary;
use cw20::Cw20ReceiveMsg;
use mars_testing::hop;
use mars_types::payments::{Cw20HookMsg, ExecuteMsg};
use mars_types::RefusalCode;

use super::world::{code, invoice, World};

#[test]
fn a_fake_token_cannot_pay_an_invoice() {
    let mut world = World::new();
    let (terms, signature, usdm) = (invoice(), world.signature(&invoice()), world.usdm.clone());
    let pay = Cw20HookMsg::Pay {
        invoice: terms,
        signature,
        route: vec![hop(1, &usdm)],
        deadline: u64::MAX,
        refund_to: None,
    };
    let (sender, msg) = (world.account("buyer").into_string(), to_json_binary(&pay).unwrap());
    let claim = ExecuteMsg::Receive(Cw20ReceiveMsg { sender, amount: 12_500_000u128.into(), msg });
    // The attacker's account poses as a token that is in no pool.
    world.open_pool([&super::world::usdc(), &usdm], [1_000_000_000; 2]);
    assert_eq!(code(world.execute("attacker", &claim)), RefusalCode::NotInPool);
    assert_eq!(world.merchant().payments, 0);
}
