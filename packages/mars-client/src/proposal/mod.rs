//! Proposals of the MarsDAO: parses proposal files, converts them to messages and simulates these as the DAO.

mod params;
mod simulation;

use std::path::Path;

use cosmwasm_std::{BankMsg, Binary, CosmosMsg, WasmMsg, to_json_binary};
use cw20::Cw20ExecuteMsg;
use mars_types::{AssetUnchecked, governance, treasury};
use serde::{Deserialize, Serialize};
use serde_json::Value;

pub use params::current_params;
pub use simulation::{DryRun, Simulated, dry_run};

use crate::amount::Amount;
use crate::network::Asset;
use crate::substitution::substitute_all;
use crate::{Error, Result, document, hyperlane, text};

/// A proposal file in TOML or JSON. `${NAME}` in messages stands for the address of a contract or key.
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
        self.messages.iter().map(|action| action.message(names, assets)).collect()
    }
}

impl Action {
    fn message(&self, names: &Names<'_>, assets: &[Asset]) -> Result<CosmosMsg> {
        let json =
            |msg: &Value| Ok::<_, Error>(Binary::from(substitute_all(msg, names)?.to_string().into_bytes()));
        Ok(match self {
            Self::Execute { contract, msg, funds } => {
                let (contract_addr, mut msg) = (names(contract)?, msg.clone());
                if let Some(terms) = msg.get_mut("set_route")
                    && names(hyperlane::KEY).is_ok_and(|address| address == contract_addr)
                {
                    hyperlane::terms::encode(terms)?;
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
                let amount_of = Amount::parse(amount, assets)?;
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
                            Some(msg) => Cw20ExecuteMsg::Send { contract: to, amount, msg: json(msg)? },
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
                let params = params::edited(contract, params, baseline.as_deref())?;
                let params = governance::ParamValue::deserialize(params)
                    .map_err(|error| Error::Usage(format!("the parameters of {contract}: {error}")))?;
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
];

#[cfg(test)]
mod tests {
    use std::fs;

    use mars_types::{airdrop, genesis, incentives, membership, vesting};
    use serde_json::json;

    use super::*;

    fn names(name: &str) -> Result<String> {
        Ok(format!("mars1{name}"))
    }

    fn assets() -> Vec<Asset> {
        vec![Asset::native("uusdc", "USDC", 6), Asset::cw20("mars1xms", "XMS", 6)]
    }

    fn messages(text: &str) -> Result<Vec<CosmosMsg>> {
        toml::from_str::<Proposal>(text).unwrap().messages(&names, &assets())
    }

    #[test]
    fn templates_are_valid_proposals() {
        for (kind, text) in TEMPLATES {
            let messages = messages(text);
            assert!(messages.is_ok(), "{kind}: {messages:?}");
            assert_eq!(messages.unwrap().is_empty(), *kind == "text");
        }
    }

    #[test]
    fn names_are_resolved_and_tokens_are_sent_with_a_message() {
        let (_, text) = TEMPLATES.iter().find(|(kind, _)| *kind == "send").unwrap();
        let CosmosMsg::Wasm(WasmMsg::Execute { contract_addr, msg, .. }) = &messages(text).unwrap()[0] else {
            panic!("a call");
        };
        assert_eq!(contract_addr, "mars1xms");
        let sent: Cw20ExecuteMsg = cosmwasm_std::from_json(msg).unwrap();
        let Cw20ExecuteMsg::Send { contract, amount, msg } = sent else { panic!("a send") };
        assert_eq!((contract.as_str(), amount.u128()), ("mars1staking", 1_000_000_000));
        assert_eq!(msg.as_slice(), br#"{"fund_emission":{}}"#);

        let (_, text) = TEMPLATES.iter().find(|(kind, _)| *kind == "spend").unwrap();
        let CosmosMsg::Wasm(WasmMsg::Execute { msg, .. }) = &messages(text).unwrap()[0] else {
            panic!("a call");
        };
        let msg: Value = serde_json::from_slice(msg).unwrap();
        assert_eq!(msg, json!({"withdraw_reserve": {"amount": "1000000", "recipient": "mars1voter"}}));
    }

    #[test]
    fn templates_have_valid_messages() {
        let messages_of = |kind: &str| -> Vec<(String, Binary)> {
            let (_, text) = TEMPLATES.iter().find(|(of, _)| *of == kind).unwrap();
            let message = |message: CosmosMsg| {
                let CosmosMsg::Wasm(WasmMsg::Execute { contract_addr, msg, .. }) = message else {
                    panic!("a call");
                };
                match cosmwasm_std::from_json(&msg) {
                    Ok(Cw20ExecuteMsg::Send { contract, msg, .. }) => (contract, msg),
                    _ => (contract_addr, msg),
                }
            };
            messages(text).unwrap().into_iter().map(message).collect()
        };
        let vesting = messages_of("vesting");
        assert!(cosmwasm_std::from_json::<vesting::Cw20HookMsg>(&vesting[0].1).is_ok());
        assert!(cosmwasm_std::from_json::<vesting::ExecuteMsg>(&vesting[1].1).is_ok());
        assert!(cosmwasm_std::from_json::<airdrop::Cw20HookMsg>(&messages_of("airdrop")[0].1).is_ok());
        assert!(cosmwasm_std::from_json::<airdrop::Cw20HookMsg>(&messages_of("airdrop-fund")[0].1).is_ok());
        assert!(cosmwasm_std::from_json::<airdrop::ExecuteMsg>(&messages_of("airdrop-cancel")[0].1).is_ok());
        let recover = messages_of("incentives-recover");
        assert!(cosmwasm_std::from_json::<incentives::ExecuteMsg>(&recover[0].1).is_ok());
        let incentives = messages_of("incentives");
        assert!(cosmwasm_std::from_json::<incentives::ExecuteMsg>(&incentives[0].1).is_ok());
        for (_, hook) in &incentives[1..3] {
            assert!(cosmwasm_std::from_json::<incentives::Cw20HookMsg>(hook).is_ok());
        }
        for (_, msg) in &incentives[3..] {
            assert!(cosmwasm_std::from_json::<mars_types::swap::ExecuteMsg>(msg).is_ok());
        }
        assert!(cosmwasm_std::from_json::<treasury::ExecuteMsg>(&messages_of("surplus")[0].1).is_ok());
        let launch = messages_of("launch");
        assert!(cosmwasm_std::from_json::<treasury::ExecuteMsg>(&launch[0].1).is_ok());
        assert!(cosmwasm_std::from_json::<vesting::ExecuteMsg>(&launch[1].1).is_ok());
        assert!(cosmwasm_std::from_json::<genesis::Cw20HookMsg>(&launch[2].1).is_ok());
        let membership::ExecuteMsg::CreateDrop { drop } =
            cosmwasm_std::from_json(&messages_of("drop")[0].1).unwrap()
        else {
            panic!("a drop");
        };
        assert_eq!(drop.check(1_800_000_000), Ok(()));
    }

    #[test]
    fn the_dao_creates_and_owns_a_delegator() {
        let (_, text) = TEMPLATES.iter().find(|(kind, _)| *kind == "delegator").unwrap();
        let CosmosMsg::Wasm(WasmMsg::Instantiate { admin, msg, .. }) = &messages(text).unwrap()[0] else {
            panic!("a new contract");
        };
        let msg: mars_types::delegator::InstantiateMsg = cosmwasm_std::from_json(msg).unwrap();
        assert_eq!((admin.as_deref(), msg.owner.as_str()), (Some("mars1governance"), "mars1governance"));
    }

    #[test]
    fn treasury_calls_another_dao() {
        let (_, text) = TEMPLATES.iter().find(|(kind, _)| *kind == "vote").unwrap();
        let CosmosMsg::Wasm(WasmMsg::Execute { contract_addr, msg, funds }) = &messages(text).unwrap()[0]
        else {
            panic!("a call");
        };
        assert_eq!((contract_addr.as_str(), funds.as_slice()), ("mars1treasury", &[][..]));
        let call: treasury::ExecuteMsg = cosmwasm_std::from_json(msg).unwrap();
        let treasury::ExecuteMsg::CallDao { contract, msg } = call else { panic!("a call of another DAO") };
        assert_eq!(contract, "mars1mars1address-of-the-other-dao");
        assert_eq!(msg.as_slice(), br#"{"vote":{"choice":"for","proposal":1}}"#);
    }

    #[test]
    fn coins_are_sent_without_a_message() {
        let text = "title = 't'\ndescription = 'd'\n[[messages]]\nsend = { to = 'voter', amount = '5USDC' }";
        let sent: CosmosMsg = BankMsg::Send {
            to_address: "mars1voter".into(),
            amount: cosmwasm_std::coins(5_000_000, "uusdc"),
        }
        .into();
        assert_eq!(messages(text).unwrap(), [sent]);
        let with = text.replace("'5USDC'", "'5USDC', msg = { x = 1 }");
        assert!(messages(&with).is_err());
    }

    #[test]
    fn the_coin_of_a_token_is_attached_by_its_id() {
        let attached = coins("5native:uxms, 7native:uusdc", &assets()).unwrap();
        assert_eq!(attached, [cosmwasm_std::coin(5, "uxms"), cosmwasm_std::coin(7, "uusdc")]);
        assert!(coins("5XMS", &assets()).is_err());
    }

    #[test]
    fn saved_proposals_can_be_loaded() {
        let text = |text: &str| text.to_string();
        let written = Proposal {
            title: text("Changes"),
            description: text("So that:\n\n- \"treasury\": at most 5 BTC"),
            messages: vec![
                Action::Execute {
                    contract: text("treasury"),
                    msg: json!({"update_asset": {"asset": {"native": "sats"}, "cap": "5", "list": [{"a": 1}, 2]}}),
                    funds: None,
                },
                Action::Migrate { contract: text("oracle"), code_id: 7, msg: json!({}) },
                Action::Send { to: text("staking"), amount: text("5XMS"), msg: None },
                Action::SetAdmin { contract: text("oracle"), admin: text("mars1a") },
            ],
        };
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("p.toml");
        fs::write(&path, written.to_toml().unwrap()).unwrap();
        assert_eq!(Proposal::load(&path).unwrap(), written);
        let null =
            Action::Execute { contract: text("x"), msg: json!({"a": {"guardian": null}}), funds: None };
        fs::write(&path, Proposal { messages: vec![null], ..written }.to_toml().unwrap()).unwrap();
        let read = Proposal::load(&path).unwrap().messages.remove(0);
        assert!(matches!(read, Action::Execute { msg, .. } if msg == json!({"a": {}})));
    }

    #[test]
    fn encoding_and_line_endings_do_not_matter() {
        let folder = tempfile::tempdir().unwrap();
        let load = |name: &str, bytes: &[u8]| {
            let path = folder.path().join(name);
            fs::write(&path, bytes).unwrap();
            Proposal::load(&path).unwrap()
        };
        let toml = "title = \"A well\"\ndescription = \"\"\"\nFor the\nvillage.\"\"\"\n";
        let expected = load("p.toml", toml.as_bytes());
        assert_eq!(expected.description, "For the\nvillage.");
        assert_eq!(load("windows.txt", toml.replace('\n', "\r\n").as_bytes()), expected);
        let json = "\u{feff}{\"title\": \"A well\", \"description\": \"For the\\r\\nvillage.\"}";
        for name in ["p.json", "P.JSON", "p.txt"] {
            assert_eq!(load(name, json.as_bytes()), expected, "{name}");
        }
    }

    #[test]
    fn errors_name_the_mistake() {
        let folder = tempfile::tempdir().unwrap();
        let refused = |name: &str, text: &str| {
            let file = folder.path().join(name);
            fs::write(&file, text).unwrap();
            Proposal::load(&file).map(|_| ()).unwrap_err().to_string()
        };
        assert!(refused("a.toml", "title = 't'\ndescripton = 'd'").contains("descripton"));
        assert!(
            refused("a.json", r#"{"title": "t", "description": "d", "messages": [{"burn": {}}]}"#)
                .contains("burn")
        );
        assert!(Proposal::load(&folder.path().join("none.toml")).is_err());
    }
}
