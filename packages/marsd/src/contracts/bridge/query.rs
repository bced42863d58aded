use clap::Subcommand;
use mars_client::chain::Chain;
use mars_types::bridge::{LanesResponse, OwedResponse, QueryMsg};

use super::show::{lanes, owed};
use crate::context::assets::bridged;
use crate::context::names::BRIDGE;
use crate::context::{Context, ask};
use crate::contracts::standard::query::ContractQuery;
use crate::failure::Outcome;
use crate::input::page::Page;
use crate::output::{Output, json_of};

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
    pub async fn run(self, context: &Context, chain: &Chain) -> Outcome {
        match self {
            Self::Lanes => {
                let answer: LanesResponse = ask(context, chain, BRIDGE, &QueryMsg::Lanes {}).await?;
                Ok(Output::new(json_of(&answer)?, lanes(context, &answer.lanes)))
            }
            Self::Owed { token, page } => {
                let (_, token) = bridged(context, &token)?;
                let start_after = page.start_after.map(|owner| context.address(&owner)).transpose()?;
                let query = QueryMsg::Owed { token: token.clone(), start_after, limit: page.limit };
                let answer: OwedResponse = ask(context, chain, BRIDGE, &query).await?;
                Ok(Output::new(json_of(&answer)?, owed(context, &token, &answer)))
            }
            Self::Contract(query) => query.run(context, chain, BRIDGE).await,
        }
    }
}
