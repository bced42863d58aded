use cosmwasm_std::{Deps, Env, HexBinary};
use mars_types::payments::{Invoice, Merchant};
use sha2::{Digest, Sha256};

use crate::error::ContractError;

/// Returns the key of the merchant that signed this invoice for this chain and contract.
pub fn verify(
    deps: Deps,
    env: &Env,
    merchant: &Merchant,
    invoice: &Invoice,
    signature: &[u8],
) -> Result<HexBinary, ContractError> {
    let hash = Sha256::digest(invoice.signed_text(&env.block.chain_id, env.contract.address.as_str()));
    // Treat a malformed signature as invalid.
    let signed = |key: &[u8]| deps.api.secp256k1_verify(&hash, signature, key).unwrap_or(false);
    let key = merchant.keys.iter().find(|key| signed(key));
    key.cloned().ok_or_else(|| ContractError::BadSignature { invoice: invoice.id.clone() })
}
