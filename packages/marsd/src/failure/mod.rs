//! Errors of commands, their texts, hints and exit codes.

pub mod chain_codes;
pub mod explain;

use std::path::PathBuf;

use mars_client::keyring::KeyringError;
use mars_client::proposal::{DryRun, Simulated};
use mars_client::{Error, Kind, Mars, Refused};
use mars_format::declined::{Explained, recipient_hint};
use mars_format::meaning;
use mars_format::refusal::{coded_text, error_message, error_text, refusal_message};
use mars_format::subject::Subject;
use mars_types::{Contract, Refusal};
use serde_json::{Value, json};

use crate::output::{Output, Style, say, say_json};
use crate::wasm_rules::WasmCheckError;

/// The result of every command.
pub type Outcome = Result<Output, Failure>;

#[derive(Debug)]
pub enum Failure {
    Client(Box<Error>),
    /// The contract would refuse the call. Nothing was signed.
    WouldRefuse {
        refusal: Box<Refusal>,
        /// Advice that is more specific than the hint of the code.
        advice: Option<String>,
    },
    /// The messages of a proposal would fail, or may fail. Nothing was signed.
    Proposal(Box<DryRun>),
    /// The chain would not store this code.
    Wasm {
        file: PathBuf,
        error: WasmCheckError,
    },
    /// An action was declined by a rule of the client, in `mars_client::plan::Reason`. Nothing was signed.
    Guarded {
        message: String,
        hint: String,
    },
    /// An earlier run of the command has or may have succeeded, and this one may be meant as a new payment. Nothing
    /// was signed.
    Earlier {
        txhash: String,
        message: String,
    },
    /// The transaction has succeeded, or a node has accepted it, but standard output did not take the receipt.
    Unwritten {
        txhash: String,
        error: std::io::Error,
    },
    /// The user did not confirm.
    Cancelled,
    /// A check did not find what it looked for. Its result still goes to standard output.
    Missing {
        message: String,
        shown: Box<Output>,
    },
    /// A check found problems. They are the command's result and go to standard output.
    Problems {
        found: usize,
        shown: Box<Output>,
    },
}

impl From<Error> for Failure {
    fn from(error: Error) -> Self {
        Self::Client(Box::new(error))
    }
}

impl From<Explained> for Failure {
    fn from(reason: Explained) -> Self {
        match reason {
            Explained::Failed(error) => error.into(),
            Explained::Refused { refusal, advice } => Self::WouldRefuse { refusal, advice },
            Explained::Guarded { message, hint } => Self::Guarded { message, hint },
        }
    }
}

impl From<KeyringError> for Failure {
    fn from(error: KeyringError) -> Self {
        Error::from(error).into()
    }
}

impl From<mars_client::checkout::CheckoutError> for Failure {
    fn from(error: mars_client::checkout::CheckoutError) -> Self {
        Error::from(error).into()
    }
}

impl From<mars_client::network::amount::AmountError> for Failure {
    fn from(error: mars_client::network::amount::AmountError) -> Self {
        Error::from(error).into()
    }
}

impl Failure {
    pub fn usage(message: impl Into<String>) -> Self {
        Error::Usage(message.into()).into()
    }

    pub fn internal(error: impl std::fmt::Display) -> Self {
        Error::Internal(error.to_string()).into()
    }

    pub fn config(message: impl Into<String>) -> Self {
        Error::Config(message.into()).into()
    }

    /// A refusal found by simulation.
    pub fn would_refuse(refusal: Refusal) -> Self {
        Self::WouldRefuse { refusal: Box::new(refusal), advice: None }
    }

    pub fn exit_code(&self) -> u8 {
        match self {
            Self::Client(error) => match error.kind() {
                Kind::Internal => 1,
                Kind::Usage => 2,
                Kind::Config => 3,
                Kind::Unreachable => 4,
                Kind::NotFound => 5,
                Kind::Rejected => 6,
                Kind::Failed => 7,
                Kind::TimedOut => 8,
            },
            Self::WouldRefuse { .. } | Self::Proposal(_) | Self::Wasm { .. } | Self::Guarded { .. } => 6,
            Self::Missing { .. } => 5,
            Self::Cancelled => 9,
            Self::Unwritten { .. } => 3,
            Self::Problems { .. } | Self::Earlier { .. } => 10,
        }
    }

    pub fn kind(&self) -> &'static str {
        match self {
            Self::Client(error) => error.kind().as_str(),
            Self::WouldRefuse { .. } | Self::Proposal(_) | Self::Wasm { .. } | Self::Guarded { .. } => {
                Kind::Rejected.as_str()
            }
            Self::Missing { .. } => Kind::NotFound.as_str(),
            Self::Cancelled => "declined",
            Self::Unwritten { .. } => Kind::Config.as_str(),
            Self::Problems { .. } | Self::Earlier { .. } => "problems",
        }
    }

    /// The message for people, in which refusals have units.
    pub fn text(&self) -> String {
        self.text_about(&Subject::default())
    }

    /// Like [`Failure::text`], with assets and amounts as the user writes them.
    pub fn text_in(&self, mars: &Mars, subject: &Subject) -> String {
        let text = mars.with_symbols(&self.text_about(subject));
        if self.refused().is_some() { mars.with_whole_coins(&text) } else { text }
    }

    fn text_about(&self, subject: &Subject) -> String {
        match (self, self.refused().and_then(Refused::refusal)) {
            (Self::Client(error), _) => error_text(error, subject),
            (Self::WouldRefuse { refusal, .. }, _) => coded_text(refusal, subject),
            (Self::Proposal(_), Some(refusal)) => {
                self.message().replace(&refusal_message(&refusal), &coded_text(&refusal, subject))
            }
            _ => self.message(),
        }
    }

    /// The message for scripts, with a refusal's value and limit in brackets.
    pub fn message(&self) -> String {
        match self {
            Self::Client(error) => error_message(error),
            Self::WouldRefuse { refusal, .. } => refusal_message(refusal),
            Self::Proposal(dry_run) => format!(
                "{}\nNothing was proposed. If it is meant for a later state of the chain, propose it with --allow-failing",
                dry_run.text
            ),
            Self::Wasm { file, error } => format!("the chain would reject {}: {error}", file.display()),
            Self::Guarded { message, .. } | Self::Missing { message, .. } | Self::Earlier { message, .. } => {
                message.clone()
            }
            Self::Unwritten { txhash, error } => {
                format!(
                    "the chain has taken transaction {txhash}, but its receipt cannot be written: {error}"
                )
            }
            Self::Cancelled => "declined; nothing was signed".into(),
            Self::Problems { found: 1, .. } => "1 problem found".into(),
            Self::Problems { found, .. } => format!("{found} problems found"),
        }
    }

    /// Code and log of the chain, if the chain rejected the transaction.
    fn refused(&self) -> Option<&Refused> {
        match self {
            Self::Client(error) => error.refused(),

            Self::Proposal(dry_run) => match &dry_run.outcome {
                Simulated::Fails(refused) => Some(refused),
                Simulated::Succeeds | Simulated::Unknown => None,
            },
            _ => None,
        }
    }

    /// Advice for the user. `contract` is the one that the command calls.
    pub fn hint(&self, contract: Option<Contract>) -> Option<String> {
        if let Self::WouldRefuse { advice: Some(advice), .. } = self {
            return Some(advice.clone());
        }
        if matches!(self, Self::Client(error) if matches!(**error, Error::Outdated { .. })) {
            return Some("this command works once the MarsDAO has upgraded the contract".into());
        }
        if let Some(refused) = self.refused() {
            return match refused.refusal() {
                Some(refusal) => meaning::hint(&refusal, contract).map(Into::into),
                None if refused.log.contains("unknown variant") => Some(
                    "the contract does not know this request; marsd doctor shows whether it needs an upgrade"
                        .into(),
                ),
                // Simulations return this code for every error, so only the text is useful.
                None if refused.codespace == "sdk" && refused.code == 6 => None,
                None => chain_codes::chain_code(&refused.codespace, refused.code).map(Into::into),
            };
        }
        let error = match self {
            Self::Client(error) => error,
            Self::WouldRefuse { refusal, .. } => {
                return meaning::hint(refusal, contract).map(Into::into);
            }
            Self::Wasm { error, .. } => return Some(error.fix().into()),
            Self::Guarded { hint, .. } => return Some(hint.clone()),
            Self::Earlier { txhash, .. } => {
                return Some(format!(
                    "nothing new was sent; check marsd query tx {txhash}, because a later run will send a new one"
                ));
            }
            Self::Unwritten { txhash, .. } => return Some(format!("marsd query tx {txhash} shows it")),
            _ => return None,
        };
        let hint = match error.as_ref() {
            error if error.is_request_too_large() => {
                "the request is too large for this node; send code uploads and deployments to a private node, with --node"
            }
            Error::Unreachable { .. } => {
                "is the chain running? marsd start runs a local one, marsd up one with the whole protocol; --node selects another"
            }
            Error::Recipient(risk) => return Some(recipient_hint(risk)),
            Error::Protocol { .. } => "marsd doctor checks the node in detail",
            Error::Unconfirmed { txhash, last_block: Some(last), .. } => {
                return Some(format!(
                    "marsd query tx {txhash} --last-block {last} shows whether it was included; \
                     sending it again could execute it twice"
                ));
            }
            Error::TimedOut { txhash, .. } | Error::Unconfirmed { txhash, .. } => {
                return Some(format!(
                    "marsd query tx {txhash} shows whether it was included; sending it again could execute it twice"
                ));
            }
            Error::Lookalike { other, .. } => {
                return Some(format!(
                    "check marsd query tx {other}; sending it again would do the same twice"
                ));
            }
            Error::Overtaken { .. } => "that may be the same payroll; run this again once it is in a block",
            Error::NotIncluded { .. } => {
                "it did nothing and paid no fee; send it again, unless you have already repeated it"
            }
            Error::Keyring(KeyringError::NoKeyOf { .. }) => {
                "marsd keys list shows all keys; --generate-only prints a transaction for a key that is elsewhere"
            }
            Error::Keyring(KeyringError::NotFound { .. }) => {
                "marsd keys list shows all keys; --keyring-backend and --home set where to look for them"
            }
            Error::Keyring(KeyringError::PassphraseNeeded) => {
                "set MARSD_KEYRING_PASSPHRASE, or run in a terminal to be asked"
            }
            _ => return None,
        };
        Some(hint.into())
    }

    /// Code and codespace for JSON: those of the protocol if one of its contracts refused, otherwise those of
    /// the chain.
    pub fn code(&self) -> (Value, Value) {
        let refusal_code = |refusal: &Refusal| (json!(refusal.code.as_str()), json!("mars"));
        match (self, self.refused()) {
            (Self::WouldRefuse { refusal, .. }, _) => refusal_code(refusal),
            (_, Some(refused)) => match refused.refusal() {
                Some(refusal) => refusal_code(&refusal),
                None => (json!(refused.code), json!(refused.codespace)),
            },
            _ => (Value::Null, Value::Null),
        }
    }

    /// Whether a transaction may still be included.
    pub fn is_unsettled(&self) -> bool {
        matches!(self, Self::Client(error) if matches!(**error, Error::TimedOut { .. } | Error::Unconfirmed { .. }))
    }

    /// Prints the error to standard error, but the result of a check to standard output. `advice` replaces its hint.
    pub fn print(&self, style: Style, about: Option<(&Mars, &Subject)>, advice: Option<String>) {
        let subject = about.map(|(_, subject)| subject);
        let advice = advice.or_else(|| subject?.advice_on(self.code().0.as_str()?));
        let hint = advice.or_else(|| self.hint(subject.and_then(Subject::contract)));
        if let Self::Problems { shown, .. } | Self::Missing { shown, .. } = self {
            // The exit code reports it even if nobody reads the output.
            let _ = shown.print(style);
        }
        match style {
            Style::Json => {
                let (code, codespace) = self.code();
                let txhash = match self {
                    Self::Client(error) => error.txhash(),
                    Self::Earlier { txhash, .. } | Self::Unwritten { txhash, .. } => Some(txhash.as_str()),
                    _ => None,
                };
                let error = json!({"error": {"kind": self.kind(), "code": code, "codespace": codespace,
                    "message": self.message(), "hint": hint, "txhash": txhash}});
                say_json(&error);
            }
            Style::Text | Style::Brief => {
                let text = about.map_or_else(|| self.text(), |(mars, subject)| self.text_in(mars, subject));
                say(format_args!("error: {text}"));
                if let Some(hint) = hint {
                    say(format_args!("hint: {hint}"));
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_request_that_is_too_large_needs_a_private_node() {
        let error = Error::Protocol { node: "a".into(), reason: "HTTP status 413 Payload Too Large".into() };
        assert!(Failure::from(error).hint(None).unwrap().contains("private node"));
    }

    #[test]
    fn failing_proposals_are_rejected_with_the_code_of_the_failing_message() {
        let of = |log: &str| {
            let refused = Refused { codespace: "sdk".into(), code: 6, log: log.into() };
            let dry_run = DryRun { outcome: Simulated::Fails(refused), text: "it fails".into() };
            Failure::Proposal(Box::new(dry_run))
        };
        let refused = of("failed: balance: the balance is smaller than the amount (value 2, limit 1)");
        assert_eq!((refused.exit_code(), refused.kind()), (6, "rejected"));
        assert_eq!(refused.code(), (json!("balance"), json!("mars")));
        assert!(refused.message().starts_with("it fails\nNothing was proposed."));
        assert_eq!(of("no such code").code(), (json!(6), json!("sdk")));
        let unknown = DryRun { outcome: Simulated::Unknown, text: "who knows".into() };
        let unknown = Failure::Proposal(Box::new(unknown));
        assert_eq!((unknown.exit_code(), unknown.code()), (6, (Value::Null, Value::Null)));
    }
}
