//! Allowances by spender, compared with cw20-base.

use cosmwasm_std::testing::{MockApi, MockQuerier, MockStorage, message_info, mock_dependencies, mock_env};
use cosmwasm_std::{Addr, Api, Order, OwnedDeps, Storage, from_json, to_json_binary};
use cw20::{AllSpenderAllowancesResponse, AllowanceResponse, Cw20ExecuteMsg as Msg, Expiration};
use cw20_base::state::{ALLOWANCES, ALLOWANCES_SPENDER, BALANCES};
use mars_types::token::MigrateMsg;
use usdm_cw20::contract;

type Deps = OwnedDeps<MockStorage, MockApi, MockQuerier>;

/// Both tokens, with the same state.
struct Pair {
    ours: Deps,
    theirs: Deps,
}

impl Pair {
    fn execute(&mut self, sender: &Addr, msg: Msg) {
        let info = message_info(sender, &[]);
        contract::execute(self.ours.as_mut(), mock_env(), info.clone(), msg.clone()).unwrap();
        cw20_base::contract::execute(self.theirs.as_mut(), mock_env(), info, msg).unwrap();
    }

    /// Compares all pages, and returns the number of allowances.
    fn compare(&self, spender: &Addr) -> usize {
        let (mut count, mut start_after) = (0, None);
        loop {
            let spender = spender.to_string();
            let query =
                cw20_base::msg::QueryMsg::AllSpenderAllowances { spender, start_after, limit: Some(99) };
            let ours = from_json(to_json_binary(&query).unwrap()).unwrap();
            let ours = contract::query(self.ours.as_ref(), mock_env(), ours).unwrap();
            assert_eq!(ours, cw20_base::contract::query(self.theirs.as_ref(), mock_env(), query).unwrap());
            let page = from_json::<AllSpenderAllowancesResponse>(ours).unwrap().allowances;
            let Some(last) = page.last() else { return count };
            (count, start_after) = (count + page.len(), Some(last.owner.clone()));
        }
    }
}

/// The releases stored allowances by owner only. 300 are more than a migration indexes.
#[test]
fn allowances_of_earlier_versions_and_new_ones_are_listed() {
    for owners in [2u8, 150] {
        let api = MockApi::default();
        let spenders = ["first", "second"].map(|name| api.addr_make(name));
        // Accounts and contracts, whose addresses differ in length.
        let address =
            |n: u8| api.addr_humanize(&vec![n; if n.is_multiple_of(3) { 32 } else { 20 }].into()).unwrap();
        let owners: Vec<Addr> = (0..owners).map(address).collect();
        let mut pair = Pair { ours: mock_dependencies(), theirs: mock_dependencies() };
        let stored = AllowanceResponse { allowance: 7u128.into(), expires: Expiration::AtHeight(1 << 40) };
        for (owner, spender) in owners.iter().flat_map(|owner| spenders.iter().map(move |to| (owner, to))) {
            for storage in [&mut pair.ours.storage, &mut pair.theirs.storage] {
                ALLOWANCES.save(storage, (owner, spender), &stored).unwrap();
                BALANCES.save(storage, owner, &7u128.into()).unwrap();
            }
            ALLOWANCES_SPENDER.save(&mut pair.theirs.storage, (spender, owner), &stored).unwrap();
        }
        let [first, second] = &spenders;
        for version in ["0.15.0", "0.15.1"] {
            cw2::set_contract_version(&mut pair.ours.storage, "mars:usdm-cw20", version).unwrap();
            contract::migrate(pair.ours.as_mut(), mock_env(), MigrateMsg { coin: None }).unwrap();
            assert_eq!(pair.compare(first), owners.len());
        }
        let amount = 7u128.into();
        for owner in &owners {
            pair.execute(owner, Msg::DecreaseAllowance { spender: first.to_string(), amount, expires: None });
            let recipient = first.to_string();
            pair.execute(second, Msg::TransferFrom { owner: owner.to_string(), recipient, amount });
        }
        pair.execute(second, Msg::IncreaseAllowance { spender: first.to_string(), amount, expires: None });
        assert_eq!([pair.compare(first), pair.compare(second)], [1, owners.len()]);
    }
}

/// Marking a part as unindexed would make every later query scan it.
#[test]
fn a_migration_leaves_a_complete_index_alone() {
    let mut deps = mock_dependencies();
    let owner = message_info(&deps.api.addr_make("owner"), &[]);
    for number in 0..201 {
        let spender = deps.api.addr_make(&number.to_string()).into();
        let allow = Msg::IncreaseAllowance { spender, amount: 7u128.into(), expires: None };
        contract::execute(deps.as_mut(), mock_env(), owner.clone(), allow).unwrap();
    }
    cw2::set_contract_version(&mut deps.storage, "mars:usdm-cw20", "0.16.0").unwrap();
    let records = |deps: &Deps| deps.storage.range_keys(None, None, Order::Ascending).count();
    let before = records(&deps);
    contract::migrate(deps.as_mut(), mock_env(), MigrateMsg { coin: None }).unwrap();
    assert_eq!(records(&deps), before);
}
