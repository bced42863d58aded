//! The genesis of the local test chain.

use mars_node::{Disk, DiskError, Genesis};

/// The same chain as `scripts/localnet` runs: chain id, coins and test accounts.
pub const LOCAL: &str = include_str!("../../marsd/assets/genesis.json");

/// The coins that local chains did not have before 0.16.0.
const LATER_COINS: [&str; 2] = ["uusdm", "uxms"];

/// The genesis with which to open `disk`. A chain that was created before `genesis` had USDM and XMS coins
/// continues without them.
pub fn for_stored_chain(genesis: Genesis, disk: &Disk) -> Result<Genesis, DiskError> {
    let stored = disk.genesis()?.and_then(|json| serde_json::from_str::<Genesis>(&json).ok());
    Ok(stored.filter(|stored| *stored == without_later_coins(genesis.clone())).unwrap_or(genesis))
}

fn without_later_coins(mut genesis: Genesis) -> Genesis {
    let is_kept = |coin: &&str| !LATER_COINS.iter().any(|denom| coin.ends_with(denom));
    let balances = genesis.accounts.iter_mut().map(|account| &mut account.coins);
    for coins in balances.chain([&mut genesis.min_gas_prices]) {
        *coins = coins.split(',').filter(is_kept).collect::<Vec<_>>().join(",");
    }
    genesis.metadata.retain(|coin| !LATER_COINS.contains(&coin.denom.as_str()));
    genesis
}
