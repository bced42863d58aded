//! Timeouts for clients that stop sending a request or reading a response.

use std::io::{self, IoSlice};
use std::pin::Pin;
use std::task::{Context, Poll, ready};
use std::time::Duration;

use axum::BoxError;
use axum::body::{Body, Bytes};
use hyper::body::{Frame, Incoming, SizeHint};
use tokio::io::AsyncWrite;
use tokio::net::tcp::OwnedWriteHalf;
use tokio::sync::oneshot;
use tokio::time::{Instant, Sleep};
use tokio_util::sync::CancellationToken;

/// The time that `bytes` may take beyond the timeout: a second for each megabyte.
fn transfer_time(bytes: usize) -> Duration {
    Duration::from_micros(u64::try_from(bytes).unwrap_or(u64::MAX))
}

/// The time that a client may still keep the server waiting. Transferred bytes refill it, up to the timeout. So
/// large transfers can finish, but a trickle of bytes does not keep a request alive.
struct WaitBudget {
    timeout: Duration,
    left: Duration,
    waiting: Option<Pin<Box<Sleep>>>,
}

impl WaitBudget {
    fn new(timeout: Duration) -> Self {
        Self { timeout, left: timeout, waiting: None }
    }

    /// Waits for the client until the budget is used up.
    fn poll_expired(&mut self, cx: &mut Context<'_>) -> Poll<io::Error> {
        let waiting = self.waiting.get_or_insert_with(|| Box::pin(tokio::time::sleep(self.left)));
        waiting.as_mut().poll(cx).map(|()| io::ErrorKind::TimedOut.into())
    }

    fn transferred(&mut self, bytes: usize) {
        if let Some(waiting) = self.waiting.take() {
            self.left = waiting.deadline().saturating_duration_since(Instant::now());
        }
        self.left = self.left.saturating_add(transfer_time(bytes)).min(self.timeout);
    }
}

/// A request body that fails if the client stalls.
pub struct RequestBody {
    body: Incoming,
    budget: WaitBudget,
}

impl RequestBody {
    pub fn new(body: Incoming, timeout: Duration) -> Self {
        Self { body, budget: WaitBudget::new(timeout) }
    }
}

impl hyper::body::Body for RequestBody {
    type Data = Bytes;
    type Error = BoxError;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, BoxError>>> {
        let Poll::Ready(frame) = Pin::new(&mut self.body).poll_frame(cx) else {
            return self.budget.poll_expired(cx).map(|error| Some(Err(error.into())));
        };
        if let Some(Ok(frame)) = &frame {
            self.budget.transferred(frame.data_ref().map_or(0, Bytes::len));
        }
        Poll::Ready(frame.map(|frame| frame.map_err(Into::into)))
    }

    fn is_end_stream(&self) -> bool {
        self.body.is_end_stream()
    }

    fn size_hint(&self) -> SizeHint {
        self.body.size_hint()
    }
}

/// The sending half of a socket, which fails if the client does not read.
pub struct Writer {
    socket: OwnedWriteHalf,
    budget: WaitBudget,
}

impl Writer {
    pub fn new(socket: OwnedWriteHalf, timeout: Duration) -> Self {
        Self { socket, budget: WaitBudget::new(timeout) }
    }
}

impl AsyncWrite for Writer {
    fn poll_write(self: Pin<&mut Self>, cx: &mut Context<'_>, buf: &[u8]) -> Poll<io::Result<usize>> {
        self.poll_write_vectored(cx, &[IoSlice::new(buf)])
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bufs: &[IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        if let Poll::Ready(written) = Pin::new(&mut self.socket).poll_write_vectored(cx, bufs) {
            return Poll::Ready(written.inspect(|bytes| self.budget.transferred(*bytes)));
        }
        let error = ready!(self.budget.poll_expired(cx));
        // Otherwise the kernel would keep what is unsent after the socket is closed.
        self.socket.as_ref().set_zero_linger()?;
        Poll::Ready(Err(error))
    }

    fn is_write_vectored(&self) -> bool {
        self.socket.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.socket).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.socket).poll_shutdown(cx)
    }
}

/// A response body for HTTP/2, where flow control lets a client hold back data while its socket stays writable.
pub struct ResponseBody {
    pub body: Body,
    pub timeout: Duration,
    /// Cancelled if data is not sent in time.
    pub stalled: CancellationToken,
}

/// Data that closes a channel when hyper frees it, which is the only sign that it has been sent.
struct Unsent {
    data: Bytes,
    _sender: oneshot::Sender<()>,
}

impl AsRef<[u8]> for Unsent {
    fn as_ref(&self) -> &[u8] {
        &self.data
    }
}

impl ResponseBody {
    fn watch(&self, data: Bytes) -> Bytes {
        let (sender, sent) = oneshot::channel();
        let (timeout, stalled) =
            (self.timeout.saturating_add(transfer_time(data.len())), self.stalled.clone());
        tokio::spawn(async move {
            if tokio::time::timeout(timeout, sent).await.is_err() {
                stalled.cancel();
            }
        });
        Bytes::from_owner(Unsent { data, _sender: sender })
    }
}

impl hyper::body::Body for ResponseBody {
    type Data = Bytes;
    type Error = axum::Error;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, axum::Error>>> {
        Pin::new(&mut self.body).poll_frame(cx).map_ok(|frame| frame.map_data(|data| self.watch(data)))
    }

    fn is_end_stream(&self) -> bool {
        self.body.is_end_stream()
    }

    fn size_hint(&self) -> SizeHint {
        self.body.size_hint()
    }
}
