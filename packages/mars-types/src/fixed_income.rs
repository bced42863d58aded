//! Fixed income: loans in USDM against collateral, and lending, at a rate that is fixed until a date.
//!
//! A *note* pays 1 USDM at its date. Borrowers lock collateral, make notes and sell them to the pool of the date;
//! lenders buy notes from it; providers supply its USDM. Notes are counted in 10^-6, like USDM.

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
/// Maximum number of assets that are open for new debt or still secure some.
pub const MAX_COLLATERAL: usize = 10;
/// Minimum first provision of a date, uusdm.
pub const MIN_FIRST: Uint128 = Uint128::new(100_000_000);
/// Units of the first provision that belong to nobody.
pub const LOCKED_UNITS: Uint128 = Uint128::new(1_000);
/// Notes are traded until this many seconds before their date.
pub const CLOSING_TIME: u64 = DAY;
/// Maximum part of a pool that can be lent, in bp.
pub const MAX_LENT: u128 = 9_500;
/// Part of the notes of a date that can be lost before trading ends, in bp.
pub const MAX_LOST: u128 = 10;
/// Seconds that a loan must be overdue before collateral without a price can be auctioned.
pub const SALE_AFTER: u64 = 7 * DAY;
/// Duration of an auction, seconds. Halfway through, the whole debt buys all of the collateral.
pub const SALE_TIME: u64 = 14 * DAY;
/// Maximum seconds of an auction that count between two calls, because the chain may have been halted.
pub const AUCTION_STEP: u64 = 3_600;
/// Seconds of a recovery after a loan's maturity until the loan can be foreclosed.
pub const FORECLOSE_AFTER: u64 = 30 * DAY;
/// Maximum entries per page.
pub const MAX_LIMIT: u32 = 30;
pub const DEFAULT_LIMIT: u32 = 10;

#[cw_serde]
pub struct InstantiateMsg {
    pub owner: String,
    pub guardian: Option<GuardianUnchecked>,
    pub usdm: String,
    /// Says whether a recovery is running, and which assets exist.
    pub treasury: String,
    /// Provides the prices of collateral and of USDM.
    pub oracle: String,
    /// Receives the surplus of the reserve.
    pub fee_collector: String,
    /// None: the defaults.
    pub params: Option<Params>,
}

#[cw_serde]
pub struct MigrateMsg {}

#[cw_serde]
pub enum ExecuteMsg {
    /// Tokens sent to this contract with a [`Cw20HookMsg`].
    Receive(Cw20ReceiveMsg),
    /// Borrower: adds the attached coin as collateral, makes notes of a date and sells them to its pool. Without
    /// notes it only adds collateral, which cannot be paused.
    Borrow {
        date: u64,
        /// The collateral. cw20 tokens are sent with [`Cw20HookMsg::Borrow`].
        asset: AssetUnchecked,
        notes: Uint128,
        /// Minimum uusdm to receive.
        min_out: Uint128,
        /// Last block time at which this may be executed, Unix seconds.
        deadline: u64,
        /// Receives the USDM. Default: the sender.
        recipient: Option<String>,
    },
    /// Borrower: withdraws collateral. What stays has to suffice for the debt.
    Take { date: u64, asset: AssetUnchecked, amount: Uint128, recipient: Option<String> },
    /// Borrower: moves a loan to another date. Makes `notes` there, repays the whole old debt with what they yield and
    /// takes the collateral along.
    Roll {
        from: u64,
        to: u64,
        asset: AssetUnchecked,
        notes: Uint128,
        /// Minimum uusdm to receive after the old debt is repaid.
        min_out: Uint128,
        /// Last block time at which this may be executed, Unix seconds.
        deadline: u64,
    },
    /// Lender: sells notes to the pool before their date.
    Sell {
        date: u64,
        notes: Uint128,
        min_out: Uint128,
        /// Last block time at which this may be executed, Unix seconds.
        deadline: u64,
        recipient: Option<String>,
    },
    /// Provider: withdraws a share of the pool, USDM and notes. Cannot be paused.
    Withdraw { date: u64, units: Uint128, recipient: Option<String> },
    /// Lender: transfers notes before their date.
    Transfer { date: u64, notes: Uint128, to: String },
    /// Lender or provider, from the date on: pays what the sender's notes and units get. Possible again whenever more
    /// has been paid in. Cannot be paused.
    Claim { date: u64, recipient: Option<String> },
    /// Anyone: sends the surplus of the reserve to the fee collector. Does nothing if there is none, or while any
    /// date has a loss.
    Collect {},

    /// Owner: accepts an asset of the treasury as collateral. No pool may take part in its price.
    ListCollateral {
        asset: AssetUnchecked,
        /// Maximum debt against it, in 10^-6 notes.
        cap: Uint128,
    },
    /// Owner: changes the cap, and whether new debt is possible.
    UpdateCollateral { asset: AssetUnchecked, cap: Uint128, open: bool },
    /// Owner: replaces the parameters of dates that open from now on. A lower max LTV applies to all new debt.
    UpdateParams { params: Params },
    /// Owner or guardian: lowers the cap of an asset.
    LowerCap { asset: AssetUnchecked, cap: Uint128 },
    /// Owner or guardian: pauses a switch.
    Pause { switch: Switch },
    /// Owner: makes a guardian's pause last until it is lifted.
    ConfirmPause { switch: Switch },
    /// Owner: lifts a pause.
    Unpause { switch: Switch },
    /// Owner: replaces or removes the guardian. The sunset can only be moved earlier.
    SetGuardian { guardian: Option<GuardianUnchecked> },
    /// Two-step transfer of ownership. Ownership cannot be renounced.
    UpdateOwnership(Action),
    /// Anyone: starts the auction of a loan that is a week overdue and whose collateral has no price, or keeps its
    /// clock running. At most an hour counts between two calls. Bids are [`Cw20HookMsg::Liquidate`].
    Auction { date: u64, asset: AssetUnchecked, borrower: String },
    /// Anyone, once a loan has been due for 30 days of a recovery: ends the debt, and sets collateral of equal value
    /// aside for the notes of its date.
    Foreclose { date: u64, asset: AssetUnchecked, borrower: String },
    /// Lender: pays the sender's share of one asset that foreclosures set aside. Providers send `Claim` first, which
    /// turns their units into notes. Cannot be paused.
    ClaimCollateral { date: u64, asset: AssetUnchecked, recipient: Option<String> },
    /// Anyone: pays the loss of a date from the reserve, as far as that suffices.
    Cover { date: u64 },
    /// Owner: sets the uusdm that stay in the reserve however little debt there is.
    SetReserveFloor { floor: Uint128 },
}

/// The message inside a cw20 `Send` to fixed income. All but `Borrow` come with USDM, and return what is not needed.
#[cw_serde]
pub enum Cw20HookMsg {
    /// Anyone: buys exactly this many notes.
    Lend {
        date: u64,
        notes: Uint128,
        /// Last block time at which this may be executed, Unix seconds.
        deadline: u64,
        recipient: Option<String>,
    },
    /// Anyone: buys notes, then provides the rest of the USDM together with notes in proportion to the pool. The first
    /// provision opens the date.
    Provide {
        date: u64,
        /// Notes to buy first, in addition to those that the sender has; all of the pool's if it has fewer.
        buy: Uint128,
        min_units: Uint128,
        /// Last block time at which this may be executed, Unix seconds.
        deadline: u64,
    },
    /// Anyone: repays a part of a loan, or all of it. Cannot be paused.
    Repay {
        date: u64,
        asset: AssetUnchecked,
        /// Default: the sender.
        borrower: Option<String>,
        notes: Uint128,
        /// Last block time at which this may be executed, Unix seconds.
        deadline: u64,
    },
    /// Anyone: repays a loan that is late or short of collateral, for collateral that is worth more. While the
    /// collateral has no price, this is a bid in the loan's auction.
    Liquidate {
        date: u64,
        asset: AssetUnchecked,
        borrower: String,
        /// Minimum units of the collateral to receive.
        min_taken: Uint128,
        /// Last block time at which this may be executed, Unix seconds.
        deadline: u64,
        recipient: Option<String>,
    },
    /// Anyone: adds to the reserve, where it stays for losses, or with a date makes good its losses.
    Fund { date: Option<u64> },
    /// With a collateral token: same as [`ExecuteMsg::Borrow`].
    Borrow {
        date: u64,
        notes: Uint128,
        min_out: Uint128,
        /// Last block time at which this may be executed, Unix seconds.
        deadline: u64,
        recipient: Option<String>,
    },
}

/// Can be paused independently of each other. Repaying, claiming, withdrawing and adding collateral cannot.
/// Liquidating has no switch, but stops while the price of the collateral is paused.
#[cw_serde]
#[derive(Copy)]
pub enum Switch {
    /// Lending, providing, selling, borrowing and rolling. Early repayment then costs as much as at the date.
    Trade,
    /// New debt.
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
