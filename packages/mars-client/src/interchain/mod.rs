//! Other chains: IBC transfers, their escrows, and Hyperlane routes.

pub mod erc20;
pub mod escrow;
pub mod hyperlane;
pub mod ibc;
