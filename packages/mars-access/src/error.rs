use cosmwasm_std::{Coin, OverflowError, StdError, Uint128};
use mars_math::MathError;
use mars_types::treasury::CONTROL_RATIO;
use mars_types::{InvalidInput, ListError, Refusal, RefusalCode};
use thiserror::Error;

/// Errors shared by all contracts. An error displays as the [`Refusal`] that it converts to.
///
/// Contracts include them with [`contract_error`](crate::contract_error).
#[derive(Error, Debug, PartialEq)]
#[error("{}", Refusal::from(self))]
pub enum AccessError {
    /// The sender does not have the required role.
    Unauthorized {
        sender: String,
        role: &'static str,
    },
    /// The operation is paused. `until` is the expiry time, or `owner` for an indefinite pause.
    Paused {
        switch: String,
        until: String,
    },
    /// The operation is already paused, and this pause cannot be renewed.
    AlreadyPaused {
        switch: String,
        until: String,
    },
    /// The guardian's pause cooldown has not elapsed.
    PauseResting {
        now: u64,
        until: u64,
    },
    /// There is no pause to confirm or lift.
    NotPaused {
        switch: String,
    },
    /// No ownership transfer is pending, or it has expired.
    NoTransfer {
        sender: String,
    },
    /// A migration to the same or an older version, or from another contract.
    NotNewer {
        from: String,
        to: String,
    },
    /// The attached funds do not match what the message expects.
    WrongFunds {
        got: String,
        expected: &'static str,
    },
    /// The message was sent with the wrong token.
    WrongToken {
        got: String,
        expected: String,
    },
    /// Unknown cw20 hook. Reports only the size, because caller-supplied text could spoof an error.
    UnknownHook {
        bytes: usize,
        known: &'static str,
    },
    /// The deadline has passed. Times are in Unix seconds.
    DeadlinePassed {
        now: u64,
        deadline: u64,
    },
    /// The output is below the caller's minimum.
    MinOut {
        out: Uint128,
        min: Uint128,
    },
    /// The amount is zero or too small to produce any output.
    TooSmall {
        amount: Uint128,
    },
    /// The amount exceeds `available`. `what` names the balance and its unit.
    Insufficient {
        what: &'static str,
        amount: Uint128,
        available: Uint128,
    },
    /// The votes are already delegated to this account.
    SameDelegate {
        delegate: String,
    },
    /// The control ratio, in bp, is too low or unknown.
    ControlRatio {
        ratio: Option<Uint128>,
    },
    /// A query to another contract failed.
    NoAnswer {
        contract: String,
    },
    /// The token has no bank coin, or conversion is not enabled.
    NoCoins {
        token: String,
    },
    /// An error propagated from another contract.
    Passed(Refusal),
    Invalid(#[from] InvalidInput),
    List(#[from] ListError),
    /// An arithmetic error, such as overflow, division by zero or failure to converge.
    Math(#[from] MathError),
    /// Storage or serialization failed.
    Chain(#[from] StdError),
}

impl AccessError {
    pub fn wrong_funds(got: &[Coin], expected: &'static str) -> Self {
        let got: Vec<String> = got.iter().map(Coin::to_string).collect();
        Self::WrongFunds { got: if got.is_empty() { "nothing".into() } else { got.join("+") }, expected }
    }

    pub(crate) fn unauthorized(sender: impl ToString, role: &'static str) -> Self {
        Self::Unauthorized { sender: sender.to_string(), role }
    }
}

impl From<&AccessError> for Refusal {
    fn from(error: &AccessError) -> Self {
        use RefusalCode as Code;
        match error {
            AccessError::Unauthorized { sender, role } => {
                Self::new(Code::Unauthorized, format!("only the {role} can do this"), sender, role)
            }
            AccessError::Paused { switch, until } => {
                Self::new(Code::Paused, format!("{switch} is paused"), switch, until)
            }
            AccessError::AlreadyPaused { switch, until } => {
                Self::new(Code::AlreadyPaused, format!("{switch} is already paused"), switch, until)
            }
            AccessError::PauseResting { now, until } => {
                Self::new(Code::PauseResting, "the guardian's pause cooldown is active", now, until)
            }
            AccessError::NotPaused { switch } => {
                Self::new(Code::NotFound, format!("{switch} is not paused"), switch, "an active pause")
            }
            AccessError::NoTransfer { sender } => Self::new(
                Code::NotFound,
                "there is no ownership transfer to accept",
                sender,
                "a pending transfer",
            ),
            AccessError::NotNewer { from, to } => {
                Self::new(Code::NotNewer, "migration requires a newer version of this contract", to, from)
            }
            AccessError::WrongFunds { got, expected } => {
                Self::new(Code::WrongFunds, "invalid funds for this message", got, expected)
            }
            AccessError::WrongToken { got, expected } => {
                Self::new(Code::WrongToken, "this message requires another token", got, expected)
            }
            AccessError::UnknownHook { bytes, known } => {
                Self::new(Code::UnknownHook, "unknown message", format!("{bytes} bytes"), known)
            }
            AccessError::DeadlinePassed { now, deadline } => {
                Self::new(Code::DeadlinePassed, "the deadline has passed", now, deadline)
            }
            AccessError::MinOut { out, min } => {
                Self::new(Code::MinOut, "the result is below the minimum", out, min)
            }
            AccessError::TooSmall { amount } => {
                Self::new(Code::TooSmall, "the amount is too small to yield anything", amount, "more")
            }
            AccessError::Insufficient { what, amount, available } => {
                Self::new(Code::Balance, format!("{what} is smaller than the amount"), amount, available)
            }
            AccessError::SameDelegate { delegate } => Self::new(
                Code::Duplicate,
                "the votes are already delegated to this account",
                delegate,
                "another delegate",
            ),
            AccessError::ControlRatio { ratio } => Self::new(
                Code::ControlRatio,
                "external assets cannot be moved while the control ratio (bp) is low or unknown",
                ratio.map_or_else(|| "unknown".into(), |ratio| ratio.to_string()),
                CONTROL_RATIO,
            ),
            AccessError::NoAnswer { contract } => {
                Self::new(Code::NoAnswer, "a query to another contract failed", contract, "a response")
            }
            AccessError::NoCoins { token } => Self::new(
                Code::NoCoins,
                "the token cannot be converted to coins",
                token,
                "a token with an enabled bank denom",
            ),
            AccessError::Passed(refusal) => refusal.clone(),
            AccessError::Invalid(error) => error.clone().into(),
            AccessError::List(error) => error.into(),
            AccessError::Math(error @ MathError::NotConverged { .. }) => {
                Self::new(Code::NotConverged, error.to_string(), "", "")
            }
            AccessError::Math(error) => Self::new(Code::Overflow, error.to_string(), "", ""),
            AccessError::Chain(error) => Self::new(Code::Chain, error.to_string(), "", ""),
        }
    }
}

/// Implements the conversions of a contract's error type: from [`AccessError`] and everything that converts to it,
/// and to [`Refusal`]. The type must have a `Control` variant and a `refusal` method.
#[macro_export]
macro_rules! contract_error {
    ($error:ident) => {
        impl From<$error> for ::mars_types::Refusal {
            fn from(error: $error) -> Self {
                error.refusal()
            }
        }

        impl<E> From<E> for $error
        where
            $crate::AccessError: From<E>,
        {
            fn from(error: E) -> Self {
                Self::Access(error.into())
            }
        }
    };
}

impl From<Refusal> for AccessError {
    fn from(refusal: Refusal) -> Self {
        Self::Passed(refusal)
    }
}

impl From<OverflowError> for AccessError {
    fn from(error: OverflowError) -> Self {
        MathError::Overflow { formula: error.to_string() }.into()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn errors_display_as_refusals_that_can_be_extracted_from_chain_errors() {
        let (one, two) = (Uint128::new(1), Uint128::new(2));
        let text = || "mars1account".to_string();
        let formula = || "1 / 0".to_string();
        let cases: [(AccessError, RefusalCode); 26] = [
            (AccessError::NoCoins { token: text() }, RefusalCode::NoCoins),
            (AccessError::unauthorized("mars1account", "owner"), RefusalCode::Unauthorized),
            (AccessError::Paused { switch: "mint".into(), until: "owner".into() }, RefusalCode::Paused),
            (
                AccessError::AlreadyPaused { switch: "mint".into(), until: "5".into() },
                RefusalCode::AlreadyPaused,
            ),
            (AccessError::PauseResting { now: 1, until: 2 }, RefusalCode::PauseResting),
            (AccessError::NotPaused { switch: "mint".into() }, RefusalCode::NotFound),
            (AccessError::NoTransfer { sender: text() }, RefusalCode::NotFound),
            (AccessError::NotNewer { from: "mars:a 2".into(), to: "mars:a 1".into() }, RefusalCode::NotNewer),
            (AccessError::wrong_funds(&[], "no coins"), RefusalCode::WrongFunds),
            (AccessError::WrongToken { got: text(), expected: text() }, RefusalCode::WrongToken),
            (AccessError::UnknownHook { bytes: 12, known: "stake, buy_back" }, RefusalCode::UnknownHook),
            (AccessError::DeadlinePassed { now: 2, deadline: 1 }, RefusalCode::DeadlinePassed),
            (AccessError::MinOut { out: one, min: two }, RefusalCode::MinOut),
            (AccessError::TooSmall { amount: one }, RefusalCode::TooSmall),
            (
                AccessError::Insufficient { what: "the stake (uxms)", amount: two, available: one },
                RefusalCode::Balance,
            ),
            (AccessError::SameDelegate { delegate: text() }, RefusalCode::Duplicate),
            (AccessError::ControlRatio { ratio: None }, RefusalCode::ControlRatio),
            (AccessError::NoAnswer { contract: text() }, RefusalCode::NoAnswer),
            (Refusal::new(RefusalCode::EmptyPool, "the pool is empty", 1, 2).into(), RefusalCode::EmptyPool),
            (InvalidInput::new("max_age", 1, "30 to 600").into(), RefusalCode::InvalidInput),
            (ListError::TooMany { what: "routes", count: 41, max: 40 }.into(), RefusalCode::TooMany),
            (ListError::duplicate("the source", "mars1account").into(), RefusalCode::Duplicate),
            (ListError::not_found("pool", 7).into(), RefusalCode::NotFound),
            (MathError::DivisionByZero { formula: formula() }.into(), RefusalCode::Overflow),
            (MathError::NotConverged { formula: formula() }.into(), RefusalCode::NotConverged),
            (StdError::not_found("usdm").into(), RefusalCode::Chain),
        ];
        for (error, code) in cases {
            let refusal = Refusal::from(&error);
            assert_eq!((error.to_string(), refusal.code), (refusal.to_string(), code));
            let wrapped =
                format!("rpc error: failed to execute message; message index: 0: {error}: execute wasm");
            assert_eq!(Refusal::find(&wrapped), Some(refusal));
        }
    }
}
