//! When the limits on the XMS reserve are too weak to keep it from draining quickly (G11).

use std::fmt;

use cosmwasm_std::{Decimal, Uint128};
use mars_types::Bps;
use mars_types::treasury::{MintLimit, Params};
use serde::Deserialize;

use crate::network::amount::{decimal_text, grouped};

/// The share of the reserve that can leave in a day without a warning.
const MAX_DAILY_SHARE: Decimal = Decimal::percent(1);

/// The reserve in uxms, and its limits.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct Reserve {
    pub xms: Uint128,
    pub limits: Option<Limits>,
}

#[derive(Debug, Clone, Copy, PartialEq, Deserialize)]
pub(crate) struct Limits {
    pub per_day: Uint128,
    pub per_usdm: Decimal,
}

/// Why more than 1% of the reserve could leave in a day.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum ReserveRisk {
    NoLimits,
    /// The uxms that can leave each day.
    Outflow(Uint128),
    MintRate(Bps),
    /// A `per_usdm` that has no effect yet, but could never bind.
    ExitLimit(Decimal),
}

impl Reserve {
    /// Exits pay XMS for a shortfall, so they count once the price of some backing can fall. Anyone can then mint and
    /// exit, up to the daily mint limit.
    pub fn risks(&self, mint_limit: MintLimit, backing_can_fall: bool) -> Vec<ReserveRisk> {
        let Some(Limits { per_day, per_usdm }) = self.limits else { return vec![ReserveRisk::NoLimits] };
        let exits_of = |usdm: Uint128| usdm.checked_mul_floor(per_usdm).unwrap_or(Uint128::MAX);
        let (outflow, unbounded) = if backing_can_fall {
            let grows = mint_limit.rate.0 > 0 && !per_usdm.is_zero();
            (
                per_day.saturating_add(exits_of(mint_limit.floor)),
                grows.then_some(ReserveRisk::MintRate(mint_limit.rate)),
            )
        } else {
            let is_void = exits_of(Params::default().mint_limit.floor) > self.xms;
            (per_day, is_void.then_some(ReserveRisk::ExitLimit(per_usdm)))
        };
        let is_fast = outflow > self.xms.mul_floor(MAX_DAILY_SHARE);
        is_fast.then_some(ReserveRisk::Outflow(outflow)).into_iter().chain(unbounded).collect()
    }
}

impl fmt::Display for ReserveRisk {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoLimits => f.write_str("the XMS reserve has no limits, so a false price can drain it"),
            Self::Outflow(uxms) => write!(
                f,
                "{} XMS can leave the reserve each day, which is more than 1% of it",
                grouped(&decimal_text(*uxms, 6))
            ),
            Self::MintRate(_) => f.write_str(
                "the daily mint limit grows with the supply cap, so anyone can raise the XMS that exits take from \
                 the reserve each day by adding liquidity; set mint_limit.rate to 0",
            ),
            Self::ExitLimit(per_usdm) => write!(
                f,
                "an exit can pay {per_usdm} XMS per USDM, which does not protect the reserve once backing falls short"
            ),
        }
    }
}
