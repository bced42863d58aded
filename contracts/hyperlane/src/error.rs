use cosmwasm_std::{HexBinary, Uint128};
use mars_access::AccessError;
use mars_types::{Refusal, RefusalCode};
use thiserror::Error;

pub(crate) type Result<T> = std::result::Result<T, ContractError>;

/// Errors returned by the Hyperlane contract. An error displays as the [`Refusal`] that it converts to.
#[derive(Error, Debug, PartialEq)]
#[error("{}", self.refusal())]
pub enum ContractError {
    /// The amount exceeds what is left of a daily limit.
    RouteLimit {
        amount: Uint128,
        left: Uint128,
    },
    /// The amount exceeds the room below the route's cap.
    RouteCap {
        amount: Uint128,
        room: Uint128,
    },
    /// The attached coins are not the amount plus the fee.
    WrongAmount {
        paid: Uint128,
        due: Uint128,
    },
    /// The route has nothing left to pay a return with.
    EscrowEmpty {
        unpaid: Uint128,
    },
    /// A part of an inbound message or of its metadata is not what the route expects.
    BadMessage {
        part: &'static str,
        got: String,
        expected: String,
    },
    /// Too few of the route's validators have signed, in their order.
    NoQuorum {
        signed: usize,
        threshold: u8,
    },
    /// The message has been paid in full.
    Delivered {
        id: HexBinary,
    },
    Access(AccessError),
}

impl ContractError {
    pub fn refusal(&self) -> Refusal {
        use RefusalCode as Code;
        match self {
            Self::RouteLimit { amount, left } => {
                Refusal::new(Code::RouteLimit, "the amount exceeds the route's rate limit", amount, left)
            }
            Self::RouteCap { amount, room } => Refusal::new(
                Code::RouteCap,
                "the amount exceeds the room below the route's cap",
                amount,
                room,
            ),
            Self::WrongAmount { paid, due } => {
                Refusal::new(Code::WrongAmount, "the coins must equal the amount plus the fee", paid, due)
            }
            Self::EscrowEmpty { unpaid } => {
                Refusal::new(Code::EscrowEmpty, "the route's escrow is empty", unpaid, 0)
            }
            Self::BadMessage { part, got, expected } => {
                Refusal::new(Code::BadMessage, format!("the message has the wrong {part}"), got, expected)
            }
            Self::NoQuorum { signed, threshold } => Refusal::new(
                Code::NoQuorum,
                "too few of the route's validators have signed",
                signed,
                threshold,
            ),
            Self::Delivered { id } => {
                Refusal::new(Code::Delivered, "the message has already been delivered", id, "once")
            }
            Self::Access(error) => error.into(),
        }
    }

    pub(crate) fn bad_message(part: &'static str, got: impl ToString, expected: impl ToString) -> Self {
        Self::BadMessage { part, got: got.to_string(), expected: expected.to_string() }
    }
}

mars_access::contract_error!(ContractError);
