//! Addresses: bech32 encoding as in the Cosmos SDK, and the hashes from which module and contract addresses
//! are derived.

use std::borrow::Cow;

use bech32::primitives::checksum::{Engine, PackedFe32};
use bech32::{Bech32, ByteIterExt, Fe32, Fe32IterExt};
use sha2::{Digest, Sha256};

use crate::error::{Error, Result, sdk};

const MAX_TEXT: usize = 1_023;
const CHECKSUM: usize = 6;

/// The length in bytes of the address of a key or a module.
const ACCOUNT: usize = 20;
/// The length in bytes of a contract's address.
const CONTRACT: usize = 32;

/// The characters of the checksum of `values` under `prefix`.
fn checksum(prefix: &str, values: &[Fe32]) -> String {
    let mut engine = Engine::<Bech32>::new();
    // The SDK takes longer prefixes than `bech32::Hrp` does, and appends `valoper` to the chain's.
    for value in prefix.bytes().map(|byte| byte >> 5).chain([0]).chain(prefix.bytes().map(|byte| byte & 31)) {
        engine.input_fe(Fe32::try_from(value).unwrap_or(Fe32::Q));
    }
    for value in values {
        engine.input_fe(*value);
    }
    engine.input_target_residue();
    (0..CHECKSUM)
        .rev()
        .filter_map(|at| Fe32::try_from(engine.residue().unpack(at)).ok())
        .map(Fe32::to_char)
        .collect()
}

fn encode_values(prefix: &str, values: &[Fe32]) -> String {
    let data: String = values.iter().map(|value| value.to_char()).collect();
    [prefix, "1", &data, &checksum(prefix, values)].concat()
}

/// Encodes `bytes` in bech32 with `prefix`. No bytes give an empty string.
pub fn encode(prefix: &str, bytes: &[u8]) -> String {
    if bytes.is_empty() {
        return String::new();
    }
    encode_values(prefix, &bytes.iter().copied().bytes_to_fes().collect::<Vec<_>>())
}

/// The errors are the SDK's, in its order, unlike those of `bech32::decode`. `addr_validate` hands their text to
/// the contract, which pays gas for it and may store it.
fn decode_any(text: &str) -> Result<(Cow<'_, str>, Vec<u8>), String> {
    if text.len() > MAX_TEXT || text.len() < 8 {
        return Err(format!("invalid bech32 string length {}", text.len()));
    }
    let (mut upper, mut lower) = (false, false);
    for byte in text.bytes() {
        if !byte.is_ascii_graphic() {
            return Err(format!("invalid character in string: '{}'", char::from(byte)));
        }
        (upper, lower) = (upper | byte.is_ascii_uppercase(), lower | byte.is_ascii_lowercase());
    }
    if upper && lower {
        return Err("string not all lowercase or all uppercase".to_owned());
    }
    let separator = text.rfind('1');
    let Some((prefix, data)) = separator
        .filter(|at| *at >= 1 && at + CHECKSUM < text.len())
        .and_then(|at| Some((text.get(..at)?, text.get(at + 1..)?)))
    else {
        let at = separator.map_or("-1".to_owned(), |at| at.to_string());
        return Err(format!("invalid separator index {at}"));
    };
    let prefix = if upper { Cow::Owned(prefix.to_ascii_lowercase()) } else { Cow::Borrowed(prefix) };
    let data = data.to_ascii_lowercase();
    let mut values = Vec::with_capacity(data.len());
    for byte in data.bytes() {
        let value = Fe32::from_char(byte.into());
        values.push(value.map_err(|_| format!("invalid character not part of charset: {byte}"))?);
    }
    values.truncate(data.len().saturating_sub(CHECKSUM));
    let sum = data.get(values.len()..).unwrap_or_default();
    let expected = checksum(&prefix, &values);
    if sum != expected {
        return Err(format!("invalid checksum (expected {expected} got {sum})"));
    }
    let bytes: Vec<u8> = values.iter().copied().fes_to_bytes().collect();
    // The padding must be shorter than a character, and zero.
    if !bytes.iter().copied().bytes_to_fes().eq(values) {
        return Err("invalid incomplete group".to_owned());
    }
    Ok((prefix, bytes))
}

/// Decodes the address `text`, which must have the given bech32 `prefix`.
///
/// # Errors
/// Those of the SDK's address codec, with the same texts.
pub fn decode(prefix: &str, text: &str) -> Result<Vec<u8>> {
    decode_or(prefix, text, |found| {
        sdk::LOGIC.wrap(format!("hrp does not match bech32 prefix: expected '{prefix}' got '{found}'"))
    })
}

/// Like [`decode`], with the error texts of wasmd's own module, which uses an older function of the SDK.
///
/// # Errors
/// Those of the SDK's `AccAddressFromBech32`, with the same texts.
pub fn decode_account(prefix: &str, text: &str) -> Result<Vec<u8>> {
    decode_or(prefix, text, |found| {
        Error::unregistered(format!("invalid Bech32 prefix; expected {prefix}, got {found}"))
    })
}

fn decode_or(prefix: &str, text: &str, wrong_prefix: impl FnOnce(&str) -> Error) -> Result<Vec<u8>> {
    if text.trim().is_empty() {
        return Err(Error::unregistered("empty address string is not allowed"));
    }
    let (found, bytes) =
        decode_any(text).map_err(|error| Error::unregistered(format!("decoding bech32 failed: {error}")))?;
    if found != prefix {
        return Err(wrong_prefix(&found));
    }
    verify(&bytes)?;
    Ok(bytes)
}

/// Decodes bech32 text with any prefix, and returns the prefix too.
///
/// # Errors
/// The text is not bech32.
pub fn decode_with_any_prefix(text: &str) -> Result<(String, Vec<u8>)> {
    let (prefix, bytes) =
        decode_any(text).map_err(|error| Error::unregistered(format!("decoding bech32 failed: {error}")))?;
    Ok((prefix.into_owned(), bytes))
}

/// Checks the length of an address: 20 bytes for keys and modules, 32 bytes for contracts.
///
/// # Errors
/// Any other length.
pub fn verify(bytes: &[u8]) -> Result<()> {
    match bytes.len() {
        ACCOUNT | CONTRACT => Ok(()),
        _ => Err(sdk::INVALID_ADDRESS.plain()),
    }
}

/// The address of the module account called `name`.
pub fn module(name: &str) -> Vec<u8> {
    Sha256::digest(name).iter().copied().take(20).collect()
}

/// The 32-byte address that `module` derives from `key` (the SDK's `address.Module`).
pub fn derived(module: &str, key: &[u8]) -> Vec<u8> {
    let kind = Sha256::digest("module");
    let hash = Sha256::new().chain_update(kind).chain_update(module).chain_update([0]).chain_update(key);
    hash.finalize().to_vec()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_round_trip() {
        let minter = "mars1qpfeuun0k8fu7quw3vst0g9g9344w6phrxt99d";
        let bytes = decode("mars", minter).unwrap();
        assert_eq!((bytes.len(), encode("mars", &bytes)), (20, minter.to_owned()));
        for length in 1..=255 {
            let bytes = vec![0x5a; length];
            let decoded = decode("mars", &encode("mars", &bytes));
            match length {
                20 | 32 => assert_eq!(decoded.unwrap(), bytes),
                _ => assert_eq!(decoded.unwrap_err().to_string(), "invalid address"),
            }
        }
    }

    #[test]
    fn only_bech32_in_one_case_with_zero_padding_is_accepted() {
        let error = |text: &str| decode("mars", text).unwrap_err().to_string();
        let valid = encode("mars", &[0xff; 32]);
        assert_eq!(decode("mars", &valid.to_uppercase()).unwrap(), [0xff; 32]);
        assert!(error(&valid.replace("mars", "MARS")).ends_with("string not all lowercase or all uppercase"));
        let bech32m = bech32::encode::<bech32::Bech32m>(bech32::Hrp::parse("mars").unwrap(), &[0xff; 32]);
        assert!(error(&bech32m.unwrap()).contains("invalid checksum"));
        // 32 bytes and four bits that are set, and 20 bytes and a whole character of zeros.
        for values in [vec![Fe32::L; 52], vec![Fe32::Q; 33]] {
            let text = encode_values("mars", &values);
            assert_eq!(error(&text), "decoding bech32 failed: invalid incomplete group");
        }
    }

    #[test]
    fn only_the_whole_text_is_limited() {
        let prefix = "a".repeat(MAX_TEXT - 39);
        assert_eq!(decode(&prefix, &encode(&prefix, &[7; 20])).unwrap(), [7; 20]);
        let error = decode_with_any_prefix(&encode(&(prefix + "a"), &[7; 20])).unwrap_err();
        assert_eq!(error.to_string(), "decoding bech32 failed: invalid bech32 string length 1024");
    }

    #[test]
    fn module_addresses_match_the_sdk() {
        assert_eq!(encode("mars", &module("fee_collector")), "mars17xpfvakm2amg962yls6f84z3kell8c5ldy6e7x");
        assert_eq!(encode("mars", &module("gov")), "mars10d07y265gmmuvt4z0w9aw880jnsr700j8l2urg");
    }

    #[test]
    fn errors_match_the_sdk() {
        let error = |text: &str| decode("mars", text).unwrap_err().to_string();
        assert_eq!(error(" "), "empty address string is not allowed");
        assert_eq!(error("test"), "decoding bech32 failed: invalid bech32 string length 4");
        assert_eq!(error("notbech32"), "decoding bech32 failed: invalid separator index -1");
        assert_eq!(
            error("mars1qpfeuun0k8fu7quw3vst0g9g9344w6phrxt99q"),
            "decoding bech32 failed: invalid checksum (expected rxt99d got rxt99q)"
        );
        assert_eq!(
            error("cosmos1qpfeuun0k8fu7quw3vst0g9g9344w6phrxt99d").split(" (").next().unwrap(),
            "decoding bech32 failed: invalid checksum"
        );
        let other = encode("osmo", &[1; 20]);
        assert_eq!(
            error(&other),
            "hrp does not match bech32 prefix: expected 'mars' got 'osmo': internal logic error"
        );
        let account_error = decode_account("mars", &other).unwrap_err().to_string();
        assert_eq!(account_error, "invalid Bech32 prefix; expected mars, got osmo");
    }
}
