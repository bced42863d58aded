use cosmwasm_std::{Addr, Coin, CosmosMsg, Uint128};
use mars_testing::Actor::{self, Attacker, Keeper};
use mars_testing::Token::{self, Btc, Busd, Eth, Usdc};
use mars_testing::message;
use mars_types::Bps;
use mars_types::fixed_income::{
    AccountResponse, Cw20HookMsg, ExecuteMsg, FORECLOSE_AFTER, ForeclosedResponse, LoanResponse, Params,
    QueryMsg, Switch,
};
use mars_types::pause::PausesResponse;

use super::super::action::Dice;
use super::super::loans;
use super::super::world::{DAY, MILLION, ONE, Outcome, THOUSAND, USERS, World};
use super::{Driver, forge, hooks, offer, set_guardian, update_ownership, variants};

pub const DRIVER: Driver = Driver {
    contract: "fixed_income",
    actions: &[
        ("fixed_income/receive", 1),
        ("fixed_income/receive/lend", 4),
        ("fixed_income/receive/provide_up_to", 5),
        ("fixed_income/receive/repay", 4),
        ("fixed_income/receive/liquidate", 5),
        ("fixed_income/receive/fund", 2),
        ("fixed_income/receive/borrow", 2),
        ("fixed_income/borrow", 6),
        ("fixed_income/take", 4),
        ("fixed_income/roll", 5),
        ("fixed_income/sell", 4),
        ("fixed_income/withdraw", 4),
        ("fixed_income/transfer", 3),
        ("fixed_income/claim", 4),
        ("fixed_income/auction", 2),
        ("fixed_income/foreclose", 4),
        ("fixed_income/claim_collateral", 5),
        ("fixed_income/collect", 2),
        ("fixed_income/cover", 4),
        ("fixed_income/set_reserve_floor", 1),
        ("fixed_income/list_collateral", 2),
        ("fixed_income/update_collateral", 2),
        ("fixed_income/update_params", 1),
        ("fixed_income/lower_cap", 1),
        ("fixed_income/pause", 2),
        ("fixed_income/confirm_pause", 3),
        ("fixed_income/unpause", 3),
        ("fixed_income/set_guardian", 1),
        ("fixed_income/update_ownership", 1),
    ],
    never: &["receive"],
    dao_messages: &[
        "update_collateral",
        "update_params",
        "lower_cap",
        "set_reserve_floor",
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
    let contract = world.mars.fixed_income.clone();
    match name {
        "receive" => {
            let forged = forge(Attacker.addr(), dice.part(MILLION), &Cw20HookMsg::Fund { date: None });
            world.tell(Attacker, [message(&contract, &ExecuteMsg::Receive(forged), vec![])])
        }
        "receive/lend" => {
            let Some((who, usdm)) = lender(world, dice) else { return Outcome::Idle };
            let Some(date) = date(world, dice) else { return Outcome::Idle };
            let notes = dice.part(world.mars.date(date).notes.u128().min(usdm - 1));
            world.mars.lend(who, date, notes).into()
        }
        "receive/provide_up_to" => {
            let Some((who, usdm)) = lender(world, dice) else { return Outcome::Idle };
            let dates = world.mars.dates();
            let open = dates.dates.iter().filter(|date| date.closed.is_none()).map(|date| date.date);
            let dates: Vec<u64> = open.chain(dates.can_open).collect();
            let Some(date) = dice.pick(&dates).copied() else { return Outcome::Idle };
            if !dice.once_in(3) {
                return world.mars.provide_term(who, date, dice.part(usdm)).into();
            }
            let (usdm, token, deadline) = (dice.part(usdm), world.mars.usdm.clone(), world.deadline(dice));
            let (buy, max_notes) = ((usdm / 2).into(), dice.choose(&[Uint128::MAX, Uint128::zero()]));
            let hook =
                Cw20HookMsg::ProvideUpTo { date, buy, max_notes, min_units: Uint128::zero(), deadline };
            world.mars.send_token(who, &token, &contract, usdm, &hook).into()
        }
        "receive/fund" => {
            let Some((who, usdm)) = lender(world, dice) else { return Outcome::Idle };
            let date = if dice.once_in(2) { date(world, dice) } else { None };
            let (usdm, token) = (dice.part(usdm / 10), world.mars.usdm.clone());
            world.mars.send_token(who, &token, &contract, usdm, &Cw20HookMsg::Fund { date }).into()
        }
        "receive/borrow" => {
            let Some(date) = date(world, dice) else { return Outcome::Idle };
            let (notes, min_out, deadline) = (Uint128::zero(), Uint128::zero(), world.deadline(dice));
            let hook = Cw20HookMsg::Borrow { date, notes, min_out, deadline, recipient: None };
            let (who, gold) = (world.user(dice), world.mars.gold.clone());
            world.mars.send_token(who, &gold, &contract, ONE, &hook).into()
        }
        "borrow" => borrow(world, dice),
        "receive/repay" => repay(world, dice),
        "receive/liquidate" => liquidate(world, dice),
        "take" | "roll" => change_loan(world, name, dice),
        "sell" | "withdraw" | "transfer" => change_notes(world, name, dice),
        "claim" => {
            let Some(date) = date(world, dice) else { return Outcome::Idle };
            let who = world.user(dice);
            world.mars.claim_notes(who, date).into()
        }
        "auction" => auction(world, dice),
        "foreclose" => foreclose(world, dice),
        "claim_collateral" => {
            let (who, dates) = (world.user(dice), world.mars.dates().dates);
            let shares = |date: u64| {
                let query = QueryMsg::Foreclosed { date, address: who.addr().into_string() };
                let response: ForeclosedResponse = world.mars.ask_fixed_income(&query);
                response.foreclosed.into_iter().map(move |entry| (date, entry))
            };
            let shares: Vec<_> = dates.iter().flat_map(|date| shares(date.date)).collect();
            let Some((date, entry)) = dice.pick(&shares) else { return Outcome::Idle };
            let before = world.mars.balance_of(who, &entry.asset);
            let msg = ExecuteMsg::ClaimCollateral {
                date: *date,
                asset: entry.asset.clone().into(),
                recipient: None,
            };
            let claimed = world.mars.tell_fixed_income(who, &msg);
            assert_eq!(world.mars.balance_of(who, &entry.asset) - before, entry.claimable.u128());
            claimed.into()
        }
        "cover" => world.staged(|world| {
            let Some(short) = world.mars.dates().dates.into_iter().find(|date| !date.lost.is_zero()) else {
                return Outcome::Idle;
            };
            // A loss remains only once the reserve is empty.
            let Some((who, _)) = lender(world, dice) else { return Outcome::Idle };
            let usdm = world.mars.usdm.clone();
            drop(world.mars.send_token(who, &usdm, &contract, ONE, &Cw20HookMsg::Fund { date: None }));
            world.mars.tell_fixed_income(Keeper, &ExecuteMsg::Cover { date: short.date }).into()
        }),
        "collect" => world.mars.tell_fixed_income(Keeper, &ExecuteMsg::Collect {}).into(),
        "update_ownership" => update_ownership(world, &contract, dice),
        "list_collateral" => {
            let asset = world.mars.unchecked(*dice.pick(&[Busd, Token::Defi, Token::Gold, Usdc]).unwrap());
            let list = ExecuteMsg::ListCollateral { asset, cap: (10 * MILLION).into() };
            world.rule(&contract, &[], Some(message(&contract, &list, vec![])), dice)
        }
        _ => {
            let call = dao_message(world, name, dice);
            let may = ["pause", "unpause", "lower_cap"].contains(&name);
            let guardian: Vec<Addr> = world.guardian_of(&contract).into_iter().filter(|_| may).collect();
            world.rule(&contract, &guardian, call, dice)
        }
    }
}

/// Somebody with more than a unit of USDM, and their balance.
fn lender(world: &World, dice: &mut Dice) -> Option<(Actor, u128)> {
    let start = dice.below(USERS.len());
    let users = USERS.into_iter().cycle().skip(start).take(USERS.len());
    users.map(|who| (who, world.mars.usdm_of(who))).find(|(_, usdm)| *usdm > ONE)
}

fn date(world: &World, dice: &mut Dice) -> Option<u64> {
    let dates: Vec<u64> = world.mars.dates().dates.iter().map(|date| date.date).collect();
    dice.pick(&dates).copied()
}

/// A loan of any maturity.
fn loan(world: &World, dice: &mut Dice) -> Option<(u64, LoanResponse)> {
    let dates = world.mars.dates().dates.into_iter();
    let of_date = |date: u64| world.mars.loans(date).into_iter().map(move |loan| (date, loan));
    let loans: Vec<_> = dates.flat_map(|date| of_date(date.date)).collect();
    dice.pick(&loans).cloned()
}

/// Usually against collateral that suffices for some of the notes.
fn borrow(world: &mut World, dice: &mut Dice) -> Outcome {
    let Some(date) = date(world, dice) else { return Outcome::Idle };
    let token = *dice.pick(&[Usdc, Btc, Eth]).unwrap();
    let (who, asset) = (world.user(dice), world.mars.asset(token));
    let whole = match token {
        Btc => 1,
        Eth => 20,
        _ => 60_000,
    };
    let collateral = dice.part(token.units(whole).min(world.mars.balance_of(who, &asset)));
    let notes =
        if dice.once_in(6) { 0 } else { dice.part(world.mars.date(date).room.u128().min(40 * THOUSAND)) };
    world.mars.borrow(who, date, Coin::new(collateral, token.denom().unwrap()), notes).into()
}

fn repay(world: &mut World, dice: &mut Dice) -> Outcome {
    let Some((date, loan)) = loan(world, dice) else { return Outcome::Idle };
    let (debt, usdm) = (loan.loan.debt.u128(), world.mars.usdm_of(&loan.borrower));
    // Late fees are less than a quarter.
    let notes = if dice.once_in(2) { debt } else { dice.part(debt) }.min(usdm * 4 / 5);
    if notes == 0 {
        return Outcome::Idle;
    }
    world.mars.repay(&loan.borrower, date, &loan.asset, notes).into()
}

fn liquidate(world: &mut World, dice: &mut Dice) -> Outcome {
    let Some((date, loan)) = loan(world, dice) else { return Outcome::Idle };
    let Some((who, usdm)) = lender(world, dice) else { return Outcome::Idle };
    let usdm = if dice.once_in(3) { dice.part(usdm) } else { usdm };
    loans::liquidate(world, who, date, &loan, usdm).into()
}

/// The feeders fall silent for a day, and the keeper calls the auction of the oldest loan every hour: usually a few times, and
/// sometimes for days. Somebody may then bid, or foreclose.
fn auction(world: &mut World, dice: &mut Dice) -> Outcome {
    let Some((date, loan)) = loans::open(world).into_iter().next() else { return Outcome::Idle };
    let msg =
        ExecuteMsg::Auction { date, asset: loan.asset.clone().into(), borrower: loan.borrower.to_string() };
    let start = world.mars.snapshot();
    world.mars.advance(DAY);
    for _ in 0..if dice.once_in(8) { dice.between(150, 200) } else { dice.between(1, 4) } {
        world.mars.advance(3_600);
        if let Err(refusal) = world.mars.tell_fixed_income(Keeper, &msg) {
            world.mars.restore(&start);
            return Outcome::Refused(refusal);
        }
        world.count_auction_call(date, &loan);
    }
    if let Some((who, usdm)) = lender(world, dice).filter(|_| dice.once_in(2)) {
        drop(loans::liquidate(world, who, date, &loan, dice.part(usdm)));
    } else {
        drop(loans::foreclose(world, date, &loan));
    }
    Outcome::Done
}

/// Usually in a recovery, and sometimes outside one, waits until the oldest loan can be foreclosed.
fn foreclose(world: &mut World, dice: &mut Dice) -> Outcome {
    let Some((date, loan)) = loans::open(world).into_iter().next() else { return Outcome::Idle };
    let start = world.mars.snapshot();
    let overdue_since = match world.seen.solvency.recovery {
        Some(recovery) => Some(date.max(recovery.since)).filter(|_| !dice.once_in(4)),
        None => loan.late_after.filter(|_| dice.once_in(4)),
    };
    if let Some(from) = overdue_since.map(|since| since + FORECLOSE_AFTER) {
        world.mars.advance(from.saturating_sub(world.mars.now()).max(1));
        world.feed();
    }
    let foreclosed = loans::foreclose(world, date, &loan);
    if foreclosed.is_err() {
        world.mars.restore(&start);
    }
    foreclosed.into()
}

fn change_loan(world: &mut World, name: &str, dice: &mut Dice) -> Outcome {
    let Some((date, loan)) = loan(world, dice) else { return Outcome::Idle };
    let asset = loan.asset.clone().into();
    let msg = match name {
        "take" => {
            let amount = dice.part(loan.loan.collateral.u128()).into();
            ExecuteMsg::Take { date, asset, amount, recipient: world.recipient(dice).map(Addr::into_string) }
        }
        _ => {
            let dates: Vec<u64> = world.mars.dates().dates.iter().map(|date| date.date).collect();
            let Some(to) = dice.pick(&dates).copied() else { return Outcome::Idle };
            // Slightly more than the old debt, to cover interest until the new maturity.
            let notes = (loan.due.u128() * u128::from(dice.between(100, 115)) / 100).into();
            let (min_out, deadline) = (Uint128::zero(), world.deadline(dice));
            ExecuteMsg::Roll { from: date, to, asset, notes, min_out, deadline }
        }
    };
    world.mars.tell_fixed_income(&loan.borrower, &msg).into()
}

fn change_notes(world: &mut World, name: &str, dice: &mut Dice) -> Outcome {
    let Some(date) = date(world, dice) else { return Outcome::Idle };
    let (who, recipient) = (world.user(dice), world.recipient(dice).map(Addr::into_string));
    let address = who.addr().into_string();
    let has: AccountResponse = world.mars.ask_fixed_income(&QueryMsg::Account { date, address });
    let notes = dice.part(has.notes.u128()).into();
    let msg = match name {
        "sell" => {
            let (min_out, deadline) = (Uint128::zero(), world.deadline(dice));
            ExecuteMsg::Sell { date, notes, min_out, deadline, recipient }
        }
        "withdraw" => ExecuteMsg::Withdraw { date, units: dice.part(has.units.u128()).into(), recipient },
        _ => ExecuteMsg::Transfer { date, notes, to: world.user(dice).addr().into_string() },
    };
    world.mars.tell_fixed_income(who, &msg).into()
}

fn dao_message(world: &World, name: &str, dice: &mut Dice) -> Option<CosmosMsg> {
    let contract = &world.mars.fixed_income;
    let pauses = world.mars.ask_fixed_income::<PausesResponse<Switch>>(&QueryMsg::Pauses {}).pauses;
    let wanted = matches!(name, "confirm_pause" | "unpause");
    let fitting: Vec<Switch> =
        pauses.iter().filter(|entry| entry.paused == wanted).map(|entry| entry.switch).collect();
    let switch = dice.pick(&fitting).copied().unwrap_or(Switch::Borrow);
    let asset = world.mars.unchecked(*dice.pick(&[Usdc, Btc, Eth]).unwrap());
    let msg = match name {
        "update_collateral" => {
            let cap = (dice.part(10 * MILLION) + MILLION).into();
            ExecuteMsg::UpdateCollateral { asset, cap, open: !dice.once_in(6) }
        }
        "lower_cap" => ExecuteMsg::LowerCap { asset, cap: (dice.part(10 * MILLION) + MILLION).into() },
        "update_params" => {
            let params = Params {
                floor: Bps(dice.roll() % 1_050),
                slope: Bps(500 + dice.roll() % 4_600),
                late: Bps(dice.roll() % 50),
                ..Params::default()
            };
            ExecuteMsg::UpdateParams { params }
        }
        "set_reserve_floor" => ExecuteMsg::SetReserveFloor { floor: dice.part(THOUSAND).into() },
        "pause" => ExecuteMsg::Pause { switch },
        "confirm_pause" => ExecuteMsg::ConfirmPause { switch },
        "unpause" => ExecuteMsg::Unpause { switch },
        "set_guardian" => return Some(set_guardian(world, contract, dice)),
        "update_ownership" => return Some(offer(world, contract)),
        other => unreachable!("fixed income is not told {other}"),
    };
    Some(message(contract, &msg, vec![]))
}
