//! NFT drops and their validation.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::{HexBinary, Uint128};

use super::{MAX_LIMIT_PER_ACCOUNT, art};
use crate::refusal::InvalidInput;

/// Maximum length of a drop's art in bytes.
pub const MAX_ART: usize = 12_000;
/// Maximum length of a drop's name in bytes.
pub const MAX_NAME: usize = 40;
/// Maximum length of a drop's description in bytes.
pub const MAX_TEXT: usize = 500;
/// Maximum supply per drop.
pub const MAX_SUPPLY: u32 = 100_000;
/// Maximum mint price, in base units: 1,000,000 USDM or XMS.
pub const MAX_PRICE: Uint128 = Uint128::new(1_000_000_000_000);

/// Class of a membership NFT. An account can equip at most one token per class.
#[cw_serde]
#[derive(Copy, Eq)]
pub enum Class {
    BoardingPass,
    Captain,
    /// An upgradable token, with a level from 1 to 5.
    Item,
}

impl std::fmt::Display for Class {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            Self::BoardingPass => "Boarding Pass",
            Self::Captain => "Captain",
            Self::Item => "Item",
        })
    }
}

/// Mint price, in uusdm or uxms.
#[cw_serde]
#[derive(Copy)]
pub enum Price {
    Usdm(Uint128),
    Xms(Uint128),
}

impl Price {
    pub fn amount(self) -> Uint128 {
        match self {
            Self::Usdm(amount) | Self::Xms(amount) => amount,
        }
    }
}

/// Allowlist of accounts with early access to a drop. `mars-merkle` builds the tree.
#[cw_serde]
pub struct List {
    /// Merkle root of the allowlist, 32 bytes.
    pub root: HexBinary,
    /// Start of allowlist minting, in Unix seconds.
    pub start: u64,
}

/// Public sale, in which anyone can mint.
#[cw_serde]
#[derive(Copy)]
pub struct OpenSale {
    /// Start of the public sale, in Unix seconds.
    pub start: u64,
    /// Maximum tokens per account: 1 to 100.
    pub limit: u32,
}

/// An edition of NFTs with the same class and artwork.
#[cw_serde]
pub struct Drop {
    pub class: Class,
    /// Drop name, 1 to 40 bytes. Tokens are named after the drop and numbered from 1.
    pub name: String,
    /// Description, at most 500 bytes.
    pub text: String,
    /// SVG artwork of at most 12,000 bytes, limited to shapes, text, gradients and filters. The placeholders
    /// `{number}` and `{level}` are filled in for each token.
    pub art: String,
    /// Maximum number of tokens: 1 to 100,000.
    pub supply: u32,
    /// Mint price. Omit for a free drop.
    pub price: Option<Price>,
    pub list: Option<List>,
    pub open: Option<OpenSale>,
    /// Mint deadline (inclusive), in Unix seconds. Extended if minting is paused.
    pub end: u64,
}

impl Drop {
    pub fn check(&self, now: u64) -> Result<(), InvalidInput> {
        InvalidInput::unless_within("art length in bytes", self.art.len(), 1, MAX_ART)?;
        art::validate_svg(&self.art)?;
        self.check_terms(now)
    }

    /// Validates the drop's settings, excluding the artwork.
    pub fn check_terms(&self, now: u64) -> Result<(), InvalidInput> {
        InvalidInput::unless_within("name length in bytes", self.name.len(), 1, MAX_NAME)?;
        InvalidInput::unless_within("text length in bytes", self.text.len(), 0, MAX_TEXT)?;
        InvalidInput::unless_within("supply", self.supply, 1, MAX_SUPPLY)?;
        if let Some(price) = self.price {
            InvalidInput::unless_within("price", price.amount(), Uint128::one(), MAX_PRICE)?;
        }
        if let Some(list) = &self.list {
            InvalidInput::unless_within("root length in bytes", list.root.len(), 32, 32)?;
        }
        if let Some(open) = &self.open {
            InvalidInput::unless_within("limit", open.limit, 1, MAX_LIMIT_PER_ACCOUNT)?;
        }
        InvalidInput::unless_within("end", self.end, now, u64::MAX)
    }
}
