//! The proposal to rehearse, and when it could execute.

use cosmwasm_std::CosmosMsg;
use mars_client::chain::Chain;
use mars_client::network::names::DAO;
use mars_inspect::governance::hurdles::Hurdles;
use mars_inspect::governance::open::is_open;
use mars_inspect::governance::standing::Standing;
use mars_inspect::query::ask;
use mars_inspect::{InspectError, NetworkView};
use mars_types::governance::{ProposalResponse, QueryMsg, Status};

use crate::replica::Replica;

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
    pub async fn submitted(view: &NetworkView, live: &Chain, id: u64) -> Result<Self, InspectError> {
        let ProposalResponse { title, messages, status, snapshot_height, .. } =
            ask(view, live, DAO, &QueryMsg::Proposal { proposal: id }).await?;
        if status == Status::Executed {
            return Err(InspectError::usage(format!(
                "proposal {id} has been executed; to rehearse it as it was submitted, add --height {}",
                snapshot_height.saturating_add(1)
            )));
        }
        Ok(Self { id: Some(id), title, messages })
    }

    /// A file counts as submitted now, and so does a proposal that is no longer open.
    pub(crate) async fn schedule(&self, replica: &Replica) -> Result<Schedule, InspectError> {
        let (Replica { view, client, .. }, now) = (replica, replica.now());
        if let Some(id) = self.id {
            let standing = Standing::query(view, client, id).await?;
            if is_open(standing.proposal.status) {
                return Ok(Schedule {
                    earliest: standing.executable(now),
                    is_heavy: standing.proposal.heavy,
                });
            }
        }
        let timelock = mars_client::contracts::older::timelock(
            client,
            &view.network()?.contract(DAO)?.address,
            &self.messages,
        )
        .await?;
        let hurdles = Hurdles::query(view, client, &self.messages, timelock).await?;
        Ok(Schedule { earliest: now.saturating_add(hurdles.duration()), is_heavy: hurdles.weight.heavy })
    }
}
