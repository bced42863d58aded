//! The parameters that make the chain's governance as hard to capture as its consensus. The genesis sets
//! them, and `marsd doctor` checks that no vote has weakened them.

use cosmwasm_std::{Decimal, Uint128};
pub use mars_client::chain::governance::DISABLED_MESSAGES;

const DAY: u64 = 86_400;

/// Twice the largest transaction of a deployment.
pub const MAX_BLOCK_GAS: u64 = 50_000_000;

/// For each parameter, more is safer. Periods are in seconds, and deposits in base units of the staking coin.
#[derive(Debug, Clone, Copy)]
pub struct Rules {
    pub quorum: Decimal,
    pub threshold: Decimal,
    pub expedited_threshold: Decimal,
    pub voting: u64,
    pub expedited_voting: u64,
    pub deposit: Uint128,
    pub expedited_deposit: Uint128,
    pub initial_deposit_ratio: Decimal,
    pub unbonding: u64,
}

impl Rules {
    /// The MarsDAO needs up to ten days to decide how its bond votes. A failed expedited proposal goes on
    /// with all votes erased, and three days remain to cast them again.
    pub const PUBLIC: Self = Self {
        quorum: Decimal::permille(667),
        threshold: Decimal::permille(667),
        expedited_threshold: Decimal::percent(75),
        voting: 14 * DAY,
        expedited_voting: 11 * DAY,
        deposit: Uint128::new(2_500_000_000_000),
        expedited_deposit: Uint128::new(5_000_000_000_000),
        initial_deposit_ratio: Decimal::one(),
        unbonding: 21 * DAY,
    };

    pub const DEVNET: Self = Self { voting: 120, expedited_voting: 45, ..Self::PUBLIC };
}
