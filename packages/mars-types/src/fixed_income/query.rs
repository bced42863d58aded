//! Fixed-income queries and responses.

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
    /// An exact amount of notes, in micro-notes.
    Notes(Uint128),
    /// An amount in uusdm: the maximum to spend when buying notes, or the minimum to receive when selling.
    Usdm(Uint128),
}

#[cw_serde]
#[derive(QueryResponses)]
pub enum QueryMsg {
    /// Contract addresses, the guardian, the parameters for new maturities, and the reserve balance.
    #[returns(ConfigResponse)]
    Config {},
    /// The owner and the pending owner.
    #[returns(cw_ownable::Ownership<String>)]
    Ownership {},
    /// All assets that are or were accepted as collateral.
    #[returns(CollateralResponse)]
    Collateral {},
    /// Existing maturities in ascending order, and those that can be opened now. `limit` defaults to 10 and
    /// is capped at 30.
    #[returns(DatesResponse)]
    Dates { start_after: Option<u64>, limit: Option<u32> },
    /// Interest rates, pool balances and debt for one maturity.
    #[returns(DateResponse)]
    Date { date: u64 },
    /// An account's notes and pool shares for one maturity.
    #[returns(AccountResponse)]
    Account { date: u64, address: String },
    /// A loan's collateral, debt and amount due, and when it becomes late.
    #[returns(LoanResponse)]
    Loan { date: u64, asset: AssetUnchecked, borrower: String },
    /// Loans for one maturity, ordered by asset and borrower. `limit` defaults to 10 and is capped at 30.
    #[returns(LoansResponse)]
    Loans { date: u64, start_after: Option<LoanKeyUnchecked>, limit: Option<u32> },
    /// Simulates `Lend` at the current block.
    #[returns(crate::refusal::Simulation<LendReceipt>)]
    SimulateLend { date: u64, size: Size },
    /// Simulates `ProvideUpTo` with `usdm` uusdm. If `buy` is omitted, buys the minimum number of notes required.
    #[returns(crate::refusal::Simulation<ProvideReceipt>)]
    SimulateProvide { date: u64, address: String, usdm: Uint128, buy: Option<Uint128> },
    /// Simulates `Repay` at the current block.
    #[returns(crate::refusal::Simulation<RepayReceipt>)]
    SimulateRepay { date: u64, asset: AssetUnchecked, borrower: String, size: Size },
    /// Simulates `Liquidate` with a payment of `usdm` uusdm.
    #[returns(crate::refusal::Simulation<LiquidateReceipt>)]
    SimulateLiquidate { date: u64, asset: AssetUnchecked, borrower: String, usdm: Uint128 },
    /// Simulates `Borrow` with an additional deposit of `collateral` base units.
    #[returns(crate::refusal::Simulation<BorrowReceipt>)]
    SimulateBorrow { date: u64, asset: AssetUnchecked, borrower: String, collateral: Uint128, size: Size },
    /// Simulates a collateral withdrawal (`Take`) and returns the resulting loan.
    #[returns(crate::refusal::Simulation<Loan>)]
    SimulateTake { date: u64, asset: AssetUnchecked, borrower: String, amount: Uint128 },
    /// Simulates `Roll`. A `size` in USDM is the amount that the borrower receives after the old debt is
    /// repaid.
    #[returns(crate::refusal::Simulation<RollReceipt>)]
    SimulateRoll { from: u64, to: u64, asset: AssetUnchecked, borrower: String, size: Size },
    /// Simulates `Sell` at the current block.
    #[returns(crate::refusal::Simulation<SellReceipt>)]
    SimulateSell { date: u64, address: String, size: Size },
    /// Simulates `Withdraw` at the current block.
    #[returns(crate::refusal::Simulation<WithdrawReceipt>)]
    SimulateWithdraw { date: u64, address: String, units: Uint128 },
    /// Simulates `Claim` at the current block.
    #[returns(crate::refusal::Simulation<ClaimReceipt>)]
    SimulateClaim { date: u64, address: String },
    /// The status of every pause switch.
    #[returns(crate::pause::PausesResponse<Switch>)]
    Pauses {},
    /// Checks the accounting invariants. Iterates over all maturities.
    #[returns(crate::InvariantsResponse)]
    Invariants {},
    /// Simulates `Auction` at the current block.
    #[returns(crate::refusal::Simulation<AuctionReceipt>)]
    SimulateAuction { date: u64, asset: AssetUnchecked, borrower: String },
    /// Simulates `Foreclose` at the current block.
    #[returns(crate::refusal::Simulation<ForecloseReceipt>)]
    SimulateForeclose { date: u64, asset: AssetUnchecked, borrower: String },
    /// A maturity's foreclosed collateral, and an account's claimable share of it.
    #[returns(ForeclosedResponse)]
    Foreclosed { date: u64, address: String },
    /// The reserve's balance, target and surplus. Iterates over all maturities.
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
    /// Reserve available to cover bad debt, in uusdm.
    pub reserve: Uint128,
    /// Total debt across all maturities, in micro-notes.
    pub debt: Uint128,
}

#[cw_serde]
pub struct CollateralEntry {
    pub asset: Asset,
    /// Asset class.
    pub level: Level,
    pub decimals: u8,
    /// Debt ceiling for this collateral asset, in micro-notes (1 uusdm each at maturity).
    pub cap: Uint128,
    /// Debt secured by this asset, in micro-notes.
    pub debt: Uint128,
    /// Total collateral deposited by borrowers, in base units.
    pub locked: Uint128,
    /// Whether new borrowing against this asset is enabled.
    pub open: bool,
}

#[cw_serde]
pub struct CollateralResponse {
    pub collateral: Vec<CollateralEntry>,
}

#[cw_serde]
pub struct DateResponse {
    /// Maturity, in Unix seconds.
    pub date: u64,
    /// Marginal annual interest rate before fees, in bp.
    pub rate: Uint128,
    /// Marginal annual rate for borrowers, including the fee, in bp.
    pub borrow_rate: Uint128,
    /// Marginal annual rate for lenders, net of the fee, in bp.
    pub lend_rate: Uint128,
    /// The pool's USDM balance, in uusdm.
    pub cash: Uint128,
    /// The pool's note balance, available to lenders, in micro-notes.
    pub notes: Uint128,
    /// Remaining borrowing capacity: the micro-notes that can still be sold to the pool.
    pub room: Uint128,
    /// Total pool shares.
    pub units: Uint128,
    /// Total notes outstanding, including the pool's, in micro-notes.
    pub issued: Uint128,
    /// Outstanding debt, in micro-notes.
    pub debt: Uint128,
    /// Total collected for noteholders, in uusdm.
    pub paid: Uint128,
    /// Uncovered bad debt, in micro-notes.
    pub lost: Uint128,
    /// Late fees collected, in uusdm. Included in `paid`.
    pub late: Uint128,
    /// Total claimed by noteholders, in uusdm.
    pub claimed: Uint128,
    /// Payout per note if all outstanding debt is repaid, in bp of face value.
    pub payout: Uint128,
    /// The reason trading is closed or suspended, if it is. Early repayment then costs face value.
    pub closed: Option<Refusal>,
    /// Parameters fixed when this maturity opened.
    pub terms: Params,
}

#[cw_serde]
pub struct DatesResponse {
    pub dates: Vec<DateResponse>,
    /// Maturities that an initial deposit can open now, in Unix seconds.
    pub can_open: Vec<u64>,
}

#[cw_serde]
pub struct AccountResponse {
    pub address: Addr,
    /// Note balance, in micro-notes.
    pub notes: Uint128,
    /// Pool shares held by the account.
    pub units: Uint128,
    /// Amount already claimed on the account's notes, in uusdm.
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
    /// Amount due at face value, including late fees, in uusdm.
    pub due: Uint128,
    /// Time after which the loan is late, in Unix seconds. Not set during a recovery.
    pub late_after: Option<u64>,
    /// Earliest time at which the collateral can be auctioned if it has no price, in Unix seconds.
    pub sale_from: Option<u64>,
}

#[cw_serde]
pub struct LoansResponse {
    pub loans: Vec<LoanResponse>,
}

/// Foreclosed collateral for one asset and maturity.
#[cw_serde]
pub struct ForeclosedEntry {
    pub asset: Asset,
    /// Debt settled by foreclosure, in micro-notes.
    pub notes: Uint128,
    /// Total collateral set aside for noteholders, in base units.
    pub amount: Uint128,
    /// Collateral that the account can claim now, in base units.
    pub claimable: Uint128,
}

#[cw_serde]
pub struct ForeclosedResponse {
    pub foreclosed: Vec<ForeclosedEntry>,
}

/// State of the bad debt reserve. All amounts are in uusdm.
#[cw_serde]
pub struct ReserveResponse {
    pub reserve: Uint128,
    /// Cumulative donations through `Fund`, in uusdm.
    pub funded: Uint128,
    /// Minimum reserve set by the owner, in uusdm.
    pub floor: Uint128,
    /// Amount to retain, in uusdm: the highest of `funded`, `floor`, and the reserve target (`goal`) applied
    /// to total debt.
    pub target: Uint128,
    /// Uncovered bad debt across all maturities, in uusdm.
    pub lost: Uint128,
    /// Surplus that `Collect` would send to the fee collector, in uusdm.
    pub surplus: Uint128,
}
