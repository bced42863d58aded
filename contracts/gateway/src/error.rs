use mars_access::AccessError;
use mars_types::{Refusal, RefusalCode};
use thiserror::Error;

/// Errors returned by the gateway. An error displays as the [`Refusal`] that it converts to.
#[derive(Error, Debug, PartialEq)]
#[error("{}", self.refusal())]
pub enum ContractError {
    /// Parsing failed. Reports only the size, because the packet or memo text could spoof an error.
    ParseFailed {
        what: &'static str,
        bytes: usize,
    },
    /// The packet does not prove that the gateway has received the stated coins.
    InvalidPacket {
        field: &'static str,
        expected: &'static str,
    },
    Access(AccessError),
}

impl ContractError {
    pub fn refusal(&self) -> Refusal {
        use RefusalCode as Code;
        match self {
            Self::ParseFailed { what, bytes } => Refusal::new(
                Code::BadOrder,
                format!("failed to parse the {what}"),
                format!("{bytes} bytes"),
                "all required fields and no others",
            ),
            Self::InvalidPacket { field, expected } => {
                Refusal::new(Code::BadOrder, "the gateway does not accept this transfer", field, expected)
            }
            Self::Access(error) => error.into(),
        }
    }
}

mars_access::contract_error!(ContractError);
