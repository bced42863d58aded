use mars_client::chain::Included;
use mars_format::figures::{span, utc};
use mars_types::events;
use mars_types::staking::{PoolResponse, StakerResponse, StreamResponse};

use crate::context::Context;
use crate::failure::Failure;
use crate::output::Output;
use crate::output::table::{Table, fields};
use crate::receipt::event;

pub fn pool(context: &Context, response: &PoolResponse) -> Result<Table, Failure> {
    let stream = |stream: &StreamResponse| -> Result<String, Failure> {
        if stream.total.is_zero() {
            return Ok("none".into());
        }
        let left = stream.duration.saturating_sub(stream.elapsed);
        Ok(format!(
            "{} left of {}, over {}",
            context.show_token("xms", stream.left)?,
            context.show_token("xms", stream.total)?,
            span(left)
        ))
    };
    Ok(fields([
        ("staked", context.show_token("xms", response.staked)?),
        ("unbonding", context.show_token("xms", response.unbonding)?),
        ("unclaimed rewards", context.show_token("xms", response.unclaimed)?),
        ("emission", stream(&response.emission)?),
        ("buy-backs", stream(&response.buy_back)?),
    ]))
}

pub fn staker(context: &Context, response: &StakerResponse) -> Result<Table, Failure> {
    let mut rows = vec![
        ("account".to_string(), response.address.to_string()),
        ("stake".into(), context.show_token("xms", response.stake)?),
        ("rewards".into(), context.show_token("xms", response.owed)?),
        ("votes".into(), context.show_token("xms", response.power)?),
        (
            "votes delegated to".into(),
            response.delegate.as_ref().map_or("nobody".into(), ToString::to_string),
        ),
    ];
    for part in &response.unbonding {
        rows.push((
            format!("unbonding until {}", utc(part.release)),
            context.show_token("xms", part.amount)?,
        ));
    }
    Ok(fields(rows))
}

pub fn staked(context: &Context, tx: &Included) -> Option<Output> {
    let receipt = event::first::<events::Staked>(tx)?;
    let rows = [
        ("staked", receipt.token(context, "amount", "xms")),
        ("stake", receipt.token(context, "stake", "xms")),
        ("total staked", receipt.token(context, "staked", "xms")),
        ("account", receipt.text("staker").to_string()),
    ];
    Some(receipt.with(fields(rows)))
}

pub fn unstaked(context: &Context, tx: &Included) -> Option<Output> {
    let receipt = event::first::<events::Unstaked>(tx)?;
    let rows = [
        ("unbonding", receipt.token(context, "amount", "xms")),
        ("can be withdrawn from", receipt.moment("release")),
        ("stake", receipt.token(context, "stake", "xms")),
    ];
    Some(receipt.with(fields(rows)))
}

pub fn claimed(context: &Context, tx: &Included) -> Option<Output> {
    let receipt = event::first::<events::Claimed>(tx)?;
    let what = if receipt.text("restaked") == "true" { "staked" } else { "received" };
    let rows = [(what, receipt.token(context, "amount", "xms")), ("to", receipt.text("staker").to_string())];
    Some(receipt.with(fields(rows)))
}
