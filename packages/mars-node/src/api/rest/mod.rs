//! The REST server, with the paths and the JSON format of wasmd's gateway.
//!
//! Requests are converted to protobuf and responses to JSON with the descriptors of wasmd's methods, so there
//! is no code for individual methods. Like wasmd, this server also supports gRPC-Web.

mod request;
mod routes;

use std::io;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::body::{Body, Bytes};
use axum::extract::{Request, State};
use axum::http::request::Parts;
use axum::http::{HeaderName, HeaderValue, Method, StatusCode, header};
use axum::response::{IntoResponse, Response};
use mars_codec::error::GrpcCode;
use mars_codec::interface::Interface;
use mars_codec::json::Codec;
use routes::{Found, Routes};
use tokio_util::sync::CancellationToken;
use tower_http::cors::{AllowHeaders, Any, CorsLayer};

use crate::api::admission::Listener;
use crate::api::grpc::web;
use crate::api::http::body;
use crate::api::http::connections::{self, Limits, Protocol};
use crate::api::http::uri::Target;
use crate::api::offload::offload;
use crate::api::rpc;
use crate::api::service::{HEIGHT, QueryService, Reply, Status};
use crate::node::Node;
use crate::node::metrics::UNKNOWN;

/// The header in which the gateway returns the height from the gRPC metadata.
const GATEWAY_HEIGHT: &str = "grpc-metadata-x-cosmos-block-height";

/// The limits of the server.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Options {
    /// Maximum size of a request body in bytes.
    pub body_bytes: usize,
    /// Maximum number of open connections. Further ones are rejected.
    pub connections: usize,
    /// Timeout for a client that stalls while it sends a request or reads the response.
    pub read_timeout: Duration,
}

impl Default for Options {
    fn default() -> Self {
        Self { body_bytes: 16 * 1024 * 1024, connections: 1_000, read_timeout: Duration::from_secs(10) }
    }
}

struct Gateway {
    service: QueryService,
    routes: Routes,
    codec: Codec,
    options: Options,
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
        let router = tokio::task::spawn_blocking(move || router(node, options)).await??;
        let Options { connections, read_timeout, .. } = options;
        let limits = Limits { protocol: Protocol::Http1, connections, read_timeout };
        connections::serve(listener, router, limits, stop).await;
        Ok(())
    }
}

pub(crate) fn router(node: Node, options: Options) -> io::Result<Router> {
    let interface = Interface::recorded().map_err(io::Error::other)?;
    let gateway = Gateway {
        service: QueryService::new(node),
        routes: Routes::of(interface),
        codec: Codec::new(interface.pool().clone()),
        options,
    };
    let exposed = [GATEWAY_HEIGHT, HEIGHT, "grpc-status", "grpc-message"];
    let cors = CorsLayer::new()
        .allow_origin(Any)
        .allow_methods([Method::GET, Method::HEAD, Method::POST, Method::OPTIONS])
        .allow_headers(AllowHeaders::mirror_request())
        .expose_headers(exposed.map(HeaderName::from_static));
    Ok(Router::new().fallback(answer).with_state(Arc::new(gateway)).layer(cors))
}

async fn answer(State(gateway): State<Arc<Gateway>>, request: Request) -> Response {
    if web::is_call(&request) {
        return web::answer(&gateway.service, gateway.options.body_bytes, request).await;
    }
    let (head, body) = request.into_parts();
    let target = Target::of(&head.uri, &head.headers);
    if let Some(location) = target.redirect() {
        return (StatusCode::MOVED_PERMANENTLY, [(header::LOCATION, location)]).into_response();
    }
    let found = gateway.routes.find(&head.method, &target.path());
    let method = found.as_ref().map_or(UNKNOWN, |found| &found.route.method).to_owned();
    let body = match found.as_ref().filter(|found| found.route.takes_body) {
        Some(_) => body::read(body, gateway.options.body_bytes).await,
        None => Ok(Bytes::new()),
    };
    let body = match body {
        Ok(body) => body,
        // In wasmd, CometBFT's server reads the body, and it has its own error format.
        Err(error) => return rpc::unreadable(&error),
    };
    let query = target.query().unwrap_or_default();
    let answer = match found {
        Some(found) => offload(query.len() + body.len(), gateway.ask(found, &head, query, &body)).await,
        None => Err(GrpcCode::Unimplemented.error("Not Implemented").into()),
    };
    gateway.service.count("rest", &method, answer.as_ref().map(|_| ()));
    match answer {
        Ok((json, height)) => {
            let mut response = respond(StatusCode::OK, json);
            let height = HeaderValue::from(height);
            response.headers_mut().insert(GATEWAY_HEIGHT, height.clone());
            response.headers_mut().insert(HEIGHT, height);
            response
        }
        Err(Status { code, message }) => {
            let body = serde_json::json!({ "code": code, "message": message, "details": [] });
            respond(http_status(code), body.to_string())
        }
    }
}

fn respond(status: StatusCode, json: String) -> Response {
    let mut response = Response::new(Body::from(json));
    *response.status_mut() = status;
    response.headers_mut().insert(header::CONTENT_TYPE, HeaderValue::from_static("application/json"));
    response
}

/// The gateway's HTTP status for a gRPC status.
fn http_status(code: i32) -> StatusCode {
    match code {
        0 => StatusCode::OK,
        1 => StatusCode::REQUEST_TIMEOUT,
        3 | 9 | 11 => StatusCode::BAD_REQUEST,
        4 => StatusCode::GATEWAY_TIMEOUT,
        5 => StatusCode::NOT_FOUND,
        6 | 10 => StatusCode::CONFLICT,
        7 => StatusCode::FORBIDDEN,
        8 => StatusCode::TOO_MANY_REQUESTS,
        12 => StatusCode::NOT_IMPLEMENTED,
        14 => StatusCode::SERVICE_UNAVAILABLE,
        16 => StatusCode::UNAUTHORIZED,
        _ => StatusCode::INTERNAL_SERVER_ERROR,
    }
}

fn invalid(text: impl Into<String>) -> Status {
    GrpcCode::InvalidArgument.error(text).into()
}

impl Gateway {
    async fn ask(
        &self,
        found: Found<'_>,
        head: &Parts,
        query: &str,
        body: &[u8],
    ) -> Result<(String, u64), Status> {
        let Found { route, fields } = found;
        let mut message = if route.takes_body {
            self.codec.read(&route.input, body).map_err(invalid)?
        } else {
            request::from_query(&route.input, query, &fields).map_err(invalid)?
        };
        request::set_path_fields(&mut message, &fields).map_err(invalid)?;
        let height = head.headers.get(HEIGHT).map(|height| String::from_utf8_lossy(height.as_bytes()));
        let encoded = prost::Message::encode_to_vec(&message);
        let Reply { body, height } = self.service.ask(&route.method, encoded, height.as_deref()).await?;
        let json = self.codec.write(&route.output, &body).map_err(|error| GrpcCode::Internal.error(error))?;
        Ok((json, height))
    }
}
