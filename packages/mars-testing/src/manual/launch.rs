//! Sample messages for the launch contracts, and the states in which they succeed.

use ::treasury::state::REGISTRY;
use cosmwasm_std::{Coin, Uint128};
use mars_raise::{WINDOW, Window};
use mars_types::incentives::Purpose;
use mars_types::launch::{LaunchMode, LaunchTerms};
use mars_types::staking::Emission;
use mars_types::treasury::{Level, PositionKind};
use mars_types::vesting::Schedule;
use mars_types::{Asset, airdrop, genesis, incentives, sale, staking, vesting};

use super::samples::{Sample, Samples, guardian};
use super::world::{Role, address};
use crate::actors::Actor::{Guardian, Keeper, Owner, Stranger};
use crate::airdrop::DropList;
use crate::contract::Contract;
use crate::deploy::{Mars, START};
use crate::swap::{USDM_USDC, XMS_USDC};
use crate::tokens::Token;

/// One token with 6 decimals.
const ONE: u128 = 1_000_000;
const DAY: u64 = 86_400;

/// A plan of the owner's.
const PLAN: &str = "people";
/// A plan of a removed grantor.
const ABANDONED: &str = "abandoned";
/// An airdrop for the holder alone.
pub const CAMPAIGN: &str = "june";
/// A day on which the holder traded.
const MINED: u32 = 19_000;
/// Bonus of genesis, and supply of the sale, in uxms.
const EVENT_XMS: u128 = 1_000 * ONE;

fn campaign(mars: &Mars) -> DropList {
    DropList::new(mars, CAMPAIGN, &[(mars.who(Role::Holder), ONE)])
}

/// The holder has a position in every launch contract. Genesis and the sale are still unfunded.
pub fn prepare(mars: &mut Mars) {
    let holder = mars.who(Role::Holder);
    mars.give(Owner, &holder, Token::Xms, 10 * ONE);
    mars.give(Owner, &holder, Token::Usdc, 500_000 * ONE);
    let month = Schedule::linear(START, 30 * DAY);
    mars.open_plan(Owner, PLAN, 100 * ONE, month).unwrap();
    mars.assign(Owner, PLAN, &[(holder.clone(), 10 * ONE), (Keeper.addr(), 10 * ONE)]).unwrap();
    mars.add_grantor(Keeper, vesting::GrantorRole::Plans);
    mars.open_plan(Keeper, ABANDONED, ONE, month).unwrap();
    let remove = vec![Keeper.addr().into_string()];
    mars.tell_vesting(Owner, &vesting::ExecuteMsg::SetGrantors { add: vec![], remove }).unwrap();
    let offer = vesting::ExecuteMsg::Offer { to: Some(holder.to_string()) };
    mars.tell_vesting(Keeper, &offer).unwrap();
    mars.open_drop(&campaign(mars), ONE, Some(month)).unwrap();

    mars.connect_incentives();
    mars.set_farms(&[(XMS_USDC, 1), (USDM_USDC, 1)]).unwrap();
    for purpose in [Purpose::Mining, Purpose::Trades] {
        mars.fund_rewards(Owner, purpose, 100_000 * ONE).unwrap();
    }
    mars.give_asset(Owner.addr(), holder.clone(), &Asset::Cw20(address(mars, Contract::Lp)), 10 * ONE);
    mars.deposit_lp(&holder, XMS_USDC, ONE).unwrap();
    mars.pretend_mined(MINED, &holder, ONE);
    mars.advance_fresh(60);

    let (usdc, start) = (mars.unchecked(Token::Usdc), mars.now());
    let terms = genesis::TermsUnchecked::preset(usdc.clone(), start, LaunchMode::ExistingMarket {});
    let minimum = Uint128::new(100_000 * ONE);
    let (duration, bonus) = (14 * DAY, Uint128::new(EVENT_XMS));
    mars.unfunded_genesis(genesis::TermsBase { duration, bonus, minimum, ..terms }).unwrap();
    let terms = sale::TermsUnchecked::preset(usdc, 6, start);
    mars.unfunded_sale(sale::TermsBase { duration, supply: bonus, ..terms }).unwrap();
    // Ensures that genesis and sale deposits never fail for lack of funds.
    for role in Role::ALL {
        let who = mars.who(role);
        mars.give(Owner, &who, Token::Usdc, 10 * ONE);
        mars.give(Owner, &who, Token::Gold, Token::Gold.units(2));
    }
}

pub fn paused(mars: &mut Mars) {
    let switch = incentives::Switch::Trades;
    mars.tell_incentives(Guardian, &incentives::ExecuteMsg::Pause { switch }).unwrap();
    mars.tell_airdrop(Guardian, &airdrop::ExecuteMsg::Pause { label: CAMPAIGN.into() }).unwrap();
}

/// The holder has deposited in genesis, and bought in the sale.
pub fn events_are_funded(mars: &mut Mars) {
    let (holder, genesis, sale) = (mars.who(Role::Holder), mars.genesis.clone(), mars.sale.clone());
    mars.send_xms(Owner, &genesis, EVENT_XMS, &genesis::Cw20HookMsg::Fund {}).unwrap();
    mars.send_xms(Owner, &sale, EVENT_XMS, &sale::Cw20HookMsg::Fund {}).unwrap();
    mars.deposit_genesis(&holder, Token::Usdc, 200_000 * ONE).unwrap();
    mars.buy(&holder, 10 * ONE).unwrap();
}

/// What genesis raised, for a single USDM.
pub(super) fn terms(deposits: u128) -> LaunchTerms {
    LaunchTerms {
        mode: LaunchMode::ExistingMarket {},
        deposits: deposits.into(),
        cap: ONE.into(),
        bonus: Uint128::zero(),
    }
}

/// Simulates both contracts accepting a cw20 token that the treasury lists as a stablecoin.
pub fn events_are_in_gold(mars: &mut Mars) {
    events_are_funded(mars);
    let (asset, treasury, genesis) = (mars.asset(Token::Gold), mars.treasury.clone(), mars.genesis.clone());
    mars.give(Owner, &genesis, Token::Gold, Token::Gold.units(1));
    {
        let mut storage = mars.app.contract_storage_mut(&treasury);
        let mut registry = REGISTRY.load(&*storage).unwrap();
        let gold = registry.iter_mut().find(|listing| listing.asset == asset).unwrap();
        gold.level = Level::Stable;
        REGISTRY.save(&mut *storage, &registry).unwrap();
    }
    for contract in [mars.genesis.clone(), mars.sale.clone()] {
        let mut storage = mars.app.contract_storage_mut(&contract);
        let window = WINDOW.load(&*storage).unwrap();
        WINDOW.save(&mut *storage, &Window { asset: asset.clone(), ..window }).unwrap();
    }
    reserve_pool(mars, Token::Gold);
}

pub fn events_are_over(mars: &mut Mars) {
    events_are_funded(mars);
    reserve_pool(mars, Token::Usdc);
    let end = mars.genesis_event().end;
    mars.advance_fresh(end - mars.now());
}

/// Registers a position in an empty pool, to which the launch adds the first liquidity.
fn reserve_pool(mars: &mut Mars, token: Token) {
    let pool = mars.create_pool(&[Asset::Cw20(mars.usdm.clone()), mars.asset(token)]);
    mars.register_position(pool, PositionKind::Usdm).unwrap();
}

/// Genesis has launched, the sale has finished, and staking awaits its share of the sale.
pub fn events_are_closed(mars: &mut Mars) {
    events_are_over(mars);
    mars.launch(Stranger).unwrap();
    let total = mars.finish_sale(Stranger).unwrap().bonus;
    let emission = Some(Emission { total, duration: 180 * DAY });
    mars.tell_staking(Owner, &staking::ExecuteMsg::PlanEmission { emission }).unwrap();
}

pub fn events_are_cancelled(mars: &mut Mars) {
    events_are_funded(mars);
    mars.tell_genesis(Guardian, &genesis::ExecuteMsg::Cancel {}).unwrap();
    mars.tell_sale(Guardian, &sale::ExecuteMsg::Cancel {}).unwrap();
}

pub fn airdrop_is_over(mars: &mut Mars) {
    mars.advance_fresh(60 * DAY);
}

pub(super) fn vesting(mars: &Mars) -> Vec<Sample> {
    use vesting::{Cw20HookMsg as Hook, ExecuteMsg as Msg, Grant};
    let (xms, to, amount) = (mars.asset(Token::Xms), Stranger.addr().into_string(), Uint128::one());
    let plan = || PLAN.to_string();
    let schedule = Schedule::linear(mars.now(), 30 * 86_400);
    let grants = vec![Grant { account: to.clone(), amount }];
    Samples::of(mars, Contract::Vesting)
        .sent(&xms, ONE, &Hook::Open { name: "another plan".into(), schedule })
        .sent(&xms, ONE, &Hook::Fund { name: plan() })
        .sent(&xms, 60 * ONE, &Hook::Harvest { to: to.clone() })
        .add(&Msg::Assign { name: plan(), grants })
        .add(&Msg::Recover { name: plan(), amount, to: to.clone() })
        .add(&Msg::RecoverFrom {
            grantor: Keeper.addr().into_string(),
            name: ABANDONED.into(),
            amount,
            to: to.clone(),
        })
        .add(&Msg::Begin {})
        .add(&Msg::Claim {})
        .add(&Msg::Delegate { to: Some(to.clone()) })
        .add(&Msg::Offer { to: Some(to) })
        .add(&Msg::Accept { from: Keeper.addr().into_string() })
        .add(&Msg::SetGrantors { add: vec![], remove: vec![] })
        .ownership()
        .all
}

pub(super) fn airdrop(mars: &Mars) -> Vec<Sample> {
    use airdrop::{Cw20HookMsg as Hook, ExecuteMsg as Msg};
    let (xms, label) = (mars.asset(Token::Xms), || CAMPAIGN.to_string());
    let open = Hook::Open {
        label: "another campaign".into(),
        root: [0; 32].into(),
        leaves: 1,
        start: None,
        end: None,
        schedule: Some(Schedule::linear(mars.now(), 30 * DAY)),
    };
    Samples::of(mars, Contract::Airdrop)
        .sent(&xms, ONE, &open)
        .sent(&xms, ONE, &Hook::Fund { label: label() })
        .add(&campaign(mars).claim(0))
        .add(&campaign(mars).claim_for(0))
        .add(&Msg::Sweep { label: label() })
        .add(&Msg::Cancel { label: label() })
        .add(&Msg::Pause { label: label() })
        .add(&Msg::ConfirmPause { label: label() })
        .add(&Msg::Unpause { label: label() })
        .add(&Msg::SetGuardian { guardian: guardian(mars) })
        .ownership()
        .all
}

pub(super) fn incentives(mars: &Mars) -> Vec<Sample> {
    use incentives::{Cw20HookMsg as Hook, ExecuteMsg as Msg, Farm, Params, Switch};
    let (lp, xms) = (Asset::Cw20(address(mars, Contract::Lp)), mars.asset(Token::Xms));
    let farm = Farm { pool: XMS_USDC, weight: 2, min_staked: Uint128::one() };
    let (staker, some) = (mars.who(Role::Holder).into_string(), Uint128::one());
    let switch = Switch::Trades;
    Samples::of(mars, Contract::Incentives)
        .sent(&lp, ONE, &Hook::Deposit {})
        .sent(&xms, 28_800 * ONE, &Hook::Fund { purpose: Purpose::Mining })
        .add(&Msg::Minted { pool: XMS_USDC, staker: staker.clone(), lp: some })
        .add(&Msg::Boost { account: staker, bps: 100 })
        .add(&Msg::SetMembership { contract: None })
        .add(&Msg::Withdraw { pool: XMS_USDC, lp: some })
        .add(&Msg::Harvest { pools: vec![XMS_USDC] })
        .add(&Msg::ClaimTrades { days: vec![MINED] })
        .add(&Msg::SetPools { pools: vec![farm] })
        .add(&Msg::Recover { purpose: Purpose::Mining, amount: Some(some) })
        .add(&Msg::UpdateParams { params: Params::default() })
        .add(&Msg::Pause { switch })
        .add(&Msg::ConfirmPause { switch })
        .add(&Msg::Unpause { switch })
        .add(&Msg::SetGuardian { guardian: guardian(mars) })
        .ownership()
        .all
}

pub(super) fn genesis(mars: &Mars) -> Vec<Sample> {
    use genesis::{Cw20HookMsg as Hook, ExecuteMsg as Msg};
    let xms = mars.asset(Token::Xms);
    Samples::of(mars, Contract::Genesis)
        .sent(&xms, EVENT_XMS, &Hook::Fund {})
        .paying(Coin::new(ONE, "uusdc"), &Msg::Deposit {})
        .sent(&mars.asset(Token::Gold), Token::Gold.units(1), &Hook::Deposit {})
        .add(&Msg::Launch {})
        .add(&Msg::Claim { part: None })
        .add(&Msg::Recover {})
        .add(&Msg::Cancel {})
        .add(&Msg::Reschedule { start: mars.now() + 60 })
        .add(&Msg::SetGuardian { guardian: guardian(mars) })
        .ownership()
        .all
}

pub(super) fn sale(mars: &Mars) -> Vec<Sample> {
    use sale::{Cw20HookMsg as Hook, ExecuteMsg as Msg};
    let xms = mars.asset(Token::Xms);
    Samples::of(mars, Contract::Sale)
        .sent(&xms, EVENT_XMS, &Hook::Fund {})
        .paying(Coin::new(ONE, "uusdc"), &Msg::Buy {})
        .sent(&mars.asset(Token::Gold), ONE, &Hook::Buy {})
        .add(&Msg::Finish {})
        .add(&Msg::Claim { part: None })
        .add(&Msg::FundStakers {})
        .add(&Msg::Collect {})
        .add(&Msg::Recover {})
        .add(&Msg::Cancel {})
        .add(&Msg::Reschedule { start: mars.now() + 60 })
        .add(&Msg::SetGuardian { guardian: guardian(mars) })
        .ownership()
        .all
}
