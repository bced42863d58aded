//! What the MarsDAO knows of a Hyperlane contract, which is usually added after the launch.

use mars_types::Contract;
use mars_types::governance::{ConfigResponse, QueryMsg};

use super::KEY;
use crate::chain::{Chain, together};
use crate::{Error, Mars, Result};

const DAO: &str = Contract::Governance.info().key;

/// Whether the network's contract is registered. If not, its guardian can veto its own replacement.
pub async fn is_registered(mars: &Mars) -> Result<bool> {
    let address = mars.contract(KEY)?;
    Ok(registered(mars.chain(), mars.contract(DAO)?).await?.iter().any(|it| it == address))
}

/// The address of the contract that the MarsDAO has registered, or else created.
pub async fn discover(mars: &Mars) -> Result<Option<String>> {
    let Ok(dao) = mars.network().contract(DAO) else { return Ok(None) };
    match only_one(mars.chain(), registered(mars.chain(), &dao.address).await?).await? {
        None => only_one(mars.chain(), mars.chain().contracts_by_creator(&dao.address).await?).await,
        found => Ok(found),
    }
}

async fn registered(chain: &Chain, dao: &str) -> Result<Vec<String>> {
    let config: ConfigResponse = chain.smart(dao, &QueryMsg::Config {}).await?;
    Ok(config.contracts.into_iter().map(|member| member.address.into_string()).collect())
}

async fn only_one(chain: &Chain, candidates: Vec<String>) -> Result<Option<String>> {
    let claims = candidates.iter().map(|address| chain.claims_to_be(address, Contract::Hyperlane));
    let claims = together(claims).await?;
    let mut found: Vec<_> =
        candidates.into_iter().zip(claims).filter_map(|(it, is_one)| is_one.then_some(it)).collect();
    if found.len() > 1 {
        return Err(Error::Config(format!(
            "the MarsDAO has several Hyperlane contracts: {}; add the right one to the network file under mars.contracts.{KEY}",
            found.join(", ")
        )));
    }
    Ok(found.pop())
}
