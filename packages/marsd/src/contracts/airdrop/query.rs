use clap::Subcommand;
use mars_client::io::json::json_of;
use mars_client::network::names::AIRDROP;
use mars_types::airdrop::{CampaignsResponse, ClaimedResponse, QueryMsg};

use super::campaigns::campaigns;
use super::show::campaigns as table;
use crate::context::Context;
use crate::contracts::standard::query::ContractQuery;
use crate::failure::Outcome;
use crate::output::Output;
use crate::output::table::list;

#[derive(Debug, Subcommand)]
pub enum Airdrop {
    /// List all campaigns
    Campaigns,
    /// Show whether entries of an airdrop list have been claimed
    Claimed {
        /// Campaign label
        label: String,
        /// Zero-based indices into the list
        #[arg(required = true)]
        indices: Vec<u32>,
    },
    #[command(flatten)]
    Contract(ContractQuery),
}

impl Airdrop {
    pub async fn run(self, context: &Context) -> Outcome {
        match self {
            Self::Campaigns => {
                let answer = CampaignsResponse { campaigns: campaigns(context).await? };
                Ok(Output::new(json_of(&answer)?, table(context, &answer.campaigns)?))
            }
            Self::Claimed { label, indices } => {
                let query = QueryMsg::Claimed { label, indices: indices.clone() };
                let answer: ClaimedResponse = context.airdrop().query(&query).await?;
                let rows = indices.iter().zip(&answer.claimed).map(|(index, claimed)| {
                    [index.to_string(), if *claimed { "claimed" } else { "-" }.into()]
                });
                Ok(Output::new(json_of(&answer)?, list(&[">place", "state"], rows)))
            }
            Self::Contract(query) => query.run(context, AIRDROP).await,
        }
    }
}
