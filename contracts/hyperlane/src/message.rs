//! Hyperlane's message format, with a token transfer as its body. Numbers are big-endian.

use cosmwasm_std::{Uint128, Uint256};
use mars_types::hyperlane::Word;
use sha3::{Digest, Keccak256};

use crate::error::{ContractError, Result};

const VERSION: u8 = 3;
const LENGTH: usize = 141;

/// Hashes the concatenation of `parts`.
pub fn keccak(parts: &[&[u8]]) -> Word {
    parts.iter().fold(Keccak256::new(), Digest::chain_update).finalize().into()
}

/// Removes the first `N` bytes, if there are that many.
pub fn take<const N: usize>(bytes: &mut &[u8]) -> Option<[u8; N]> {
    let (first, rest) = bytes.split_first_chunk()?;
    *bytes = rest;
    Some(*first)
}

pub struct Message {
    pub nonce: u32,
    pub origin: u32,
    /// The router on the origin chain.
    pub sender: Word,
    pub destination: u32,
    /// The router on the destination chain.
    pub router: Word,
    pub recipient: Word,
    pub amount: Uint256,
}

impl Message {
    pub fn encode(&self) -> Vec<u8> {
        [
            [VERSION].as_slice(),
            &self.nonce.to_be_bytes(),
            &self.origin.to_be_bytes(),
            &self.sender,
            &self.destination.to_be_bytes(),
            &self.router,
            &self.recipient,
            &self.amount.to_be_bytes(),
        ]
        .concat()
    }

    /// Ignores any bytes after the amount, which the format allows. They still count for the message's ID.
    pub fn decode(bytes: &[u8]) -> Result<Self> {
        let short = || ContractError::bad_message("length", bytes.len(), format!("at least {LENGTH}"));
        match bytes.split_first().ok_or_else(short)? {
            (&VERSION, mut rest) => Self::fields(&mut rest).ok_or_else(short),
            (version, _) => Err(ContractError::bad_message("version", version, VERSION)),
        }
    }

    pub fn checked_amount(&self) -> Result<Uint128> {
        self.amount.try_into().map_err(|_| ContractError::bad_message("amount", self.amount, Uint128::MAX))
    }

    fn fields(bytes: &mut &[u8]) -> Option<Self> {
        Some(Self {
            nonce: u32::from_be_bytes(take(bytes)?),
            origin: u32::from_be_bytes(take(bytes)?),
            sender: take(bytes)?,
            destination: u32::from_be_bytes(take(bytes)?),
            router: take(bytes)?,
            recipient: take(bytes)?,
            amount: Uint256::from_be_bytes(take(bytes)?),
        })
    }
}
