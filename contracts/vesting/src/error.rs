use cosmwasm_std::Addr;
use mars_access::AccessError;
use mars_types::{Refusal, RefusalCode};
use thiserror::Error;

/// Vesting errors, each with the rejected value and the limit.
///
/// Errors are displayed in the [`Refusal`] format.
#[derive(Error, Debug, PartialEq)]
#[error("{}", self.refusal())]
pub enum ContractError {
    /// The sender is not a grantor with this role.
    NotGrantor {
        sender: Addr,
        role: &'static str,
    },
    Launched {
        at: u64,
    },
    Access(AccessError),
}

impl ContractError {
    pub fn refusal(&self) -> Refusal {
        use RefusalCode as Code;
        match self {
            Self::NotGrantor { sender, role } => {
                Refusal::new(Code::Unauthorized, format!("only a grantor ({role}) can do this"), sender, role)
            }
            Self::Launched { at } => Refusal::new(
                Code::WrongStatus,
                "the protocol has already launched",
                format!("launched at {at}"),
                "before the launch",
            ),
            Self::Access(error) => error.into(),
        }
    }
}

impl From<ContractError> for Refusal {
    fn from(error: ContractError) -> Self {
        error.refusal()
    }
}

impl<E> From<E> for ContractError
where
    AccessError: From<E>,
{
    fn from(error: E) -> Self {
        Self::Access(error.into())
    }
}
