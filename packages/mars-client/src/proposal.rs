//! Proposals of the MarsDAO: parses proposal files, converts them to messages and simulates these as the DAO.

use std::path::Path;

use cosmrs::Any;
use cosmrs::proto::cosmos::base::v1beta1::Coin;
use cosmwasm_std::{BankMsg, Binary, CosmosMsg, WasmMsg, to_json_binary};
use cw20::Cw20ExecuteMsg;
use mars_types::treasury;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::amount::Amount;
use crate::chain::Chain;
use crate::deploy::substitute_all;
use crate::message::{self, Instance};
use crate::network::Asset;
use crate::{Error, Refused, Result, document, text, tx};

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
}

/// Resolves the name of an account or contract.
pub type Names<'a> = dyn Fn(&str) -> Result<String> + Sync + 'a;

impl Proposal {
    /// Loads a proposal file, or standard input if `path` is `-`.
    pub fn load(path: &Path) -> Result<Self> {
        let file: Self = document::load("proposal file", path)?;
        // Texts in JSON can contain \r
        // , which would be stored on the chain permanently.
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
            Self::Execute { contract, msg, funds } => WasmMsg::Execute {
                contract_addr: names(contract)?,
                msg: json(msg)?,
                funds: funds.as_deref().map_or(Ok(vec![]), |text| coins(text, assets))?,
            }
            .into(),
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
    Amount::parse_list(text, assets)?.into_iter().map(coin).collect()
}

/// The result of simulating a proposal's messages in a single transaction, as the DAO and on the state of the
/// latest block (R65).
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DryRun {
    pub outcome: Simulated,
    /// A description for people, also stored in the proposal.
    pub text: String,
}

/// The outcome of a simulation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Simulated {
    Succeeds,
    /// The chain would reject them.
    Fails(Refused),
    /// The messages cannot be simulated.
    Unknown,
}

/// Simulates the messages of a proposal without signing or sending anything. A failing message is a result,
/// not an error.
///
pub async fn dry_run(chain: &Chain, dao: &str, messages: &[CosmosMsg]) -> Result<DryRun> {
    let messages: Vec<Any> = match messages.iter().map(|message| any(message, dao)).collect() {
        Ok(messages) => messages,
        Err(kind) => {
            let text = format!("{kind} cannot be simulated");
            return Ok(DryRun { outcome: Simulated::Unknown, text });
        }
    };
    let height = chain.status().await?.height;
    let all = match messages.len() {
        0 => return Ok(DryRun { outcome: Simulated::Succeeds, text: "no messages".into() }),
        1 => "the message succeeds".into(),
        count => format!("all {count} messages succeed"),
    };
    match tx::simulate_for_contract(chain, &messages).await {
        Ok(gas) => {
            let text = format!("after block {height} {all}, with gas {gas}");
            Ok(DryRun { outcome: Simulated::Succeeds, text })
        }
        Err(Error::Rejected(refused)) => {
            let text = format!("after block {height} it fails: {refused}");
            Ok(DryRun { outcome: Simulated::Fails(refused), text })
        }
        Err(other) => Err(other),
    }
}

/// Converts a message of the DAO for a transaction, or describes why that is not possible.
fn any(message: &CosmosMsg, dao: &str) -> Result<Any, &'static str> {
    let coins = |coins: &[cosmwasm_std::Coin]| {
        let coin =
            |coin: &cosmwasm_std::Coin| Coin { denom: coin.denom.clone(), amount: coin.amount.to_string() };
        coins.iter().map(coin).collect::<Vec<_>>()
    };
    let json = |msg: &Binary| serde_json::from_slice::<Value>(msg).map_err(|_| "a message that is not JSON");
    Ok(match message {
        CosmosMsg::Bank(BankMsg::Send { to_address, amount }) => {
            message::bank_send(dao, to_address, coins(amount))
        }
        CosmosMsg::Wasm(WasmMsg::Execute { contract_addr, msg, funds }) => {
            message::execute_raw(dao, contract_addr, msg.to_vec(), coins(funds))
        }
        CosmosMsg::Wasm(WasmMsg::Migrate { contract_addr, new_code_id, msg }) => {
            message::migrate(dao, contract_addr, *new_code_id, &json(msg)?)
        }
        CosmosMsg::Wasm(WasmMsg::UpdateAdmin { contract_addr, admin }) => {
            message::set_admin(dao, contract_addr, Some(admin))
        }
        CosmosMsg::Wasm(WasmMsg::ClearAdmin { contract_addr }) => {
            message::set_admin(dao, contract_addr, None)
        }
        CosmosMsg::Wasm(WasmMsg::Instantiate { admin, code_id, msg, funds, label }) => {
            let instance = Instance {
                code_id: *code_id,
                label: label.clone(),
                admin: admin.clone(),
                msg: json(msg)?,
                funds: coins(funds),
            };
            message::instantiate(dao, instance)
        }
        _ => return Err("a message of this kind"),
    })
}

/// Templates of proposal files.
pub const TEMPLATES: &[(&str, &str)] = &[
    (
        "text",
        r#"title = "The question to decide"
description = "The reasons. A proposal without messages is a vote on a text."
"#,
    ),
    (
        "params",
        r#"title = "Unbond in eight days"
description = "The reasons. All parameters are replaced, so all are listed; see marsd query staking config."

[[messages]]
[messages.execute]
contract = "staking"
msg = { update_params = { params = { unbonding = 691200, buy_back_window = 86400 } } }
"#,
    ),
    (
        "asset",
        r#"title = "Lower the cap of BUSD"
description = "The reasons. The cap is in base units of the asset."

[[messages]]
[messages.execute]
contract = "treasury"
msg = { update_asset = { asset = { native = "ubusd" }, cap = "25000000000000" } }
"#,
    ),
    (
        "foreign-asset",
        r#"title = "A coin of another chain backs USDM"
description = """
The reasons. marsd tx gov template foreign-asset ibc/HASH fills in a coin and checks where it comes from. The
chain does not know its decimals: look them up at the issuer, because they can never be changed. The first cap is
10,000 whole coins; raise it when minting has worked."""

[[messages]]
[messages.execute]
contract = "oracle"
[messages.execute.msg.set_source]
asset = { native = "ibc/0000000000000000000000000000000000000000000000000000000000000000" }
[messages.execute.msg.set_source.source.feeders]
feeders = ["${feeder1}", "${feeder2}", "${feeder3}"]
rules = { max_age = 120, deviation = 200, memory = 600, min_fresh = 3 }

[[messages]]
[messages.execute]
contract = "swap"
[messages.execute.msg.register_native]
denom = "ibc/0000000000000000000000000000000000000000000000000000000000000000"
decimals = 6

[[messages]]
[messages.execute]
contract = "treasury"
[messages.execute.msg.register_asset]
asset = { native = "ibc/0000000000000000000000000000000000000000000000000000000000000000" }
level = "stable"
decimals = 6
cap = "10000000000"
"#,
    ),
    (
        "price",
        r#"title = "Price XMS by its pool"
description = """
The reasons. Half an hour after its first liquidity, a pool provides a price. The feeders remain: if both prices differ by more
than 5 %, XMS has none. Do not change the feeders and their rules, see marsd query oracle sources: any change discards their
reports, and XMS has no price until they report again."""

[[messages]]
[messages.execute]
contract = "oracle"
[messages.execute.msg.set_source]
asset = { cw20 = "${xms}" }
[messages.execute.msg.set_source.source.guarded]
bound = 500
[[messages.execute.msg.set_source.source.guarded.sources]]
[messages.execute.msg.set_source.source.guarded.sources.twap]
swap = "${swap}"
pools = [1]
rules = { min_depth = "50000000000", min_age = 1800 }
[[messages.execute.msg.set_source.source.guarded.sources]]
[messages.execute.msg.set_source.source.guarded.sources.feeders]
feeders = ["${feeder1}", "${feeder2}", "${feeder3}"]
rules = { max_age = 120, deviation = 200, memory = 600, min_fresh = 3 }
"#,
    ),
    (
        "recovery",
        r#"title = "Start recovery"
description = "The reasons. Recovery ends with end_recovery = {}, or automatically once XMS can cover redemptions again."

[[messages]]
[messages.execute]
contract = "treasury"
msg = { declare_recovery = {} }
"#,
    ),
    (
        "vote",
        r#"title = "Vote in another DAO"
description = "The reasons. The treasury votes with the voting power that it has there or that was delegated to it. The message must be named vote or cast_vote."

[[messages]]
[messages.call_dao]
contract = "mars1address-of-the-other-dao"
msg = { vote = { proposal = 1, choice = "for" } }
"#,
    ),
    (
        "chain-vote",
        r#"title = "Vote in the chain's own governance"
description = "The reasons. The treasury votes with its staked coins: yes, no, abstain or no_with_veto."

[[messages]]
[messages.execute]
contract = "treasury"
msg = { vote_chain = { proposal = 1, option = "yes" } }
"#,
    ),
    (
        "spend",
        r#"title = "Pay the auditors"
description = "The reasons. The treasury pays XMS from its reserve."

[[messages]]
[messages.execute]
contract = "treasury"
msg = { withdraw_reserve = { amount = "1000000", recipient = "${voter}" } }
"#,
    ),
    (
        "send",
        r#"title = "Send tokens of the DAO"
description = "The reasons. Coins or tokens; tokens can be sent with a message, for example to fund an emission."

[[messages]]
[messages.send]
to = "staking"
amount = "1000XMS"
msg = { fund_emission = {} }
"#,
    ),
    (
        "migrate",
        r#"title = "New code for the oracle"
description = "The reasons. Store the code first: marsd tx wasm store."

[[messages]]
[messages.migrate]
contract = "oracle"
code_id = 1
msg = {}
"#,
    ),
    (
        "guardian",
        r#"title = "Replace the guardian"
description = "The reasons. Guardians cannot veto proposals that only replace guardians. The sunset can never be extended."

[[messages]]
[messages.execute]
contract = "governance"
msg = { set_guardian = { guardian = { address = "${keeper}", sunset = 1900000000 } } }

[[messages]]
[messages.execute]
contract = "treasury"
msg = { set_guardian = { guardian = { address = "${keeper}", sunset = 1900000000 } } }
"#,
    ),
    (
        "dao",
        r#"title = "Extend the voting period"
description = "The reasons. All parameters of the DAO are replaced, so all are listed; see marsd query gov config."

[[messages]]
[messages.execute]
contract = "governance"
[messages.execute.msg.update_params.params]
threshold = 25
quorum = 250
heavy_quorum = 1000
delay = 86400
voting = 604800
timelock = 172800
grace = 1209600
"#,
    ),
    (
        "votes",
        r#"title = "Add a source of voting power"
description = "The reasons. A source provides the voting power of every account at every height, like staking."

[[messages]]
[messages.execute]
contract = "governance"
msg = { update_sources = { add = ["mars1address-of-a-source"], remove = [] } }
"#,
    ),
    (
        "contracts",
        r#"title = "Add a contract to the protocol"
description = """
The reasons. The DAO can then accept its ownership. The role determines which of its messages are light: treasury, oracle, swap,
staking or collector. For the role other, all messages are heavy."""

[[messages]]
[messages.execute]
contract = "governance"
msg = { update_contracts = { add = [{ role = "other", address = "mars1address-of-the-contract" }], remove = [] } }
"#,
    ),
    (
        "vesting",
        r#"title = "XMS for the team, over three years"
description = """
Why. The plan releases its XMS in 36 steps of 30 days from the launch on; start = { at = 1900000000 } starts it at that time
instead. Assigning XMS to accounts cannot be undone. The rest can be withdrawn with recover."""

[[messages]]
[messages.send]
to = "vesting"
amount = "1000XMS"
msg = { open = { name = "team", schedule = { start = "at_launch", period = 2592000, count = 36 } } }

[[messages]]
[messages.execute]
contract = "vesting"
msg = { assign = { name = "team", grants = [{ account = "${voter}", amount = "1000000000" }] } }
"#,
    ),
    (
        "airdrop",
        r#"title = "XMS for the captains"
description = """
Why. marsd airdrop build prints root, leaves and total. Publish its list, and say here where it is. It can be claimed for 60
days; then anybody can send the rest back."""

[[messages]]
[messages.send]
to = "airdrop"
amount = "1000XMS"
[messages.send.msg.open]
label = "captains-1"
root = "0000000000000000000000000000000000000000000000000000000000000000"
leaves = 1
"#,
    ),
    (
        "airdrop-cancel",
        r#"title = "Cancel the airdrop for the captains"
description = """
The reasons. The campaign ends for good, and the DAO gets back what nobody has claimed. Ask the guardian to pause it during the
vote."""

[[messages]]
[messages.execute]
contract = "airdrop"
msg = { cancel = { label = "captains-1" } }
"#,
    ),
    (
        "airdrop-fund",
        r#"title = "Top up the airdrop for the captains"
description = "The reasons. The campaign must not have ended. Afterwards at least 7 days are left to claim."

[[messages]]
[messages.send]
to = "airdrop"
amount = "1000XMS"
msg = { fund = { label = "captains-1" } }
"#,
    ),
    (
        "incentives-recover",
        r#"title = "Take back the budget for liquidity"
description = """
The reasons. What was earned stays. amount is the maximum in uxms; without it, the DAO takes back all that is left. The other
purpose is trades."""

[[messages]]
[messages.execute]
contract = "incentives"
msg = { recover = { purpose = "mining", amount = "1000000000" } }
"#,
    ),
    (
        "incentives",
        r#"title = "XMS for liquidity and trades"
description = """
Why. Both pools get the same share of the rate, but nothing while less than min_staked LP units are staked. dollar is the asset
of each pool that is worth a US dollar, and only fees paid in it count for trades. In a stable pool all fees count."""

[[messages]]
[messages.execute]
contract = "incentives"
[messages.execute.msg.set_pools]
pools = [{ pool = 1, weight = 50, min_staked = "9000000000" }, { pool = 2, weight = 50, min_staked = "9000000000" }]

[[messages]]
[messages.send]
to = "incentives"
amount = "100000XMS"
msg = { fund = { purpose = "mining" } }

[[messages]]
[messages.send]
to = "incentives"
amount = "50000XMS"
msg = { fund = { purpose = "trades" } }

[[messages]]
[messages.execute]
contract = "swap"
msg = { set_farm = { farm = "${incentives}" } }

[[messages]]
[messages.execute]
contract = "swap"
msg = { set_mined = { pool = 1, dollar = { native = "uusdc" } } }

[[messages]]
[messages.execute]
contract = "swap"
msg = { set_mined = { pool = 2, dollar = { native = "uusdc" } } }
"#,
    ),
    (
        "launch",
        r#"title = "Genesis may launch"
description = """
Why. The treasury mints for this contract, once, and vesting starts the plans that wait for the launch. The last message funds
the bonus, which anybody can do. A launch that opens the market for XMS also needs surplus: marsd tx gov template surplus."""

[[messages]]
[messages.execute]
contract = "treasury"
msg = { set_genesis = { contract = "${genesis}" } }

[[messages]]
[messages.execute]
contract = "vesting"
msg = { set_grantors = { add = [{ address = "${genesis}", role = "genesis" }], remove = [] } }

[[messages]]
[messages.send]
to = "genesis"
amount = "50000000XMS"
msg = { fund = {} }
"#,
    ),
    (
        "surplus",
        r#"title = "Give the proceeds of the sale to the treasury"
description = """
The reasons. The coins become surplus, and cannot be claimed back. Only surplus can be paired with XMS in a pool, so a launch
that opens the market for XMS needs a tenth of the USDM that it mints."""

[[messages]]
[messages.execute]
contract = "treasury"
msg = { fund_surplus = {} }
funds = "500000USDC"
"#,
    ),
    (
        "drop",
        r##"title = "Boarding passes for everybody"
description = """
The reasons. Who wears a Boarding Pass earns 3 % more on a stake. {number} and {level} in the art are replaced for each token. For
a list of accounts that can mint first, see marsd drop build."""

[[messages]]
[messages.execute]
contract = "membership"
[messages.execute.msg.create_drop.drop]
class = "boarding_pass"
name = "Boarding Pass"
text = "Mars membership"
art = '''<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 40 40"><rect width="40" height="40" fill="#c1440e"/><text x="4" y="36" font-size="9" fill="#fff">{number}</text></svg>'''
supply = 10000
open = { start = 0, limit = 1 }
# 2032-01-01
end = 1956528000
"##,
    ),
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
