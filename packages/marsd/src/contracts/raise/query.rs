//! Queries for the genesis event and the XMS sale.

use clap::Subcommand;
use mars_client::chain::Chain;
use mars_client::contracts::list::PAGE;
use mars_client::io::json::json_of;
use mars_client::network::names::{GENESIS, SALE};
use mars_types::launch::LaunchReceipt;
use mars_types::raise::{DepositResponse, DepositsResponse};
use mars_types::{Asset, Simulation, genesis, sale};
use serde_json::json;

use super::show::{deposits, genesis_event, launch, outcome, sale_event};
use super::terms::{genesis_terms, sale_terms};
use crate::context::{Context, ask};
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
    pub async fn run(self, context: &Context, chain: &Chain) -> Outcome {
        let terms = async || genesis_terms(context, chain).await;
        match self {
            Self::Event => {
                let response: genesis::EventResponse =
                    ask(context, chain, GENESIS, &genesis::QueryMsg::Event {}).await?;
                Ok(Output::new(json_of(&response)?, genesis_event(context, &terms().await?, &response)?))
            }
            Self::SimulateLaunch => {
                let query = genesis::QueryMsg::SimulateLaunch {};
                let response: Simulation<LaunchReceipt> = ask(context, chain, GENESIS, &query).await?;
                let terms = terms().await?;
                simulated(&response, |receipt| launch(context, &terms, receipt))
            }
            Self::Deposits(deposits) => deposits.run(context, chain, GENESIS, &terms().await?.asset).await,
            Self::Contract(query) => query.run(context, chain, GENESIS).await,
        }
    }
}

impl Sale {
    pub async fn run(self, context: &Context, chain: &Chain) -> Outcome {
        let terms = async || sale_terms(context, chain).await;
        match self {
            Self::Event => {
                let response: sale::EventResponse =
                    ask(context, chain, SALE, &sale::QueryMsg::Event {}).await?;
                Ok(Output::new(json_of(&response)?, sale_event(context, &terms().await?, &response)?))
            }
            Self::SimulateFinish => {
                let query = sale::QueryMsg::SimulateFinish {};
                let response: Simulation<sale::Outcome> = ask(context, chain, SALE, &query).await?;
                let terms = terms().await?;
                simulated(&response, |receipt| outcome(context, &terms, receipt))
            }
            Self::Deposits(deposits) => deposits.run(context, chain, SALE, &terms().await?.asset).await,
            Self::Contract(query) => query.run(context, chain, SALE).await,
        }
    }
}

impl Deposits {
    async fn run(self, context: &Context, chain: &Chain, contract: &str, asset: &Asset) -> Outcome {
        match self {
            Self::Account { account } => {
                let query = json!({"account": {"address": context.address(&account)?}});
                let response: DepositResponse = ask(context, chain, contract, &query).await?;
                let table = deposits(context, asset, std::slice::from_ref(&response));
                Ok(Output::new(json_of(&response)?, table))
            }
            Self::Accounts(Page { start_after, limit }) => {
                let address = &context.network()?.contract(contract)?.address;
                let after = |last: Option<&DepositResponse>| {
                    let start_after = last.map(|last| last.address.as_str()).or(start_after.as_deref());
                    json!({"accounts": {"start_after": start_after, "limit": PAGE}})
                };
                let (accounts, more) =
                    limit.list(chain, address, after, |page: DepositsResponse| page.accounts).await?;
                let response = DepositsResponse { accounts };
                Ok(Output::new(json_of(&response)?, deposits(context, asset, &response.accounts))
                    .with_more(more))
            }
        }
    }
}
