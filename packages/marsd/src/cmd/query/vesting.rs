use mars_client::chain::Chain;
use mars_client::list::PAGE;
use mars_types::vesting::{
    AccountResponse, AccountsResponse, PlanKey, PlanResponse, PlansResponse, QueryMsg,
};
use mars_types::voting::VotingPowerResponse;

use crate::args::query::page::Page;
use crate::args::query::vesting::Vesting;
use crate::context::names::VESTING;
use crate::context::{Context, ask};
use crate::failure::{Failure, Outcome};
use crate::output::{Output, json_of};
use crate::render::table::list;
use crate::render::units::token;
use crate::render::vesting::{account, plans};

impl Vesting {
    pub async fn run(self, context: &Context, chain: &Chain) -> Outcome {
        match self {
            Self::Account { account: name } => {
                let query = QueryMsg::Account { address: context.address(&name)? };
                let answer: AccountResponse = ask(context, chain, VESTING, &query).await?;
                Ok(Output::new(json_of(&answer)?, account(context, &answer)?))
            }
            Self::Accounts(Page { start_after, limit }) => {
                let query = QueryMsg::Accounts { start_after, limit };
                let answer: AccountsResponse = ask(context, chain, VESTING, &query).await?;
                let mut rows = Vec::new();
                for one in &answer.accounts {
                    let [claimable, locked, power] =
                        [one.claimable, one.locked, one.power].map(|amount| token(context, "xms", amount));
                    rows.push([one.address.to_string(), claimable?, locked?, power?]);
                }
                Ok(Output::new(
                    json_of(&answer)?,
                    list(&["account", ">claimable", ">locked", ">votes"], rows),
                ))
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

async fn all_plans(context: &Context, chain: &Chain) -> Result<PlansResponse, Failure> {
    let after = |last: Option<&PlanResponse>| {
        let start_after =
            last.map(|plan| PlanKey { grantor: plan.grantor.to_string(), name: plan.name.clone() });
        QueryMsg::Plans { start_after, limit: PAGE }
    };
    let contract = &context.network()?.contract(VESTING)?.address;
    Ok(PlansResponse { plans: chain.list(contract, after, |page: PlansResponse| page.plans).await? })
}
