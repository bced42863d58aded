//! The fee collector.

use mars_types::collector::{ConfigResponse, ConvertReceipt, DistributeReceipt, QueryMsg, RoutesResponse};
use mars_types::{AssetUnchecked, Simulation};

use crate::network::names::COLLECTOR;

contract! {
    /// The fee collector.
    Collector = collector(COLLECTOR);

    Config => fn config() -> ConfigResponse;
    Routes => fn routes() -> RoutesResponse;
    SimulateConvert => fn simulate_convert(asset: AssetUnchecked) -> Simulation<ConvertReceipt>;
    SimulateDistribute => fn simulate_distribute() -> Simulation<DistributeReceipt>;
}
