use cosmwasm_std::{Addr, Uint128};
use mars_access::AccessError;
use mars_types::{Refusal, RefusalCode};
use thiserror::Error;

/// Membership errors, each with the offending value and its limit.
///
/// `Display` uses the [`Refusal`] format.
#[derive(Error, Debug, PartialEq)]
#[error("{}", self.refusal())]
pub enum ContractError {
    /// The sender is not authorized to use this token.
    NotOwner {
        sender: Addr,
        token: u64,
    },
    /// The operation is not allowed until `from`, in Unix seconds.
    TooEarly {
        now: u64,
        from: u64,
    },
    Ended {
        now: u64,
        end: u64,
    },
    /// The account and mint limit are not on the allowlist.
    NotOnList {
        account: Addr,
        limit: u32,
    },
    DropLimit {
        minted: u32,
        limit: u32,
    },
    SoldOut {
        supply: u32,
    },
    /// The payment does not match the mint price. Amounts are in base units.
    WrongAmount {
        amount: Uint128,
        expected: Uint128,
    },
    /// The token is equipped and must be unequipped first.
    Worn {
        token: u64,
    },
    /// A listener contract has a stale boost for the account that last equipped the token.
    Behind {
        account: Addr,
    },
    /// Burning the token would forfeit an unclaimed reward.
    RewardWaits {
        token: u64,
    },
    /// No reward can be claimed for this drop.
    NoReward {
        drop: u32,
    },
    Access(AccessError),
}

impl ContractError {
    pub fn refusal(&self) -> Refusal {
        use RefusalCode as Code;
        match self {
            Self::NotOwner { sender, token } => {
                Refusal::new(Code::Unauthorized, "the token belongs to another account", sender, token)
            }
            Self::TooEarly { now, from } => {
                Refusal::new(Code::TooEarly, "too early for this action", now, from)
            }
            Self::Ended { now, end } => Refusal::new(Code::DeadlinePassed, "the drop has ended", now, end),
            Self::NotOnList { account, limit } => Refusal::new(
                Code::NotOnList,
                "the account is not on the allowlist with this limit",
                account,
                limit,
            ),
            Self::DropLimit { minted, limit } => {
                Refusal::new(Code::DropLimit, "the account has reached this drop's mint limit", minted, limit)
            }
            Self::SoldOut { supply } => Refusal::new(Code::SoldOut, "the drop is sold out", supply, supply),
            Self::WrongAmount { amount, expected } => {
                Refusal::new(Code::WrongAmount, "the payment must equal the mint price", amount, expected)
            }
            Self::Worn { token } => {
                Refusal::new(Code::Worn, "the token is equipped", token, "an unequipped token")
            }
            Self::Behind { account } => Refusal::new(
                Code::Behind,
                "a listener has not synced the previous holder's boost",
                account,
                "all listeners synced",
            ),
            Self::RewardWaits { token } => Refusal::new(
                Code::RewardWaits,
                "the token has an unclaimed reward",
                token,
                "no unclaimed reward",
            ),
            Self::NoReward { drop } => Refusal::new(
                Code::NotFound,
                "no reward can be claimed for this drop",
                drop,
                "an active reward",
            ),
            Self::Access(error) => error.into(),
        }
    }
}

mars_access::contract_error!(ContractError);
