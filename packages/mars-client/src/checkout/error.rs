use cosmwasm_std::Uint128;

use super::DETAILS_MARK;
use super::number::MAX_DIGITS;
use super::rate::MAX_AGE_DAYS;
use crate::Error;
use crate::io::moment::utc;

/// Why a price, a rate or the details of an invoice cannot be used.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum CheckoutError {
    #[error("{0:?} is not a currency code like MXN")]
    Currency(String),
    #[error("{0:?} is not a positive number of up to {MAX_DIGITS} digits, like 1234.5")]
    Number(String),
    #[error("{typed:?} is ambiguous; write {large} or {small}")]
    Ambiguous { typed: String, large: String, small: String },
    #[error("{typed:?} has too many decimals; the maximum is {max}")]
    Decimals { typed: String, max: usize },
    #[error("{0} is not between 0.01 and 1,000,000,000 USDM")]
    Range(String),
    #[error("the rate source {0}")]
    Source(String),
    #[error("the source's rate of {rate} is dated {}, which is not within the last {MAX_AGE_DAYS} days", utc(*time))]
    OldRate { rate: String, time: u64 },
    #[error("the {field} has {length} characters; the maximum is {max}")]
    Length { field: &'static str, length: usize, max: usize },
    #[error("the {field} has the control or invisible character U+{code:04X}")]
    Character { field: &'static str, code: u32 },
    #[error("the return link {0:?} must start with https:// and have no user name")]
    ReturnUrl(String),
    #[error("the invoice id {id:?} must have 1 to {max} characters and not end in {DETAILS_MARK}")]
    Id { id: String, max: usize },
    #[error("the local price comes to {local} uusdm, but the invoice asks for {asked}")]
    Mismatch { local: Uint128, asked: Uint128 },
    #[error("the details of this invoice are missing from its link; ask the shop for the whole link")]
    Stripped,
    #[error("no current till of the shop signed the details in this link; ask the shop for a new link")]
    Altered,
}

impl From<CheckoutError> for Error {
    fn from(error: CheckoutError) -> Self {
        match error {
            CheckoutError::Source(_) | CheckoutError::OldRate { .. } => Self::Config(error.to_string()),
            _ => Self::Usage(error.to_string()),
        }
    }
}
