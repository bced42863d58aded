//! The servers for clients: CometBFT's RPC, gRPC, REST, the faucet and the metrics.

// The body of an `async fn` is compiled into the crate that runs it. If the function is `pub`, rustc also
// compiles a copy here, which nothing uses. For the `serve` functions, that would include all of HTTP/2.
#![allow(clippy::manual_async_fn)]

pub mod admission;
pub mod faucet;
pub mod grpc;
pub(crate) mod http;
pub mod metrics;
mod offload;
pub mod rest;
pub mod rpc;
pub mod service;
pub mod site;
