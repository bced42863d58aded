//! Mars Swap.

mod liquidity;
mod trade;

use mars_types::AssetUnchecked;
use mars_types::pause::{PauseEntry, PausesResponse};
use mars_types::swap::{ConfigResponse, ObserveResponse, PoolResponse, PoolsResponse, QueryMsg, Switch};

pub use self::liquidity::{Deposit, Withdrawal};
pub use self::trade::{Pair, Swapped};
use crate::Result;
use crate::network::names::SWAP;
use crate::protocol::list::PAGE;

contract! {
    /// Mars Swap.
    Swap = swap(SWAP);

    Config => fn config() -> ConfigResponse;
    Ownership => fn ownership() -> cw_ownable::Ownership<String>;
    Pool => fn pool(pool: u32) -> PoolResponse;
    PoolOf => fn pool_of(stable: bool, assets: Vec<AssetUnchecked>) -> PoolResponse;
    Observe => fn observe(pools: Vec<u32>, windows: Vec<u64>) -> ObserveResponse;
}

impl Swap<'_> {
    /// Queries the pause switches of all pools.
    pub async fn all_pauses(self) -> Result<Vec<PauseEntry<Switch>>> {
        let after = |last: Option<&PauseEntry<Switch>>| {
            let start_after = last.map(|entry| {
                let (Switch::Swap(pool) | Switch::Provide(pool)) = entry.switch;
                pool
            });
            QueryMsg::Pauses { start_after, limit: PAGE }
        };
        self.mars.chain().list(self.mars.contract(SWAP)?, after, |page: PausesResponse<_>| page.pauses).await
    }

    /// Queries all pools.
    pub async fn all_pools(self) -> Result<Vec<PoolResponse>> {
        let after = |last: Option<&PoolResponse>| QueryMsg::Pools {
            start_after: last.map(|last| last.pool),
            limit: PAGE,
        };
        self.mars.chain().list(self.mars.contract(SWAP)?, after, |page: PoolsResponse| page.pools).await
    }
}
