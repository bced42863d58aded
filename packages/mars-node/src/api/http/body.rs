//! Reads request bodies, with the errors of Go's server.

use std::error::Error;
use std::{fmt, io, iter};

use axum::body::{Body, Bytes};

/// Why a body could not be read.
#[derive(Debug)]
pub enum BodyError {
    TooLarge,
    TimedOut,
    Other(axum::Error),
}

impl From<axum::Error> for BodyError {
    fn from(error: axum::Error) -> Self {
        for cause in iter::successors(error.source(), |&cause| cause.source()) {
            if cause.downcast_ref::<io::Error>().is_some_and(|cause| cause.kind() == io::ErrorKind::TimedOut)
            {
                return Self::TimedOut;
            }
            if cause.to_string().contains("length limit exceeded") {
                return Self::TooLarge;
            }
        }
        Self::Other(error)
    }
}

impl fmt::Display for BodyError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::TooLarge => f.write_str("http: request body too large"),
            Self::TimedOut => f.write_str("i/o timeout"),
            Self::Other(error) => write!(f, "{error}"),
        }
    }
}

/// Reads a body of at most `max_bytes`.
///
/// # Errors
/// See [`BodyError`].
pub async fn read(body: Body, max_bytes: usize) -> Result<Bytes, BodyError> {
    Ok(axum::body::to_bytes(body, max_bytes).await?)
}
