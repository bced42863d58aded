//! Serves other pages, such as a web app, with the same timeouts as the chain's servers. Their visitors cannot
//! use up the files that a chain in the same process needs.

use std::time::Duration;

use axum::Router;
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;

use crate::api::http::connections::{self, Limits, Protocol};

const LIMITS: Limits =
    Limits { protocol: Protocol::Http1, connections: 1_000, read_timeout: Duration::from_secs(10) };

/// Serves `router` on `listener` until `stop`, then finishes the current requests.
pub fn serve(listener: TcpListener, router: Router, stop: CancellationToken) -> impl Future<Output = ()> {
    connections::serve(listener, router, LIMITS, stop)
}
