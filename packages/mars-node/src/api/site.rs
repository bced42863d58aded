//! Serves other pages, such as a web app, with the same timeouts as the chain's servers. Their visitors cannot
//! use up the files that a chain in the same process needs.

use std::time::Duration;

use axum::Router;
use tokio_util::sync::CancellationToken;

use crate::api::admission::Listener;
use crate::api::http::connections::{self, Limits, Protocol};

const LIMITS: Limits =
    Limits { protocol: Protocol::Http1, connections: 1_000, read_timeout: Duration::from_secs(10) };

/// Serves `router` on `listener` until `stop`, then finishes the current requests.
/// Other sites may link to these pages, so a GET must change nothing.
pub fn serve(mut listener: Listener, router: Router, stop: CancellationToken) -> impl Future<Output = ()> {
    listener.check.admits_links = true;
    connections::serve(listener, router, LIMITS, stop)
}
