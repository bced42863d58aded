use clap::Subcommand;
use mars_client::io::json::json_of;
use mars_client::network::names::COLLECTOR;
use mars_format::figures::utc;

use crate::context::Context;
use crate::contracts::standard::query::ContractQuery;
use crate::failure::Outcome;
use crate::output::Output;
use crate::output::table::list;

#[derive(Debug, Subcommand)]
pub enum Collector {
    /// Show each asset's route to XMS, and when it can be converted next
    Routes,
    /// Show contracts, guardian, parameters and the retained XMS
    Config,
    /// Check the contract's invariants
    Invariants,
}

impl Collector {
    pub async fn run(self, context: &Context) -> Outcome {
        match self {
            Self::Routes => {
                let response = context.collector().routes().await?;
                let rows = response.routes.iter().map(|entry| {
                    let pools: Vec<String> = entry.route.iter().map(|hop| hop.pool.to_string()).collect();
                    let next = if entry.next_run == 0 { "now".into() } else { utc(entry.next_run) };
                    [context.symbol(&entry.asset), pools.join(" → "), next]
                });
                // The contract sorts them by address, which differs on every chain.
                let mut rows: Vec<[String; 3]> = rows.collect();
                rows.sort_unstable();
                Ok(Output::new(json_of(&response)?, list(&["asset", "pools", "next run"], rows)))
            }
            Self::Config => ContractQuery::Config.run(context, COLLECTOR).await,
            Self::Invariants => ContractQuery::Invariants.run(context, COLLECTOR).await,
        }
    }
}
