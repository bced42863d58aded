use cosmwasm_std::{Addr, Uint128};
use mars_access::AccessError;
use mars_types::token::MIN_COIN_SUPPLY;
use mars_types::{Refusal, RefusalCode};
use thiserror::Error;

/// Errors returned by a token. An error displays as the [`Refusal`] that it converts to.
#[derive(Error, Debug, PartialEq)]
#[error("{}", self.refusal())]
pub enum ContractError {
    Access(AccessError),
    NotMinter {
        sender: Addr,
        minter: Addr,
    },
    NoMinter {
        sender: Addr,
    },
    /// The minter and marketing info cannot be changed.
    Permanent {
        sender: Addr,
    },
    /// The amount exceeds the remaining allowance, `left`.
    Allowance {
        amount: Uint128,
        left: Uint128,
    },
    /// The requested allowance expiry has already passed.
    ExpiryPast {
        expires: String,
        now: String,
    },
    /// The amount exceeds the account's balance.
    Balance {
        amount: Uint128,
        balance: Uint128,
    },
    /// The recipient is the token's own contract.
    TokenItself {
        recipient: Addr,
    },
    Overflow {
        left: Uint128,
        right: Uint128,
    },
    ConversionAlreadyEnabled {
        denom: String,
    },
    /// The bank's supply of the coin is too small.
    BankSupplyTooLow {
        supply: Uint128,
    },
    /// Enabling conversion requires more tokens than `max_locked`.
    MaxLockedExceeded {
        needed: Uint128,
        max: Uint128,
    },
}

impl ContractError {
    pub fn refusal(&self) -> Refusal {
        use RefusalCode as Code;
        match self {
            Self::Access(error) => error.into(),
            Self::NotMinter { sender, minter } => {
                Refusal::new(Code::Unauthorized, "only the minter can do this", sender, minter)
            }
            Self::NoMinter { sender } => {
                Refusal::new(Code::NoMinter, "this token has no minter", sender, "nobody")
            }
            Self::Permanent { sender } => {
                let message = "the minter and marketing info are immutable";
                Refusal::new(Code::Unauthorized, message, sender, "nobody")
            }
            Self::Allowance { amount, left } => {
                let message = "the allowance is missing, expired or smaller than the amount";
                Refusal::new(Code::Allowance, message, amount, left)
            }
            Self::ExpiryPast { expires, now } => {
                let message = "the expiry of an allowance must be in the future";
                Refusal::new(Code::ExpiryPast, message, expires, now)
            }
            Self::Balance { amount, balance } => {
                Refusal::new(Code::Balance, "the balance is smaller than the amount", amount, balance)
            }
            Self::TokenItself { recipient } => {
                let message = "tokens sent to the token's own contract would be lost";
                Refusal::new(Code::TokenItself, message, recipient, "another address")
            }
            Self::ConversionAlreadyEnabled { denom } => {
                Refusal::new(Code::CoinsOpen, "the bank denom is already enabled", denom, "once")
            }
            Self::BankSupplyTooLow { supply } => Refusal::new(
                Code::CoinSupply,
                "the bank supply of this denom is too low",
                supply,
                MIN_COIN_SUPPLY,
            ),
            Self::MaxLockedExceeded { needed, max } => Refusal::new(
                Code::CoinSupply,
                "enabling the bank denom would lock more tokens than allowed",
                needed,
                max,
            ),
            Self::Overflow { left, right } => {
                Refusal::new(Code::Overflow, "addition overflowed", format!("{left} + {right}"), u128::MAX)
            }
        }
    }
}

mars_access::contract_error!(ContractError);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn errors_display_as_refusals_that_can_be_extracted_from_chain_errors() {
        let account = || Addr::unchecked("mars1account");
        let (one, two) = (Uint128::new(1), Uint128::new(2));
        let errors = [
            ContractError::Access(AccessError::wrong_funds(&[], "no coins")),
            ContractError::NotMinter { sender: account(), minter: account() },
            ContractError::NoMinter { sender: account() },
            ContractError::Permanent { sender: account() },
            ContractError::Allowance { amount: two, left: one },
            ContractError::ExpiryPast {
                expires: "expiration time: 5.000000000".into(),
                now: "after time 6.000000000".into(),
            },
            ContractError::Balance { amount: two, balance: one },
            ContractError::TokenItself { recipient: account() },
            ContractError::Overflow { left: one, right: two },
        ];
        for error in errors {
            let refusal = error.refusal();
            assert_eq!(error.to_string(), refusal.to_string());
            assert!(error.to_string().starts_with(refusal.code.as_str()), "{error}");
            let wrapped =
                format!("rpc error: failed to execute message; message index: 0: {error}: execute wasm");
            assert_eq!(Refusal::find(&wrapped), Some(refusal));
        }
    }
}
