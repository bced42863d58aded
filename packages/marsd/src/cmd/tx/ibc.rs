use mars_client::ibc::{MsgTransfer, TRANSFER_PORT};
use mars_client::proto::cosmos::base::v1beta1::Coin;
use mars_types::bridge::{PortResponse, QueryMsg, TransferMsg, TransferReceipt};
use mars_types::{Simulation, events};
use serde_json::json;

use crate::args::tx::ibc::{Ibc, Transfer};
use crate::context::names::BRIDGE;
use crate::context::{Context, ask};
use crate::failure::{Failure, Outcome};
use crate::figures::utc;
use crate::output::{Output, json_of};
use crate::render::bridge::transfer;
use crate::render::event::show_event;
use crate::render::table::fields;
use crate::submit::{Draft, send_token, submit};

impl Ibc {
    pub async fn run(self, context: &Context) -> Outcome {
        match self {
            Self::Transfer(transfer) => transfer.run(context).await,
        }
    }
}

impl Transfer {
    async fn run(self, context: &Context) -> Outcome {
        let amount = context.amount(&self.amount)?;
        match amount.asset.cw20_address() {
            Some(token) => self.token(context, token, amount.value).await,
            None => {
                let coin = Coin { denom: amount.asset.base.clone(), amount: amount.value.to_string() };
                self.coin(context, coin).await
            }
        }
    }

    /// Sends USDM or XMS over the bridge.
    async fn token(self, context: &Context, token: &str, amount: cosmwasm_std::Uint128) -> Outcome {
        let chain = context.chain()?;
        let msg = TransferMsg {
            channel: self.channel,
            remote_address: self.to,
            timeout: Some(self.expires.as_secs()),
            memo: self.memo,
        };
        let question = QueryMsg::SimulateTransfer { token: token.into(), amount, transfer: msg.clone() };
        let simulated: Simulation<TransferReceipt> = ask(context, &chain, BRIDGE, &question).await?;
        let receipt = simulated.result().map_err(Failure::would_refuse)?;
        let PortResponse { port_id } = ask(context, &chain, BRIDGE, &QueryMsg::Port {}).await?;
        let client = chain.ibc_client(&port_id, &msg.channel).await?;
        let expected = Output::new(json_of(&receipt)?, transfer(context, token, &client, &receipt));
        let bridge = &context.network()?.contract(BRIDGE)?.address;
        let messages = vec![send_token(context, &self.tx, token, bridge, amount, &msg)?];
        let draft =
            Draft { messages, expected: Some(expected), receipt: Box::new(show_event::<events::BridgedOut>) };
        submit(context, chain, &self.tx, draft).await
    }

    /// Sends any other coin with the transfer module of the chain.
    async fn coin(self, context: &Context, coin: Coin) -> Outcome {
        let chain = context.chain()?;
        let client = chain.ibc_client(TRANSFER_PORT, &self.channel).await?;
        let timeout = context.now().await?.saturating_add(self.expires.as_secs());
        let expected = Output::new(
            json!({"chain_id": client.chain_id, "timeout": timeout}),
            fields([("to the chain", client.chain_id), ("refunded unless it arrives by", utc(timeout))]),
        );
        let transfer = MsgTransfer {
            source_port: TRANSFER_PORT.into(),
            source_channel: self.channel,
            token: Some(coin),
            sender: self.tx.sender(context)?.to_string(),
            receiver: self.to,
            timeout_timestamp: timeout.saturating_mul(1_000_000_000),
            memo: self.memo.unwrap_or_default(),
        };
        let draft = Draft { expected: Some(expected), ..Draft::of(vec![transfer.any()]) };
        submit(context, chain, &self.tx, draft).await
    }
}
