//! Campaigns of the airdrop contract, and the lists that are published for them.

use std::path::Path;

use mars_client::io::text::quoted;
use mars_client::network::names::AIRDROP;
use mars_client::protocol::airdrop::{Entry, Published, Summary};
use mars_types::airdrop::CampaignResponse;

use crate::context::Context;
use crate::failure::Failure;

pub async fn campaigns(context: &Context) -> Result<Vec<CampaignResponse>, Failure> {
    Ok(context.airdrop().all_campaigns().await?)
}

/// A published list for this network, all of whose proofs are valid.
pub fn published(context: &Context, list: &Path) -> Result<(Summary, Vec<Entry>), Failure> {
    let published = Published::open(list)?;
    let own = context.contract(AIRDROP)?;
    if published.summary.contract != *own {
        let other = quoted(&published.summary.contract);
        return Err(Failure::config(format!("the list is for {other}, the airdrop contract is {own}")));
    }
    let entries = published.verify()?;
    Ok((published.summary, entries))
}
