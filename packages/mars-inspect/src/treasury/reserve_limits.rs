//! The limits on the XMS that leaves the reserve.

use mars_client::network::names::TREASURY;
use mars_client::protocol::older;
use mars_client::{Error, Mars};
use mars_types::treasury::ReserveLimits;

pub async fn query(mars: &Mars) -> Result<Option<ReserveLimits>, Error> {
    let treasury = mars.contract(TREASURY)?;
    Ok(older::reserve_limits(mars.chain(), treasury).await?.and_then(|response| response.limits))
}

/// Both limits in one line.
pub fn summary(mars: &Mars, limits: &ReserveLimits) -> Result<String, Error> {
    let per_day = mars.show_token("xms", limits.per_day.capacity)?;
    Ok(format!("{per_day} a day in redemptions, {} XMS per USDM in exits", limits.per_usdm))
}
