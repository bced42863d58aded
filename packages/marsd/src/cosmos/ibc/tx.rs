use std::time::Duration;

use clap::{Args, Subcommand};
use cosmwasm_std::Uint128;
use mars_client::interchain::ibc::{MsgTransfer, TRANSFER_PORT};
use mars_client::io::json::json_of;
use mars_client::io::moment::seconds;
use mars_client::network::names::BRIDGE;
use mars_client::proto::cosmos::base::v1beta1::Coin;
use mars_client::recipient::{Recipient, Role};
use mars_format::figures::utc;
use mars_types::bridge::{PortResponse, QueryMsg, TransferMsg, TransferReceipt};
use mars_types::{AssetUnchecked, Simulation, events};
use serde_json::json;

use super::receiver::check_chain;
use crate::context::Context;
use crate::cosmos::ibc::show::transfer;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::output::table::fields;
use crate::receipt::event::show_event;
use crate::submit::flags::TxArgs;
use crate::submit::max::submit_spending;
use crate::submit::terms::Gift;
use crate::submit::{Draft, coin, send_token};

#[derive(Debug, Subcommand)]
pub enum Ibc {
    /// Send a coin, USDM or XMS to an account on another chain
    Transfer(Transfer),
}

#[derive(Debug, Args)]
#[command(mut_arg("note", |note| note.alias(None)))]
pub struct Transfer {
    /// Recipient's address on the other chain
    pub to: String,
    /// Amount of one coin or token, like 100USDM; maxUSDM is your whole balance minus the fee
    pub amount: String,
    /// Channel on this chain, like channel-0; marsd query ibc channels lists them
    #[arg(long, value_name = "CHANNEL")]
    pub channel: String,
    /// Transfer timeout; a transfer that does not arrive in time is refunded
    #[arg(long, value_name = "DURATION", value_parser = seconds, default_value = "30m")]
    #[arg(default_value_if("generate_only", "true", "1d30m"))]
    pub expires: Duration,
    /// Public memo for the destination chain, which may act on it
    #[arg(long, value_name = "TEXT")]
    pub memo: Option<String>,
    #[command(flatten)]
    pub gift: Gift,
    #[command(flatten)]
    pub tx: TxArgs,
}

impl Ibc {
    pub async fn run(self, context: &Context) -> Outcome {
        let Self::Transfer(transfer) = self;
        // A lost receiver matters more than whatever else is wrong, so it is named first.
        transfer.gift.check(context, &[Recipient::new(Role::Remote, transfer.to.trim())]).await?;
        let draft = async |amount: &str| transfer.draft(context, amount).await;
        submit_spending(context, &transfer.tx.clone().accepting(transfer.gift), &transfer.amount, draft).await
    }
}

impl Transfer {
    async fn draft(&self, context: &Context, amount: &str) -> Result<Draft, Failure> {
        let amount = context.amount(amount)?;
        match amount.asset.cw20_address() {
            Some(token) if !self.leaves_as_coin(context, token).await? => {
                self.token(context, token, amount.value).await
            }
            _ => self.coin(context, coin(context, &amount)?).await,
        }
    }

    /// A token that has a coin takes the bridge only on the bridge's own channels.
    async fn leaves_as_coin(&self, context: &Context, token: &str) -> Result<bool, Failure> {
        if context.coins().pair(&AssetUnchecked::cw20(token)).is_none() {
            return Ok(false);
        }
        // Scripts expect the bridge's `not_listed` for a channel that does not exist.
        Ok(!context.has(BRIDGE) || context.chain().has_ibc_channel(TRANSFER_PORT, &self.channel).await?)
    }

    /// Sends USDM or XMS over the bridge.
    async fn token(&self, context: &Context, token: &str, amount: Uint128) -> Result<Draft, Failure> {
        let msg = TransferMsg {
            channel: self.channel.clone(),
            remote_address: self.to.clone(),
            timeout: Some(self.expires.as_secs()),
            memo: self.memo.clone(),
        };
        let question = QueryMsg::SimulateTransfer { token: token.into(), amount, transfer: msg.clone() };
        let simulated: Simulation<TransferReceipt> = context.bridge().query(&question).await?;
        let receipt = simulated.result().map_err(Failure::would_refuse)?;
        let PortResponse { port_id } = context.bridge().port().await?;
        let client = context.chain().ibc_client(&port_id, &msg.channel).await?;
        check_chain(Some(context.network_file()?), &client.chain_id, &self.to)?;
        let expected = Output::new(json_of(&receipt)?, transfer(context, token, &client, &receipt));
        let bridge = context.contract(BRIDGE)?;
        let messages = vec![send_token(context, &self.tx, token, bridge, amount, &msg)?];
        Ok(Draft::of(messages).expecting(expected).with_receipt(show_event::<events::BridgedOut>))
    }

    /// Sends a coin with the transfer module of the chain.
    async fn coin(&self, context: &Context, coin: Coin) -> Result<Draft, Failure> {
        let client = context.chain().ibc_client(TRANSFER_PORT, &self.channel).await?;
        check_chain(context.network_file().ok(), &client.chain_id, &self.to)?;
        let timeout = context.now().await?.saturating_add(self.expires.as_secs());
        let expected = Output::new(
            json!({"chain_id": client.chain_id, "timeout": timeout}),
            fields([("destination chain", client.chain_id), ("refunded unless it arrives by", utc(timeout))]),
        );
        let transfer = MsgTransfer {
            source_port: TRANSFER_PORT.into(),
            source_channel: self.channel.clone(),
            token: Some(coin),
            sender: self.tx.sender(context)?.to_string(),
            receiver: self.to.clone(),
            timeout_timestamp: timeout.saturating_mul(1_000_000_000),
            memo: self.memo.clone().unwrap_or_default(),
        };
        Ok(Draft::of(vec![transfer.any()]).expecting(expected))
    }
}
