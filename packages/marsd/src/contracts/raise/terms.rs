//! The terms of the genesis event and the sale, which name their deposit asset.

use mars_types::{genesis, sale};

use crate::context::Context;
use crate::failure::Failure;

pub async fn genesis_terms(context: &Context) -> Result<genesis::Terms, Failure> {
    Ok(context.genesis().config().await?.terms)
}

pub async fn sale_terms(context: &Context) -> Result<sale::Terms, Failure> {
    Ok(sale_config(context).await?.terms)
}

pub async fn sale_config(context: &Context) -> Result<sale::ConfigResponse, Failure> {
    Ok(context.sale().config().await?)
}
