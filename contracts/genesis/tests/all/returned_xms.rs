//! Attack: send unclaimed XMS back to the DAO, so that more seems to circulate and more USDM can be minted.

use mars_testing::Actor::{Owner, Stranger};
use mars_testing::Mars;
use mars_types::launch::LaunchMode;
use mars_types::{genesis, sale, treasury};

use super::{DAY, MILLION};

#[test]
fn xms_that_returns_to_the_dao_does_not_circulate() {
    let mut mars = Mars::deploy();
    mars.new_genesis(mars.genesis_terms(LaunchMode::ExistingMarket {})).unwrap();
    mars.new_sale(mars.sale_terms()).unwrap();
    let add = vec![mars.genesis.to_string(), mars.sale.to_string()];
    mars.tell_treasury(Owner, &treasury::ExecuteMsg::UpdateNonCirculating { add, remove: vec![] }).unwrap();
    // The DAO of the test harness only knows the first genesis and sale.
    let dao = mars.governance.clone();
    mars.hand_over();
    for contract in [mars.genesis.clone(), mars.sale.clone()] {
        let mut storage = mars.app.contract_storage_mut(&contract);
        let api = cw_multi_test::MockApiBech32::new("mars");
        cw_ownable::initialize_owner(&mut *storage, &api, Some(dao.as_str())).unwrap();
    }
    mars.advance_fresh(20 * DAY);
    mars.finish_sale(Stranger).unwrap();
    let before = mars.epoch().circulating;
    mars.tell_genesis(Stranger, &genesis::ExecuteMsg::Recover {}).unwrap();
    mars.tell_sale(Stranger, &sale::ExecuteMsg::Recover {}).unwrap();
    assert_eq!(mars.xms_of(&dao), 50 * MILLION + mars.sale_terms().supply.u128());
    mars.next_epoch();
    assert_eq!(mars.epoch().circulating, before);
}
