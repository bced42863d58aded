//! The sale of XMS.

use cosmwasm_std::Uint128;
use mars_types::Simulation;
use mars_types::sale::{ConfigResponse, EventResponse, Outcome, QueryMsg};
use serde::Deserialize;

use crate::Result;
use crate::network::names::SALE;

contract! {
    /// The sale of XMS.
    Sale = sale(SALE);

    Config => fn config() -> ConfigResponse;
    Event => fn event() -> EventResponse;
    SimulateFinish => fn simulate_finish() -> Simulation<Outcome>;
}

/// What a finished sale has yet to pay out.
#[derive(Debug, Deserialize)]
pub struct Payouts {
    pub proceeds: Uint128,
    pub stakers: Uint128,
}

impl Sale<'_> {
    pub async fn payouts(self) -> Result<Payouts> {
        self.mars.stored(SALE, "payouts").await
    }
}
