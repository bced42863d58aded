use clap::Subcommand;
use mars_client::io::json::json_of;
use mars_client::network::names::VESTING;
use mars_client::protocol::list::PAGE;
use mars_types::vesting::{
    AccountResponse, AccountsResponse, PlanKey, PlanResponse, PlansResponse, QueryMsg,
};
use mars_types::voting::VotingPowerResponse;

use super::show::{account, plans};
use crate::context::Context;
use crate::contracts::standard::query::ContractQuery;
use crate::failure::{Failure, Outcome};
use crate::input::page::Page;
use crate::output::Output;
use crate::output::table::list;

#[derive(Debug, Subcommand)]
pub enum Vesting {
    /// Show an account's claimable and unvested XMS
    Account {
        /// Account: an address, a key name or a contract name
        account: String,
    },
    /// List every account that has ever had vesting XMS or votes in this contract
    Accounts(Page),
    /// List the vesting plans
    Plans,
    /// Show an account's voting power after a block
    Power {
        /// Account: an address, a key name or a contract name
        account: String,
        /// Height [default: latest]
        #[arg(long, value_name = "N")]
        after_block: Option<u64>,
    },
    #[command(flatten)]
    Contract(ContractQuery),
}

impl Vesting {
    pub async fn run(self, context: &Context) -> Outcome {
        match self {
            Self::Account { account: name } => {
                let answer = context.vesting().account(context.address(&name)?).await?;
                Ok(Output::new(json_of(&answer)?, account(context, &answer)?))
            }
            Self::Accounts(Page { start_after, limit }) => {
                let contract = context.contract(VESTING)?;
                let after = |last: Option<&AccountResponse>| QueryMsg::Accounts {
                    start_after: last.map(|last| last.address.to_string()).or_else(|| start_after.clone()),
                    limit: PAGE,
                };
                let (entries, more) = limit
                    .list(context.chain(), contract, after, |page: AccountsResponse| page.accounts)
                    .await?;
                let answer = AccountsResponse { accounts: entries };
                let mut rows = Vec::new();
                for one in &answer.accounts {
                    let [claimable, locked, power] = [one.claimable, one.locked, one.power]
                        .map(|amount| context.show_token("xms", amount));
                    rows.push([one.address.to_string(), claimable?, locked?, power?]);
                }
                Ok(Output::new(
                    json_of(&answer)?,
                    list(&["account", ">claimable", ">locked", ">votes"], rows),
                )
                .with_more(more))
            }
            Self::Plans => {
                let answer = all_plans(context).await?;
                Ok(Output::new(json_of(&answer)?, plans(context, &answer)?))
            }
            Self::Power { account, after_block } => {
                let height = match after_block {
                    Some(height) => height,
                    None => context.chain().status().await?.height,
                };
                let query = QueryMsg::VotingPower { address: context.address(&account)?, height };
                let answer: VotingPowerResponse = context.vesting().query(&query).await?;
                Ok(Output::new(json_of(&answer)?, context.show_token("xms", answer.power)?))
            }
            Self::Contract(query) => query.run(context, VESTING).await,
        }
    }
}

pub async fn all_plans(context: &Context) -> Result<PlansResponse, Failure> {
    let after = |last: Option<&PlanResponse>| {
        let start_after =
            last.map(|plan| PlanKey { grantor: plan.grantor.to_string(), name: plan.name.clone() });
        QueryMsg::Plans { start_after, limit: PAGE }
    };
    let contract = context.contract(VESTING)?;
    Ok(PlansResponse {
        plans: context.chain().list(contract, after, |page: PlansResponse| page.plans).await?,
    })
}
