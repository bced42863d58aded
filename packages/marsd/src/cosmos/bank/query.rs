use clap::Subcommand;
use mars_client::tx::message;
use serde_json::json;

use super::show::table;
use crate::context::Context;
use crate::failure::Outcome;
use crate::output::Output;

#[derive(Debug, Subcommand)]
pub enum Bank {
    /// Show all coins of an account; marsd query account also counts its cw20 tokens
    Balances {
        /// Account: an address, a key name or a contract name
        account: String,
    },
    /// Show an account's balance of one coin
    Balance {
        /// Account: an address, a key name or a contract name
        account: String,
        /// Symbol, denom or alias
        denom: String,
    },
    /// Show the total supply of every coin
    Total,
}

impl Bank {
    pub async fn run(self, context: &Context) -> Outcome {
        match self {
            Self::Balances { account } => {
                let coins = context.chain().balances(&context.address(&account)?).await?;
                if context.file_assets().iter().any(|asset| asset.cw20_address().is_some()) {
                    mention_tokens(context, &account);
                }
                Ok(Output::new(json!({"balances": message::coins(&coins)}), table(context, &coins)))
            }
            Self::Balance { account, denom } => {
                let denom = context.denom(&denom)?;
                let coin = context.chain().balance(&context.address(&account)?, &denom).await?;
                if context.token_behind(&denom).is_some() {
                    mention_tokens(context, &account);
                }
                let text = context.show_coin(&coin.denom, &coin.amount);
                Ok(Output::new(json!({"balance": {"denom": coin.denom, "amount": coin.amount}}), text))
            }
            Self::Total => {
                let coins = context.chain().supply().await?;
                Ok(Output::new(json!({"supply": message::coins(&coins)}), table(context, &coins)))
            }
        }
    }
}

/// A holder whose USDM is in cw20 form would otherwise think that it is gone.
fn mention_tokens(context: &Context, account: &str) {
    context.say(format!(
        "this leaves out cw20 tokens, such as USDM and XMS in that form; see marsd query account {account}"
    ));
}
