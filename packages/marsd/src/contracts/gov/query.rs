use std::path::{Path, PathBuf};

use clap::Subcommand;
use cosmwasm_std::Uint128;
use futures_util::future::{OptionFuture, join_all};
use futures_util::join;
use futures_util::try_join;
use mars_client::io::json::json_of;
use mars_client::network::names::DAO;
use mars_client::protocol::governance::is_open;
use mars_client::protocol::list::PAGE;
use mars_format::figures::utc;
use mars_format::tx_file;
use mars_inspect::describe::chain_proposal::{self, Review};
use mars_inspect::describe::text::{block_quote, one_line};
use mars_inspect::describe::{self, risks};
use mars_inspect::governance::hurdles::timelock_text;
use mars_inspect::governance::simulation::simulate_today;
use mars_inspect::governance::standing::Standing;
use mars_inspect::payments::{self, Execution};
use mars_types::governance::{
    Ballot, ProposalResponse, ProposalsResponse, QueryMsg, Status, Tally, VoteResponse, VotesResponse,
};
use serde_json::json;

use super::rehearse::{self, Rehearse};
use super::show::{in_lines, numbered, row};
use super::status;
use crate::context::Context;
use crate::contracts::standard::query::ContractQuery;
use crate::failure::{Failure, Outcome};
use crate::input::page::Limit;
use crate::output::Output;
use crate::output::printer::with_warnings;
use crate::output::table::{fields, list};

#[derive(Debug, Subcommand)]
pub enum Gov {
    /// List proposals, newest first
    Proposals {
        /// List only proposals with a lower id
        #[arg(long, value_name = "ID")]
        start_before: Option<u64>,
        /// List only proposals in these states, such as active or succeeded,queued,ready
        #[arg(long, value_name = "STATE", value_delimiter = ',', value_parser = status::parse)]
        status: Vec<status::Wanted>,
        #[command(flatten)]
        limit: Limit,
    },
    /// Show a proposal: its status, votes and messages, and once it is executed, what it paid
    #[command(alias = "tally")]
    Proposal {
        /// Proposal id
        proposal: u64,
    },
    /// Execute a proposal on a copy of the chain, and show what it changes
    ///
    /// Compares prices, backing, mints, exits, loans and doctor's checks with and without the proposal, at its
    /// earliest execution. Needs no key, but runs the proposal's code on this computer. Exits with 10 if it warns.
    Rehearse(Rehearse),
    /// Show the open proposals of the chain's own governance, on which the DAO's stake votes
    ChainProposals {
        /// Check this file for 'marschaind tx gov submit-proposal' instead, before you pay its deposit. Exits
        /// with 10 on any warning, unless it only says that a check could not be run
        #[arg(long, value_name = "FILE")]
        file: Option<PathBuf>,
    },
    /// Show how an account voted
    Vote {
        /// Proposal id
        proposal: u64,
        /// Account: an address, a key name or a contract name
        voter: String,
    },
    /// List the votes on a proposal
    Votes {
        /// Proposal id
        proposal: u64,
        /// Start after this address
        #[arg(long, value_name = "ADDRESS")]
        start_after: Option<String>,
        #[command(flatten)]
        limit: Limit,
    },
    /// Show the result of each message of an executed proposal
    Receipts {
        /// Proposal id
        proposal: u64,
    },
    /// Show an account's voting power
    Power {
        /// Account: an address, a key name or a contract name
        account: String,
        /// Height [default: latest]
        #[arg(long, value_name = "N")]
        after_block: Option<u64>,
    },
    /// Show guardian, parameters, sources of voting power and contracts
    #[command(alias = "params")]
    Config,
    /// Check the contract's invariants
    Invariants,
}

impl Gov {
    pub async fn run(self, context: &Context) -> Outcome {
        match self {
            Self::Proposals { start_before, status, limit } => {
                let ids = 1..start_before.unwrap_or(u64::MAX);
                // The contract has no index by state.
                let to_read = if status.is_empty() { limit.to_read() } else { usize::MAX };
                let mut found = context.governance().newest(ids, to_read).await?;
                found.retain(|it| {
                    status.is_empty() || status.iter().any(|states| states.contains(&it.status))
                });
                let (proposals, more) = limit.cut(found);
                let answer = ProposalsResponse { proposals };
                let rows = answer.proposals.iter().map(|proposal| row(context, proposal));
                let rows: Vec<_> = rows.collect::<Result<_, _>>()?;
                let table = list(&[">id", "state", "title", ">for", ">against", ">needs", "until"], rows);
                Ok(Output::new(json_of(&answer)?, table).with_more(more))
            }
            Self::Proposal { proposal } => show_proposal(context, proposal).await,
            Self::Rehearse(rehearse) => rehearse.run(context).await,
            Self::ChainProposals { file: None } => chain_proposals(context).await,
            Self::ChainProposals { file: Some(file) } => chain_draft(context, &file).await,
            Self::Vote { proposal, voter } => {
                let query = QueryMsg::Vote { proposal, voter: context.address(&voter)? };
                let answer: VoteResponse = context.governance().query(&query).await?;
                let text = match &answer.vote {
                    Some(vote) => format!("{} with {}", vote.choice, context.show_token("xms", vote.power)?),
                    None => "has not voted".into(),
                };
                Ok(Output::new(json_of(&answer)?, text))
            }
            Self::Votes { proposal, start_after, limit } => {
                let contract = context.contract(DAO)?;
                let after = |last: Option<&Ballot>| QueryMsg::Votes {
                    proposal,
                    start_after: last.map(|last| last.voter.to_string()).or_else(|| start_after.clone()),
                    limit: PAGE,
                };
                let (entries, more) =
                    limit.list(context.chain(), contract, after, |page: VotesResponse| page.votes).await?;
                let answer = VotesResponse { votes: entries };
                let rows = answer.votes.iter().map(|vote| -> Result<_, Failure> {
                    let power = context.show_token("xms", vote.power)?;
                    Ok([vote.voter.to_string(), vote.choice.to_string(), power])
                });
                let rows: Vec<_> = rows.collect::<Result<_, _>>()?;
                Ok(Output::new(json_of(&answer)?, list(&["voter", "vote", ">power"], rows)).with_more(more))
            }
            Self::Receipts { proposal } => {
                let answer = context.governance().receipts(proposal).await?;
                let rows = answer.receipts.iter().map(|receipt| {
                    let data = receipt.data.as_ref().map_or("-".into(), ToString::to_string);
                    [receipt.message.to_string(), "done".into(), data]
                });
                Ok(Output::new(json_of(&answer)?, list(&[">message", "result", "data"], rows)))
            }
            Self::Power { account, after_block } => {
                let answer = context.governance().power(context.address(&account)?, after_block).await?;
                Ok(Output::new(json_of(&answer)?, context.show_token("xms", answer.power)?))
            }
            Self::Config => ContractQuery::Config.run(context, DAO).await,
            Self::Invariants => ContractQuery::Invariants.run(context, DAO).await,
        }
    }
}

async fn show_proposal(context: &Context, proposal: u64) -> Outcome {
    let standing = Standing::query(context, proposal).await?;
    let ProposalResponse { messages, status, .. } = &standing.proposal;
    let is_upcoming = is_open(*status) && !messages.is_empty();
    let simulates = is_upcoming && context.chain().pinned_height().is_none();
    let (descriptions, weight, warnings, simulation, execution) = join!(
        describe::proposal(context, &standing),
        context.governance().weight(messages.clone()),
        risks::warnings(context, if is_upcoming { messages } else { &[] }),
        OptionFuture::from(simulates.then(|| simulate_today(context, messages))),
        OptionFuture::from((*status == Status::Executed).then(|| Execution::find(context, proposal))),
    );
    let (descriptions, explanation) = (descriptions?, standing.explain(context)?);
    let Standing { proposal: answer, circulating, timelock } = standing;
    let legend = describe::legend(&descriptions);
    let actions = numbered(descriptions, &weight?);
    let Tally { votes_for, against, abstain } = answer.tally;
    let xms = |value: Uint128| context.show_token("xms", value);
    let mut rows = vec![
        ("proposal", format!("{} {}", answer.proposal, one_line(&answer.title))),
        ("state", answer.status.to_string()),
        ("proposer", context.name(answer.proposer.as_str())),
        ("for", format!("{}, needs {}", xms(votes_for)?, xms(answer.quorum)?)),
        ("against", xms(against)?),
        ("abstain", xms(abstain)?),
    ];
    if let Some(Tally { votes_for, against, .. }) = circulating {
        rows.push(("circulating for", format!("{}, needs more than against", xms(votes_for)?)));
        rows.push(("circulating against", xms(against)?));
    }
    rows.extend([
        ("weight", if answer.heavy { "heavy" } else { "light" }.into()),
        ("power as of", format!("block {}", answer.snapshot_height)),
        ("vote", format!("{} to {}", utc(answer.starts), utc(answer.ends))),
    ]);
    if let Some(timelock) = &timelock {
        rows.push(("timelock", timelock_text(timelock)));
    }
    if let Some(eta) = answer.eta {
        rows.push(("can be executed", format!("{} to {}", utc(eta), utc(answer.expires))));
    }
    if let Some(dry_run) = &answer.dry_run {
        rows.push(("proposer's simulation", one_line(dry_run)));
    }
    rows.extend(simulation.iter().map(|text| ("today's simulation", one_line(text))));
    let mut paid = String::new();
    match &execution {
        Some(Ok(Execution { txhash, height, time, payments })) => {
            let time = time.map(|time| format!(", at {}", utc(time))).unwrap_or_default();
            rows.push(("executed", format!("in block {height}{time}")));
            rows.push(("txhash", txhash.clone()));
            let lines: Vec<String> =
                payments.iter().map(|payment| payments::text(context, payment)).collect();
            paid =
                format!("\n\npayments\n{}", if lines.is_empty() { "none".into() } else { lines.join("\n") });
        }
        Some(Err(error)) => context.warn(format!("its transaction and payments are unknown: {error}")),
        None => {}
    }
    let mut json = json_of(&answer)?;
    if let Some(object) = json.as_object_mut() {
        object.insert("execution".into(), json!(execution.and_then(Result::ok)));
        object.insert("would_do".into(), json!(actions));
        object.insert("circulating".into(), json!(circulating));
        object.insert("timelock".into(), json!(timelock));
        object.insert("warnings".into(), json!(warnings));
        object.insert("simulation".into(), json!(simulation));
    }
    let actions = in_lines(&actions);
    let description = block_quote(&answer.description);

    let advice = if is_upcoming { format!("\n{}", rehearse::advice(proposal)) } else { String::new() };
    let text = format!(
        "{}\n{explanation}{advice}\n\n{description}\n\nmessages\n{actions}{legend}{paid}",
        fields(rows)
    );
    Ok(Output::new(json, with_warnings(text, &warnings)))
}

async fn chain_draft(context: &Context, file: &Path) -> Outcome {
    let proposal = tx_file::proposal::load(file, context.prefix())?;
    let review = chain_proposal::review(context, &proposal, Some(context.now().await?)).await;
    let Review { description: found, obstacles, untried } = &review;
    let json = json!({"would_do": found.details, "warnings": found.warnings, "obstacles": obstacles,
        "untried": untried});
    let shown = Output::new(json, found.to_string());
    match review.problems() {
        0 => Ok(shown),
        found => Err(Failure::Problems { found, shown: Box::new(shown) }),
    }
}

async fn chain_proposals(context: &Context) -> Outcome {
    let (now, open) = try_join!(context.now(), context.chain().open_proposals())?;
    let reviews = join_all(open.iter().map(|it| chain_proposal::review(context, it, Some(now)))).await;
    let (mut entries, mut texts) = (Vec::new(), Vec::new());
    for (proposal, Review { description: found, obstacles, untried }) in open.iter().zip(reviews) {
        texts.push(format!(
            "{found}\nthe bond's vote: marsd query delegator show bond\nto change it: marsd tx gov template delegator-vote {}",
            proposal.id
        ));
        entries.push(json!({"proposal": proposal.id, "title": proposal.title(), "ends": proposal.ends(),
            "would_do": found.details, "warnings": found.warnings, "obstacles": obstacles, "untried": untried}));
    }
    let text =
        if texts.is_empty() { "the chain is not voting on any proposal".into() } else { texts.join("\n\n") };
    Ok(Output::new(json!({"proposals": entries}), text))
}
