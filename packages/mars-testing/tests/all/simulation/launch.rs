//! The launch contracts at the beginning of a scenario: vesting XMS, airdrops, staked liquidity, and a genesis and a sale
//! that accept deposits.

use mars_testing::Actor::{self, Attacker, Keeper, Minter, Owner, Trader};
use mars_testing::Token::Usdc;
use mars_testing::{DropList, Mars, USDM_USDC, XMS_USDC};
use mars_types::incentives::Purpose;
use mars_types::launch::LaunchMode;
use mars_types::vesting::{GrantorRole, Schedule};
use mars_types::{RefusalCode, genesis, sale, swap};

use super::world::{DAY, MILLION, ONE, THOUSAND, USERS};

/// Days until the first action.
const POLITICS: u64 = 9;

/// The lists of airdrops; the first has its campaign.
pub fn begin(mars: &mut Mars) -> Vec<DropList> {
    reward(mars);
    mars.add_grantor(Owner, GrantorRole::Plans);
    mars.add_grantor(Keeper, GrantorRole::Farm);
    let schedule = Schedule::linear(mars.now(), 90 * DAY);
    mars.open_plan(Owner, "team", 3 * MILLION, schedule).unwrap();
    let grants = [Trader, Minter, Attacker].map(|who| (who.addr(), 500 * THOUSAND + 7));
    mars.assign(Owner, "team", &grants).unwrap();
    raise(mars);
    let entries = USERS.map(|who| (who.addr(), 1_000 * ONE + 3));
    let lists = ["first", "second", "third"].map(|label| DropList::new(mars, label, &entries));
    mars.open_drop(&lists[0], lists[0].sum(), None).unwrap();
    lists.into()
}

fn reward(mars: &mut Mars) {
    mars.connect_incentives();
    mars.set_farms(&[(XMS_USDC, 50), (USDM_USDC, 50)]).unwrap();
    mars.fund_rewards(Owner, Purpose::Mining, 3 * MILLION).unwrap();
    mars.fund_rewards(Owner, Purpose::Trades, MILLION).unwrap();
    for pool in [XMS_USDC, USDM_USDC] {
        let dollar = Some(mars.unchecked(Usdc));
        mars.tell_swap(Owner, &swap::ExecuteMsg::SetMined { pool, dollar }).unwrap();
    }
    mars.deposit_lp(Minter, XMS_USDC, mars.lp_of(Minter, XMS_USDC) / 2).unwrap();
}

/// Both run for two weeks from the first action on, and are not funded yet.
fn raise(mars: &mut Mars) {
    let start = mars.now() + POLITICS * DAY;
    let terms = mars.genesis_terms(LaunchMode::ExistingMarket {});
    let minimum = (100 * THOUSAND).into();
    mars.unfunded_genesis(genesis::TermsBase { start, duration: 14 * DAY, minimum, ..terms }).unwrap();
    let terms = mars.sale_terms();
    let account_cap = (200 * THOUSAND).into();
    mars.unfunded_sale(sale::TermsBase { start, duration: 14 * DAY, account_cap, ..terms }).unwrap();
}

/// Everybody can always withdraw their LP tokens.
pub fn withdraw_liquidity(mars: &mut Mars) {
    for farm in mars.farms().pools {
        for who in USERS {
            let lp = mars.farmed(who, farm.pool).lp.u128();
            if lp > 0 {
                mars.withdraw_lp(who, farm.pool, lp).unwrap();
            }
        }
    }
}

/// Long after everything has ended, claims all deposit proceeds and vested XMS.
pub fn claim_all(mars: &mut Mars) {
    for who in USERS {
        if !mars.genesis_deposit(who).amount.is_zero() {
            assert_paid(who, mars.claim_genesis(who, None));
        }
        if !mars.sale_deposit(who).amount.is_zero() && mars.now() >= mars.sale_event().end {
            if mars.finish_sale(Keeper).is_err_and(|refusal| refusal.code == RefusalCode::Paused) {
                mars.tell_sale(Attacker, &sale::ExecuteMsg::Cancel {}).unwrap();
            }
            assert_paid(who, mars.claim_sale(who, None));
        }
        if mars.vesting_account(who).claimable.u128() > 0 {
            mars.claim_vested(who).unwrap();
        }
    }
}

/// Nothing is left to pay: it was claimed before, or the rest is too small.
fn assert_paid<T>(who: Actor, claimed: Result<T, mars_types::Refusal>) {
    if let Err(refusal) = claimed {
        let paid = [RefusalCode::Claimed, RefusalCode::TooSmall].contains(&refusal.code);
        assert!(paid, "{who:?}: {refusal}");
    }
}
