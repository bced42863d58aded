//! Makes up a request of each kind in a contract's schema, and sends it on the copy.

use cosmwasm_std::Uint128;
use cw20::Cw20ExecuteMsg;
use mars_client::Error;
use mars_client::protocol::decode::{Example, Form};
use mars_client::tx::message::name_of;
use mars_node::Event;
use mars_node::dev::Recorder;
use mars_types::{AssetUnchecked, Contract};
use serde::Deserialize;
use serde_json::{Value, json};

use crate::replica::{Replica, execute};

/// What a request pays, in base units.
const AMOUNT: u128 = 1_000_000;
/// What a contract may take of USDM and of XMS, in base units.
const ALLOWANCE: u128 = 1_000_000 * AMOUNT;

#[derive(Clone)]
pub struct Request {
    /// Like `the message withdraw`.
    pub subject: String,
    pub sender: String,
    pub body: Value,
    pub funds: Funds,
}

/// What the sender is given beforehand, and offers to the contract.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Funds {
    None,
    Sent(AssetUnchecked),
    Allowance,
}

/// The values for a request that is about no record.
pub fn plain(replica: &Replica, account: String) -> Result<Example, Error> {
    let asset = AssetUnchecked::Cw20(replica.address("xms")?);
    Ok(Example { account, asset, number: 1, text: "example".into() })
}

pub fn subject(kind: &str, body: &Value) -> String {
    format!("the {kind} {}", name_of(body).unwrap_or_default())
}

impl Request {
    /// Every kind of message, from the example's account. A hook comes with each token among `assets`, and a list has
    /// one entry or two.
    pub fn all(contract: Contract, example: &Example, assets: &[AssetUnchecked]) -> Vec<Self> {
        let tokens = assets.iter().filter(|asset| matches!(asset, AssetUnchecked::Cw20(_)));
        let with_tokens = tokens.cloned().map(Funds::Sent).collect();
        let mut all = vec![];
        for (kind, form, funds) in
            [("message", Form::Execute, vec![Funds::None]), ("hook", Form::Hook, with_tokens)]
        {
            for message in example.messages(contract, form) {
                let mut bodies = vec![message.clone()];
                bodies.extend(assets.iter().map(|asset| with_pairs(&message, asset)));
                bodies.dedup();
                for body in bodies {
                    all.extend(funds.iter().map(|funds| Self {
                        subject: subject(kind, &body),
                        sender: example.account.clone(),
                        body: body.clone(),
                        funds: funds.clone(),
                    }));
                }
            }
        }
        all
    }

    /// Equal for requests that do the same.
    pub fn key(&self) -> (String, String, Funds) {
        (self.sender.clone(), self.body.to_string(), self.funds.clone())
    }

    pub fn send(
        &self,
        replica: &mut Replica,
        contract: &str,
        recorder: Option<Recorder>,
    ) -> Result<Vec<Event>, Error> {
        let Self { sender, body, funds, .. } = self;
        if *funds == Funds::Allowance {
            for name in ["usdm", "xms"] {
                replica.set_balance(sender, &AssetUnchecked::Cw20(replica.address(name)?), ALLOWANCE)?;
                let (spender, amount) = (contract.into(), Uint128::new(ALLOWANCE));
                replica.call(
                    sender,
                    name,
                    &Cw20ExecuteMsg::IncreaseAllowance { spender, amount, expires: None },
                )?;
            }
        }
        let message = match funds {
            Funds::Sent(asset) => replica.funded(sender, (asset, AMOUNT), contract.into(), body)?,
            Funds::None | Funds::Allowance => execute(contract.into(), body, vec![])?,
        };
        replica.send(sender, &message, recorder)
    }
}

/// Repeats the entry of each list that has only one. An asset is followed by `other` instead.
fn with_pairs(value: &Value, other: &AssetUnchecked) -> Value {
    match (value, value.as_array().map(Vec::as_slice)) {
        (Value::Object(fields), _) => fields.iter().map(|(name, it)| (name, with_pairs(it, other))).collect(),
        (_, Some([only])) if AssetUnchecked::deserialize(only).is_ok() => json!([only, other]),
        (_, Some([only])) => json!([only, only]),
        _ => value.clone(),
    }
}
