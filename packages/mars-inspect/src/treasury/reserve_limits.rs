//! The limits on the XMS that leaves the reserve.

use mars_client::chain::Chain;
use mars_client::contracts::older;
use mars_client::network::names::TREASURY;
use mars_types::treasury::ReserveLimits;

use crate::view::token;
use crate::{InspectError, NetworkView};

pub async fn query(view: &NetworkView, chain: &Chain) -> Result<Option<ReserveLimits>, InspectError> {
    let treasury = &view.network()?.contract(TREASURY)?.address;
    Ok(older::reserve_limits(chain, treasury).await?.and_then(|response| response.limits))
}

/// Both limits in one line.
pub fn summary(view: &NetworkView, limits: &ReserveLimits) -> Result<String, InspectError> {
    let per_day = token(view, "xms", limits.per_day.capacity)?;
    Ok(format!("{per_day} a day in redemptions, {} XMS per USDM in exits", limits.per_usdm))
}
