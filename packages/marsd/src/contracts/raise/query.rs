//! Queries for the genesis event and the XMS sale.

use clap::Subcommand;
use mars_client::io::json::json_of;
use mars_client::network::names::{GENESIS, SALE};
use mars_client::protocol::list::PAGE;
use mars_types::launch::LaunchReceipt;
use mars_types::raise::{DepositResponse, DepositsResponse};
use mars_types::{Asset, Simulation, genesis, sale};
use serde_json::json;

use super::show::{deposits, genesis_event, launch, outcome, sale_event};
use super::terms::{genesis_terms, sale_terms};
use crate::context::Context;
use crate::contracts::standard::answers::simulated;
use crate::contracts::standard::query::ContractQuery;
use crate::failure::Outcome;
use crate::input::page::Page;
use crate::output::Output;

#[derive(Debug, Subcommand)]
pub enum Genesis {
    /// Show the terms and current status
    Event,
    /// Simulate the launch
    SimulateLaunch,
    #[command(flatten)]
    Deposits(Deposits),
    #[command(flatten)]
    Contract(ContractQuery),
}

#[derive(Debug, Subcommand)]
pub enum Sale {
    /// Show the terms and current status
    Event,
    /// Show the outcome if the sale were finished now
    SimulateFinish,
    #[command(flatten)]
    Deposits(Deposits),
    #[command(flatten)]
    Contract(ContractQuery),
}

#[derive(Debug, Subcommand)]
pub enum Deposits {
    /// Show an account's deposit, and what it has claimed
    Account {
        /// Account: an address, a key name or a contract name
        account: String,
    },
    /// List every account with a deposit
    Accounts(Page),
}

impl Genesis {
    pub async fn run(self, context: &Context) -> Outcome {
        let terms = async || genesis_terms(context).await;
        match self {
            Self::Event => {
                let response = context.genesis().event().await?;
                Ok(Output::new(json_of(&response)?, genesis_event(context, &terms().await?, &response)?))
            }
            Self::SimulateLaunch => {
                let query = genesis::QueryMsg::SimulateLaunch {};
                let response: Simulation<LaunchReceipt> = context.genesis().query(&query).await?;
                let terms = terms().await?;
                simulated(&response, |receipt| launch(context, &terms, receipt))
            }
            Self::Deposits(deposits) => deposits.run(context, GENESIS, &terms().await?.asset).await,
            Self::Contract(query) => query.run(context, GENESIS).await,
        }
    }
}

impl Sale {
    pub async fn run(self, context: &Context) -> Outcome {
        let terms = async || sale_terms(context).await;
        match self {
            Self::Event => {
                let response = context.sale().event().await?;
                Ok(Output::new(json_of(&response)?, sale_event(context, &terms().await?, &response)?))
            }
            Self::SimulateFinish => {
                let query = sale::QueryMsg::SimulateFinish {};
                let response: Simulation<sale::Outcome> = context.sale().query(&query).await?;
                let terms = terms().await?;
                simulated(&response, |receipt| outcome(context, &terms, receipt))
            }
            Self::Deposits(deposits) => deposits.run(context, SALE, &terms().await?.asset).await,
            Self::Contract(query) => query.run(context, SALE).await,
        }
    }
}

impl Deposits {
    async fn run(self, context: &Context, contract: &str, asset: &Asset) -> Outcome {
        match self {
            Self::Account { account } => {
                let query = json!({"account": {"address": context.address(&account)?}});
                let response: DepositResponse = context.ask(contract, &query).await?;
                let table = deposits(context, asset, std::slice::from_ref(&response));
                Ok(Output::new(json_of(&response)?, table))
            }
            Self::Accounts(Page { start_after, limit }) => {
                let address = context.contract(contract)?;
                let after = |last: Option<&DepositResponse>| {
                    let start_after = last.map(|last| last.address.as_str()).or(start_after.as_deref());
                    json!({"accounts": {"start_after": start_after, "limit": PAGE}})
                };
                let (accounts, more) = limit
                    .list(context.chain(), address, after, |page: DepositsResponse| page.accounts)
                    .await?;
                let response = DepositsResponse { accounts };
                Ok(Output::new(json_of(&response)?, deposits(context, asset, &response.accounts))
                    .with_more(more))
            }
        }
    }
}
