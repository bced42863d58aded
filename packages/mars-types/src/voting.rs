//! The queries that the MarsDAO sends to its voting power sources.

use cosmwasm_schema::{QueryResponses, cw_serde};
use cosmwasm_std::Uint128;

/// Queries that every voting power source must implement.
#[cw_serde]
#[derive(QueryResponses)]
pub enum QueryMsg {
    /// Voting power of an account after block `height`: its own stake unless delegated away, plus the power
    /// delegated to it.
    #[returns(VotingPowerResponse)]
    VotingPower { address: String, height: u64 },
    /// Total voting power of all accounts after block `height`.
    #[returns(VotingPowerResponse)]
    TotalPower { height: u64 },
}

#[cw_serde]
#[derive(Copy)]
pub struct VotingPowerResponse {
    /// Voting power, in uxms.
    pub power: Uint128,
}
