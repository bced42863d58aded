use cosmwasm_std::{Addr, CosmosMsg};
use mars_testing::Actor::{Attacker, Keeper};
use mars_testing::message;
use mars_types::airdrop::{Cw20HookMsg, ExecuteMsg, QueryMsg};
use mars_types::pause::PausesResponse;
use mars_types::vesting::Schedule;

use super::super::action::Dice;
use super::super::world::{DAY, MILLION, Outcome, THOUSAND, World};
use super::{Driver, forge, hooks, offer, set_guardian, update_ownership, variants};

pub const DRIVER: Driver = Driver {
    contract: "airdrop",
    actions: &[
        ("airdrop/receive", 1),
        ("airdrop/receive/open", 3),
        ("airdrop/receive/fund", 2),
        ("airdrop/claim", 8),
        ("airdrop/cancel", 1),
        ("airdrop/claim_for", 3),
        ("airdrop/sweep", 4),
        ("airdrop/pause", 2),
        ("airdrop/confirm_pause", 3),
        ("airdrop/unpause", 2),
        ("airdrop/set_guardian", 1),
        ("airdrop/update_ownership", 1),
    ],
    never: &["receive"],
    dao_messages: &["cancel", "pause", "confirm_pause", "unpause", "set_guardian", "update_ownership"],
    act,
    dao_message,
    messages: || variants::<ExecuteMsg>().chain(hooks::<Cw20HookMsg>()).collect(),
};

fn act(world: &mut World, name: &str, dice: &mut Dice) -> Outcome {
    let airdrop = world.mars.airdrop.clone();
    match name {
        "receive" => {
            let forged = forge(world.owner_of(&airdrop), dice.part(MILLION), &open(world, dice));
            world.tell(Attacker, [message(&airdrop, &ExecuteMsg::Receive(forged), vec![])])
        }
        "receive/open" => {
            let who = if dice.once_in(8) { Attacker.addr() } else { world.owner_of(&airdrop) };
            let hook = open(world, dice);
            let amount = world.drops[0].sum() - u128::from(dice.once_in(4)) * 2_000_000_000;
            world.mars.send_xms(&who, &airdrop, amount, &hook).into()
        }
        "receive/fund" => {
            let owner = world.owner_of(&airdrop);
            let who = if dice.once_in(8) { Attacker.addr() } else { owner.clone() };
            let hook = Cw20HookMsg::Fund { label: label(world, name, dice) };
            let funded = world.mars.send_xms(&who, &airdrop, dice.part(2 * THOUSAND), &hook);
            assert!(funded.is_err() || who == owner);
            funded.into()
        }
        "claim" => {
            let list = dice.pick(&world.drops).unwrap();
            let place = dice.below(list.entries.len());
            let (account, claim) = (list.entries[place].0.clone(), list.claim(place));
            let who = if dice.once_in(8) { Keeper.addr() } else { account };
            world.mars.claim_drop_as(who, &claim).into()
        }
        "claim_for" => {
            let list = dice.pick(&world.drops).unwrap();
            let claim = list.claim_for(dice.below(list.entries.len()));
            world.mars.tell_airdrop(Keeper, &claim).into()
        }
        "sweep" => {
            let label = label(world, name, dice);
            world.tell(Keeper, [message(&airdrop, &ExecuteMsg::Sweep { label }, vec![])])
        }
        "update_ownership" => update_ownership(world, &airdrop, dice),
        _ => {
            let call = dao_message(world, name, dice);
            let stops = matches!(name, "pause" | "unpause");
            let guardian: Vec<Addr> = world.guardian_of(&airdrop).into_iter().filter(|_| stops).collect();
            world.rule(&airdrop, &guardian, call, dice)
        }
    }
}

/// A campaign that the message works for, or else any list.
fn label(world: &World, name: &str, dice: &mut Dice) -> String {
    let query = QueryMsg::Pauses { start_after: None, limit: None };
    let pauses = world.mars.ask_airdrop::<PausesResponse<String>>(&query).pauses;
    let paused = |label: &String| pauses.iter().any(|entry| entry.paused && entry.switch == *label);
    let mut campaigns = world.mars.campaigns();
    campaigns.retain(|campaign| match name {
        "sweep" => campaign.end <= world.mars.now() && !campaign.left.is_zero(),
        "confirm_pause" | "unpause" => paused(&campaign.label),
        _ => true,
    });
    match dice.pick(&campaigns) {
        Some(campaign) => campaign.label.clone(),
        None => dice.pick(&world.drops).unwrap().label.clone(),
    }
}

fn open(world: &World, dice: &mut Dice) -> Cw20HookMsg {
    let list = dice.pick(&world.drops).unwrap();
    let now = world.mars.now();
    Cw20HookMsg::Open {
        label: list.label.clone(),
        root: list.root(),
        leaves: list.leaves(),
        start: None,
        end: Some(now + dice.between(13, 30) * DAY),
        schedule: dice.once_in(2).then(|| Schedule::linear(now, 30 * DAY)),
    }
}

fn dao_message(world: &World, name: &str, dice: &mut Dice) -> Option<CosmosMsg> {
    let airdrop = &world.mars.airdrop;
    let msg = match name {
        "cancel" => ExecuteMsg::Cancel { label: label(world, name, dice) },
        "pause" => ExecuteMsg::Pause { label: label(world, name, dice) },
        "confirm_pause" => ExecuteMsg::ConfirmPause { label: label(world, name, dice) },
        "unpause" => ExecuteMsg::Unpause { label: label(world, name, dice) },
        "set_guardian" => return Some(set_guardian(world, airdrop, dice)),
        "update_ownership" => return Some(offer(world, airdrop)),
        other => unreachable!("airdrop is not told {other}"),
    };
    Some(message(airdrop, &msg, vec![]))
}
