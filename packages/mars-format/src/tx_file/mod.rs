//! Transactions in the JSON of the Cosmos SDK, which `wasmd tx sign` reads and writes.
//!
//! Signatures cover the bytes of contract messages, so these are never rewritten through a [`Value`], which would
//! sort their fields and round their numbers.

pub mod multisig;
pub mod proposal;

use std::collections::BTreeMap;
use std::path::Path;

use mars_client::io::{json, text};
use mars_client::proto::cosmos::tx::v1beta1::{AuthInfo, Fee, TxRaw};
use mars_client::{Any, Error};
use mars_codec::interface::Interface;
use mars_codec::json::Codec;
use mars_codec::proto::TxBody;
use prost::{Message, Name};
use serde_json::Value;
use serde_json::value::{RawValue, to_raw_value};

const ANY: &str = "google.protobuf.Any";
const TX: &str = "cosmos.tx.v1beta1.Tx";

type Fields<'a> = BTreeMap<String, &'a RawValue>;

/// A transaction, signed or not.
pub struct TxFile {
    pub messages: Vec<Result<Any, Undecoded>>,
    /// Without the messages.
    pub body: TxBody,
    pub auth_info: AuthInfo,
    pub signatures: Vec<Vec<u8>>,
}

/// A message with a type or a field that wasmd does not have.
pub struct Undecoded {
    pub json: String,
    pub reason: String,
}

impl TxFile {
    pub fn load(path: &Path) -> Result<Self, Error> {
        Self::parse(&text::read("transaction file", path)?)
            .map_err(|reason| Error::config(format!("transaction file {}: {reason}", path.display())))
    }

    pub fn parse(text: &str) -> Result<Self, String> {
        if text.trim().is_empty() {
            return Err("it is empty".into());
        }
        let whole = json::message(text).map_err(reason)?;
        let mut fields: Fields = serde_json::from_str(whole.get()).map_err(reason)?;
        let body = fields.remove("body").ok_or(
            "it has no body; if it is one signature of a multisig, combine them with wasmd tx multisign",
        )?;
        let mut body: Fields = serde_json::from_str(body.get()).map_err(reason)?;
        let messages = body.remove("messages").ok_or("it has no messages")?;
        let messages: Vec<&RawValue> = serde_json::from_str(messages.get()).map_err(reason)?;
        let message =
            |json: &str| from_json(ANY, json).map_err(|reason| Undecoded { json: json.into(), reason });

        let body = to_raw_value(&body).map_err(reason)?;
        fields.insert("body".into(), &body);
        // `Tx` and `TxRaw` have the same encoding.
        let rest: TxRaw = from_json(TX, &serde_json::to_string(&fields).map_err(reason)?)?;
        Ok(Self {
            messages: messages.into_iter().map(RawValue::get).map(message).collect(),
            body: TxBody::decode(rest.body_bytes.as_slice()).map_err(reason)?,
            auth_info: AuthInfo::decode(rest.auth_info_bytes.as_slice()).map_err(reason)?,
            signatures: rest.signatures,
        })
    }

    pub fn fee(&self) -> Fee {
        self.auth_info.fee.clone().unwrap_or_default()
    }

    /// The transaction as a node takes it.
    pub fn signed_bytes(&self) -> Result<Vec<u8>, Error> {
        if self.signatures.is_empty() {
            return Err(Error::usage("the transaction is not signed; sign it with wasmd tx sign"));
        }
        let mut body = self.body.clone();
        for (number, message) in (1u64..).zip(&self.messages) {
            let unknown = |Undecoded { reason, .. }: &Undecoded| {
                Error::config(format!("message {number} cannot be encoded: {reason}"))
            };
            body.messages.push(message.as_ref().map_err(unknown)?.clone());
        }
        let (body_bytes, auth_info_bytes) = (body.encode_to_vec(), self.auth_info.encode_to_vec());
        Ok(TxRaw { body_bytes, auth_info_bytes, signatures: self.signatures.clone() }.encode_to_vec())
    }
}

/// An unsigned transaction. It lacks the fields that are new in the SDK 0.53, which older signers refuse.
pub fn unsigned(messages: &[Any], note: &str, fee: &Fee) -> Result<String, Error> {
    let messages: Result<Vec<String>, String> = messages.iter().map(message_json).collect();
    let (messages, memo) = (messages.map_err(Error::internal)?.join(","), Value::from(note));
    let fee = to_json(&Fee::full_name(), &fee.encode_to_vec()).map_err(Error::internal)?;
    let unused = r#""timeout_height":"0","extension_options":[],"non_critical_extension_options":[]"#;
    let body = format!(r#"{{"messages":[{messages}],"memo":{memo},{unused}}}"#);
    Ok(format!(r#"{{"body":{body},"auth_info":{{"signer_infos":[],"fee":{fee}}},"signatures":[]}}"#))
}

pub fn message_json(message: &Any) -> Result<String, String> {
    to_json(ANY, &message.encode_to_vec())
}

pub fn to_json(name: &str, bytes: &[u8]) -> Result<String, String> {
    let interface = Interface::recorded().map_err(reason)?;
    let kind = interface.message(name).ok_or_else(|| format!("unknown type {name}"))?;
    Codec::new(interface.pool().clone()).write(&kind, bytes)
}

/// Rejects the fields that the codec would skip, because another signer might sign them.
fn from_json<M: Message + Default>(name: &str, json: &str) -> Result<M, String> {
    let interface = Interface::recorded().map_err(reason)?;
    let kind = interface.message(name).ok_or_else(|| format!("unknown type {name}"))?;
    let bytes = Codec::new(interface.pool().clone()).read(&kind, json.as_bytes())?.encode_to_vec();
    let value = |json: &str| serde_json::from_str::<Value>(json).map_err(reason);
    assert_all_read(&value(json)?, &value(&to_json(name, &bytes)?)?)?;
    M::decode(bytes.as_slice()).map_err(reason)
}

/// `read` has the fields' protobuf names. `given` may also have their JSON names, as the node allows.
fn assert_all_read(given: &Value, read: &Value) -> Result<(), String> {
    match (given, read) {
        (Value::Object(given), _) => given.iter().try_for_each(|(name, value)| {
            if let Some(read) = read.get(name) {
                return assert_all_read(value, read);
            }
            match read.as_object().into_iter().flatten().find(|(field, _)| json_name(field) == *name) {
                Some((field, _)) if given.contains_key(field) => {
                    Err(format!("the field {field:?} is given twice, also as {name:?}"))
                }
                Some((_, read)) => assert_all_read(value, read),
                None => Err(format!("unknown field {name:?}")),
            }
        }),
        (Value::Array(given), Value::Array(read)) => {
            given.iter().zip(read).try_for_each(|(given, read)| assert_all_read(given, read))
        }
        _ => Ok(()),
    }
}

/// Such as `minDeposit` for `min_deposit`.
fn json_name(field: &str) -> String {
    let with_previous = std::iter::once(' ').chain(field.chars()).zip(field.chars());
    let letters = with_previous.filter(|(_, letter)| *letter != '_');
    letters
        .map(|(previous, letter)| if previous == '_' { letter.to_ascii_uppercase() } else { letter })
        .collect()
}

fn reason(error: impl ToString) -> String {
    error.to_string()
}
