use cosmwasm_std::{Addr, Binary, CosmosMsg, Decimal, Uint128};
use mars_testing::Actor::{Attacker, Keeper, Minter, Stranger};
use mars_testing::Token::{self, Busd, Usdc};
use mars_testing::{Mint, Redeem, message};
use mars_types::launch::{LaunchMode, LaunchTerms};
use mars_types::treasury::{
    AssetCap, BasketTerms, Budget, ChainVote, Cw20HookMsg, ExecuteMsg, Level, LowerLimits, Params,
    PositionEntry, PositionKind, SwitchUnchecked,
};
use mars_types::{Asset, AssetUnchecked, Bps, RefusalCode};

use super::super::action::Dice;
use super::super::exit;
use super::super::world::{MILLION, ONE, Outcome, THOUSAND, World};
use super::{Driver, forge, hooks, offer, pick_paused, set_guardian, update_ownership, variants};

pub const DRIVER: Driver = Driver {
    contract: "treasury",
    actions: &[
        ("treasury/mint", 12),
        ("treasury/receive/mint", 4),
        ("treasury/receive/redeem", 14),
        ("treasury/receive/claim_basket", 5),
        ("treasury/receive/fund_reserve", 1),
        ("treasury/fund_surplus", 3),
        ("treasury/receive/fund_surplus", 1),
        ("treasury/receive", 1),
        ("treasury/poke", 4),
        ("treasury/record_non_circulating", 2),
        ("treasury/settle", 6),
        ("treasury/cancel", 4),
        ("treasury/claim_basket", 6),
        ("treasury/allocate", 8),
        ("treasury/unwind", 3),
        ("treasury/register_asset", 1),
        ("treasury/update_asset", 2),
        ("treasury/update_non_circulating", 1),
        ("treasury/set_genesis", 1),
        ("treasury/launch", 1),
        ("treasury/receive/launch", 1),
        ("treasury/withdraw_reserve", 2),
        ("treasury/register_position", 2),
        ("treasury/update_position", 2),
        ("treasury/unregister_position", 2),
        ("treasury/deposit", 3),
        ("treasury/remove", 2),
        ("treasury/spend", 5),
        ("treasury/pay_fees", 5),
        ("treasury/vote_chain", 1),
        ("treasury/call_dao", 1),
        ("treasury/declare_recovery", 2),
        ("treasury/end_recovery", 4),
        ("treasury/update_params", 3),
        ("treasury/set_reserve_limits", 1),
        ("treasury/lower_limits", 2),
        ("treasury/pause", 2),
        ("treasury/confirm_pause", 4),
        ("treasury/unpause", 5),
        ("treasury/set_guardian", 1),
        ("treasury/update_ownership", 2),
    ],
    // Only genesis can launch, and no cw20 token here is a stablecoin.
    never: &["receive", "launch", "receive/launch", "receive/fund_surplus"],
    dao_messages: &[
        "register_asset",
        "update_asset",
        "update_non_circulating",
        "set_genesis",
        "withdraw_reserve",
        "register_position",
        "update_position",
        "unregister_position",
        "deposit",
        "remove",
        "spend",
        "pay_fees",
        "vote_chain",
        "call_dao",
        "update_params",
        "lower_limits",
        "pause",
        "confirm_pause",
        "unpause",
        "set_guardian",
        "update_ownership",
        "set_reserve_limits",
    ],
    act,
    dao_message,
    messages: || {
        let all = variants::<ExecuteMsg>().chain(hooks::<Cw20HookMsg>());
        // `delegator/give_back` sends this one.
        all.filter(|name| !name.ends_with("take_back")).collect()
    },
};

fn act(world: &mut World, name: &str, dice: &mut Dice) -> Outcome {
    let treasury = world.mars.treasury.clone();
    match name {
        "mint" => mint(world, &[Usdc, Busd, Token::Btc, Token::Eth, Token::Defi], dice),
        "receive/mint" => mint(world, &[Token::Gold, Token::Xms], dice),
        "receive/redeem" => redeem(world, dice),
        "receive/claim_basket" => {
            let who = world.user(dice);
            let usdm = dice.part(world.mars.usdm_of(who) / 4);
            if usdm == 0 {
                return Outcome::Idle;
            }
            let terms = terms(world, dice);
            basket(world, who.addr(), None, Some(usdm), terms)
        }
        "receive/fund_reserve" => {
            let who = world.user(dice);
            let xms = dice.part(world.mars.xms_of(who) / 1_000);
            if xms == 0 {
                return Outcome::Idle;
            }
            world.mars.fund_reserve(who, xms).into()
        }
        "fund_surplus" => fund_surplus(world, &[Usdc, Busd, Usdc, Token::Btc], dice),
        "receive/fund_surplus" => fund_surplus(world, &[Token::Gold, Token::Xms], dice),
        "receive" => {
            let (min_out, deadline) = (Uint128::zero(), world.mars.now());
            let hooks = [
                Cw20HookMsg::Mint { min_out, deadline, recipient: None },
                Cw20HookMsg::Redeem { min_out, deadline, recipient: None, queue: true },
                Cw20HookMsg::ClaimBasket { basket: terms(world, dice) },
                Cw20HookMsg::FundReserve {},
                Cw20HookMsg::FundSurplus {},
            ];
            let forged = forge(Minter.addr(), dice.part(MILLION), dice.pick(&hooks).unwrap());
            world.tell(Attacker, [message(&treasury, &ExecuteMsg::Receive(forged), vec![])])
        }
        "launch" | "receive/launch" => {
            let terms = LaunchTerms {
                mode: LaunchMode::ExistingMarket {},
                deposits: MILLION.into(),
                cap: MILLION.into(),
                bonus: Uint128::zero(),
            };
            let min_out = Uint128::zero();
            if name == "launch" {
                let funds = vec![cosmwasm_std::Coin::new(MILLION, Usdc.denom().unwrap())];
                let launch = message(&treasury, &ExecuteMsg::Launch { terms, min_out }, funds);
                return world.tell(Attacker, [launch]);
            }
            let amount = dice.part(THOUSAND);
            world.mars.send_xms(Attacker, &treasury, amount, &Cw20HookMsg::Launch { terms, min_out }).into()
        }
        "poke" => world.mars.poke(Keeper).into(),
        "record_non_circulating" => {
            let registered = world.mars.config().non_circulating;
            let Some(contract) = dice.pick(&registered) else { return Outcome::Idle };
            let record = ExecuteMsg::RecordNonCirculating { contract: contract.to_string() };
            world.tell(Stranger, [message(&treasury, &record, vec![])])
        }
        "settle" => {
            let limit = u32::try_from(30 - dice.below(32).min(30)).unwrap();
            world.mars.settle(Keeper, limit).into()
        }
        "cancel" => {
            let claims = world.claims();
            let Some(claim) = dice.pick(&claims) else { return Outcome::Idle };
            if dice.once_in(6) {
                let refusal = world.mars.cancel_claim(Attacker, claim.id);
                if claim.owner != Attacker.addr() {
                    assert_eq!(refusal.as_ref().unwrap_err().code, RefusalCode::Unauthorized);
                }
                return refusal.into();
            }
            // Exiting always works, whatever is paused.
            world.mars.cancel_claim(&claim.owner, claim.id).unwrap();
            Outcome::Done
        }
        "claim_basket" => {
            let claims = world.claims();
            let Some(claim) = dice.pick(&claims) else { return Outcome::Idle };
            let usdm = if dice.once_in(2) { Some(dice.part(claim.usdm.u128())) } else { None };
            let who = if dice.once_in(8) { Stranger.addr() } else { claim.owner.clone() };
            let terms = terms(world, dice);
            basket(world, who, Some(claim.id), usdm, terms)
        }
        "allocate" => {
            let positions = positions(world, |kind| kind != PositionKind::Yield);
            let Some(position) = dice.pick(&positions) else { return Outcome::Idle };
            let max = world.seen.solvency.user_owned.u128() / 400;
            let (pool, amount) = (position.position.pool, dice.part(max));
            world.mars.allocate(Keeper, pool, amount).into()
        }
        "unwind" => {
            if skip_in_this_phase(world, true, dice) {
                return Outcome::Idle;
            }
            let positions = positions(world, |_| true);
            let held: Vec<&PositionEntry> =
                positions.iter().filter(|entry| !entry.position.lp.is_zero()).collect();
            let Some(entry) = dice.pick(&held) else { return Outcome::Idle };
            let pool = entry.position.pool;
            world.tell(Stranger, [message(&treasury, &ExecuteMsg::Unwind { pool }, vec![])])
        }
        "update_ownership" => update_ownership(world, &treasury, dice),
        _ => {
            let call = dao_message(world, name, dice);
            let stops = matches!(name, "pause" | "unpause" | "lower_limits");
            let guardian: Vec<Addr> = world.guardian_of(&treasury).into_iter().filter(|_| stops).collect();
            world.rule(&treasury, &guardian, call, dice)
        }
    }
}

/// Whether to skip an action that would be rejected in the current phase, in recovery or outside of
/// it. It is still tried sometimes.
fn skip_in_this_phase(world: &World, in_recovery: bool, dice: &mut Dice) -> bool {
    world.seen.solvency.recovery.is_some() != in_recovery && !dice.once_in(6)
}

fn positions(world: &World, of: impl Fn(PositionKind) -> bool) -> Vec<PositionEntry> {
    let positions = world.seen.positions.positions.iter();
    positions.filter(|entry| of(entry.position.kind)).cloned().collect()
}

/// Units of a token worth this many µUSD on the market.
fn worth(world: &World, token: Token, dollars: u128) -> u128 {
    let scaled = Uint128::new(dollars).multiply_ratio(token.units(1), ONE);
    scaled.mul_floor(Decimal::one() / world.market_price(token)).u128()
}

fn mint(world: &mut World, tokens: &[Token], dice: &mut Dice) -> Outcome {
    let (token, who) = (*dice.pick(tokens).unwrap(), world.user(dice));
    let dollars = dice.part(if token.level() == Level::Stable { 100 * THOUSAND } else { 30 * THOUSAND });
    let amount = worth(world, token, dollars).min(world.mars.balance(who, token));
    if amount == 0 || skip_in_this_phase(world, false, dice) {
        return Outcome::Idle;
    }
    let mut mint = Mint::of(world.mars.asset(token), amount).deadline(world.deadline(dice));
    if let Some(recipient) = world.recipient(dice) {
        mint = mint.recipient(recipient);
    }
    if dice.once_in(12) {
        mint = mint.min_out(dollars + 1);
    }
    let price = world.mars.price(token);
    let outcome = world.mars.mint_with(who, mint);
    if let Ok(receipt) = &outcome {
        // Every USDM is backed by a dollar at the low price. A stablecoin counts at its median, up to a
        // dollar.
        let price = price.unwrap();
        let credited = match token.level() {
            Level::Stable => price.median.min(Decimal::one()),
            _ => price.band.low,
        };
        assert_eq!(receipt.price, credited);
        let paid = Uint128::new(amount).full_mul(credited.atomics());
        let scale = Uint128::new(10u128.pow(u32::from(token.decimals()) + 12));
        assert!(receipt.usdm.full_mul(scale) <= paid, "{receipt:?}");
    }
    outcome.into()
}

/// Only stablecoins are accepted.
fn fund_surplus(world: &mut World, tokens: &[Token], dice: &mut Dice) -> Outcome {
    let (token, who) = (*dice.pick(tokens).unwrap(), world.user(dice));
    let amount = worth(world, token, dice.part(10 * THOUSAND)).min(world.mars.balance(who, token));
    if amount == 0 {
        return Outcome::Idle;
    }
    let outcome = world.mars.fund_surplus(who, token, amount);
    assert!(outcome.is_err() || token.level() == Level::Stable, "{token:?} became surplus");
    outcome.into()
}

fn redeem(world: &mut World, dice: &mut Dice) -> Outcome {
    let who = world.user(dice);
    let usdm = dice.part(world.mars.usdm_of(who));
    if usdm == 0 || skip_in_this_phase(world, false, dice) {
        return Outcome::Idle;
    }
    let mut redeem = Redeem::of(usdm).deadline(world.deadline(dice));
    if !dice.once_in(4) {
        redeem = redeem.or_queue();
    }
    if let Some(recipient) = world.recipient(dice) {
        redeem = redeem.recipient(recipient);
    }
    if dice.once_in(12) {
        redeem = redeem.min_out(usdm * 1_000);
    }
    let high = world.mars.price(Token::Xms).map(|price| price.band.high);
    let outcome = world.mars.redeem_with(who, redeem);
    if let Ok(receipt) = &outcome {
        let settled = receipt.settled.iter();
        let (burned, paid) = settled
            .fold((receipt.usdm, receipt.xms), |(burned, paid), one| (burned + one.burned, paid + one.paid));
        if let Some(price) = receipt.price {
            // Paid at the high price and rounded down: xms × high ≤ usdm.
            assert!(price >= high.unwrap());
            assert!(paid.full_mul(price.atomics()) <= burned.full_mul(Decimal::one().atomics()));
        }
    }
    outcome.into()
}

/// Usually without conditions.
fn terms(world: &World, dice: &mut Dice) -> BasketTerms {
    let mut terms = BasketTerms { deadline: world.deadline(dice), ..world.mars.any_basket() };
    if dice.once_in(6) {
        terms.skip = vec![world.mars.unchecked(*dice.pick(&Token::COLLATERAL).unwrap())];
    }
    terms.recipient = world.recipient(dice).map(Addr::into_string);
    terms
}

/// The exit window never closes. Claims are rejected only because of their terms, pooled backing, or
/// because they would pay nothing.
fn basket(world: &mut World, who: Addr, id: Option<u64>, usdm: Option<u128>, terms: BasketTerms) -> Outcome {
    let left = world.mars.exit_window().left.u128();
    let skip = terms.skip.clone();
    let outcome = world.mars.claim_basket_with(&who, id, usdm, terms);
    if let Ok(receipt) = &outcome {
        exit::assert_nothing_is_forfeited(&world.seen.assets, &skip, receipt);
    }
    if let Err(refusal) = &outcome {
        let asked: u128 = refusal.value.parse().unwrap_or_default();
        match refusal.code {
            RefusalCode::ExitBudget => assert!(asked > left, "{refusal}: {left} may leave"),
            RefusalCode::TooSmall | RefusalCode::DeadlinePassed | RefusalCode::Unauthorized => {}
            _ => panic!("the exit window was closed: {refusal}"),
        }
    }
    outcome.into()
}

fn switch(world: &World, dice: &mut Dice) -> SwitchUnchecked {
    match dice.below(10) {
        0 => SwitchUnchecked::Redeem,
        1 => SwitchUnchecked::Settle,
        2 => SwitchUnchecked::Allocate,
        3 => SwitchUnchecked::Mint,
        other => SwitchUnchecked::Asset(world.mars.unchecked(Token::COLLATERAL[other - 4])),
    }
}

/// A paused switch, or sometimes any if none is paused.
fn paused(world: &World, dice: &mut Dice) -> Option<SwitchUnchecked> {
    use mars_types::treasury::Switch;
    let switch = pick_paused(world.mars.pauses(), Switch::Mint, dice)?;
    Some(match switch {
        Switch::Mint => SwitchUnchecked::Mint,
        Switch::Redeem => SwitchUnchecked::Redeem,
        Switch::Settle => SwitchUnchecked::Settle,
        Switch::Allocate => SwitchUnchecked::Allocate,
        Switch::Asset(asset) => SwitchUnchecked::Asset(asset.into()),
    })
}

fn dao_message(world: &World, name: &str, dice: &mut Dice) -> Option<CosmosMsg> {
    let mars = &world.mars;
    let held = &world.seen.assets;
    let person = |dice: &mut Dice| dice.pick(&[Stranger, Keeper]).unwrap().addr().into_string();
    let msg = match name {
        "register_asset" => {
            let known = held.len() - 6;
            let (asset, decimals) = (AssetUnchecked::native(format!("unew{known}")), 6);
            let level = *dice.pick(&Level::EXTERNAL).unwrap();
            let cap = dice.part(MILLION).into();
            ExecuteMsg::RegisterAsset { asset, level, decimals, cap }
        }
        "update_asset" => {
            let entry = dice.pick(held)?;
            let (cap, listed) = match dice.below(6) {
                0..=3 => (Some(Uint128::new(10u128.pow(33))), Some(true)),
                4 => (Some(dice.part(entry.held.u128().max(1)).into()), None),
                _ => (None, Some(false)),
            };
            ExecuteMsg::UpdateAsset { asset: entry.asset.clone().into(), cap, listed }
        }
        "update_non_circulating" => {
            let registered = mars.config().non_circulating;
            let wanted = [&mars.staking, &mars.collector, &world.holder];
            let (mut add, mut remove) = (vec![], vec![]);
            match wanted.iter().find(|contract| !registered.contains(contract)) {
                Some(missing) => add.push(missing.to_string()),
                None => remove.push(dice.pick(&registered)?.to_string()),
            }
            ExecuteMsg::UpdateNonCirculating { add, remove }
        }
        "set_genesis" => {
            let contract = (!dice.once_in(4)).then(|| mars.genesis.to_string());
            ExecuteMsg::SetGenesis { contract }
        }
        "withdraw_reserve" => {
            let amount = dice.part(world.seen.solvency.reserve.u128() / 20).into();
            ExecuteMsg::WithdrawReserve { amount, recipient: person(dice) }
        }
        "set_reserve_limits" => ExecuteMsg::SetReserveLimits {
            per_day: dice.choose(&[100 * THOUSAND, THOUSAND, 1_000 * MILLION]).into(),
            per_usdm: dice.choose(&[Decimal::percent(60), Decimal::zero(), Decimal::MAX]),
        },
        "register_position" => {
            let taken =
                |pool: u32| world.seen.positions.positions.iter().any(|one| one.position.pool == pool);
            let mut pools: Vec<_> = world.seen.pools.iter().collect();
            if !dice.once_in(4) {
                pools.retain(|pool| !taken(pool.pool));
            }
            let pool = dice.pick(&pools)?;
            let has = |asset: &Asset| pool.assets.iter().any(|entry| entry.asset == *asset);
            let kind = match dice.below(6) {
                5 => PositionKind::Yield,
                _ if has(&mars.asset(Token::Xms)) => PositionKind::Xms,
                _ if has(&world.usdm()) => PositionKind::Usdm,
                _ => PositionKind::Yield,
            };
            let (swap, cap) = (mars.swap.to_string(), (1_000 * MILLION).into());
            ExecuteMsg::RegisterPosition { swap, pool: pool.pool, kind, cap }
        }
        "update_position" => {
            let pool = dice.pick(&world.seen.positions.positions)?.position.pool;
            let (cap, exit_only) = match dice.below(6) {
                0..=3 => (Some((1_000 * MILLION).into()), Some(false)),
                4 => (Some(dice.part(MILLION).into()), None),
                _ => (None, Some(true)),
            };
            ExecuteMsg::UpdatePosition { pool, cap, exit_only }
        }
        "unregister_position" => {
            let mut positions = positions(world, |_| true);
            if !dice.once_in(4) {
                positions.retain(|entry| entry.position.lp.is_zero());
            }
            ExecuteMsg::UnregisterPosition { pool: dice.pick(&positions)?.position.pool }
        }
        "deposit" => {
            let positions = positions(world, |kind| kind == PositionKind::Yield);
            let position = &dice.pick(&positions)?.position;
            let deadline = world.deadline(dice);
            let part = |asset: &Asset| {
                let entry = held.iter().find(|entry| entry.asset == *asset);
                Uint128::new(dice.part(entry.map_or(0, |entry| entry.held.u128() / 10)))
            };
            let amounts = position.assets.iter().map(part).collect();
            ExecuteMsg::Deposit { pool: position.pool, amounts, min_lp: Uint128::zero(), deadline }
        }
        "remove" => {
            let positions = positions(world, |_| true);
            let there: Vec<_> = positions.iter().filter(|entry| !entry.position.lp.is_zero()).collect();
            let position = &dice.pick(&there)?.position;
            let lp = dice.part(position.lp.u128()).into();
            ExecuteMsg::Remove { pool: position.pool, lp, deadline: world.deadline(dice) }
        }
        "spend" => {
            let entry = dice.pick(held)?;
            let amount = dice.part(entry.held.u128() / 20).into();
            ExecuteMsg::Spend { asset: entry.asset.clone().into(), amount, recipient: person(dice) }
        }
        "pay_fees" => {
            let asset = dice.pick(held)?.asset.clone().into();
            ExecuteMsg::PayFees { asset, recipient: world.mars.collector.to_string() }
        }
        "vote_chain" => {
            let options = [ChainVote::Yes, ChainVote::No, ChainVote::Abstain, ChainVote::NoWithVeto];
            ExecuteMsg::VoteChain { proposal: dice.between(1, 9), option: *dice.pick(&options)? }
        }
        "call_dao" => {
            // Anything but a vote must be rejected, or the treasury's ledger of USDM would be off.
            let (contract, msg) = if dice.once_in(4) {
                (&mars.usdm, Binary::from(br#"{"burn":{"amount":"1"}}"#))
            } else {
                (&world.holder, Binary::from(br#"{"vote":{"proposal":1}}"#))
            };
            ExecuteMsg::CallDao { contract: contract.to_string(), msg }
        }
        "declare_recovery" if skip_in_this_phase(world, false, dice) => return None,
        "declare_recovery" => ExecuteMsg::DeclareRecovery {},
        "end_recovery" if skip_in_this_phase(world, true, dice) => return None,
        "end_recovery" => ExecuteMsg::EndRecovery {},
        "update_params" => ExecuteMsg::UpdateParams { params: params(world, dice) },
        "lower_limits" => ExecuteMsg::LowerLimits { limits: lower_limits(world, dice) },
        "pause" => ExecuteMsg::Pause { switch: switch(world, dice) },
        "confirm_pause" => ExecuteMsg::ConfirmPause { switch: paused(world, dice)? },
        "unpause" => ExecuteMsg::Unpause { switch: paused(world, dice)? },
        "set_guardian" => return Some(set_guardian(world, &mars.treasury, dice)),
        "update_ownership" => return Some(offer(world, &mars.treasury)),
        other => unreachable!("not a message of the treasury: {other}"),
    };
    Some(message(&mars.treasury, &msg, vec![]))
}

/// Usually the defaults, which restores lowered limits.
fn params(world: &World, dice: &mut Dice) -> Params {
    let mut params = Params { support_ratio: world.mars.config().params.support_ratio, ..Params::default() };
    let mut bps = |max: u64| Bps(u16::try_from(dice.between(0, max)).unwrap());
    match bps(7).0 {
        0..=2 => {}
        3 => {
            params.mint_fee.gold = bps(110);
            params.mint_fee.stable = bps(100);
            params.redemption_fee = bps(100);
        }
        4 => {
            params.class_limit.stable = bps(10_100);
            params.class_limit.gold = bps(10_000);
        }
        5 => {
            params.ceiling.step = bps(510);
            params.ceiling.floor = Uint128::new(u128::from(bps(9_999).0) * 1_000 * ONE);
        }
        6 => {
            params.mint_limit.rate = bps(10_000);
            params.mint_limit.floor = Uint128::new(u128::from(bps(9_999).0) * 1_000 * ONE);
            params.epoch_budget = Budget { of_user_owned: bps(1_000), of_depth: bps(2_500) };
            params.spend_limit = bps(2_600);
        }
        _ => params.support_ratio = Bps(20_000 + bps(20_000).0),
    }
    params
}

fn lower_limits(world: &World, dice: &mut Dice) -> LowerLimits {
    let params = world.mars.config().params;
    let lower = |of: Bps, dice: &mut Dice| {
        Bps(u16::try_from(dice.between(u64::from(of.0 / 2), of.0.into())).unwrap())
    };
    let mut limits = LowerLimits::default();
    match dice.below(6) {
        0 => limits.mint_rate = Some(lower(params.mint_limit.rate, dice)),
        1 => limits.mint_floor = Some(dice.part(params.mint_limit.floor.u128()).into()),
        2 => {
            let Budget { of_user_owned, of_depth } = params.day_budget;
            limits.day_budget =
                Some(Budget { of_user_owned: lower(of_user_owned, dice), of_depth: lower(of_depth, dice) });
        }
        3 => {
            let Budget { of_user_owned, of_depth } = params.epoch_budget;
            limits.epoch_budget = Some(Budget { of_user_owned, of_depth: lower(of_depth, dice) });
        }
        4 => limits.spend_limit = Some(lower(params.spend_limit, dice)),
        _ => {
            let entry = dice.pick(&world.seen.assets).unwrap();
            let cap = dice.part(entry.cap.u128()).into();
            limits.asset_caps = vec![AssetCap { asset: entry.asset.clone().into(), cap }];
        }
    }
    limits
}
