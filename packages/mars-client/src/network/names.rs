//! The protocol's contracts by their names in the network file.

pub const TREASURY: &str = "treasury";
pub const ORACLE: &str = "oracle";
pub const SWAP: &str = "swap";
pub const STAKING: &str = "staking";
pub const COLLECTOR: &str = "collector";
/// The MarsDAO.
pub const DAO: &str = "governance";
pub const VESTING: &str = "vesting";
pub const AIRDROP: &str = "airdrop";
pub const INCENTIVES: &str = "incentives";
pub const GENESIS: &str = "genesis";
pub const SALE: &str = "sale";
pub const FIXED_INCOME: &str = "fixed-income";
pub const MEMBERSHIP: &str = "membership";
pub const PAYMENTS: &str = "payments";
pub const BRIDGE: &str = "bridge";
pub const HYPERLANE: &str = "hyperlane";
pub const GATEWAY: &str = "gateway";
