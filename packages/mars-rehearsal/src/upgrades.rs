//! Sends all of a contract's queries and messages to its old and its new code, about records that it really holds.
//! That finds new code which has lost its users' records, although it serves a new user.

use std::collections::{BTreeMap, BTreeSet};

use mars_client::Error;
use mars_client::network::names::DAO;
use mars_format::refusal::Readable;
use mars_format::subject::Subject;
use mars_node::Snapshot;
use mars_node::dev::Recorder;
use mars_types::Contract;
use serde_json::{Value, json};

use crate::download::Download;
use crate::execution::Sent;
use crate::payments::{attribute, paid_in};
use crate::replica::Replica;
use crate::report::{Finding, Report};
use crate::requests::{self, Request};
use crate::{Progress, records};

/// The main work of these needs staking, IBC or another chain's signatures.
const BEYOND_THE_COPY: [Contract; 4] =
    [Contract::Delegator, Contract::Bridge, Contract::Gateway, Contract::Hyperlane];

struct Upgrade<'a> {
    /// Like `the new code of staking`.
    subject: String,
    address: &'a str,
    contract: Contract,
    samples: BTreeMap<String, &'a [u8]>,
    migration: &'a Sent,
}

enum Trial {
    Query(Value),
    Message(Request),
}

/// A query's response or a message's payments, or the reason for a refusal.
type Response = Result<Value, String>;

/// The copy at one point of the proposal, and the names of the records that the contract has read there.
struct Side<'a> {
    state: &'a Snapshot,
    read: BTreeSet<String>,
}

/// A release may correct a value, so that is no harm in itself.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Difference {
    Harm(String),
    Change(String),
}

/// Checks each contract that a message has migrated, and leaves the copy as it was.
pub async fn check(
    report: &mut Report,
    replica: &mut Replica,
    download: &Download,
    sent: &[Sent],
    progress: &Progress<'_>,
) -> Result<(), Error> {
    let end = replica.snapshot();
    for migration in sent {
        let events = migration.events.iter().filter(|event| event.kind == "migrate");
        for address in events.filter_map(|event| attribute(event, "_contract_address")) {
            let name = replica.mars.name(address);
            let (contract, subject) = (Contract::from_key(&name), format!("the new code of {name}"));
            if contract.is_none_or(|contract| BEYOND_THE_COPY.contains(&contract)) {
                report
                    .not_rehearsed
                    .push(Finding::new(&subject, "the copy cannot try this contract's main work"));
            }
            if let Some((contract, instance)) = contract.zip(download.contracts.get(address)) {
                progress(&format!("trying {subject}"));
                let samples = records::samples(&instance.state);
                Upgrade { subject, address, contract, samples, migration }
                    .check(report, replica, &end)
                    .await?;
            }
        }
    }
    Ok(())
}

impl Upgrade<'_> {
    async fn check(&self, report: &mut Report, replica: &mut Replica, end: &Snapshot) -> Result<(), Error> {
        let [mut before, mut after, mut end] = [&self.migration.before, &self.migration.after, end]
            .map(|state| Side { state, read: BTreeSet::new() });
        let mut found = BTreeMap::<String, BTreeSet<Difference>>::new();
        for (subject, trial) in self.trials(replica)? {
            let old = self.send(replica, &trial, &mut before)?;
            // Settings that other messages change do not count, nor does a gap that a later message closes.
            if difference(&old, &self.send(replica, &trial, &mut after)?).is_some() {
                let lasting = difference(&old, &self.send(replica, &trial, &mut end)?);
                found.entry(format!("{}, {subject}", self.subject)).or_default().extend(lasting);
            }
        }
        for (subject, mut differences) in found {
            match differences.pop_first() {
                Some(Difference::Harm(text)) => report.warnings.push(Finding::new(subject, text)),
                Some(Difference::Change(text)) => report.changes.push(Finding::new(subject, text)),
                None => {}
            }
        }
        replica.revert(end.state)?;
        for (name, key) in &self.samples {
            let is_read = after.read.contains(name) || end.read.contains(name);
            // The migration may have moved them.
            if is_read || replica.mars.chain().raw(self.address, key).await?.is_empty() {
                continue;
            }
            let subject = format!("{}, the records {name:?}", self.subject);
            if before.read.contains(name) {
                report.warnings.push(Finding::new(subject, "it no longer reads them"));
            } else if records::is_in_map(key) {
                report
                    .assumptions
                    .push(Finding::new(subject, "it can still read them; no request reaches them"));
            }
        }
        Ok(())
    }

    fn send(&self, replica: &mut Replica, trial: &Trial, side: &mut Side<'_>) -> Result<Response, Error> {
        replica.revert(side.state)?;
        let recorder = Recorder::default();
        let response = match trial {
            Trial::Query(query) => replica.traced_query(self.address, query, recorder.clone()),
            Trial::Message(request) => request
                .send(replica, self.address, Some(recorder.clone()))
                .map(|events| json!({"pays": paid_in(&replica.mars, &events)})),
        };
        side.read.extend(records::read_in(&recorder.steps(), self.address));
        Ok(response.map_err(|failure| failure.text_in(&replica.mars, &Subject::default())))
    }

    /// Each with its subject. A sample without an account is tried by the DAO.
    fn trials(&self, replica: &Replica) -> Result<Vec<(String, Trial)>, Error> {
        let (plain, tokens) = (requests::plain(replica, replica.address(DAO)?)?, replica.tokens()?);
        let (mut queries, mut messages) = (BTreeMap::new(), BTreeMap::new());
        let examples = self.samples.values().map(|key| records::example(key, &plain, replica.mars.prefix()));
        for example in examples.collect::<BTreeSet<_>>() {
            queries.extend(example.queries(self.contract).into_iter().map(|it| (it.to_string(), it)));
            messages
                .extend(Request::all(self.contract, &example, &tokens).into_iter().map(|it| (it.key(), it)));
        }
        let queries = queries.into_values().map(|it| (requests::subject("query", &it), Trial::Query(it)));
        Ok(queries.chain(messages.into_values().map(|it| (it.subject.clone(), Trial::Message(it)))).collect())
    }
}

/// Most examples are refused, but even they must still be understood. The old code need not know a new request.
fn difference(old: &Response, new: &Response) -> Option<Difference> {
    let is_unreadable =
        |reason: &str| reason.contains("Error parsing into type") || reason.contains("[unknown_hook]");
    match (old, new) {
        (Ok(old), Ok(new)) => worst_value("", old, new),
        (Err(old), _) if is_unreadable(old) => None,
        (Err(_), Err(new)) if !is_unreadable(new) => None,
        (_, Err(reason)) => Some(Difference::Harm(format!("it is now refused: {reason}"))),
        (Err(reason), Ok(new)) => new
            .pointer("/pays/0")
            .map(|_| Difference::Harm(format!("it now pays, but was refused: {reason}"))),
    }
}

/// A value of `old` that has vanished in `new`, or else one that has changed. Added values do not count.
fn worst_value(path: &str, old: &Value, new: &Value) -> Option<Difference> {
    let is_nothing = |value: &Value| value.is_null() || *value == 0 || *value == "0" || *value == false;
    let within = |name: &str, old, new: Option<_>| {
        worst_value(&format!("{path}.{name}"), old, new.unwrap_or(&Value::Null))
    };
    match old {
        _ if old == new => None,
        Value::Object(fields) => {
            fields.iter().filter_map(|(name, old)| within(name, old, new.get(name))).min()
        }
        Value::Array(list) => {
            list.iter().enumerate().filter_map(|(at, old)| within(&at.to_string(), old, new.get(at))).min()
        }
        _ => {
            let text = format!("{} was {old}, and is now {new}", path.trim_start_matches('.'));
            Some(if is_nothing(new) && !is_nothing(old) {
                Difference::Harm(text)
            } else {
                Difference::Change(text)
            })
        }
    }
}
