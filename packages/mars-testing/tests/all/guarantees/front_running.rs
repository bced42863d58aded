//! G7: a user signs a message with limits 1% from its quote, and the attacker gets ahead of it in the block.

use std::collections::BTreeMap;

use cosmwasm_std::{CosmosMsg, Uint128};
use mars_testing::Actor::{self, Attacker};
use mars_testing::Token::{Btc, Usdc, Xms};
use mars_testing::{Mint, Redeem};
use mars_types::fixed_income::{Cw20HookMsg, ProvideReceipt, QueryMsg};
use mars_types::treasury::{self, AssetFloor, BasketTerms};
use mars_types::{Asset, Simulation};

use super::law::Law;
use super::loans::{self, LENDER, LoanKey};
use super::pools::Side;
use super::stage::Stage;
use super::world::World;
use super::{exits, feeders};
use crate::THOUSAND;
use crate::simulation::Outcome;
use crate::simulation::action::Dice;

const USER: Actor = LENDER;
const AMOUNT: u128 = 2 * THOUSAND;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Holding {
    Asset(Asset),
    Notes,
    /// Shares of the maturity's pool.
    Units,
}

#[derive(Clone, Copy, Debug)]
enum Kind {
    ProvideNotes,
    Lend,
    Sell,
    Borrow,
    Repay,
    Swap,
    SwapExactOut,
    ProvidePool,
    Mint,
    Redeem,
    Exit,
}

/// What the user wants to do, and where.
#[derive(Clone, Copy)]
struct Order {
    kind: Kind,
    loan: LoanKey,
    side: Side,
}

/// What a transaction took from the user and gave to them, or the limits of both.
#[derive(Debug, Default)]
struct Change {
    taken: BTreeMap<Holding, u128>,
    given: BTreeMap<Holding, u128>,
}

pub fn front_run(world: &mut World, dice: &mut Dice) -> Outcome {
    use Kind::*;
    let kind = dice.choose(&[
        ProvideNotes,
        Lend,
        Sell,
        Borrow,
        Repay,
        Swap,
        SwapExactOut,
        ProvidePool,
        Mint,
        Redeem,
        Exit,
    ]);
    let Some(loan) = world.scene.loans.last().copied().filter(|_| world.mars.usdm_of(USER) >= 10 * AMOUNT)
    else {
        return Outcome::Idle;
    };
    let order = Order { kind, loan, side: Side::any(dice) };
    let quote = match world.fork(|world| order.execute(world, order.sign(world, None).0)) {
        Ok(quote) => quote,
        Err(outcome) => return outcome,
    };
    let (messages, limits) = order.sign(world, Some(&quote));
    world.fork(|world| {
        order.attack(world, dice);
        let result = order.execute(world, messages);
        let holds = result.iter().all(|change| {
            change.taken.iter().all(|(holding, taken)| limits.taken.get(holding) >= Some(taken))
                && limits
                    .given
                    .iter()
                    .all(|(holding, least)| change.given.get(holding).unwrap_or(&0) >= least)
        });
        world.check(
            Law::WITHIN_LIMITS,
            holds,
            format_args!("{kind:?} allowed {limits:?}, but made {result:?}"),
        );
        result.err().unwrap_or(Outcome::Done)
    })
}

impl Order {
    /// The messages and the limits that they state. Without a quote, the limits are generous.
    fn sign(self, world: &World, quote: Option<&Change>) -> (Vec<CosmosMsg>, Change) {
        let (mars, Self { kind, loan, side }) = (&world.mars, self);
        let (date, deadline) = (loan.date, mars.now() + 60);
        let (mut taken, mut given) = (BTreeMap::new(), BTreeMap::new());
        let mut pays = |holding: Holding, exactly: Option<u128>| {
            let near_quote =
                quote.map_or(10 * AMOUNT, |quote| quote.taken.get(&holding).unwrap_or(&0) * 101 / 100);
            *taken.entry(holding).or_insert(exactly.unwrap_or(near_quote))
        };
        let mut gets = |holding: Holding| {
            let near_quote = quote.and_then(|quote| quote.given.get(&holding)).unwrap_or(&0) * 99 / 100;
            *given.entry(holding).or_insert(near_quote)
        };
        let of = |token| Holding::Asset(mars.asset(token));
        let [usdm, offer, ask] =
            [world.usdm(), side.offered(world), side.reverse().offered(world)].map(Holding::Asset);
        let messages = match kind {
            Kind::ProvideNotes => {
                let query = QueryMsg::SimulateProvide {
                    date,
                    address: USER.addr().into(),
                    usdm: AMOUNT.into(),
                    buy: None,
                };
                let receipt = mars.ask_fixed_income::<Simulation<ProvideReceipt>>(&query).receipt;
                let buy = receipt.map(|receipt| receipt.bought).unwrap_or_default();
                let (max_notes, min_units) =
                    (Uint128::new(pays(Holding::Notes, None)), Uint128::new(gets(Holding::Units)));
                let hook = Cw20HookMsg::ProvideUpTo { date, buy, max_notes, min_units, deadline };
                vec![world.with_usdm(&mars.fixed_income, pays(usdm, Some(AMOUNT)), &hook)]
            }
            Kind::Lend => {
                gets(Holding::Notes);
                vec![loans::lend(world, date, AMOUNT, pays(usdm, None))]
            }
            Kind::Sell => {
                vec![loans::sell(mars, date, pays(Holding::Notes, Some(AMOUNT)), gets(usdm).into())]
            }
            Kind::Borrow => {
                vec![loan.borrow(mars, pays(of(loan.token), Some(2 * AMOUNT)), AMOUNT, gets(usdm).into())]
            }
            Kind::Repay => vec![loan.repay(world, AMOUNT, pays(usdm, None))],
            Kind::Swap => {
                vec![mars.swap_message(&side.trade(world, pays(offer, Some(AMOUNT))).min_out(gets(ask)))]
            }
            Kind::SwapExactOut => {
                gets(ask);
                vec![mars.swap_message(&side.trade(world, pays(offer, None)).exactly(AMOUNT))]
            }
            Kind::ProvidePool => {
                let amounts = [offer, ask].map(|holding| pays(holding, Some(AMOUNT)));
                mars.provide_messages(side.pool, &amounts, gets(Holding::Asset(self.lp(world))), deadline)
            }
            Kind::Mint => {
                let token = if world.scene.stage == Stage::One { Usdc } else { Btc };
                let mint = Mint::of(mars.asset(token), pays(of(token), Some(token.units(1) / 20)));
                vec![mars.mint_message(&mint.min_out(gets(usdm)))]
            }
            Kind::Redeem => {
                vec![mars.redeem_message(&Redeem::of(pays(usdm, Some(AMOUNT))).min_out(gets(of(Xms))))]
            }
            Kind::Exit => {
                let floor =
                    |token| AssetFloor { asset: mars.unchecked(token), least: gets(of(token)).into() };
                let basket = BasketTerms {
                    min_out: [Usdc, Btc, Xms].map(floor).into(),
                    deadline,
                    ..mars.any_basket()
                };
                vec![world.with_usdm(
                    &mars.treasury,
                    pays(usdm, Some(AMOUNT)),
                    &treasury::Cw20HookMsg::ClaimBasket { basket },
                )]
            }
        };
        (messages, Change { taken, given })
    }

    /// Moves the order's market either way, or delays the order until a price has jumped.
    fn attack(self, world: &mut World, dice: &mut Dice) {
        let (percent, reverses) = (dice.choose(&[80, 1, 20]), dice.once_in(3));
        match self.kind {
            Kind::ProvideNotes | Kind::Lend | Kind::Sell | Kind::Borrow | Kind::Repay => {
                let pool = world.mars.date(self.loan.date);
                let call = if reverses {
                    loans::lend(
                        world,
                        pool.date,
                        pool.notes.u128() * percent / 100,
                        world.mars.usdm_of(Attacker),
                    )
                } else {
                    self.loan.borrow(
                        &world.mars,
                        1_000 * AMOUNT,
                        pool.cash.u128() * percent / 100,
                        Uint128::zero(),
                    )
                };
                world.tell(Attacker, call)
            }
            Kind::Swap | Kind::SwapExactOut | Kind::ProvidePool => {
                if reverses { self.side.reverse() } else { self.side }.sell_percent(world, percent)
            }
            _ if reverses => exits::exit_with(world, &Attacker.addr(), world.mars.usdm_of(Attacker)),
            Kind::Redeem => feeders::depeg(world, dice),
            Kind::Mint | Kind::Exit => feeders::jump(world, dice),
        };
    }

    fn execute(self, world: &mut World, messages: Vec<CosmosMsg>) -> Result<Change, Outcome> {
        let lp = self.lp(world);
        let before = self.holdings(world, &lp);
        world.mars.transact(USER, messages).map_err(Outcome::Refused)?;
        let mut change = Change::default();
        for ((holding, had), (_, has)) in before.into_iter().zip(self.holdings(world, &lp)) {
            if has != had {
                let side = if has < had { &mut change.taken } else { &mut change.given };
                side.insert(holding, has.abs_diff(had));
            }
        }
        Ok(change)
    }

    fn holdings(self, world: &World, lp: &Asset) -> Vec<(Holding, u128)> {
        let (mars, account) = (&world.mars, loans::account(&world.mars, USER, self.loan.date));
        let assets = [mars.asset(Usdc), mars.asset(Btc), mars.asset(Xms), world.usdm(), lp.clone()];
        let balances = assets.map(|asset| (Holding::Asset(asset.clone()), mars.balance_of(USER, &asset)));
        balances
            .into_iter()
            .chain([(Holding::Notes, account.notes.u128()), (Holding::Units, account.units.u128())])
            .collect()
    }

    fn lp(self, world: &World) -> Asset {
        Asset::Cw20(world.mars.swap_pool(self.side.pool).lp_token)
    }
}
