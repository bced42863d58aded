use clap::Subcommand;
use serde_json::json;

use crate::context::Context;
use crate::failure::Outcome;
use crate::output::Output;
use crate::output::table::fields;

#[derive(Debug, Subcommand)]
pub enum Auth {
    /// Show the number and sequence of an account
    Account {
        /// Account: an address, a key name or a contract name
        account: String,
    },
}

impl Auth {
    pub async fn run(self, context: &Context) -> Outcome {
        let Self::Account { account } = self;
        let account = context.chain().account(&context.address(&account)?).await?;
        let json = json!({"account": {"@type": account.kind, "address": account.address,
            "account_number": account.account_number.to_string(), "sequence": account.sequence.to_string()}});
        let rows = [
            ("address", account.address),
            ("type", account.kind),
            ("account number", account.account_number.to_string()),
            ("sequence", account.sequence.to_string()),
        ];
        Ok(Output::new(json, fields(rows)))
    }
}
