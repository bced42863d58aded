//! Queries of fixed income and their responses.

use cosmwasm_schema::{QueryResponses, cw_serde};
use cosmwasm_std::{Addr, Uint128};

use super::*;
use crate::asset::{Asset, AssetUnchecked};
use crate::guardian::Guardian;
use crate::refusal::Refusal;
use crate::treasury::Level;

/// Size of a simulated trade.
#[cw_serde]
#[derive(Copy)]
pub enum Size {
    /// Exactly these notes.
    Notes(Uint128),
    /// As many notes as this much USDM pays for, or the fewest that yield it.
    Usdm(Uint128),
}

#[cw_serde]
#[derive(QueryResponses)]
pub enum QueryMsg {
    /// Addresses, the guardian, the parameters of new dates, and the reserve.
    #[returns(ConfigResponse)]
    Config {},
    /// The owner and the pending owner.
    #[returns(cw_ownable::Ownership<String>)]
    Ownership {},
    /// All assets that are or were accepted as collateral.
    #[returns(CollateralResponse)]
    Collateral {},
    /// Dates in order, and those that can be opened now. Limit 10 by default, 30 at most.
    #[returns(DatesResponse)]
    Dates { start_after: Option<u64>, limit: Option<u32> },
    /// Rates, pool and debts of one date.
    #[returns(DateResponse)]
    Date { date: u64 },
    /// What an account has at a date, besides loans.
    #[returns(AccountResponse)]
    Account { date: u64, address: String },
    /// One loan, and whether it can be liquidated.
    #[returns(LoanResponse)]
    Loan { date: u64, asset: AssetUnchecked, borrower: String },
    /// Loans of a date, by asset and borrower. Limit 10 by default, 30 at most.
    #[returns(LoansResponse)]
    Loans { date: u64, start_after: Option<LoanKeyUnchecked>, limit: Option<u32> },
    /// What lending would do in this block.
    #[returns(crate::refusal::Simulation<LendReceipt>)]
    SimulateLend { date: u64, size: Size },
    /// What providing `usdm` would do in this block. Without `buy`, it buys the fewest notes that suffice.
    #[returns(crate::refusal::Simulation<ProvideReceipt>)]
    SimulateProvide { date: u64, address: String, usdm: Uint128, buy: Option<Uint128> },
    /// What repaying would do in this block.
    #[returns(crate::refusal::Simulation<RepayReceipt>)]
    SimulateRepay { date: u64, asset: AssetUnchecked, borrower: String, size: Size },
    /// What liquidating with `usdm` would do in this block.
    #[returns(crate::refusal::Simulation<LiquidateReceipt>)]
    SimulateLiquidate { date: u64, asset: AssetUnchecked, borrower: String, usdm: Uint128 },
    /// What borrowing with `collateral` more units would do in this block.
    #[returns(crate::refusal::Simulation<BorrowReceipt>)]
    SimulateBorrow { date: u64, asset: AssetUnchecked, borrower: String, collateral: Uint128, size: Size },
    /// What withdrawing collateral would leave in this block.
    #[returns(crate::refusal::Simulation<Loan>)]
    SimulateTake { date: u64, asset: AssetUnchecked, borrower: String, amount: Uint128 },
    /// What moving a loan would do in this block. A size in USDM is what has to be paid out.
    #[returns(crate::refusal::Simulation<RollReceipt>)]
    SimulateRoll { from: u64, to: u64, asset: AssetUnchecked, borrower: String, size: Size },
    /// What selling notes would do in this block.
    #[returns(crate::refusal::Simulation<SellReceipt>)]
    SimulateSell { date: u64, address: String, size: Size },
    /// What withdrawing a share of the pool would do in this block.
    #[returns(crate::refusal::Simulation<WithdrawReceipt>)]
    SimulateWithdraw { date: u64, address: String, units: Uint128 },
    /// What a claim would pay in this block.
    #[returns(crate::refusal::Simulation<ClaimReceipt>)]
    SimulateClaim { date: u64, address: String },
    /// All switches.
    #[returns(crate::pause::PausesResponse<Switch>)]
    Pauses {},
    /// The invariants of the books, recomputed. Reads every date.
    #[returns(crate::InvariantsResponse)]
    Invariants {},
    /// What `Auction` would do in this block.
    #[returns(crate::refusal::Simulation<AuctionReceipt>)]
    SimulateAuction { date: u64, asset: AssetUnchecked, borrower: String },
    /// What `Foreclose` would do in this block.
    #[returns(crate::refusal::Simulation<ForecloseReceipt>)]
    SimulateForeclose { date: u64, asset: AssetUnchecked, borrower: String },
    /// The collateral that foreclosures set aside at a date, and what an account's notes can claim of it.
    #[returns(ForeclosedResponse)]
    Foreclosed { date: u64, address: String },
    /// The reserve, what must stay in it, and its surplus. Reads every date.
    #[returns(ReserveResponse)]
    Reserve {},
}

#[cw_serde]
pub struct ConfigResponse {
    pub usdm: Addr,
    pub treasury: Addr,
    pub oracle: Addr,
    pub fee_collector: Addr,
    pub guardian: Option<Guardian>,
    pub params: Params,
    /// uusdm that cover losses.
    pub reserve: Uint128,
    /// All debt, in 10^-6 notes.
    pub debt: Uint128,
}

#[cw_serde]
pub struct CollateralEntry {
    pub asset: Asset,
    pub level: Level,
    pub decimals: u8,
    /// Maximum debt against it, in 10^-6 notes.
    pub cap: Uint128,
    pub debt: Uint128,
    /// Held for borrowers, in units of the asset.
    pub locked: Uint128,
    /// Whether new debt is possible.
    pub open: bool,
}

#[cw_serde]
pub struct CollateralResponse {
    pub collateral: Vec<CollateralEntry>,
}

#[cw_serde]
pub struct DateResponse {
    pub date: u64,
    /// Yearly rate of a small trade in bp, without its fee.
    pub rate: Uint128,
    /// The same as borrowers pay it and as lenders get it.
    pub borrow_rate: Uint128,
    pub lend_rate: Uint128,
    /// uusdm in the pool.
    pub cash: Uint128,
    /// Notes in the pool, which lenders can buy.
    pub notes: Uint128,
    /// Notes that can be sold to the pool now.
    pub room: Uint128,
    /// All units of the pool.
    pub units: Uint128,
    /// All notes, those in the pool included.
    pub issued: Uint128,
    /// Notes that borrowers owe.
    pub debt: Uint128,
    /// uusdm paid in for the date.
    pub paid: Uint128,
    /// Notes that nobody pays.
    pub lost: Uint128,
    /// uusdm of late fees, part of what is paid in.
    pub late: Uint128,
    /// uusdm paid out to notes.
    pub claimed: Uint128,
    /// What notes get of their face value if every debt is repaid, in bp.
    pub payout: Uint128,
    /// Why notes are not traded; none if they are.
    pub closed: Option<Refusal>,
    /// Parameters of the date, which never change.
    pub terms: Params,
}

#[cw_serde]
pub struct DatesResponse {
    pub dates: Vec<DateResponse>,
    /// Dates that the first provision would open.
    pub can_open: Vec<u64>,
}

#[cw_serde]
pub struct AccountResponse {
    pub address: Addr,
    pub notes: Uint128,
    /// Units of the pool.
    pub units: Uint128,
    /// uusdm received for notes.
    pub received: Uint128,
}

#[cw_serde]
pub struct LoanKeyUnchecked {
    pub asset: AssetUnchecked,
    pub borrower: String,
}

#[cw_serde]
pub struct LoanResponse {
    pub asset: Asset,
    pub borrower: Addr,
    pub loan: Loan,
    /// What the debt costs now without a trade, late fees included, uusdm.
    pub due: Uint128,
    /// Block time after which the loan is late; none while a recovery runs.
    pub late_after: Option<u64>,
    /// Block time from which the collateral can be auctioned while it has no price.
    pub sale_from: Option<u64>,
}

#[cw_serde]
pub struct LoansResponse {
    pub loans: Vec<LoanResponse>,
}

/// Foreclosed collateral of one asset at one date.
#[cw_serde]
pub struct ForeclosedEntry {
    pub asset: Asset,
    /// Debt that it has settled, in 10^-6 notes.
    pub notes: Uint128,
    /// All that was set aside, in units of the asset.
    pub amount: Uint128,
    /// What the account can claim now, in units of the asset.
    pub claimable: Uint128,
}

#[cw_serde]
pub struct ForeclosedResponse {
    pub foreclosed: Vec<ForeclosedEntry>,
}

/// All amounts are in uusdm.
#[cw_serde]
pub struct ReserveResponse {
    pub reserve: Uint128,
    /// All that was ever added with `Fund`.
    pub funded: Uint128,
    /// Set by the owner.
    pub floor: Uint128,
    /// What stays: the highest of `funded`, `floor`, and the parameter `goal` applied to all debt.
    pub target: Uint128,
    /// Losses of all dates that nobody has made good.
    pub lost: Uint128,
    /// What `Collect` would pay out.
    pub surplus: Uint128,
}
