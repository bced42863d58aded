use cosmwasm_std::Uint128;
use mars_client::Result;
use mars_client::contracts::{list, older, pauses};
use mars_types::circulating::{NonCirculatingResponse, QueryMsg as CirculatingQuery};
use mars_types::launch::LaunchReceipt;
use mars_types::raise::Status;
use mars_types::{Refusal, RefusalCode, Simulation, airdrop, genesis, sale, staking};
use serde::Deserialize;

use super::{Call, View, combine};
use crate::guard::LAST_HOUR;

/// Where the sale stores its [`Payouts`].
const PAYOUTS_KEY: &str = "payouts";

/// A finished sale's pending payouts, read from storage because no query returns them.
#[derive(Deserialize)]
struct Payouts {
    proceeds: Uint128,
    stakers: Uint128,
}

/// Launches genesis and finishes the sale, and then sends the owner and the stakers what is due to them.
pub async fn due(view: View<'_>) -> Result<Vec<Call>> {
    combine([of_genesis(view).await, of_sale(view).await, of_airdrops(view).await])
}

/// The launch must happen within its window after the end. Without one the bonus stays where it is, because the
/// owner may still reschedule the event.
async fn of_genesis(view: View<'_>) -> Result<Vec<Call>> {
    if !view.has("genesis") {
        return Ok(vec![]);
    }
    let event: genesis::EventResponse = view.ask("genesis", &genesis::QueryMsg::Event {}).await?;
    let query = genesis::QueryMsg::SimulateLaunch {};
    let (msg, why) = match event.status {
        Status::Open if view.simulate::<LaunchReceipt>("genesis", &query).await?.is_some() => {
            (genesis::ExecuteMsg::Launch {}, "genesis can launch")
        }
        Status::Closed if !unassigned(view, "genesis").await?.is_zero() => {
            (genesis::ExecuteMsg::Recover {}, "the unallocated bonus can be returned to the owner")
        }
        _ => return Ok(vec![]),
    };
    Ok(vec![Call::new("genesis", &msg, why)?])
}

async fn of_sale(view: View<'_>) -> Result<Vec<Call>> {
    if !view.has("sale") {
        return Ok(vec![]);
    }
    let event: sale::EventResponse = view.ask("sale", &sale::QueryMsg::Event {}).await?;
    match event.status {
        Status::Open => end_sale(view).await,
        Status::Closed => payouts(view).await,
        _ => Ok(vec![]),
    }
}

/// Finishes a sale that is over, unless its coin is paused. Cancels it once anyone may, which frees the buyers' coins.
async fn end_sale(view: View<'_>) -> Result<Vec<Call>> {
    let config: sale::ConfigResponse = view.ask("sale", &sale::QueryMsg::Config {}).await?;
    let sale::Terms { asset, start, duration, .. } = &config.terms;
    let is_overdue = view.now >= start.saturating_add(*duration).saturating_add(sale::CANCEL_AFTER);
    let finish: Simulation<sale::Outcome> = view.ask("sale", &sale::QueryMsg::SimulateFinish {}).await?;
    let (msg, why) = match finish.result() {
        Ok(_)
            if older::sale_ignores_pauses(&config)
                && pauses::is_asset_paused(view.chain, view.network, asset.clone().into()).await? =>
        {
            return Ok(vec![]);
        }
        Ok(_) => (sale::ExecuteMsg::Finish {}, "the sale is over"),
        Err(refusal)
            if refusal.code == RefusalCode::Paused && is_overdue && !is_ending(&refusal, view.now) =>
        {
            (
                sale::ExecuteMsg::Cancel {},
                "the sale's coin is paused three days after its end, so buyers get refunds",
            )
        }
        Err(_) => return Ok(vec![]),
    };
    Ok(vec![Call::new("sale", &msg, why)?])
}

/// Whether the guardian may have lifted this pause, which takes an hour. The refusal's limit is its end.
fn is_ending(pause: &Refusal, now: u64) -> bool {
    pause.limit.parse::<u64>().is_ok_and(|end| end.saturating_sub(now) < LAST_HOUR)
}

async fn payouts(view: View<'_>) -> Result<Vec<Call>> {
    let Payouts { proceeds, stakers } = view.stored("sale", PAYOUTS_KEY).await?;
    let config: staking::ConfigResponse = view.ask("staking", &staking::QueryMsg::Config {}).await?;
    let is_planned = config.planned.is_some_and(|planned| planned.total == stakers);
    let has_unsold = unassigned(view, "sale").await? > stakers;
    let all = [
        (!proceeds.is_zero(), sale::ExecuteMsg::Collect {}, "the sale proceeds can be sent to the owner"),
        (has_unsold, sale::ExecuteMsg::Recover {}, "the unsold XMS can be returned to the owner"),
        (is_planned, sale::ExecuteMsg::FundStakers {}, "the stakers' share of the sale can be paid"),
    ];
    all.into_iter().filter(|(is_due, ..)| *is_due).map(|(_, msg, why)| Call::new("sale", &msg, why)).collect()
}

/// The XMS of a contract that belongs to no depositor.
async fn unassigned(view: View<'_>, contract: &str) -> Result<Uint128> {
    Ok(view.ask::<NonCirculatingResponse>(contract, &CirculatingQuery::NonCirculating {}).await?.amount)
}

async fn of_airdrops(view: View<'_>) -> Result<Vec<Call>> {
    if !view.has("airdrop") {
        return Ok(vec![]);
    }
    let campaigns = list::campaigns(view.chain, view.address("airdrop")?).await?;
    let ended = campaigns.into_iter().filter(|campaign| campaign.end <= view.now && !campaign.left.is_zero());
    ended
        .map(|airdrop::CampaignResponse { label, .. }| {
            let why = format!("the unclaimed XMS of airdrop {label} can be returned to the owner");
            Call::new("airdrop", &airdrop::ExecuteMsg::Sweep { label }, why)
        })
        .collect()
}
