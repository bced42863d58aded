//! Addresses on chains outside Cosmos, as their wallets write them.

use cosmrs::AccountId;
use mars_types::hyperlane::{Word, padded, unpadded};
use sha3::{Digest, Keccak256};

use crate::Error;

/// Length of an address on an EVM chain, and of every Hyperlane validator's.
pub const EVM_BYTES: u8 = 20;

#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum AddressError {
    #[error("{0:?} has a wrong checksum, so it is probably mistyped; copy it again from its source")]
    Checksum(String),
    #[error("{typed:?} is {found} address, but the destination needs {expected}")]
    Kind { typed: String, found: &'static str, expected: &'static str },
    #[error("{typed:?} is not an address; expected {expected}")]
    Malformed { typed: String, expected: &'static str },
}

impl From<AddressError> for Error {
    fn from(error: AddressError) -> Self {
        Self::Usage(error.to_string())
    }
}

/// Reads an address of a chain whose addresses have this many bytes, and pads it. Mixed case in an EVM address is a
/// checksum (EIP-55); base58 has none.
pub fn parse(text: &str, address_bytes: u8) -> Result<Word, AddressError> {
    let (text, is_evm) = (text.trim(), address_bytes == EVM_BYTES);
    let typed = text.to_string();
    let expected = if is_evm { "0x and 40 hexadecimal digits" } else { "32 bytes in base58" };
    let found = match (from_hex(text), from_base58(text)) {
        (Some(word), _) if is_evm => {
            let digits = text.trim_start_matches("0x");
            let is_mixed = digits.contains(char::is_lowercase) && digits.contains(char::is_uppercase);
            return if is_mixed && show(&word) != text {
                Err(AddressError::Checksum(typed))
            } else {
                Ok(word)
            };
        }
        (Some(_), _) => "an EVM",
        // A bech32 address can also be valid base58.
        _ if text.parse::<AccountId>().is_ok() => "a Cosmos",
        (_, Some(word)) if !is_evm => return Ok(word),
        (_, Some(_)) => "a base58",
        _ => return Err(AddressError::Malformed { typed, expected }),
    };
    Err(AddressError::Kind { typed, found, expected })
}

/// Writes an address, padded or not: 20 bytes as checksummed hex, and any other in base58.
pub fn show(address: &[u8]) -> String {
    let is_evm = |bytes: &&[u8]| bytes.len() == usize::from(EVM_BYTES);
    [address, unpadded(address)]
        .into_iter()
        .find(is_evm)
        .map_or_else(|| bs58::encode(address).into_string(), checksummed)
}

fn checksummed(address: &[u8]) -> String {
    let digits = hex::encode(address);
    let hash = hex::encode(Keccak256::digest(&digits));
    let cased =
        |(digit, nibble): (char, char)| if nibble >= '8' { digit.to_ascii_uppercase() } else { digit };
    "0x".chars().chain(digits.chars().zip(hash.chars()).map(cased)).collect()
}

fn from_hex(text: &str) -> Option<Word> {
    let bytes = hex::decode(text.strip_prefix("0x")?).ok()?;
    padded(&bytes).filter(|_| bytes.len() == usize::from(EVM_BYTES))
}

fn from_base58(text: &str) -> Option<Word> {
    bs58::decode(text).into_vec().ok()?.try_into().ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::vectors::{cases, field};

    #[test]
    fn addresses_are_read_as_in_the_vectors() {
        for case in cases("hyperlane", "addresses") {
            match parse(&field::<String>(&case, "typed"), field(&case, "address_bytes")) {
                Ok(word) => {
                    assert_eq!(case["padded"], hex::encode(word), "{case}");
                    assert_eq!(case["shown"], show(&word), "{case}");
                    assert_eq!(case["shown"], show(unpadded(&word)), "{case}");
                }
                Err(AddressError::Checksum(_)) => assert_eq!(case["reason"], "checksum", "{case}"),
                Err(AddressError::Kind { .. }) => assert_eq!(case["reason"], "kind", "{case}"),
                Err(AddressError::Malformed { .. }) => assert_eq!(case["reason"], "malformed", "{case}"),
            }
        }
    }
}
