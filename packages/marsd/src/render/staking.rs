use crate::render::table::Table;
use mars_client::chain::Included;
use mars_types::events;
use mars_types::staking::{PoolResponse, StakerResponse, StreamResponse};

use crate::context::Context;
use crate::failure::Failure;
use crate::figures::{span, utc};
use crate::output::Output;
use crate::render::event;
use crate::render::table::fields;
use crate::render::units::token;

pub fn pool(context: &Context, answer: &PoolResponse) -> Result<Table, Failure> {
    let stream = |stream: &StreamResponse| -> Result<String, Failure> {
        if stream.total.is_zero() {
            return Ok("none".into());
        }
        let left = stream.duration.saturating_sub(stream.elapsed);
        Ok(format!(
            "{} left of {}, over {}",
            token(context, "xms", stream.left)?,
            token(context, "xms", stream.total)?,
            span(left)
        ))
    };
    Ok(fields([
        ("staked", token(context, "xms", answer.staked)?),
        ("unbonding", token(context, "xms", answer.unbonding)?),
        ("unclaimed rewards", token(context, "xms", answer.unclaimed)?),
        ("emission", stream(&answer.emission)?),
        ("buy-backs", stream(&answer.buy_back)?),
    ]))
}

pub fn staker(context: &Context, answer: &StakerResponse) -> Result<Table, Failure> {
    let mut rows = vec![
        ("account".to_string(), answer.address.to_string()),
        ("stake".into(), token(context, "xms", answer.stake)?),
        ("rewards".into(), token(context, "xms", answer.owed)?),
        ("votes".into(), token(context, "xms", answer.power)?),
        ("votes delegated to".into(), answer.delegate.as_ref().map_or("nobody".into(), ToString::to_string)),
    ];
    for part in &answer.unbonding {
        rows.push((format!("unbonding until {}", utc(part.release)), token(context, "xms", part.amount)?));
    }
    Ok(fields(rows))
}

pub fn staked(context: &Context, tx: &Included) -> Option<Output> {
    let receipt = event::first::<events::Staked>(tx)?;
    let rows = [
        ("staked", receipt.token(context, "amount", "xms")),
        ("stake", receipt.token(context, "stake", "xms")),
        ("staked by all", receipt.token(context, "staked", "xms")),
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
    let what = if receipt.text("restaked") == "true" { "staked" } else { "paid" };
    let rows = [(what, receipt.token(context, "amount", "xms")), ("to", receipt.text("staker").to_string())];
    Some(receipt.with(fields(rows)))
}
