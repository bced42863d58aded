//! Proposals, with real votes and periods: the notice that holders get (G2), and the stakers' say (G9).

use cosmwasm_std::{Addr, CosmosMsg, WasmMsg};
use mars_testing::Actor::{self, Attacker, Minter, Stranger, Trader};
use mars_testing::Token::{Btc, Usdc};
use mars_testing::{Bill, Mars, USDM_USDC, XMS_USDC};
use mars_types::governance::Choice::{Abstain, Against, For};
use mars_types::governance::Status;
use mars_types::{AssetAmount, Bps, vesting};
use serde_json::{Value, json};

use super::deployment::VALIDATOR;
use super::feeders;
use super::guardian::{self, Switch};
use super::law::{Law, Party};
use super::world::World;
use crate::simulation::action::Dice;
use crate::simulation::{DAY, Outcome};
use crate::{MILLION, THOUSAND};

/// Every scenario begins with this quorum for light proposals, so that a small majority can try them.
pub const LOW_QUORUM: Bps = Bps(250);
/// The initial stakes: two equal ones that each reach that quorum, and the majority.
pub const STAKERS: [(Actor, u128); 3] =
    [(Attacker, 30 * MILLION), (Trader, 30 * MILLION), (MAJORITY, 110 * MILLION)];
pub const MAJORITY: Actor = Minter;
/// Has only vesting XMS.
pub const TEAM: Actor = Stranger;

/// What a message can do to holders, whatever the DAO's contract makes of it.
#[derive(Clone, Copy, PartialEq)]
enum Effect {
    Light,
    /// A pause, which may stop the XMS of an exit or freeze a price.
    Pause {
        is_heavy: bool,
    },
    /// Heavy, but it cannot lower what an exit pays.
    Heavy,
    /// It can lower what an exit pays, so this law applies.
    Harmful(Law),
}

/// A queued proposal.
#[derive(Clone)]
pub struct Passed {
    id: u64,
    at: u64,
    effect: Effect,
}

fn any_message(mars: &Mars, dice: &mut Dice) -> (Effect, CosmosMsg) {
    let call = |contract: &Addr, msg: Value| mars.call(contract, &msg);
    let (treasury, thief, btc) = (&mars.treasury, Attacker.addr(), mars.asset(Btc));
    let (harmful, takes_chain) = (Effect::Harmful(Law::SEVEN_DAYS), Effect::Harmful(Law::BOND_WAITS));
    let (kind, switch) = (dice.below(25), dice.choose(&Switch::ALL));
    match kind {
        0 => (Effect::Pause { is_heavy: false }, switch.message(mars, "pause")),
        1 => (Effect::Light, guardian::lowest_limits(mars)),
        2 => (
            Effect::Light,
            call(&mars.swap, json!({"set_fee": {"pool": XMS_USDC, "fee": {"total": 100, "protocol": 0}}})),
        ),
        3 => (Effect::Pause { is_heavy: true }, switch.message(mars, "confirm_pause")),
        4 => (Effect::Heavy, call(treasury, json!({"declare_recovery": {}}))),
        5 => (
            harmful,
            call(
                &mars.governance,
                json!({"patch_params": {"contract": treasury, "params": {"exit_fee": 200}}}),
            ),
        ),
        6 => (
            harmful,
            call(treasury, json!({"update_asset": {"asset": btc, "cap": "100000000000", "listed": true}})),
        ),
        7 => (harmful, Switch::Asset(Btc).message(mars, "unpause")),
        8 => (harmful, Switch::Price(Usdc).message(mars, "unpause")),
        9 => (
            harmful,
            call(treasury, json!({"withdraw_reserve": {"amount": "9000000000000", "recipient": thief}})),
        ),
        10 => {
            (harmful, call(treasury, json!({"spend": {"asset": btc, "amount": "1000", "recipient": thief}})))
        }
        11 => (
            harmful,
            call(
                &mars.oracle,
                json!({"set_source": {"asset": btc, "source": {"feeders": {
                    "feeders": (0..feeders::FEEDERS).map(|feeder| Actor::Feeder(feeder).addr()).collect::<Vec<_>>(),
                    "rules": {"max_age": 120, "deviation": 1_000, "min_fresh": 3},
                }}}}),
            ),
        ),
        12 => (harmful, WasmMsg::UpdateAdmin { contract_addr: treasury.into(), admin: thief.into() }.into()),
        13 => {
            (harmful, call(&mars.governance, json!({"update_contracts": {"add": [], "remove": [treasury]}})))
        }
        14 => (
            takes_chain,
            call(
                &mars.delegator,
                json!({"redelegate": {"amount": "1000000", "from": VALIDATOR, "to": "thief"}}),
            ),
        ),
        15 => (
            takes_chain,
            call(&mars.delegator, json!({"unstake": {"amount": "1000000", "validator": VALIDATOR}})),
        ),
        16 => {
            let new_code_id = mars.app.contract_data(treasury).unwrap().code_id;
            (
                harmful,
                WasmMsg::Migrate { contract_addr: treasury.into(), new_code_id, msg: b"{}".into() }.into(),
            )
        }
        17 => (harmful, call(treasury, json!({"pay_fees": {"asset": mars.asset(Usdc), "recipient": thief}}))),
        18 => {
            let position =
                json!({"swap": mars.swap, "pool": USDM_USDC, "kind": "usdm", "cap": "1000000000000"});
            (harmful, call(treasury, json!({"register_position": position})))
        }
        19 => (Effect::Light, call(treasury, json!({"record_non_circulating": {"contract": mars.vesting}}))),
        20 => {
            let ramp = json!({"pool": USDM_USDC, "target": 50, "end": mars.now() + 30 * DAY});
            (Effect::Heavy, call(&mars.swap, json!({"ramp_amplification": ramp})))
        }
        21 => (
            Effect::Heavy,
            call(&mars.swap, json!({"set_share_limits": {"pool": USDM_USDC, "limits": [9_000, 9_000]}})),
        ),
        22 => (Effect::Light, Switch::Swap(XMS_USDC).message(mars, "unpause")),
        23 => {
            let limits = json!({"per_day": "1000000000000000", "per_usdm": "0"});
            (harmful, call(treasury, json!({"set_reserve_limits": limits})))
        }
        _ => (Effect::Light, call(treasury, json!({"poke": {}}))),
    }
}

/// A proposal from its submission to its queueing. An honest majority opposes harm, but overlooks light proposals.
pub fn vote(world: &mut World, dice: &mut Dice) -> Outcome {
    let (effect, message) = any_message(&world.mars, dice);
    world.note(format_args!("  {message:?}"));
    let mut messages = vec![message];
    if dice.once_in(3) {
        // A harmless message must not disguise another.
        messages.insert(0, world.mars.call(&world.mars.treasury, &json!({"poke": {}})));
    }
    // Votes count as of the block before the proposal.
    feeders::elapse(world, 5);
    let stakes = STAKERS.map(|(staker, _)| (staker, world.mars.staker(staker).stake.u128()));
    let id = match world.mars.propose(Attacker, Bill::of(messages)) {
        Ok(id) => id,
        Err(refusal) => return Outcome::Refused(refusal),
    };
    let proposal = world.mars.proposal(id);
    feeders::elapse(world, proposal.starts - world.mars.now());
    // The team has no votes while it delegates them.
    drop(world.mars.vote(TEAM, id, For));
    let (mut staked_for, mut staked_against) = (0, 0);
    let choices = [(); 3].map(|()| dice.choose(&[For, Against, Abstain, For]));
    if dice.once_in(3) {
        move_stake(world, dice);
        feeders::elapse(world, 5);
    }
    for ((staker, stake), choice) in stakes.into_iter().zip(choices) {
        let choice = match (staker, effect) {
            (MAJORITY, _) if world.scene.has_hostile_majority => For,
            (MAJORITY, Effect::Harmful(_)) if proposal.heavy => Against,
            (MAJORITY, _) => Abstain,
            _ => choice,
        };
        world.mars.vote(staker, id, choice).unwrap();
        staked_for += if choice == For { stake } else { 0 };
        staked_against += if choice == Against { stake } else { 0 };
    }
    feeders::wait_until(world, proposal.ends);
    let (status, outcome) = (world.mars.status(id), Outcome::from(world.mars.queue(id)));
    let is_heavy = !matches!(effect, Effect::Light | Effect::Pause { is_heavy: false });
    if staked_for <= staked_against {
        let facts = format_args!("{status:?} with {staked_for} staked for and {staked_against} against");
        let law = if is_heavy { Law::STAKERS_REFUSE } else { Law::ONE_MAJORITY };
        world.check(law, status == Status::Defeated && !outcome.is_done(), facts);
    }
    if outcome.is_done() {
        world.scene.passed.push(Passed { id, at: proposal.ends, effect });
    }
    outcome
}

pub fn set_quorum(mars: &mut Mars, quorum: Bps) {
    let dao = mars.governance.clone();
    let patch = json!({"patch_params": {"contract": dao, "params": {"quorum": quorum}}});
    mars.transact(&dao, vec![mars.call(&dao, &patch)]).unwrap();
}

/// The DAO returns to the quorum of the deployment file, or lowers it again.
pub fn change_quorum(world: &mut World, _: &mut Dice) -> Outcome {
    world.scene.has_full_quorum ^= true;
    set_quorum(&mut world.mars, if world.scene.has_full_quorum { world.quorum } else { LOW_QUORUM });
    Outcome::Done
}

/// Passes a proposal with the votes of one staker, and queues it.
pub fn pass(world: &mut World, staker: Actor, messages: Vec<CosmosMsg>) -> Result<u64, Outcome> {
    let id = world.mars.propose(staker, Bill::of(messages)).map_err(Outcome::Refused)?;
    let proposal = world.mars.proposal(id);
    feeders::elapse(world, proposal.starts - world.mars.now());
    world.mars.vote(staker, id, For).unwrap();
    feeders::elapse(world, proposal.ends - world.mars.now());
    world.mars.queue(id).map_err(Outcome::Refused)?;
    Ok(id)
}

/// Tries a queued proposal at once, or as soon as the DAO's contract says that it is ready.
pub fn execute(world: &mut World, dice: &mut Dice) -> Outcome {
    let Some(Passed { id, at, effect }) = world.scene.passed.last().cloned() else { return Outcome::Idle };
    if !dice.once_in(4) {
        world.scene.passed.pop();
        feeders::wait_until(world, world.mars.proposal(id).eta.unwrap_or_default());
    }
    let (before, waited) = (exit_quote(&world.mars), world.mars.now() - at);
    let paused: Vec<Switch> =
        Switch::ALL.into_iter().filter(|switch| switch.is_paused(&world.mars)).collect();
    if let Err(refusal) = world.mars.execute(id) {
        return Outcome::Refused(refusal);
    }
    // The guardian accepts it if the DAO lifts a pause.
    world.scene.held.retain(|(switch, _)| !paused.contains(switch) || switch.is_paused(&world.mars));
    if waited < 7 * DAY && !matches!(effect, Effect::Pause { .. }) {
        let after = exit_quote(&world.mars);
        let holds = before
            .iter()
            .all(|old| after.iter().any(|new| new.asset == old.asset && new.amount >= old.amount));
        world.check(Law::QUICK_IS_HARMLESS, holds, format_args!("an exit went from {before:?} to {after:?}"));
    }
    if let Effect::Harmful(law) = effect {
        world.check(law, waited >= 7 * DAY, format_args!("proposal {id} ran {waited} s after it passed"));
        world.scene.dishonest.push(Party::Dao);
    }
    feeders::observe(world, 0);
    Outcome::Done
}

fn exit_quote(mars: &Mars) -> Vec<AssetAmount> {
    mars.simulate_basket(None, Some(THOUSAND), mars.any_basket())
        .receipt
        .map_or(vec![], |receipt| receipt.paid)
}

/// One of the two smaller stakers unstakes some XMS, or stakes it again.
pub fn move_stake(world: &mut World, dice: &mut Dice) -> Outcome {
    let (staker, amount) = (dice.choose(&[Attacker, Trader]), dice.choose(&[1, 5 * MILLION]));
    if dice.once_in(2) || world.mars.staker(staker).stake.u128() < 15 * MILLION {
        world.mars.rebond(staker, amount).into()
    } else {
        world.mars.unstake(staker, amount).into()
    }
}

/// Vesting XMS must not count as staked when a staker votes with it.
pub fn delegate(world: &mut World, dice: &mut Dice) -> Outcome {
    let to = dice.choose(&[Some(Attacker), None]).map(|staker| staker.addr().into_string());
    world.mars.tell_vesting(TEAM, &vesting::ExecuteMsg::Delegate { to }).into()
}
