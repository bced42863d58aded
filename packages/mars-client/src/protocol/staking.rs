//! The staking of XMS.

use mars_types::staking::{AprResponse, ConfigResponse, PoolResponse, QueryMsg, StakerResponse};

use crate::network::names::STAKING;

contract! {
    /// The staking of XMS.
    Staking = staking(STAKING);

    Config => fn config() -> ConfigResponse;
    Pool => fn pool() -> PoolResponse;
    Apr => fn apr() -> AprResponse;
    Staker => fn staker(address: String) -> StakerResponse;
}
