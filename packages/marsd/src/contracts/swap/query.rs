use clap::Subcommand;
use mars_client::io::json::json_of;
use mars_client::network::names::SWAP;
use mars_client::protocol::list::PAGE;
use mars_client::protocol::pools::pool_of;
use mars_client::protocol::swap::Pair;
use mars_client::trade::route::Goal;
use mars_types::pause::{PauseEntry, PausesResponse};
use mars_types::swap::{QueryMsg, Switch};

use super::args::Routing;

use super::show::{observed, pool_fields, pool_row, swap_receipt};
use crate::context::Context;
use crate::contracts::price;
use crate::contracts::standard::answers::{pauses, simulated_as};
use crate::contracts::standard::query::ContractQuery;
use crate::failure::Outcome;
use crate::input::page::Limit;
use crate::output::Output;
use crate::output::table::list;

#[derive(Debug, Subcommand)]
pub enum Swap {
    /// List all pools
    Pools,
    /// Show a pool
    Pool {
        /// Pool id
        pool: u32,
    },
    /// Quote selling an exact amount via the best route
    SimulateSell {
        /// Amount to sell, like 100USDC
        amount: String,
        /// Asset to receive: symbol, denom, native:DENOM or cw20:ADDRESS
        asset: String,
        #[command(flatten)]
        routing: Routing,
    },
    /// Quote buying an exact amount via the best route
    SimulateBuy {
        /// Amount to buy, like 100XMS
        amount: String,
        /// Asset to pay with: symbol, denom, native:DENOM or cw20:ADDRESS
        asset: String,
        #[command(flatten)]
        routing: Routing,
    },
    /// Show spot and average prices of a pool, as contracts read them
    Observe {
        /// Pool id
        pool: u32,
    },
    /// Show fee collector, pauser and parameters
    Config,
    /// Show the pause switches and their status
    Pauses {
        /// Start after this pool
        #[arg(long, value_name = "POOL")]
        start_after: Option<u32>,
        #[command(flatten)]
        limit: Limit,
    },
    /// Show the owner and any pending ownership transfer
    Ownership,
    /// Check the contract's invariants
    Invariants,
}

/// Windows of the displayed averages in seconds: 3 minutes, 30 minutes, 24 hours.
const WINDOWS: [u64; 3] = [180, 1_800, 86_400];

impl Swap {
    pub async fn run(self, context: &Context) -> Outcome {
        match self {
            Self::Pools => {
                let pools = context.swap().all_pools().await?;
                let rows = pools.iter().map(|pool| pool_row(context, pool));
                let table = list(&["pool", "kind", "reserves", "fee", ">LP tokens"], rows);
                Ok(Output::new(json_of(&pools)?, table))
            }
            Self::Pool { pool } => {
                let response = context.swap().pool(pool).await?;
                Ok(Output::new(json_of(&response)?, pool_fields(context, &response)))
            }
            Self::SimulateSell { amount, asset, routing } => {
                let amount = context.amount(&amount)?;
                let pair = routing.pair(context, &amount.asset, &context.asset(&asset)?);
                quote(context, &pair, Goal::Sell(amount.value.u128())).await
            }
            Self::SimulateBuy { amount, asset, routing } => {
                let amount = context.amount(&amount)?;
                let pair = routing.pair(context, &context.asset(&asset)?, &amount.asset);
                quote(context, &pair, Goal::Buy(amount.value.u128())).await
            }
            Self::Observe { pool } => {
                let response = context.swap().observe(vec![pool], WINDOWS.to_vec()).await?;
                let rows = response.pools.iter().flat_map(|pool| observed(context, pool));
                let columns = ["price of", "in", ">spot", ">3 min", ">30 min", ">24 h", ">age"];
                Ok(Output::new(json_of(&response)?, list(&columns, rows)))
            }
            Self::Pauses { start_after, limit } => {
                let after = |last: Option<&PauseEntry<Switch>>| QueryMsg::Pauses {
                    start_after: last.map(|last| pool_of(last.switch)).or(start_after),
                    limit: PAGE,
                };
                // The limit counts pools, and each has two switches.
                let (swap, count) = (context.contract(SWAP)?, limit.to_read().saturating_mul(2));
                let all = context
                    .chain()
                    .list_up_to(swap, after, |page: PausesResponse<_>| page.pauses, count)
                    .await?;
                let (pools, more) = limit.cut(all.chunks(2).collect());
                Ok(pauses(context, SWAP, &PausesResponse { pauses: pools.concat() })?.with_more(more))
            }
            Self::Config => ContractQuery::Config.run(context, SWAP).await,
            Self::Ownership => ContractQuery::Ownership.run(context, SWAP).await,
            Self::Invariants => ContractQuery::Invariants.run(context, SWAP).await,
        }
    }
}

/// Shows a quote. A refusal is a valid result here, not an error.
async fn quote(context: &Context, pair: &Pair, goal: Goal) -> Outcome {
    let quote = &context.quoted(context.swap().quote(pair, goal).await)?;
    let output = simulated_as(json_of(quote)?, &quote.simulation, |receipt| {
        Ok(swap_receipt(context, receipt, quote.price_impact))
    })?;
    price::report(context, quote.deal(), output).await
}
