use mars_client::chain::Chain;
use mars_client::message;
use serde_json::json;

use crate::args::query::bank::Bank;
use crate::context::Context;
use crate::failure::Outcome;
use crate::output::Output;
use crate::render::bank::table;

impl Bank {
    pub async fn run(self, context: &Context, chain: &Chain) -> Outcome {
        match self {
            Self::Balances { account } => {
                let coins = chain.balances(&context.address(&account)?).await?;
                Ok(Output::new(json!({"balances": message::coins(&coins)}), table(context, &coins)))
            }
            Self::Balance { account, denom } => {
                let denom = context.denom(&denom)?;
                let coin = chain.balance(&context.address(&account)?, &denom).await?;
                let text = context.show_coin(&coin.denom, &coin.amount);
                Ok(Output::new(json!({"balance": {"denom": coin.denom, "amount": coin.amount}}), text))
            }
            Self::Total => {
                let coins = chain.supply().await?;
                Ok(Output::new(json!({"supply": message::coins(&coins)}), table(context, &coins)))
            }
        }
    }
}
