//! The limits on the XMS that leaves the reserve.

use mars_client::chain::Chain;
use mars_client::older;
use mars_types::treasury::ReserveLimits;

use crate::context::Context;
use crate::context::names::TREASURY;
use crate::failure::Failure;
use crate::output::table::{Table, fields};
use crate::output::units::token;

pub async fn query(context: &Context, chain: &Chain) -> Result<Option<ReserveLimits>, Failure> {
    let treasury = &context.network()?.contract(TREASURY)?.address;
    Ok(older::reserve_limits(chain, treasury).await?.and_then(|response| response.limits))
}

pub fn table(context: &Context, limits: Option<&ReserveLimits>) -> Result<Table, Failure> {
    let Some(ReserveLimits { per_day, per_usdm }) = limits else {
        return Ok(fields([("limits", "none: the price of XMS decides how much of it leaves".to_string())]));
    };
    Ok(fields([
        ("redemptions, per day", token(context, "xms", per_day.capacity)?),
        ("  available now", token(context, "xms", per_day.level)?),
        ("exits, per USDM", format!("{per_usdm} XMS")),
    ]))
}

/// Both limits in one line.
pub fn summary(context: &Context, limits: &ReserveLimits) -> Result<String, Failure> {
    let per_day = token(context, "xms", limits.per_day.capacity)?;
    Ok(format!("{per_day} a day in redemptions, {} XMS per USDM in exits", limits.per_usdm))
}
