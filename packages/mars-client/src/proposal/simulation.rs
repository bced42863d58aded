//! Simulates the messages of a proposal as the DAO.

use cosmrs::Any;
use cosmrs::proto::cosmos::base::v1beta1::Coin;
use cosmwasm_std::{BankMsg, Binary, CosmosMsg, WasmMsg};
use futures_util::join;
use serde_json::Value;

use crate::chain::Chain;
use crate::tx::message::{self, Instance};
use crate::{Error, Refused, Result, tx};

/// The result of simulating a proposal's messages in a single transaction, as the DAO and on the state of the
/// latest block.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DryRun {
    pub outcome: Simulated,
    /// A human-readable description, also stored in the proposal.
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
pub async fn dry_run(chain: &Chain, dao: &str, messages: &[CosmosMsg]) -> Result<DryRun> {
    let messages: Vec<Any> = match messages.iter().map(|message| any(message, dao)).collect() {
        Ok(messages) => messages,
        Err(kind) => {
            let text = format!("{kind} cannot be simulated");
            return Ok(DryRun { outcome: Simulated::Unknown, text });
        }
    };
    let all = match messages.len() {
        0 => return Ok(DryRun { outcome: Simulated::Succeeds, text: "no messages".into() }),
        1 => "the message succeeds".into(),
        count => format!("all {count} messages succeed"),
    };
    let (status, simulation) = join!(chain.status(), tx::simulate_for_contract(chain, &messages));
    let height = status?.height;
    match simulation {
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
