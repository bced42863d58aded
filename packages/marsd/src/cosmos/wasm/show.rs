use mars_client::chain::Included;
use mars_client::proto::cosmwasm::wasm::v1::{CodeInfoResponse, ContractCodeHistoryEntry};
use serde_json::{Value, json};

use crate::context::Context;
use crate::output::Output;
use crate::output::table::{fields, list};

pub fn code_json(info: &CodeInfoResponse) -> Value {
    json!({"code_id": info.code_id.to_string(), "creator": info.creator, "data_hash": hex::encode_upper(&info.data_hash)})
}

/// The JSON is that of wasmd.
pub fn history(entries: &[ContractCodeHistoryEntry]) -> Output {
    let (mut json, mut rows) = (vec![], vec![]);
    for entry in entries {
        let operation = entry.operation().as_str_name();
        let msg: Value = serde_json::from_slice(&entry.msg).unwrap_or_else(|_| readable(&entry.msg).into());
        let updated = entry.updated.as_ref().map(
            |at| json!({"block_height": at.block_height.to_string(), "tx_index": at.tx_index.to_string()}),
        );
        rows.push([
            entry.updated.as_ref().map_or("-".into(), |at| at.block_height.to_string()),
            operation.rsplit('_').next().unwrap_or_default().to_lowercase(),
            entry.code_id.to_string(),
            format!("{msg:#}"),
        ]);
        let code_id = entry.code_id.to_string();
        json.push(json!({"operation": operation, "code_id": code_id, "updated": updated, "msg": msg}));
    }
    Output::new(json!({"entries": json}), list(&[">height", "operation", ">code id", "message"], rows))
}

/// The bytes as text if they are printable, otherwise in hexadecimal.
pub fn readable(bytes: &[u8]) -> String {
    match std::str::from_utf8(bytes) {
        Ok(text) if !text.chars().any(char::is_control) => text.into(),
        _ => format!("0x{}", hex::encode(bytes)),
    }
}

pub fn stored_code(_: &Context, tx: &Included) -> Option<Output> {
    let code_id = tx.attributes("store_code", "code_id").next()?;
    let checksum = tx.attributes("store_code", "code_checksum").next()?;
    let json = json!({"code_id": code_id, "checksum": checksum});
    Some(Output::new(json, fields([("code id", code_id), ("checksum", checksum)])))
}

pub fn new_contract(_: &Context, tx: &Included) -> Option<Output> {
    let address = tx.attributes("instantiate", "_contract_address").next()?;
    Some(Output::new(json!({"contract": address}), fields([("contract", address)])))
}
