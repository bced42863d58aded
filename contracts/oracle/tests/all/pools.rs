//! Prices from pools. A mock of the swap contract returns the pools set by each test.

use cosmwasm_std::{
    to_json_binary, Addr, Binary, Decimal, Deps, DepsMut, Env, MessageInfo, Response, StdResult, Uint128,
    Uint256,
};
use cw_multi_test::{ContractWrapper, Executor};
use cw_storage_plus::Item;
use mars_types::oracle::{
    ActionKind, ExecuteMsg, InspectResponse, Market, MarketResponse, Peg, PoolRules, PricesResponse,
    QueryMsg, SourceUnchecked,
};
use mars_types::swap::{BasePrice, ObserveResponse, PoolAsset, PoolInvariant, PoolObservation};
use mars_types::{swap, Asset, AssetUnchecked, Bps, PriceBand, Refusal, RefusalCode};

use super::setup::{fixed, price, uatom, uusdc, Oracle};

pub const MILLION: u128 = 1_000_000_000_000;
const DAY: u64 = 86_400;
const POOLS: Item<Vec<PoolObservation>> = Item::new("pools");

fn set_pools(deps: DepsMut, _: Env, _: MessageInfo, pools: Vec<PoolObservation>) -> StdResult<Response> {
    POOLS.save(deps.storage, &pools)?;
    Ok(Response::new())
}

fn query_pools(deps: Deps, env: Env, msg: swap::QueryMsg) -> StdResult<Binary> {
    let swap::QueryMsg::Observe { pools, windows } = msg else { panic!("not mocked") };
    assert_eq!(windows, [180, 1_800, DAY]);
    let known = POOLS.load(deps.storage)?;
    let pools = pools
        .iter()
        .map(|id| known.iter().find(|pool| pool.pool == *id).cloned())
        .map(|pool| pool.ok_or_else(|| cosmwasm_std::StdError::not_found("pool")))
        .collect::<StdResult<_>>()?;
    to_json_binary(&ObserveResponse { time: env.block.time.seconds(), pools })
}

/// `uatom` stands for XMS here, and `uusdc` is the quote. Both have 6 decimals.
pub struct Pools {
    pub oracle: Oracle,
    pub swap: Addr,
    pub pools: Vec<PoolObservation>,
}

pub fn band(text: &str) -> PriceBand {
    PriceBand::exact(price(text))
}

pub fn pool(
    id: u32,
    base: AssetUnchecked,
    quote: AssetUnchecked,
    reserves: [u128; 2],
    windows: [&str; 4],
) -> PoolObservation {
    let checked = |asset: AssetUnchecked| match asset {
        AssetUnchecked::Native(denom) => Asset::Native(denom),
        AssetUnchecked::Cw20(address) => Asset::Cw20(Addr::unchecked(address)),
    };
    let [base, quote] = [base, quote].map(checked);
    let [spot, short, half_hour, day] = windows.map(band);
    PoolObservation {
        pool: id,
        assets: [base, quote.clone()].map(|asset| PoolAsset { asset, decimals: 6 }).into(),
        reserves: reserves.map(Uint128::new).into(),
        lp_supply: Uint128::new(MILLION),
        average_lp_supply: None,
        invariant: PoolInvariant::ConstantProduct(Uint256::from(reserves[0]) * Uint256::from(reserves[1])),
        age: DAY,
        changed: Some(0),
        prices: vec![BasePrice { quote, spot, twaps: vec![short, half_hour, day] }],
        paused: false,
    }
}

/// A pool with this constant price and this many whole quote tokens.
pub fn flat(
    id: u32,
    base: AssetUnchecked,
    quote: AssetUnchecked,
    at: &str,
    quote_side: u128,
) -> PoolObservation {
    let base_side = Uint128::new(quote_side).mul_floor(Decimal::one() / price(at)).u128();
    pool(id, base, quote, [base_side * 1_000_000, quote_side * 1_000_000], [at; 4])
}

impl Pools {
    pub fn new(pools: Vec<PoolObservation>) -> Self {
        let mut oracle = Oracle::empty();
        let code = oracle.chain.store_code(Box::new(ContractWrapper::new(set_pools, set_pools, query_pools)));
        let swap =
            oracle.chain.instantiate_contract(code, oracle.owner.clone(), &pools, &[], "swap", None).unwrap();
        oracle.owner_does(ExecuteMsg::SetSource { asset: uusdc(), source: fixed("1") }).unwrap();
        let mut pools = Self { oracle, swap, pools };
        let xms: Vec<u32> =
            pools.pools.iter().filter(|p| p.assets[0].asset == xms()).map(|p| p.pool).collect();
        pools.source(uatom(), xms);
        pools
    }

    pub fn source(&mut self, asset: AssetUnchecked, pools: Vec<u32>) {
        let source = self.twap(pools);
        self.oracle.owner_does(ExecuteMsg::SetSource { asset, source }).unwrap();
    }

    /// Has feeders price the quote asset at $0.99 to $1.01, with a median of $1.
    pub fn with_reported_quote(mut self) -> Self {
        self.oracle.set_source(uusdc(), self.oracle.source(3, Default::default()));
        self.oracle.report_all(&["0.99", "1", "1.01"]);
        self.oracle.wait(1);
        self
    }

    pub fn twap(&self, pools: Vec<u32>) -> SourceUnchecked {
        SourceUnchecked::Twap { swap: self.swap.to_string(), pools, rules: PoolRules::default() }
    }

    pub fn set(&mut self, pools: Vec<PoolObservation>) {
        let owner = self.oracle.owner.clone();
        self.oracle.chain.execute_contract(owner, self.swap.clone(), &pools, &[]).unwrap();
        self.pools = pools;
    }

    pub fn change(&mut self, change: impl FnOnce(&mut Vec<PoolObservation>)) {
        let mut pools = self.pools.clone();
        change(&mut pools);
        self.set(pools);
    }

    pub fn market(&self) -> Result<Market, Refusal> {
        let response: MarketResponse = self.oracle.query(QueryMsg::Market { asset: uatom() });
        response.market.ok_or_else(|| response.refusal.unwrap())
    }

    pub fn peg(&self) -> Option<Peg> {
        let question = QueryMsg::Prices { assets: vec![], market: Some(uatom()) };
        self.oracle.query::<PricesResponse>(question).peg
    }

    pub fn inspect(&self) -> InspectResponse {
        self.oracle.query(QueryMsg::Inspect { asset: uatom() })
    }

    pub fn stopped(&self) -> Vec<ActionKind> {
        let stopped = |verdict: &mars_types::oracle::Verdict| verdict.refusal.is_some();
        self.inspect().verdicts.into_iter().filter(stopped).map(|verdict| verdict.action).collect()
    }

    pub fn usdm(&self) -> AssetUnchecked {
        AssetUnchecked::cw20(self.oracle.usdm.to_string())
    }
}

fn xms() -> Asset {
    Asset::Native("uatom".into())
}

pub fn code<T: std::fmt::Debug>(result: Result<T, Refusal>) -> RefusalCode {
    result.unwrap_err().code
}

#[test]
fn the_first_of_equally_deep_pools_sets_the_price_and_the_peg() {
    let usdm = AssetUnchecked::cw20(Oracle::empty().usdm);
    let mut pools = Pools::new(vec![
        flat(1, uatom(), uusdc(), "0.5", 100_000),
        flat(2, uatom(), uusdc(), "0.25", 100_000),
        flat(3, usdm.clone(), uusdc(), "1", 100_000),
        flat(4, usdm.clone(), uusdc(), "0.8", 100_000),
    ]);
    pools.source(usdm, vec![3, 4]);
    assert_eq!((pools.market().unwrap().mint, pools.peg().unwrap().twap_30m), (price("0.5"), price("1")));
}

#[test]
fn stress_means_the_short_average_is_more_than_five_percent_below_the_30_minute_average() {
    for (recent, far) in [("0.2469", true), ("0.247", false), ("0.273", false), ("0.2731", true)] {
        let with = |windows| Pools::new(vec![pool(1, uatom(), uusdc(), [8 * MILLION, 2 * MILLION], windows)]);
        let falls = far && price(recent) < price("0.26");
        // Minting uses the lowest average, while redeeming has to wait.
        let moving = with(["0.26", recent, "0.26", "0.26"]);
        assert_eq!(moving.market().unwrap().stress, falls, "{recent}");
        assert_eq!(moving.stopped(), Vec::from_iter(falls.then_some(ActionKind::Redeem)));
        // A single block stops only liquidations.
        let jumped = with([recent, "0.26", "0.26", "0.26"]);
        assert!(!jumped.market().unwrap().stress);
        assert_eq!(jumped.stopped(), Vec::from_iter(far.then_some(ActionKind::Liquidate)));
    }
}

#[test]
fn depth_is_the_fair_quote_side_whatever_the_trades() {
    // At an average of 0.5: 8 M and 4 M, or 6.4 M and 5 M after a purchase.
    for reserves in [[8 * MILLION, 4 * MILLION], [6_400_000_000_000, 5 * MILLION]] {
        let pools = Pools::new(vec![pool(1, uatom(), uusdc(), reserves, ["0.5"; 4])]);
        assert_eq!(pools.market().unwrap().depth, Some(Uint128::new(4 * MILLION)));
    }
}

#[test]
fn depth_is_a_30_minute_average_and_decides_which_pool_counts() {
    let mut pools = Pools::new(vec![flat(1, uatom(), uusdc(), "0.5", 100_000)]);
    let lp = |lp: u128| Some(Uint128::new(lp));
    for (average, depth) in [(MILLION, 100_000), (MILLION / 2, 50_000), (3 * MILLION, 300_000)] {
        pools.change(|pools| pools[0].average_lp_supply = lp(average));
        assert_eq!(pools.market().unwrap().depth, lp(depth * 1_000_000));
    }
    // Liquidity provided a moment ago does not count yet.
    pools.change(|pools| pools[0].average_lp_supply = lp(MILLION / 2 - 1));
    assert_eq!(code(pools.market()), RefusalCode::PoolShallow);
    // Liquidity withdrawn a moment ago no longer counts.
    pools.change(|pools| {
        pools[0] = flat(1, uatom(), uusdc(), "0.5", 49_000);
        pools[0].average_lp_supply = lp(90 * MILLION);
    });
    assert_eq!(code(pools.market()), RefusalCode::PoolShallow);
}

#[test]
fn depths_add_up_without_pools_quoted_in_usdm() {
    let mut pools =
        Pools::new(vec![flat(1, uatom(), uusdc(), "0.5", 100_000), flat(2, uatom(), uusdc(), "0.5", 60_000)]);
    assert_eq!(pools.market().unwrap().depth, Some(Uint128::new(160_000_000_000)));
    let usdm = pools.usdm();
    pools.change(|pools| {
        pools.push(flat(3, uatom(), usdm.clone(), "0.5", 900_000));
        pools.push(flat(4, usdm, uusdc(), "1", 900_000));
    });
    pools.source(uatom(), vec![1, 2, 3]);
    let usdm = pools.usdm();
    pools.source(usdm, vec![4]);
    assert_eq!(pools.market().unwrap().depth, Some(Uint128::new(160_000_000_000)));
    // The pool quoted in USDM is deeper, but still not used.
    pools.change(|pools| pools[2].prices[0].twaps = vec![band("0.9"); 3]);
    assert_eq!(pools.market().unwrap().mint, price("0.5"));
}

#[test]
fn a_quote_asset_off_its_peg_changes_price_and_depth() {
    let mut pools = Pools::new(vec![flat(1, uatom(), uusdc(), "0.5", 100_000)]);
    pools.oracle.owner_does(ExecuteMsg::SetSource { asset: uusdc(), source: fixed("0.9") }).unwrap();
    let market = pools.market().unwrap();
    assert_eq!((market.mint, market.redeem), (price("0.45"), price("0.45")));
    assert_eq!(market.depth, Some(Uint128::new(90_000_000_000)));
    pools.oracle.owner_does(ExecuteMsg::RemoveSource { asset: uusdc() }).unwrap();
    assert_eq!(code(pools.market()), RefusalCode::PoolShallow);
}

#[test]
fn a_pool_must_be_deep_and_old_enough() {
    let mut pools = Pools::new(vec![flat(1, uatom(), uusdc(), "0.5", 50_000)]);
    pools.market().unwrap();
    pools.change(|pools| pools[0].reserves[1] -= Uint128::new(1_000_000));
    let refusal = pools.market().unwrap_err();
    assert_eq!((refusal.code, refusal.limit.as_str()), (RefusalCode::PoolShallow, "50000000000"));
    assert!(refusal.message.ends_with("native:uatom"), "names the priced asset: {refusal}");
    use ActionKind::{Liquidate, Mint, Redeem};
    assert_eq!(pools.stopped(), [Mint, Redeem, Liquidate]);
    // It can still be displayed.
    assert_eq!(pools.inspect().price.unwrap().median, price("0.5"));
    pools.change(|pools| {
        pools[0] = flat(1, uatom(), uusdc(), "0.5", 50_000);
        pools[0].age = 1_799;
    });
    let refusal = pools.market().unwrap_err();
    assert_eq!((refusal.code, refusal.value.as_str()), (RefusalCode::PoolYoung, "1799"));
    pools.change(|pools| pools[0].age = 1_800);
    pools.market().unwrap();
}

#[test]
fn pools_quoted_in_usdm_are_used_only_without_a_deep_enough_alternative() {
    let usdm = AssetUnchecked::cw20(Oracle::empty().usdm.to_string());
    let pools = vec![
        flat(1, uatom(), uusdc(), "0.5", 40_000),
        flat(2, uatom(), usdm.clone(), "0.6", 100_000),
        flat(3, usdm.clone(), uusdc(), "0.98", 200_000),
    ];
    let mut pools = Pools::new(pools);
    pools.source(usdm, vec![3]);
    // 0.6 USDM at 0.98.
    let market = pools.market().unwrap();
    assert_eq!((market.mint, market.redeem), (price("0.588"), price("0.588")));
    // The depth is only that of the other pool.
    assert_eq!(market.depth, Some(Uint128::new(40_000_000_000)));
    let inspect = pools.inspect();
    let path: Vec<(String, Option<u32>)> =
        inspect.path.into_iter().map(|leg| (leg.source, leg.pool)).collect();
    let expected = [("twap".into(), Some(2)), ("twap".into(), Some(3)), ("fixed".into(), None)];
    assert_eq!(path, expected);
    // USDM counts as at most a dollar, and not at all below 0.95.
    pools.change(|pools| pools[2].prices[0].twaps = vec![band("1.04"); 3]);
    pools.change(|pools| pools[2].prices[0].spot = band("1.04"));
    assert_eq!(pools.market().unwrap().redeem, price("0.6"));
    pools.change(|pools| pools[2].prices[0].twaps[1] = band("0.9499"));
    assert_eq!(code(pools.market()), RefusalCode::OffPeg);
    // Once it is deep enough, the other pool is used.
    pools.change(|pools| pools[0] = flat(1, uatom(), uusdc(), "0.5", 50_000));
    assert_eq!(pools.market().unwrap().mint, price("0.5"));
    // If it is deep but too new, it is not.
    pools.change(|pools| pools[0].age = 60);
    assert_eq!(code(pools.market()), RefusalCode::PoolYoung);
}

#[test]
fn the_peg_is_taken_from_the_deepest_usable_pool() {
    let usdm = AssetUnchecked::cw20(Oracle::empty().usdm.to_string());
    let mut pools = Pools::new(vec![
        flat(1, uatom(), uusdc(), "0.5", 100_000),
        flat(2, usdm.clone(), uusdc(), "0.94", 60_000),
        flat(3, usdm.clone(), uusdc(), "0.99", 200_000),
    ]);
    assert_eq!(pools.peg(), None);
    pools.source(usdm, vec![2, 3]);
    assert_eq!(pools.peg(), Some(Peg { twap_30m: price("0.99"), age: DAY }));
    // Nor is one in which nobody can trade.
    pools.change(|pools| pools[2].paused = true);
    assert_eq!(pools.peg(), Some(Peg { twap_30m: price("0.94"), age: DAY }));
    pools.change(|pools| pools[1].paused = true);
    assert_eq!(pools.peg(), None);
    pools.change(|pools| pools.iter_mut().for_each(|pool| pool.paused = false));
    pools.change(|pools| pools[2] = flat(3, pools[2].assets[0].asset.clone().into(), uusdc(), "0.99", 1_000));
    assert_eq!(pools.peg(), Some(Peg { twap_30m: price("0.94"), age: DAY }));
    // A stable pool: half of D.
    pools.change(|pools| {
        pools[2].invariant =
            PoolInvariant::Stable(Uint256::from(140_000u128) * Uint256::from(10u128.pow(18)));
    });
    assert_eq!(pools.peg().unwrap().twap_30m, price("0.99"));
    pools.change(|pools| {
        pools[1].age = 10;
        pools[2].age = 10;
    });
    assert_eq!(pools.peg(), None);
}

#[test]
fn depth_stays_required_once_a_pool_was_registered() {
    let mut pools = Pools::new(vec![flat(1, uatom(), uusdc(), "0.5", 100_000)]);
    pools.oracle.owner_does(ExecuteMsg::SetSource { asset: uatom(), source: fixed("0.5") }).unwrap();
    assert_eq!(pools.market().unwrap().depth, Some(Uint128::zero()));
    let mut other = Oracle::empty();
    other.owner_does(ExecuteMsg::SetSource { asset: uatom(), source: fixed("0.5") }).unwrap();
    let response: MarketResponse = other.query(QueryMsg::Market { asset: uatom() });
    assert_eq!(response.market.unwrap().depth, None);
}

#[test]
fn a_pool_prices_only_its_base() {
    let mut pools = Pools::new(vec![flat(1, uatom(), uusdc(), "0.5", 100_000)]);
    for asset in [AssetUnchecked::native("uosmo"), uusdc()] {
        pools.source(asset.clone(), vec![1]);
        let response: MarketResponse = pools.oracle.query(QueryMsg::Market { asset });
        assert_eq!(response.refusal.unwrap().code, RefusalCode::PoolShallow);
    }
}

#[test]
fn long_chains_and_cycles_of_sources_have_no_price() {
    let mut pools = Pools::new(vec![
        flat(1, uatom(), AssetUnchecked::native("uosmo"), "0.5", 100_000),
        flat(2, AssetUnchecked::native("uosmo"), uatom(), "2", 100_000),
    ]);
    pools.source(AssetUnchecked::native("uosmo"), vec![2]);
    assert!(pools.market().is_err());
    // Three sources in a row give a price, four do not.
    let chain = |names: &[&str]| {
        let asset = |name: &str| AssetUnchecked::native(name);
        let pools: Vec<_> = names
            .windows(2)
            .zip(10..)
            .map(|(pair, id)| flat(id, asset(pair[0]), asset(pair[1]), "1", 100_000))
            .collect();
        let mut pools = Pools::new(pools.clone());
        for observation in pools.pools.clone() {
            pools.source(observation.assets[0].asset.clone().into(), vec![observation.pool]);
        }
        pools.market().is_ok()
    };
    assert!(chain(&["uatom", "uosmo", "uusdc"]));
    assert!(!chain(&["uatom", "uosmo", "ujuno", "uusdc"]));
}

#[test]
fn a_guarded_source_counts_as_one_link_of_a_chain() {
    let uosmo = || AssetUnchecked::native("uosmo");
    let mut pools =
        Pools::new(vec![flat(1, uatom(), uosmo(), "1", 100_000), flat(2, uosmo(), uusdc(), "1", 100_000)]);
    let sources = vec![pools.twap(vec![2]), pools.oracle.source(3, Default::default())];
    pools.oracle.set_source(uosmo(), SourceUnchecked::Guarded { sources, bound: Bps(200) });
    pools.oracle.report_all_of(&uosmo(), &["1"; 3]);
    pools.oracle.wait(1);
    assert_eq!(pools.market().unwrap().mint, price("1"));
}

#[test]
fn there_is_no_price_if_the_swap_contract_fails() {
    let mut pools = Pools::new(vec![flat(1, uatom(), uusdc(), "0.5", 100_000)]);
    pools.set(vec![]);
    assert_eq!(code(pools.market()), RefusalCode::NoPrice);
    assert_eq!(pools.inspect().price, None);
    assert_eq!(pools.stopped(), ActionKind::ALL);
}

#[test]
fn prices_below_the_minimum_are_refused() {
    let whole = [400_000_000_000 * MILLION, MILLION];
    for (windows, refused) in [
        (["0.000000000001"; 4], None),
        (["0.000000000000999999"; 4], Some(RefusalCode::InvalidPrice)),
        // At a price of zero, the pool has no depth either.
        (["0"; 4], Some(RefusalCode::PoolShallow)),
        (
            ["0.000000000001", "0.000000000000999999", "0.000000000001", "0.000000000001"],
            Some(RefusalCode::InvalidPrice),
        ),
    ] {
        let pools = Pools::new(vec![pool(1, uatom(), uusdc(), whole, windows)]);
        assert_eq!(pools.market().err().map(|refusal| refusal.code), refused, "{windows:?}");
    }
}

#[test]
fn under_stress_spot_counts_like_an_average() {
    for (spot, least) in [("0.247", "0.26"), ("0.2469", "0.2469"), ("0.28", "0.26")] {
        let windows = [spot, "0.26", "0.26", "0.26"];
        let pools = Pools::new(vec![pool(1, uatom(), uusdc(), [8 * MILLION, 2 * MILLION], windows)]);
        assert_eq!(pools.market().unwrap().mint, price(least), "{spot}");
        assert_eq!(pools.inspect().price.unwrap().band.low, price(least));
    }
}

#[test]
fn pools_whose_quote_asset_has_no_price_do_not_count_towards_depth() {
    let uosmo = || AssetUnchecked::native("uosmo");
    let mut pools =
        Pools::new(vec![flat(1, uatom(), uusdc(), "0.5", 100_000), flat(2, uatom(), uosmo(), "0.5", 90_000)]);
    let depth = |pools: &Pools| pools.market().unwrap().depth.unwrap().u128() / 1_000_000;
    pools.oracle.owner_does(ExecuteMsg::SetSource { asset: uosmo(), source: fixed("1") }).unwrap();
    assert_eq!(depth(&pools), 190_000);
    pools.oracle.owner_does(ExecuteMsg::Pause { asset: uosmo() }).unwrap();
    assert_eq!(depth(&pools), 100_000);
}

/// In the first block after a halt, the pool still reports its old price.
#[test]
fn pools_provide_prices_from_the_second_block_after_a_gap() {
    let mut pools = Pools::new(vec![flat(1, uatom(), uusdc(), "0.5", 100_000)]);
    let source = pools.oracle.source(4, Default::default());
    pools.oracle.owner_does(ExecuteMsg::SetSource { asset: uusdc(), source }).unwrap();
    for (silent, tells) in [(1_801, false), (100, true), (1_800, true), (1_801, false), (700_000, false)] {
        pools.oracle.wait(silent);
        pools.oracle.report_all(&["1", "1", "1", "1"]);
        assert_eq!(
            pools.market().err().map(|refusal| refusal.code),
            (!tells).then_some(RefusalCode::NoPrice)
        );
        // USDC has a price immediately.
        pools.oracle.assert_band("1", "1", "1");
        pools.oracle.wait(1);
        pools.market().unwrap();
        pools.oracle.report(0, "1").unwrap();
        pools.market().unwrap();
    }
    pools.oracle.assert_invariants();
}

#[test]
fn paused_pools_provide_no_price() {
    let mut pools = Pools::new(vec![flat(1, uatom(), uusdc(), "0.5", 100_000)]);
    pools.change(|pools| pools[0].paused = true);
    let refusal = pools.market().unwrap_err();
    assert_eq!((refusal.code, refusal.value.as_str()), (RefusalCode::Paused, "swap:1"));
    use ActionKind::{Liquidate, Mint, Redeem};
    assert_eq!(pools.stopped(), [Mint, Redeem, Liquidate]);
    assert_eq!(pools.inspect().price.unwrap().median, price("0.5"));
}

#[test]
fn a_shallow_pool_does_not_hide_its_pause() {
    let mut pools = Pools::new(vec![flat(1, uatom(), uusdc(), "0.5", 1_000)]);
    assert_eq!(code(pools.market()), RefusalCode::PoolShallow);
    pools.change(|pools| pools[0].paused = true);
    assert_eq!(code(pools.market()), RefusalCode::Paused);
}

#[test]
fn a_quote_asset_without_a_price_does_not_hide_the_pause_of_its_pool() {
    let mut pools = Pools::new(vec![flat(1, uatom(), uusdc(), "0.5", 100_000)]);
    pools.oracle.owner_does(ExecuteMsg::RemoveSource { asset: uusdc() }).unwrap();
    assert_eq!(code(pools.market()), RefusalCode::PoolShallow);
    pools.change(|pools| pools[0].paused = true);
    assert_eq!(code(pools.market()), RefusalCode::Paused);
}
