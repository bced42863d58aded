//! The proposal to rehearse, and when it could execute.

use std::path::Path;

use cosmwasm_std::CosmosMsg;
use mars_client::chain::Chain;
use mars_client::proposal::Proposal;
use mars_types::governance::{ProposalResponse, QueryMsg, Status};

use super::replica::Replica;
use crate::context::names::DAO;
use crate::context::{Context, ask};
use crate::contracts::gov::hurdles::Hurdles;
use crate::contracts::gov::open::is_open;
use crate::contracts::gov::propose::messages_of;
use crate::contracts::gov::standing::Standing;
use crate::failure::Failure;

pub struct Candidate {
    /// None for a file.
    pub id: Option<u64>,
    pub title: String,
    pub messages: Vec<CosmosMsg>,
}

pub struct Schedule {
    pub earliest: u64,
    pub is_heavy: bool,
}

impl Candidate {
    pub async fn load(context: &Context, live: &Chain, id_or_file: &str) -> Result<Self, Failure> {
        let Ok(id) = id_or_file.trim().parse() else {
            let path = Path::new(id_or_file);
            let file = Proposal::load(path)?;
            let (messages, _) = messages_of(context, live, &file, path).await?;
            return Ok(Self { id: None, title: file.title, messages });
        };
        let ProposalResponse { title, messages, status, snapshot_height, .. } =
            ask(context, live, DAO, &QueryMsg::Proposal { proposal: id }).await?;
        if status == Status::Executed {
            return Err(Failure::usage(format!(
                "proposal {id} has been executed; to rehearse it as it was submitted, add --height {}",
                snapshot_height.saturating_add(1)
            )));
        }
        Ok(Self { id: Some(id), title, messages })
    }

    /// A file counts as submitted now, and so does a proposal that is no longer open.
    pub async fn schedule(&self, replica: &Replica) -> Result<Schedule, Failure> {
        let (Replica { context, client, .. }, now) = (replica, replica.now());
        if let Some(id) = self.id {
            let standing = Standing::query(context, client, id).await?;
            if is_open(standing.proposal.status) {
                return Ok(Schedule {
                    earliest: standing.executable(now),
                    is_heavy: standing.proposal.heavy,
                });
            }
        }
        let timelock =
            mars_client::older::timelock(client, &context.network()?.contract(DAO)?.address, &self.messages)
                .await?;
        let hurdles = Hurdles::query(context, client, &self.messages, timelock).await?;
        Ok(Schedule { earliest: now.saturating_add(hurdles.duration()), is_heavy: hurdles.weight.heavy })
    }
}
