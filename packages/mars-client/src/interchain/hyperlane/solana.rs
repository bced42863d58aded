//! Addresses on Solana, which clients assume for a route whose addresses have 32 bytes.

use curve25519_dalek::edwards::CompressedEdwardsY;
use mars_types::hyperlane::Word;
use sha2::{Digest, Sha256};

/// Whether a key can sign for the address. Mints, associated token accounts and the vaults of multisigs have none,
/// and neither have half of all mistyped addresses.
pub fn is_on_curve(address: &Word) -> bool {
    CompressedEdwardsY(*address).decompress().is_some()
}

/// The program-derived address for these seeds, which are joined. In theory, there may be none.
pub fn program_address(program: &[u8], seeds: &[u8]) -> Option<Word> {
    (1..=u8::MAX)
        .rev()
        .map(|bump| Sha256::digest([seeds, &[bump], program, b"ProgramDerivedAddress"].concat()).into())
        .find(|address| !is_on_curve(address))
}

/// The mint of a route's token. Wallets know the token by this address, not by its router's.
pub fn mint(router: &[u8]) -> Option<Word> {
    program_address(router, b"hyperlane_token-mint")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::interchain::hyperlane::address::parse;
    use crate::vectors::{cases, field};

    #[test]
    fn mints_are_derived_as_in_the_vectors() {
        for case in cases("hyperlane", "mints") {
            let [router, expected] =
                ["router", "mint"].map(|name| parse(&field::<String>(&case, name), 32).unwrap());
            assert_eq!(mint(&router), Some(expected), "{case}");
        }
    }
}
