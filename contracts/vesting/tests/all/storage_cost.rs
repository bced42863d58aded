//! Storage gas per call, which must not depend on the number of accounts.

use cosmwasm_std::testing::{message_info, mock_env, MockApi, MockQuerier};
use cosmwasm_std::{to_json_binary, Addr, DepsMut, Empty, Env, QuerierWrapper, Uint128};
use cw20::Cw20ReceiveMsg;
use mars_testing::Meter;
use mars_types::vesting::{Cw20HookMsg, ExecuteMsg, GrantorRole, GrantorUnchecked, InstantiateMsg};
use mars_vesting::contract::{execute, instantiate};

use super::ONE;

struct Chain {
    storage: Meter,
    env: Env,
    xms: Addr,
    farm: Addr,
}

fn api() -> MockApi {
    MockApi::default().with_prefix("mars")
}

impl Chain {
    fn new() -> Self {
        let mut env = mock_env();
        env.block.height = 10_000_000;
        let (xms, farm) = (api().addr_make("xms"), api().addr_make("farm"));
        let mut chain = Self { storage: Meter::default(), env, xms, farm };
        let owner = api().addr_make("owner");
        let msg = InstantiateMsg {
            owner: owner.to_string(),
            xms: chain.xms.to_string(),
            grantors: vec![GrantorUnchecked { address: chain.farm.to_string(), role: GrantorRole::Farm }],
        };
        let env = chain.env.clone();
        chain.with(|deps| instantiate(deps, env, message_info(&owner, &[]), msg).unwrap());
        chain
    }

    fn with<T>(&mut self, call: impl FnOnce(DepsMut) -> T) -> T {
        let querier = MockQuerier::<Empty>::new(&[]);
        call(DepsMut { storage: &mut self.storage, api: &api(), querier: QuerierWrapper::new(&querier) })
    }

    /// Gas of a harvest three days after the last one.
    fn harvest(&mut self, to: &Addr, seconds: u64) -> usize {
        self.env.block.height += 1;
        self.env.block.time = self.env.block.time.plus_seconds(seconds);
        let msg = to_json_binary(&Cw20HookMsg::Harvest { to: to.to_string() }).unwrap();
        let hook = Cw20ReceiveMsg { sender: self.farm.to_string(), amount: Uint128::new(1_000 * ONE), msg };
        let (env, xms) = (self.env.clone(), self.xms.clone());
        self.storage.gas();
        self.with(|deps| execute(deps, env, message_info(&xms, &[]), ExecuteMsg::Receive(hook)).unwrap());
        self.storage.gas()
    }
}

/// An account holds at most 59 harvest entries.
#[test]
fn a_harvest_costs_the_same_with_more_people_and_is_bounded_by_time() {
    let mut chain = Chain::new();
    let regular = api().addr_make("regular");
    let first = chain.harvest(&regular, 1);
    // From the second on, the previous votes are recorded too.
    let second = chain.harvest(&regular, 1);
    for number in 0..300 {
        chain.harvest(&api().addr_make(&format!("one of many {number}")), 1);
    }
    let crowded = chain.harvest(&regular, 1);
    assert!(crowded <= second + 300, "{second}, and {crowded} among 300");
    for _ in 0..70 {
        chain.harvest(&regular, 259_200);
    }
    let oldest = chain.harvest(&regular, 259_200);
    assert!(first <= 24_000 && oldest <= 56_000, "the first costs {first}, the 73rd {oldest}");
    assert!(chain.harvest(&regular, 259_200) <= oldest + 300);
}
