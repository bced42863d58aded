use clap::Subcommand;
use cosmwasm_std::Uint128;
use mars_client::chain::Chain;
use mars_client::list::{PAGE, proposals};
use mars_types::governance::{
    Ballot, CirculatingVotesResponse, ProposalResponse, ProposalsResponse, QueryMsg, ReceiptsResponse,
    Status, Tally, TimelockResponse, VoteResponse, VotesResponse, WeightResponse,
};
use mars_types::voting::VotingPowerResponse;
use serde_json::json;

use super::show::{in_lines, numbered, row, timelock_text};
use crate::context::names::DAO;
use crate::context::{Context, ask};
use crate::contracts::standard::query::ContractQuery;
use crate::describe;
use crate::describe::text::{block_quote, one_line};
use crate::failure::{Failure, Outcome};
use crate::input::page::Limit;
use crate::output::figures::utc;
use crate::output::table::{fields, list};
use crate::output::units::token;
use crate::output::{Output, json_of};

#[derive(Debug, Subcommand)]
pub enum Gov {
    /// List proposals, newest first
    Proposals {
        /// List only proposals with a lower id
        #[arg(long, value_name = "ID")]
        start_before: Option<u64>,
        #[command(flatten)]
        limit: Limit,
    },
    /// Show a proposal: its status, votes and messages
    Proposal {
        /// Proposal id
        proposal: u64,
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
    Config,
    /// Check the contract's invariants
    Invariants,
}

impl Gov {
    pub async fn run(self, context: &Context, chain: &Chain) -> Outcome {
        match self {
            Self::Proposals { start_before, limit } => {
                let (dao, ids) =
                    (&context.network()?.contract(DAO)?.address, 1..start_before.unwrap_or(u64::MAX));
                let (proposals, more) = limit.cut(proposals(chain, dao, ids, limit.to_read()).await?);
                let answer = ProposalsResponse { proposals };
                let rows = answer.proposals.iter().map(|proposal| row(context, proposal));
                let rows: Vec<_> = rows.collect::<Result<_, _>>()?;
                let table = list(&[">id", "state", "title", ">for", ">against", ">needs", "until"], rows);
                Ok(Output::new(json_of(&answer)?, table).with_more(more))
            }
            Self::Proposal { proposal } => show_proposal(context, chain, proposal).await,
            Self::Vote { proposal, voter } => {
                let query = QueryMsg::Vote { proposal, voter: context.address(&voter)? };
                let answer: VoteResponse = ask(context, chain, DAO, &query).await?;
                let text = match &answer.vote {
                    Some(vote) => format!("{} with {}", vote.choice, token(context, "xms", vote.power)?),
                    None => "has not voted".into(),
                };
                Ok(Output::new(json_of(&answer)?, text))
            }
            Self::Votes { proposal, start_after, limit } => {
                let contract = &context.network()?.contract(DAO)?.address;
                let after = |last: Option<&Ballot>| QueryMsg::Votes {
                    proposal,
                    start_after: last.map(|last| last.voter.to_string()).or_else(|| start_after.clone()),
                    limit: PAGE,
                };
                let (entries, more) =
                    limit.list(chain, contract, after, |page: VotesResponse| page.votes).await?;
                let answer = VotesResponse { votes: entries };
                let rows = answer.votes.iter().map(|vote| -> Result<_, Failure> {
                    let power = token(context, "xms", vote.power)?;
                    Ok([vote.voter.to_string(), vote.choice.to_string(), power])
                });
                let rows: Vec<_> = rows.collect::<Result<_, _>>()?;
                Ok(Output::new(json_of(&answer)?, list(&["voter", "vote", ">power"], rows)).with_more(more))
            }
            Self::Receipts { proposal } => {
                let answer: ReceiptsResponse =
                    ask(context, chain, DAO, &QueryMsg::Receipts { proposal }).await?;
                let rows = answer.receipts.iter().map(|receipt| {
                    let data = receipt.data.as_ref().map_or("-".into(), ToString::to_string);
                    [receipt.message.to_string(), "done".into(), data]
                });
                Ok(Output::new(json_of(&answer)?, list(&[">message", "result", "data"], rows)))
            }
            Self::Power { account, after_block } => {
                let query = QueryMsg::Power { address: context.address(&account)?, height: after_block };
                let answer: VotingPowerResponse = ask(context, chain, DAO, &query).await?;
                Ok(Output::new(json_of(&answer)?, token(context, "xms", answer.power)?))
            }
            Self::Config => ContractQuery::Config.run(context, chain, DAO).await,
            Self::Invariants => ContractQuery::Invariants.run(context, chain, DAO).await,
        }
    }
}

async fn show_proposal(context: &Context, chain: &Chain, proposal: u64) -> Outcome {
    let answer: ProposalResponse = ask(context, chain, DAO, &QueryMsg::Proposal { proposal }).await?;
    let messages = answer.messages.clone();
    let weight: WeightResponse =
        ask(context, chain, DAO, &QueryMsg::Weight { messages: messages.clone() }).await?;
    let descriptions = describe::proposal(context, &answer).await?;
    let legend = describe::legend(&descriptions);
    let actions = numbered(descriptions, &weight);
    // A DAO from before 0.16.0 knows neither of these queries.
    let circulating: Option<CirculatingVotesResponse> =
        ask(context, chain, DAO, &QueryMsg::CirculatingVotes { proposal }).await.ok();
    let circulating = circulating.and_then(|response| response.tally);
    let unqueued = matches!(answer.status, Status::Pending | Status::Active | Status::Succeeded);
    let timelock: Option<TimelockResponse> = match unqueued && !messages.is_empty() {
        true => ask(context, chain, DAO, &QueryMsg::Timelock { messages }).await.ok(),
        false => None,
    };
    let Tally { votes_for, against, abstain } = answer.tally;
    let xms = |value: Uint128| token(context, "xms", value);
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
    let mut json = json_of(&answer)?;
    if let Some(object) = json.as_object_mut() {
        object.insert("would_do".into(), json!(actions));
        object.insert("circulating".into(), json!(circulating));
        object.insert("timelock".into(), json!(timelock));
    }
    let actions = in_lines(&actions);
    let description = block_quote(&answer.description);
    let text = format!("{}\n\n{description}\n\nmessages\n{actions}{legend}", fields(rows));
    Ok(Output::new(json, text))
}
