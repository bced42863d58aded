//! Why an inspection could not be made.

use mars_client::{Error, Refused};
use mars_format::refusal::{error_message, error_text};
use mars_format::subject::Subject;

use crate::NetworkView;

#[derive(Debug, thiserror::Error)]
pub enum InspectError {
    #[error("{}", error_message(.0))]
    Client(Box<Error>),
    /// A contract is too old for a query.
    #[error("{message}")]
    Outdated { message: String, refused: Refused },
}

impl From<Error> for InspectError {
    fn from(error: Error) -> Self {
        Self::Client(Box::new(error))
    }
}

impl InspectError {
    pub fn usage(message: impl Into<String>) -> Self {
        Error::usage(message).into()
    }

    pub fn config(message: impl Into<String>) -> Self {
        Error::config(message).into()
    }

    pub fn internal(error: impl std::fmt::Display) -> Self {
        Error::internal(error).into()
    }

    /// Code and log of the chain, if it rejected the request.
    pub fn refused(&self) -> Option<&Refused> {
        match self {
            Self::Client(error) => error.refused(),
            Self::Outdated { refused, .. } => Some(refused),
        }
    }

    /// The message for people, in which refusals have units.
    pub fn text(&self) -> String {
        self.text_about(&Subject::default())
    }

    /// Like [`InspectError::text`], with assets and amounts as the user writes them.
    pub fn text_in(&self, view: &NetworkView) -> String {
        let text = view.with_symbols(&self.text_about(&view.subject));
        if self.refused().is_some() { view.with_whole_coins(&text) } else { text }
    }

    fn text_about(&self, subject: &Subject) -> String {
        match self {
            Self::Client(error) => error_text(error, subject),
            Self::Outdated { message, .. } => message.clone(),
        }
    }
}
