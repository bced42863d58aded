//! The fee collector: swaps the protocol's fees for XMS along routes set by the owner, a small amount at a
//! time, and streams the XMS to stakers.

use cosmwasm_schema::{QueryResponses, cw_serde};
use cosmwasm_std::{Addr, Uint128};
use cw_ownable::Action;

use crate::asset::{Asset, AssetUnchecked};
use crate::bps::Bps;
use crate::guardian::{Guardian, GuardianUnchecked};
use crate::refusal::InvalidInput;
use crate::swap::Hop;

/// Maximum number of routes.
pub const MAX_ROUTES: usize = 40;
/// TWAP windows that a conversion is checked against, in seconds. The price most favorable to the
/// protocol applies.
pub const WINDOWS: [u64; 2] = [180, 1_800];
/// Minimum age of every pool on a route, in seconds. Equal to the longest TWAP window.
pub const MIN_AGE: u64 = 1_800;

#[cw_serde]
pub struct InstantiateMsg {
    pub owner: String,
    pub guardian: Option<GuardianUnchecked>,
    pub xms: String,
    pub swap: String,
    pub staking: String,
    /// Initial parameters. Omit to use the defaults.
    pub params: Option<Params>,
}

#[cw_serde]
pub struct MigrateMsg {}

/// Parameters set by the owner. `check` enforces the bounds.
#[cw_serde]
#[derive(Copy)]
pub struct Params {
    /// Minimum seconds between two conversions of the same asset: 1 hour to 7 days.
    pub interval: u64,
    /// Maximum conversion size, as a share of each pool's depth at average prices: 1 to 100 bp.
    pub slice: Bps,
    /// Maximum slippage against the average prices, including fees: 10 to 300 bp.
    pub slippage: Bps,
    /// Share of each XMS distribution that is burned, in bp. Stakers receive the remainder after
    /// `burn` and `retain`.
    pub burn: Bps,
    /// Share of each XMS distribution retained for the owner, in bp: at most 10,000 less `burn`.
    pub retain: Bps,
}

impl Default for Params {
    fn default() -> Self {
        Self { interval: 20 * 3_600, slice: Bps(10), slippage: Bps(100), burn: Bps(0), retain: Bps(0) }
    }
}

impl Params {
    pub fn check(&self) -> Result<(), InvalidInput> {
        let within = InvalidInput::unless_within::<Bps>;
        InvalidInput::unless_within("interval", self.interval, 3_600, 7 * 86_400)?;
        within("slice", self.slice, Bps(1), Bps(100))?;
        within("slippage", self.slippage, Bps(10), Bps(300))?;
        within("burn", self.burn, Bps(0), Bps::ONE)?;
        within("retain", self.retain, Bps(0), Bps(Bps::ONE.0.saturating_sub(self.burn.0)))
    }
}

#[cw_serde]
pub enum ExecuteMsg {
    /// Anyone, once per interval and asset: swaps part of the asset's balance for XMS along its route. Assets
    /// without a route are kept.
    Convert { asset: AssetUnchecked },
    /// Anyone, once per interval: distributes the contract's XMS.
    Distribute {},

    /// Owner: sets the swap route from an asset to XMS. Omit `route` to stop converting the asset.
    SetRoute { asset: AssetUnchecked, route: Option<Vec<Hop>> },
    /// Owner: replaces all parameters.
    UpdateParams { params: Params },
    /// Owner: withdraws assets without a route, or retained XMS.
    Withdraw { asset: AssetUnchecked, amount: Uint128, recipient: String },
    /// Owner or guardian: pauses the operations that `switch` controls.
    Pause { switch: Switch },
    /// Owner: confirms a guardian's pause, so that it lasts until the owner lifts it.
    ConfirmPause { switch: Switch },
    /// Owner: lifts a pause. The guardian can end a time-limited pause, with an hour's delay.
    Unpause { switch: Switch },
    /// Owner: replaces or removes the guardian. Its expiry (`sunset`) can only be moved earlier.
    SetGuardian { guardian: Option<GuardianUnchecked> },
    /// Two-step transfer of ownership. Ownership cannot be renounced.
    UpdateOwnership(Action),
}

/// The collector's pause switches.
#[cw_serde]
#[derive(Copy)]
pub enum Switch {
    Convert,
    Distribute,
}

impl std::fmt::Display for Switch {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            Self::Convert => "convert",
            Self::Distribute => "distribute",
        })
    }
}

#[cw_serde]
#[derive(QueryResponses)]
pub enum QueryMsg {
    /// Addresses, the guardian, parameters, and the XMS retained for the owner.
    #[returns(ConfigResponse)]
    Config {},
    /// The owner and the pending owner.
    #[returns(cw_ownable::Ownership<String>)]
    Ownership {},
    /// All routes with the time of their next conversion; at most 40.
    #[returns(RoutesResponse)]
    Routes {},
    /// Simulates a conversion in the current block.
    #[returns(crate::refusal::Simulation<ConvertReceipt>)]
    SimulateConvert { asset: AssetUnchecked },
    /// Simulates a distribution in the current block.
    #[returns(crate::refusal::Simulation<DistributeReceipt>)]
    SimulateDistribute {},
    /// Non-circulating XMS: the amount retained for the owner, in uxms.
    #[returns(crate::circulating::NonCirculatingResponse)]
    NonCirculating {},
    /// The state of every pause switch.
    #[returns(crate::pause::PausesResponse<Switch>)]
    Pauses {},
    /// Checks the contract's accounting invariants.
    #[returns(crate::InvariantsResponse)]
    Invariants {},
}

#[cw_serde]
pub struct ConfigResponse {
    pub xms: Addr,
    pub swap: Addr,
    pub staking: Addr,
    pub guardian: Option<Guardian>,
    pub params: Params,
    /// XMS retained for the owner, in uxms.
    pub retained: Uint128,
    /// Earliest time of the next distribution, in Unix seconds.
    pub next_distribution: u64,
}

#[cw_serde]
pub struct RouteEntry {
    pub asset: Asset,
    pub route: Vec<Hop>,
    /// Earliest time of the next conversion, in Unix seconds.
    pub next_run: u64,
}

#[cw_serde]
pub struct RoutesResponse {
    pub routes: Vec<RouteEntry>,
}

#[cw_serde]
pub struct ConvertReceipt {
    pub asset: Asset,
    /// Amount swapped, in base units of the asset.
    pub amount: Uint128,
    /// Value of the input at average prices, in uxms.
    pub fair: Uint128,
    /// Minimum output, in uxms.
    pub min_out: Uint128,
    /// XMS bought, in uxms.
    pub xms: Uint128,
    /// Balance remaining for later conversions, in base units.
    pub left: Uint128,
}

#[cw_serde]
#[derive(Copy)]
pub struct DistributeReceipt {
    /// XMS streamed to stakers, in uxms.
    pub to_stakers: Uint128,
    /// XMS burned, in uxms.
    pub burned: Uint128,
    /// XMS retained for the owner, in uxms.
    pub retained: Uint128,
}
