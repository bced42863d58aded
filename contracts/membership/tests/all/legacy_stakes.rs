//! The staking contract can read state that predates boosts.

use cosmwasm_std::testing::{mock_dependencies, mock_env, MockApi};
use mars_storage::{PackedItem, PackedMap};
use mars_types::stream::Stream;
use staking::contract::migrate;
use staking::state::{FormerPool, FormerStaker, Pool, Staker, POOL, STAKERS};

#[test]
fn legacy_pools_migrate_and_legacy_stakers_still_load() {
    let mut deps = mock_dependencies();
    let ada = MockApi::default().addr_make("ada");
    for delegate in [None, Some(ada.clone())] {
        let stream = Stream { total: 461_501_000_000, duration: 15_552_000, elapsed: 7 };
        let pool = FormerPool {
            staked: 5,
            staked_since: 3,
            unbonding: 1,
            index: 10u128.pow(18),
            updated: 1_700_006_400,
            emission: stream,
            buy_back: Stream::default(),
            unclaimed: 9,
        };
        PackedItem::new("pool").save(&mut deps.storage, &pool).unwrap();
        let staker = FormerStaker { stake: 5, delegated: 2, index: 7, owed: 1, power_since: 3, delegate };
        let former = PackedMap::<&cosmwasm_std::Addr, FormerStaker>::new("staker");
        former.save(&mut deps.storage, &ada, &staker).unwrap();
        cw2::set_contract_version(&mut deps.storage, "mars:staking", "0.2.0").unwrap();

        migrate(deps.as_mut(), mock_env(), mars_types::staking::MigrateMsg {}).unwrap();
        let Pool { staked, unclaimed, emission, bonus, .. } = POOL.load(&deps.storage).unwrap();
        assert_eq!((staked, unclaimed, emission, bonus), (5, 9, stream, 0));
        let Staker { stake, power_since, delegate, boost, .. } = STAKERS.load(&deps.storage, &ada).unwrap();
        assert_eq!((stake, power_since, delegate, boost), (5, 3, staker.delegate, 0));
    }
}
