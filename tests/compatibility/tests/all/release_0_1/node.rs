//! A program of 0.1.0 that embeds the chain.

use std::path::PathBuf;

use mars_node::dev::Doors;
use mars_node::door::{Door, Refusal, Reply};
use mars_node::store::Change;
use mars_node::{
    Backend, BackendError, Dev, Made, Node, Retention, Stored, faucet, grpc, metrics, rest, rpc,
};
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;

struct Own;

impl Backend for Own {
    fn load(&mut self) -> Result<Option<Stored>, BackendError> {
        Ok(None)
    }

    fn commit(&mut self, _: &[Made], _: Retention) -> Result<(), BackendError> {
        Ok(())
    }

    fn edit(&mut self, _: &[Change], _: &[u8]) -> Result<(), BackendError> {
        Ok(())
    }

    fn replace(&mut self, _: &Stored, _: &Stored) -> Result<(), BackendError> {
        Ok(())
    }
}

calls! {
    Dev::doors(&Dev) -> Option<Doors>;
    Door::ask(&Door, &str, Vec<u8>, Option<&str>).await -> Result<Reply, Refusal>;
    Door::count(&Door, &str, &str, Result<(), &Refusal>);
    faucet::serve(TcpListener, Node, faucet::Options, CancellationToken).await;
    grpc::serve(TcpListener, Node, grpc::Options, CancellationToken).await -> std::io::Result<()>;
    metrics::serve(TcpListener, Node, Option<PathBuf>, CancellationToken).await;
    rest::serve(TcpListener, Node, rest::Options, CancellationToken).await -> std::io::Result<()>;
    rpc::serve(TcpListener, Node, rpc::Options, CancellationToken).await -> std::io::Result<()>;
    mars_node::time::rfc3339_seconds(u64) -> String;
    mars_node::time::sortable(u64) -> String;
}
