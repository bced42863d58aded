//! A launched deployment in which every contract with a light message has something to lose.

use cw_multi_test::Executor;
use mars_testing::Actor::{Attacker, Guardian, Minter, Owner};
use mars_testing::Token::Usdc;
use mars_testing::{Contract, DropList, Mars, USDM_USDC};
use mars_types::airdrop;
use mars_types::membership::{self, Class};
use serde_json::json;

use super::savers::{self, SAVER};
use super::{Ledger, trader};
use crate::THOUSAND;
use crate::guarantees::law::{Law, Party};
use crate::guarantees::loans::BORROWER;
use crate::guarantees::world::World;
use crate::guarantees::{deployment, feeders, launch};
use crate::simulation::action::Dice;
use crate::simulation::search::Log;

/// The USDC that waits in the fee collector.
pub const FEES: u128 = 50 * THOUSAND;
pub const CAMPAIGN: &str = "welcome";
/// The membership drop that the DAO has created.
pub const FIRST_DROP: u32 = 1;

pub fn open(laws: Vec<Law>, log: Log) -> World {
    let file = deployment::load();
    let mut world = World::new(&file, laws, log);
    assert!(launch::launch(&mut world, &mut Dice::of(&[])).is_done());
    world.scene.dishonest = vec![Party::Guardian];
    world.scene.guard.revoked_until = u64::MAX;

    let mars = &mut world.mars;
    deployment::start_income(mars, &file);
    mars.give(Owner, mars.collector.clone(), Usdc, FEES);
    for who in [Owner, BORROWER] {
        mars.give_usdm(Minter, who, 500 * THOUSAND);
    }
    for farmer in [SAVER, Attacker] {
        let lp = mars.provide(farmer, USDM_USDC, &[60 * THOUSAND; 2]).unwrap().lp;
        mars.deposit_lp(farmer, USDM_USDC, lp.u128()).unwrap();
    }
    open_drops(mars);
    add_bridge(mars, world.sunset);
    mars.owe_refund(&SAVER.addr(), 10 * THOUSAND);
    feeders::wait(&mut world, 5);
    world.scene.light =
        Ledger { savers: savers::Holdings::of(&mut world), trader: trader::Account::of(&world) };
    world
}

fn open_drops(mars: &mut Mars) {
    let (dao, airdrop) = (mars.governance.clone(), mars.airdrop.clone());
    let list = DropList::new(mars, CAMPAIGN, &[(SAVER.addr(), 100 * THOUSAND)]);
    let (label, root, leaves) = (CAMPAIGN.into(), list.root(), list.leaves());
    let open = airdrop::Cw20HookMsg::Open { label, root, leaves, start: None, end: None, schedule: None };
    mars.send_xms(&dao, &airdrop, list.sum(), &open).unwrap();
    let drop = mars.free_drop(Class::BoardingPass);
    mars.tell_membership(&dao, &membership::ExecuteMsg::CreateDrop { drop }).unwrap();
}

/// Only a host chain has one.
pub fn add_bridge(mars: &mut Mars, sunset: u64) {
    let guardian = json!({"address": Guardian.addr(), "sunset": sunset});
    let init = json!({"owner": Owner.addr(), "guardian": guardian, "usdm": mars.usdm, "xms": mars.xms});
    let (code, dao) = (mars.store_code(Contract::Bridge), mars.governance.clone());
    mars.bridge = mars.app.instantiate_contract(code, Owner.addr(), &init, &[], "bridge", None).unwrap();
    mars.open_bridge();
    let add =
        json!({"update_contracts": {"add": [{"role": "bridge", "address": mars.bridge}], "remove": []}});
    mars.transact(&dao, vec![mars.call(&dao, &add)]).unwrap();
    deployment::hand_over(mars, &mars.bridge.clone());
}
