//! Genesis and the sale. The founder runs both: they are over before the DAO decides on anything.

use cosmwasm_std::{Addr, CosmosMsg};
use mars_testing::Actor::{Attacker, Keeper, Owner, Trader};
use mars_testing::Token::Usdc;
use mars_testing::message;
use mars_types::staking::Emission;
use mars_types::{genesis, sale, staking, treasury};

use super::super::action::Dice;
use super::super::world::{DAY, MILLION, Outcome, THOUSAND, World};
use super::{Driver, forge, hooks, market, set_guardian, update_ownership, variants};

pub const GENESIS: Driver = Driver {
    contract: "genesis",
    actions: &[
        ("genesis/receive", 1),
        ("genesis/receive/fund", 16),
        ("genesis/receive/deposit", 1),
        ("genesis/deposit", 12),
        ("genesis/launch", 20),
        ("genesis/claim", 12),
        ("genesis/recover", 3),
        ("genesis/cancel", 1),
        ("genesis/reschedule", 2),
        ("genesis/set_guardian", 1),
        ("genesis/update_ownership", 1),
    ],
    // The deposit asset is a bank coin.
    never: &["receive", "receive/deposit"],
    dao_messages: &[],
    act: on_genesis,
    dao_message: |_, _, _| None::<CosmosMsg>,
    messages: || variants::<genesis::ExecuteMsg>().chain(hooks::<genesis::Cw20HookMsg>()).collect(),
};

pub const SALE: Driver = Driver {
    contract: "sale",
    actions: &[
        ("sale/receive", 1),
        ("sale/receive/fund", 16),
        ("sale/receive/buy", 1),
        ("sale/buy", 12),
        ("sale/finish", 8),
        ("sale/claim", 10),
        ("sale/fund_stakers", 8),
        ("sale/collect", 4),
        ("sale/recover", 3),
        ("sale/cancel", 1),
        ("sale/reschedule", 2),
        ("sale/set_guardian", 1),
        ("sale/update_ownership", 1),
    ],
    never: &["receive", "receive/buy"],
    dao_messages: &[],
    act: on_sale,
    dao_message: |_, _, _| None::<CosmosMsg>,
    messages: || variants::<sale::ExecuteMsg>().chain(hooks::<sale::Cw20HookMsg>()).collect(),
};

fn on_genesis(world: &mut World, name: &str, dice: &mut Dice) -> Outcome {
    let genesis = world.mars.genesis.clone();
    let config: genesis::ConfigResponse = world.mars.ask_genesis(&genesis::QueryMsg::Config {});
    match name {
        "deposit" => {
            // Usually enough to reach the launch minimum on its own.
            let min = if dice.once_in(4) { 0 } else { MILLION };
            let (who, amount) = (world.user(dice), dice.part(10 * MILLION).max(min));
            world.mars.deposit_genesis(who, Usdc, amount).into()
        }
        "launch" => {
            // Only possible within three days after the end, which few scenarios would meet by chance.
            let event = world.mars.genesis_event();
            if !event.deposits.is_zero() && event.end > world.mars.now() && !dice.once_in(4) {
                market::pass(world, event.end - world.mars.now(), dice);
                world.check_changes("market/event");
            }
            world.mars.launch(Keeper).into()
        }
        "claim" => {
            use genesis::Part::{Bonus, Refund, Usdm};
            let part = [None, None, Some(Usdm), Some(Refund), Some(Bonus)][dice.below(5)];
            let who = world.user(dice);
            world.mars.claim_genesis(who, part).into()
        }
        "receive/deposit" => {
            let amount = dice.part(MILLION);
            world.mars.send_xms(Trader, &genesis, amount, &genesis::Cw20HookMsg::Deposit {}).into()
        }
        _ => on_both(world, &genesis, config.terms.bonus.u128(), name, dice),
    }
}

fn on_sale(world: &mut World, name: &str, dice: &mut Dice) -> Outcome {
    let sale = world.mars.sale.clone();
    let config: sale::ConfigResponse = world.mars.ask_sale(&sale::QueryMsg::Config {});
    match name {
        "buy" => {
            let (who, amount) = (world.user(dice), dice.part(250 * THOUSAND));
            world.mars.buy(who, amount).into()
        }
        "finish" => {
            let (is_paused, finished) = (is_paused(world, &config), world.mars.finish_sale(Keeper));
            assert!(!is_paused || finished.is_err(), "the sale has finished for a paused coin");
            finished.into()
        }
        "cancel"
            if is_paused(world, &config) && world.mars.now() >= world.mars.sale_event().end + 3 * DAY =>
        {
            world.tell(Attacker, [message(&sale, &sale::ExecuteMsg::Cancel {}, vec![])])
        }
        "claim" => {
            let part = [None, Some(sale::Part::Refund), Some(sale::Part::Xms)][dice.below(3)];
            let who = world.user(dice);
            world.mars.claim_sale(who, part).into()
        }
        "receive/buy" => {
            let amount = dice.part(MILLION);
            world.mars.send_xms(Trader, &sale, amount, &sale::Cw20HookMsg::Buy {}).into()
        }
        "fund_stakers" => fund_stakers(world, &sale, dice),
        "collect" => world.staged(|world| {
            // There are proceeds only if somebody has bought, and the sale has finished.
            if world.mars.buy(Trader, THOUSAND).is_ok() {
                world.mars.advance(config.terms.duration);
                world.feed();
            }
            drop(world.mars.finish_sale(Keeper));
            world.tell(Keeper, [message(&sale, &sale::ExecuteMsg::Collect {}, vec![])])
        }),
        _ => on_both(world, &sale, config.terms.supply.u128(), name, dice),
    }
}

/// Whether the treasury has paused the sale's coin.
fn is_paused(world: &World, config: &sale::ConfigResponse) -> bool {
    let switch = treasury::Switch::Asset(config.terms.asset.clone());
    world.mars.pauses().pauses.iter().any(|entry| entry.paused && entry.switch == switch)
}

/// The staking owner usually plans an emission of exactly the stakers' share.
fn fund_stakers(world: &mut World, sale: &Addr, dice: &mut Dice) -> Outcome {
    let fund = message(sale, &sale::ExecuteMsg::FundStakers {}, vec![]);
    let Some(outcome) = world.mars.sale_event().outcome else { return world.tell(Trader, [fund]) };
    let emission = Some(Emission { total: outcome.bonus, duration: dice.between(1, 30) * DAY });
    let plan = staking::ExecuteMsg::PlanEmission { emission };
    let staking = world.mars.staking.clone();
    let owner = world.owner_of(&staking);
    let plans = (!dice.once_in(4)).then(|| message(&staking, &plan, vec![]));
    world.tell(owner, plans.into_iter().chain([fund]))
}

/// Messages that have the same wire format in genesis and the sale.
fn on_both(world: &mut World, contract: &Addr, xms: u128, name: &str, dice: &mut Dice) -> Outcome {
    let tell = |msg: sale::ExecuteMsg| Some(message(contract, &msg, vec![]));
    let fund = sale::Cw20HookMsg::Fund {};
    match name {
        "receive" => {
            let forged = forge(Attacker.addr(), xms, &fund);
            world.tell(Attacker, tell(sale::ExecuteMsg::Receive(forged)))
        }
        "receive/fund" => {
            let amount = xms + u128::from(dice.once_in(8));
            world.mars.send_xms(Owner, contract, amount, &fund).into()
        }
        "recover" => world.tell(Keeper, tell(sale::ExecuteMsg::Recover {})),
        "cancel" => {
            let guardian = world.guardian_of(contract);
            world.rule(contract, guardian.as_slice(), tell(sale::ExecuteMsg::Cancel {}), dice)
        }
        "reschedule" => {
            let start = world.mars.now() + dice.between(0, 2) * DAY;
            world.rule(contract, &[], tell(sale::ExecuteMsg::Reschedule { start }), dice)
        }
        "set_guardian" => {
            let call = Some(set_guardian(world, contract, dice));
            world.rule(contract, &[], call, dice)
        }
        "update_ownership" => update_ownership(world, contract, dice),
        other => unreachable!("{contract} is not told {other}"),
    }
}
