//! Modules of wasmd without any data: IBC, groups, NFTs, the circuit breaker and the community pool. Lists
//! are empty, and the responses of other methods are defined here.

use mars_codec::error::{Error, GrpcCode, Kind, Result};
use mars_codec::gotext;
use mars_codec::interface::Interface;
use prost::Message;
use prost_reflect::{DynamicMessage, MethodDescriptor, ReflectMessage};
use serde_json::{Value, json};

use crate::{Call, invalid_request};

/// The fixed response of a method. Request fields and `{bond_denom}` are replaced.
enum Fixed {
    /// A response in JSON.
    Responds(&'static str),
    /// A gRPC status `NOT_FOUND`.
    NotFound(&'static str),
    /// An error of a module.
    Fails(Kind, &'static str),
}

use Fixed::{Fails, NotFound, Responds};

const fn kind(codespace: &'static str, code: u32, text: &'static str) -> Kind {
    Kind { codespace, code, text }
}

const NO_GROUP: Kind = kind("sdk", 38, "not found");
const NO_CHANNEL: Fixed = NotFound("port-id: {port_id}, channel-id {channel_id}: channel not found");
const NO_PACKETS: Fixed = NotFound("port ID ({port_id}) channel ID ({channel_id}): channel not found");
const NO_CLIENT: Fixed = NotFound("{client_id}: light client not found");
const NO_CONNECTION: Fixed = NotFound("connection-id: {connection_id}: connection not found");
const NO_UPGRADE: Fixed = NotFound("upgrade plan not found");

/// The responses of methods that do not return a list.
fn fixed(service: &str, method: &str) -> Option<Fixed> {
    Some(match (service, method) {
        ("cosmos.circuit.v1.Query", "DisabledList") => Responds("{}"),
        ("cosmos.circuit.v1.Query", "Account") => {
            Fails(kind("collections", 1, "collections: not found"), "{address}")
        }
        ("cosmos.group.v1.Query", "GroupInfo" | "GroupPolicyInfo") => Fails(NO_GROUP, "group"),
        ("cosmos.group.v1.Query", "Proposal" | "TallyResult") => Fails(NO_GROUP, "load proposal"),
        ("cosmos.group.v1.Query", "VoteByProposalVoter") => Fails(NO_GROUP, "load vote"),
        ("cosmos.nft.v1beta1.Query", "Balance" | "Owner" | "Supply") => Responds("{}"),
        ("cosmos.nft.v1beta1.Query", "NFT") => {
            Fails(kind("nft", 6, "nft does not exist"), "not found nft: class: {class_id}, id: {id}")
        }
        ("cosmos.nft.v1beta1.Query", "Class") => {
            Fails(kind("nft", 4, "nft class does not exist"), "not found class: {class_id}")
        }
        ("cosmos.protocolpool.v1.Query", "CommunityPool" | "ContinuousFunds") => Responds("{}"),
        ("cosmos.protocolpool.v1.Query", "ContinuousFund") => NotFound("not found {recipient}"),
        ("cosmos.protocolpool.v1.Query", "Params") => Responds(
            r#"{"params":{"enabled_distribution_denoms":["{bond_denom}"],"distribution_frequency":"1"}}"#,
        ),
        ("ibc.applications.interchain_accounts.controller.v1.Query", "Params") => {
            Responds(r#"{"params":{"controller_enabled":true}}"#)
        }
        ("ibc.applications.interchain_accounts.controller.v1.Query", "InterchainAccount") => NotFound(
            "failed to retrieve account address for icacontroller-{owner} on connection {connection_id}",
        ),
        ("ibc.applications.interchain_accounts.host.v1.Query", "Params") => {
            Responds(r#"{"params":{"host_enabled":true,"allow_messages":["*"]}}"#)
        }
        ("ibc.applications.transfer.v1.Query", "Params") => {
            Responds(r#"{"params":{"send_enabled":true,"receive_enabled":true}}"#)
        }
        ("ibc.applications.transfer.v1.Query", "Denom") => NotFound("{hash}: denomination not found"),
        ("ibc.applications.transfer.v1.Query", "DenomHash") => NotFound("{trace}: denomination not found"),
        ("ibc.applications.transfer.v1.Query", "EscrowAddress") => NO_PACKETS,
        ("ibc.applications.transfer.v1.Query", "TotalEscrowForDenom") => {
            Responds(r#"{"amount":{"denom":"{denom}","amount":"0"}}"#)
        }
        ("ibc.core.channel.v1.Query", "Channel" | "ChannelClientState" | "ChannelConsensusState") => {
            NO_CHANNEL
        }
        ("ibc.core.channel.v1.Query", "Channels" | "ConnectionChannels") => return None,
        ("ibc.core.channel.v1.Query", _) => NO_PACKETS,
        ("ibc.core.client.v1.Query", "ClientState" | "ConsensusState" | "VerifyMembership") => NO_CLIENT,
        ("ibc.core.client.v1.Query", "ClientStatus") => Responds(r#"{"status":"Unknown"}"#),
        ("ibc.core.client.v1.Query", "ClientCreator") => Responds("{}"),
        ("ibc.core.client.v1.Query", "ClientParams") => Responds(r#"{"params":{"allowed_clients":["*"]}}"#),
        ("ibc.core.client.v1.Query", "UpgradedClientState" | "UpgradedConsensusState") => NO_UPGRADE,
        ("ibc.core.connection.v1.Query", "ConnectionParams") => {
            Responds(r#"{"params":{"max_expected_time_per_block":"30000000000"}}"#)
        }
        ("ibc.core.connection.v1.Query", "ClientConnections") => {
            NotFound("{client_id}: light client connection paths not found")
        }
        ("ibc.core.connection.v1.Query", "Connection") => NotFound("{connection_id}: connection not found"),
        ("ibc.core.connection.v1.Query", method) if method != "Connections" => NO_CONNECTION,
        _ => return None,
    })
}

const MODULES: [&str; 10] = [
    "cosmos.circuit.v1.Query",
    "cosmos.group.v1.Query",
    "cosmos.nft.v1beta1.Query",
    "cosmos.protocolpool.v1.Query",
    "ibc.applications.interchain_accounts.controller.v1.Query",
    "ibc.applications.interchain_accounts.host.v1.Query",
    "ibc.applications.transfer.v1.Query",
    "ibc.core.channel.v1.Query",
    "ibc.core.client.v1.Query",
    "ibc.core.connection.v1.Query",
];

pub fn answer(call: &Call<'_>, service: &str, method: &str) -> Option<Result<Vec<u8>>> {
    if !MODULES.contains(&service) {
        return None;
    }
    let descriptor = Interface::recorded().ok()?.method(call.path)?;
    Some(handle(call, descriptor, fixed(service, method)))
}

/// The error for an invalid IBC request.
fn malformed(method: &MethodDescriptor, request: &DynamicMessage) -> Option<String> {
    let value =
        |name: &str| request.get_field_by_name(name).and_then(|value| value.as_str().map(str::to_owned));
    match method.parent_service().full_name() {
        "ibc.applications.transfer.v1.Query" if method.name() == "Denom" => {
            let hash = value("hash")?;
            let reason = match gotext::hex(hash.strip_prefix("ibc/").unwrap_or(&hash)) {
                Ok(bytes) if [0, 32].contains(&bytes.len()) => return None,
                Ok(bytes) => format!("expected size to be 32 bytes, got {} bytes", bytes.len()),
                Err(reason) => reason,
            };
            Some(format!("invalid denom trace hash: , error: {reason}"))
        }
        service if service.starts_with("ibc.core.") => {
            let ids = ["port_id", "channel_id", "client_id", "connection_id", "connection"];
            let is_blank = ids.iter().filter_map(|name| value(name)).any(|id| id.trim().is_empty());
            is_blank.then(|| "identifier cannot be blank: invalid identifier".to_owned())
        }
        _ => None,
    }
}

fn handle(call: &Call<'_>, method: &MethodDescriptor, fixed: Option<Fixed>) -> Result<Vec<u8>> {
    let request = DynamicMessage::decode(method.input(), call.request)
        .map_err(|error| invalid_request(call.path, call.request, &error))?;
    if let Some(reason) = malformed(method, &request) {
        return Err(GrpcCode::InvalidArgument.error(reason));
    }
    let answer = match fixed {
        Some(NotFound(text)) => return Err(GrpcCode::NotFound.error(replace_fields(text, call, &request))),
        Some(Fails(kind, text)) => return Err(kind.wrap(replace_fields(text, call, &request))),
        Some(Responds(json)) => serde_json::from_str(json)
            .map_err(Error::panic)
            .map(|json| replace_in_json(json, call, &request))?,
        None => empty_list(call, method),
    };
    let answer = DynamicMessage::deserialize(method.output(), answer).map_err(Error::panic)?;
    Ok(answer.encode_to_vec())
}

/// An empty list. IBC responses also include the height.
fn empty_list(call: &Call<'_>, method: &MethodDescriptor) -> Value {
    let mut answer = json!({ "pagination": {} });
    if method.output().get_field_by_name("height").is_some() {
        let revision = call.ctx.app.chain_id.rsplit_once('-').and_then(|(_, number)| number.parse().ok());
        let height =
            json!({ "revision_number": revision.unwrap_or(0_u64), "revision_height": call.ctx.block.height });
        answer.as_object_mut().map(|answer| answer.insert("height".to_owned(), height));
    }
    answer
}

/// Replaces `{bond_denom}` and the names of request fields in `text`.
fn replace_fields(text: &str, call: &Call<'_>, request: &DynamicMessage) -> String {
    let text = text.replace("{bond_denom}", &call.ctx.app.bond_denom);
    request.descriptor().fields().fold(text, |text, field| match request.get_field(&field).as_str() {
        Some(value) => text.replace(&format!("{{{}}}", field.name()), value),
        None => text,
    })
}

fn replace_in_json(answer: Value, call: &Call<'_>, request: &DynamicMessage) -> Value {
    match answer {
        Value::String(text) => Value::String(replace_fields(&text, call, request)),
        Value::Array(items) => items.into_iter().map(|item| replace_in_json(item, call, request)).collect(),
        Value::Object(fields) => {
            fields.into_iter().map(|(name, value)| (name, replace_in_json(value, call, request))).collect()
        }
        other => other,
    }
}
