//! The page `GET /metrics`, in the text format of Prometheus.

use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::extract::State;
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use prometheus::TEXT_FORMAT;
use tokio_util::sync::CancellationToken;

use crate::api::admission::Listener;
use crate::api::http::connections::{self, Limits, Protocol};
use crate::node::Node;

const LIMITS: Limits =
    Limits { protocol: Protocol::Http1, connections: 20, read_timeout: Duration::from_secs(10) };

struct MetricsServer {
    node: Node,
    store: Option<PathBuf>,
}

/// Serves `GET /metrics` of `node` on `listener` until `stop`. The metrics include the size of the file
/// `store`, if given.
pub fn serve(
    listener: Listener,
    node: Node,
    store: Option<PathBuf>,
    stop: CancellationToken,
) -> impl Future<Output = ()> {
    async move {
        let server = Arc::new(MetricsServer { node, store });
        let router = Router::new().route("/metrics", get(answer)).with_state(server);
        connections::serve(listener, router, LIMITS, stop).await;
    }
}

async fn answer(State(server): State<Arc<MetricsServer>>) -> Response {
    match server.node.metrics().text(&server.node.reader().freeze(), server.store.as_ref()) {
        Ok(text) => ([(header::CONTENT_TYPE, TEXT_FORMAT)], text).into_response(),
        Err(error) => (StatusCode::INTERNAL_SERVER_ERROR, error.to_string()).into_response(),
    }
}
