//! Aliases and conversions kept for backward compatibility with release 0.1.0.

use mars_types::Refusal;

use crate::{ContractError, SendToMinter};

pub use crate::SendToMinter as SentToMinter;

#[doc(hidden)]
impl SendToMinter {
    #[allow(non_upper_case_globals, reason = "alias for a renamed enum variant")]
    pub const Kept: Self = Self::Credited;
}

#[doc(hidden)]
impl From<&ContractError> for Refusal {
    fn from(error: &ContractError) -> Self {
        error.refusal()
    }
}
