//! Paying with other assets, and fees.

use mars_testing::{hop, refused};
use mars_types::payments::{ExecuteMsg, Invoice};
use mars_types::{Bps, RefusalCode};

use super::world::{btc, code, invoice, usdc, World, ONE};

#[test]
fn one_pool() {
    let mut world = World::new();
    let usdm = world.usdm.clone();
    world.open_pool([&usdc(), &usdm], [2_000_000 * ONE, 1_000_000 * ONE]);
    let (terms, signature, route) = (invoice(), world.signature(&invoice()), [hop(1, &usdm)]);
    refused(
        world.pay(&terms, &signature, &usdc(), 25_075_540, &route),
        RefusalCode::MaxIn,
        25_075_541,
        25_075_540,
    );
    let before = world.balance("buyer", &usdc());
    let receipt = world.pay(&terms, &signature, &usdc(), 30 * ONE, &route).unwrap();
    assert_eq!((receipt.cost.u128(), receipt.change.u128()), (25_075_541, 4_924_459));
    assert_eq!(world.balance("buyer", &usdc()) - before, 4_924_459);
    assert_eq!(world.balance("shop", &usdm), 12_500_000);
}

#[test]
fn two_pools() {
    let mut world = World::new();
    let usdm = world.usdm.clone();
    world.open_pool([&btc(), &usdc()], [500_000_000, 300_000 * ONE]);
    world.open_pool([&usdc(), &usdm], [500_000 * ONE; 2]);
    let (terms, signature) = (invoice(), world.signature(&invoice()));
    let route = [hop(1, &usdc()), hop(2, &usdm)];
    let receipt = world.pay(&terms, &signature, &btc(), 100_000, &route).unwrap();
    assert_eq!(receipt.cost.u128(), 20_961);
    assert_eq!(world.balance("shop", &usdm), 12_500_000);
}

#[test]
fn a_fee_is_rounded_up() {
    let mut world = World::new();
    refused(
        world.execute("owner", &ExecuteMsg::SetFee { fee: Bps(51) }),
        RefusalCode::InvalidInput,
        "51 bp",
        "0 bp to 50 bp",
    );
    world.execute("owner", &ExecuteMsg::SetFee { fee: Bps(50) }).unwrap();
    let mut fees = 0;
    for (usdm, fee) in [(12_500_000u128, 62_500), (10_000, 50), (10_001, 51)] {
        let terms = Invoice { id: usdm.to_string(), usdm: usdm.into(), ..invoice() };
        let signature = world.signature(&terms);
        let receipt = world.pay_usdm(&terms, &signature, usdm).unwrap();
        assert_eq!((receipt.fee.u128(), receipt.net.u128()), (fee, usdm - fee));
        fees += fee;
    }
    assert_eq!((world.mars.usdm_of(&world.mars.collector), world.merchant().fees.u128()), (fees, fees));
}

#[test]
fn the_route_must_end_in_usdm() {
    let mut world = World::new();
    let usdm = world.usdm.clone();
    world.open_pool([&btc(), &usdc()], [500_000_000, 300_000 * ONE]);
    let (terms, signature) = (invoice(), world.signature(&invoice()));
    for route in [vec![], vec![hop(1, &usdc())]] {
        assert_eq!(code(world.pay(&terms, &signature, &btc(), 100_000, &route)), RefusalCode::NotInPool);
    }
    let unknown = world.pay(&terms, &signature, &btc(), 100_000, &[hop(7, &usdm)]);
    assert_eq!(code(unknown), RefusalCode::NotFound);
}
