//! Attack: deliberate timeouts, to raise the inbound limit for forged vouchers.

use mars_types::RefusalCode::BridgeLimit;

use super::world::{home, refused, World};
use super::ONE;

#[test]
fn only_acknowledged_transfers_credit_the_inbound_limit() {
    let floor = 10_000 * ONE;
    let mut world = World::new(1_000_000 * ONE, floor);
    let packet = world.send(30_000 * ONE).unwrap();
    world.receive(home(floor)).unwrap();
    for _ in 0..3 {
        let late = world.send(20_000 * ONE).unwrap();
        world.time_out(&late);
        let failed = world.send(20_000 * ONE).unwrap();
        world.fail(&failed);
        refused(world.receive(home(1)), BridgeLimit, 1, 0);
    }
    world.arrive(&packet);
    world.confirm(&packet);
    assert_eq!(world.levels()[1], 30_000 * ONE);
}
