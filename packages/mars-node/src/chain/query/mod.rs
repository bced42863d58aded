//! Routes all queries by the path of their gRPC method. Those of the modules are in `mars-query`.

mod abci;
mod comet;
mod tx;

use std::sync::Arc;

use tendermint_proto::types::{BlockId, PartSetHeader};

pub use abci::{QueryResponse, abci_query};
pub use comet::{COMET_VERSION, WASMD_VERSION, node_info};
pub use mars_exec::bank::all_metadata;

use mars_codec::error::{Error, GrpcCode, Result, sdk};
use mars_codec::interface::Interface;
use mars_query::{Call, Validator};

use crate::chain::Reader;
use crate::chain::block::{Block, POWER};

/// See [`Reader::query`].
///
/// # Errors
/// `Unimplemented` for an unknown method, or an error of the service.
pub fn answer(reader: &Reader, path: &str, request: &[u8]) -> Result<Vec<u8>> {
    let unknown = || GrpcCode::Unimplemented.error(format!("method {path} is not served by this node"));
    let (service, method) =
        path.strip_prefix('/').and_then(|path| path.split_once('/')).ok_or_else(unknown)?;
    let reader = &reader.freeze();
    if reader.height() == 0 {
        return Err(sdk::INVALID_HEIGHT.wrap("the chain is not ready; please wait for first block"));
    }
    let (address, key) = (reader.validator().address(), reader.validator().public_key());
    let validator =
        Validator { moniker: comet::MONIKER, address: address.as_bytes(), key: &key, power: POWER };
    let call = Call { ctx: reader.context(), validator, path, request };
    let answer = match service {
        // In wasmd, these two services query CometBFT, which ignores the requested height.
        "cosmos.base.tendermint.v1beta1.Service" => comet::answer(&call, &reader.newest(), method),
        "cosmos.tx.v1beta1.Service" => tx::answer(&call, &reader.newest(), method),
        "cosmos.base.node.v1beta1.Service" => comet::node(&call, reader, method),
        "cosmos.consensus.v1.Query" => comet::consensus(&call, method),
        "cosmos.reflection.v1.ReflectionService" if method == "FileDescriptors" => {
            // The response has the same encoding as a `FileDescriptorSet`.
            Interface::recorded().map(|interface| Some(interface.encoded().to_vec())).transpose()
        }
        "cosmos.staking.v1beta1.Query" if method == "HistoricalInfo" => {
            Some(mars_query::historical_info(&call, |height| {
                reader
                    .block(height)
                    .filter(|_| (1..=reader.height()).contains(&height))
                    .map(|block| block.header.clone().into())
            }))
        }
        _ => mars_query::answer(&call, service, method),
    };
    answer.unwrap_or_else(|| Err(unknown()))
}

/// All services, for gRPC reflection.
pub const SERVICES: [&str; 30] = [
    "cosmos.auth.v1beta1.Query",
    "cosmos.authz.v1beta1.Query",
    "cosmos.bank.v1beta1.Query",
    "cosmos.base.node.v1beta1.Service",
    "cosmos.base.tendermint.v1beta1.Service",
    "cosmos.circuit.v1.Query",
    "cosmos.consensus.v1.Query",
    "cosmos.distribution.v1beta1.Query",
    "cosmos.evidence.v1beta1.Query",
    "cosmos.feegrant.v1beta1.Query",
    "cosmos.gov.v1.Query",
    "cosmos.gov.v1beta1.Query",
    "cosmos.group.v1.Query",
    "cosmos.mint.v1beta1.Query",
    "cosmos.nft.v1beta1.Query",
    "cosmos.protocolpool.v1.Query",
    "cosmos.reflection.v1.ReflectionService",
    "cosmos.slashing.v1beta1.Query",
    "cosmos.staking.v1beta1.Query",
    "cosmos.tx.v1beta1.Service",
    "cosmos.upgrade.v1beta1.Query",
    "cosmwasm.wasm.v1.Query",
    "grpc.reflection.v1.ServerReflection",
    "grpc.reflection.v1alpha.ServerReflection",
    "ibc.applications.interchain_accounts.controller.v1.Query",
    "ibc.applications.interchain_accounts.host.v1.Query",
    "ibc.applications.transfer.v1.Query",
    "ibc.core.channel.v1.Query",
    "ibc.core.client.v1.Query",
    "ibc.core.connection.v1.Query",
];

/// The block at `height`, or an error if it is not stored.
fn stored_block(reader: &Reader, height: u64) -> Result<Arc<Block>> {
    reader.block(height).ok_or_else(|| {
        Error::unregistered(format!("height {height} is not available, lowest height is {}", reader.lowest()))
    })
}

/// Converts a block to protobuf. Like in CometBFT, the first block has empty values for the previous block.
fn to_proto(block: &Block) -> tendermint_proto::types::Block {
    let mut proto = tendermint_proto::types::Block::from(block.to_tendermint());
    let none = || BlockId { hash: Vec::new(), part_set_header: Some(PartSetHeader::default()) };
    proto.last_commit.get_or_insert_default().block_id.get_or_insert_with(none);
    proto.header.get_or_insert_default().last_block_id.get_or_insert_with(none);
    proto
}
