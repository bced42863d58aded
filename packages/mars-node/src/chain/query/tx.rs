//! `cosmos.tx.v1beta1.Service`, except for broadcasting, which is implemented by the service shared by the
//! APIs. `TxEncodeAmino` and `TxDecodeAmino`, for the transaction format of Cosmos SDK 0.39, are not served.
//!
//! `Tx` and `TxRaw` have the same encoding, because nested messages are encoded like bytes. So the bytes of
//! transactions are passed through unchanged, including unknown fields.

use mars_codec::error::{Error, GrpcCode, Result, sdk};
use mars_codec::event::Event;
use mars_codec::proto::Any;
use mars_codec::proto::cosmos::base::abci::v1beta1::{
    GasInfo, Result as SimulateResult, TxMsgData, TxResponse,
};
use mars_codec::proto::cosmos::base::query::v1beta1::{PageRequest, PageResponse};
use mars_codec::proto::cosmos::tx::v1beta1::{
    GetBlockWithTxsRequest, GetTxRequest, GetTxsEventRequest, OrderBy, SimulateResponse, TxDecodeRequest,
    TxEncodeResponse,
};
use mars_codec::tx::Tx;
use mars_codec::{gotext, time};
use mars_exec::app::TxResult;
use mars_query::Call;
use prost::Message;
use tendermint_proto::abci;

use crate::chain::block::Block;
use crate::chain::index::Query;
use crate::chain::{Included, Reader};

const MAX_PER_PAGE: u64 = 100;

#[derive(Clone, PartialEq, Message)]
struct GetTxResponse {
    #[prost(bytes = "vec", tag = "1")]
    tx: Vec<u8>,
    #[prost(message, optional, tag = "2")]
    tx_response: Option<TxResponse>,
}

#[derive(Clone, PartialEq, Message)]
struct GetTxsEventResponse {
    #[prost(bytes = "vec", repeated, tag = "1")]
    txs: Vec<Vec<u8>>,
    #[prost(message, repeated, tag = "2")]
    tx_responses: Vec<TxResponse>,
    #[prost(uint64, tag = "4")]
    total: u64,
}

#[derive(Clone, PartialEq, Message)]
struct GetBlockWithTxsResponse {
    #[prost(bytes = "vec", repeated, tag = "1")]
    txs: Vec<Vec<u8>>,
    #[prost(message, optional, tag = "2")]
    block_id: Option<tendermint_proto::types::BlockId>,
    #[prost(message, optional, tag = "3")]
    block: Option<tendermint_proto::types::Block>,
    #[prost(message, optional, tag = "4")]
    pagination: Option<PageResponse>,
}

#[derive(Clone, PartialEq, Message)]
struct SimulateRequest {
    #[prost(bytes = "vec", optional, tag = "1")]
    tx: Option<Vec<u8>>,
    #[prost(bytes = "vec", optional, tag = "2")]
    tx_bytes: Option<Vec<u8>>,
}

/// `TxEncodeRequest` and `TxDecodeResponse`.
#[derive(Clone, PartialEq, Message)]
struct WholeTx {
    #[prost(bytes = "vec", optional, tag = "1")]
    tx: Option<Vec<u8>>,
}

pub fn answer(call: &Call<'_>, reader: &Reader, method: &str) -> Option<Result<Vec<u8>>> {
    Some(match method {
        "Simulate" => call.handle(|_, request: SimulateRequest| simulate(reader, request)),
        "GetTx" => call.handle(|_, request: GetTxRequest| get(reader, &request.hash)),
        "GetTxsEvent" => call.handle(|_, request: GetTxsEventRequest| search(reader, &request)),
        "GetBlockWithTxs" => call.handle(|_, request: GetBlockWithTxsRequest| {
            block_with_txs(reader, request.height, request.pagination.as_ref())
        }),
        "TxDecode" => call.handle(|_, request: TxDecodeRequest| {
            if request.tx_bytes.is_empty() {
                return Err(GrpcCode::InvalidArgument.error("invalid empty tx bytes"));
            }
            Tx::decode(&request.tx_bytes)?;
            Ok(WholeTx { tx: Some(request.tx_bytes) })
        }),
        "TxEncode" => call.handle(|_, request: WholeTx| match request.tx {
            Some(tx_bytes) => Ok(TxEncodeResponse { tx_bytes }),
            None => Err(GrpcCode::InvalidArgument.error("invalid empty tx")),
        }),
        _ => return None,
    })
}

fn signed(amount: u64) -> i64 {
    i64::try_from(amount).unwrap_or(i64::MAX)
}

/// Converts events to protobuf. Those of a simulation are marked as not indexed.
fn events_to_proto(events: &[Event], index: bool) -> Vec<abci::Event> {
    let attribute = |attribute: &mars_codec::event::Attribute| abci::EventAttribute {
        key: attribute.key.clone(),
        value: attribute.value.clone(),
        index,
    };
    events
        .iter()
        .map(|event| abci::Event {
            r#type: event.kind.clone(),
            attributes: event.attributes.iter().map(attribute).collect(),
        })
        .collect()
}

fn simulate(reader: &Reader, request: SimulateRequest) -> Result<SimulateResponse> {
    let Some(bytes) = request.tx_bytes.or(request.tx) else {
        return Err(GrpcCode::InvalidArgument.error("empty txBytes is not allowed"));
    };
    let result = reader.simulate(&bytes);
    if !result.is_ok() {
        return Err(GrpcCode::Unknown.error(format!("{} with gas used: '{}'", result.log, result.gas_used)));
    }
    simulate_response(result)
}

/// The response for a successful simulation.
///
/// # Errors
/// The data cannot be decoded.
pub fn simulate_response(result: TxResult) -> Result<SimulateResponse> {
    let msg_responses = TxMsgData::decode(result.data.as_slice()).map_err(Error::panic)?.msg_responses;
    Ok(SimulateResponse {
        gas_info: Some(GasInfo { gas_wanted: result.gas_wanted, gas_used: result.gas_used }),
        result: Some(SimulateResult {
            events: events_to_proto(&result.events, false),
            msg_responses,
            #[allow(deprecated)] // as the SDK still does
            data: result.data,
            log: result.log,
        }),
    })
}

fn response(tx: &Included) -> Option<TxResponse> {
    let TxResult { code, codespace, log, data, gas_wanted, gas_used, events } = tx.result()?.clone();
    Some(TxResponse {
        height: signed(tx.block.height()),
        txhash: hex::encode_upper(Tx::hash(tx.bytes())),
        codespace,
        code,
        data: hex::encode_upper(data),
        raw_log: log,
        logs: Vec::new(),
        info: String::new(),
        gas_wanted: signed(gas_wanted),
        gas_used: signed(gas_used),
        tx: Some(Any { type_url: "/cosmos.tx.v1beta1.Tx".to_owned(), value: tx.bytes().to_vec() }),
        timestamp: time::rfc3339_seconds(crate::chain::block_time(&tx.block).0),
        events: events_to_proto(&events, true),
    })
}

fn get(reader: &Reader, hash: &str) -> Result<GetTxResponse> {
    if hash.is_empty() {
        return Err(GrpcCode::InvalidArgument.error("tx hash cannot be empty"));
    }
    let bytes = gotext::hex(hash).map_err(Error::unregistered)?;
    let found = <[u8; 32]>::try_from(bytes.as_slice()).ok().and_then(|hash| reader.tx(&hash));
    let found = found.ok_or_else(|| GrpcCode::NotFound.error(format!("tx not found: {hash}")))?;
    Ok(GetTxResponse { tx: found.bytes().to_vec(), tx_response: response(&found) })
}

fn search(reader: &Reader, request: &GetTxsEventRequest) -> Result<GetTxsEventResponse> {
    let text = &request.query;
    let internal = |reason: String| GrpcCode::Internal.error(reason);
    if text.is_empty() {
        return Err(internal("query cannot be empty".to_owned()));
    }
    let failed = |reason: String| internal(format!("failed to search for txs: {reason}"));
    let query = Query::parse(text).map_err(|error| failed(error.0))?;
    query.require_hash().map_err(|error| failed(error.0))?;
    let page = request.page.max(1);
    let limit = if request.limit == 0 { MAX_PER_PAGE } else { request.limit.min(MAX_PER_PAGE) };
    let skip = usize::try_from((page - 1).saturating_mul(limit)).unwrap_or(usize::MAX);
    let descending = request.order_by == i32::from(OrderBy::Desc);
    let found = reader.search_txs(&query, descending, skip, usize::try_from(limit).unwrap_or(usize::MAX));
    let total = u64::try_from(found.total).unwrap_or(u64::MAX);
    let pages = total.div_ceil(limit).max(1);
    if page > pages {
        return Err(failed(format!("page should be within [1, {pages}] range, given {page}")));
    }
    Ok(GetTxsEventResponse {
        txs: found.items.iter().map(|tx| tx.bytes().to_vec()).collect(),
        tx_responses: found.items.iter().filter_map(response).collect(),
        total,
    })
}

fn block_with_txs(
    reader: &Reader,
    height: i64,
    page: Option<&PageRequest>,
) -> Result<GetBlockWithTxsResponse> {
    let current = reader.height();
    let height =
        u64::try_from(height).ok().filter(|height| (1..=current).contains(height)).ok_or_else(|| {
            sdk::INVALID_HEIGHT.wrap(format!(
            "requested height {height} but height must not be less than 1 or greater than the current height \
             {current}"
        ))
        })?;
    let block = super::stored_block(reader, height)?;
    let (offset, limit) = page.map_or((0, MAX_PER_PAGE), |page| (page.offset, page.limit));
    let total = u64::try_from(block.txs.len()).unwrap_or(u64::MAX);
    let limit = limit.min(total);
    if total != 0 && offset >= total {
        return Err(sdk::INVALID_REQUEST.wrap(format!(
            "out of range: cannot paginate {total} txs with offset {offset} and limit {limit}"
        )));
    }
    Ok(GetBlockWithTxsResponse {
        txs: page_of_txs(&block, offset, limit, page.is_some_and(|page| page.reverse)),
        block_id: Some(block.id.into()),
        block: Some(super::to_proto(&block)),
        pagination: Some(PageResponse { next_key: Vec::new(), total }),
    })
}

/// `limit` transactions from `offset` on. In reverse, they go back from there to the second one, as in the
/// SDK.
fn page_of_txs(block: &Block, offset: u64, limit: u64, reverse: bool) -> Vec<Vec<u8>> {
    let count = |number: u64| usize::try_from(number).unwrap_or(usize::MAX);
    if reverse {
        let upto = block.txs.iter().take(count(offset).saturating_add(1)).skip(1);
        return upto.rev().take(count(limit)).cloned().collect();
    }
    block.txs.iter().skip(count(offset)).take(count(limit)).cloned().collect()
}
