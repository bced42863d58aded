//! Collects the differences between a chain and a deployment file, by who can change them.

use std::collections::BTreeMap;

use mars_client::chain::Chain;
use mars_client::{Any, Kind, Result};
use serde_json::{Value, json};

use super::plan::{Call, SetupStep, Step};

/// Who can change something in a contract.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Authority {
    Deployer,
    Dao,
    Other(String),
    /// It can never be changed.
    Nobody,
}

/// The owners of existing contracts.
pub(super) struct Owners<'a> {
    deployer: &'a str,
    /// Address of the MarsDAO, if the file has one.
    dao: Option<&'a str>,
    /// By contract name.
    owners: BTreeMap<&'a str, Authority>,
}

impl<'a> Owners<'a> {
    pub fn new(deployer: &'a str, dao: Option<&'a str>) -> Self {
        Self { deployer, dao, owners: BTreeMap::new() }
    }

    /// Queries the owner of the contract at `address`.
    pub async fn query(&mut self, chain: &Chain, name: &'a str, address: &str) -> Result<()> {
        let owner = match chain.smart::<Value>(address, &json!({"ownership": {}})).await {
            Ok(answer) => self.identify(answer.get("owner").and_then(Value::as_str).unwrap_or_default()),
            // Contracts without an owner reject the query. The DAO owns itself.
            Err(error) if error.kind() == Kind::Rejected && Some(address) == self.dao => Authority::Dao,
            Err(error) if error.kind() == Kind::Rejected => Authority::Nobody,
            Err(error) => return Err(error),
        };
        self.owners.insert(name, owner);
        Ok(())
    }

    /// Identifies an address. An empty one is nobody.
    pub fn identify(&self, address: &str) -> Authority {
        match address {
            "" => Authority::Nobody,
            address if address == self.deployer => Authority::Deployer,
            address if Some(address) == self.dao => Authority::Dao,
            other => Authority::Other(other.into()),
        }
    }

    /// The owner of a contract in the file. New contracts are first owned by the deployer.
    pub fn owner_of(&self, name: &str) -> Authority {
        self.owners.get(name).cloned().unwrap_or(Authority::Deployer)
    }
}

/// Changes to make once all contracts exist.
#[derive(Default)]
pub(super) struct Changes {
    pub setup: Vec<SetupStep>,
    pub proposed: Vec<SetupStep>,
    pub kept: Vec<Step>,
}

impl Changes {
    /// Adds a change that anyone can make. The deployer makes it.
    pub fn push(&mut self, subject: &str, detail: String, message: Any) {
        let step = Step { action: "set up", subject: subject.into(), detail };
        self.setup.push(SetupStep { step, call: Call::Message(message) });
    }

    /// Adds a change that only `authority` can make. If that is the deployer, it is made now, as the step
    /// `action`.
    pub fn decide(
        &mut self,
        authority: &Authority,
        action: &'static str,
        subject: &str,
        detail: String,
        call: Option<Call>,
    ) {
        let step = |action, detail| Step { action, subject: subject.into(), detail };
        match (authority, call) {
            (Authority::Deployer, Some(call)) => {
                self.setup.push(SetupStep { step: step(action, detail), call })
            }
            (Authority::Dao, Some(call)) => {
                self.proposed.push(SetupStep { step: step("propose", detail), call })
            }
            (Authority::Other(address), Some(_)) => {
                self.kept.push(step("keep", format!("{detail}; only {address} can change it")));
            }
            (Authority::Nobody, _) | (_, None) => {
                self.kept.push(step("keep", format!("{detail}; only a new contract could change it")));
            }
        }
    }

    /// Records a change that is only possible after a decision of the MarsDAO.
    pub fn wait(&mut self, subject: &str, detail: &str, until: &str) {
        let detail = format!("{detail}: deploy again when {until}");
        self.kept.push(Step { action: "keep", subject: subject.into(), detail });
    }
}
