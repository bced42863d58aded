//! The names and conversions of release 0.1.0, for contracts that still use them.

use mars_types::Refusal;

use crate::{ContractError, SendToMinter};

pub use crate::SendToMinter as SentToMinter;

#[doc(hidden)]
impl SendToMinter {
    #[allow(non_upper_case_globals, reason = "this was a variant")]
    pub const Kept: Self = Self::Credited;
}

#[doc(hidden)]
impl From<&ContractError> for Refusal {
    fn from(error: &ContractError) -> Self {
        error.refusal()
    }
}
