//! A contract poses as a cw20 token and mints on a victim's behalf to use up their limit.

use cosmwasm_std::to_json_binary;
use cw20::Cw20ReceiveMsg;
use mars_types::membership::{Cw20HookMsg, ExecuteMsg};
use mars_types::RefusalCode;

use super::world::{code, World};

#[test]
fn a_free_drop_rejects_cw20_hooks() {
    let mut world = World::new();
    let msg = to_json_binary(&Cw20HookMsg::Mint { drop: 1, proof: None, limit: None }).unwrap();
    let sender = world.account("ada").into_string();
    let claim = ExecuteMsg::Receive(Cw20ReceiveMsg { sender, amount: 0u128.into(), msg });
    assert_eq!(code(world.execute("attacker", &claim)), RefusalCode::WrongToken);
}
