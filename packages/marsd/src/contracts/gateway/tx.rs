use clap::{Args, Subcommand};
use mars_client::Error;
use mars_client::network::names::GATEWAY;
use mars_client::tx::message;
use mars_types::gateway::{ExecuteMsg, OutboxResponse};
use mars_types::{events, outbox};

use super::order::OrderArgs;
use super::show::{terms, withdrawn};
use crate::context::Context;
use crate::contracts::standard::roles::Ownership;
use crate::failure::{Failure, Outcome};
use crate::receipt::event::show_moved;
use crate::submit::flags::TxArgs;
use crate::submit::max::submit_spending;
use crate::submit::terms::Gift;
use crate::submit::{Draft, execute, submit};

#[derive(Debug, Subcommand)]
pub enum Gateway {
    /// Mint, buy, sell or exit USDM, and send the proceeds to another chain in the same transaction
    Order(Box<PlaceOrder>),
    /// Pay out the refunds in an account's outbox
    Withdraw {
        /// Account: an address or a key name [default: the sender]
        owner: Option<String>,
        /// Only this coin, by symbol or denom [default: every coin listed on the network]
        #[arg(long, value_name = "COIN")]
        only: Option<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: send out the gateway's whole balance of a coin that arrived without an order
    Sweep {
        /// Symbol or denom
        coin: String,
        /// Account: an address, a key name or a contract name
        recipient: String,
        #[command(flatten)]
        gift: Gift,
        #[command(flatten)]
        tx: TxArgs,
    },
    #[command(flatten)]
    Ownership(Ownership),
}

#[derive(Debug, Args)]
#[command(
    mut_arg("forward", |forward| forward.requires("channel")),
    mut_arg("channel", |channel| channel.help("Channel on this chain to forward over")),
    // Somebody who forwards to an exchange could take --memo for --forward-memo.
    mut_arg("note", |note| note.alias(None)),
    mut_arg("deadline", |deadline| deadline.default_value_if("generate_only", "true", "1d"))
)]
pub struct PlaceOrder {
    /// Amount to pay, like 100USDM or maxUSDM
    amount: String,
    /// Coin to receive, like USDC
    asset: String,
    /// Account that receives the output, or the refund if forwarding fails [default: the sender]
    #[arg(long, value_name = "ACCOUNT")]
    owner: Option<String>,
    #[command(flatten)]
    order: OrderArgs,
    #[command(flatten)]
    tx: TxArgs,
}

impl Gateway {
    pub async fn run(self, context: &Context) -> Outcome {
        match self {
            Self::Order(order) => {
                let draft = async |amount: &str| order.draft(context, amount).await;
                submit_spending(context, &order.tx.clone().accepting(order.order.gift), &order.amount, draft)
                    .await
            }
            Self::Withdraw { owner, only, tx } => withdraw(context, &tx, owner, only).await,
            Self::Sweep { coin, recipient, gift, tx } => {
                let (denom, recipient) = (context.denom(&coin)?, context.address(&recipient)?);
                let receipt = Box::new(show_moved::<events::GatewaySwept>);
                execute(
                    context,
                    &tx.accepting(gift),
                    GATEWAY,
                    &ExecuteMsg::Sweep { denom, recipient },
                    receipt,
                )
                .await
            }
            Self::Ownership(ownership) => ownership.run(context, GATEWAY).await,
        }
    }
}

impl PlaceOrder {
    async fn draft(&self, context: &Context, amount: &str) -> Result<Draft, Failure> {
        // Without a gateway, a quote would fail for reasons that do not name it.
        context.contract(GATEWAY)?;
        let (sender, wanted, pays) =
            (self.tx.sender(context)?, context.asset(&self.asset)?, context.amount(amount)?);
        let owner = self.owner.as_deref().unwrap_or(sender.as_ref());
        let planned = self.order.plan(context, sender.as_ref(), owner, &pays, &wanted).await?;
        let (draft, ordered) = Draft::planned(context, planned)?;
        Ok(draft
            .expecting(terms(context, &pays, &wanted, &ordered))
            .with_receipt(show_moved::<events::GatewayOrder>))
    }
}

async fn withdraw(context: &Context, tx: &TxArgs, owner: Option<String>, only: Option<String>) -> Outcome {
    let sender = tx.sender(context)?;
    let owner = context.address(owner.as_deref().unwrap_or(sender.as_ref()))?;
    let only = only.map(|coin| context.denom(&coin)).transpose()?;
    let OutboxResponse { owner, address, exists } = context.gateway().outbox(owner).await?;
    let mut messages = Vec::new();
    let coins = match &only {
        Some(denom) => context.chain().balances_including(address.as_str(), || vec![denom.clone()]).await?,
        None => context.coins_of(context.chain(), address.as_str()).await?,
    };
    for coin in coins {
        // Anyone can fill an outbox with worthless coins.
        if only
            .as_ref()
            .map_or_else(|| context.listed_coin(&coin.denom).is_some(), |only| *only == coin.denom)
        {
            let msg = outbox::ExecuteMsg::Withdraw { denom: coin.denom };
            messages.push(message::execute(sender.as_ref(), address.as_str(), &msg, vec![])?);
        }
    }
    if messages.is_empty() || !exists {
        return Err(Error::NotFound(format!(
            "there is no refund for {owner}; see marsd query gateway outbox"
        ))
        .into());
    }
    submit(context, tx, Draft::of(messages).with_receipt(withdrawn)).await
}
