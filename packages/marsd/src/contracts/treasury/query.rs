use clap::Subcommand;
use mars_client::io::json::json_of;
use mars_client::network::names::TREASURY;
use mars_client::protocol::list::PAGE;
use mars_client::trade::Deal;
use mars_inspect::treasury::reserve_limits;
use mars_types::treasury::{
    ClaimEntry, ClaimsResponse, MintReceipt, QueryMsg, RedeemReceipt, ReserveLimitsResponse,
};
use mars_types::{AssetUnchecked, Simulation};
use serde_json::Value;

use super::exit_quote::exit_window;
use super::positions::positions;
use super::queue;
use super::show::{epoch, limits_table, mint_receipt, redeem_receipt};
use super::solvency::Solvency;
use crate::context::Context;
use crate::context::assets::of_token;
use crate::contracts::price;
use crate::contracts::standard::answers::{simulated, simulated_as};
use crate::contracts::standard::query::ContractQuery;
use crate::failure::Outcome;
use crate::input::page::Limit;
use crate::output::Output;
use crate::output::table::list;

#[derive(Debug, Subcommand)]
pub enum Treasury {
    /// Show USDM's backing, coverage and limits
    Solvency,
    /// List the accepted assets and holdings
    Assets,
    /// Show the current limits on USDM and what sets them
    Epoch,
    /// Quote a mint
    SimulateMint {
        /// Amount to pay, like 100USDC
        amount: String,
    },
    /// Show how much of an asset it takes to mint an amount of USDM
    RequiredForMint {
        /// Amount to mint, like 100USDM
        amount: String,
        /// Symbol, denom, native:DENOM or cw20:ADDRESS
        asset: String,
    },
    /// Quote a redemption
    SimulateRedeem {
        /// Amount, like 10USDM
        amount: String,
        /// Queue any amount that cannot be paid immediately
        #[arg(long)]
        queue: bool,
    },
    /// Show the totals of the redemption queue
    Queue,
    /// List the claims in the redemption queue
    Claims {
        /// Only claims of this account
        #[arg(long, value_name = "ACCOUNT")]
        owner: Option<String>,
        /// Start after this claim
        #[arg(long, value_name = "ID")]
        start_after: Option<u64>,
        #[command(flatten)]
        limit: Limit,
    },
    /// Show the treasury's liquidity positions
    Positions,
    /// Show how much USDM can exit now, and the exit fee
    ExitWindow,
    /// Show the limits on the XMS that redemptions and exits take from the reserve
    ReserveLimits,
    /// Show whether recovery is active, and the conditions that start or end it
    Recovery,
    #[command(flatten)]
    Contract(ContractQuery),
}

impl Treasury {
    pub async fn run(self, context: &Context) -> Outcome {
        match self {
            Self::Solvency => {
                let answer = Solvency::query(context).await?;
                Ok(Output::new(json_of(&answer)?, answer.table(context)?))
            }
            Self::Assets => {
                let answer = context.treasury().assets().await?;
                let rows = answer.assets.iter().map(|entry| {
                    [
                        context.symbol(&entry.asset),
                        entry.level.number().to_string(),
                        context.show_amount(&entry.asset, entry.held),
                        context.show_amount(&entry.asset, entry.cap),
                        if entry.listed { "accepted" } else { "delisted" }.into(),
                    ]
                });
                let table = list(&["asset", ">class", ">held", ">cap", "state"], rows);
                Ok(Output::new(json_of(&answer)?, table))
            }
            Self::Epoch => {
                let answer = context.treasury().epoch().await?;
                Ok(Output::new(json_of(&answer)?, epoch(context, &answer)?))
            }
            Self::SimulateMint { amount } => {
                let amount = context.amount(&amount)?;
                let asset: AssetUnchecked = (&amount.asset).into();
                let query =
                    QueryMsg::SimulateMint { asset, amount: amount.value, min_out: None, deadline: None };
                let answer: Simulation<MintReceipt> = context.treasury().query(&query).await?;
                mint_quote(context, json_of(&answer)?, &answer).await
            }
            Self::RequiredForMint { amount, asset } => {
                let usdm = of_token(context, &amount, "usdm")?.value;
                let answer = context.treasury().required_for_mint(context.asset_id(&asset)?, usdm).await?;
                mint_quote(context, json_of(&answer)?, &answer.simulation).await
            }
            Self::SimulateRedeem { amount, queue } => {
                let usdm = of_token(context, &amount, "usdm")?.value;
                let query = QueryMsg::SimulateRedeem { usdm, queue, min_out: None, deadline: None };
                let answer: Simulation<RedeemReceipt> = context.treasury().query(&query).await?;
                let network = context.network_file()?;
                let deal =
                    answer.receipt.as_ref().map(|receipt| Deal::redemption(network, receipt)).transpose()?;
                price::report(context, deal, simulated(&answer, |receipt| redeem_receipt(context, receipt))?)
                    .await
            }
            Self::Queue => {
                let answer = context.treasury().queue().await?;
                Ok(Output::new(json_of(&answer)?, queue::queue(context, &answer)?))
            }
            Self::Claims { owner, start_after, limit } => {
                let owner = owner.map(|owner| context.address(&owner)).transpose()?;
                let contract = context.contract(TREASURY)?;
                let after = |last: Option<&ClaimEntry>| QueryMsg::Claims {
                    owner: owner.clone(),
                    start_after: last.map(|last| last.id).or(start_after),
                    limit: PAGE,
                };
                let (entries, more) =
                    limit.list(context.chain(), contract, after, |page: ClaimsResponse| page.claims).await?;
                let answer = ClaimsResponse { claims: entries };
                Ok(Output::new(json_of(&answer)?, queue::claims(context, &answer)?).with_more(more))
            }
            Self::Positions => {
                let answer = context.treasury().positions().await?;
                Ok(Output::new(json_of(&answer)?, positions(context, &answer)?))
            }
            Self::ExitWindow => {
                let answer = context.treasury().exit_window().await?;
                Ok(Output::new(json_of(&answer)?, exit_window(context, &answer)?))
            }
            Self::ReserveLimits => {
                let limits = reserve_limits::query(context).await?;
                let table = limits_table(context, limits.as_ref())?;
                Ok(Output::new(json_of(&ReserveLimitsResponse { limits })?, table))
            }
            Self::Recovery => {
                let answer = context.treasury().recovery().await?;
                Ok(Output::new(json_of(&answer)?, queue::recovery(&answer)))
            }
            Self::Contract(query) => query.run(context, TREASURY).await,
        }
    }
}

async fn mint_quote(context: &Context, json: Value, mint: &Simulation<MintReceipt>) -> Outcome {
    let network = context.network_file()?;
    let deal = mint.receipt.as_ref().map(|receipt| Deal::mint(network, receipt)).transpose()?;
    price::report(context, deal, simulated_as(json, mint, |receipt| mint_receipt(context, receipt))?).await
}
