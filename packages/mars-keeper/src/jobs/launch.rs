use cosmwasm_std::Uint128;
use mars_client::Result;
use mars_client::plan::{Reason, Sender};
use mars_client::protocol::sale::Payouts;
use mars_types::circulating::{NonCirculatingResponse, QueryMsg as CirculatingQuery};
use mars_types::launch::LaunchReceipt;
use mars_types::raise::Status;
use mars_types::{Refusal, RefusalCode, Simulation, airdrop, genesis, sale};

use super::combine;
use crate::guard::LAST_HOUR;
use crate::tick::{Call, Tick};

/// Launches genesis and finishes the sale, and then sends the owner and the stakers what is due to them.
pub async fn due(tick: Tick<'_>) -> Result<Vec<Call>> {
    combine([of_genesis(tick).await, of_sale(tick).await, of_airdrops(tick).await])
}

/// The launch must happen within its window after the end. Without one the bonus stays where it is, because the
/// owner may still reschedule the event.
async fn of_genesis(tick: Tick<'_>) -> Result<Vec<Call>> {
    if !tick.has("genesis") {
        return Ok(vec![]);
    }
    let event = tick.genesis().event().await?;
    let query = genesis::QueryMsg::SimulateLaunch {};
    let (msg, why) = match event.status {
        Status::Open
            if tick.genesis().query::<Simulation<LaunchReceipt>>(&query).await?.receipt.is_some() =>
        {
            (genesis::ExecuteMsg::Launch {}, "genesis can launch")
        }
        Status::Closed if !unassigned(tick, "genesis").await?.is_zero() => {
            (genesis::ExecuteMsg::Recover {}, "the unallocated bonus can be returned to the owner")
        }
        _ => return Ok(vec![]),
    };
    Ok(vec![tick.call("genesis", &msg, why)?])
}

async fn of_sale(tick: Tick<'_>) -> Result<Vec<Call>> {
    if !tick.has("sale") {
        return Ok(vec![]);
    }
    let event = tick.sale().event().await?;
    match event.status {
        Status::Open => end_sale(tick).await,
        Status::Closed => payouts(tick).await,
        _ => Ok(vec![]),
    }
}

/// Finishes a sale that is over, unless a person should judge that. Cancels it once anyone may, which frees the buyers'
/// coins.
async fn end_sale(tick: Tick<'_>) -> Result<Vec<Call>> {
    let refusal =
        match tick.sale().finish(&Sender::new(tick.sender)).await.map_err(|declined| *declined.reason) {
            Ok(plan) if plan.notices.is_empty() => {
                return Ok(vec![Call::new(plan.messages, "the sale is over")]);
            }
            Err(Reason::Failed(error)) => return Err(error),
            Err(Reason::Refused { refusal, .. }) if refusal.code == RefusalCode::Paused => refusal,
            _ => return Ok(vec![]),
        };
    let sale::Terms { start, duration, .. } = tick.sale().config().await?.terms;
    if tick.now < start.saturating_add(duration).saturating_add(sale::CANCEL_AFTER)
        || is_ending(&refusal, tick.now)
    {
        return Ok(vec![]);
    }
    let why = "the sale's coin is paused three days after its end, so buyers get refunds";
    Ok(vec![tick.call("sale", &sale::ExecuteMsg::Cancel {}, why)?])
}

/// Whether the guardian may have lifted this pause, which takes an hour. The refusal's limit is its end.
fn is_ending(pause: &Refusal, now: u64) -> bool {
    pause.limit.parse::<u64>().is_ok_and(|end| end.saturating_sub(now) < LAST_HOUR)
}

async fn payouts(tick: Tick<'_>) -> Result<Vec<Call>> {
    let Payouts { proceeds, stakers } = tick.sale().payouts().await?;
    let config = tick.staking().config().await?;
    let is_planned = config.planned.is_some_and(|planned| planned.total == stakers);
    let has_unsold = unassigned(tick, "sale").await? > stakers;
    let all = [
        (!proceeds.is_zero(), sale::ExecuteMsg::Collect {}, "the sale proceeds can be sent to the owner"),
        (has_unsold, sale::ExecuteMsg::Recover {}, "the unsold XMS can be returned to the owner"),
        (is_planned, sale::ExecuteMsg::FundStakers {}, "the stakers' share of the sale can be paid"),
    ];
    all.into_iter().filter(|(is_due, ..)| *is_due).map(|(_, msg, why)| tick.call("sale", &msg, why)).collect()
}

/// The XMS of a contract that belongs to no depositor.
async fn unassigned(tick: Tick<'_>, contract: &str) -> Result<Uint128> {
    Ok(tick.ask::<NonCirculatingResponse>(contract, &CirculatingQuery::NonCirculating {}).await?.amount)
}

async fn of_airdrops(tick: Tick<'_>) -> Result<Vec<Call>> {
    if !tick.has("airdrop") {
        return Ok(vec![]);
    }
    let campaigns = tick.airdrop().all_campaigns().await?;
    let ended = campaigns.into_iter().filter(|campaign| campaign.end <= tick.now && !campaign.left.is_zero());
    ended
        .map(|airdrop::CampaignResponse { label, .. }| {
            let why = format!("the unclaimed XMS of airdrop {label} can be returned to the owner");
            tick.call("airdrop", &airdrop::ExecuteMsg::Sweep { label }, why)
        })
        .collect()
}
