use cosmwasm_std::{Addr, CosmosMsg};
use mars_testing::Actor::{self, Attacker, Keeper, Minter, Owner, Trader};
use mars_testing::message;
use mars_types::vesting::{
    Cw20HookMsg, ExecuteMsg, GrantorRole, GrantorUnchecked, PlanResponse, Schedule, Start,
};

use super::super::action::Dice;
use super::super::world::{DAY, MILLION, Outcome, THOUSAND, USERS, World};
use super::{Driver, forge, hooks, offer, update_ownership, variants};

pub const DRIVER: Driver = Driver {
    contract: "vesting",
    actions: &[
        ("vesting/receive", 1),
        ("vesting/receive/open", 2),
        ("vesting/receive/fund", 2),
        ("vesting/receive/harvest", 4),
        ("vesting/assign", 4),
        ("vesting/recover", 2),
        ("vesting/recover_from", 3),
        ("vesting/begin", 1),
        ("vesting/claim", 6),
        ("vesting/delegate", 3),
        ("vesting/offer", 2),
        ("vesting/accept", 3),
        ("vesting/set_grantors", 2),
        ("vesting/update_ownership", 1),
    ],
    never: &["receive"],
    dao_messages: &["begin", "recover_from", "set_grantors", "update_ownership"],
    act,
    dao_message,
    messages: || variants::<ExecuteMsg>().chain(hooks::<Cw20HookMsg>()).collect(),
};

fn act(world: &mut World, name: &str, dice: &mut Dice) -> Outcome {
    let vesting = world.mars.vesting.clone();
    match name {
        "receive" => {
            let hooks = [
                Cw20HookMsg::Fund { name: "team".into() },
                Cw20HookMsg::Harvest { to: Attacker.addr().into() },
            ];
            let forged = forge(
                dice.pick(&[Owner, Keeper]).unwrap().addr(),
                dice.part(MILLION),
                dice.pick(&hooks).unwrap(),
            );
            world.tell(Attacker, [message(&vesting, &ExecuteMsg::Receive(forged), vec![])])
        }
        "receive/open" => {
            let who = *dice.pick(&[Owner, Owner, Minter, Attacker]).unwrap();
            let (name, amount) = (format!("plan {}", dice.below(8)), dice.part(MILLION));
            let schedule = schedule(world, dice);
            world.mars.open_plan(who, &name, amount, schedule).into()
        }
        "receive/fund" => {
            let Some(plan) = plan(world, dice) else { return Outcome::Idle };
            let amount = dice.part(100 * THOUSAND);
            let hook = Cw20HookMsg::Fund { name: plan.name };
            let outcome = world.mars.send_xms(&plan.grantor, &vesting, amount, &hook).into();
            by_grantor(world, &plan.grantor, outcome)
        }
        "receive/harvest" => {
            let (who, to) = (if dice.once_in(8) { Attacker } else { Keeper }, world.user(dice));
            let amount = dice.part(world.mars.xms_of(who).min(100 * THOUSAND));
            world.mars.harvest_to(who, to, amount).into()
        }
        "assign" => {
            let Some(plan) = plan(world, dice) else { return Outcome::Idle };
            let left = (plan.funded - plan.assigned).u128();
            let amount = if dice.once_in(8) { left + 1 } else { dice.part(left) };
            let grants = [(world.user(dice).addr(), amount)];
            let outcome = world.mars.assign(&plan.grantor, &plan.name, &grants).into();
            by_grantor(world, &plan.grantor, outcome)
        }
        "recover" => {
            let Some(plan) = plan(world, dice) else { return Outcome::Idle };
            let amount = dice.part((plan.funded - plan.assigned).u128()).into();
            let recover = ExecuteMsg::Recover { name: plan.name, amount, to: Owner.addr().into_string() };
            let outcome = world.tell(&plan.grantor, [message(&vesting, &recover, vec![])]);
            by_grantor(world, &plan.grantor, outcome)
        }
        "claim" => {
            let who = world.user(dice);
            let claimable = world.mars.vesting_account(who).claimable.u128();
            // Cannot be paused.
            world.mars.claim_vested(who).inspect_err(|_| assert_eq!(claimable, 0)).into()
        }
        "delegate" => {
            let (who, to) = (world.user(dice), world.user(dice));
            let to = (!dice.once_in(3)).then(|| to.addr().into_string());
            world.tell(who, [message(&vesting, &ExecuteMsg::Delegate { to }, vec![])])
        }
        "offer" => {
            let (who, to) = (world.user(dice), world.user(dice));
            let to = (!dice.once_in(6)).then(|| to.addr().into_string());
            world.tell(who, [message(&vesting, &ExecuteMsg::Offer { to }, vec![])])
        }
        "accept" => {
            let offers = USERS.into_iter().filter_map(|from: Actor| {
                let to: Addr = world.mars.vesting_account(from).offered_to?;
                Some((from, to))
            });
            let offers: Vec<(Actor, Addr)> = offers.collect();
            let (from, to) = dice.pick(&offers).cloned().unwrap_or((Trader, Attacker.addr()));
            let accept = ExecuteMsg::Accept { from: from.addr().into_string() };
            world.tell(&to, [message(&vesting, &accept, vec![])])
        }
        "update_ownership" => update_ownership(world, &vesting, dice),
        _ => {
            let call = dao_message(world, name, dice);
            let genesis = Some(world.mars.genesis.clone()).filter(|_| name == "begin");
            world.rule(&vesting, genesis.as_slice(), call, dice)
        }
    }
}

fn plan(world: &World, dice: &mut Dice) -> Option<PlanResponse> {
    // Only a contract can use its own plans.
    let mut plans = world.mars.plans();
    plans.retain(|plan| [Owner.addr(), Minter.addr()].contains(&plan.grantor));
    dice.pick(&plans).cloned()
}

fn is_grantor(world: &World, account: &Addr) -> bool {
    world.mars.vesting_config().grantors.iter().any(|grantor| grantor.address == *account)
}

/// A removed grantor has no rights left.
fn by_grantor(world: &World, grantor: &Addr, outcome: Outcome) -> Outcome {
    assert!(is_grantor(world, grantor) || !matches!(outcome, Outcome::Done), "{grantor} was removed");
    outcome
}

fn schedule(world: &World, dice: &mut Dice) -> Schedule {
    let now = world.mars.now();
    let start = match dice.below(4) {
        0 | 1 => Start::At(now),
        2 => Start::AtLaunch,
        _ => Start::At(now - dice.between(0, 30) * DAY),
    };
    match dice.below(3) {
        0 => Schedule { start, period: 1, count: dice.between(6, 60) * DAY },
        1 => Schedule { start, period: DAY, count: dice.between(6, 60) },
        _ => Schedule { start, period: 30 * DAY, count: dice.between(1, 36) },
    }
}

fn dao_message(world: &World, name: &str, dice: &mut Dice) -> Option<CosmosMsg> {
    let vesting = &world.mars.vesting;
    let msg = match name {
        "begin" => ExecuteMsg::Begin {},
        "recover_from" => {
            let PlanResponse { grantor, name, funded, assigned, .. } = plan(world, dice)?;
            let (amount, to) = (dice.part((funded - assigned).u128()).into(), world.dao.to_string());
            ExecuteMsg::RecoverFrom { grantor: grantor.into(), name, amount, to }
        }
        "set_grantors" => {
            let address = dice.pick(&[Owner, Minter]).unwrap().addr().into_string();
            // Usually the change that is possible.
            if is_grantor(world, &Addr::unchecked(&address)) != dice.once_in(6) {
                ExecuteMsg::SetGrantors { add: vec![], remove: vec![address] }
            } else {
                let add = vec![GrantorUnchecked { address, role: GrantorRole::Plans }];
                ExecuteMsg::SetGrantors { add, remove: vec![] }
            }
        }
        "update_ownership" => return Some(offer(world, vesting)),
        other => unreachable!("vesting is not told {other}"),
    };
    Some(message(vesting, &msg, vec![]))
}
