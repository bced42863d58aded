//! Instantiation and migration.

use mars_types::bridge::{ConfigResponse, InstantiateMsg, QueryMsg};
use mars_types::RefusalCode::{InvalidInput, NotNewer};

use super::world::{account, World};
use super::ONE;

#[test]
fn invalid_instantiations_are_rejected() {
    let mut world = World::unlisted();
    let good = || InstantiateMsg {
        owner: account("owner").into_string(),
        guardian: None,
        usdm: account("usdm").into_string(),
        xms: account("xms").into_string(),
    };
    let bad = [
        InstantiateMsg { owner: "Mars".into(), ..good() },
        InstantiateMsg { usdm: "USDM".into(), ..good() },
        InstantiateMsg { xms: "osmo1xms".into(), ..good() },
    ];
    for msg in bad {
        assert_eq!(world.instantiate(msg).unwrap_err().code, InvalidInput);
    }
    world.instantiate(good()).unwrap();
    assert_eq!(world.query::<ConfigResponse>(QueryMsg::Config {}).xms, account("xms"));
}

#[test]
fn only_a_newer_version_replaces_it() {
    let mut world = World::new(ONE, 10_000 * ONE);
    assert_eq!(world.migrate().unwrap_err().code, NotNewer);
}
