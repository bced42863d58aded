//! Campaigns of the airdrop contract, and the lists that are published for them.

use std::path::Path;

use mars_client::airdrop::{Published, Summary};
use mars_client::chain::Chain;
use mars_client::{Error, list};
use mars_types::airdrop::CampaignResponse;

use crate::context::Context;
use crate::context::names::AIRDROP;
use crate::failure::Failure;

pub async fn campaigns(context: &Context, chain: &Chain) -> Result<Vec<CampaignResponse>, Failure> {
    Ok(list::campaigns(chain, &context.network()?.contract(AIRDROP)?.address).await?)
}

pub async fn campaign(context: &Context, chain: &Chain, label: &str) -> Result<CampaignResponse, Failure> {
    let found = campaigns(context, chain).await?.into_iter().find(|campaign| campaign.label == label);
    found.ok_or_else(|| Error::NotFound(format!("there is no campaign {label}")).into())
}

/// A published list for this network whose parts give what its summary says.
pub fn published(context: &Context, list: &Path) -> Result<Published, Failure> {
    let published = Published::open(list)?;
    let Summary { contract, root, leaves, total, .. } = &published.summary;
    let own = &context.network()?.contract(AIRDROP)?.address;
    if contract != own {
        return Err(Failure::config(format!("the list is for {contract}, the airdrop contract is {own}")));
    }
    let (found, count, sum) = published.recount()?;
    if (found.as_str(), count, sum.to_string().as_str()) != (root, *leaves, total) {
        return Err(Failure::config(format!(
            "the parts of the list give root {found} of {count} accounts with {sum} uxms, its summary {root} of {leaves} with {total}"
        )));
    }
    Ok(published)
}
