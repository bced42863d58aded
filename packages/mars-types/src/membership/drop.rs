//! Drops and their bounds.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::{HexBinary, Uint128};

use super::{MAX_LIMIT_PER_ACCOUNT, art};
use crate::refusal::InvalidInput;

/// Maximum length of a drop's art in bytes.
pub const MAX_ART: usize = 12_000;
/// Maximum length of a drop's name and text in bytes.
pub const MAX_NAME: usize = 40;
pub const MAX_TEXT: usize = 500;
/// Maximum number of tokens of a drop.
pub const MAX_SUPPLY: u32 = 100_000;
/// Maximum price: 1,000,000 tokens.
pub const MAX_PRICE: Uint128 = Uint128::new(1_000_000_000_000);

/// Class of a token. An account wears at most one of each.
#[cw_serde]
#[derive(Copy, Eq)]
pub enum Class {
    BoardingPass,
    Captain,
    /// Has levels from 1 to 5.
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

/// Price of a token, in uusdm or uxms.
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

/// Accounts that may mint before others. `mars-merkle` builds the tree.
#[cw_serde]
pub struct List {
    /// 32 bytes.
    pub root: HexBinary,
    /// First block time at which they can mint.
    pub start: u64,
}

/// Minting for everybody.
#[cw_serde]
#[derive(Copy)]
pub struct OpenSale {
    /// First block time of the sale.
    pub start: u64,
    /// Maximum tokens per account: 1 to 100.
    pub limit: u32,
}

/// A set of tokens with the same class and art.
#[cw_serde]
pub struct Drop {
    pub class: Class,
    /// 1 to 40 bytes. Tokens are called after it and numbered from 1.
    pub name: String,
    /// Description, at most 500 bytes.
    pub text: String,
    /// One SVG of at most 12,000 bytes, with nothing but shapes, text, gradients and filters. `{number}` and
    /// `{level}` are replaced.
    pub art: String,
    /// Maximum number of tokens: 1 to 100,000.
    pub supply: u32,
    /// None: free.
    pub price: Option<Price>,
    pub list: Option<List>,
    pub open: Option<OpenSale>,
    /// Last block time at which tokens can be minted. A pause of minting postpones it.
    pub end: u64,
}

impl Drop {
    pub fn check(&self, now: u64) -> Result<(), InvalidInput> {
        InvalidInput::unless_within("bytes of the art", self.art.len(), 1, MAX_ART)?;
        art::check(&self.art)?;
        self.check_terms(now)
    }

    /// Checks everything but the art.
    pub fn check_terms(&self, now: u64) -> Result<(), InvalidInput> {
        InvalidInput::unless_within("bytes of the name", self.name.len(), 1, MAX_NAME)?;
        InvalidInput::unless_within("bytes of the text", self.text.len(), 0, MAX_TEXT)?;
        InvalidInput::unless_within("supply", self.supply, 1, MAX_SUPPLY)?;
        if let Some(price) = self.price {
            InvalidInput::unless_within("price", price.amount(), Uint128::one(), MAX_PRICE)?;
        }
        if let Some(list) = &self.list {
            InvalidInput::unless_within("bytes of the root", list.root.len(), 32, 32)?;
        }
        if let Some(open) = &self.open {
            InvalidInput::unless_within("limit", open.limit, 1, MAX_LIMIT_PER_ACCOUNT)?;
        }
        InvalidInput::unless_within("end", self.end, now, u64::MAX)
    }
}
