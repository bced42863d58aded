//! Instantiation, parameters and migration.

use cosmwasm_std::{to_json_binary, Empty, WasmMsg};
use mars_testing::Actor::Owner;
use mars_testing::{Contract, Mars};
use mars_types::fixed_income::{CollateralTerms, ExecuteMsg, InstantiateMsg, Params};
use mars_types::{Bps, RefusalCode};

use super::world::{World, MATURITY, ONE};

#[test]
fn instantiation_rejects_invalid_input() {
    let mut mars = Mars::deploy();
    let good = InstantiateMsg {
        owner: Owner.addr().into_string(),
        guardian: None,
        usdm: mars.usdm.to_string(),
        treasury: mars.treasury.to_string(),
        oracle: mars.oracle.to_string(),
        fee_collector: mars.collector.to_string(),
        params: None,
    };
    let code_id = mars.store_code(Contract::FixedIncome);
    let mut install = |msg: &InstantiateMsg| {
        let (msg, label) = (to_json_binary(msg).unwrap(), "fixed income".into());
        let instantiate = WasmMsg::Instantiate { admin: None, code_id, msg, funds: vec![], label };
        mars.transact(Owner, vec![instantiate.into()])
    };
    install(&good).unwrap();
    let params = Some(Params { slope: Bps(499), ..Params::default() });
    let bad = [
        InstantiateMsg { owner: "Mars".into(), ..good.clone() },
        InstantiateMsg { treasury: "?".into(), ..good.clone() },
        InstantiateMsg { params, ..good },
    ];
    for msg in bad {
        assert_eq!(install(&msg).unwrap_err().code, RefusalCode::InvalidInput);
    }
}

#[test]
fn parameters_stay_within_their_bounds() {
    let good = Params::default();
    let level = |factor, line| {
        let [_, gold, layer_one] = good.levels;
        [CollateralTerms { factor: Bps(factor), line: Bps(line) }, gold, layer_one]
    };
    let bad = [
        Params { floor: Bps(1_001), ..good },
        Params { slope: Bps(5_001), ..good },
        Params { fee: Bps(99), ..good },
        Params { to_reserve: Bps(10_001), ..good },
        Params { levels: level(999, 9_000), ..good },
        Params { levels: level(8_501, 9_000), ..good },
        Params { levels: level(8_000, 8_499), ..good },
        Params { bonus: Bps(299), ..good },
        Params { least: Bps(501), ..good },
        Params { late: Bps(51), ..good },
        Params { grace: 86_399, ..good },
        Params { min_debt: (10 * ONE - 1).into(), ..good },
        Params { goal: Bps(2_001), ..good },
    ];
    let mut world = World::new();
    for params in bad {
        let refusal = world.execute("owner", &ExecuteMsg::UpdateParams { params }).unwrap_err();
        assert_eq!(refusal.code, RefusalCode::InvalidInput, "{params:?}");
    }
}

/// A maturity keeps the parameters it opened with.
#[test]
fn new_parameters_apply_only_to_new_maturities() {
    let mut world = World::with_market();
    let params = Params { floor: Bps(1_000), late: Bps(50), bonus: Bps(800), ..Params::default() };
    world.execute("owner", &ExecuteMsg::UpdateParams { params }).unwrap();
    assert_eq!((world.date(MATURITY).terms, world.date(MATURITY).rate.u128()), (Params::default(), 800));
    let date = mars_fixed_income::dates::next(world.mars.now())[0];
    world.provide("ada", date, 100 * ONE, 0).unwrap();
    assert_eq!(world.date(date).terms, params);
}

#[test]
fn migration_requires_a_newer_version() {
    let mut world = World::with_market();
    let migrate = WasmMsg::Migrate {
        contract_addr: world.mars.fixed_income.to_string(),
        new_code_id: world.mars.store_code(Contract::FixedIncome),
        msg: to_json_binary(&Empty {}).unwrap(),
    };
    let migrated = world.mars.transact(Owner, vec![migrate.clone().into()]);
    assert_eq!(migrated.unwrap_err().code, RefusalCode::NotNewer);
    world.store(|storage| {
        cw2::set_contract_version(storage, "mars:fixed-income", "0.0.1").unwrap();
    });
    world.mars.transact(Owner, vec![migrate.into()]).unwrap();
    world.assert_invariants();
}
