use clap::Subcommand;
use cosmwasm_std::Uint128;
use cw20::{AllAllowancesResponse, AllowanceInfo, AllowanceResponse};
use mars_client::io::json::json_of;
use mars_client::network::amount::Amount;
use mars_client::protocol::list::PAGE;
use mars_format::figures::expiration;
use mars_types::token::{CoinsResponse, QueryMsg};
use serde::Deserialize;
use serde_json::json;

use crate::context::Context;
use crate::context::assets::token_of;
use crate::failure::Outcome;
use crate::input::page::Limit;
use crate::output::Output;
use crate::output::table::{fields, list};

#[derive(Debug, Subcommand)]
pub enum Token {
    /// Show an account's balance of a token
    Balance {
        /// Account: an address, a key name or a contract name
        account: String,
        /// Token symbol
        token: String,
    },
    /// Show a spender's allowance
    Allowance {
        /// Account: an address, a key name or a contract name
        owner: String,
        /// Account: an address, a key name or a contract name
        spender: String,
        /// Token symbol
        token: String,
    },
    /// List the allowances that an account has given
    Allowances {
        /// Account: an address, a key name or a contract name
        owner: String,
        /// Token symbol
        token: String,
        /// Start after this spender
        #[arg(long, value_name = "ACCOUNT")]
        start_after: Option<String>,
        #[command(flatten)]
        limit: Limit,
    },
    /// Show a token's bank coin and its backing
    Coins {
        /// USDM or XMS
        token: String,
    },
    /// Show a token's name, decimals and supply
    Info {
        /// Token symbol
        token: String,
    },
}

impl Token {
    pub async fn run(self, context: &Context) -> Outcome {
        match self {
            Self::Balance { account, token } => {
                let (asset, _) = token_of(context, &token)?;
                let balance = context
                    .coins()
                    .balance(context.chain(), &context.address(&account)?, &(&asset).into())
                    .await?;
                let text = context.show_amount(&(&asset).into(), balance);
                // Scripts read this number, so it has no thousands separators.
                let display = Amount { value: balance, asset }.to_string();
                Ok(Output::new(json!({"balance": balance, "display": display}), text))
            }
            Self::Allowance { owner, spender, token } => {
                let (asset, address) = token_of(context, &token)?;
                let (owner, spender) = (context.address(&owner)?, context.address(&spender)?);
                let query = QueryMsg::Allowance { owner, spender };
                let response: AllowanceResponse = context.chain().smart(&address, &query).await?;
                let rows = [
                    ("allowance", context.show_amount(&(&asset).into(), response.allowance)),
                    ("expires", expiration(response.expires)),
                ];
                Ok(Output::new(json_of(&response)?, fields(rows)))
            }
            Self::Allowances { owner, token, start_after, limit } => {
                let (asset, address) = token_of(context, &token)?;
                let owner = context.address(&owner)?;
                let start_after = start_after.map(|spender| context.address(&spender)).transpose()?;
                let after = |last: Option<&AllowanceInfo>| QueryMsg::AllAllowances {
                    owner: owner.clone(),
                    start_after: last.map(|last| last.spender.clone()).or_else(|| start_after.clone()),
                    limit: PAGE,
                };
                let (entries, more) = limit
                    .list(context.chain(), &address, after, |page: AllAllowancesResponse| page.allowances)
                    .await?;
                let response = AllAllowancesResponse { allowances: entries };
                let rows = response.allowances.iter().map(|entry| {
                    let amount = context.show_amount(&(&asset).into(), entry.allowance);
                    [entry.spender.clone(), amount, expiration(entry.expires)]
                });
                Ok(Output::new(json_of(&response)?, list(&["spender", ">allowance", "expires"], rows))
                    .with_more(more))
            }
            Self::Coins { token } => {
                let (asset, address) = token_of(context, &token)?;
                let response: CoinsResponse = context.ask_at(&address, &QueryMsg::Coins {}).await?;
                let rows = [
                    ("denom", response.denom.clone().unwrap_or("none".into())),
                    ("conversion", if response.open { "open" } else { "not open" }.into()),
                    ("coins in circulation", context.show_amount(&(&asset).into(), response.outside)),
                    ("tokens locked", context.show_amount(&(&asset).into(), response.locked)),
                ];
                Ok(Output::new(json_of(&response)?, fields(rows)))
            }
            Self::Info { token } => {
                #[derive(Deserialize, serde::Serialize)]
                struct Info {
                    name: String,
                    symbol: String,
                    decimals: u8,
                    total_supply: Uint128,
                }
                let (asset, address) = token_of(context, &token)?;
                let info: Info = context.chain().smart(&address, &json!({"token_info": {}})).await?;
                let rows = [
                    ("name", info.name.clone()),
                    ("symbol", info.symbol.clone()),
                    ("decimals", info.decimals.to_string()),
                    ("supply", context.show_amount(&(&asset).into(), info.total_supply)),
                    ("contract", address),
                ];
                Ok(Output::new(json_of(&info)?, fields(rows)))
            }
        }
    }
}
