use cosmwasm_std::{Addr, CosmosMsg, Uint128};
use mars_testing::Actor::{Attacker, Trader};
use mars_testing::{USDM_USDC, XMS_USDC, message};
use mars_types::incentives::{
    Cw20HookMsg, DayResponse, DaysResponse, ExecuteMsg, Farm, Params, Purpose, QueryMsg, Switch,
};
use mars_types::pause::PausesResponse;
use mars_types::{Bps, swap};

use super::super::action::Dice;
use super::super::world::{DAY, MILLION, ONE, Outcome, THOUSAND, USERS, World};
use super::{Driver, forge, hooks, offer, set_guardian, update_ownership, variants};

pub const DRIVER: Driver = Driver {
    contract: "incentives",
    actions: &[
        ("incentives/receive", 1),
        ("incentives/receive/deposit", 6),
        ("incentives/receive/fund", 2),
        ("incentives/minted", 1),
        ("incentives/boost", 1),
        ("incentives/set_membership", 1),
        ("incentives/withdraw", 4),
        ("incentives/harvest", 6),
        ("incentives/claim_trades", 8),
        ("incentives/set_pools", 2),
        ("incentives/recover", 1),
        ("incentives/update_params", 1),
        ("incentives/pause", 1),
        ("incentives/confirm_pause", 3),
        ("incentives/unpause", 3),
        ("incentives/set_guardian", 1),
        ("incentives/update_ownership", 1),
    ],
    // Only the swap contract can report that liquidity was provided.
    never: &["receive", "minted"],
    dao_messages: &[
        "set_membership",
        "set_pools",
        "recover",
        "update_params",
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
    let incentives = world.mars.incentives.clone();
    match name {
        "receive" => {
            let forged = forge(Attacker.addr(), dice.part(MILLION), &Cw20HookMsg::Deposit {});
            world.tell(Attacker, [message(&incentives, &ExecuteMsg::Receive(forged), vec![])])
        }
        "minted" => {
            let minted = ExecuteMsg::Minted {
                pool: XMS_USDC,
                staker: Attacker.addr().into_string(),
                lp: dice.part(MILLION).into(),
            };
            world.tell(Attacker, [message(&incentives, &minted, vec![])])
        }
        "boost" => {
            let (account, bps) = (world.user(dice).addr().into_string(), dice.roll() % 2_050);
            let who = if dice.once_in(2) { Attacker.addr() } else { world.mars.membership.clone() };
            world.tell(who, [message(&incentives, &ExecuteMsg::Boost { account, bps }, vec![])])
        }
        "receive/deposit" => deposit(world, dice),
        "receive/fund" => {
            let purpose = if dice.once_in(2) { Purpose::Trades } else { Purpose::Mining };
            let (who, amount) = (world.user(dice), dice.part(100 * THOUSAND));
            world.mars.fund_rewards(who, purpose, amount).into()
        }
        "withdraw" => {
            let (who, pool) = (world.user(dice), any_pool(dice));
            let there = world.mars.farmed(who, pool).lp.u128();
            let lp = if dice.once_in(8) { there + 1 } else { dice.part(there) };
            // Cannot be paused.
            let outcome = world.mars.withdraw_lp(who, pool, lp);
            assert!(outcome.is_ok() || lp == 0 || lp > there, "{outcome:?}");
            outcome.into()
        }
        "harvest" => {
            let who = world.user(dice);
            let listed: Vec<u32> = world.mars.farms().pools.iter().map(|farm| farm.pool).collect();
            let pools = if dice.once_in(4) { vec![any_pool(dice)] } else { listed };
            world.mars.harvest(who, &pools).into()
        }
        "claim_trades" => claim_trades(world, dice),
        "update_ownership" => update_ownership(world, &incentives, dice),
        "confirm_pause" => world.staged(|world| {
            if dice.once_in(4) {
                let pause = dao_message(world, "pause", dice);
                world.tell(world.owner_of(&incentives), pause);
            }
            let call = dao_message(world, name, dice);
            world.rule(&incentives, &[], call, dice)
        }),
        _ => {
            let call = dao_message(world, name, dice);
            let stops = matches!(name, "pause" | "unpause");
            let guardian: Vec<Addr> = world.guardian_of(&incentives).into_iter().filter(|_| stops).collect();
            world.rule(&incentives, &guardian, call, dice)
        }
    }
}

fn any_pool(dice: &mut Dice) -> u32 {
    *dice.pick(&[XMS_USDC, USDM_USDC]).unwrap()
}

/// A user's existing LP tokens, or new ones from the XMS pool.
fn deposit(world: &mut World, dice: &mut Dice) -> Outcome {
    let (who, pool) = (world.user(dice), any_pool(dice));
    if dice.once_in(3) {
        let hook = swap::Cw20HookMsg::Provide {
            pool: XMS_USDC,
            min_lp: Uint128::zero(),
            deadline: world.mars.now(),
            recipient: Some(world.mars.incentives.to_string()),
        };
        let (xms, amount) = (world.mars.xms.clone(), dice.part(world.mars.xms_of(who).min(10 * THOUSAND)));
        let call = world.mars.send_to_swap(&xms, amount, &hook);
        return world.tell(who, [call]);
    }
    let lp = dice.part(world.mars.lp_of(who, pool));
    world.mars.deposit_lp(who, pool, lp).into()
}

/// Past days with eligible fees, and occasionally today.
fn claim_trades(world: &mut World, dice: &mut Dice) -> Outcome {
    let today = u32::try_from(world.mars.now() / DAY).unwrap();
    if dice.once_in(8) {
        return world.mars.claim_trades(Trader, &[today]).into();
    }
    let days: Vec<u32> = (today - 30..today).collect();
    let start = dice.below(USERS.len());
    for who in USERS.into_iter().cycle().skip(start).take(USERS.len()) {
        let query = QueryMsg::Days { days: days.clone(), account: Some(who.addr().into_string()) };
        let open = |day: &&DayResponse| !day.claimed && !day.own_fees.is_zero();
        let answer = world.mars.ask_incentives::<DaysResponse>(&query).days;
        let open: Vec<u32> = answer.iter().filter(open).map(|day| day.day).collect();
        if !open.is_empty() {
            return world.mars.claim_trades(who, &open).into();
        }
    }
    Outcome::Idle
}

fn dao_message(world: &World, name: &str, dice: &mut Dice) -> Option<CosmosMsg> {
    let incentives = &world.mars.incentives;
    let pauses = world.mars.ask_incentives::<PausesResponse<Switch>>(&QueryMsg::Pauses {}).pauses;
    let wanted = matches!(name, "confirm_pause" | "unpause");
    let fitting: Vec<Switch> =
        pauses.iter().filter(|entry| entry.paused == wanted).map(|entry| entry.switch).collect();
    let switch = dice.pick(&fitting).copied().unwrap_or(Switch::Trades);
    let msg = match name {
        "set_pools" => {
            let farm = |pool: u32, dice: &mut Dice| Farm {
                pool,
                weight: u16::try_from(dice.between(0, 100)).unwrap(),
                min_staked: dice.part(ONE).into(),
            };
            let mut pools = vec![farm(XMS_USDC, dice), farm(USDM_USDC, dice)];
            // An unknown pool, a duplicate, or a list that omits a pool with stakes.
            match dice.below(8) {
                5 => pools.push(farm(99, dice)),
                6 => pools.push(pools[0]),
                7 => pools.truncate(1),
                _ => {}
            }
            ExecuteMsg::SetPools { pools }
        }
        "set_membership" => {
            let contract = if dice.once_in(2) { None } else { Some(world.mars.membership.to_string()) };
            ExecuteMsg::SetMembership { contract }
        }
        "recover" => {
            let purpose = if dice.once_in(2) { Purpose::Trades } else { Purpose::Mining };
            ExecuteMsg::Recover { purpose, amount: (!dice.once_in(8)).then(|| dice.part(MILLION).into()) }
        }
        "update_params" => {
            let params = Params {
                rate: dice.part(120 * THOUSAND).into(),
                pot: dice.part(20 * THOUSAND).into(),
                trade_share: Bps(dice.roll() % 8_500),
            };
            ExecuteMsg::UpdateParams { params }
        }
        "pause" => ExecuteMsg::Pause { switch },
        "confirm_pause" => ExecuteMsg::ConfirmPause { switch },
        "unpause" => ExecuteMsg::Unpause { switch },
        "set_guardian" => return Some(set_guardian(world, incentives, dice)),
        "update_ownership" => return Some(offer(world, incentives)),
        other => unreachable!("incentives are not told {other}"),
    };
    Some(message(incentives, &msg, vec![]))
}
