//! Queries for the genesis event and the XMS sale.

use mars_client::chain::Chain;
use mars_types::launch::LaunchReceipt;
use mars_types::raise::{DepositResponse, DepositsResponse};
use mars_types::{Asset, Simulation, genesis, sale};
use serde_json::json;

use crate::args::query::page::Page;
use crate::args::query::raise::{Deposits, Genesis, Sale};
use crate::context::names::{GENESIS, SALE};
use crate::context::{Context, ask};
use crate::failure::Outcome;
use crate::output::{Output, json_of};
use crate::render::answers::simulated;
use crate::render::raise::{deposits, genesis_event, launch, outcome, sale_event};
use crate::terms::{genesis_terms, sale_terms};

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
                let query = json!({"accounts": {"start_after": start_after, "limit": limit}});
                let response: DepositsResponse = ask(context, chain, contract, &query).await?;
                Ok(Output::new(json_of(&response)?, deposits(context, asset, &response.accounts)))
            }
        }
    }
}
