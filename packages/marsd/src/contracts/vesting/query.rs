use clap::Subcommand;
use mars_client::chain::Chain;
use mars_client::contracts::list::PAGE;
use mars_client::io::json::json_of;
use mars_client::network::names::VESTING;
use mars_inspect::view::token;
use mars_types::vesting::{
    AccountResponse, AccountsResponse, PlanKey, PlanResponse, PlansResponse, QueryMsg,
};
use mars_types::voting::VotingPowerResponse;

use super::show::{account, plans};
use crate::context::{Context, ask};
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
    pub async fn run(self, context: &Context, chain: &Chain) -> Outcome {
        match self {
            Self::Account { account: name } => {
                let query = QueryMsg::Account { address: context.address(&name)? };
                let answer: AccountResponse = ask(context, chain, VESTING, &query).await?;
                Ok(Output::new(json_of(&answer)?, account(context, &answer)?))
            }
            Self::Accounts(Page { start_after, limit }) => {
                let contract = &context.network()?.contract(VESTING)?.address;
                let after = |last: Option<&AccountResponse>| QueryMsg::Accounts {
                    start_after: last.map(|last| last.address.to_string()).or_else(|| start_after.clone()),
                    limit: PAGE,
                };
                let (entries, more) =
                    limit.list(chain, contract, after, |page: AccountsResponse| page.accounts).await?;
                let answer = AccountsResponse { accounts: entries };
                let mut rows = Vec::new();
                for one in &answer.accounts {
                    let [claimable, locked, power] =
                        [one.claimable, one.locked, one.power].map(|amount| token(context, "xms", amount));
                    rows.push([one.address.to_string(), claimable?, locked?, power?]);
                }
                Ok(Output::new(
                    json_of(&answer)?,
                    list(&["account", ">claimable", ">locked", ">votes"], rows),
                )
                .with_more(more))
            }
            Self::Plans => {
                let answer = all_plans(context, chain).await?;
                Ok(Output::new(json_of(&answer)?, plans(context, &answer)?))
            }
            Self::Power { account, after_block } => {
                let height = match after_block {
                    Some(height) => height,
                    None => chain.status().await?.height,
                };
                let query = QueryMsg::VotingPower { address: context.address(&account)?, height };
                let answer: VotingPowerResponse = ask(context, chain, VESTING, &query).await?;
                Ok(Output::new(json_of(&answer)?, token(context, "xms", answer.power)?))
            }
            Self::Contract(query) => query.run(context, chain, VESTING).await,
        }
    }
}

pub async fn all_plans(context: &Context, chain: &Chain) -> Result<PlansResponse, Failure> {
    let after = |last: Option<&PlanResponse>| {
        let start_after =
            last.map(|plan| PlanKey { grantor: plan.grantor.to_string(), name: plan.name.clone() });
        QueryMsg::Plans { start_after, limit: PAGE }
    };
    let contract = &context.network()?.contract(VESTING)?.address;
    Ok(PlansResponse { plans: chain.list(contract, after, |page: PlansResponse| page.plans).await? })
}
