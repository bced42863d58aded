//! The oracle: reports each asset's price as a low-to-high band, from one configured source.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::Decimal;
use cw_ownable::Action;

use crate::asset::AssetUnchecked;
use crate::guardian::GuardianUnchecked;

mod query;
mod source;

pub use query::*;
pub use source::*;

/// Maximum number of assets with a price source.
pub const MAX_ASSETS: usize = 40;
/// Maximum number of feeders per asset.
pub const MAX_FEEDERS: usize = 15;
/// Maximum number of pools per source.
pub const MAX_POOLS: usize = 5;
/// Maximum number of sources that a guarded source can combine.
pub const MAX_GUARDED: usize = 4;
/// Maximum number of sources in a price path. For example, XMS → USDC → USD has two.
pub const MAX_CHAIN: usize = 3;
/// Lower bound on `min_fresh`, the number of fresh reports required for a price.
pub const MIN_FRESH: u8 = 3;

#[cw_serde]
pub struct InstantiateMsg {
    pub owner: String,
    pub guardian: Option<GuardianUnchecked>,
    /// The USDM token, which can never have a fixed price.
    pub usdm: String,
}

#[cw_serde]
pub struct MigrateMsg {}

/// A price reported by a feeder.
#[cw_serde]
pub struct Report {
    pub asset: AssetUnchecked,
    /// Reported price, in USD per whole token.
    pub price: Decimal,
    /// Observation time, in Unix seconds. Must be later than the feeder's previous report and no later than
    /// the block time.
    pub time: u64,
}

#[cw_serde]
pub enum ExecuteMsg {
    /// Feeders: submits up to [`MAX_ASSETS`] price reports, one per asset. One invalid report rejects the
    /// whole batch.
    Feed { reports: Vec<Report> },
    /// Owner: sets an asset's price source. Existing reports stay valid if the feeders and their rules do not
    /// change.
    SetSource { asset: AssetUnchecked, source: SourceUnchecked },
    /// Owner: removes an asset's price source, making its price unavailable.
    RemoveSource { asset: AssetUnchecked },
    /// Owner or guardian: pauses an asset's price, making it unavailable.
    Pause { asset: AssetUnchecked },
    /// Owner: extends a guardian's pause until it is explicitly lifted.
    ConfirmPause { asset: AssetUnchecked },
    /// Owner: lifts a pause. The guardian can end a time-limited pause, with an hour's delay.
    Unpause { asset: AssetUnchecked },
    /// Owner: replaces or removes the guardian. The sunset can only be moved earlier.
    SetGuardian { guardian: Option<GuardianUnchecked> },
    /// Two-step transfer of ownership. Ownership cannot be renounced.
    UpdateOwnership(Action),
}
