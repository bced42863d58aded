//! Why an action declines. `mars-format` has the full texts, with amounts and the way out.

use cosmwasm_std::Uint128;
use mars_types::{AssetAmount, Refusal};

use crate::network::amount::Amount;
use crate::protocol::loans::{BadDebt, Overpayment};
use crate::recipient::Risk;
use crate::trade::{Comparison, Limits, NoQuote};
use crate::{Error, Refused};

#[derive(Debug, thiserror::Error)]
pub enum Reason {
    /// A query failed, the request is invalid, or [a recipient](Error::Recipient) would lose what it gets.
    #[error(transparent)]
    Failed(Error),
    /// The contract would refuse.
    #[error("{refusal}")]
    Refused { refusal: Refusal, advice: Option<Advice> },

    /// No way is within the limits. `goal` is like "turn 5USDM into USDC".
    #[error("{why}")]
    NoQuote { why: NoQuote, ways: Comparison, limits: Limits, goal: String },
    /// A trade with one pool is over the limits.
    #[error("{0}")]
    Pool(NoQuote),
    #[error("insolvent loans owe {} uusdm more than their collateral would fetch", .0.amount)]
    BadDebt(BadDebt),
    #[error("the collateral is worth {} µUSD, and costs {} uusdm", .0.value, .0.paid)]
    Overpays(Overpayment),
    /// A liquidation would be a bid for this collateral, and has no minimum.
    #[error("the collateral has no price, so a bid in its auction needs a minimum")]
    BidWithoutMinimum(AssetAmount),
    #[error("creating a pool costs {} base units, more than {max}", .fee.amount)]
    CreationFee { fee: AssetAmount, max: Amount },
    #[error("the invoice {0} has already been paid")]
    InvoicePaid(String),
    #[error("payments to merchant {merchant} would be lost, because {risk}")]
    ShopPayout { merchant: u32, risk: Risk },
    #[error("nothing was unpaused: the guardian cannot lift a pause that has no end")]
    EndlessPauses,
    /// The grant would no longer cover the contracts in `dropped`.
    #[error("this grant would replace the earlier one, so {grantee} could no longer pause {}", .dropped.join(", "))]
    NarrowerGrant { grantee: String, dropped: Vec<&'static str> },

    /// One of a list of recipients. `place` is like "line 3".
    #[error("{place}: {risk}")]
    ListedRecipient { place: String, risk: Risk },
    #[error("{0} is Hyperlane's mailbox")]
    SolanaMailbox(String),
    #[error("{0} has no key, so it may be a token account or contain a typo")]
    SolanaWithoutKey(String),
    /// `holder` is like "a transaction".
    #[error("there are {count} payments, but {holder} holds at most {max}")]
    TooManyPayments { count: usize, max: usize, holder: &'static str },
    #[error("the list pays {total}, but {payer} has {balance} base units")]
    ListExceedsFunds { total: Amount, payer: String, balance: Uint128 },
    #[error(
        "the name {name:?} is taken: the account's transaction with this note succeeded in block {height}"
    )]
    PayrollPaid { name: String, txhash: String, height: u64 },
    /// An upgraded MarsDAO may take more than `max`.
    #[error("{file} has {count} messages, but this MarsDAO takes at most {max}")]
    TooManyMessages { file: String, count: usize, max: usize },
    #[error("message {number} of {file}: {cause}")]
    MalformedMessage { file: String, number: u64, cause: String },
    /// One text for each asset.
    #[error("the deployer has insufficient funds: {}", .0.join("; "))]
    DeployerFunds(Vec<String>),

    /// The messages leave too little for the only fee that the account can pay.
    #[error("this leaves too little for the fee of {fee}{denom}")]
    NoFee { denom: String, fee: String, spendable: Uint128 },
    /// The text says how many of a multisig have signed.
    #[error("the transaction is signed by only {0}")]
    MissingSignatures(String),
    #[error("this transaction has already succeeded, in block {height}")]
    AlreadyExecuted { txhash: String, height: u64 },
    #[error("the transaction needs {needed} gas, but its limit is {limit}")]
    GasLimit { needed: u64, limit: u64 },
    #[error("this is not the account's next transaction: {refused}")]
    NotNext { txhash: String, refused: Refused },
}

/// A way out of a contract's refusal, where the action knows a better one than the refusal's usual hint.
#[derive(Debug, Clone)]
pub enum Advice {
    /// Nobody has borrowed yet, but a provider earns as soon as anyone does.
    Provide {
        date: u64,
        usdm: Uint128,
    },
    RepayPart,
    /// The budget of an epoch or a day refills to `capacity`, and the redemption is of `usdm`.
    Budget {
        is_daily: bool,
        capacity: Uint128,
        usdm: Uint128,
    },
    NewInvoice,
    /// What the invoice costs.
    PayMore(AssetAmount),
}
