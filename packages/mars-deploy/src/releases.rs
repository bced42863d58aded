//! Recognizes the contracts of this release and of earlier ones by their checksums.

use std::fmt;
use std::sync::LazyLock;

use mars_client::tx::wasm;
use mars_types::Contract;

use crate::built_in;

pub const VERSION: &str = env!("CARGO_PKG_VERSION");

/// The version, checksum and file of each earlier contract. 0.1.0 published no checksums.
const EARLIER: &str = include_str!("../assets/releases.txt");

/// The newest first.
static ALL: LazyLock<Vec<Released>> = LazyLock::new(|| {
    let in_file = |file: &str| Contract::ALL.into_iter().find(|contract| contract.info().wasm == file);
    let own = built_in::CONTRACTS.iter().filter_map(|(file, code)| {
        let checksum = hex::encode(wasm::checksum(code));
        Some(Released { version: VERSION, checksum, contract: in_file(file)?, wasm: Some(code) })
    });
    let earlier = EARLIER.lines().rev().filter_map(|line| {
        let mut words = line.split_whitespace();
        let (version, checksum) = (words.next()?, words.next()?.into());
        Some(Released { version, checksum, contract: in_file(words.next()?)?, wasm: None })
    });
    own.chain(earlier).collect()
});

/// The code of one contract in one release.
pub struct Released {
    pub version: &'static str,
    contract: Contract,
    /// Only this release's code is built in.
    pub wasm: Option<&'static [u8]>,
    checksum: String,
}

impl Released {
    /// `checksum` is in lowercase hex.
    pub fn find(checksum: &str) -> Option<&'static Self> {
        ALL.iter().find(|released| released.checksum == checksum)
    }

    /// All tokens share one code.
    pub fn is(&self, contract: Contract) -> bool {
        self.contract == contract || (self.contract.is_token() && contract.is_token())
    }
}

impl fmt::Display for Released {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = if self.contract.is_token() { "token" } else { self.contract.info().key };
        write!(f, "the {name} contract of release {}", self.version)
    }
}
