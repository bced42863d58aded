//! Addresses: bech32 encoding as in the Cosmos SDK, and the hashes from which module and contract addresses
//! are derived.

use std::borrow::Cow;
use std::sync::LazyLock;

use sha2::{Digest, Sha256};

use crate::error::{Error, Result, sdk};

const CHARSET: &[u8; 32] = b"qpzry9x8gf2tvdw0s3jn54khce6mua7l";
const MAX_TEXT: usize = 1_023;
const CHECKSUM: usize = 6;

/// The length in bytes of the address of a key or a module.
const ACCOUNT: usize = 20;
/// The length in bytes of a contract's address.
const CONTRACT: usize = 32;

/// For each value of the five bits shifted out at the top of the checksum: what to XOR into the remaining
/// bits.
#[allow(clippy::indexing_slicing)] // the compiler would refuse an index that is too large
const FEEDBACK: [u32; 32] = {
    const GENERATOR: [u32; 5] = [0x3b6a_57b2, 0x2650_8e6d, 0x1ea1_19fa, 0x3d42_33dd, 0x2a14_62b3];
    let mut table = [0; 32];
    let mut index = 0;
    while index < 160 {
        if (index / 5) >> (index % 5) & 1 == 1 {
            table[index / 5] ^= GENERATOR[index % 5];
        }
        index += 1;
    }
    table
};

/// The value of each character of [`CHARSET`].
static VALUES: LazyLock<[Option<u8>; 128]> = LazyLock::new(|| {
    let mut table = [None; 128];
    for (value, character) in (0..).zip(CHARSET) {
        if let Some(entry) = table.get_mut(usize::from(*character)) {
            *entry = Some(value);
        }
    }
    table
});

fn checksum_step(sum: u32, value: u8) -> u32 {
    let feedback = usize::try_from(sum >> 25).ok().and_then(|top| FEEDBACK.get(top));
    ((sum & 0x01ff_ffff) << 5) ^ u32::from(value) ^ feedback.copied().unwrap_or_default()
}

fn checksum_of(prefix: &str, values: &[u8]) -> u32 {
    let mut sum = 1;
    for byte in prefix.bytes() {
        sum = checksum_step(sum, byte >> 5);
    }
    sum = checksum_step(sum, 0);
    for byte in prefix.bytes() {
        sum = checksum_step(sum, byte & 31);
    }
    values.iter().fold(sum, |sum, value| checksum_step(sum, *value))
}

/// The checksum of `values` under `prefix`.
fn checksum(prefix: &str, values: &[u8]) -> [u8; CHECKSUM] {
    let sum = [0; CHECKSUM].into_iter().fold(checksum_of(prefix, values), checksum_step) ^ 1;
    let mut index = 0_u32;
    [0; CHECKSUM].map(|_: u8| {
        let value = (sum >> (5 * (5 - index))) & 31;
        index += 1;
        u8::try_from(value).unwrap_or_default()
    })
}

fn character(value: u8) -> u8 {
    CHARSET.get(usize::from(value)).copied().unwrap_or_default()
}

/// Converts groups of `FROM` bits to groups of `TO` bits, and appends them to `groups`. `None` if the bits left
/// over are not zero padding.
fn regroup<const FROM: u32, const TO: u32>(data: &[u8], pad: bool, mut groups: Vec<u8>) -> Option<Vec<u8>> {
    let (mut buffer, mut bits) = (0_u32, 0_u32);
    let mask = (1_u32 << TO) - 1;
    for value in data {
        buffer = (buffer << FROM) | u32::from(*value);
        bits += FROM;
        while bits >= TO {
            bits -= TO;
            groups.push(u8::try_from((buffer >> bits) & mask).ok()?);
        }
        buffer &= (1 << bits) - 1;
    }
    if pad {
        if bits > 0 {
            groups.push(u8::try_from((buffer << (TO - bits)) & mask).ok()?);
        }
    } else if bits >= FROM || buffer != 0 {
        return None;
    }
    Some(groups)
}

/// Encodes `bytes` in bech32 with `prefix`. No bytes give an empty string.
pub fn encode(prefix: &str, bytes: &[u8]) -> String {
    if bytes.is_empty() {
        return String::new();
    }
    // The text first holds the values of its characters.
    let mut text = Vec::with_capacity(prefix.len() + 1 + (bytes.len() * 8).div_ceil(5) + CHECKSUM);
    text.extend_from_slice(prefix.as_bytes());
    text.push(b'1');
    let start = text.len();
    let mut text = regroup::<8, 5>(bytes, true, text).unwrap_or_default();
    text.extend(checksum(prefix, text.get(start..).unwrap_or_default()));
    text.iter_mut().skip(start).for_each(|value| *value = character(*value));
    String::from_utf8(text).unwrap_or_default()
}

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
    let mut values = data.as_bytes().to_ascii_lowercase();
    for byte in &mut values {
        let value = VALUES.get(usize::from(*byte)).copied().flatten();
        *byte = value.ok_or_else(|| format!("invalid character not part of charset: {byte}"))?;
    }
    let (payload, sum) = values.split_at(values.len().saturating_sub(CHECKSUM));
    let expected = checksum(&prefix, payload);
    if sum != expected {
        let [expected, sum] = [&expected[..], sum]
            .map(|values| values.iter().map(|value| char::from(character(*value))).collect::<String>());
        return Err(format!("invalid checksum (expected {expected} got {sum})"));
    }
    let bytes = regroup::<5, 8>(payload, false, Vec::with_capacity(payload.len() * 5 / 8))
        .ok_or("invalid incomplete group")?;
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
