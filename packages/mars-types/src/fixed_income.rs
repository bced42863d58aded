//! Fixed income: fixed-rate, fixed-term lending and collateralized borrowing of USDM.
//!
//! A *note* is a zero-coupon bond that pays 1 USDM at maturity. Borrowers lock collateral, issue notes and
//! sell them to that maturity's pool. Lenders buy notes from the pool, and liquidity providers supply its
//! USDM.
//!
//! Notes have six decimals, like USDM: one *micro-note* pays 1 uusdm. In messages, `date` is the maturity in
//! Unix seconds, and `units` are pool shares.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::Uint128;
use cw_ownable::Action;
use cw20::Cw20ReceiveMsg;

use crate::asset::AssetUnchecked;
use crate::guardian::GuardianUnchecked;

mod params;
mod query;
mod receipt;

pub use params::*;
pub use query::*;
pub use receipt::*;

pub const DAY: u64 = 86_400;
/// Maximum number of collateral assets that are open for borrowing or still secure debt.
pub const MAX_COLLATERAL: usize = 10;
/// Minimum initial deposit into a pool, in uusdm.
pub const MIN_FIRST: Uint128 = Uint128::new(100_000_000);
/// Pool shares that are permanently locked on the initial deposit, to prevent share inflation attacks.
pub const LOCKED_UNITS: Uint128 = Uint128::new(1_000);
/// Trading closes this many seconds before maturity.
pub const CLOSING_TIME: u64 = DAY;
/// Maximum pool utilization, in bp.
pub const MAX_LENT: u128 = 9_500;
/// Bad debt above which a maturity stops trading, in bp of its outstanding notes.
pub const MAX_LOST: u128 = 10;
/// Seconds that a loan must be overdue before collateral without a price can be auctioned.
pub const SALE_AFTER: u64 = 7 * DAY;
/// Seconds after which an auction's price would reach zero. Its clock stops halfway, at [`AUCTION_END`].
pub const SALE_TIME: u64 = 14 * DAY;
/// Seconds after which an auction's clock stops. The whole debt then buys all the collateral.
pub const AUCTION_END: u64 = SALE_TIME / 2;
/// Maximum seconds that the auction clock advances per call, so that a chain halt cannot run the price down.
pub const AUCTION_STEP: u64 = 3_600;
/// Seconds that a loan must be late, or past maturity in a recovery, to be foreclosed at the oracle price.
pub const FORECLOSE_AFTER: u64 = 30 * DAY;
/// Daily growth of the liquidation bonus on a late loan that is within its liquidation threshold, in bp.
/// It starts again from zero at the end of a trading pause.
pub const LATE_BONUS_PER_DAY: u128 = 100;
/// Maximum entries per page.
pub const MAX_LIMIT: u32 = 30;
pub const DEFAULT_LIMIT: u32 = 10;

#[cw_serde]
pub struct InstantiateMsg {
    pub owner: String,
    pub guardian: Option<GuardianUnchecked>,
    pub usdm: String,
    /// Treasury contract, which provides the recovery status and the asset registry.
    pub treasury: String,
    /// Oracle contract, which prices collateral and USDM.
    pub oracle: String,
    /// Recipient of the reserve surplus.
    pub fee_collector: String,
    /// Initial parameters. Omit to use the defaults.
    pub params: Option<Params>,
}

#[cw_serde]
pub struct MigrateMsg {}

#[cw_serde]
pub enum ExecuteMsg {
    /// cw20 receive hook. The payload is a [`Cw20HookMsg`].
    Receive(Cw20ReceiveMsg),
    /// Borrower: deposits the attached coin as collateral, issues notes and sells them to the pool. With zero
    /// `notes` it only adds collateral, which cannot be paused.
    Borrow {
        /// Maturity, in Unix seconds.
        date: u64,
        /// Collateral asset. To deposit a cw20 token, use [`Cw20HookMsg::Borrow`].
        asset: AssetUnchecked,
        /// Debt to take on, in micro-notes.
        notes: Uint128,
        /// Minimum proceeds, in uusdm.
        min_out: Uint128,
        /// Execution deadline (inclusive), in Unix seconds.
        deadline: u64,
        /// Recipient of the USDM. Defaults to the sender.
        recipient: Option<String>,
    },
    /// Borrower: withdraws collateral. The loan must stay within the maximum LTV.
    Take { date: u64, asset: AssetUnchecked, amount: Uint128, recipient: Option<String> },
    /// Borrower: rolls a loan over to another maturity. Issues `notes` at the new maturity, repays the old
    /// debt in full from the proceeds, and moves the collateral to the new loan.
    Roll {
        /// Current maturity, in Unix seconds.
        from: u64,
        /// New maturity, in Unix seconds.
        to: u64,
        asset: AssetUnchecked,
        notes: Uint128,
        /// Minimum uusdm to receive after the old debt is repaid.
        min_out: Uint128,
        /// Execution deadline (inclusive), in Unix seconds.
        deadline: u64,
    },
    /// Lender: sells notes to the pool before maturity.
    Sell {
        /// Maturity, in Unix seconds.
        date: u64,
        notes: Uint128,
        /// Minimum proceeds, in uusdm.
        min_out: Uint128,
        /// Execution deadline (inclusive), in Unix seconds.
        deadline: u64,
        recipient: Option<String>,
    },
    /// Liquidity provider: burns pool shares (`units`) for a pro rata amount of the pool's USDM and notes.
    /// Cannot be paused.
    Withdraw { date: u64, units: Uint128, recipient: Option<String> },
    /// Lender: transfers notes before maturity.
    Transfer { date: u64, notes: Uint128, to: String },
    /// Lender or provider, at or after maturity: claims the USDM owed on the sender's notes and pool shares.
    /// Can be repeated as more repayments arrive. Cannot be paused.
    Claim { date: u64, recipient: Option<String> },
    /// Anyone: sends the reserve surplus to the fee collector. Does nothing if there is no surplus, or while
    /// any maturity has bad debt.
    Collect {},

    /// Owner: lists a treasury asset as collateral. Its oracle price must not depend on a swap pool.
    ListCollateral {
        asset: AssetUnchecked,
        /// Debt ceiling for this collateral asset, in micro-notes (1 uusdm each at maturity).
        cap: Uint128,
    },
    /// Owner: sets a collateral asset's debt ceiling, and enables or disables new borrowing against it.
    UpdateCollateral { asset: AssetUnchecked, cap: Uint128, open: bool },
    /// Owner: sets the parameters for maturities that open from now on. A lower maximum LTV applies to all
    /// new debt immediately.
    UpdateParams { params: Params },
    /// Owner or guardian: lowers a collateral asset's debt ceiling.
    LowerCap { asset: AssetUnchecked, cap: Uint128 },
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
    /// Anyone: starts a collateral auction, or advances its clock by up to an hour. The loan must be a week
    /// overdue and its collateral must have no price. Bid with [`Cw20HookMsg::Liquidate`].
    Auction { date: u64, asset: AssetUnchecked, borrower: String },
    /// Anyone: cancels a loan's debt and sets aside the collateral that it buys for that maturity's
    /// noteholders. With a price, the loan must be 30 days late, or 30 days past maturity in a recovery.
    /// Without one, its auction must have run for 168 hours. Fails while the treasury has paused the asset.
    Foreclose { date: u64, asset: AssetUnchecked, borrower: String },
    /// Lender: claims the sender's share of one foreclosed collateral asset. Liquidity providers first send
    /// `Claim` to convert their pool shares into notes. Cannot be paused.
    ClaimCollateral { date: u64, asset: AssetUnchecked, recipient: Option<String> },
    /// Anyone: covers a maturity's bad debt from the reserve, up to the reserve balance.
    Cover { date: u64 },
    /// Owner: sets the minimum reserve to retain regardless of total debt, in uusdm.
    SetReserveFloor { floor: Uint128 },
}

/// Payload of a cw20 `Send` to the fixed-income contract. Every variant except `Borrow` takes USDM and
/// refunds any excess.
#[cw_serde]
pub enum Cw20HookMsg {
    /// Anyone: lends USDM by buying exactly `notes` from the pool.
    Lend {
        /// Maturity, in Unix seconds.
        date: u64,
        notes: Uint128,
        /// Execution deadline (inclusive), in Unix seconds.
        deadline: u64,
        recipient: Option<String>,
    },
    /// Anyone: repays a loan in part or in full. Cannot be paused.
    Repay {
        /// Maturity, in Unix seconds.
        date: u64,
        asset: AssetUnchecked,
        /// Borrower whose loan is repaid. Defaults to the sender.
        borrower: Option<String>,
        /// Debt to repay, in micro-notes. A larger amount than the debt repays all of it.
        notes: Uint128,
        /// Execution deadline (inclusive), in Unix seconds.
        deadline: u64,
    },
    /// Anyone: repays a loan that is late or above its liquidation threshold, in exchange for collateral plus
    /// a bonus. If the collateral has no price, this places a bid in the loan's auction.
    Liquidate {
        /// Maturity, in Unix seconds.
        date: u64,
        asset: AssetUnchecked,
        borrower: String,
        /// Minimum collateral to receive, in base units.
        min_taken: Uint128,
        /// Execution deadline (inclusive), in Unix seconds.
        deadline: u64,
        recipient: Option<String>,
    },
    /// Anyone: donates USDM to the reserve, which retains it to cover bad debt. With `date`, covers that
    /// maturity's bad debt directly.
    Fund { date: Option<u64> },
    /// Borrower: same as [`ExecuteMsg::Borrow`], with the cw20 tokens sent as collateral.
    Borrow {
        /// Maturity, in Unix seconds.
        date: u64,
        /// Debt to take on, in micro-notes.
        notes: Uint128,
        /// Minimum proceeds, in uusdm.
        min_out: Uint128,
        /// Execution deadline (inclusive), in Unix seconds.
        deadline: u64,
        recipient: Option<String>,
    },
    /// Anyone: adds liquidity. Buys notes, then deposits the remaining USDM along with notes at the pool's
    /// current ratio. Fails if that takes more than `max_notes` of the notes that the sender already holds.
    /// The initial deposit opens the maturity.
    ProvideUpTo {
        /// Maturity, in Unix seconds.
        date: u64,
        /// Micro-notes to buy before depositing. Capped at the pool's balance.
        buy: Uint128,
        /// Maximum micro-notes to deposit beyond those bought.
        max_notes: Uint128,
        /// Minimum pool shares to receive.
        min_units: Uint128,
        /// Execution deadline (inclusive), in Unix seconds.
        deadline: u64,
    },
}

/// Operations that can be paused independently. Repaying, claiming, withdrawing and adding collateral cannot
/// be paused. Liquidations stop only if the oracle's collateral price is paused.
#[cw_serde]
#[derive(Copy)]
pub enum Switch {
    /// Lending, adding liquidity, selling, borrowing and rolling over. While paused, early repayment costs
    /// face value.
    Trade,
    /// Taking on new debt.
    Borrow,
}

impl std::fmt::Display for Switch {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            Self::Trade => "trade",
            Self::Borrow => "borrow",
        })
    }
}
