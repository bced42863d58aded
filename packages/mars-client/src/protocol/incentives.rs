//! The rewards for liquidity and trades.

use mars_types::Simulation;
use mars_types::incentives::{DaysResponse, HarvestReceipt, PoolsResponse, QueryMsg, StakerResponse};

use crate::network::names::INCENTIVES;

contract! {
    /// The rewards for liquidity and trades.
    Incentives = incentives(INCENTIVES);

    Pools => fn pools() -> PoolsResponse;
    Staker => fn staker(address: String) -> StakerResponse;
    Days => fn days(days: Vec<u32>, account: Option<String>) -> DaysResponse;
    SimulateClaimTrades => fn simulate_claim_trades(address: String, days: Vec<u32>)
        -> Simulation<HarvestReceipt>;
}
