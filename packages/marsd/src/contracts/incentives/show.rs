use mars_client::chain::Included;
use mars_format::figures::{lp_text, span, usd, utc};
use mars_types::events;
use mars_types::incentives::{DaysResponse, HarvestReceipt, PoolsResponse, StakerResponse, StakersResponse};

use crate::context::Context;
use crate::failure::Failure;
use crate::output::Output;
use crate::output::table::{Table, fields, list};
use crate::receipt::event;

pub fn pools(context: &Context, response: &PoolsResponse) -> Result<String, Failure> {
    let mut rows = Vec::new();
    for pool in &response.pools {
        let left = pool.stream.duration.saturating_sub(pool.stream.elapsed);
        let state = match (pool.stream.left.is_zero(), pool.staked < pool.min_staked) {
            (true, _) => "no rewards left".into(),
            (false, true) => format!("needs {} staked", lp_text(pool.min_staked)),
            (false, false) => format!("{} over {}", context.show_token("xms", pool.stream.left)?, span(left)),
        };
        rows.push([pool.pool.to_string(), pool.weight.to_string(), lp_text(pool.staked), state]);
    }
    let budgets = fields([
        ("not assigned to a pool", context.show_token("xms", response.spare)?),
        ("trading budget", context.show_token("xms", response.trades)?),
        ("unclaimed trading rewards", context.show_token("xms", response.granted)?),
    ]);
    Ok(format!("{}\n{budgets}", list(&["pool", ">weight", ">staked", "rewards"], rows)))
}

pub fn staker(context: &Context, response: &StakerResponse) -> Result<Table, Failure> {
    let mut rows = Vec::new();
    for stake in &response.stakes {
        rows.push([stake.pool.to_string(), lp_text(stake.lp), context.show_token("xms", stake.owed)?]);
    }
    Ok(list(&["pool", ">staked", ">rewards"], rows))
}

pub fn stakers(context: &Context, response: &StakersResponse) -> Result<Table, Failure> {
    let mut rows = Vec::new();
    for staker in &response.stakers {
        rows.push([staker.address.to_string(), lp_text(staker.lp), context.show_token("xms", staker.owed)?]);
    }
    Ok(list(&["account", ">staked", ">rewards"], rows))
}

pub fn days(context: &Context, response: &DaysResponse) -> Result<Table, Failure> {
    let mut rows = Vec::new();
    for day in &response.days {
        let grant = day.grant.map_or(Ok("not finalized".into()), |grant| context.show_token("xms", grant))?;
        let date = utc(u64::from(day.day).saturating_mul(86_400));
        rows.push([
            day.day.to_string(),
            date.split(' ').next().unwrap_or_default().into(),
            usd(day.fees),
            grant,
            usd(day.own_fees),
            if day.claimed { "claimed" } else { "-" }.into(),
        ]);
    }
    Ok(list(&[">day", "date", ">fees", ">rewards", ">own fees", "state"], rows))
}

pub fn harvest_receipt(context: &Context, receipt: &HarvestReceipt) -> Result<Table, Failure> {
    Ok(fields([("rewards", context.show_token("xms", receipt.amount)?)]))
}

/// Rewards, and what vesting paid. That includes whatever else it had released to the account.
pub fn harvested(context: &Context, tx: &Included) -> Option<Output> {
    let receipt = event::first::<events::Harvested>(tx)?;
    let mut rows = vec![("rewards", receipt.token(context, "amount", "xms"))];
    if let Some(vested) = event::first::<events::Vested>(tx) {
        rows.push(("received now (all vesting)", vested.token(context, "amount", "xms")));
        rows.push(("total still vesting", vested.token(context, "locked", "xms")));
    }
    Some(receipt.with(fields(rows)))
}

pub fn staked(_: &Context, tx: &Included) -> Option<Output> {
    let receipt = event::first::<events::LpStaked>(tx)?;
    let rows = [
        ("staked", receipt.lp("lp")),
        ("your stake", receipt.lp("stake")),
        ("total staked", receipt.lp("staked")),
        ("pool", receipt.text("pool").to_string()),
    ];
    Some(receipt.with(fields(rows)))
}
