//! Proposals of the MarsDAO: parses proposal files, converts them to messages and simulates these as the DAO.

pub mod backing_settings;
mod params;
mod quantity;
mod simulation;
mod units;

use std::path::Path;

use cosmwasm_std::{BankMsg, Binary, CosmosMsg, WasmMsg, to_json_binary};
use cw20::Cw20ExecuteMsg;
use mars_types::{AssetUnchecked, Contract, governance, treasury};
use serde::{Deserialize, Serialize};
use serde_json::Value;

pub use params::current_params;
pub use simulation::{DryRun, Simulated, dry_run};
pub use units::Units;

use crate::interchain::{erc20, hyperlane, ibc};
use crate::io::substitution::substitute_all;
use crate::io::{document, text};
use crate::network::Asset;
use crate::network::amount::{Amount, AmountError};
use crate::protocol::decode::{self, Form};
use crate::protocol::older;
use crate::{Error, Result};

/// A proposal file in TOML or JSON. `${NAME}` in messages stands for the address of a contract or key, and
/// numbers can have units, like `"100000XMS"`, `"7d"` and `"0.5%"`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Proposal {
    pub title: String,
    pub description: String,
    /// In order of execution.
    #[serde(default)]
    pub messages: Vec<Action>,
}

/// A message in a proposal file.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Action {
    /// Executes a contract.
    Execute {
        /// Name or address of a contract.
        contract: String,
        msg: Value,
        /// Coins of the DAO to send with the message, like `5MARS`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        funds: Option<String>,
    },
    /// Makes the treasury call another DAO, for example to vote with tokens that it holds there.
    CallDao { contract: String, msg: Value },
    /// Sends coins or tokens of the DAO. Tokens can be sent with a message for the receiving contract.
    Send {
        to: String,
        amount: String,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        msg: Option<Value>,
    },
    /// Migrates a contract to a new code.
    Migrate { contract: String, code_id: u64, msg: Value },
    /// Sets who can migrate a contract.
    SetAdmin { contract: String, admin: String },
    /// Changes the named parameters of a contract, and no others.
    PatchParams {
        contract: String,
        params: Value,
        /// The parameters that a template listed, as JSON. Those of `params` that were not edited are left out.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        baseline: Option<String>,
    },
    /// Creates a contract, whose admin is the DAO.
    Instantiate { code_id: u64, label: String, msg: Value },
}

/// Resolves the name of an account or contract.
pub type Names<'a> = dyn Fn(&str) -> Result<String> + Sync + 'a;

impl Proposal {
    /// Loads a proposal file, or standard input if `path` is `-`.
    pub fn load(path: &Path) -> Result<Self> {
        let file: Self = document::load("proposal file", path)?;
        // Texts in JSON can contain carriage returns, which would be stored on the chain permanently.
        let (title, description) = (text::unix_lines(&file.title), text::unix_lines(&file.description));
        Ok(Self { title, description, ..file })
    }

    /// Serializes the proposal to TOML.
    ///
    /// # Errors
    /// If TOML does not support a number in a message.
    pub fn to_toml(&self) -> Result<String> {
        let file = serde_json::to_value(self).map_err(|e| Error::Internal(e.to_string()))?;
        toml::to_string(&without_nulls(file))
            .map_err(|e| Error::Usage(format!("the proposal {:?} cannot be written: {e}", self.title)))
    }

    /// The messages to submit.
    pub fn messages(&self, names: &Names<'_>, assets: &[Asset]) -> Result<Vec<CosmosMsg>> {
        self.encode(&Units::new(names, assets))
    }

    fn encode(&self, units: &Units<'_>) -> Result<Vec<CosmosMsg>> {
        let message = |(number, action): (u64, &Action)| {
            action.message(units).map_err(|error| error.located(format_args!("message {number}")))
        };
        (1..).zip(&self.messages).map(message).collect()
    }
}

impl Action {
    fn message(&self, units: &Units<'_>) -> Result<CosmosMsg> {
        let Units { names, assets, .. } = *units;
        let written = serde_json::to_value(self).map_err(|e| Error::Internal(e.to_string()))?;
        erc20::check_all(&written).map_err(|error| Error::Usage(error.to_string()))?;
        check_receivers(&written)?;
        let read =
            |contract: &str, form, msg: &Value| units.read(contract, form, &substitute_all(msg, names)?);
        let json =
            |msg: &Value| Ok::<_, Error>(Binary::from(substitute_all(msg, names)?.to_string().into_bytes()));
        Ok(match self {
            Self::Execute { contract, msg, funds } => {
                let (contract_addr, mut msg) = (names(contract)?, read(contract, Form::Execute, msg)?);
                if let Some(terms) = msg.get_mut("set_route")
                    && names(hyperlane::KEY).is_ok_and(|address| address == contract_addr)
                {
                    hyperlane::terms::encode(terms)?;
                }
                if let Some(source) = msg.pointer_mut("/set_source/source")
                    && units.contract(contract) == Some(Contract::Oracle)
                {
                    older::add_feeder_memory(source);
                }
                let funds = funds.as_deref().map_or(Ok(vec![]), |text| coins(text, assets))?;
                WasmMsg::Execute { contract_addr, msg: json(&msg)?, funds }.into()
            }
            Self::CallDao { contract, msg } => {
                let call = treasury::ExecuteMsg::CallDao { contract: names(contract)?, msg: json(msg)? };
                WasmMsg::Execute { contract_addr: names("treasury")?, msg: binary(&call)?, funds: vec![] }
                    .into()
            }
            Self::Send { to, amount, msg } => {
                let amount_of = Amount::parse(amount, assets).map_err(|error| match error {
                    AmountError::Unknown { unit, .. } if unit == "LP" => Error::Usage(format!(
                        "{amount:?} names no pool; the LP token of pool 1 is MLP-1, as in \"1000 MLP-1\""
                    )),
                    error => error.into(),
                })?;
                let msg = msg.as_ref().map(|msg| read(to, Form::Hook, msg)).transpose()?;
                let to = names(to)?;
                match (amount_of.asset.cw20_address(), msg) {
                    (None, None) => BankMsg::Send { to_address: to, amount: coins(amount, assets)? }.into(),
                    (None, Some(_)) => {
                        return Err(Error::Usage(format!(
                            "{amount} is a coin, not a token; to attach coins to a message use execute"
                        )));
                    }
                    (Some(token), msg) => {
                        let amount = amount_of.value;
                        let send = match msg {
                            None => Cw20ExecuteMsg::Transfer { recipient: to, amount },
                            Some(msg) => Cw20ExecuteMsg::Send { contract: to, amount, msg: json(&msg)? },
                        };
                        WasmMsg::Execute { contract_addr: token.into(), msg: binary(&send)?, funds: vec![] }
                            .into()
                    }
                }
            }
            Self::Migrate { contract, code_id, msg } => {
                WasmMsg::Migrate { contract_addr: names(contract)?, new_code_id: *code_id, msg: json(msg)? }
                    .into()
            }
            Self::PatchParams { contract, params, baseline } => {
                let params = params::edited(units, contract, params, baseline.as_deref())?;
                let params = governance::ParamValue::deserialize(&params).map_err(|error| {
                    let reason =
                        units.contract(contract).and_then(|kind| decode::patch(kind, &params).message.err());
                    Error::Usage(format!(
                        "the parameters of {contract}: {}",
                        reason.unwrap_or(error.to_string())
                    ))
                })?;
                let patch = governance::ExecuteMsg::PatchParams { contract: names(contract)?, params };
                WasmMsg::Execute { contract_addr: names("governance")?, msg: binary(&patch)?, funds: vec![] }
                    .into()
            }
            Self::Instantiate { code_id, label, msg } => WasmMsg::Instantiate {
                admin: Some(names("governance")?),
                code_id: *code_id,
                msg: json(msg)?,
                funds: vec![],
                label: label.clone(),
            }
            .into(),
            Self::SetAdmin { contract, admin } => {
                WasmMsg::UpdateAdmin { contract_addr: names(contract)?, admin: names(admin)? }.into()
            }
        })
    }
}

/// Injective rejects an IBC transfer to `0x…`. A file does not say where its channel leads, but bech32 works on every chain.
fn check_receivers(value: &Value) -> Result<()> {
    let text = |field| value.get(field).and_then(Value::as_str);
    if let Some(receiver) = text("receiver").or(text("remote_address"))
        && text("channel").is_some_and(|channel| channel.starts_with("channel-"))
        && ibc::is_hex_receiver(receiver)
    {
        return Err(Error::Usage(format!(
            "write the receiver {} as the account's bech32 address, like inj1… on Injective",
            text::quoted(receiver)
        )));
    }
    match value {
        Value::Array(items) => items.iter().try_for_each(check_receivers),
        Value::Object(fields) => fields.values().try_for_each(check_receivers),
        _ => Ok(()),
    }
}

/// TOML has no null. Contracts treat missing fields like null.
fn without_nulls(value: Value) -> Value {
    match value {
        Value::Object(fields) => {
            let fields = fields.into_iter().filter(|(_, value)| !value.is_null());
            Value::Object(fields.map(|(name, value)| (name, without_nulls(value))).collect())
        }
        Value::Array(list) => Value::Array(list.into_iter().map(without_nulls).collect()),
        other => other,
    }
}

fn binary(msg: &impl Serialize) -> Result<Binary> {
    to_json_binary(msg).map_err(|e| Error::Internal(e.to_string()))
}

fn coins(text: &str, assets: &[Asset]) -> Result<Vec<cosmwasm_std::Coin>> {
    let coin = |amount: Amount| match amount.asset.cw20_address() {
        None => Ok(cosmwasm_std::Coin { denom: amount.asset.base, amount: amount.value }),
        Some(_) => Err(Error::Usage(format!("{amount} is a token, not a coin"))),
    };
    // The coin of USDM or XMS has no entry of its own, so it is named by its id.
    let ids =
        text.split(',').filter_map(|part| Some(AssetUnchecked::native(part.trim().split_once("native:")?.1)));
    let unlisted = ids.filter(|id| assets.iter().all(|asset| AssetUnchecked::from(asset) != *id));
    let assets: Vec<Asset> = assets.iter().cloned().chain(unlisted.map(|id| Asset::unnamed(&id))).collect();
    Amount::parse_list(text, &assets)?.into_iter().map(coin).collect()
}

macro_rules! templates {
    ($($kind:literal),* $(,)?) => {
        &[$(($kind, include_str!(concat!("templates/", $kind, ".toml")))),*]
    };
}

/// Templates of proposal files, by kind.
pub const TEMPLATES: &[(&str, &str)] = templates![
    "text",
    "params",
    "asset",
    "foreign-asset",
    "price",
    "recovery",
    "vote",
    "chain-vote",
    "spend",
    "send",
    "migrate",
    "guardian",
    "dao",
    "votes",
    "contracts",
    "vesting",
    "airdrop",
    "airdrop-cancel",
    "airdrop-fund",
    "incentives-recover",
    "incentives",
    "launch",
    "surplus",
    "fees",
    "drop",
    "delegator",
    "delegator-stake",
    "delegator-unstake",
    "delegator-vote",
    "delegator-propose",
    "bond",
    "bond-propose",
    "gateway-sweep",
    "stage-2",
    "reserve-limits",
    "hyperlane",
    "hyperlane-route",
    "collection",
    "drop-list",
    "drop-reward",
];

#[cfg(test)]
mod tests;
