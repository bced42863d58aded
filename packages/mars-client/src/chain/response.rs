//! Responses of CometBFT's RPC.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use cosmrs::tendermint::{Block, Time, abci, block};
use serde::de::{Deserializer, Error as _};
use serde::{Deserialize, Serialize};

use crate::Refused;

#[derive(Clone, Deserialize)]
pub(crate) struct NodeStatus {
    pub node_info: NodeInfo,
    pub sync_info: SyncInfo,
}

#[derive(Clone, Deserialize)]
pub(crate) struct NodeInfo {
    pub network: String,
    pub moniker: String,
    pub version: String,
}

#[derive(Clone, Deserialize)]
pub(crate) struct SyncInfo {
    #[serde(deserialize_with = "number")]
    pub latest_block_height: u64,
    pub latest_block_time: String,
    #[serde(default)]
    pub latest_block_hash: String,
    #[serde(default, deserialize_with = "number")]
    pub earliest_block_height: u64,
    pub catching_up: bool,
}

#[derive(Deserialize)]
pub(crate) struct ConsensusState {
    pub round_state: RoundState,
}

#[derive(Deserialize)]
pub(crate) struct RoundState {
    #[serde(rename = "height/round/step")]
    pub height_round_step: String,
}

#[derive(Deserialize)]
pub(crate) struct AbciInfo {
    pub response: AppInfo,
}

#[derive(Deserialize)]
pub(crate) struct AppInfo {
    /// Missing before the first block.
    #[serde(default, deserialize_with = "number")]
    pub last_block_height: u64,
}

#[derive(Deserialize)]
pub(crate) struct AbciQuery {
    pub response: AbciResponse,
}

#[derive(Clone, Default, Deserialize)]
#[serde(default)]
pub(crate) struct AbciResponse {
    pub code: u32,
    pub codespace: String,
    pub log: String,
    #[serde(deserialize_with = "bytes")]
    pub value: Vec<u8>,
    /// The block whose state was read.
    #[serde(deserialize_with = "number")]
    pub height: u64,
}

#[derive(Deserialize)]
pub(crate) struct Broadcast {
    pub code: u32,
    #[serde(default)]
    pub codespace: String,
    #[serde(default)]
    pub log: String,
}

impl Broadcast {
    pub fn refused(&self) -> Option<Refused> {
        let Self { code, codespace, log } = self;
        (*code != 0).then(|| Refused { codespace: codespace.clone(), code: *code, log: log.clone() })
    }
}

#[derive(Deserialize)]
pub(crate) struct Blockchain {
    /// Newest first.
    pub block_metas: Vec<BlockMeta>,
}

#[derive(Clone, Deserialize)]
pub(crate) struct BlockMeta {
    #[serde(default)]
    pub block_id: BlockId,
    #[serde(deserialize_with = "number")]
    pub num_txs: u64,
    /// In bytes; 0 if the node does not say.
    #[serde(default, deserialize_with = "number")]
    pub block_size: u64,
    pub header: Header,
}

#[derive(Clone, Default, Deserialize)]
pub(crate) struct BlockId {
    pub hash: String,
}

#[derive(Clone, Deserialize)]
pub(crate) struct Header {
    #[serde(deserialize_with = "number")]
    pub height: u64,
    pub time: Time,
}

/// The transactions of a block. Unlike [`BlockResponse`], it does not depend on the chain's kinds of signatures.
#[derive(Deserialize)]
pub(crate) struct BlockTxs {
    pub block: BlockBody,
}

#[derive(Deserialize)]
pub(crate) struct BlockBody {
    pub header: Header,
    pub data: BlockData,
}

#[derive(Deserialize)]
pub(crate) struct BlockData {
    #[serde(deserialize_with = "nullable")]
    pub txs: Vec<TxBytes>,
}

#[derive(Deserialize)]
pub(crate) struct TxBytes(#[serde(deserialize_with = "bytes")] pub Vec<u8>);

#[derive(Deserialize)]
pub(crate) struct TxResults {
    pub txs_results: Vec<TxResult>,
}

#[derive(Deserialize)]
pub(crate) struct TxSearch {
    pub txs: Vec<TxResponse>,
    #[serde(default, deserialize_with = "number")]
    pub total_count: u64,
}

#[derive(Deserialize)]
pub(crate) struct BlockSearch {
    #[serde(deserialize_with = "nullable")]
    pub blocks: Vec<FoundBlock>,
    #[serde(deserialize_with = "number")]
    pub total_count: u64,
}

#[derive(Deserialize)]
pub(crate) struct FoundBlock {
    pub block: Headed,
}

#[derive(Deserialize)]
pub(crate) struct Headed {
    pub header: Header,
}

/// What happened in a block outside its transactions.
#[derive(Deserialize)]
pub(crate) struct BlockEvents {
    #[serde(default, deserialize_with = "nullable")]
    pub finalize_block_events: Vec<Event>,
}

#[derive(Deserialize)]
pub(crate) struct GenesisChunk {
    #[serde(deserialize_with = "number")]
    pub total: u64,
    #[serde(deserialize_with = "bytes")]
    pub data: Vec<u8>,
}

#[derive(Deserialize)]
pub(crate) struct TxResponse {
    #[serde(deserialize_with = "number")]
    pub height: u64,
    #[serde(default)]
    pub index: usize,
    pub tx_result: TxResult,
    #[serde(deserialize_with = "bytes")]
    pub tx: Vec<u8>,
}

#[derive(Deserialize)]
pub(crate) struct TxResult {
    pub code: u32,
    #[serde(default)]
    pub codespace: String,
    #[serde(default)]
    pub log: String,
    #[serde(deserialize_with = "number")]
    pub gas_used: u64,
    #[serde(deserialize_with = "number")]
    pub gas_wanted: u64,
    #[serde(default, deserialize_with = "nullable")]
    pub events: Vec<Event>,
}

/// An event of a transaction.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Event {
    #[serde(rename = "type")]
    pub kind: String,
    #[serde(default, deserialize_with = "nullable")]
    pub attributes: Vec<Attribute>,
}

/// An attribute of an event. Keys can repeat.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Attribute {
    pub key: String,
    #[serde(default, deserialize_with = "nullable")]
    pub value: String,
}

impl Event {
    /// The first attribute called `key`.
    pub fn attribute(&self, key: &str) -> Option<&str> {
        self.attributes.iter().find(|a| a.key == key).map(|a| a.value.as_str())
    }

    /// The message that emitted it: its index in the transaction, and then within each level of authz. Empty for an
    /// event of the fee or of a block.
    pub fn message_path(&self) -> Vec<usize> {
        // The chain appends these, innermost first.
        let keys = std::iter::once("msg_index").chain(std::iter::repeat("authz_msg_index"));
        let pairs = self.attributes.iter().rev().zip(keys);
        pairs.map_while(|(found, key)| found.value.parse().ok().filter(|_| found.key == key)).collect()
    }
}

/// A block with its id.
#[derive(Debug, Clone, Deserialize)]
pub struct BlockResponse {
    pub block_id: block::Id,
    pub block: Block,
}

/// The results of a block's transactions.
#[derive(Debug, Clone, Deserialize)]
pub struct BlockResults {
    pub height: block::Height,
    /// In the order of the block's transactions.
    pub txs_results: Option<Vec<abci::types::ExecTxResult>>,
}

/// Go encodes 64-bit numbers as strings. Negative numbers become 0.
pub(crate) fn number<'de, D: Deserializer<'de>>(json: D) -> Result<u64, D::Error> {
    let text = String::deserialize(json)?;
    let number: i64 = text.parse().map_err(|error| D::Error::custom(format_args!("{text:?}: {error}")))?;
    Ok(u64::try_from(number).unwrap_or(0))
}

/// Go encodes empty lists as null.
fn nullable<'de, D: Deserializer<'de>, T: Deserialize<'de> + Default>(json: D) -> Result<T, D::Error> {
    Ok(Option::deserialize(json)?.unwrap_or_default())
}

/// Base64. Go encodes empty bytes as null.
fn bytes<'de, D: Deserializer<'de>>(json: D) -> Result<Vec<u8>, D::Error> {
    let text = Option::<String>::deserialize(json)?.unwrap_or_default();
    BASE64_STANDARD.decode(text).map_err(D::Error::custom)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn parses_numbers_as_strings_and_empty_bytes_as_null() {
        let answer: AbciQuery =
            serde_json::from_value(json!({"response": {"code": 0, "value": null, "height": "5"}})).unwrap();
        assert_eq!((answer.response.code, answer.response.value), (0, vec![]));
        let tx = json!({"hash": "AB", "height": "7", "tx": "AQI=", "tx_result": {
            "code": 5, "gas_used": "12", "gas_wanted": "-1",
            "events": [{"type": "tx", "attributes": [{"key": "fee", "value": "1umars", "index": true}]}]}});
        let tx: TxResponse = serde_json::from_value(tx).unwrap();
        assert_eq!(
            (tx.height, tx.tx, tx.tx_result.gas_used, tx.tx_result.gas_wanted),
            (7, vec![1, 2], 12, 0)
        );
        assert_eq!(tx.tx_result.events[0].attribute("fee"), Some("1umars"));
    }
}
