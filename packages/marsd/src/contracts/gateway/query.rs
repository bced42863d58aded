//! Quotes orders for the gateway and writes their memos.

use clap::{Args, Subcommand};
use mars_client::network::Asset;
use mars_client::network::amount::Amount;
use mars_client::network::names::GATEWAY;

use super::invoice::PayMemo;
use super::order::OrderArgs;
use super::show::{memo, outbox, terms};
use crate::context::Context;
use crate::context::assets::{of_token, token_asset};
use crate::contracts::standard::query::ContractQuery;
use crate::failure::Outcome;

#[derive(Debug, Subcommand)]
pub enum Gateway {
    /// Print the memo for an inbound IBC transfer that mints USDM, or buys it if that pays more
    MintMemo {
        /// Amount transferred, using this chain's name for the coin, like 100USDC
        amount: String,
        #[command(flatten)]
        memo: MemoArgs,
    },
    /// Print the memo for an inbound IBC transfer that exits with USDM, or sells it if that pays more
    SellMemo {
        /// Amount transferred, like 100USDM
        amount: String,
        /// Coin to receive, like USDC
        asset: String,
        #[command(flatten)]
        memo: MemoArgs,
    },
    /// Print the memo for an inbound IBC transfer that pays an invoice
    PayMemo(PayMemo),
    /// Show an account's outbox, and the refunds in it
    Outbox {
        /// Account: an address or a key name
        owner: String,
    },
    /// Show the contracts that the gateway uses
    Config,
    /// Show the owner and any pending ownership transfer
    Ownership,
    /// Check the contract's invariants
    Invariants,
}

#[derive(Debug, Args)]
pub struct MemoArgs {
    /// Your account on this chain; it receives the output, or the refund if forwarding fails
    #[arg(long, value_name = "ACCOUNT")]
    pub owner: String,
    #[command(flatten)]
    pub order: OrderArgs,
}

impl Gateway {
    pub async fn run(self, context: &Context) -> Outcome {
        // Without a gateway, a quote would fail for reasons that do not name it.
        context.network_file()?.contract(GATEWAY)?;
        match self {
            Self::MintMemo { amount, memo } => {
                memo.write(context, context.amount(&amount)?, token_asset(context, "usdm")?).await
            }
            Self::SellMemo { amount, asset, memo } => {
                memo.write(context, of_token(context, &amount, "usdm")?, context.asset(&asset)?).await
            }
            Self::PayMemo(payment) => payment.run(context).await,
            Self::Outbox { owner } => {
                let found = context.gateway().outbox(context.address(&owner)?).await?;
                Ok(outbox(context, &found, &context.coins_of(context.chain(), found.address.as_str()).await?))
            }
            Self::Config => ContractQuery::Config.run(context, GATEWAY).await,
            Self::Ownership => ContractQuery::Ownership.run(context, GATEWAY).await,
            Self::Invariants => ContractQuery::Invariants.run(context, GATEWAY).await,
        }
    }
}

impl MemoArgs {
    async fn write(&self, context: &Context, pays: Amount, wanted: Asset) -> Outcome {
        let planned = self.order.plan(context, "", &self.owner, &pays, &wanted).await?;
        let ordered = self.order.gift.unsent(context, planned).await?;
        memo(context, ordered.order.clone(), &terms(context, &pays, &wanted, &ordered))
    }
}
