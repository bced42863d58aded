//! The signatures of Hyperlane's validators.

use cosmwasm_std::{to_hex, Api};
use mars_types::hyperlane::{RouteTerms, Word};

use crate::error::{ContractError, Result};
use crate::message::{keccak, take};

const SIGNATURE_LENGTH: usize = 65;

/// Recovers the Ethereum address that signed `hash` as an EIP-191 message.
pub fn signer(api: &dyn Api, hash: &Word, signature: &[u8]) -> Option<[u8; 20]> {
    let (scalars, parity) = match signature.split_first_chunk::<64>()? {
        (scalars, [27]) => (scalars, 0),
        (scalars, [28]) => (scalars, 1),
        _ => return None,
    };
    let digest = keccak(&[b"\x19Ethereum Signed Message:\n32", hash]);
    let key = api.secp256k1_recover_pubkey(&digest, scalars, parity).ok()?;
    keccak(&[key.get(1..)?]).last_chunk().copied()
}

/// Checks that a quorum of the route's validators has signed a checkpoint of its tree for the message `id`.
pub fn assert_quorum(api: &dyn Api, terms: &RouteTerms, id: &Word, mut metadata: &[u8]) -> Result<()> {
    let length = metadata.len();
    let (Some(tree), Some(root_and_index)) = (take::<32>(&mut metadata), take::<36>(&mut metadata)) else {
        return Err(ContractError::bad_message("length of metadata", length, "at least 68"));
    };
    if terms.tree != tree {
        return Err(ContractError::bad_message("tree", to_hex(tree), &terms.tree));
    }
    let domain = keccak(&[&terms.domain.to_be_bytes(), &tree, b"HYPERLANE"]);
    let checkpoint = keccak(&[&domain, &root_and_index, id]);

    // `any` consumes the validators up to its match, so nobody counts twice.
    let mut remaining = terms.validators.iter();
    let signed = metadata
        .chunks(SIGNATURE_LENGTH)
        .take(terms.threshold.into())
        .map_while(|signature| signer(api, &checkpoint, signature))
        .take_while(|signer| remaining.any(|validator| validator == signer))
        .count();
    if signed < terms.threshold.into() {
        return Err(ContractError::NoQuorum { signed, threshold: terms.threshold });
    }
    Ok(())
}
