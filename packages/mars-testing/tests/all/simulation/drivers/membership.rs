use cosmwasm_std::{Addr, CosmosMsg};
use mars_testing::Actor::{Attacker, Keeper};
use mars_testing::message;
use mars_types::membership::{
    Boosts, Class, Cw20HookMsg, Drop, DropResponse, ExecuteMsg, Price, QueryMsg, Switch,
};

use super::super::action::Dice;
use super::super::world::{DAY, ONE, Outcome, World};
use super::{Driver, forge, hooks, offer, set_guardian, update_ownership, variants};

pub const DRIVER: Driver = Driver {
    contract: "membership",
    actions: &[
        ("membership/receive", 1),
        ("membership/receive/mint", 3),
        ("membership/receive/reward", 3),
        ("membership/mint", 4),
        ("membership/forge", 6),
        ("membership/wear", 6),
        ("membership/take_off", 5),
        ("membership/tell", 2),
        ("membership/claim_reward", 4),
        ("membership/end_reward", 4),
        ("membership/transfer_nft", 4),
        ("membership/send_nft", 1),
        ("membership/approve", 2),
        ("membership/revoke", 1),
        ("membership/approve_all", 1),
        ("membership/revoke_all", 1),
        ("membership/burn", 3),
        ("membership/create_drop", 2),
        ("membership/update_drop", 2),
        ("membership/set_boosts", 1),
        ("membership/set_listeners", 1),
        ("membership/pause", 2),
        ("membership/confirm_pause", 3),
        ("membership/unpause", 3),
        ("membership/set_guardian", 1),
        ("membership/update_ownership", 1),
    ],
    // No protocol contract takes these tokens.
    never: &["receive", "send_nft"],
    dao_messages: &[
        "create_drop",
        "update_drop",
        "set_boosts",
        "set_listeners",
        "pause",
        "confirm_pause",
        "unpause",
        "set_guardian",
        "update_ownership",
    ],
    act,
    dao_message,
    messages: || variants::<ExecuteMsg>().chain(hooks::<Cw20HookMsg>()).collect(),
};

fn act(world: &mut World, name: &str, dice: &mut Dice) -> Outcome {
    let contract = world.mars.membership.clone();
    match name {
        "receive" => {
            // An account poses as a token, to mint in the name of somebody else.
            let mint = Cw20HookMsg::Mint { drop: 1, proof: None, limit: None };
            let forged = forge(Keeper.addr(), 0, &mint);
            world.tell(Attacker, [message(&contract, &ExecuteMsg::Receive(forged), vec![])])
        }
        "receive/mint" => {
            let priced = drops(world).into_iter().find(|drop| drop.details.price.is_some());
            let Some(drop) = priced else { return Outcome::Idle };
            let (who, xms) = (world.user(dice), world.mars.xms.clone());
            let amount = drop.details.price.map(Price::amount).unwrap_or_default().u128();
            let mint = Cw20HookMsg::Mint { drop: drop.drop, proof: None, limit: None };
            world.mars.send_token(who, &xms, &contract, amount, &mint).into()
        }
        "receive/reward" => {
            let drops = drops(world);
            let Some(drop) = dice.pick(&drops) else { return Outcome::Idle };
            let (each, until) = (ONE, world.mars.now() + dice.between(6, 40) * DAY);
            let reward = Cw20HookMsg::Reward { drop: drop.drop, each: each.into(), until };
            // The vote was about a few tokens more or fewer than exist now.
            let tokens = (u64::from(drop.alive) + dice.between(0, 4)).saturating_sub(2).max(1);
            let amount = each * u128::from(tokens);
            let (owner, xms) = (world.owner_of(&contract), world.mars.xms.clone());
            let outcome = world.mars.send_token(&owner, &xms, &contract, amount, &reward);
            let after: DropResponse = world.mars.ask_membership(&QueryMsg::Drop { drop: drop.drop });
            assert!(after.reward.is_none_or(|reward| reward.each.u128() <= each), "more than was voted");
            outcome.into()
        }
        "update_ownership" => update_ownership(world, &contract, dice),
        "mint" | "tell" | "end_reward" | "approve_all" | "revoke_all" => {
            let (who, other) = (world.user(dice), world.user(dice).addr().into_string());
            let drop = u32::try_from(dice.between(1, 4)).unwrap();
            let msg = match name {
                "mint" => ExecuteMsg::Mint { drop, proof: None, limit: None },
                "tell" => ExecuteMsg::Tell { account: other },
                "end_reward" => ExecuteMsg::EndReward { drop },
                "approve_all" => ExecuteMsg::ApproveAll { operator: other, expires: None },
                _ => ExecuteMsg::RevokeAll { operator: other },
            };
            world.mars.tell_membership(who, &msg).into()
        }
        "forge" | "wear" | "take_off" | "claim_reward" | "transfer_nft" | "send_nft" | "approve"
        | "revoke" | "burn" => use_token(world, name, dice),
        _ => {
            let call = dao_message(world, name, dice);
            let stops = matches!(name, "pause" | "unpause");
            let guardian: Vec<Addr> = world.guardian_of(&contract).into_iter().filter(|_| stops).collect();
            world.rule(&contract, &guardian, call, dice)
        }
    }
}

fn drops(world: &World) -> Vec<DropResponse> {
    let question = QueryMsg::DropsWithoutArt { start_after: None, limit: Some(100) };
    world.mars.ask_membership::<mars_types::membership::DropsResponse>(&question).drops
}

/// Does something with a token of a user.
fn use_token(world: &mut World, name: &str, dice: &mut Dice) -> Outcome {
    let who = world.user(dice);
    let tokens = world.mars.tokens_of(who);
    let (Some(token_id), Some(other)) = (dice.pick(&tokens).cloned(), dice.pick(&tokens).cloned()) else {
        return Outcome::Idle;
    };
    let account = world.user(dice).addr().into_string();
    let msg = match name {
        "forge" => ExecuteMsg::Forge { keep: token_id, burn: other },
        "wear" => ExecuteMsg::Wear { token_id },
        "take_off" => {
            let worn: mars_types::membership::WornResponse =
                world.mars.ask_membership(&QueryMsg::Worn { account: who.addr().into_string() });
            let Some(worn) = dice.pick(&worn.tokens) else { return Outcome::Idle };
            let take_off = ExecuteMsg::TakeOff { token_id: worn.token_id.clone() };
            // Cannot be paused.
            let outcome = world.mars.tell_membership(who, &take_off);
            assert!(outcome.is_ok(), "{outcome:?}");
            return outcome.into();
        }
        "claim_reward" => ExecuteMsg::ClaimReward { token_ids: vec![token_id] },
        "transfer_nft" => ExecuteMsg::TransferNft { recipient: account, token_id },
        "send_nft" => return Outcome::Idle,
        "approve" => ExecuteMsg::Approve { spender: account, token_id, expires: None },
        "revoke" => ExecuteMsg::Revoke { spender: account, token_id },
        _ => ExecuteMsg::Burn { token_id },
    };
    world.mars.tell_membership(who, &msg).into()
}

fn dao_message(world: &World, name: &str, dice: &mut Dice) -> Option<CosmosMsg> {
    let contract = &world.mars.membership;
    let switch = Switch::Mint;
    let msg = match name {
        "create_drop" => {
            let price = Some(Price::Xms((1 + dice.part(100 * ONE)).into()));
            ExecuteMsg::CreateDrop { drop: Drop { price, ..world.mars.free_drop(Class::Item) } }
        }
        "update_drop" => {
            let drops = drops(world);
            let drop = dice.pick(&drops)?;
            let supply = Some(drop.details.supply - u32::from(dice.roll() % 10));
            ExecuteMsg::UpdateDrop { drop: drop.drop, supply, end: None, list: None, open: None }
        }
        "set_boosts" => {
            let [boarding_pass, captain, item] = [0; 3].map(|_| dice.roll() % 1_050);
            ExecuteMsg::SetBoosts { boosts: Boosts { boarding_pass, captain, item } }
        }
        "set_listeners" => {
            let all = [&world.mars.staking, &world.mars.incentives].map(Addr::to_string);
            let listeners = all.into_iter().take(dice.below(3)).collect();
            ExecuteMsg::SetListeners { listeners }
        }
        "pause" => ExecuteMsg::Pause { switch },
        "confirm_pause" => ExecuteMsg::ConfirmPause { switch },
        "unpause" => ExecuteMsg::Unpause { switch },
        "set_guardian" => return Some(set_guardian(world, contract, dice)),
        "update_ownership" => return Some(offer(world, contract)),
        other => unreachable!("membership is not told {other}"),
    };
    Some(message(contract, &msg, vec![]))
}
