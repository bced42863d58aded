//! Query messages and responses of the oracle.

use cosmwasm_schema::{QueryResponses, cw_serde};
use cosmwasm_std::{Addr, Decimal, Uint128};

use super::Source;
use crate::asset::{Asset, AssetUnchecked};
use crate::guardian::Guardian;
use crate::pause::PauseSwitch;
use crate::price::{Price, PriceBand};
use crate::refusal::Refusal;

#[cw_serde]
#[derive(QueryResponses)]
pub enum QueryMsg {
    /// The USDM token and the guardian.
    #[returns(ConfigResponse)]
    Config {},
    /// The owner and the pending owner.
    #[returns(cw_ownable::Ownership<String>)]
    Ownership {},
    /// An asset's price, or the reason it is unavailable. A missing price is not a query error. After a
    /// sudden move in the reports, the band widens to include the speed-limited price. In this and the other
    /// queries, the bank coins of USDM and XMS stand for their tokens.
    #[returns(PriceResponse)]
    Price { asset: AssetUnchecked },
    /// Prices of several assets in request order, optionally with XMS market data.
    #[returns(PricesResponse)]
    Prices { assets: Vec<AssetUnchecked>, market: Option<AssetUnchecked> },
    /// Diagnostics for one price: its band and age (even if unusable), its sources, and which actions can use
    /// it. A price that is valid for both minting and liquidation is shown as reported, before the speed
    /// limit applies. A paused feeder price is shown as frozen.
    #[returns(InspectResponse)]
    Inspect { asset: AssetUnchecked },
    /// A token's market data, as used for the supply cap and redemptions.
    #[returns(MarketResponse)]
    Market { asset: AssetUnchecked },
    /// All sources, ordered by asset key. `limit` defaults to 10 and is capped at 40.
    #[returns(SourcesResponse)]
    Sources { start_after: Option<AssetUnchecked>, limit: Option<u32> },
    /// The reports for an asset whose source is `Feeders`.
    #[returns(FeedsResponse)]
    Feeds { asset: AssetUnchecked },
    /// Checks the invariants of the stored sources and reports.
    #[returns(crate::InvariantsResponse)]
    Invariants {},
    /// The prices and pools that block redemptions when paused.
    #[returns(RedemptionPausesResponse)]
    RedemptionPauses {},
}

#[cw_serde]
pub struct ConfigResponse {
    pub usdm: Addr,
    pub guardian: Option<Guardian>,
}

/// An asset's price or the reason it is unavailable. Exactly one of `price` and `refusal` is set.
#[cw_serde]
pub struct PriceResponse {
    pub asset: Asset,
    pub price: Option<Price>,
    pub refusal: Option<Refusal>,
    /// Set while the speed limit changes the median.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub held: Option<Held>,
    /// The speed limit's anchor, in USD, while it is above the median. Exits value the asset at no less.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub anchor: Option<Decimal>,
}

/// The direction in which the speed limit keeps a median from the reports.
#[cw_serde]
#[derive(Copy, Eq)]
pub enum Held {
    /// The reports fell too fast, so the price is above them.
    Up,
    /// The reports rose too fast, so the price is below them.
    Down,
}

/// The intended use of a price, which determines the checks that it must pass.
#[cw_serde]
#[derive(Copy, Eq)]
pub enum ActionKind {
    /// Valuing a deposit. Every check must pass, but a fast price move is tolerated: the lowest of the TWAPs
    /// and the spot price is then used.
    Mint,
    /// Valuing a payout. Applies the same checks as `Mint`, and is also rejected under market stress.
    Redeem,
    /// Valuing collateral. Like `Mint`, but rejected while the spot price is more than 5% from the 30-minute
    /// TWAP. Sources may disagree, because a wide band favors the borrower.
    Liquidate,
    /// Displaying a price. Rejected only if no price is known.
    Display,
}

impl ActionKind {
    pub const ALL: [Self; 4] = [Self::Mint, Self::Redeem, Self::Liquidate, Self::Display];
}

/// One step in a price path.
#[cw_serde]
pub struct Leg {
    pub asset: Asset,
    /// Source type: `fixed`, `feeders`, `twap` or `guarded`.
    pub source: String,
    /// The pool that provided the price.
    pub pool: Option<u32>,
    /// Price band, quoted in the next leg's asset. The last leg is quoted in USD.
    pub band: PriceBand,
}

/// Whether the price can be used for an action.
#[cw_serde]
pub struct Verdict {
    pub action: ActionKind,
    /// Why the action cannot use the price; none if it can.
    pub refusal: Option<Refusal>,
}

#[cw_serde]
pub struct InspectResponse {
    pub asset: Asset,
    /// Best available price, even if it fails validation; none if there is no price data.
    pub price: Option<Price>,
    pub path: Vec<Leg>,
    pub verdicts: Vec<Verdict>,
    /// The price after the speed limit, if that differs from `price`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub limited: Option<Price>,
    /// Set while the speed limit changes the median.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub held: Option<Held>,
    /// The speed limit's anchor, in USD, while it is above the median. Exits value the asset at no less.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub anchor: Option<Decimal>,
}

impl InspectResponse {
    /// The price for liquidations and foreclosures. Before 0.17.0, these used the reports.
    pub fn limited_price(&self) -> Option<Price> {
        self.limited.or(self.price)
    }
}

#[cw_serde]
pub struct PricesResponse {
    pub prices: Vec<PriceResponse>,
    pub market: Option<MarketResponse>,
    /// The USDM pool price. Set only if market data was requested and a pool qualifies.
    pub peg: Option<Peg>,
}

/// A token's market data or the reason it is unavailable. Exactly one of `market` and `refusal` is set.
#[cw_serde]
pub struct MarketResponse {
    pub asset: Asset,
    pub market: Option<Market>,
    pub refusal: Option<Refusal>,
}

/// A consistent snapshot of a token's market data, used for the supply cap and redemptions.
///
/// While the source is `Feeders`, `mint` and the averages are the `low` of the band and `redeem` is its
/// `high` or its anchor, there is no stress from price moves, and depth is unknown.
#[cw_serde]
#[derive(Copy)]
pub struct Market {
    /// Price used for the supply cap, in USD: the lowest TWAP. The spot price also counts if it is more than
    /// 5% below the 30-minute TWAP.
    pub mint: Decimal,
    /// Lowest price for payouts, in USD: the highest of the spot price, the TWAPs and the speed limit's
    /// anchor, with the 24-hour TWAP capped at 105% of the 30-minute TWAP.
    pub redeem: Decimal,
    /// 30-minute TWAP, in USD, rounded down.
    pub twap_30m: Decimal,
    /// 24-hour TWAP, in USD, rounded down. A falling quote asset counts at its anchor.
    pub twap_24h: Decimal,
    /// Whether the market is under stress: the 3-minute TWAP is more than 5% below the 30-minute TWAP, or the
    /// spot price is more than 50% below it.
    pub stress: bool,
    /// Market depth, in µUSD: the 30-minute average of the fair quote reserves of the token's pools,
    /// excluding pools quoted in USDM. None if no pool has been registered.
    pub depth: Option<Uint128>,
}

impl Market {
    /// Derives market data from a price band, for sources without price history.
    pub fn of_band(band: PriceBand) -> Self {
        let PriceBand { low, high } = band;
        Self { mint: low, redeem: high, twap_30m: low, twap_24h: low, stress: false, depth: None }
    }

    /// The price at which redemptions pay XMS, in USD. The 24-hour TWAP counts in full, so holding the pool
    /// down for an hour does not buy the reserve cheaply.
    pub fn payout_price(&self) -> Decimal {
        self.redeem.max(self.twap_24h)
    }
}

/// The USDM price in its deepest stablecoin pool.
#[cw_serde]
#[derive(Copy)]
pub struct Peg {
    /// 30-minute TWAP of USDM in the pool's quote asset, rounded down.
    pub twap_30m: Decimal,
    /// Age of the pool, in seconds since it first received liquidity.
    pub age: u64,
}

#[cw_serde]
pub struct SourceEntry {
    pub asset: Asset,
    pub source: Source,
    pub switch: PauseSwitch,
}

#[cw_serde]
pub struct SourcesResponse {
    pub sources: Vec<SourceEntry>,
}

#[cw_serde]
pub struct FeedEntry {
    pub feeder: Addr,
    pub price: Decimal,
    pub time: u64,
    /// Whether the report currently counts towards the price.
    pub fresh: bool,
}

#[cw_serde]
#[derive(Copy)]
pub struct AcceptedMedian {
    pub price: Decimal,
    /// Time at which the median was accepted, in Unix seconds.
    pub time: u64,
}

#[cw_serde]
pub struct FeedsResponse {
    pub feeds: Vec<FeedEntry>,
    pub last_median: Option<AcceptedMedian>,
}

/// Identifies a pool by its swap contract and pool id.
#[cw_serde]
pub struct SwapPool {
    pub swap: Addr,
    pub pool: u32,
}

#[cw_serde]
#[derive(Default)]
pub struct RedemptionPausesResponse {
    /// XMS, and the assets that its price depends on.
    pub assets: Vec<Asset>,
    /// Pools that price XMS or an asset that the XMS price depends on.
    pub pools: Vec<SwapPool>,
    /// Always 0: these switches have no cooldown.
    pub rests_until: u64,
}
