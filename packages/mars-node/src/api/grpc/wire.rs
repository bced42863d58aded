//! gRPC over HTTP/2: one message in each direction, and the status in the trailers. Errors are the same as
//! those of Go's server, on which wasmd is based.

use std::io::Read;
use std::pin::Pin;
use std::task::{Context, Poll};
use std::time::Duration;

use axum::body::{Body, Bytes};
use axum::http::request::Parts;
use axum::http::{HeaderMap, HeaderValue, Method, StatusCode, header};
use axum::response::Response;
use base64::Engine;
use base64::engine::general_purpose::{STANDARD, STANDARD_NO_PAD};
use hyper::body::{Body as _, Frame};
use mars_codec::error::GrpcCode;
use mars_codec::gotext;
use percent_encoding::{AsciiSet, CONTROLS, utf8_percent_encode};

use crate::api::http::body::BodyError;
use crate::api::service::{HEIGHT, Reply, Status};

const KIND: &str = "application/grpc";
/// The length of the prefix of a message: a compression flag and the message's length.
const HEAD: usize = 5;
/// The characters that are escaped in the text of a status.
const ESCAPED: &AsciiSet = &CONTROLS.add(b'%');

/// The compression of a request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Compression {
    None,
    Gzip,
}

/// The headers of a call.
#[derive(Debug)]
pub struct Call {
    /// The content type, which the response has too.
    pub kind: HeaderValue,
    pub compression: Compression,
    /// The client's timeout.
    pub timeout: Option<Duration>,
}

/// An error that is detected before the method is considered.
#[derive(Debug)]
pub struct HeaderError {
    status: StatusCode,
    error: Status,
}

impl HeaderError {
    fn new(status: StatusCode, code: GrpcCode, text: String) -> Self {
        Self { status, error: code.error(text).into() }
    }

    /// The response for this error.
    pub fn response(self) -> Response {
        let mut response = response(&HeaderValue::from_static(KIND), Err(self.error));
        *response.status_mut() = self.status;
        response
    }
}

impl Call {
    /// Reads the headers of a request.
    ///
    /// # Errors
    /// The request is not a gRPC call.
    pub fn read(head: &Parts) -> Result<Self, HeaderError> {
        let kind = head.headers.get(header::CONTENT_TYPE).cloned().unwrap_or(HeaderValue::from_static(""));
        let rest = kind.to_str().ok().and_then(|kind| kind.strip_prefix(KIND));
        if !rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(['+', ';'])) {
            let text =
                format!("invalid gRPC request content-type {:?}", String::from_utf8_lossy(kind.as_bytes()));
            return Err(HeaderError::new(
                StatusCode::UNSUPPORTED_MEDIA_TYPE,
                GrpcCode::InvalidArgument,
                text,
            ));
        }
        let malformed = |text| HeaderError::new(StatusCode::BAD_REQUEST, GrpcCode::Internal, text);
        let binary = |name: &str, value: &HeaderValue| {
            let value = String::from_utf8_lossy(value.as_bytes());
            // Padding is optional.
            let decoded = STANDARD.decode(&*value).is_ok() || STANDARD_NO_PAD.decode(&*value).is_ok();
            if decoded {
                return Ok(());
            }
            let reason = gotext::base64(&value).err().unwrap_or_default();
            Err(malformed(format!("malformed binary metadata {value:?} in header {name:?}: {reason}")))
        };
        for (name, value) in head.headers.iter().filter(|(name, _)| name.as_str().ends_with("-bin")) {
            binary(name.as_str(), value)?;
        }
        let timeout = head
            .headers
            .get("grpc-timeout")
            .map(|text| read_timeout(&String::from_utf8_lossy(text.as_bytes())));
        let timeout =
            timeout.transpose().map_err(|reason| malformed(format!("malformed grpc-timeout: {reason}")))?;
        if head.method != Method::POST {
            let text =
                format!("Received a HEADERS frame with :method \"{}\" which should be POST", head.method);
            return Err(HeaderError::new(StatusCode::METHOD_NOT_ALLOWED, GrpcCode::Internal, text));
        }
        let compression = match head.headers.get("grpc-encoding").map(HeaderValue::as_bytes) {
            None | Some(b"" | b"identity") => Compression::None,
            Some(b"gzip") => Compression::Gzip,
            Some(other) => {
                let other = String::from_utf8_lossy(other);
                let text = format!("grpc: Decompressor is not installed for grpc-encoding {other:?}");
                return Err(HeaderError::new(StatusCode::OK, GrpcCode::Unimplemented, text));
            }
        };
        Ok(Self { kind, compression, timeout })
    }
}

/// Parses a timeout: up to eight digits and a unit.
fn read_timeout(text: &str) -> Result<Duration, String> {
    const DIGITS: usize = 8;
    let size = text.len();
    if size < 2 {
        return Err(format!("transport: timeout string is too short: {text:?}"));
    }
    if size > DIGITS + 1 {
        return Err(format!("transport: timeout string is too long: {text:?}"));
    }
    let (digits, unit) = text.split_at_checked(size - 1).unwrap_or((text, ""));
    let nanos = match unit {
        "H" => 3_600_000_000_000_u64,
        "M" => 60_000_000_000,
        "S" => 1_000_000_000,
        "m" => 1_000_000,
        "u" => 1_000,
        "n" => 1,
        _ => return Err(format!("transport: timeout unit is not recognized: {text:?}")),
    };
    let number: u64 =
        digits.parse().map_err(|_| format!("strconv.ParseUint: parsing {digits:?}: invalid syntax"))?;
    Ok(Duration::from_nanos(number.saturating_mul(nanos)))
}

/// Reads the message in `body`. Anything after it is ignored.
///
/// # Errors
/// The message is incomplete, or larger than `max_bytes`.
pub(crate) async fn message(
    mut body: Body,
    compression: Compression,
    max_bytes: usize,
) -> Result<Vec<u8>, Status> {
    let fail = |code: GrpcCode, text: String| Err(code.error(text).into());
    let mut read = Vec::new();
    let Some(head) = fill(&mut body, &mut read, HEAD).await? else {
        return fail(GrpcCode::Unknown, "EOF".to_owned());
    };
    let (compressed, length) = match head {
        [compressed, length @ ..] => (*compressed, u32::from_be_bytes(length.try_into().unwrap_or_default())),
        [] => (0, 0),
    };
    let length = usize::try_from(length).unwrap_or(usize::MAX);
    if length > max_bytes {
        let text = format!("grpc: received message larger than max ({length} vs. {max_bytes})");
        return fail(GrpcCode::ResourceExhausted, text);
    }
    let Some(message) = fill(&mut body, &mut read, HEAD + length).await? else {
        return fail(GrpcCode::Unknown, "unexpected EOF".to_owned());
    };
    let message = message.get(HEAD..).unwrap_or_default();
    match (compressed, compression) {
        (0, _) => Ok(message.to_vec()),
        (1, Compression::None) => {
            fail(GrpcCode::Internal, "grpc: compressed flag set with identity or empty encoding".to_owned())
        }
        (1, Compression::Gzip) => decompress(message, max_bytes),
        (other, _) => fail(GrpcCode::Internal, format!("grpc: received unexpected payload format {other}")),
    }
}

fn decompress(message: &[u8], max_bytes: usize) -> Result<Vec<u8>, Status> {
    let mut plain = Vec::new();
    let limit = u64::try_from(max_bytes).unwrap_or(u64::MAX).saturating_add(1);
    if flate2::read::GzDecoder::new(message).take(limit).read_to_end(&mut plain).is_err() {
        let text = "grpc: failed to decompress the message: unexpected EOF";
        return Err(GrpcCode::Internal.error(text).into());
    }
    if plain.len() > max_bytes {
        let text = format!("grpc: received message after decompression larger than max {max_bytes}");
        return Err(GrpcCode::ResourceExhausted.error(text).into());
    }
    Ok(plain)
}

/// Returns the first `size` bytes of a body. `read` contains the bytes read so far. `None` if the body is
/// shorter.
async fn fill<'a>(
    body: &mut Body,
    read: &'a mut Vec<u8>,
    size: usize,
) -> Result<Option<&'a [u8]>, BodyError> {
    while read.len() < size {
        let frame = std::future::poll_fn(|context| Pin::new(&mut *body).poll_frame(context)).await;
        let Some(frame) = frame else { break };
        if let Some(data) = frame?.data_ref() {
            read.extend_from_slice(data);
        }
    }
    Ok(read.get(..size))
}

impl From<BodyError> for Status {
    fn from(error: BodyError) -> Self {
        Self::from(match error {
            BodyError::TooLarge => {
                GrpcCode::ResourceExhausted.error("grpc: received message larger than max")
            }
            BodyError::TimedOut => GrpcCode::DeadlineExceeded.error(error.to_string()),
            BodyError::Other(_) => GrpcCode::Unknown.error("unexpected EOF"),
        })
    }
}

/// Creates a response with the given content type.
pub fn response(kind: &HeaderValue, result: Result<Reply, Status>) -> Response {
    let mut headers = HeaderMap::new();
    headers.insert(header::CONTENT_TYPE, kind.clone());
    let answer = match result {
        Ok(Reply { body, height }) => {
            headers.insert(HEIGHT, HeaderValue::from(height));
            let length = u32::try_from(body.len()).unwrap_or(u32::MAX).to_be_bytes();
            let data = [&[0][..], &length, &body].concat();
            ResponseBody { data: Some(data.into()), trailers: Some(status_headers(0, "")) }
        }
        // Without a message, the status is sent in the headers.
        Err(Status { code, message }) => {
            headers.extend(status_headers(code, &message));
            ResponseBody { data: None, trailers: None }
        }
    };
    let mut response = Response::new(Body::new(answer));
    *response.headers_mut() = headers;
    response
}

fn status_headers(code: i32, message: &str) -> HeaderMap {
    let message = utf8_percent_encode(message, ESCAPED).to_string();
    let mut headers = HeaderMap::new();
    headers.insert("grpc-status", HeaderValue::from(code));
    headers.insert("grpc-message", HeaderValue::from_str(&message).unwrap_or(HeaderValue::from_static("")));
    headers
}

/// A message, followed by the trailers.
struct ResponseBody {
    data: Option<Bytes>,
    trailers: Option<HeaderMap>,
}

impl hyper::body::Body for ResponseBody {
    type Data = Bytes;
    type Error = std::convert::Infallible;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        _: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, Self::Error>>> {
        let data = self.data.take().map(Frame::data);
        let frame = data.or_else(|| self.trailers.take().map(Frame::trailers));
        Poll::Ready(frame.map(Ok))
    }

    fn is_end_stream(&self) -> bool {
        self.data.is_none() && self.trailers.is_none()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn timeouts_are_parsed() {
        assert_eq!(read_timeout("5S"), Ok(Duration::from_secs(5)));
        assert_eq!(read_timeout("20m"), Ok(Duration::from_millis(20)));
        assert_eq!(read_timeout("99999999H"), Ok(Duration::from_nanos(u64::MAX)));
        for (text, reason) in [
            ("S", "transport: timeout string is too short: \"S\""),
            ("123456789S", "transport: timeout string is too long: \"123456789S\""),
            ("5x", "transport: timeout unit is not recognized: \"5x\""),
            ("-5S", "strconv.ParseUint: parsing \"-5\": invalid syntax"),
        ] {
            assert_eq!(read_timeout(text), Err(reason.to_owned()), "{text}");
        }
    }
}
