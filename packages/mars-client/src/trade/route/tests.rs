use cosmwasm_std::{Addr, Decimal, Uint128};
use mars_types::Bps;
use mars_types::swap::{Fee, PoolAsset, Ramp};

use super::*;
use crate::vectors::{cases, field};

/// The amplification, which is 0 for a constant product, and the denom, decimals and reserve of each asset.
type Listed = (u64, Vec<(String, u8, Uint128)>);

fn pool((id, (amplification, assets)): (u32, Listed)) -> PoolResponse {
    let stable = PoolKind::Stable {
        amplification: Decimal::percent(amplification * 100),
        ramp: Ramp { from: 0, to: 0, start: 0, end: 0 },
        share_limits: vec![],
    };
    let asset = |(denom, decimals, _)| PoolAsset { asset: Asset::Native(denom), decimals };
    PoolResponse {
        pool: id,
        kind: if amplification == 0 { PoolKind::ConstantProduct {} } else { stable },
        fee: Fee { total: Bps(if amplification == 0 { 30 } else { 4 }), protocol: Bps(1) },
        lp_token: Addr::unchecked("lp"),
        lp_supply: assets[0].2,
        reserves: assets.iter().map(|asset| asset.2).collect(),
        assets: assets.into_iter().map(asset).collect(),
        fees_owed: vec![],
        opened: Some(1),
        prices: vec![],
    }
}

fn pools(listed: Vec<Listed>) -> Vec<PoolResponse> {
    (1..).zip(listed).map(pool).collect()
}

fn chosen(
    pools: &[PoolResponse],
    paused: Vec<u32>,
    [offer, ask]: &[AssetUnchecked; 2],
    goal: Goal,
) -> String {
    let pause = |id| PauseEntry { switch: Switch::Swap(id), state: Default::default(), paused: true };
    let pauses: Vec<_> = paused.into_iter().map(pause).collect();
    let Some(route) = candidates(pools, &pauses, offer, ask, goal).into_iter().next() else {
        return "none".into();
    };
    let hops = route.hops.iter().map(|hop| format!("{}>{} ", hop.pool, hop.ask).replace("native:", ""));
    format!("{}{}", hops.collect::<String>(), route.amount)
}

#[test]
fn shared_vectors() {
    for case in cases("routes", "routes") {
        let pools = pools(field(&case, "pools"));
        for (exact, amount, expected) in field::<Vec<(String, Uint128, String)>>(&case, "trades") {
            let goal = if exact == "pay" { Goal::Sell(amount.u128()) } else { Goal::Buy(amount.u128()) };
            let pair = ["a", "z"].map(AssetUnchecked::native);
            assert_eq!(chosen(&pools, field(&case, "paused"), &pair, goal), expected, "{case}");
        }
    }
}

#[test]
fn hundreds_of_dust_pools_do_not_hide_a_deep_one() {
    let between =
        |pair: [&str; 2], reserve: u128| (0, pair.map(|denom| (denom.into(), 6, reserve.into())).into());
    let dust =
        [["a", "b"], ["b", "c"], ["c", "z"]].into_iter().cycle().take(300).map(|pair| between(pair, 9_000));
    let pools = pools(dust.chain([between(["a", "z"], 1_000_000_000)]).collect());
    let pair = ["a", "z"].map(AssetUnchecked::native);
    assert_eq!(chosen(&pools, vec![], &pair, Goal::Sell(1_000_000)), "301>z 996003");
}

/// Draws the same numbers, in the same order, as `sdk/test/router.test.ts`.
#[test]
fn random_pools_give_the_same_routes_as_in_typescript() {
    const DECIMALS: [u8; 6] = [6, 6, 18, 8, 6, 6];
    let mut state = 1u64;
    let mut draw = |below: usize| {
        state = state * 48_271 % 2_147_483_647;
        usize::try_from(state).unwrap() % below
    };
    let units = |asset: usize, digits: usize, size: usize| {
        let exponent = usize::from(DECIMALS[asset]) + digits - 6;
        u128::try_from(size).unwrap() * 10u128.pow(exponent.try_into().unwrap())
    };
    let denom = |asset: usize| "abcdef"[asset..=asset].to_string();
    for (number, expected) in cases("routes", "random").into_iter().enumerate() {
        let listed = (0..4 + draw(20)).map(|_| {
            let (amplification, first, digits) = ([0, 0, 0, 10, 100][draw(5)], draw(6), draw(11));
            let steps = if amplification == 0 { vec![0, 1 + draw(5)] } else { (0..2 + draw(3)).collect() };
            let assets = steps.into_iter().map(|step| (first + step) % 6);
            let held = assets.map(|at| (denom(at), DECIMALS[at], units(at, digits, 950 + draw(100)).into()));
            (amplification, held.collect())
        });
        let pools = pools(listed.collect());
        let (paused, offer) = (u32::try_from(draw(12)).unwrap(), draw(6));
        let (ask, sells) = ((offer + 1 + draw(5)) % 6, draw(2) == 0);
        let amount = units(if sells { offer } else { ask }, draw(9), 1 + draw(999));
        let goal = if sells { Goal::Sell(amount) } else { Goal::Buy(amount) };
        let pair = [offer, ask].map(|asset| AssetUnchecked::native(denom(asset)));
        assert_eq!(expected, chosen(&pools, vec![paused], &pair, goal), "case {number}");

        let best = |width| ranked(&pools, &pair[0], &pair[1], goal, width).first().map(|route| route.amount);
        assert_eq!(best(WIDTH), best(usize::MAX), "case {number} against a search of all routes");
    }
}
