//! Queries of the oracle and their responses.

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
    /// The price of one asset, or why there is none. A missing price is not an error. After a sudden move of
    /// the feeders' reports, the band also spans the price that the speed limit allows.
    #[returns(PriceResponse)]
    Price { asset: AssetUnchecked },
    /// Prices of several assets, in the order of the request, and optionally the market of XMS.
    #[returns(PricesResponse)]
    Prices { assets: Vec<AssetUnchecked>, market: Option<AssetUnchecked> },
    /// Everything about one price: its band and age even if it cannot be used, the sources behind it, and
    /// what each action would get. While both mints and liquidations can use the price, it is shown as reported,
    /// without the speed limit.
    #[returns(InspectResponse)]
    Inspect { asset: AssetUnchecked },
    /// The figures about a token that the mint cap and redemption depend on.
    #[returns(MarketResponse)]
    Market { asset: AssetUnchecked },
    /// All sources, ordered by asset key. Limit 10 by default, 40 at most.
    #[returns(SourcesResponse)]
    Sources { start_after: Option<AssetUnchecked>, limit: Option<u32> },
    /// The reports for an asset whose source is `Feeders`.
    #[returns(FeedsResponse)]
    Feeds { asset: AssetUnchecked },
    /// The invariants of sources and reports, recomputed.
    #[returns(crate::InvariantsResponse)]
    Invariants {},
    /// The prices and pools whose pause can stop redemption, and the rest period that they share with the
    /// treasury's `redeem` and `settle`.
    #[returns(RedemptionPausesResponse)]
    RedemptionPauses {},
}

#[cw_serde]
pub struct ConfigResponse {
    pub usdm: Addr,
    pub guardian: Option<Guardian>,
}

/// Either `price` or `refusal` is set.
#[cw_serde]
pub struct PriceResponse {
    pub asset: Asset,
    pub price: Option<Price>,
    pub refusal: Option<Refusal>,
}

/// What a price is used for, which determines when it is refused.
#[cw_serde]
#[derive(Copy, Eq)]
pub enum ActionKind {
    /// Value comes in. Refused whenever the price has a problem, except when it moves fast: then the lower
    /// of averages and spot counts.
    Mint,
    /// Value goes out. Refused whenever the price has a problem, or under stress.
    Redeem,
    /// Like `Mint`, but refused while spot is more than 5 % from the 30-minute average, and not refused if
    /// sources disagree, because a wide band favours the borrower.
    Liquidate,
    /// Only refused if there is no price at all.
    Display,
}

impl ActionKind {
    pub const ALL: [Self; 4] = [Self::Mint, Self::Redeem, Self::Liquidate, Self::Display];
}

/// One source in the chain behind a price.
#[cw_serde]
pub struct Leg {
    pub asset: Asset,
    /// `fixed`, `feeders`, `twap` or `guarded`.
    pub source: String,
    /// The pool that provided the price.
    pub pool: Option<u32>,
    /// Priced in the next leg's asset; the last one in US dollars.
    pub band: PriceBand,
}

/// Whether the price can be used for an action.
#[cw_serde]
pub struct Verdict {
    pub action: ActionKind,
    /// None: it can be used.
    pub refusal: Option<Refusal>,
}

#[cw_serde]
pub struct InspectResponse {
    pub asset: Asset,
    /// None if there is no price at all.
    pub price: Option<Price>,
    pub path: Vec<Leg>,
    pub verdicts: Vec<Verdict>,
}

#[cw_serde]
pub struct PricesResponse {
    pub prices: Vec<PriceResponse>,
    pub market: Option<MarketResponse>,
    /// Returned together with the market; none while no pool provides one.
    pub peg: Option<Peg>,
}

/// Either `market` or `refusal` is set.
#[cw_serde]
pub struct MarketResponse {
    pub asset: Asset,
    pub market: Option<Market>,
    pub refusal: Option<Refusal>,
}

/// A consistent set of figures about a token, for the mint cap and redemption.
///
/// While the source is `Feeders` (R80), `mint` and the averages are the `low` of the band and `redeem` is its
/// `high`, there is no stress from price moves, and depth is unknown.
#[cw_serde]
#[derive(Copy)]
pub struct Market {
    /// The lowest average, or spot if it is over 5 % below the 30-minute average. Values the token for the mint cap.
    pub mint: Decimal,
    /// The highest of spot and the averages. Values the token when it is paid out.
    pub redeem: Decimal,
    /// Averages over 30 minutes and 24 hours, rounded down.
    pub twap_30m: Decimal,
    pub twap_24h: Decimal,
    /// Whether the 3-minute average is more than 5 % away from the 30-minute average, or spot is below half of
    /// it.
    pub stress: bool,
    /// Fair quote side of the token's pools that are not quoted in USDM, on average over half an hour, µUSD; none
    /// while no pool is registered.
    pub depth: Option<Uint128>,
}

impl Market {
    /// Figures from a band alone, when there is no price history.
    pub fn of_band(band: PriceBand) -> Self {
        let PriceBand { low, high } = band;
        Self { mint: low, redeem: high, twap_30m: low, twap_24h: low, stress: false, depth: None }
    }
}

/// The price of USDM in its deepest pool with a stablecoin.
#[cw_serde]
#[derive(Copy)]
pub struct Peg {
    /// Average over 30 minutes, rounded down.
    pub twap_30m: Decimal,
    /// Seconds since that pool's first liquidity.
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
    /// Whether it counts towards the price now.
    pub fresh: bool,
}

#[cw_serde]
#[derive(Copy)]
pub struct AcceptedMedian {
    pub price: Decimal,
    /// Block time at which it was accepted.
    pub time: u64,
}

#[cw_serde]
pub struct FeedsResponse {
    pub feeds: Vec<FeedEntry>,
    pub last_median: Option<AcceptedMedian>,
}

/// A pool of a swap contract.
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
    /// The pools registered for these assets.
    pub pools: Vec<SwapPool>,
    /// Block time at which the shared rest ends. Pauses by guardians end 7 days before it, and are refused
    /// during those 7 days.
    pub rests_until: u64,
}
