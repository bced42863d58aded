//! The accounts of the chain's own modules, for which nobody has a key.

use cosmrs::AccountId;
use sha2::{Digest, Sha256};

pub const FEE_COLLECTOR: &str = "fee_collector";
pub const BONDED: &str = "bonded_tokens_pool";
pub const UNBONDING: &str = "not_bonded_tokens_pool";
pub const DISTRIBUTION: &str = "distribution";
pub const GOV: &str = "gov";
pub const ALL: [&str; 12] = [
    FEE_COLLECTOR,
    BONDED,
    UNBONDING,
    DISTRIBUTION,
    GOV,
    "mint",
    "transfer",
    "wasm",
    "nft",
    "protocolpool",
    "protocolpool_escrow",
    "interchainaccounts",
];

pub fn address(prefix: &str, module: &str) -> Option<String> {
    Some(AccountId::new(prefix, Sha256::digest(module).get(..20)?).ok()?.to_string())
}
