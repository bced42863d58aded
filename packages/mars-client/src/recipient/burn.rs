//! Addresses for which nobody has a key, on any chain.

use hex::FromHex;

use crate::AccountId;
use crate::interchain::hyperlane;

/// No hash has this many zero bytes in a row, so nobody has a key for such an address.
const ZEROS: [u8; 16] = [0; 16];
const SOLANA_INCINERATOR: &str = "1nc1nerator11111111111111111111111111111111";

/// Whether nobody can spend what goes to an address in bech32, hex or base58, like 0x000…dEaD.
pub fn is_burn_address(address: &str) -> bool {
    let address = address.trim();
    // Hyperlane's messages have 32 bytes in bare hex, and pad a shorter address with zeros.
    if let Ok(bytes) = <[u8; 32]>::from_hex(address) {
        return is_burn_address(&hyperlane::address::show(&bytes));
    }
    let bytes = match (address.to_ascii_lowercase().parse::<AccountId>(), address.strip_prefix("0x")) {
        (Ok(account), _) => account.to_bytes(),
        (_, Some(digits)) => hex::decode(digits).unwrap_or_default(),
        _ => bs58::decode(address).into_vec().unwrap_or_default(),
    };
    address == SOLANA_INCINERATOR || bytes.windows(ZEROS.len()).any(|part| part == ZEROS)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::vectors::cases;

    #[test]
    fn shared_vectors() {
        for (section, burns) in [("burn", true), ("not_burn", false)] {
            for address in cases("recipients", section) {
                assert_eq!(is_burn_address(address.as_str().unwrap()), burns, "{address}");
            }
        }
    }
}
