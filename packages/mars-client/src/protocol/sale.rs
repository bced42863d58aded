//! The sale of XMS.

use cosmwasm_std::Uint128;
use mars_types::Simulation;
use mars_types::sale::{ConfigResponse, EventResponse, ExecuteMsg, Outcome, QueryMsg};
use serde::Deserialize;

use crate::Result;
use crate::network::names::SALE;
use crate::plan::{Notice, Planned, Planner, Sender};
use crate::protocol::{older, pauses};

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
    /// Finalizes a sale that has ended. One that does not know of pauses gets a notice if its coin is paused, or may be.
    pub async fn finish(self, sender: &Sender) -> Planned<Outcome> {
        let mut plan = Planner::new(self.mars, &sender.address);
        let config = self.config().await?;
        let coin = config.terms.asset.clone();
        if older::sale_ignores_pauses(&config) {
            match pauses::is_asset_paused(self.mars, coin.clone().into()).await {
                Ok(is_paused) => plan.notices.extend(is_paused.then_some(Notice::SaleCoinPaused(coin))),
                Err(error) => plan.notice(Notice::UnreadablePause { cause: error.to_string() }),
            }
        }
        let outcome = plan.receipt(self.simulate_finish().await?)?;
        plan.call(SALE, &ExecuteMsg::Finish {})?;
        Ok(plan.finish(outcome))
    }

    pub async fn payouts(self) -> Result<Payouts> {
        self.mars.stored(SALE, "payouts").await
    }
}
