//! Incentives: liquidity mining and trading rewards, paid in vesting XMS.
//!
//! Each listed pool has its own reward stream and reward index, so gas costs do not depend on the
//! number of stakers. Parameter changes never affect accrued rewards, and the contract never owes
//! more than its funding. After each day ends, traders can claim a rebate on the protocol fees they
//! paid.
//!
//! Emergency controls: the guardian or the owner can pause `deposit` or `trades`. Withdrawing LP
//! tokens, harvesting, funding and all queries keep working. `Withdraw` calls only the LP token
//! contract.

#![deny(clippy::arithmetic_side_effects)]

pub mod boost;
pub mod budget;
pub mod contract;
pub mod deposit;
pub mod error;
pub mod harvest;
pub mod ledger;
pub mod query;
pub mod settings;
pub mod state;
pub mod trades;
pub mod withdraw;
