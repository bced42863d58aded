//! Queries, for the gRPC and REST servers: a request consists of a method, encoded arguments and a height, a
//! response of encoded data or a status.

mod broadcast;

use std::sync::Arc;

use broadcast::{require_mode, sent};
use mars_codec::error::{Error, GrpcCode, Result, sdk};
use mars_codec::interface::Interface;
use mars_codec::proto::cosmos::tx::v1beta1::{BroadcastTxRequest, BroadcastTxResponse};
use mars_query::invalid_request;
use prost::Message;
use prost_reflect::ServiceDescriptor;
use tokio::sync::Semaphore;

use crate::chain::Reader;
use crate::chain::query::answer;
use crate::node::{Node, NodeError};

/// The name of the header, and of the gRPC metadata, that carries a height.
pub const HEIGHT: &str = "x-cosmos-block-height";
/// Packages that are in wasmd's descriptors but that it does not serve.
pub(crate) const UNSERVED: [&str; 2] = ["cosmos.base.reflection.", "cosmos.params."];
const BROADCAST: &str = "/cosmos.tx.v1beta1.Service/BroadcastTx";

/// Runs queries on a node.
#[derive(Clone)]
pub struct QueryService {
    node: Node,
    /// Limits the number of concurrent queries, so that contracts cannot use all threads.
    workers: Arc<Semaphore>,
}

/// A response.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Reply {
    /// The encoded response.
    pub body: Vec<u8>,
    /// The height of the state.
    pub height: u64,
}

/// A gRPC status for an error.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Status {
    /// The status code.
    pub code: i32,
    /// The description.
    pub message: String,
}

impl From<Error> for Status {
    fn from(error: Error) -> Self {
        let (code, message) = error.grpc();
        Self { code, message }
    }
}

impl QueryService {
    /// A service for `node`.
    pub fn new(node: Node) -> Self {
        let workers =
            std::thread::available_parallelism().map_or(4, |threads| threads.get().saturating_mul(4));
        Self { node, workers: Arc::new(Semaphore::new(workers)) }
    }

    /// Calls the method at `path`, at the height in the client's header or else the latest one.
    ///
    /// # Errors
    /// The status that wasmd's gRPC server returns.
    pub async fn ask(&self, path: &str, request: Vec<u8>, height: Option<&str>) -> Result<Reply, Status> {
        let reader = at(self.node.reader(), height)?;
        let height = reader.height();
        if path == BROADCAST {
            // It would keep old blocks in memory while the transaction waits.
            drop(reader);
            return Ok(Reply { body: self.broadcast(&request).await?, height });
        }
        require_known(path)?;
        let path = path.to_owned();
        let permit = self.workers.clone().acquire_owned().await;
        let counted = self.node.metrics().query();
        // A contract may run for a long time, which must not block other requests.
        let asked = tokio::task::spawn_blocking(move || {
            let _held = (permit, counted);
            answer(&reader, &path, &request)
        });
        match asked.await {
            Ok(body) => Ok(Reply { body: body?, height }),
            Err(_) => Err(GrpcCode::Internal.error("the query panicked").into()),
        }
    }

    /// Counts a request for the gRPC method `method` to the server `name`.
    pub fn count(&self, name: &str, method: &str, outcome: Result<(), &Status>) {
        let code = outcome.map_or_else(|status| status.code, |()| 0);
        self.node.metrics().request(name, method.trim_start_matches('/'), code.into());
    }

    async fn broadcast(&self, request: &[u8]) -> Result<Vec<u8>> {
        let request = BroadcastTxRequest::decode(request)
            .map_err(|error| invalid_request(BROADCAST, request, &error))?;
        if request.tx_bytes.is_empty() {
            return Err(GrpcCode::InvalidArgument.error("invalid empty tx"));
        }
        let mode = require_mode(request.mode)?;
        let broadcast = self.node.broadcast(request.tx_bytes).await.map_err(|error| match error {
            NodeError::Stopped => GrpcCode::Unavailable.error(error.to_string()),
            error => GrpcCode::Internal.error(error.to_string()),
        })?;
        Ok(BroadcastTxResponse { tx_response: Some(sent(&broadcast, mode)) }.encode_to_vec())
    }
}

fn at(reader: &Reader, height: Option<&str>) -> Result<Reader> {
    let Some(text) = height else { return Ok(reader.freeze()) };
    let height: i64 = text.parse().map_err(|error: std::num::ParseIntError| {
        let reason = match error.kind() {
            std::num::IntErrorKind::PosOverflow | std::num::IntErrorKind::NegOverflow => "value out of range",
            _ => "invalid syntax",
        };
        sdk::INVALID_REQUEST.wrap(format!(
            "Baseapp.RegisterGRPCServer: invalid height header \"{HEIGHT}\": strconv.ParseInt: parsing \
             {text:?}: {reason}"
        ))
    })?;
    let height = u64::try_from(height).map_err(|_| {
        sdk::INVALID_REQUEST.wrap("cannot query with height < 0; please provide a valid height")
    })?;
    reader.at(height)
}

/// Whether wasmd serves this service to clients. Messages are only sent in transactions.
fn is_served(service: &ServiceDescriptor) -> bool {
    service.name() != "Msg" && !UNSERVED.iter().any(|package| service.full_name().starts_with(package))
}

/// Checks that wasmd has a service and method. The query router reports those that only this node lacks.
///
/// # Errors
/// The error of Go's server for an unknown service or method.
pub(crate) fn require_known(path: &str) -> Result<()> {
    let interface = Interface::recorded()?;
    if interface.method(path).is_some_and(|method| is_served(method.parent_service())) {
        return Ok(());
    }
    let Some((service, method)) = path.strip_prefix('/').unwrap_or(path).rsplit_once('/') else {
        return Err(GrpcCode::Unimplemented.error(format!("malformed method name: {path:?}")));
    };
    let known = interface.pool().get_service_by_name(service).filter(is_served);
    Err(GrpcCode::Unimplemented.error(match known {
        Some(_) => format!("unknown method {method} for service {service}"),
        None => format!("unknown service {service}"),
    }))
}
