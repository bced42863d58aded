use std::fmt;

use mars_types::Refusal;
use reqwest::StatusCode;

use crate::keyring::KeyringError;
use crate::network::amount::AmountError;
use crate::recipient::Risk;

/// The result type of this crate.
pub type Result<T, E = Error> = std::result::Result<T, E>;

/// Begins the reason for a contract's response that cannot be decoded.
pub(crate) const UNEXPECTED_CONTRACT_RESPONSE: &str = "unexpected response of contract";

/// The reason for a response that has nothing but an error status.
pub(crate) fn http_status(status: StatusCode) -> String {
    format!("HTTP status {status}")
}

/// The kind of an error. Each has its own exit code in command lines.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// A bug, or a response that makes no sense.
    Internal,
    /// The request of the caller is invalid.
    Usage,
    /// A local file, key or setting is missing or invalid.
    Config,
    /// The node does not respond, or not as expected.
    Unreachable,
    /// The requested object does not exist on the chain.
    NotFound,
    /// Rejected before it was included in a block: nothing happened.
    Rejected,
    /// Included in a block, but failed: the fee was charged and nothing else happened.
    Failed,
    /// Sent, with an unknown outcome: it may be in a block, now or later.
    TimedOut,
}

impl Kind {
    /// The name used in JSON.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Internal => "internal",
            Self::Usage => "usage",
            Self::Config => "config",
            Self::Unreachable => "unreachable",
            Self::NotFound => "not_found",
            Self::Rejected => "rejected",
            Self::Failed => "failed",
            Self::TimedOut => "timed_out",
        }
    }
}

/// An error code of the chain with its message.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Refused {
    /// The module that defines the code, like `sdk` or `wasm`.
    pub codespace: String,
    pub code: u32,
    /// The chain's complete message.
    pub log: String,
}

impl Refused {
    /// Codes of the codespace `sdk`.
    pub const INSUFFICIENT_FEE: u32 = 13;
    pub(crate) const INSUFFICIENT_FUNDS: u32 = 5;
    pub(crate) const IN_MEMPOOL: u32 = 19;
    pub(crate) const MEMPOOL_FULL: u32 = 20;
    pub(crate) const EXPIRED: u32 = 30;
    pub(crate) const WRONG_SEQUENCE: u32 = 32;

    /// Whether this is the Cosmos SDK's error with this code.
    pub fn is_sdk(&self, code: u32) -> bool {
        self.codespace == "sdk" && self.code == code
    }

    /// Whether the chain does not have the query at all.
    pub fn is_unknown_query(&self) -> bool {
        self.log.contains("unknown query path")
    }

    /// Whether a contract has no message or query with the name of this one.
    pub fn does_not_know(&self, message: &serde_json::Value) -> bool {
        crate::tx::message::name_of(message)
            .is_some_and(|name| self.log.contains(&format!("unknown variant `{name}`")))
    }

    /// Whether a message failed, and not the checks of fee and signatures that come first.
    pub fn is_of_a_message(&self) -> bool {
        self.log.contains("failed to execute message")
    }

    /// The refusal of one of the protocol's contracts, if the message contains one.
    pub fn refusal(&self) -> Option<Refusal> {
        Refusal::find(&self.log)
    }

    /// The sequence that the chain expected, if it rejected the transaction's sequence.
    pub fn expected_sequence(&self) -> Option<u64> {
        let (_, rest) = self.log.split_once("account sequence mismatch, expected ")?;
        rest.split(',').next()?.trim().parse().ok()
    }

    /// Whether the Mars chain's node has no room for a transaction at this gas price.
    pub fn is_crowded(&self) -> bool {
        self.log.contains("the mempool is crowded")
    }

    /// Whether the transaction ran out of gas.
    pub fn is_out_of_gas(&self) -> bool {
        (self.codespace == "sdk" && self.code == 11) || self.log.contains("out of gas")
    }

    /// The message without the two parties of a fee allowance, which the SDK prints as raw bytes.
    fn without_raw_addresses(&self) -> String {
        let rest =
            self.log.split_once(" does not allow to pay fees for ").filter(|_| !self.is_of_a_message());
        match rest.and_then(|(_, rest)| rest.split_once(": ")) {
            Some((_, reason)) => format!("the fee granter's allowance does not cover this fee: {reason}"),
            None => self.log.clone(),
        }
    }

    /// The message without the source positions and prefixes that gRPC and the SDK add.
    fn short_message(&self) -> String {
        let log = self.without_raw_addresses();
        let mut text = log.as_str();
        if let Some((_, rest)) = text.split_once("rpc error: code = ") {
            text = rest.split_once("desc = ").map_or(rest, |(_, rest)| rest);
        }
        // `… [module@version/file.go:12] with gas used: '123'`
        if let Some((before, after)) = text.split_once(" [")
            && after.contains(".go:")
        {
            text = before;
        }
        text = text.trim_end_matches(": unknown request");
        // The embedded chain has no Go source position before the gas.
        if let Some((before, gas)) = text.rsplit_once(" with gas used: '")
            && gas.trim_end_matches('\'').bytes().all(|byte| byte.is_ascii_digit())
        {
            text = before;
        }
        text.to_string()
    }
}

impl fmt::Display for Refused {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.refusal() {
            Some(refusal) if refusal.value.is_empty() && refusal.limit.is_empty() => {
                write!(f, "{}: {}", refusal.code, refusal.message)
            }
            Some(refusal) => write!(f, "{refusal}"),
            None => write!(f, "{} (codespace {}, code {})", self.short_message(), self.codespace, self.code),
        }
    }
}

/// The errors of this crate.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// A bug, or a response that makes no sense.
    #[error("{0}")]
    Internal(String),
    /// The request of the caller is invalid.
    #[error("{0}")]
    Usage(String),
    /// A local file or setting is missing or invalid.
    #[error("{0}")]
    Config(String),
    /// A key is missing, locked or damaged.
    #[error(transparent)]
    Keyring(#[from] KeyringError),
    /// A text is not a valid amount on this network.
    #[error(transparent)]
    Amount(#[from] AmountError),
    /// The node does not respond.
    #[error("no response from {node}: {reason}")]
    Unreachable { node: String, reason: String },
    /// The response is not from CometBFT, or from another chain.
    #[error("unexpected response from {node}: {reason}")]
    Protocol { node: String, reason: String },
    /// The requested object does not exist on the chain.
    #[error("{0}")]
    NotFound(String),
    /// Rejected by a check or simulation: nothing happened.
    #[error("{0}")]
    Rejected(Refused),
    /// A contract is too old for a query or a message. Nothing happened.
    #[error("{message}")]
    Outdated { message: String, refused: Refused },
    /// Included in a block, but failed.
    #[error("transaction {txhash} failed in block {height}: {refused}")]
    Failed { txhash: String, height: u64, gas_used: u64, gas_wanted: u64, refused: Refused },
    /// Not seen in a block in time. It may still be included.
    #[error(
        "transaction {txhash} was not seen in a block within {waited_seconds} s (last block seen: {height}); it may still be included"
    )]
    TimedOut { txhash: String, waited_seconds: u64, height: u64 },
    /// Like `TimedOut`, with more detail: a node failed, or the transaction expires after `last_block`.
    #[error(
        "the outcome of transaction {txhash} is unknown: {reason}; it may have been included, or may still be{}",
        .last_block.map(|last| format!(" until block {last}")).unwrap_or_default()
    )]
    Unconfirmed { txhash: String, reason: String, last_block: Option<u64> },
    /// Sent, but it was not executed and never can be.
    #[error("transaction {txhash} was not included, and never can be: {reason}")]
    NotIncluded { txhash: String, reason: String },
    /// Another transaction has succeeded with the same sequence, messages and memo. It may be a replacement that the
    /// sender signed elsewhere, or an equal payment by another client.
    #[error(
        "transaction {txhash} was not included, but {other} has done the same in its place; if another program sent that one, this one's payment was not made"
    )]
    Lookalike { txhash: String, other: String },
    /// A signer was [limited](crate::tx::Signer::up_to_sequence) to a sequence that another transaction has taken.
    #[error(
        "another transaction of {account} came first, so its next sequence is {next}, not {limit}; nothing was paid"
    )]
    Overtaken { account: String, next: u64, limit: u64 },
    /// A recipient would lose what it gets, so nothing was signed.
    #[error("{0}")]
    Recipient(Box<Risk>),
    /// A contract would reject a field of a message, so nothing was sent.
    #[error("{0}")]
    InvalidField(String),
}

impl Error {
    pub fn usage(message: impl Into<String>) -> Self {
        Self::Usage(message.into())
    }

    pub fn config(message: impl Into<String>) -> Self {
        Self::Config(message.into())
    }

    pub fn internal(error: impl std::fmt::Display) -> Self {
        Self::Internal(error.to_string())
    }

    /// The kind of this error.
    pub fn kind(&self) -> Kind {
        match self {
            Self::Internal(_) => Kind::Internal,
            Self::Usage(_) | Self::Amount(_) => Kind::Usage,
            Self::Config(_) | Self::Keyring(_) => Kind::Config,
            Self::Unreachable { .. } | Self::Protocol { .. } => Kind::Unreachable,
            Self::NotFound(_) => Kind::NotFound,
            Self::Rejected(_)
            | Self::Outdated { .. }
            | Self::NotIncluded { .. }
            | Self::Overtaken { .. }
            | Self::Recipient(_)
            | Self::InvalidField(_) => Kind::Rejected,
            Self::Failed { .. } => Kind::Failed,
            Self::TimedOut { .. } | Self::Unconfirmed { .. } | Self::Lookalike { .. } => Kind::TimedOut,
        }
    }

    /// Says where in its input a mistake is. Other errors stay as they are.
    pub fn located(self, place: impl fmt::Display) -> Self {
        match self {
            Self::Usage(reason) => Self::Usage(format!("{place}: {reason}")),
            Self::InvalidField(reason) => Self::InvalidField(format!("{place}: {reason}")),
            other => other,
        }
    }

    /// Whether the node delivered a contract's response, but that is not of the expected type.
    pub fn is_unexpected_contract_response(&self) -> bool {
        matches!(self, Self::Protocol { reason, .. } if reason.starts_with(UNEXPECTED_CONTRACT_RESPONSE))
    }

    /// Whether the node, or a proxy in front of it, refused a request for its size.
    pub fn is_request_too_large(&self) -> bool {
        matches!(self, Self::Protocol { reason, .. } | Self::Unreachable { reason, .. }
            if reason.contains(&http_status(StatusCode::PAYLOAD_TOO_LARGE)))
    }

    /// Code and message of the chain, if it rejected or failed the transaction.
    pub fn refused(&self) -> Option<&Refused> {
        match self {
            Self::Rejected(refused) | Self::Outdated { refused, .. } | Self::Failed { refused, .. } => {
                Some(refused)
            }
            _ => None,
        }
    }

    /// The hash of the transaction that this error is about.
    pub fn txhash(&self) -> Option<&str> {
        match self {
            Self::Failed { txhash, .. }
            | Self::TimedOut { txhash, .. }
            | Self::Unconfirmed { txhash, .. }
            | Self::NotIncluded { txhash, .. }
            | Self::Lookalike { txhash, .. } => Some(txhash),
            _ => None,
        }
    }

    /// The hash to wait for, if this is a broadcast whose outcome is unknown.
    pub fn into_pending(self) -> Result<String> {
        match self {
            Self::TimedOut { txhash, .. } | Self::Unconfirmed { txhash, .. } => Ok(txhash),
            other => Err(other),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unknown_value_is_not_an_unknown_message() {
        let log =
            "Error parsing into type ExecuteMsg: unknown variant `gateway`, expected `swap` or `oracle`";
        let refused = Refused { codespace: "wasm".into(), code: 5, log: log.into() };
        assert!(refused.does_not_know(&serde_json::json!({"gateway": {}})));
        assert!(!refused.does_not_know(&serde_json::json!({"update_contracts": {"role": "gateway"}})));
        assert!(!refused.does_not_know(&serde_json::json!({"swap": {}})));
    }

    fn refused(codespace: &str, code: u32, log: &str) -> Refused {
        Refused { codespace: codespace.into(), code, log: log.into() }
    }

    #[test]
    fn only_status_413_means_too_large() {
        let error = |status| Error::Protocol { node: "a".into(), reason: http_status(status) };
        assert!(error(StatusCode::PAYLOAD_TOO_LARGE).is_request_too_large());
        assert!(!error(StatusCode::BAD_GATEWAY).is_request_too_large());
    }

    #[test]
    fn expected_sequence_is_parsed() {
        let log = "account sequence mismatch, expected 12, got 9: incorrect account sequence";
        assert_eq!(refused("sdk", 32, log).expected_sequence(), Some(12));
        assert_eq!(refused("sdk", 32, "incorrect account sequence").expected_sequence(), None);
    }

    #[test]
    fn a_fee_allowance_is_reported_without_raw_bytes() {
        let log =
            "\u{fffd}\u{12} does not allow to pay fees for \0S\u{fffd}: basic allowance: fee limit exceeded";
        assert_eq!(
            refused("feegrant", 2, log).short_message(),
            "the fee granter's allowance does not cover this fee: basic allowance: fee limit exceeded"
        );
    }

    #[test]
    fn contract_refusal_comes_first() {
        let log = "failed to execute message; message index: 0: deadline_passed: the deadline has passed \
                   (value 100, limit 90): execute wasm contract failed";
        assert_eq!(
            refused("wasm", 5, log).to_string(),
            "deadline_passed: the deadline has passed (value 100, limit 90)"
        );
    }

    #[test]
    fn prefixes_of_grpc_and_sdk_are_removed() {
        // wasmd adds a position in Go's source code, the embedded chain does not.
        for place in [" [cosmos/cosmos-sdk@v0.53.6/baseapp/abci.go:1]", ""] {
            let log = format!(
                "rpc error: code = Unknown desc = spendable balance 5umars is smaller than 6umars: insufficient \
                 funds{place} with gas used: '71': unknown request"
            );
            assert_eq!(
                refused("sdk", 6, &log).to_string(),
                "spendable balance 5umars is smaller than 6umars: insufficient funds (codespace sdk, code 6)"
            );
        }
    }

    #[test]
    fn out_of_gas_is_detected_by_code_and_message() {
        assert!(refused("sdk", 11, "").is_out_of_gas());
        assert!(refused("sdk", 6, "out of gas in location: WritePerByte").is_out_of_gas());
        assert!(!refused("wasm", 11, "migrate").is_out_of_gas());
    }
}
