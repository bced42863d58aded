//! Clients that stall lose their request or their connection, with every protocol.

use std::io;
use std::time::Duration;

use axum::body::{Body, Bytes};
use hyper::Request;
use hyper::client::conn::http2;
use hyper_util::rt::{TokioExecutor, TokioIo};
use mars_node::{Settings, grpc, rest, rpc};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::task::JoinHandle;

use crate::hang::eventually;
use crate::servers::{Limits, Servers};

const TIMEOUT: Duration = Duration::from_secs(2);
const PARAMS: &str = "/cosmos.bank.v1beta1.Query/Params";

async fn servers() -> Servers {
    let limits = Limits {
        rpc: rpc::Options { read_timeout: TIMEOUT, ..Default::default() },
        rest: rest::Options { read_timeout: TIMEOUT, ..Default::default() },
        grpc: grpc::Options { read_timeout: TIMEOUT, ..Default::default() },
    };
    Servers::limited(Settings::default(), limits).await
}

/// Sends the headers of a POST.
async fn begin_post(address: &str, path: &str, kind: &str) -> TcpStream {
    let mut stream = TcpStream::connect(address).await.unwrap();
    let head =
        format!("POST {path} HTTP/1.1\r\nHost: a\r\nContent-Type: {kind}\r\nContent-Length: 99999\r\n\r\n");
    stream.write_all(head.as_bytes()).await.unwrap();
    stream
}

/// Connects with a flow-control window of this size. The task ends with the connection.
async fn connect_grpc(
    servers: &Servers,
    window: u32,
) -> (http2::SendRequest<Body>, JoinHandle<hyper::Result<()>>) {
    let stream = TokioIo::new(TcpStream::connect(&servers.grpc).await.unwrap());
    let mut builder = http2::Builder::new(TokioExecutor::new());
    let (sender, connection) = builder.initial_stream_window_size(window).handshake(stream).await.unwrap();
    (sender, tokio::spawn(connection))
}

fn grpc_call(body: impl Into<Body>) -> Request<Body> {
    let request = Request::post(format!("http://localhost{PARAMS}"));
    request.header("content-type", "application/grpc").body(body.into()).unwrap()
}

#[tokio::test]
async fn stalled_bodies_time_out() {
    let servers = servers().await;
    for mut stream in [
        begin_post(&servers.rpc, "/", "application/json").await,
        begin_post(&servers.rpc, "/dev/load", "application/octet-stream").await,
        begin_post(&servers.rest, "/cosmos/tx/v1beta1/txs", "application/json").await,
        begin_post(&servers.rest, PARAMS, "application/grpc-web+proto").await,
    ] {
        let mut answer = String::new();
        eventually(stream.read_to_string(&mut answer)).await.unwrap();
        assert!(answer.contains("i/o timeout"), "{answer}");
    }
}

#[tokio::test]
async fn a_trickle_of_bytes_does_not_keep_a_request_alive() {
    let servers = servers().await;
    let mut stream = begin_post(&servers.rest, "/cosmos/tx/v1beta1/txs", "application/json").await;
    eventually(async {
        while stream.write_all(b" ").await.is_ok() {
            tokio::time::sleep(TIMEOUT / 20).await;
        }
    })
    .await;
}

#[tokio::test]
async fn unread_responses_close_the_connection() {
    let servers = servers().await;
    let mut stream = TcpStream::connect(&servers.rpc).await.unwrap();
    // The list of methods repeats the host, so the responses soon fill the buffers of both sockets.
    let request = format!("GET / HTTP/1.1\r\nHost: {}\r\n\r\n", "a".repeat(10_000));
    eventually(async { while stream.write_all(request.as_bytes()).await.is_ok() {} }).await;
}

#[tokio::test]
async fn a_stalled_grpc_call_times_out_and_its_connection_stays_usable() {
    let servers = servers().await;
    let (mut sender, _connection) = connect_grpc(&servers, 65_535).await;
    for _ in 0..2 {
        let response = sender.send_request(grpc_call(vec![0; 5])).await.unwrap();
        assert!(!axum::body::to_bytes(Body::new(response.into_body()), 100).await.unwrap().is_empty());
        let stalled = Body::from_stream(futures_util::stream::pending::<io::Result<Bytes>>());
        let response = eventually(sender.send_request(grpc_call(stalled))).await.unwrap();
        assert_eq!(response.headers()["grpc-status"], "4");
    }
}

#[tokio::test]
async fn a_grpc_response_that_flow_control_holds_back_closes_the_connection() {
    let servers = servers().await;
    let (mut sender, connection) = connect_grpc(&servers, 1).await;
    let _unread = sender.send_request(grpc_call(vec![0; 5])).await;
    let _closed = eventually(connection).await.unwrap();
}
