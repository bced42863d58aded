use clap::Subcommand;
use mars_client::chain::together;
use mars_client::io::json::json_of;
use mars_client::network::names::MEMBERSHIP;
use mars_format::figures::{decimal, utc};
use mars_types::membership::{DropResponse, DropsResponse, QueryMsg, TokensResponse, WornResponse};

use crate::context::Context;
use crate::contracts::standard::query::ContractQuery;
use crate::failure::Outcome;
use crate::output::table::{fields, fields_of, list};
use crate::output::{Output, Style};

#[derive(Debug, Subcommand)]
pub enum Membership {
    /// List drops
    Drops,
    /// Show a drop
    Drop {
        /// Drop id
        drop: u32,
    },
    /// List an account's membership tokens
    Tokens {
        /// Account: an address, a key name or a contract name
        account: String,
    },
    /// Show a token; JSON output includes its artwork
    Token {
        /// Token id
        token: String,
    },
    /// Show the tokens that an account is wearing
    Worn {
        /// Account: an address, a key name or a contract name
        account: String,
    },
    #[command(flatten)]
    Contract(ContractQuery),
}

impl Membership {
    pub async fn run(self, context: &Context) -> Outcome {
        match self {
            Self::Drops => {
                let mut response = DropsResponse { drops: context.membership().all_drops().await? };
                // Only JSON shows the art, which can be too much for one query.
                if context.globals.style() == Style::Json {
                    let with_art = response.drops.iter().map(|it| context.membership().drop(it.drop));
                    response.drops = together(with_art).await?;
                }
                let row = |drop: &DropResponse| {
                    let minted = format!("{} of {}", drop.minted, drop.details.supply);
                    [drop.drop.to_string(), drop.details.name.clone(), minted, utc(drop.details.end)]
                };
                let table = list(&[">drop", "name", ">minted", "ends"], response.drops.iter().map(row));
                Ok(Output::new(json_of(&response)?, table))
            }
            Self::Drop { drop } => {
                let response = context.membership().drop(drop).await?;
                Ok(fields_of(json_of(&response)?))
            }
            Self::Tokens { account } => {
                let owner = context.address(&account)?;

                let response = TokensResponse { tokens: context.membership().tokens_of(Some(&owner)).await? };
                Ok(Output::new(json_of(&response)?, response.tokens.join("\n")))
            }
            Self::Token { token } => {
                let response = context.membership().all_nft_info(token, None).await?;
                let mut rows = vec![
                    ("name".to_string(), response.info.extension.name.clone()),
                    ("owner".to_string(), response.access.owner.clone()),
                ];
                let traits = response.info.extension.attributes.iter();
                rows.extend(traits.map(|entry| (entry.trait_type.clone(), entry.value.clone())));
                Ok(Output::new(json_of(&response)?, fields(rows)))
            }
            Self::Worn { account } => {
                let query = QueryMsg::Worn { account: context.address(&account)? };
                let response: WornResponse = context.membership().query(&query).await?;
                let percent = |bps: u16| format!("{} %", decimal(bps.into(), 2));
                let rows = response
                    .tokens
                    .iter()
                    .map(|token| [token.token_id.clone(), token.class.to_string(), percent(token.boost)]);
                let table = list(&[">token", "class", ">boost"], rows);
                let text = format!("{table}\ntogether {}", percent(response.boost));
                Ok(Output::new(json_of(&response)?, text))
            }
            Self::Contract(query) => query.run(context, MEMBERSHIP).await,
        }
    }
}
