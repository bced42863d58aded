//! The messages of a chain proposal that have rules of their own, read from the chain's JSON.

use cosmwasm_std::Uint64;
use serde::Deserialize;
use serde_json::Value;

use super::module_params::Fields;

#[derive(Debug, Deserialize)]
#[serde(tag = "@type")]
pub enum ChainMessage {
    /// Of any module, such as `cosmos.gov.v1`.
    #[serde(skip)]
    UpdateParams { module: String, params: Fields },
    #[serde(rename = "/cosmwasm.wasm.v1.MsgUpdateInstantiateConfig")]
    UpdateInstantiateConfig { code_id: Uint64, new_instantiate_permission: AccessConfig },
    #[serde(rename = "/cosmos.bank.v1beta1.MsgSetSendEnabled")]
    SetSendEnabled {
        send_enabled: Vec<SendEnabled>,
        #[serde(default)]
        use_default_for: Vec<String>,
    },
    #[serde(rename = "/cosmos.circuit.v1.MsgTripCircuitBreaker")]
    TripCircuitBreaker { msg_type_urls: Vec<String> },
    /// Any other message, or one that lacks a field.
    #[serde(skip)]
    Other { type_url: String },
}

/// Who may instantiate a code.
#[derive(Debug, Deserialize)]
pub struct AccessConfig {
    pub permission: String,
    pub addresses: Vec<String>,
}

#[derive(Debug, Deserialize)]
pub struct SendEnabled {
    pub denom: String,
    pub enabled: bool,
}

impl ChainMessage {
    pub fn read(json: &Value) -> Self {
        let type_url = json["@type"].as_str().unwrap_or_default();
        let typed = match type_url.strip_prefix('/').and_then(|name| name.strip_suffix(".MsgUpdateParams")) {
            Some(module) => params(json).map(|params| Self::UpdateParams { module: module.into(), params }),
            None => Self::deserialize(json).ok(),
        };
        typed.unwrap_or_else(|| Self::Other { type_url: type_url.into() })
    }
}

fn params(message: &Value) -> Option<Fields> {
    if let Some(params) = message.get("params") {
        return params.as_object().cloned();
    }
    // Those of consensus are fields of the message itself, and an omitted group stays as it is.
    let mut groups = message.as_object()?.clone();
    groups.retain(|_, group| group.is_object());
    Some(groups)
}
