use cosmwasm_std::{Addr, Uint128};
use mars_access::AccessError;
use mars_types::{Refusal, RefusalCode};
use thiserror::Error;

/// Payment errors, each with the offending value and its limit.
///
/// `Display` uses the [`Refusal`] format.
#[derive(Error, Debug, PartialEq)]
#[error("{}", self.refusal())]
pub enum ContractError {
    /// The sender is not authorized to act for this merchant.
    NotMerchant {
        sender: Addr,
        expected: &'static str,
    },
    /// The invoice has expired. Times are in Unix seconds.
    Expired {
        now: u64,
        expiry: u64,
    },
    BadSignature {
        invoice: String,
    },
    /// The payment does not match the invoice. Amounts are in uusdm.
    WrongAmount {
        amount: Uint128,
        expected: Uint128,
    },
    /// The route does not end in USDM.
    Route {
        last: String,
        usdm: Addr,
    },
    /// Total refunds would exceed the payment. Amounts are in uusdm.
    RefundLimit {
        refunded: Uint128,
        paid: Uint128,
    },
    Access(AccessError),
}

impl ContractError {
    pub fn refusal(&self) -> Refusal {
        use RefusalCode as Code;
        match self {
            Self::NotMerchant { sender, expected } => {
                Refusal::new(Code::Unauthorized, "only the merchant can do this", sender, expected)
            }
            Self::Expired { now, expiry } => {
                Refusal::new(Code::DeadlinePassed, "the invoice has expired", now, expiry)
            }
            Self::BadSignature { invoice } => Refusal::new(
                Code::BadSignature,
                "the merchant did not sign this invoice",
                invoice,
                "a signature by one of its keys",
            ),
            Self::WrongAmount { amount, expected } => Refusal::new(
                Code::WrongAmount,
                "the invoice is for a different amount (uusdm)",
                amount,
                expected,
            ),
            Self::Route { last, usdm } => {
                Refusal::new(Code::NotInPool, "the route does not end in USDM", last, usdm)
            }
            Self::RefundLimit { refunded, paid } => {
                Refusal::new(Code::RefundLimit, "refunds would exceed the payment (uusdm)", refunded, paid)
            }
            Self::Access(error) => error.into(),
        }
    }
}

mars_access::contract_error!(ContractError);
