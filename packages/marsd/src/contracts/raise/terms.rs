//! The terms of the genesis event and the sale, which name their deposit asset.

use mars_client::chain::Chain;
use mars_client::network::names::{GENESIS, SALE};
use mars_types::{genesis, sale};

use crate::context::{Context, ask};
use crate::failure::Failure;

pub async fn genesis_terms(context: &Context, chain: &Chain) -> Result<genesis::Terms, Failure> {
    let query = genesis::QueryMsg::Config {};
    Ok(ask::<genesis::ConfigResponse>(context, chain, GENESIS, &query).await?.terms)
}

pub async fn sale_terms(context: &Context, chain: &Chain) -> Result<sale::Terms, Failure> {
    Ok(sale_config(context, chain).await?.terms)
}

pub async fn sale_config(context: &Context, chain: &Chain) -> Result<sale::ConfigResponse, Failure> {
    ask(context, chain, SALE, &sale::QueryMsg::Config {}).await
}
