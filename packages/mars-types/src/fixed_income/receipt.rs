//! Results of fixed-income operations. Note amounts are in micro-notes, and USDM amounts in uusdm.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::Uint128;

/// Notes bought from a pool.
#[cw_serde]
#[derive(Copy)]
pub struct LendReceipt {
    pub notes: Uint128,
    /// Total cost including the fee, in uusdm.
    pub cost: Uint128,
    /// Trading fee, in uusdm.
    pub fee: Uint128,
    /// Annualized yield to maturity, in bp, without compounding.
    pub yearly: Uint128,
}

/// Notes sold to a pool.
#[cw_serde]
#[derive(Copy)]
pub struct SellReceipt {
    pub notes: Uint128,
    /// Proceeds net of the fee, in uusdm.
    pub usdm: Uint128,
    /// Trading fee, in uusdm.
    pub fee: Uint128,
    /// Annualized interest cost, in bp, without compounding.
    pub yearly: Uint128,
}

#[cw_serde]
#[derive(Copy)]
pub struct ProvideReceipt {
    /// Notes bought before the deposit, in micro-notes.
    pub bought: Uint128,
    /// Cost of the notes bought, in uusdm.
    pub cost: Uint128,
    /// USDM deposited into the pool, in uusdm.
    pub usdm: Uint128,
    /// Notes deposited into the pool, in micro-notes.
    pub notes: Uint128,
    /// Pool shares issued to the provider.
    pub units: Uint128,
}

#[cw_serde]
#[derive(Copy)]
pub struct WithdrawReceipt {
    pub usdm: Uint128,
    /// Notes credited to the recipient, in micro-notes.
    pub notes: Uint128,
}

#[cw_serde]
#[derive(Copy)]
pub struct ClaimReceipt {
    /// USDM withdrawn by burning pool shares, in uusdm.
    pub withdrawn: Uint128,
    /// Payout on the account's notes, in uusdm.
    pub paid: Uint128,
}

#[cw_serde]
#[derive(Copy)]
pub struct BorrowReceipt {
    /// Notes issued, in micro-notes.
    pub notes: Uint128,
    /// Proceeds net of the fee, in uusdm.
    pub usdm: Uint128,
    /// Trading fee, in uusdm.
    pub fee: Uint128,
    /// Annualized interest cost, in bp, without compounding.
    pub yearly: Uint128,
    pub loan: Loan,
}

#[cw_serde]
#[derive(Copy)]
pub struct RollReceipt {
    /// Notes issued at the new maturity, in micro-notes.
    pub notes: Uint128,
    /// Proceeds from selling the new notes, in uusdm.
    pub usdm: Uint128,
    /// Cost of repaying the old debt, in uusdm.
    pub cost: Uint128,
    /// Remainder paid to the borrower, in uusdm.
    pub left: Uint128,
    /// The loan at the new maturity.
    pub loan: Loan,
}

#[cw_serde]
#[derive(Copy)]
pub struct RepayReceipt {
    /// Debt repaid, in micro-notes.
    pub notes: Uint128,
    /// Cost of the repayment, in uusdm.
    pub cost: Uint128,
    pub loan: Loan,
}

#[cw_serde]
#[derive(Copy)]
pub struct LiquidateReceipt {
    /// Maximum repayment allowed in this liquidation, in uusdm.
    pub most: Uint128,
    /// Amount paid by the liquidator, in uusdm.
    pub paid: Uint128,
    /// Collateral seized, in base units.
    pub taken: Uint128,
    /// Excess returned to the borrower. Always 0, because the payment is capped at the debt.
    pub returned: Uint128,
    /// Bad debt written off, in micro-notes.
    pub written_off: Uint128,
    pub loan: Loan,
}

#[cw_serde]
#[derive(Copy)]
pub struct AuctionReceipt {
    /// Time of the previous call or bid, in Unix seconds. Not set if this call starts the auction.
    pub last_call: Option<u64>,
    /// Seconds elapsed on the auction clock.
    pub elapsed: u64,
    /// Current maximum bid, in uusdm.
    pub max_bid: Uint128,
    /// Collateral that the maximum bid buys, in base units.
    pub lot: Uint128,
}

#[cw_serde]
#[derive(Copy)]
pub struct ForecloseReceipt {
    /// Collateral set aside for noteholders, in base units.
    pub taken: Uint128,
    /// Debt that the collateral did not cover, in micro-notes.
    pub written_off: Uint128,
    pub loan: Loan,
}

/// A loan against one asset.
#[cw_serde]
#[derive(Copy, Default)]
pub struct Loan {
    /// Collateral deposited, in base units.
    pub collateral: Uint128,
    /// Debt due at maturity, in micro-notes.
    pub debt: Uint128,
}
