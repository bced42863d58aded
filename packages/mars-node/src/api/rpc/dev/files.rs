//! Dumps of chains as raw HTTP bodies, for chains of any size.

use std::sync::Arc;

use axum::body::Body;
use axum::extract::State;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response as HttpResponse};
use serde_json::json;

use crate::api::http::body;
use crate::api::rpc::RpcServer;
use crate::api::rpc::envelope::{Id, Response, raw};
use crate::api::rpc::methods::Failure;
use crate::node::dev::Controls;

/// Maximum size in bytes of a dump in a request body.
const MAX_DUMP_BYTES: usize = 1 << 30;

fn error_response(failure: Failure) -> HttpResponse {
    let status = match failure {
        Failure::Closed(_) => StatusCode::NOT_FOUND,
        _ => StatusCode::BAD_REQUEST,
    };
    crate::api::rpc::json(status, failure.response(Id::URI).bytes())
}

/// `GET /dev/dump`: the same as `dev_dump`.
pub async fn dump(State(server): State<Arc<RpcServer>>) -> HttpResponse {
    if let Err(closed) = server.node.require_controls() {
        return error_response(Failure::Closed(closed));
    }
    match Controls::new(server.node.clone()).dump().await {
        Ok(bytes) => (StatusCode::OK, bytes).into_response(),
        Err(error) => error_response(error.into()),
    }
}

/// `POST /dev/load`: the same as `dev_load`.
pub async fn load(State(server): State<Arc<RpcServer>>, body: Body) -> HttpResponse {
    if let Err(closed) = server.node.require_controls() {
        return error_response(Failure::Closed(closed));
    }
    let bytes = match body::read(body, MAX_DUMP_BYTES).await {
        Ok(bytes) => bytes,
        Err(error) => return error_response(Failure::Params("http", error.to_string())),
    };
    match Controls::new(server.node.clone()).load(bytes.into()).await {
        Ok(()) => match raw(&json!({})) {
            Ok(result) => crate::api::rpc::json(StatusCode::OK, Response::result(Id::URI, result).bytes()),
            Err(text) => error_response(text.into()),
        },
        Err(error) => error_response(error.into()),
    }
}
