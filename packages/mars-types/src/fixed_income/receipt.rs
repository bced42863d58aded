//! What a message to fixed income did. Notes are in 10^-6, amounts of USDM in uusdm.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::Uint128;

/// Notes bought from a pool.
#[cw_serde]
#[derive(Copy)]
pub struct LendReceipt {
    pub notes: Uint128,
    /// Price, fee included.
    pub cost: Uint128,
    pub fee: Uint128,
    /// Yearly yield until the date in bp, without compounding.
    pub yearly: Uint128,
}

/// Notes sold to a pool.
#[cw_serde]
#[derive(Copy)]
pub struct SellReceipt {
    pub notes: Uint128,
    /// Paid out, after the fee.
    pub usdm: Uint128,
    pub fee: Uint128,
    /// Yearly cost until the date in bp, without compounding.
    pub yearly: Uint128,
}

#[cw_serde]
#[derive(Copy)]
pub struct ProvideReceipt {
    /// Notes bought first, and their price.
    pub bought: Uint128,
    pub cost: Uint128,
    /// What the pool received.
    pub usdm: Uint128,
    pub notes: Uint128,
    /// Units of the pool for it.
    pub units: Uint128,
}

#[cw_serde]
#[derive(Copy)]
pub struct WithdrawReceipt {
    pub usdm: Uint128,
    /// Notes that the recipient now holds.
    pub notes: Uint128,
}

#[cw_serde]
#[derive(Copy)]
pub struct ClaimReceipt {
    /// Share of the pool's USDM for the units taken back.
    pub withdrawn: Uint128,
    /// Paid for notes.
    pub paid: Uint128,
}

#[cw_serde]
#[derive(Copy)]
pub struct BorrowReceipt {
    /// Notes made.
    pub notes: Uint128,
    /// Paid out.
    pub usdm: Uint128,
    pub fee: Uint128,
    /// Yearly cost until the date in bp, without compounding.
    pub yearly: Uint128,
    pub loan: Loan,
}

#[cw_serde]
#[derive(Copy)]
pub struct RollReceipt {
    /// Notes made at the new date.
    pub notes: Uint128,
    /// Yielded by them.
    pub usdm: Uint128,
    /// Cost of the old debt.
    pub cost: Uint128,
    /// Paid out.
    pub left: Uint128,
    /// The loan at the new date.
    pub loan: Loan,
}

#[cw_serde]
#[derive(Copy)]
pub struct RepayReceipt {
    /// Notes of debt that were repaid.
    pub notes: Uint128,
    pub cost: Uint128,
    pub loan: Loan,
}

#[cw_serde]
#[derive(Copy)]
pub struct LiquidateReceipt {
    /// What could have been paid at most.
    pub most: Uint128,
    pub paid: Uint128,
    /// Units of the collateral for it.
    pub taken: Uint128,
    /// Always 0, because nobody pays more than the debt.
    pub returned: Uint128,
    /// Debt that nobody pays, in 10^-6 notes.
    pub written_off: Uint128,
    pub loan: Loan,
}

#[cw_serde]
#[derive(Copy)]
pub struct AuctionReceipt {
    /// Block time of the previous call or bid; none if the auction only starts.
    pub last_call: Option<u64>,
    /// Seconds of the auction that have counted.
    pub elapsed: u64,
    /// The largest possible bid now, and the units of the collateral that it would buy.
    pub max_bid: Uint128,
    pub lot: Uint128,
}

#[cw_serde]
#[derive(Copy)]
pub struct ForecloseReceipt {
    /// Units of the collateral that are set aside for the notes.
    pub taken: Uint128,
    /// Debt that the collateral did not cover, in 10^-6 notes.
    pub written_off: Uint128,
    pub loan: Loan,
}

/// A loan against one asset.
#[cw_serde]
#[derive(Copy, Default)]
pub struct Loan {
    /// In units of the asset.
    pub collateral: Uint128,
    /// Due at the date, in 10^-6 notes.
    pub debt: Uint128,
}
