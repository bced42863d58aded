//! Protobuf messages: those of `cosmos-sdk-proto`, and the few to which wasmd 0.61 and the SDK 0.53 have
//! added fields.

use std::borrow::Cow;

pub use cosmos_sdk_proto::cosmos;
pub use cosmos_sdk_proto::cosmwasm::wasm::v1 as wasm;
pub use cosmos_sdk_proto::{Any, Timestamp};
use prost::{DecodeError, Message, Name};

/// `cosmos.tx.v1beta1.TxBody` with the fields that the SDK 0.53 added.
#[derive(Clone, PartialEq, Message)]
pub struct TxBody {
    #[prost(message, repeated, tag = "1")]
    pub messages: Vec<Any>,
    #[prost(string, tag = "2")]
    pub memo: String,
    #[prost(uint64, tag = "3")]
    pub timeout_height: u64,
    #[prost(bool, tag = "4")]
    pub unordered: bool,
    #[prost(message, optional, tag = "5")]
    pub timeout_timestamp: Option<Timestamp>,
    #[prost(message, repeated, tag = "1023")]
    pub extension_options: Vec<Any>,
    #[prost(message, repeated, tag = "2047")]
    pub non_critical_extension_options: Vec<Any>,
}

/// `cosmwasm.wasm.v1.ContractInfo` with the port that wasmd 0.61 added.
#[derive(Clone, PartialEq, Message)]
pub struct ContractInfo {
    #[prost(uint64, tag = "1")]
    pub code_id: u64,
    #[prost(string, tag = "2")]
    pub creator: String,
    #[prost(string, tag = "3")]
    pub admin: String,
    #[prost(string, tag = "4")]
    pub label: String,
    #[prost(message, optional, tag = "5")]
    pub created: Option<wasm::AbsoluteTxPosition>,
    #[prost(string, tag = "6")]
    pub ibc_port_id: String,
    #[prost(message, optional, tag = "7")]
    pub extension: Option<Any>,
    #[prost(string, tag = "8")]
    pub ibc2_port_id: String,
}

/// `cosmwasm.wasm.v1.QueryContractInfoResponse` around the extended [`ContractInfo`].
#[derive(Clone, PartialEq, Message)]
pub struct QueryContractInfoResponse {
    #[prost(string, tag = "1")]
    pub address: String,
    #[prost(message, optional, tag = "2")]
    pub contract_info: Option<ContractInfo>,
}

/// `cosmwasm.wasm.v1.QueryCodeInfoRequest`.
#[derive(Clone, PartialEq, Message)]
pub struct QueryCodeInfoRequest {
    #[prost(uint64, tag = "1")]
    pub code_id: u64,
}

/// `cosmwasm.wasm.v1.QueryCodeInfoResponse`.
#[derive(Clone, PartialEq, Message)]
pub struct QueryCodeInfoResponse {
    #[prost(uint64, tag = "1")]
    pub code_id: u64,
    #[prost(string, tag = "2")]
    pub creator: String,
    #[prost(bytes = "vec", tag = "3")]
    pub checksum: Vec<u8>,
    #[prost(message, optional, tag = "4")]
    pub instantiate_permission: Option<wasm::AccessConfig>,
}

/// `cosmwasm.wasm.v1.QueryWasmLimitsConfigResponse`.
#[derive(Clone, PartialEq, Message)]
pub struct QueryWasmLimitsConfigResponse {
    #[prost(string, tag = "1")]
    pub config: String,
}

/// `cosmwasm.wasm.v1.QueryPinnedCodesResponse`, with the numbers packed in one field as in proto3.
#[derive(Clone, PartialEq, Message)]
pub struct QueryPinnedCodesResponse {
    #[prost(uint64, repeated, tag = "1")]
    pub code_ids: Vec<u64>,
    #[prost(message, optional, tag = "2")]
    pub pagination: Option<cosmos::base::query::v1beta1::PageResponse>,
}

/// Packs `message` in an `Any`.
pub fn any<M: Message + Name>(message: &M) -> Any {
    Any { type_url: type_url::<M>(), value: message.encode_to_vec() }
}

/// The type URL of `M`.
pub fn type_url<M: Name>() -> String {
    ["/", &M::full_name()].concat()
}

/// An [`Any`] that borrows from its encoding if possible.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AnyRef<'a> {
    pub type_url: Cow<'a, str>,
    pub value: Cow<'a, [u8]>,
}

impl<'a> AnyRef<'a> {
    /// Decodes an `Any`.
    ///
    /// # Errors
    /// Those of decoding an [`Any`].
    pub fn decode(bytes: &'a [u8]) -> Result<Self, DecodeError> {
        if let Some((type_url, rest)) = split_field(1, bytes)
            && let Some((value, [])) = split_field(2, rest)
            && let Ok(type_url) = str::from_utf8(type_url)
        {
            return Ok(Self { type_url: type_url.into(), value: value.into() });
        }
        Any::decode(bytes).map(|any| Self { type_url: any.type_url.into(), value: any.value.into() })
    }
}

/// If `bytes` start with the length-delimited field `number`, which must be below 16, returns its contents and the rest.
pub(crate) fn split_field(number: u8, bytes: &[u8]) -> Option<(&[u8], &[u8])> {
    let mut rest = bytes.strip_prefix(&[number << 3 | 2])?;
    let length = prost::encoding::decode_varint(&mut rest).ok()?;
    rest.split_at_checked(length.try_into().ok()?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_borrowed_any_decodes_like_an_owned_one() {
        let fields: [&[u8]; 8] = [
            b"",
            b"\x0a\x02/a",
            b"\x0a\x82\x00/b",
            b"\x0a\x01\xff",
            b"\x12\x01v",
            b"\x12\x00",
            b"\x12\x7fv",
            b"\x18\x01",
        ];
        let longer = |starts: Vec<Vec<u8>>| -> Vec<Vec<u8>> {
            starts.iter().flat_map(|start| fields.map(|field| [start, field].concat())).collect()
        };
        for bytes in longer(longer(longer(vec![vec![]]))) {
            let borrowed = AnyRef::decode(&bytes)
                .map(|any| Any { type_url: any.type_url.into_owned(), value: any.value.into_owned() });
            assert_eq!(borrowed, Any::decode(bytes.as_slice()), "{bytes:?}");
        }
        assert!(matches!(AnyRef::decode(b"\x0a\x02/a\x12\x01v").unwrap().value, Cow::Borrowed(b"v")));
    }
}
