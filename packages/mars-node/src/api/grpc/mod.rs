//! The gRPC server: all unary methods of wasmd, and both versions of reflection.
//!
//! Messages are passed on as bytes and decoded only by the query router, so clients may use newer or older
//! versions of the messages.

mod reflection;
pub(super) mod web;
mod wire;

use std::future::Future;
use std::io;
use std::time::Duration;

use axum::Router;
use axum::body::Body;
use axum::extract::{Request, State};
use axum::http::{HeaderMap, HeaderValue};
use axum::response::Response;
use axum::routing::any;
use mars_codec::error::GrpcCode;
use mars_codec::interface::Interface;
use tokio_util::sync::CancellationToken;

use crate::api::admission::Listener;
use crate::api::http::connections::{self, Limits, Protocol};
use crate::api::service::{HEIGHT, QueryService, Reply, Status};
use crate::node::Node;
use crate::node::metrics::UNKNOWN;

/// The limits of the server.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Options {
    /// Maximum size of one request in bytes.
    pub message_bytes: usize,
    /// Maximum number of concurrent requests per connection. Further ones wait.
    pub streams: u32,
    /// Maximum number of open connections. Further ones are rejected.
    pub connections: usize,
    /// Timeout for a client that stalls while it sends a request or reads the response.
    pub read_timeout: Duration,
}

impl Default for Options {
    fn default() -> Self {
        Self {
            message_bytes: 10 * 1024 * 1024,
            streams: 256,
            connections: 1_000,
            read_timeout: Duration::from_secs(10),
        }
    }
}

/// Serves `node` on `listener` until `stop`, then finishes the current requests.
///
/// # Errors
/// The recorded interface of wasmd is damaged.
pub fn serve(
    listener: Listener,
    node: Node,
    options: Options,
    stop: CancellationToken,
) -> impl Future<Output = io::Result<()>> {
    async move {
        // This takes long enough to delay the first requests of the other servers.
        tokio::task::spawn_blocking(Interface::recorded).await?.map_err(io::Error::other)?;
        let router = Router::new()
            .route(reflection::V1, any(reflection::answer))
            .route(reflection::V1_ALPHA, any(reflection::answer))
            .fallback(answer)
            .with_state((QueryService::new(node), options));
        let Options { streams, connections, read_timeout, .. } = options;
        let limits = Limits { protocol: Protocol::Http2 { streams }, connections, read_timeout };
        connections::serve(listener, router, limits, stop).await;
        Ok(())
    }
}

/// The response to a call that is not admitted.
pub(super) fn permission_denied(message: String) -> Response {
    let kind = HeaderValue::from_static("application/grpc");
    wire::response(&kind, Err(Status { code: tonic::Code::PermissionDenied.into(), message }))
}

async fn answer(State((service, options)): State<(QueryService, Options)>, request: Request) -> Response {
    call(&service, options.message_bytes, request).await
}

async fn call(service: &QueryService, max_bytes: usize, request: Request) -> Response {
    let (head, body) = request.into_parts();
    let call = match wire::Call::read(&head) {
        Ok(call) => call,
        Err(error) => return error.response(),
    };
    let path = head.uri.path();
    let response = ask(service, path, &head.headers, call.compression, body, max_bytes);
    let result = with_timeout(call.timeout, response).await;
    let known = Interface::recorded().is_ok_and(|interface| interface.method(path).is_some());
    service.count("grpc", if known { path } else { UNKNOWN }, result.as_ref().map(|_| ()));
    wire::response(&call.kind, result)
}

/// Awaits `response` until the client's timeout.
async fn with_timeout<T>(
    timeout: Option<Duration>,
    response: impl Future<Output = Result<T, Status>>,
) -> Result<T, Status> {
    let Some(timeout) = timeout else { return response.await };
    let timed_out = || Err(GrpcCode::DeadlineExceeded.error("context deadline exceeded").into());
    if timeout.is_zero() {
        return timed_out();
    }
    tokio::time::timeout(timeout, response).await.unwrap_or_else(|_| timed_out())
}

async fn ask(
    service: &QueryService,
    path: &str,
    headers: &HeaderMap,
    compression: wire::Compression,
    body: Body,
    max_bytes: usize,
) -> Result<Reply, Status> {
    crate::api::service::require_known(path)?;
    let message = wire::message(body, compression, max_bytes).await?;
    // wasmd ignores the height if it is given several times.
    let mut heights = headers.get_all(HEIGHT).into_iter();
    let height = match (heights.next(), heights.next()) {
        (Some(height), None) => Some(String::from_utf8_lossy(height.as_bytes()).into_owned()),
        _ => None,
    };
    service.ask(path, message, height.as_deref()).await
}
