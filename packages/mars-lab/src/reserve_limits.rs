//! A scenario's limits on the XMS that leaves the reserve.

use cosmwasm_std::Decimal;
use serde::{Deserialize, Serialize};

use crate::error::Error;
use crate::stage::production_setting;

#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct ReserveLimits {
    /// Whole XMS that redemptions can pay per day.
    pub per_day: f64,
    /// Max XMS that an exit pays per USDM.
    pub per_usdm: Decimal,
}

#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize)]
#[serde(
    untagged,
    expecting = "expected true, false, or a table of per_day (a number) and per_usdm (a string)"
)]
pub enum Setting {
    /// The limits of `deploy/mainnet.toml`, or none.
    Production(bool),
    Own(ReserveLimits),
}

impl Setting {
    pub const UNLIMITED: Self = Self::Production(false);

    /// # Errors
    /// If production's limits are wanted, and `deploy/mainnet.toml` has none.
    pub fn limits(self) -> Result<Option<ReserveLimits>, Error> {
        match self {
            Self::Production(false) => Ok(None),
            Self::Production(true) => production()
                .map(Some)
                .ok_or_else(|| Error::Parameters("deploy/mainnet.toml has no valid reserve_limits".into())),
            Self::Own(limits) => Ok(Some(limits)),
        }
    }
}

fn production() -> Option<ReserveLimits> {
    let limits = production_setting("/reserve_limits")?;
    Some(ReserveLimits {
        per_day: limits.get("per_day")?.as_str()?.strip_suffix("XMS")?.parse().ok()?,
        per_usdm: limits.get("per_usdm")?.as_str()?.parse().ok()?,
    })
}
