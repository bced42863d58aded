//! Runs the checks of the chain's settings on those that a chain proposal would leave.

use mars_client::Any;
use mars_client::chain::Chain;
use mars_client::network::names::DAO;
use mars_types::governance::{ConfigResponse, QueryMsg};

use super::edits::Edit;
use super::modules::Modules;
use super::{COINS, SEPARATOR, coins, denial_of_service, governance, has_dao, is_mars_chain};
use crate::query::ask;
use crate::{InspectError, NetworkView};

/// The problems that `doctor` would report after these messages, and does not report today.
pub async fn new_problems(
    view: &NetworkView,
    chain: &Chain,
    messages: &[Any],
) -> Result<Vec<String>, InspectError> {
    let edits: Vec<Edit> = messages.iter().filter_map(Edit::of).collect();
    if edits.is_empty() || !has_dao(view) {
        return Ok(Vec::new());
    }
    let dao = match is_mars_chain(chain).await? {
        true => Some(ask(view, chain, DAO, &QueryMsg::Config {}).await?),
        false => None,
    };
    let mut found = problems(view, Modules::after(chain, &edits), dao.as_ref()).await?;
    if !found.is_empty() {
        let existing = problems(view, Modules::today(chain), dao.as_ref()).await?;
        found.retain(|problem| !existing.contains(problem));
    }
    Ok(found)
}

/// `dao` is absent on a third-party chain, where only the coins are checked.
async fn problems(
    view: &NetworkView,
    modules: Modules<'_>,
    dao: Option<&ConfigResponse>,
) -> Result<Vec<String>, InspectError> {
    let mut verdicts = Vec::new();
    for (_, token) in COINS {
        verdicts.extend(coins::check(view, modules, token).await?);
    }
    if let Some(dao) = dao {
        verdicts.extend([
            governance::parameters(modules, dao).await?,
            governance::permissions(view, modules).await?,
            denial_of_service::fees(view, modules).await?,
            denial_of_service::messages(modules).await?,
            governance::pins(view, modules).await?,
        ]);
    }
    let failed = verdicts.iter().filter_map(|verdict| verdict.as_ref().err());
    Ok(failed.flat_map(|problems| problems.split(SEPARATOR)).map(String::from).collect())
}
