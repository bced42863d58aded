//! The proposal to rehearse, and when it could execute.

use cosmwasm_std::CosmosMsg;
use mars_client::network::names::DAO;
use mars_client::protocol::governance::is_open;
use mars_client::{Error, Mars};
use mars_inspect::governance::hurdles::Hurdles;
use mars_inspect::governance::standing::Standing;
use mars_types::governance::{ProposalResponse, Status};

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
    pub async fn submitted(mars: &Mars, id: u64) -> Result<Self, Error> {
        let ProposalResponse { title, messages, status, snapshot_height, .. } =
            mars.governance().proposal(id).await?;
        if status == Status::Executed {
            return Err(Error::usage(format!(
                "proposal {id} has been executed; to rehearse it as it was submitted, add --height {}",
                snapshot_height.saturating_add(1)
            )));
        }
        Ok(Self { id: Some(id), title, messages })
    }

    /// A file counts as submitted now, and so does a proposal that is no longer open.
    pub(crate) async fn schedule(&self, replica: &Replica) -> Result<Schedule, Error> {
        let (mars, now) = (&replica.mars, replica.now());
        if let Some(id) = self.id {
            let standing = Standing::query(mars, id).await?;
            if is_open(standing.proposal.status) {
                return Ok(Schedule {
                    earliest: standing.executable(now),
                    is_heavy: standing.proposal.heavy,
                });
            }
        }
        let timelock =
            mars_client::protocol::older::timelock(mars.chain(), mars.contract(DAO)?, &self.messages).await?;
        let hurdles = Hurdles::query(mars, &self.messages, timelock).await?;
        Ok(Schedule { earliest: now.saturating_add(hurdles.duration()), is_heavy: hurdles.weight.heavy })
    }
}
