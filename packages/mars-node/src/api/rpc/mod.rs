//! The RPC server, compatible with CometBFT 0.38: JSON-RPC by POST (also in batches), by URI, and over a
//! websocket with subscriptions. Responses and error texts are the same as those of a wasmd 0.61 node. Where
//! this chain has less information (there are no peers and no proofs of state), the fields are empty.

mod broadcast;
mod dev;
mod envelope;
mod methods;
mod params;
mod shape;
pub(crate) mod websocket;

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::AtomicUsize;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use axum::Router;
use axum::body::Body;
use axum::extract::{Extension, Path, Request, State, WebSocketUpgrade};
use axum::http::{HeaderValue, Method, StatusCode, header};
use axum::response::{Html, IntoResponse, Response as HttpResponse};
use axum::routing::{any, get, post as post_to};
use envelope::{Code, Id, Request as Call, Response};
use futures_util::future::join_all;
use methods::{Answer, Failure, METHODS, SUBSCRIPTIONS};
use params::Params;
use tokio::sync::Semaphore;
use tokio_util::sync::CancellationToken;
use tower_http::cors::{AllowHeaders, AllowMethods, Any, CorsLayer};

use crate::api::admission::Listener;
use crate::api::http::body::{self, BodyError};
use crate::api::http::connections::{self, Limits, Permit, Protocol};
use crate::api::http::uri::Target;
use crate::api::offload::offload;
use crate::node::Node;

/// The limits of the server.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Options {
    /// Maximum size of one request in bytes.
    pub body_bytes: usize,
    /// Maximum number of calls per batch.
    pub batch: usize,
    /// Maximum number of open connections. Further ones are rejected.
    pub connections: usize,
    /// Maximum number of websockets with subscriptions.
    pub subscription_clients: usize,
    /// Maximum number of subscriptions per websocket.
    pub subscriptions_per_client: usize,
    /// Timeout for a client that stalls while it sends a request or reads the response.
    pub read_timeout: Duration,
    /// Timeout of `broadcast_tx_commit`.
    pub commit_timeout: Duration,
}

impl Default for Options {
    fn default() -> Self {
        Self {
            body_bytes: 16 * 1024 * 1024,
            // The size of CosmJS's batches. CometBFT's default is 10.
            batch: 20,
            connections: 900,
            subscription_clients: 100,
            subscriptions_per_client: 5,
            read_timeout: Duration::from_secs(10),
            commit_timeout: Duration::from_secs(10),
        }
    }
}

pub(crate) struct RpcServer {
    node: Node,
    options: Options,
    address: SocketAddr,
    /// The number of websockets with subscriptions.
    subscribers: AtomicUsize,
    /// Limits the number of concurrent contract queries and searches.
    workers: Semaphore,
    stop: CancellationToken,
}

impl RpcServer {
    pub(crate) fn new(node: Node, options: Options, address: SocketAddr, stop: CancellationToken) -> Self {
        let workers =
            std::thread::available_parallelism().map_or(4, |threads| threads.get().saturating_mul(4));
        let (subscribers, workers) = (AtomicUsize::new(0), Semaphore::new(workers));
        Self { node, options, address, subscribers, workers, stop }
    }

    /// Runs a long computation without blocking other requests.
    async fn work(&self, work: impl FnOnce() -> Answer + Send + 'static) -> Answer {
        let _permit = self.workers.acquire().await.map_err(|error| Failure::Internal(error.to_string()))?;
        let _counted = self.node.metrics().query();
        tokio::task::spawn_blocking(work).await.map_err(|error| Failure::Internal(error.to_string()))?
    }
}

/// Serves `node` on `listener` until `stop`, then finishes the current requests.
///
/// # Errors
/// The listener has no address.
pub fn serve(
    listener: Listener,
    node: Node,
    options: Options,
    stop: CancellationToken,
) -> impl Future<Output = std::io::Result<()>> {
    async move {
        let Options { connections, read_timeout, .. } = options;
        let limits = Limits { protocol: Protocol::Http1, connections, read_timeout };
        let server = Arc::new(RpcServer::new(node, options, listener.local_addr()?, stop.clone()));
        connections::serve(listener, router(server), limits, stop).await;
        Ok(())
    }
}

pub(crate) fn router(server: Arc<RpcServer>) -> Router {
    let cors = CorsLayer::new()
        .allow_origin(Any)
        .allow_methods(AllowMethods::mirror_request())
        .allow_headers(AllowHeaders::mirror_request());
    Router::new()
        .route("/", any(post))
        .route("/websocket", any(upgrade))
        .route("/dev/dump", get(dev::dump))
        .route("/dev/load", post_to(dev::load))
        .route("/{method}", any(call))
        .fallback(not_found)
        .layer(axum::middleware::map_response(with_time))
        .layer(cors)
        .with_state(server)
}

async fn with_time(mut response: HttpResponse) -> HttpResponse {
    let seconds = SystemTime::now().duration_since(UNIX_EPOCH).map_or(0, |time| time.as_secs());
    response.headers_mut().insert("x-server-time", HeaderValue::from(seconds));
    response
}

fn json(status: StatusCode, body: Vec<u8>) -> HttpResponse {
    let mut response = (status, Body::from(body)).into_response();
    response.headers_mut().insert(header::CONTENT_TYPE, HeaderValue::from_static("application/json"));
    response
}

/// The response for unknown paths. Like Go's server, it redirects to the cleaned path if that differs.
async fn not_found(request: Request) -> HttpResponse {
    let Some(location) = Target::of(request.uri(), request.headers()).redirect() else {
        return (StatusCode::NOT_FOUND, "404 page not found\n").into_response();
    };
    let page = format!("<a href=\"{}\">Temporary Redirect</a>.\n\n", location.replace('"', "&#34;"));
    (StatusCode::TEMPORARY_REDIRECT, [(header::LOCATION, location)], Html(page)).into_response()
}

/// CometBFT's response to a body that cannot be read.
pub(super) fn unreadable(error: &BodyError) -> HttpResponse {
    let text = format!("error reading request body: {error}");
    json(StatusCode::BAD_REQUEST, Response::error(None, Code::InvalidRequest, text).bytes())
}

async fn read(server: &RpcServer, body: Body) -> Result<String, BodyError> {
    let bytes = body::read(body, server.options.body_bytes).await?;
    // Like Go, replace invalid UTF-8.
    Ok(String::from_utf8(bytes.into())
        .unwrap_or_else(|error| String::from_utf8_lossy(error.as_bytes()).into()))
}

/// Whether a request only adds a transaction to the mempool.
fn is_broadcast(request: &Call) -> bool {
    request.params.is_some() && matches!(request.method.as_str(), "broadcast_tx_sync" | "broadcast_tx_async")
}

/// Handles JSON-RPC by POST. Without a body, the response is the list of methods.
async fn post(State(server): State<Arc<RpcServer>>, request: Request) -> HttpResponse {
    let (head, body) = request.into_parts();
    let body = match read(&server, body).await {
        Ok(body) => body,
        Err(error) => return unreadable(&error),
    };
    if body.is_empty() {
        let host = head.headers.get(header::HOST).and_then(|host| host.to_str().ok()).unwrap_or_default();
        return Html(methods::page(host)).into_response();
    }
    offload(body.len(), call_all(&server, &body)).await
}

/// Handles the call or the batch in `body`.
async fn call_all(server: &Arc<RpcServer>, body: &str) -> HttpResponse {
    let requests = match Call::parse_all(body, server.options.batch) {
        Ok(requests) => requests,
        Err(response) => {
            let status =
                if response.is_parse_error() { StatusCode::INTERNAL_SERVER_ERROR } else { StatusCode::OK };
            return json(status, response.bytes());
        }
    };
    let mut responses = Vec::with_capacity(requests.len());
    // The chain processes the transactions of a batch in order. Sending them together saves waiting for each.
    for group in requests.chunk_by(|one, next| is_broadcast(one) && is_broadcast(next)) {
        let answers = join_all(group.iter().map(|request| methods::dispatch(server, request))).await;
        for (request, answer) in group.iter().zip(answers) {
            let id = request.id.clone();
            responses.push(match answer {
                Ok(result) => Response::result(id, result),
                // In CometBFT, this ends the processing of the whole batch.
                Err(Failure::NoParams) => {
                    let response = Failure::NoParams.response(id);
                    return json(StatusCode::INTERNAL_SERVER_ERROR, response.bytes());
                }
                Err(failure) => failure.response(id),
            });
        }
    }
    let body = match responses.as_slice() {
        [] => return StatusCode::OK.into_response(),
        [one] => one.bytes(),
        many => mars_codec::gojson::to_vec(many).unwrap_or_default(),
    };
    json(StatusCode::OK, body)
}

/// Handles a call by URI.
async fn call(
    State(server): State<Arc<RpcServer>>,
    Path(method): Path<String>,
    request: Request,
) -> HttpResponse {
    if SUBSCRIPTIONS.iter().any(|(name, _)| *name == method) {
        return json(StatusCode::NOT_FOUND, Failure::Unknown.response(Id::URI).bytes());
    }
    if !METHODS.iter().any(|(name, _)| *name == method) {
        return not_found(request).await;
    }
    let params = Params::uri(Target::of(request.uri(), request.headers()).query().unwrap_or_default());
    let answer = methods::call(&server, &method, &params).await;
    match methods::counted(&server, &method, answer) {
        Ok(result) => json(StatusCode::OK, Response::result(Id::URI, result).bytes()),
        Err(failure) => json(StatusCode::INTERNAL_SERVER_ERROR, failure.response(Id::URI).bytes()),
    }
}

async fn upgrade(
    State(server): State<Arc<RpcServer>>,
    Extension(permit): Extension<Permit>,
    method: Method,
    upgrade: Result<WebSocketUpgrade, axum::extract::ws::rejection::WebSocketUpgradeRejection>,
) -> HttpResponse {
    if method != Method::GET {
        return (StatusCode::METHOD_NOT_ALLOWED, "Method Not Allowed\n").into_response();
    }
    let Ok(upgrade) = upgrade else {
        return (StatusCode::BAD_REQUEST, "Bad Request\n").into_response();
    };
    let max_bytes = server.options.body_bytes;
    upgrade
        .max_message_size(max_bytes)
        .max_frame_size(max_bytes)
        .on_upgrade(move |socket| websocket::serve(server, socket, permit))
}
