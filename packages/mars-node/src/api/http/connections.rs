//! Accepts connections with limits that `axum::serve` does not have: the number of connections, and the time
//! for which a client may stall. Clients above the limit receive an error.

use std::convert::Infallible;
use std::future::Future;
use std::io::{self, Cursor};
use std::pin::{Pin, pin};
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::response::Response;
use futures_util::TryFutureExt;
use hyper::body::Incoming;
use hyper::server::conn::{http1, http2};
use hyper::service::{Service, service_fn};
use hyper_util::rt::{TokioExecutor, TokioIo, TokioTimer};
use hyper_util::service::TowerToHyperService;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

use super::gate::Gate;
use super::open_files;
use super::request_line::{MAX_HEAD_BYTES, Rewriter};
use super::timeout::{RequestBody, ResponseBody, Writer};
use crate::api::admission::Listener;

/// How long current requests may take when the server stops.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(5);
/// Maximum number of concurrent connections that are rejected with an error. Others are closed immediately.
const MAX_REJECTIONS: usize = 64;
/// Timeout for rejecting a connection.
const REJECTION_TIMEOUT: Duration = Duration::from_secs(1);
/// The first bytes that an HTTP/2 client sends.
const PREFACE: &[u8; 24] = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
/// After this time without data, HTTP/2 clients are sent a ping.
const KEEPALIVE: Duration = Duration::from_secs(30);

/// Counts a connection towards the limit until the last clone is dropped. Every request has a clone, because
/// it may become a websocket.
pub type Permit = Arc<OwnedSemaphorePermit>;

/// The protocol of a server.
#[derive(Debug, Clone, Copy)]
pub enum Protocol {
    Http1,
    /// With a maximum number of concurrent requests per connection. Further ones wait.
    Http2 {
        streams: u32,
    },
}

/// The limits of a server.
#[derive(Debug, Clone, Copy)]
pub struct Limits {
    pub protocol: Protocol,
    /// Maximum number of open connections.
    pub connections: usize,
    /// Timeout for the headers of a request, for its body, and for the client to read the response.
    pub read_timeout: Duration,
}

/// Serves `router` on `listener` until `stop`.
pub(crate) async fn serve(listener: Listener, router: Router, mut limits: Limits, stop: CancellationToken) {
    let (listener, gate) = (listener.socket, Arc::new(Gate::new(listener.check)));
    let sockets = open_files::claim_share();
    let rejections = (sockets / 8).clamp(1, MAX_REJECTIONS);
    let connections = sockets.saturating_sub(rejections).max(1);
    if connections < limits.connections {
        let port = listener.local_addr().map(|address| address.port()).ok();
        tracing::warn!(port, connections, "accepting fewer connections because of the limit of open files");
        limits.connections = connections;
    }
    let permits = Arc::new(Semaphore::new(limits.connections));
    let rejections = Arc::new(Semaphore::new(rejections));
    let tasks = TaskTracker::new();
    loop {
        let accepted = tokio::select! {
            () = stop.cancelled() => break,
            accepted = listener.accept() => accepted,
        };
        let Ok((stream, _)) = accepted else {
            // Probably out of file descriptors. Wait until some are free.
            tokio::time::sleep(Duration::from_millis(50)).await;
            continue;
        };
        // Responses are small and should be sent immediately. If this fails, the connection still works.
        let _ = stream.set_nodelay(true);
        let Ok(permit) = permits.clone().try_acquire_owned() else {
            if let Ok(rejection) = rejections.clone().try_acquire_owned() {
                tasks.spawn(async move {
                    // It does not matter whether the client receives the error.
                    let _ = tokio::time::timeout(REJECTION_TIMEOUT, reject(stream, limits)).await;
                    drop(rejection);
                });
            }
            continue;
        };
        let (router, permit) = (TowerToHyperService::new(router.clone()), Arc::new(permit));
        let connection = Connection {
            stream,
            gate: gate.clone(),
            router,
            permit,
            read_timeout: limits.read_timeout,
            stop: stop.clone(),
        };
        match limits.protocol {
            Protocol::Http1 => connection.spawn_http1(&tasks),
            Protocol::Http2 { streams } => drop(tasks.spawn(connection.serve_http2(streams))),
        }
    }
    drop(listener);
    tasks.close();
    tasks.wait().await;
}

/// An accepted connection. Its errors are ignored, because only the client is affected.
struct Connection {
    stream: TcpStream,
    gate: Arc<Gate>,
    router: TowerToHyperService<Router>,
    permit: Permit,
    read_timeout: Duration,
    stop: CancellationToken,
}

impl Connection {
    /// Not `async`, because such a function is compiled into the crate that runs it, and `marsd` is not optimised.
    fn spawn_http1(self, tasks: &TaskTracker) {
        let Self { stream, gate, router, permit, read_timeout, stop } = self;
        let answer = service_fn(move |request| answer(&gate, &router, permit.clone(), read_timeout, request));
        let (read, write) = stream.into_split();
        let stream = tokio::io::join(Rewriter::new(read), Writer::new(write, read_timeout));
        let connection = http1::Builder::new()
            .timer(TokioTimer::new())
            .header_read_timeout(read_timeout)
            .max_buf_size(MAX_HEAD_BYTES)
            .serve_connection(TokioIo::new(stream), answer)
            .with_upgrades();
        tasks.spawn(run_until(stop, connection, |connection| connection.graceful_shutdown()));
    }

    async fn serve_http2(self, streams: u32) {
        let Self { stream, gate, router, permit, read_timeout, stop } = self;
        let stalled = CancellationToken::new();
        let answer = service_fn({
            let stalled = stalled.clone();
            move |request| {
                let stalled = stalled.clone();
                answer(&gate, &router, permit.clone(), read_timeout, request).map_ok(move |response| {
                    response.map(|body| ResponseBody { body, timeout: read_timeout, stalled })
                })
            }
        });
        // HTTP/2 itself has no timeout for the preface.
        let started = tokio::select! {
            started = tokio::time::timeout(read_timeout, preface(stream, read_timeout)) => started,
            () = stop.cancelled() => return,
        };
        let Ok(Ok(stream)) = started else { return };
        let connection = http2::Builder::new(TokioExecutor::new())
            .timer(TokioTimer::new())
            .keep_alive_interval(KEEPALIVE)
            .max_concurrent_streams(streams)
            .serve_connection(TokioIo::new(stream), answer);
        let serving = run_until(stop, connection, |connection| connection.graceful_shutdown());
        stalled.run_until_cancelled(serving).await;
    }
}

/// Runs `connection` until it closes. After `stop`, it is shut down and may finish its current requests.
async fn run_until<C: Future>(stop: CancellationToken, connection: C, shut_down: fn(Pin<&mut C>)) {
    let mut connection = pin!(connection);
    if stop.run_until_cancelled(connection.as_mut()).await.is_none() {
        shut_down(connection.as_mut());
        let _ = tokio::time::timeout(SHUTDOWN_TIMEOUT, connection).await;
    }
}

fn answer(
    gate: &Gate,
    router: &TowerToHyperService<Router>,
    permit: Permit,
    timeout: Duration,
    mut request: hyper::Request<Incoming>,
) -> impl Future<Output = Result<Response, Infallible>> + use<> {
    request.extensions_mut().insert(permit);
    let request = request.map(|body| RequestBody::new(body, timeout));
    let result = match gate.refusal(&request) {
        None => Ok(router.call(request)),
        Some(refusal) => Err(refusal),
    };
    async {
        match result {
            Ok(answer) => answer.await,
            Err(refusal) => Ok(refusal),
        }
    }
}

/// Waits for the HTTP/2 preface. Returns a stream that includes it.
async fn preface(
    mut stream: TcpStream,
    write_timeout: Duration,
) -> io::Result<impl tokio::io::AsyncRead + tokio::io::AsyncWrite + Unpin> {
    let mut started = [0; PREFACE.len()];
    stream.read_exact(&mut started).await?;
    let (read, write) = stream.into_split();
    Ok(tokio::io::join(Cursor::new(started).chain(read), Writer::new(write, write_timeout)))
}

/// Sends an error that the connection limit is reached, in the given protocol.
async fn reject(mut stream: TcpStream, limits: Limits) -> io::Result<()> {
    let reason = format!("the server has reached its limit of {} connections", limits.connections);
    // Clients do not expect a response before they have sent a request.
    if stream.read(&mut [0; 4_096]).await? == 0 {
        return Ok(());
    }
    let error = match limits.protocol {
        Protocol::Http1 => format!(
            "HTTP/1.1 503 Service Unavailable\r\ncontent-type: text/plain\r\ncontent-length: {}\r\nretry-after: 1\r\n\
             connection: close\r\n\r\n{reason}\n",
            reason.len() + 1
        )
        .into_bytes(),
        Protocol::Http2 { .. } => go_away(&reason),
    };
    stream.write_all(&error).await?;
    stream.shutdown().await?;
    // Read the rest of the request. Otherwise, closing the connection could discard the error.
    tokio::io::copy(&mut stream, &mut tokio::io::sink()).await.map(|_| ())
}

/// An empty SETTINGS frame, and a GOAWAY frame with the error `ENHANCE_YOUR_CALM`.
fn go_away(reason: &str) -> Vec<u8> {
    let length = u8::try_from(reason.len() + 8).unwrap_or(u8::MAX);
    let mut frames = vec![0, 0, 0, 4, 0, 0, 0, 0, 0];
    frames.extend([0, 0, length, 7, 0, 0, 0, 0, 0]);
    frames.extend([0, 0, 0, 0, 0, 0, 0, 0xb]);
    frames.extend(reason.bytes().take(usize::from(length) - 8));
    frames
}
