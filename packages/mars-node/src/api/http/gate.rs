//! Answers the requests that must not reach a router.

use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use axum::http::{StatusCode, Version, header};
use axum::response::{IntoResponse, Response};

use super::uri::Target;
use crate::api::admission::Check;
use crate::api::grpc;

/// Minimum time between two logged refusals of a server, so that a page cannot fill the disk.
const LOG_INTERVAL: Duration = Duration::from_secs(10);

pub struct Gate {
    check: Check,
    logged_at: Mutex<Option<Instant>>,
}

impl Gate {
    pub fn new(check: Check) -> Self {
        Self { check, logged_at: Mutex::default() }
    }

    /// The response to `request`, if it is malformed or not admitted.
    pub fn refusal<B>(&self, request: &hyper::Request<B>) -> Option<Response> {
        if let Err(reason) = validate(request) {
            return Some((StatusCode::BAD_REQUEST, format!("400 Bad Request{reason}")).into_response());
        }
        let reason = self.check.admit(request.uri(), request.headers()).err()?.to_string();
        self.log(&reason);
        Some(match request.version() {
            Version::HTTP_2 => grpc::permission_denied(reason),
            _ => (StatusCode::FORBIDDEN, reason + "\n").into_response(),
        })
    }

    /// Browsers hide the response from a refused page, so its developer needs the log.
    fn log(&self, reason: &str) {
        let mut logged_at = self.logged_at.lock().unwrap_or_else(PoisonError::into_inner);
        if logged_at.is_none_or(|time| time.elapsed() >= LOG_INTERVAL) {
            *logged_at = Some(Instant::now());
            tracing::warn!("refused a request: {reason:.400}");
        }
    }
}

/// Checks that Go's server would accept a request.
fn validate<B>(request: &hyper::Request<B>) -> Result<(), &'static str> {
    if request.version() == Version::HTTP_11 && !request.headers().contains_key(header::HOST) {
        return Err(": missing required Host header");
    }
    if Target::of(request.uri(), request.headers()).is_valid() { Ok(()) } else { Err("") }
}
