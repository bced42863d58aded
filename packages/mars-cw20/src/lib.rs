//! The shared implementation of USDM, XMS and the LP tokens.
//!
//! All tokens are instances of the same code ([`entry`]). Chains charge for loading each code once per
//! transaction, and most transactions move two tokens. `usdm-cw20`, `xms-cw20` and `lp-cw20` are this code
//! with the instantiation message of each token.
//!
//! Messages, attributes and raw storage match cw20-base, so wallets and explorers see an ordinary
//! cw20 token. The differences:
//! - An expired allowance counts as zero, both in queries and when it is increased.
//! - An expiry must be in the future.
//! - Tokens cannot be sent or minted to the token's own contract, where they would be lost.
//! - The minter cannot be changed, and marketing info is always empty.
//! - Nothing panics. Overflows are rejected, and every error has a code, a value and a limit.
//! - The index by spender holds keys only, which saves one read and one write in `TransferFrom`, `SendFrom`
//!   and `BurnFrom`.
//!
//! Zero-amount transfers are allowed, but spending from another account still requires an allowance.
//!
//! USDM and XMS can also be bank coins, each backed by a token in the contract's own balance.
//!
//! The `invariants` query checks that all balances add up to the supply, and that all coins are backed.
#![deny(clippy::arithmetic_side_effects)]

mod allowance;
mod coins;
pub mod contract;
pub mod entry;
mod error;
mod ledger;
mod messages;
mod query;
mod spenders;
mod state;
mod supply;
mod transfer;

pub use error::ContractError;
pub use messages::{execute, issue};
pub use query::query;
pub use transfer::SendToMinter;
