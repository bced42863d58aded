//! The changes that a deployment makes, and their execution.

use std::collections::BTreeMap;
use std::panic::resume_unwind;
use std::path::PathBuf;
use std::thread;
use std::time::Duration;

use mars_client::chain::Included;
use mars_client::network::amount::Amount;
use mars_client::network::{Asset, Contract, Network};
use mars_client::proposal::{Action, Proposal};
use mars_client::tx::message::{self, Instance};
use mars_client::tx::{Progress, Signer, TxOptions};
use mars_client::{Any, Error, Result};
use mars_types::governance::MAX_DESCRIPTION;
use serde::Serialize;
use serde_json::{Value, json};

use super::coins::TokenCoin;
use super::placeholder::{self, Placeholder};

/// Maximum size of the codes in a transaction. A simulation sends them as hexadecimal, and by default CometBFT
/// refuses requests above 1,000,000 bytes.
const MAX_UPLOAD_BYTES: usize = 450_000;

/// The changes needed on the chain, in order.
#[derive(Debug)]
pub struct Plan {
    pub(super) deployer: String,
    /// The deployer's sequence when the plan was made.
    pub(super) sequence: Option<u64>,
    pub(super) uploads: Vec<Upload>,
    pub(super) instances: Vec<NewInstance>,
    pub(super) setup: Vec<SetupStep>,
    /// Changes that only the DAO can make.
    pub(super) proposed: Vec<SetupStep>,
    /// How many of them, from the first, make up the next proposal.
    pub(super) next_proposal: usize,
    /// Differences that are not changed.
    pub(super) kept: Vec<Step>,
    /// The deployer's spending, excluding fees.
    pub(super) spending: Vec<Amount>,
    /// Contracts in the network file that are replaced by new ones.
    pub(super) former: BTreeMap<String, Contract>,
    /// Contracts in the file that are not deployed on this chain.
    pub(super) omitted: Vec<String>,
    /// All other contracts of the file. Code ids of new codes are not known yet.
    pub(super) contracts: Vec<PlannedContract>,
    pub(super) tokens: Vec<Asset>,
    pub(super) coins: Vec<TokenCoin>,
    pub(super) codes: BTreeMap<String, u64>,
    /// Checksums of the named codes in the file.
    pub(super) named_codes: BTreeMap<String, String>,
    pub(super) warnings: Vec<String>,
}

/// A code to store.
#[derive(Debug)]
pub struct Upload {
    pub file: PathBuf,
    /// SHA-256 of the wasm, lower-case hexadecimal.
    pub checksum: String,
    pub wasm: Vec<u8>,
}

/// A contract to instantiate.
#[derive(Debug)]
pub(super) struct NewInstance {
    pub name: String,
    pub checksum: String,
    pub salt: Vec<u8>,
    pub label: String,
    pub admin: Option<String>,
    pub msg: Value,
    /// Accounts that the file gives by address, not by name.
    pub written: Vec<String>,
}

/// A step of the setup and its message.
#[derive(Debug)]
pub(super) struct SetupStep {
    pub step: Step,
    pub call: Call,
}

/// How a contract is configured or changed.
#[derive(Debug, Clone)]
pub(super) enum Call {
    /// A complete message.
    Message(Any),
    /// Executes the contract. `"${code NAME}"` stands for a code id.
    Execute(Value),
    /// Migrates to the code with this checksum.
    Migrate(String),
    SetAdmin(String),
}

/// A contract with its existing or predicted address.
#[derive(Debug, Clone)]
pub(super) struct PlannedContract {
    pub name: String,
    pub address: String,
    pub salt: Vec<u8>,
    pub checksum: String,
    /// For existing contracts.
    pub code_id: Option<u64>,
}

/// A step of a plan.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Step {
    /// `store`, `instantiate`, `set up` or `change`; `propose` for changes that the DAO has to decide, `keep`
    /// for differences that are not changed.
    pub action: &'static str,
    /// Name of the contract, or of the stored file.
    pub subject: String,
    pub detail: String,
}

/// A transaction of a plan.
#[derive(Debug)]
#[non_exhaustive]
pub struct Transaction {
    pub messages: Vec<Any>,
    pub steps: Vec<Step>,
    /// The earliest time that the file gives as `${in …}`. Contracts refuse to start in the past.
    pub send_by: Option<u64>,
}

/// Progress while a plan is applied.
#[derive(Debug)]
pub enum Event {
    /// Progress of a transaction.
    Tx(Progress),
    /// These steps are done.
    Done { steps: Vec<Step>, txhash: String, height: u64 },
}

/// How to apply a plan.
pub struct ApplyOptions<'a> {
    /// Signs for the deployer.
    pub signer: &'a Signer,
    pub options: &'a TxOptions,
    /// How long to wait for each transaction to be in a block.
    pub limit: Duration,
    pub report: &'a (dyn Fn(Event) + Sync),
}

impl Plan {
    /// The steps to be applied.
    pub fn steps(&self) -> Vec<Step> {
        let uploads = self.uploads.iter().map(Upload::step);
        let instances = self.instances.iter().map(|instance| self.instance_step(instance));
        uploads.chain(instances).chain(self.setup.iter().map(|setup| setup.step.clone())).collect()
    }

    /// Differences that the deployer cannot change and [`Plan::apply`] leaves alone.
    pub fn left(&self) -> Vec<Step> {
        self.proposed.iter().map(|setup| setup.step.clone()).chain(self.kept.iter().cloned()).collect()
    }

    /// A proposal for the changes that only the MarsDAO can make, or none if there are no such changes. The
    /// codes that it needs are stored by [`Plan::apply`].
    pub fn proposal(&self) -> Result<Option<Proposal>> {
        let messages = self.proposed.iter().take(self.next_proposal).map(|setup| self.action(setup));
        let messages: Vec<Action> = messages.collect::<Result<_>>()?;
        if messages.is_empty() {
            return Ok(None);
        }
        let mut lines: Vec<String> =
            vec!["These changes make the protocol match its deployment file:".into(), String::new()];
        lines.extend(self.proposed.iter().take(self.next_proposal).map(|setup| {
            let Step { subject, detail, .. } = &setup.step;
            format!("- {subject}: {detail}")
        }));
        let rest = self.proposed.len().saturating_sub(self.next_proposal);
        if rest > 0 {
            lines.push(format!("\n{rest} more changes need another proposal."));
        }
        let title = "Apply changes of the deployment file".into();
        let mut description = lines.join("\n");
        description.truncate(description.floor_char_boundary(MAX_DESCRIPTION));
        Ok(Some(Proposal { title, description, messages }))
    }

    /// Whether the deployer has nothing to do. The chain can still differ from the file, see [`Plan::left`].
    pub fn is_empty(&self) -> bool {
        self.uploads.is_empty() && self.instances.is_empty() && self.setup.is_empty()
    }

    /// Warnings to show the deployer before signing.
    pub fn warnings(&self) -> &[String] {
        &self.warnings
    }

    /// Simulates all uploads, so that a code that is too large for the chain, or needs a capability that it lacks,
    /// is found before the first one is paid for.
    pub async fn simulate_uploads(&self, signer: &Signer) -> Result<()> {
        for batch in batches(&self.deployer, &self.uploads)? {
            let messages: Vec<Any> = batch.into_iter().map(|(message, _)| message).collect();
            signer.simulate(&messages, "").await?;
        }
        Ok(())
    }

    /// The accounts with rights or tokens in new contracts that the file gives by address, not by name.
    pub fn written_addresses(&self) -> impl Iterator<Item = &str> {
        self.instances.iter().flat_map(|new| &new.written).map(String::as_str)
    }

    /// The account that has to sign.
    pub fn deployer(&self) -> &str {
        &self.deployer
    }

    /// The codes to be stored.
    pub fn uploads(&self) -> &[Upload] {
        &self.uploads
    }

    /// Whether all contracts exist, so that [`Plan::record`] can be called.
    pub fn is_instantiated(&self) -> bool {
        self.instances.is_empty()
    }

    /// The first transaction that [`Plan::apply`] would send at the block time `now`, for signing it elsewhere.
    /// Later ones depend on its result, so make a new plan once it is in a block.
    pub fn next_transaction(&self, now: u64) -> Result<Option<Transaction>> {
        if let Some(batch) = batches(&self.deployer, &self.uploads)?.into_iter().next() {
            let (messages, steps) =
                batch.into_iter().map(|(message, upload)| (message, upload.step())).unzip();
            return Ok(Some(Transaction { messages, steps, send_by: None }));
        }
        if !self.instances.is_empty() {
            return self.instantiation(now).map(Some);
        }
        (!self.setup.is_empty()).then(|| self.configuration()).transpose()
    }

    /// Applies the plan: stores the codes in as few transactions as possible, instantiates all contracts in
    /// one transaction and configures them in another. Updates contracts and tokens in `network`, and calls
    /// `save` once the contracts exist, and again once their coins are open.
    /// Afterwards, [`Plan::proposal`] has the new code ids.
    pub async fn apply(
        &mut self,
        options: &ApplyOptions<'_>,
        network: &mut Network,
        save: &(dyn Fn(&Network) -> Result<()> + Sync),
    ) -> Result<()> {
        for batch in batches(&self.deployer, &self.uploads)? {
            let (messages, uploads): (Vec<Any>, Vec<&Upload>) = batch.into_iter().unzip();
            let tx = options.send(&messages, uploads.iter().map(|upload| upload.step()).collect()).await?;
            let mut ids = tx.attributes("store_code", "code_id").map_while(|id| id.parse().ok());
            for upload in uploads {
                let code_id = ids.next().ok_or_else(|| {
                    Error::Internal(format!(
                        "transaction {} stored {:?} but returned no code_id",
                        tx.txhash, upload.file
                    ))
                })?;
                self.codes.insert(upload.checksum.clone(), code_id);
            }
        }
        if !self.instances.is_empty() {
            let now = options.signer.chain().status().await?.block_time;
            let Transaction { messages, steps, .. } = self.instantiation(now)?;
            options.send(&messages, steps).await?;
        }
        self.record(network)?;
        save(network)?;
        if !self.setup.is_empty() {
            let Transaction { messages, steps, .. } = self.configuration()?;
            options.send(&messages, steps).await?;
        }
        if self.coins.iter().any(|coin| coin.opening.is_some()) {
            self.coins.iter_mut().for_each(|coin| coin.opening = None);
            self.record(network)?;
            save(network)?;
        }
        Ok(())
    }

    fn instantiation(&self, now: u64) -> Result<Transaction> {
        Ok(Transaction {
            messages: self.instances.iter().map(|new| self.instantiate(new, now)).collect::<Result<_>>()?,
            steps: self.instances.iter().map(|new| self.instance_step(new)).collect(),
            send_by: self.instances.iter().filter_map(|new| placeholder::earliest_time(&new.msg, now)).min(),
        })
    }

    fn configuration(&self) -> Result<Transaction> {
        Ok(Transaction {
            messages: self.setup.iter().map(|setup| self.message(setup)).collect::<Result<_>>()?,
            steps: self.setup.iter().map(|setup| setup.step.clone()).collect(),
            send_by: None,
        })
    }

    fn message(&self, setup: &SetupStep) -> Result<Any> {
        let contract = self.address(&setup.step.subject)?;
        Ok(match &setup.call {
            Call::Message(message) => message.clone(),
            Call::Execute(msg) => {
                message::execute(&self.deployer, contract, &self.with_code_ids(msg)?, vec![])?
            }
            Call::Migrate(checksum) => {
                message::migrate(&self.deployer, contract, self.code_id(checksum)?, &json!({}))
            }
            Call::SetAdmin(admin) => message::set_admin(&self.deployer, contract, Some(admin)),
        })
    }

    fn action(&self, setup: &SetupStep) -> Result<Action> {
        let contract = setup.step.subject.clone();
        Ok(match &setup.call {
            Call::Message(_) => {
                return Err(Error::Internal(format!(
                    "{:?} is not a message that the DAO can send",
                    setup.step
                )));
            }
            Call::Execute(msg) => Action::Execute { contract, msg: self.with_code_ids(msg)?, funds: None },
            Call::Migrate(checksum) => {
                Action::Migrate { contract, code_id: self.code_id(checksum)?, msg: json!({}) }
            }
            Call::SetAdmin(admin) => Action::SetAdmin { contract, admin: admin.clone() },
        })
    }

    fn address(&self, name: &str) -> Result<&str> {
        let contract = self.contracts.iter().find(|contract| contract.name == name);
        contract
            .map(|contract| contract.address.as_str())
            .ok_or_else(|| Error::Internal(format!("the plan has no contract {name:?}")))
    }

    fn instantiate(&self, new: &NewInstance, now: u64) -> Result<Any> {
        let instance = Instance {
            code_id: self.code_id(&new.checksum)?,
            label: new.label.clone(),
            admin: new.admin.clone(),
            msg: placeholder::replace_all(&new.msg, &|found| match found {
                Placeholder::Code(name) => self.named_code_id(name),
                Placeholder::Time(moment) => Ok(moment.after(now)),
            })?,
            funds: vec![],
        };
        Ok(message::instantiate2(&self.deployer, instance, &new.salt))
    }

    /// Replaces `"${code NAME}"` by the id of that code, which has to be stored already.
    fn with_code_ids(&self, value: &Value) -> Result<Value> {
        placeholder::replace_all(value, &|found| match found {
            Placeholder::Code(name) => self.named_code_id(name),
            Placeholder::Time(_) => Err(Error::Config(format!(
                "${{in …}} works only for new contracts; write the time in Unix seconds in {value}"
            ))),
        })
    }

    fn named_code_id(&self, name: &str) -> Result<u64> {
        let checksum = self.named_codes.get(name);
        let unknown = || Error::Config(format!("the deployment file has no code named {name:?}"));
        self.code_id(checksum.ok_or_else(unknown)?)
    }

    pub(super) fn code_id(&self, checksum: &str) -> Result<u64> {
        let found = self.codes.get(checksum).copied();
        found.ok_or_else(|| Error::Internal(format!("the id of code {checksum} is unknown")))
    }

    fn instance_step(&self, new: &NewInstance) -> Step {
        let contract = self.contracts.iter().find(|contract| contract.name == new.name);
        let detail = contract.map(|contract| contract.address.clone()).unwrap_or_default();
        Step { action: "instantiate", subject: new.name.clone(), detail }
    }
}

/// Groups uploads into transactions, in order. A code that exceeds the limit gets its own transaction.
fn batches<'a>(sender: &str, uploads: &'a [Upload]) -> Result<Vec<Vec<(Any, &'a Upload)>>> {
    // Compressing is slow, so all codes are compressed at the same time.
    let messages = thread::scope(|scope| {
        let start = |upload: &'a Upload| scope.spawn(move || message::store_code(sender, &upload.wasm));
        let threads: Vec<_> = uploads.iter().map(start).collect();
        let messages =
            threads.into_iter().map(|thread| thread.join().unwrap_or_else(|panic| resume_unwind(panic)));
        messages.collect::<Result<Vec<Any>>>()
    })?;
    let mut batches: Vec<Vec<(Any, &Upload)>> = Vec::new();
    let mut bytes = 0usize;
    for (message, upload) in messages.into_iter().zip(uploads) {
        bytes = bytes.saturating_add(message.value.len());
        match batches.last_mut() {
            Some(batch) if bytes <= MAX_UPLOAD_BYTES => batch.push((message, upload)),
            _ => {
                bytes = message.value.len();
                batches.push(vec![(message, upload)]);
            }
        }
    }
    Ok(batches)
}

impl ApplyOptions<'_> {
    async fn send(&self, messages: &[Any], steps: Vec<Step>) -> Result<Included> {
        let report_progress = |progress| (self.report)(Event::Tx(progress));
        let tx = self.signer.send(messages, self.options, self.limit, &report_progress).await?;
        (self.report)(Event::Done { steps, txhash: tx.txhash.clone(), height: tx.height });
        Ok(tx)
    }
}

impl Upload {
    fn step(&self) -> Step {
        let detail = format!("{} bytes, checksum {}", self.wasm.len(), self.checksum);
        Step { action: "store", subject: self.file.display().to_string(), detail }
    }
}
