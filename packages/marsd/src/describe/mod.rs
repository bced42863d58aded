//! Describes messages as they will execute, for voters and cosigners.
//!
//! A call is decoded into the type that its contract reads, and all of that is shown. What cannot be decoded is
//! shown raw and marked. Two messages that a contract reads differently never get the same description.

pub mod conflicts;
pub mod decisions;
pub mod messages;
mod omitted;
pub mod parameters;
pub mod routes;
pub mod text;
pub mod units;
pub mod values;

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use cosmwasm_std::CosmosMsg;
use mars_client::decode::UnknownField;
use mars_client::proposal::current_params;
use mars_client::{Error, Kind};
use mars_types::governance::ProposalResponse;
use mars_types::hyperlane::{self, RouteTerms, RoutesResponse};
use mars_types::payments::{Merchant, MerchantResponse, QueryMsg};
use mars_types::{AssetUnchecked, delegator};

use self::messages::describe_all;
use crate::context::Context;
use crate::context::names::{HYPERLANE, PAYMENTS};
use crate::contracts::gov::open::is_open;
use crate::failure::Failure;
pub use text::quoted;

/// What a message does.
#[derive(Debug, Default)]
pub struct Description {
    pub line: String,
    pub warnings: Vec<String>,
    /// Unknown fields that a contract would drop. None are listed for a contract that is migrated first.
    pub ignored: Vec<UnknownField>,
    /// Unknown fields in a message that a contract would reject.
    pub refused: Vec<UnknownField>,
    /// An explanation of each parameter that the message changes, for [`legend`].
    parameters: Vec<String>,
    settings: Vec<Settings>,
    routes: Vec<RouteTerms>,
    code_ids: Vec<u64>,
    merchants: Vec<u32>,
    delegators: Vec<String>,
}

impl fmt::Display for Description {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.line)?;
        self.warnings.iter().try_for_each(|warning| write!(f, "\n   warning: {warning}"))
    }
}

/// Explains the parameters that a proposal's messages change. Starts with a line break, unless it is empty.
pub fn legend(descriptions: &[Description]) -> String {
    let mut lines: Vec<String> = Vec::new();
    for (number, description) in (1u64..).zip(descriptions) {
        if !description.parameters.is_empty() {
            lines.push(format!("\nparameters in message {number}"));
            lines.extend(description.parameters.join("\n").lines().map(|line| format!("\n  {line}")));
        }
    }
    lines.concat()
}

/// Parameters that a message sets.
#[derive(Debug)]
struct Settings {
    /// The contract's address.
    contract: String,
    values: Vec<(String, String)>,
}

/// What is known about the chain when a message executes. Each message updates it for the next.
#[derive(Debug, Default, Clone)]
pub struct Facts {
    /// Formatted parameters, by the contract's address and their path.
    pub params: BTreeMap<String, BTreeMap<String, String>>,
    /// The terms of the Hyperlane routes by domain, if they are known.
    pub routes: Option<BTreeMap<u32, RouteTerms>>,
    pub checksums: BTreeMap<u64, String>,
    pub merchants: BTreeMap<u32, Merchant>,
    /// The asset that each delegator stakes, by its address; `None` if the query fails.
    pub staked: BTreeMap<String, Option<AssetUnchecked>>,
    /// Contracts that earlier messages migrate.
    pub migrated: BTreeSet<String>,
}

impl Facts {
    /// Queries what these messages refer to.
    async fn load(
        &mut self,
        context: &Context,
        messages: &[CosmosMsg],
        timing: Timing,
    ) -> Result<(), Failure> {
        let chain = context.chain()?;
        for draft in describe_all(context, &mut Self::default(), messages) {
            for id in draft.code_ids {
                if self.checksums.contains_key(&id) {
                    continue;
                }
                let code = existing(chain.code(id).await)?;
                self.checksums.extend(code.map(|(code, _)| (id, hex::encode(code.data_hash))));
            }
            for address in draft.delegators {
                if let Entry::Vacant(entry) = self.staked.entry(address) {
                    let config: Option<delegator::ConfigResponse> =
                        existing(chain.smart(entry.key(), &delegator::QueryMsg::Config {}).await)?;
                    entry.insert(config.map(|config| config.asset.into()));
                }
            }
            if timing == Timing::Past {
                continue;
            }
            for Settings { contract, .. } in draft.settings {
                if self.params.contains_key(&contract) {
                    continue;
                }
                // A contract whose parameters cannot be queried may be the very one that a proposal repairs.
                let params = match current_params(&chain, &contract).await {
                    Err(error @ Error::Unreachable { .. }) => return Err(error.into()),
                    params => params.ok(),
                };
                let name = context.name(&contract);
                let today = params.iter().flat_map(|params| values::all_params(context, &name, params));
                self.params.insert(contract, today.collect());
            }
            if self.routes.is_none() && !draft.routes.is_empty() {
                let address = &context.network()?.contract(HYPERLANE)?.address;
                let found: Option<RoutesResponse> =
                    existing(chain.smart(address, &hyperlane::QueryMsg::Routes {}).await)?;
                self.routes = found.map(|found| {
                    found.routes.into_iter().map(|route| (route.terms.domain, route.terms)).collect()
                });
            }
            for merchant in draft.merchants {
                let payments = &context.network()?.contract(PAYMENTS)?.address;
                let shop: Option<MerchantResponse> =
                    existing(chain.smart(payments, &QueryMsg::Merchant { merchant }).await)?;
                self.merchants.extend(shop.map(|shop| (merchant, shop.details)));
            }
        }
        Ok(())
    }
}

fn existing<T>(response: mars_client::Result<T>) -> mars_client::Result<Option<T>> {
    match response {
        Err(error) if matches!(error.kind(), Kind::NotFound | Kind::Rejected) => Ok(None),
        response => response.map(Some),
    }
}

/// Whether messages can still be executed. Only then are parameters compared with today's.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Timing {
    Upcoming,
    Past,
}

/// Describes the next message of a transaction.
pub async fn message(context: &Context, facts: &mut Facts, message: CosmosMsg) -> String {
    let message = [message];
    // A cosigner may be offline. The description then says what is unknown.
    let _ = facts.load(context, &message, Timing::Upcoming).await;
    describe_all(context, facts, &message).iter().map(ToString::to_string).collect()
}

/// Describes the messages of a submitted proposal.
pub async fn proposal(context: &Context, proposal: &ProposalResponse) -> Result<Vec<Description>, Failure> {
    if !is_open(proposal.status) {
        return messages(context, &proposal.messages, Timing::Past).await;
    }
    let mut descriptions = messages(context, &proposal.messages, Timing::Upcoming).await?;
    conflicts::warn(context, Some(proposal.proposal), &mut descriptions).await;
    Ok(descriptions)
}

/// Describes messages that are executed in this order.
pub async fn messages(
    context: &Context,
    messages: &[CosmosMsg],
    timing: Timing,
) -> Result<Vec<Description>, Failure> {
    let mut facts = Facts::default();
    facts.load(context, messages, timing).await?;
    let mut descriptions = describe_all(context, &mut facts, messages);
    if timing == Timing::Upcoming {
        decisions::warn(messages, &mut descriptions);
    }
    Ok(descriptions)
}
