//! The bond, and a delegator of the treasury in another DAO.

use cosmwasm_std::{Addr, CosmosMsg, Uint128};
use mars_testing::Token::{Defi, Xms};
use mars_testing::{Mars, message};
use mars_types::delegator::{ChainVote, ExecuteMsg};
use mars_types::{token, treasury};

use super::super::action::Dice;
use super::super::world::{Outcome, World};
use super::{Driver, update_ownership, variants};

const VALIDATORS: [&str; 2] = ["marsvaloper1first", "marsvaloper1second"];

pub const DRIVER: Driver = Driver {
    contract: "delegator",
    actions: &[
        ("delegator/stake", 8),
        ("delegator/redelegate", 3),
        ("delegator/unstake", 5),
        ("delegator/decide", 2),
        ("delegator/vote", 2),
        ("delegator/propose", 2),
        ("delegator/propose_chain", 2),
        ("delegator/claim", 4),
        ("delegator/give_back", 5),
        ("delegator/release", 2),
        ("delegator/update_ownership", 1),
        ("delegator/chain/slash", 2),
        ("delegator/chain/unbond", 2),
    ],
    never: &[],
    dao_messages: &[],
    act,
    dao_message: |_, _, _| None,
    messages: || variants::<ExecuteMsg>().chain(["chain/slash", "chain/unbond"].map(String::from)).collect(),
};

/// No message pays anyone but home: what home and the delegator have together changes only by a slash.
fn act(world: &mut World, name: &str, dice: &mut Dice) -> Outcome {
    let delegator = dice.pick(&world.delegators).unwrap().clone();
    let before = owned(&world.mars, &delegator);
    let outcome = send(world, &delegator, name, dice);
    assert!(owned(&world.mars, &delegator) == before || name == "chain/slash");
    outcome
}

fn owned(mars: &Mars, delegator: &Addr) -> u128 {
    let at_home = if *delegator == mars.delegator { mars.xms_of(&mars.governance) } else { mars.held(Defi) };
    let holdings = mars.holdings(delegator);
    at_home + (holdings.staked + holdings.returning).u128()
}

fn send(world: &mut World, delegator: &Addr, name: &str, dice: &mut Dice) -> Outcome {
    let is_bond = *delegator == world.mars.delegator;
    let [from, to] = [(); 2].map(|()| dice.pick(&VALIDATORS).unwrap().to_string());
    let holdings = world.mars.holdings(delegator);
    let with_validator =
        holdings.delegations.iter().find(|entry| entry.validator == from).map(|entry| entry.amount);
    let amount = Uint128::new(dice.part(with_validator.unwrap_or(holdings.staked).u128()));
    let (validator, proposal) = (is_bond.then(|| from.clone()), dice.between(1, 3));
    let (title, description) = ("Title".into(), "Text".into());
    let call = |msg| message(delegator, &msg, vec![]);
    let of_owner = match name {
        "stake" | "release" | "propose_chain" => {
            let (amount, fund) = fund(&world.mars, delegator, dice);
            let msg = match name {
                "stake" => ExecuteMsg::Stake { amount, validator },
                "release" => ExecuteMsg::Release { amount },
                _ => ExecuteMsg::ProposeChain {
                    title,
                    description,
                    messages: vec![],
                    deposit: amount,
                    expedited: false,
                },
            };
            return world.tell(world.dao.clone(), [fund, call(msg)]);
        }
        "unstake" if !is_bond && world.mars.recovery().running.is_some() => {
            return world
                .tell(world.user(dice), [call(ExecuteMsg::Unstake { amount: holdings.staked, validator })]);
        }
        "unstake" => ExecuteMsg::Unstake { amount, validator },
        "redelegate" => ExecuteMsg::Redelegate { amount, from, to },
        "decide" => ExecuteMsg::Decide {
            proposal,
            option: *dice.pick(&[ChainVote::Yes, ChainVote::NoWithVeto]).unwrap(),
        },
        "propose" => ExecuteMsg::Propose { title, description, messages: vec![] },
        "vote" => return world.tell(world.user(dice), [call(ExecuteMsg::Vote { proposal })]),
        "claim" => return world.tell(world.user(dice), [call(ExecuteMsg::Claim {})]),
        "give_back" => return world.tell(world.user(dice), [call(ExecuteMsg::GiveBack { asset: None })]),
        "update_ownership" => return update_ownership(world, delegator, dice),
        "chain/slash" if with_validator.is_some() => {
            world.mars.slash(&from, amount.u128().div_ceil(20));
            return Outcome::Done;
        }
        "chain/unbond" if is_bond => {
            world.mars.finish_unbonding(delegator);
            return Outcome::Done;
        }
        "chain/slash" | "chain/unbond" => return Outcome::Idle,
        other => unreachable!("not a message of a delegator: {other}"),
    };
    world.rule(delegator, &[], Some(call(of_owner)), dice)
}

/// The DAO's message that moves assets from home into the delegator.
fn fund(mars: &Mars, delegator: &Addr, dice: &mut Dice) -> (Uint128, CosmosMsg) {
    let recipient = delegator.to_string();
    if *delegator == mars.delegator {
        let amount = dice.part(mars.balance(&mars.governance, Xms) / 4).into();
        return (amount, message(&mars.xms, &token::ExecuteMsg::Transfer { recipient, amount }, vec![]));
    }
    let (asset, amount) = (mars.unchecked(Defi), dice.part(mars.held(Defi) / 4).into());
    (amount, message(&mars.treasury, &treasury::ExecuteMsg::Spend { asset, amount, recipient }, vec![]))
}
