//! Upgrading items.

use mars_sandbox::refused;
use mars_types::membership::ExecuteMsg;
use mars_types::RefusalCode;

use super::world::{code, World};

fn forge(keep: &str, burn: &str) -> ExecuteMsg {
    ExecuteMsg::Forge { keep: keep.into(), burn: burn.into() }
}

/// Forges an item of this level. Returns its id and the number of items minted.
fn item(world: &mut World, level: u8) -> (String, u32) {
    if level == 1 {
        return (world.mint("ada", 3).unwrap(), 1);
    }
    let ((keep, some), (burn, others)) = (item(world, level - 1), item(world, level - 1));
    world.execute("ada", &forge(&keep, &burn)).unwrap();
    (keep, some + others)
}

#[test]
fn items_required_per_level() {
    for (level, items) in [(2, 2), (3, 4), (4, 8), (5, 16)] {
        let mut world = World::new();
        assert_eq!(item(&mut world, level).1, items);
        assert_eq!((world.drop(3).minted, world.drop(3).alive), (items, 1));
        world.assert_invariants();
    }
}

#[test]
fn forging_requires_two_matching_unequipped_items() {
    let mut world = World::new();
    let (second, _) = item(&mut world, 2);
    let [one, other] = [0; 2].map(|_| world.mint("ada", 3).unwrap());
    let [captain, another] = [0; 2].map(|_| world.mint("ada", 2).unwrap());
    let foreign = world.mint("bo", 3).unwrap();
    for (keep, burn) in [(&second, &one), (&one, &one), (&captain, &another)] {
        assert_eq!(code(world.execute("ada", &forge(keep, burn))), RefusalCode::InvalidInput);
    }
    assert_eq!(code(world.execute("ada", &forge(&one, &foreign))), RefusalCode::Unauthorized);
    world.wear("ada", &one).unwrap();
    refused(world.execute("ada", &forge(&one, &other)), RefusalCode::Worn, &one, "an unequipped token");
    refused(world.execute("ada", &forge(&other, &one)), RefusalCode::Worn, &one, "an unequipped token");
    world.take_off("ada", &one).unwrap();
    world.execute("ada", &forge(&other, &one)).unwrap();
}

#[test]
fn level_5_is_the_highest() {
    let mut world = World::new();
    let [(one, _), (other, _)] = [0; 2].map(|_| item(&mut world, 5));
    refused(world.execute("ada", &forge(&one, &other)), RefusalCode::InvalidInput, 5, "1 to 4");
}

#[test]
fn forging_emits_the_cw721_burn_attributes() {
    let mut world = World::new();
    let [keep, burn] = [0; 2].map(|_| world.mint("ada", 3).unwrap());
    let events = world.execute("ada", &forge(&keep, &burn)).unwrap().events;
    let wasm = events.iter().find(|event| event.ty == "wasm").unwrap();
    let found: Vec<(&str, &str)> = wasm.attributes.iter().map(|entry| (&*entry.key, &*entry.value)).collect();
    let ada = world.account("ada");
    let expected = [("action", "forge"), ("action", "burn"), ("sender", ada.as_str()), ("token_id", &burn)];
    assert_eq!(found[1..], expected);
}
