//! The figures of a quote, as text.

use cosmwasm_std::Uint128;
use mars_format::figures::{decimal, usd};
use mars_types::AssetAmount;

use crate::context::Context;

pub fn amounts(context: &Context, all: &[AssetAmount]) -> String {
    all.iter().map(|each| context.show_amount(&each.asset, each.amount)).collect::<Vec<_>>().join(" + ")
}

pub fn dollars(value: Option<Uint128>) -> String {
    value.map_or("no price".into(), usd)
}

pub fn points(points: Option<i64>) -> String {
    let Some(points) = points else { return "unknown".into() };
    format!("{}{} %", if points < 0 { "-" } else { "" }, decimal(points.unsigned_abs().into(), 2))
}
