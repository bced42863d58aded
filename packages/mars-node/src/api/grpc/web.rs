//! gRPC-Web, which browsers use over HTTP/1: the trailers are at the end of the body, and the whole body may
//! be encoded in base64.

use std::pin::Pin;

use axum::body::Body;
use axum::extract::Request;
use axum::http::{HeaderValue, Method, header};
use axum::response::Response;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use hyper::body::{Body as _, Frame};
use mars_codec::error::GrpcCode;

use super::wire;
use crate::api::http::body;
use crate::api::offload::offload;
use crate::api::service::QueryService;

const KIND: &str = "application/grpc-web";
/// The first byte of the frame with the trailers.
const TRAILERS: u8 = 0x80;
/// The number of base64 characters for three bytes.
const GROUP: usize = 4;

fn kind(request: &Request) -> Option<&str> {
    request.headers().get(header::CONTENT_TYPE)?.to_str().ok().filter(|kind| kind.starts_with(KIND))
}

/// Whether `request` is a gRPC-Web call.
pub fn is_call(request: &Request) -> bool {
    request.method() == Method::POST && kind(request).is_some()
}

/// Handles a call whose message has at most `max_bytes`.
pub(crate) async fn answer(service: &QueryService, max_bytes: usize, request: Request) -> Response {
    let kind = kind(&request).unwrap_or(KIND).to_owned();
    let is_text = kind.starts_with("application/grpc-web-text");
    let (mut head, body) = request.into_parts();
    let response_kind = HeaderValue::from_str(&kind).unwrap_or(HeaderValue::from_static(KIND));
    // Base64 is a third longer, and there are five bytes before the message.
    let error = |code: GrpcCode, text: &str| wire::response(&response_kind, Err(code.error(text).into()));
    let body = match body::read(body, max_bytes.saturating_mul(2).saturating_add(8)).await {
        Ok(body) => body,
        Err(error) => return wire::response(&response_kind, Err(error.into())),
    };
    let body = if is_text { offload(body.len(), async { decode(&body) }).await } else { Some(body.to_vec()) };
    let Some(body) = body else { return error(GrpcCode::Internal, "malformed base64 in the request") };
    head.headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("application/grpc+proto"));
    let answer = super::call(service, max_bytes, Request::from_parts(head, Body::from(body))).await;
    let (mut head, body) = answer.into_parts();
    head.headers.insert(header::CONTENT_TYPE, response_kind);
    let body = with_trailers(body).await;
    let body = if is_text { STANDARD.encode(body).into_bytes() } else { body };
    Response::from_parts(head, Body::from(body))
}

/// Decodes base64 that may consist of several parts, each with its own padding.
fn decode(text: &[u8]) -> Option<Vec<u8>> {
    let mut bytes = Vec::with_capacity(text.len());
    for group in text.chunks(GROUP) {
        STANDARD.decode_vec(group, &mut bytes).ok()?;
    }
    Some(bytes)
}

async fn with_trailers(mut body: Body) -> Vec<u8> {
    let mut bytes = Vec::new();
    while let Some(Ok(frame)) = std::future::poll_fn(|context| Pin::new(&mut body).poll_frame(context)).await
    {
        match frame.into_data().map_err(Frame::into_trailers) {
            Ok(data) => bytes.extend_from_slice(&data),
            Err(Ok(trailers)) => {
                let mut lines = Vec::new();
                for (name, value) in &trailers {
                    lines.extend([name.as_str().as_bytes(), b": ", value.as_bytes(), b"\r\n"].concat());
                }
                bytes.push(TRAILERS);
                bytes.extend(u32::try_from(lines.len()).unwrap_or(u32::MAX).to_be_bytes());
                bytes.extend(lines);
            }
            Err(Err(_)) => {}
        }
    }
    bytes
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn base64_may_have_several_parts() {
        assert_eq!(decode(b"AAAAAAA=CgE="), Some(vec![0, 0, 0, 0, 0, 10, 1]));
        assert_eq!(decode(b""), Some(Vec::new()));
        assert_eq!(decode(b"AAAA*"), None);
    }
}
