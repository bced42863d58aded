//! Storage gas for a claim in a campaign with a million recipients.

use cosmwasm_std::testing::{message_info, mock_env, MockApi, MockQuerier};
use cosmwasm_std::{to_json_binary, Addr, DepsMut, Empty, Env, HexBinary, QuerierWrapper};
use cw20::Cw20ReceiveMsg;
use mars_airdrop::contract::{execute, instantiate};
use mars_merkle::{proof_length, root_of, Hash, Leaf};
use mars_testing::Meter;
use mars_types::airdrop::{Cw20HookMsg, ExecuteMsg, InstantiateMsg, MAX_LEAVES};

use super::ONE;

/// An arbitrary sibling hash. The test derives the root from the proof.
const SIBLING: Hash = [7; 32];

#[test]
fn claim_gas_is_low_at_any_index_among_a_million() {
    let api = MockApi::default().with_prefix("mars");
    let (owner, xms, vesting) = (api.addr_make("owner"), api.addr_make("xms"), api.addr_make("vesting"));
    let mut env = mock_env();
    env.contract.address = api.addr_make("airdrop");
    let mut storage = Meter::default();
    let mut call = |sender: &Addr, msg: Option<ExecuteMsg>, env: &Env| {
        let querier = MockQuerier::<Empty>::new(&[]);
        storage.gas();
        let deps = DepsMut { storage: &mut storage, api: &api, querier: QuerierWrapper::new(&querier) };
        let info = message_info(sender, &[]);
        match msg {
            Some(msg) => execute(deps, env.clone(), info, msg).unwrap(),
            None => {
                let (owner, xms, vesting) = (owner.to_string(), xms.to_string(), vesting.to_string());
                let msg = InstantiateMsg { owner, guardian: None, xms, vesting };
                instantiate(deps, env.clone(), info, msg).unwrap()
            }
        };
        storage.gas()
    };
    call(&owner, None, &env);
    let proof = vec![SIBLING; usize::try_from(proof_length(MAX_LEAVES)).unwrap()];
    let mut costs = vec![];
    for (label, index) in [("a", 0u32), ("b", 777_777), ("c", MAX_LEAVES - 1)] {
        let account = api.addr_make("account");
        let leaf = Leaf {
            contract: env.contract.address.as_str(),
            label,
            index,
            account: account.as_str(),
            amount: ONE,
        };
        let root = root_of(leaf.hash().unwrap(), index, &proof).into();
        let open = Cw20HookMsg::Open {
            label: label.into(),
            root,
            leaves: MAX_LEAVES,
            start: None,
            end: None,
            schedule: None,
        };
        let msg = to_json_binary(&open).unwrap();
        let hook = Cw20ReceiveMsg { sender: owner.to_string(), amount: (2 * ONE).into(), msg };
        call(&xms, Some(ExecuteMsg::Receive(hook)), &env);
        let proof = proof.iter().map(|hash| HexBinary::from(*hash)).collect();
        let claim = ExecuteMsg::Claim { label: label.into(), index, amount: ONE.into(), proof };
        costs.push(call(&account, Some(claim), &env));
    }
    let (min, max) = (costs.iter().min().unwrap(), costs.iter().max().unwrap());
    assert!(*max <= 16_000 && max - min <= 600, "{costs:?}");
}
