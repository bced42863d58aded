use clap::Subcommand;
use futures_util::future::join_all;
use mars_client::chain::Chain;
use mars_client::io::json::json_of;
use serde_json::{Value, json};

use super::origin::origin;
use crate::cosmos::ibc::show::{channels, denom as way};
use crate::failure::Outcome;
use crate::output::Output;

#[derive(Debug, Subcommand)]
pub enum Ibc {
    /// List channels and their counterparty chains
    Channels,
    /// Show the origin of an IBC denom
    Denom {
        /// Denom, like ibc/27394FB092D2ECCD56123C74F36E4C1F926001CEADA9CA97EA622B25F41E5EB2
        denom: String,
    },
}

impl Ibc {
    pub async fn run(self, chain: &Chain) -> Outcome {
        let now = chain.status().await?.block_time;
        match self {
            Self::Channels => {
                let found = chain.ibc_channels().await?.into_iter().map(|channel| async move {
                    // A channel that is still being opened may have no client that answers.
                    let client = chain.ibc_client(&channel.port_id, &channel.channel_id).await.ok();
                    (channel, client)
                });
                let found = join_all(found).await;
                let json: Vec<Value> = found
                    .iter()
                    .map(|(channel, client)| {
                        json!({"channel_id": channel.channel_id, "port_id": channel.port_id,
                               "state": channel.state(), "counterparty": channel.counterparty, "client": client})
                    })
                    .collect();
                Ok(Output::new(json.into(), channels(&found, now)))
            }
            Self::Denom { denom } => {
                let (found, client) = origin(chain, &denom).await?;
                let json = json!({"denom": json_of(&found)?, "client": json_of(&client)?});
                Ok(Output::new(json, way(&found, client.as_ref(), now)))
            }
        }
    }
}
