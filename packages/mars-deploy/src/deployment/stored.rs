//! Deployment files that released versions have read. Never edit them.

use std::path::{Path, PathBuf};

use super::Deployment;

const MINTER: &str = "mars1qpfeuun0k8fu7quw3vst0g9g9344w6phrxt99d";

fn stored(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../mars-client/tests/stored").join(name)
}

#[test]
fn deployment_file() {
    let deployment = Deployment::load(&stored("0.1.0/local.toml")).unwrap();
    let names: Vec<&str> = deployment.contracts.iter().map(|contract| contract.name.as_str()).collect();
    let all = ["usdm", "xms", "oracle", "treasury", "swap", "staking", "collector", "governance"];
    assert_eq!(names, all);
    assert_eq!(deployment.sources[3].opening.unwrap().to_string(), "0.25");
    assert_eq!((deployment.assets.len(), deployment.pools.len(), deployment.routes.len()), (3, 3, 2));
    assert_eq!(deployment.hand_over.as_deref(), Some("governance"));
}

#[test]
fn deployment_files_with_the_launch_and_the_bridge() {
    let load = |name| Deployment::load(&stored("0.15.0").join(name)).unwrap();
    let local = load("local.toml");
    assert_eq!((local.contracts.len(), local.pools.len(), local.collateral.len()), (16, 4, 2));
    assert_eq!(load("before-launch.toml").contracts.len(), 16, "it extends local.toml");
    assert_eq!(load("bridge.toml").contracts[0].name, "bridge");
}

#[test]
fn deployment_file_with_a_bond_and_changes_to_its_base() {
    let path = stored("0.16.0/mars-chain.toml");
    let deployment = Deployment::load(&path).unwrap();
    let Deployment { surplus, fee_reserve, bond, .. } = deployment.clone();
    assert_eq!((surplus.as_deref(), fee_reserve.as_deref()), (Some("500000USDC"), Some("1000XMS")));
    let bond = bond.unwrap();
    assert_eq!(
        (bond.amount.as_str(), bond.validators.len(), bond.min_validators),
        ("150000000XMS", 1, Some(1))
    );
    let init =
        |name| deployment.contracts.iter().find(|contract| contract.name == name).map(|found| &found.init);
    assert_eq!(init("governance").unwrap()["pace"], "network");
    assert_eq!(init("treasury").unwrap()["guardian"]["address"], MINTER);
    assert_eq!(
        deployment.sources[0].feeders.as_ref().unwrap()[0],
        "mars1a7r39n8m75r2mtcuq2cvanpawyxlsxnqr3ff4h"
    );
    assert_eq!(init("usdm").unwrap()["coin"], "uusdm");
    assert!(init("gateway").is_some() && init("bond").is_some() && init("sale").is_none());
}
