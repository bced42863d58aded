//! Conversions of USDM and XMS, and what the bank does to their coins.

use cosmwasm_std::{Uint128, coins};
use cw20::Cw20ExecuteMsg;
use mars_testing::message;
use mars_types::Asset;
use mars_types::token::ExecuteMsg;

use super::super::action::Dice;
use super::super::world::{ONE, Outcome, World};
use super::{Driver, variants};

pub const DRIVER: Driver = Driver {
    contract: "coins",
    actions: &[
        ("coins/open_coins", 1),
        ("coins/to_coins", 8),
        ("coins/from_coins", 3),
        ("coins/top_up", 1),
        ("coins/burn_lost", 2),
        ("coins/bank/burn", 2),
    ],
    // They are open already.
    never: &["open_coins"],
    dao_messages: &[],
    act,
    dao_message: |_, _, _| None,
    messages: || {
        let cw20: Vec<String> = variants::<Cw20ExecuteMsg>().collect();
        variants::<ExecuteMsg>().filter(|name| !cw20.contains(name)).chain(["bank/burn".into()]).collect()
    },
};

fn act(world: &mut World, name: &str, dice: &mut Dice) -> Outcome {
    let (who, mars) = (world.user(dice), &mut world.mars);
    let (token, denom) =
        if dice.once_in(2) { (mars.xms.clone(), "uxms") } else { (mars.usdm.clone(), "uusdm") };
    let tokens = dice.part(mars.balance_of(who, &Asset::Cw20(token.clone())) / 10);
    let held = dice.part(mars.coins_of(who, denom));
    let call = |msg| message(&token, &msg, vec![]);
    let calls = match name {
        "open_coins" => vec![call(ExecuteMsg::OpenCoins { max_locked: Uint128::MAX })],
        "to_coins" => vec![call(ExecuteMsg::ToCoins { amount: Some(tokens.into()), recipient: None })],
        "top_up" => {
            let account = mars.key_address(1).into_string();
            let pay = ExecuteMsg::Transfer { recipient: account.clone(), amount: dice.part(ONE).into() };
            vec![call(pay), call(ExecuteMsg::TopUp { account })]
        }
        "burn_lost" => vec![call(ExecuteMsg::BurnLost {})],
        _ if held == 0 => return Outcome::Idle,
        "from_coins" => vec![message(&token, &ExecuteMsg::FromCoins {}, coins(held, denom))],
        "bank/burn" => {
            mars.destroy_coins(who, held.div_ceil(100), denom);
            return Outcome::Done;
        }
        other => unreachable!("not a message for coins: {other}"),
    };
    world.tell(who, calls)
}
