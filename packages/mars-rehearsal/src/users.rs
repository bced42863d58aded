//! Whatever worked without a proposal must work with it. Tries every kind of message on every contract, as a new user
//! and as accounts that hold records, and repeats those that work on the copy that has the proposal.

use std::collections::{BTreeMap, BTreeSet};

use cosmwasm_std::{CosmosMsg, Uint128};
use mars_client::io::json::json_of;
use mars_client::protocol::pools;
use mars_client::tx::message::name_of;
use mars_client::{Error, Mars};
use mars_format::refusal::Readable;
use mars_format::subject::Subject;
use mars_inspect::describe::values::{amount, word};
use mars_node::Snapshot;
use mars_types::{AssetUnchecked, Contract, RefusalCode};

use crate::download::Download;
use crate::mentions::Mentions;
use crate::payments::paid_in;
use crate::probes::Served;
use crate::reading::is_collapse;
use crate::records;
use crate::replica::Replica;
use crate::report::{Finding, Report};
use crate::requests::{self, Funds, Request};

/// A payment that changes by less than one part in this many has only been rounded differently.
const PRECISION: u128 = 1_000_000;

/// The requests that work without the proposal.
pub struct Users {
    working: Vec<Working>,
    /// The kinds of users' messages of which no request works, by the contract's address.
    refused: BTreeMap<String, BTreeSet<String>>,
}

struct Working {
    /// The address.
    contract: String,
    request: Request,
    paid: Paid,
    /// At the time of the execution, if the request worked then and costs nothing.
    paid_earlier: Option<Paid>,
}

/// The totals of a request's payments.
struct Paid(BTreeMap<Flow, Uint128>);

#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Flow {
    asset: AssetUnchecked,
    /// None if it is burned.
    to: Option<String>,
    is_from_sender: bool,
}

impl Users {
    /// The copy must be at the end of the days without the proposal, and stays there. `crossing` is its state just
    /// before the execution, and `proposal` the id of the rehearsed one.
    pub async fn find(
        replica: &mut Replica,
        download: &Download,
        crossing: &Snapshot,
        proposal: Option<u64>,
    ) -> Result<Self, Error> {
        let (end, mut working, mut refused) = (replica.snapshot(), vec![], BTreeMap::new());
        let assets = assets(replica).await?;
        let plain = requests::plain(replica, replica.newcomer())?;
        for (address, instance) in &download.contracts {
            let Some(contract) = Contract::from_key(&replica.mars.name(address)) else { continue };
            let is_user = |account: &str| !download.contracts.contains_key(account);
            let holders = records::holders(&instance.state, &plain, replica.mars.prefix(), is_user);
            let all = [&plain].into_iter().chain(&holders).flat_map(|it| Request::all(contract, it, &assets));
            // The copy has executed the proposal's messages, but its DAO does not know that.
            let is_own_proposal = |request: &Request| {
                contract == Contract::Governance
                    && proposal
                        .is_some_and(|id| request.body.pointer("/execute/proposal") == Some(&id.into()))
            };
            let all = all.filter(|request| !is_own_proposal(request)).collect();
            let (works, fails) = Working::among(all, replica, &end, address, &assets)?;
            working.extend(works);
            refused.insert(address.clone(), fails);
        }
        for Working { contract, request, paid, paid_earlier } in &mut working {
            if request.funds == Funds::None && !paid.0.is_empty() {
                *paid_earlier = attempt(replica, crossing, contract, request)?.ok();
            }
        }
        replica.revert(&end).map(|()| Self { working, refused })
    }

    /// Names the messages that neither this nor a probe could compare, for each contract that the proposal mentions.
    pub fn admit_gaps(
        &self,
        mars: &Mars,
        messages: &[CosmosMsg],
        probed: &Served,
        report: &mut Report,
    ) -> Result<(), Error> {
        let mut mentions = Mentions::default();
        mentions.add(mars.prefix(), &json_of(&messages)?);
        for (contract, names) in &self.refused {
            let is_untried = |name: &&str| !probed.contains(&(contract.clone(), (*name).into()));
            let names = Vec::from_iter(names.iter().map(String::as_str).filter(is_untried)).join(", ");
            if mentions.addresses.contains(contract) && !names.is_empty() {
                let found = format!("no working request was found for {names}, so they were not compared");
                report.assumptions.push(Finding::new(mars.name(contract), found));
            }
        }
        Ok(())
    }

    /// The copy must be at the end of the days with the proposal. Reports each kind of message once, at its worst.
    pub fn compare(&self, replica: &mut Replica, report: &mut Report) -> Result<(), Error> {
        let (end, mut warnings, mut changes) = (replica.snapshot(), BTreeMap::new(), BTreeMap::new());
        for working @ Working { contract, request, paid, .. } in &self.working {
            let outcome = attempt(replica, &end, contract, request)?;
            let mars = &replica.mars;
            let kind = format!("{}, {}", mars.name(contract), request.subject);
            report.tried.insert(kind.clone());
            let subject = match request.sender == replica.newcomer() {
                true => kind.clone(),
                false => format!("{kind} from {}", request.sender),
            };
            let (list, finding) = match outcome {
                Err(failure) => {
                    let refusal = format!("refused: {}", failure.text_in(mars, &Subject::default()));
                    // A new fee is a changed payment.
                    let asks_for_funds = request.funds == Funds::None
                        && matches!(code(&failure), Some(RefusalCode::WrongFunds | RefusalCode::Allowance));
                    let list = if asks_for_funds { &mut changes } else { &mut warnings };
                    (list, Finding::change(&subject, "works", &refusal))
                }
                Ok(new) if new.beyond(paid).chain(paid.beyond(&new)).next().is_none() => continue,
                Ok(new) => {
                    let [before, after] = [(paid, &new), (&new, paid)]
                        .map(|(side, other)| side.text_beyond(other, mars, &request.sender));
                    match working.harm(&new) {
                        Some(harm) => {
                            (&mut warnings, Finding::change(&subject, &before, &format!("{after}; {harm}")))
                        }
                        None => (&mut changes, Finding::change(&subject, &before, &after)),
                    }
                }
            };
            list.entry(kind).or_insert(finding);
        }
        changes.retain(|kind, _| !warnings.contains_key(kind));
        report.warnings.extend(warnings.into_values());
        report.changes.extend(changes.into_values());
        replica.revert(&end)
    }
}

impl Working {
    /// The new user's requests must come first. A kind for which the new user lacks a role is no user's message. Also
    /// returns the subjects of the users' messages that never work.
    fn among(
        mut requests: Vec<Request>,
        replica: &mut Replica,
        state: &Snapshot,
        contract: &str,
        assets: &[AssetUnchecked],
    ) -> Result<(Vec<Self>, BTreeSet<String>), Error> {
        let (mut working, mut seen, mut privileged) = (vec![], BTreeSet::new(), BTreeSet::new());
        // Only a token sends `receive`, and it carries the hooks.
        requests.retain(|request| name_of(&request.body) != Some("receive"));
        let mut refused: BTreeSet<String> = requests.iter().map(|request| request.subject.clone()).collect();
        requests.reverse();
        while let Some(request) = requests.pop() {
            let kind = (request.subject.clone(), request.funds.clone());
            if privileged.contains(&kind) || !seen.insert(request.key()) {
                continue;
            }
            let failure = match attempt(replica, state, contract, &request)? {
                Ok(paid) if paid.is_dust() => continue,
                Ok(paid) => {
                    refused.remove(&request.subject);
                    working.push(Self { contract: contract.into(), request, paid, paid_earlier: None });
                    continue;
                }
                Err(failure) => failure,
            };
            let with = |funds| Request { funds, ..request.clone() };
            match (code(&failure), &request.funds) {
                (Some(RefusalCode::Unauthorized), _) if request.sender == replica.newcomer() => {
                    refused.remove(&request.subject);
                    privileged.insert(kind);
                }
                (Some(RefusalCode::WrongFunds), Funds::None) => {
                    let coins = assets.iter().filter(|asset| matches!(asset, AssetUnchecked::Native(_)));
                    requests.extend(coins.cloned().map(Funds::Sent).map(with));
                }
                (Some(RefusalCode::Allowance), Funds::None) => requests.push(with(Funds::Allowance)),
                _ => {}
            }
        }
        Ok((working, refused))
    }

    /// A reward includes what accrued before the proposal, which would hide that nothing accrues any more.
    fn harm(&self, new: &Paid) -> Option<&'static str> {
        let collapses_since = |start: &Paid| {
            let gain = |paid: &Paid, asset| paid.out(asset).saturating_sub(start.out(asset));
            let assets = self.paid.0.keys().map(|flow| &flow.asset);
            let mut gains =
                assets.map(|it| (gain(&self.paid, it), gain(new, it))).filter(|(old, _)| *old > 0).peekable();
            gains.peek().is_some() && gains.all(|(old, new)| is_collapse(old, new))
        };
        if collapses_since(&Paid(BTreeMap::new())) {
            return Some("that is a hundredth or less");
        }
        self.paid_earlier
            .as_ref()
            .is_some_and(collapses_since)
            .then_some("almost nothing accrues after the execution")
    }
}

impl Paid {
    /// Whether a sound cut could round the payments to nothing, so that the request is refused.
    fn is_dust(&self) -> bool {
        self.0.values().max().is_some_and(|largest| !is_collapse(largest.u128(), 0))
    }

    /// The most of an asset that anybody gets from the protocol. A sum would count twice what is passed on.
    fn out(&self, asset: &AssetUnchecked) -> u128 {
        let flows = self
            .0
            .iter()
            .filter(|(flow, _)| flow.asset == *asset && flow.to.is_some() && !flow.is_from_sender);
        flows.map(|(_, amount)| amount.u128()).max().unwrap_or_default()
    }

    /// The payments that `other` lacks.
    fn beyond(&self, other: &Self) -> impl Iterator<Item = (&Flow, &Uint128)> {
        let differs = |a: u128, b: u128| a.abs_diff(b) > a.max(b) / PRECISION;
        self.0
            .iter()
            .filter(move |(flow, own)| other.0.get(flow).is_none_or(|it| differs(own.u128(), it.u128())))
    }

    fn text_beyond(&self, other: &Self, mars: &Mars, sender: &str) -> String {
        let text = |(Flow { asset, to, .. }, total): (&Flow, &Uint128)| {
            let total = amount(mars, asset, *total);
            match to.as_deref() {
                None => format!("{total} burned"),
                Some(to) if to == sender => format!("{total} to the sender"),
                Some(to) => format!("{total} to {}", word(mars, to)),
            }
        };
        let texts: Vec<String> = self.beyond(other).map(text).collect();
        if texts.is_empty() { "nothing".into() } else { texts.join(" and ") }
    }
}

fn code(failure: &Error) -> Option<RefusalCode> {
    Some(failure.refused()?.refusal()?.code)
}

/// The inner error is the request's refusal.
fn attempt(
    replica: &mut Replica,
    state: &Snapshot,
    contract: &str,
    request: &Request,
) -> Result<Result<Paid, Error>, Error> {
    replica.revert(state)?;
    Ok(request.send(replica, contract, None).map(|events| {
        let mut totals = BTreeMap::<Flow, Uint128>::new();
        for payment in paid_in(&replica.mars, &events) {
            let (amount, is_from_sender) = (payment.units(), payment.from.as_ref() == Some(&request.sender));
            let total =
                totals.entry(Flow { asset: payment.asset, to: payment.to, is_from_sender }).or_default();
            *total = total.saturating_add(amount);
        }
        Paid(totals)
    }))
}

/// USDM, XMS, the other assets of the network file, and the LP tokens of known pools.
async fn assets(replica: &Replica) -> Result<Vec<AssetUnchecked>, Error> {
    let pools = pools::known(&replica.mars, &[]).await.unwrap_or_default();
    let mut assets = BTreeSet::from(replica.tokens()?);
    assets.extend(replica.mars.file_assets().iter().map(AssetUnchecked::from));
    assets.extend(pools.iter().map(|pool| AssetUnchecked::cw20(&pool.lp_token)));
    Ok(assets.into_iter().collect())
}
