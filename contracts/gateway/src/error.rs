use mars_control::ControlError;
use mars_types::{Refusal, RefusalCode};
use thiserror::Error;

/// Refusals of the gateway. An error displays as the [`Refusal`] that it converts to.
#[derive(Error, Debug, PartialEq)]
#[error("{}", self.refusal())]
pub enum ContractError {
    /// Contains only the size of the packet or memo, whose text could imitate a refusal.
    Unreadable {
        what: &'static str,
        bytes: usize,
    },
    /// The packet does not prove that the gateway has received the coins that it names.
    Packet {
        field: &'static str,
        expected: &'static str,
    },
    Control(ControlError),
}

impl ContractError {
    pub fn refusal(&self) -> Refusal {
        use RefusalCode as Code;
        match self {
            Self::Unreadable { what, bytes } => Refusal::new(
                Code::BadOrder,
                format!("the {what} cannot be read"),
                format!("{bytes} bytes"),
                "all required fields and no others",
            ),
            Self::Packet { field, expected } => {
                Refusal::new(Code::BadOrder, "the gateway does not accept this transfer", field, expected)
            }
            Self::Control(error) => error.into(),
        }
    }
}

mars_control::contract_error!(ContractError);
