use clap::Subcommand;
use cosmwasm_std::Uint128;
use mars_client::io::json::json_of;
use mars_client::network::names::BRIDGE;
use mars_client::protocol::list::PAGE;
use mars_types::bridge::{OwedEntry, OwedResponse, QueryMsg};

use super::show::{lanes, owed};
use crate::context::Context;
use crate::context::assets::bridged;
use crate::contracts::standard::query::ContractQuery;
use crate::failure::Outcome;
use crate::input::page::Page;
use crate::output::Output;

#[derive(Debug, Subcommand)]
pub enum Bridge {
    /// List the tokens on each channel, with their remaining transfer limits
    Lanes,
    /// List unpaid refunds
    Owed {
        /// USDM or XMS
        token: String,
        #[command(flatten)]
        page: Page,
    },
    #[command(flatten)]
    Contract(ContractQuery),
}

impl Bridge {
    pub async fn run(self, context: &Context) -> Outcome {
        match self {
            Self::Lanes => {
                let answer = context.bridge().lanes().await?;
                Ok(Output::new(json_of(&answer)?, lanes(context, &answer.lanes)))
            }
            Self::Owed { token, page } => {
                let (_, token) = bridged(context, &token)?;
                let start_after = page.start_after.map(|owner| context.address(&owner)).transpose()?;
                let contract = context.contract(BRIDGE)?;
                let after = |last: Option<&OwedEntry>| QueryMsg::Owed {
                    token: token.clone(),
                    start_after: last.map(|last| last.owner.to_string()).or_else(|| start_after.clone()),
                    limit: PAGE,
                };
                let mut total = Uint128::zero();
                let entries = |response: OwedResponse| {
                    total = response.total;
                    response.owed
                };
                let (entries, more) = page.limit.list(context.chain(), contract, after, entries).await?;
                let answer = OwedResponse { total, owed: entries };
                Ok(Output::new(json_of(&answer)?, owed(context, &token, &answer)).with_more(more))
            }
            Self::Contract(query) => query.run(context, BRIDGE).await,
        }
    }
}
