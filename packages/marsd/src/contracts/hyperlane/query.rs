use clap::Subcommand;
use mars_client::interchain::hyperlane;
use mars_client::network::names::HYPERLANE;

use super::quote::Destination;
use super::show;
use crate::context::Context;
use crate::context::assets::of_token;
use crate::contracts::standard::query::ContractQuery;
use crate::failure::Outcome;

#[derive(Debug, Subcommand)]
pub enum Hyperlane {
    /// List the chains that USDM can go to, with their fees, limits and validators
    Routes,
    /// Check a transfer and show its cost
    Quote {
        /// What the recipient gets, like 100USDM
        amount: String,
        #[command(flatten)]
        to: Destination,
    },
    /// Show whether a transfer has left this chain, or how much of a return is unpaid
    Transfer {
        /// Message ID, or hash of a transaction on this chain
        hash: String,
    },
    #[command(flatten)]
    Contract(ContractQuery),
}

impl Hyperlane {
    pub async fn run(self, context: &Context) -> Outcome {
        let contract = hyperlane::Hyperlane::query(context);
        match self {
            Self::Routes => show::routes(context, &contract.await?),
            Self::Quote { amount, to } => {
                let (amount, contract) = (of_token(context, &amount, "usdm")?.value, contract.await?);
                let route = to.route(context, &contract)?;
                show::quote(context, &to.quote(context, &contract, route, amount).await?)
            }
            Self::Transfer { hash } => {
                let contract = contract.await?;
                show::transfers(context, &contract, &contract.transfers(context.chain(), &hash).await?)
            }
            Self::Contract(query) => query.run(context, HYPERLANE).await,
        }
    }
}
