//! Runs the checks of the chain's settings on those that a chain proposal would leave.

use mars_client::chain::together;
use mars_client::{Any, Error, Mars};
use mars_types::governance::ConfigResponse;

use super::edits::Edit;
use super::modules::Modules;
use super::{COINS, SEPARATOR, coins, denial_of_service, governance, has_dao, is_mars_chain};

/// The problems that `doctor` would report after these messages, and does not report today.
pub async fn new_problems(mars: &Mars, messages: &[Any]) -> Result<Vec<String>, Error> {
    let edits: Vec<Edit> = messages.iter().filter_map(Edit::of).collect();
    if edits.is_empty() || !has_dao(mars) {
        return Ok(Vec::new());
    }
    let dao = match is_mars_chain(mars.chain()).await? {
        true => Some(mars.governance().config().await?),
        false => None,
    };
    let mut found = problems(mars, Modules::after(mars.chain(), &edits), dao.as_ref()).await?;
    if !found.is_empty() {
        let existing = problems(mars, Modules::today(mars.chain()), dao.as_ref()).await?;
        found.retain(|problem| !existing.contains(problem));
    }
    Ok(found)
}

/// `dao` is absent on a third-party chain, where only the coins are checked.
async fn problems(
    mars: &Mars,
    modules: Modules<'_>,
    dao: Option<&ConfigResponse>,
) -> Result<Vec<String>, Error> {
    let of_chain = async {
        let Some(dao) = dao else { return Ok(Vec::new()) };
        let verdicts = tokio::try_join!(
            governance::parameters(modules, dao),
            governance::permissions(mars, modules),
            denial_of_service::fees(mars, modules),
            denial_of_service::messages(modules),
            governance::pins(mars, modules),
        )?;
        Ok(Vec::from(<[_; 5]>::from(verdicts)))
    };
    let of_coins = together(COINS.map(|(_, token)| coins::check(mars, modules, token)));
    let (of_coins, of_chain) = tokio::try_join!(of_coins, Box::pin(of_chain))?;
    let verdicts: Vec<_> = of_coins.into_iter().flatten().chain(of_chain).collect();
    let failed = verdicts.iter().filter_map(|verdict| verdict.as_ref().err());
    Ok(failed.flat_map(|problems| problems.split(SEPARATOR)).map(String::from).collect())
}
