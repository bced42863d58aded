//! Rewrites request lines that Go's server accepts but hyper does not:
//!
//! - Quotes and angle brackets are escaped. CometBFT's documentation contains unescaped URLs
//!   (`curl 'HOST/tx_search?query="tx.height>5"'`).
//! - The end of a long target moves to a header, because hyper's URIs are limited to 64 KiB.
//!
//! Validating requests is left to hyper, which closes the connection after a malformed one.

use std::io::{self, Cursor};
use std::pin::Pin;
use std::task::{Context, Poll, ready};

use axum::http::{HeaderMap, Uri};
use tokio::io::{AsyncRead, ReadBuf};

/// Maximum size of a request line with its headers, as in Go.
pub const MAX_HEAD_BYTES: usize = 1024 * 1024 + 4096;
/// How much of a long target stays in the request line.
const KEPT_BYTES: usize = 60_000;
/// The header with the rest of it.
const OVERFLOW: &str = "x-target-overflow";

/// The end of a request's target that did not fit into `uri`.
pub fn overflow<'a>(uri: &Uri, headers: &'a HeaderMap) -> &'a [u8] {
    // With any other length, the header is the client's own.
    match headers.get(OVERFLOW) {
        Some(rest) if uri.to_string().len() == KEPT_BYTES => rest.as_bytes(),
        _ => &[],
    }
}

fn rewrite(line: &[u8], out: &mut Vec<u8>) {
    let mut escaped = Vec::with_capacity(line.len());
    for byte in line {
        match byte {
            b'"' => escaped.extend(b"%22"),
            b'<' => escaped.extend(b"%3C"),
            b'>' => escaped.extend(b"%3E"),
            byte => escaped.push(*byte),
        }
    }
    let mut parts = escaped.splitn(3, |byte| *byte == b' ');
    if let (Some(method), Some(target), Some(version)) = (parts.next(), parts.next(), parts.next())
        && let Some((kept, rest)) = target.split_at_checked(KEPT_BYTES)
    {
        out.extend([method, b" ", kept, b" ", version, OVERFLOW.as_bytes(), b": ", rest, b"\r\n"].concat());
    } else {
        out.extend(escaped);
    }
}

/// What follows the headers of a request. If they name several, the last variant wins.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Payload {
    Length(usize),
    Chunks,
    Websocket,
}

impl Payload {
    const NONE: Self = Self::Length(0);

    fn of_header(line: &[u8]) -> Option<Self> {
        let (name, value) = str::from_utf8(line).ok()?.split_once(':')?;
        match name.to_ascii_lowercase().as_str() {
            "content-length" => value.trim().parse().ok().map(Self::Length),
            "transfer-encoding" => Some(Self::Chunks),
            "upgrade" if value.trim().eq_ignore_ascii_case("websocket") => Some(Self::Websocket),
            _ => None,
        }
    }
}

/// The kind of a line.
#[derive(Clone, Copy)]
enum Line {
    Request,
    Header(Payload),
    ChunkSize,
    Trailer,
}

/// A number of bytes that includes the rest of the connection.
const ALL: usize = usize::MAX;

impl Line {
    /// How many bytes of data follow a line with this `text`, and the kind of the line after them.
    fn next(self, text: &[u8]) -> (usize, Self) {
        match (self, text.trim_ascii_end()) {
            (Self::Request | Self::Trailer, []) => (0, Self::Request),
            (Self::Request, _) => (0, Self::Header(Payload::NONE)),
            (Self::Header(Payload::Length(bytes)), []) => (bytes, Self::Request),
            (Self::Header(Payload::Chunks), []) => (0, Self::ChunkSize),
            (Self::Header(Payload::Websocket), []) => (ALL, self),
            (Self::Header(payload), text) => {
                (0, Self::Header(payload.max(Payload::of_header(text).unwrap_or(Payload::NONE))))
            }
            (Self::ChunkSize, text) => match chunk_size(text) {
                Some(0) => (0, Self::Trailer),
                Some(bytes) => (bytes.saturating_add("\r\n".len()), self),
                None => (ALL, self),
            },
            (Self::Trailer, _) => (0, self),
        }
    }
}

fn chunk_size(line: &[u8]) -> Option<usize> {
    let digits = line.split(|byte| !byte.is_ascii_hexdigit()).next()?;
    usize::from_str_radix(str::from_utf8(digits).ok()?, 16).ok()
}

/// A reader that rewrites the request lines of a connection, and passes everything else on unchanged.
pub struct Rewriter<R> {
    from: R,
    /// The number of bytes before the next line.
    data: usize,
    kind: Line,
    /// The start of that line.
    line: Vec<u8>,
    output: Cursor<Vec<u8>>,
}

impl<R> Rewriter<R> {
    pub fn new(from: R) -> Self {
        Self { from, data: 0, kind: Line::Request, line: Vec::new(), output: Cursor::default() }
    }

    fn convert(&mut self, mut input: &[u8]) -> Vec<u8> {
        let mut out = Vec::with_capacity(input.len());
        while !input.is_empty() {
            let (data, rest) = input.split_at(self.data.min(input.len()));
            out.extend_from_slice(data);
            self.data -= data.len();
            let end = rest.iter().position(|byte| *byte == b'\n');
            let (line, rest) = rest.split_at(end.map_or(rest.len(), |end| end + 1));
            self.line.extend_from_slice(line);
            input = rest;
            if self.line.len() > MAX_HEAD_BYTES {
                // For hyper to refuse.
                out.append(&mut self.line);
                self.data = ALL;
            } else if end.is_some() {
                let line = std::mem::take(&mut self.line);
                match self.kind {
                    Line::Request => rewrite(&line, &mut out),
                    _ => out.extend_from_slice(&line),
                }
                (self.data, self.kind) = self.kind.next(&line);
            }
        }
        out
    }
}

impl<R: AsyncRead + Unpin> AsyncRead for Rewriter<R> {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buf: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let start = buf.filled().len();
        loop {
            ready!(Pin::new(&mut self.output).poll_read(cx, buf))?;
            if buf.filled().len() > start {
                return Poll::Ready(Ok(()));
            }
            ready!(Pin::new(&mut self.from).poll_read(cx, buf))?;
            let input = buf.filled().get(start..).unwrap_or_default();
            // Nothing but data, or the end of the connection.
            if let Some(left) = self.data.checked_sub(input.len()) {
                self.data = left;
                return Poll::Ready(Ok(()));
            }
            self.output = Cursor::new(self.convert(input));
            buf.set_filled(start);
        }
    }
}

#[cfg(test)]
mod tests {
    use tokio::io::AsyncReadExt;

    use super::*;

    #[tokio::test]
    async fn only_request_lines_are_escaped() {
        let connection = |target: &str| {
            [
                "A: \"<>\"\r\n\r\n",
                "Content-Length: 5\r\n\r\n\"\n\n<>\r\n",
                "Transfer-Encoding: chunked\r\nContent-Length: 1\r\n\r\nA;b=\"\"\r\n\n0\r\n\r\n<><>\r\n0\r\nC: <\r\n\r\n",
                "Upgrade: h2c\n\n",
                "upgrade: WebSocket\r\n\r\n\"<>\"\n\n<",
            ]
            .map(|rest| format!("POST {target} HTTP/1.1\r\n{rest}"))
            .concat()
        };
        let input = connection("/a?q=\"x>1<2\"");
        for size in 1..=input.len() {
            let mut rewriter = Rewriter::new(input.as_bytes());
            let (mut read, mut buffer) = (Vec::new(), vec![0; size]);
            while let count @ 1.. = rewriter.read(&mut buffer).await.unwrap() {
                read.extend(&buffer[..count]);
            }
            assert_eq!(String::from_utf8_lossy(&read), connection("/a?q=%22x%3E1%3C2%22"), "{size}");
        }
    }

    #[test]
    fn a_client_cannot_extend_its_target_with_the_header() {
        let mut headers = HeaderMap::new();
        headers.insert(OVERFLOW, "/b".parse().unwrap());
        assert!(overflow(&Uri::from_static("/a"), &headers).is_empty());
    }
}
