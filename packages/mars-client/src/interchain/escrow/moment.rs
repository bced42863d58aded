//! Reads two chains as of the same moment: the earlier of their nodes' latest block times.
//!
//! A chain's state at a moment is the one that its last header up to then commits to, which is the state after the
//! block before. A packet is proven with such a header, so its effect on the other chain always has a later time.

use cosmrs::tendermint::Time;
use serde_json::json;

use super::Unchecked;
use crate::Result;
use crate::chain::Chain;
use crate::chain::response::{Blockchain, Header};

/// How far apart the latest blocks of the two nodes may be, seconds.
pub const MAX_LAG: u64 = 180;

/// Returns both clients, pinned to their blocks of that moment.
pub async fn align(here: &Chain, there: &Chain, chain_id: &str) -> Result<(Chain, Chain), Unchecked> {
    let (ours, theirs) = latest_heights(here, there, chain_id).await?;
    let (ours, theirs) = tokio::join!(Page::up_to(here, ours), Page::up_to(there, theirs));
    let (ours, theirs) = (ours.map_err(Unchecked::Here)?, theirs.map_err(Unchecked::There)?);
    let moment = ours.newest.min(theirs.newest);
    let (here, there) = tokio::join!(pin(here, ours, moment), pin(there, theirs, moment));
    Ok((here.map_err(Unchecked::Here)?, there.map_err(Unchecked::There)?))
}

/// Fails if the other node runs another chain, or if the two are too far apart.
pub async fn latest_heights(here: &Chain, there: &Chain, chain_id: &str) -> Result<(u64, u64), Unchecked> {
    let (ours, theirs) = tokio::join!(here.status(), there.status());
    let theirs = theirs.map_err(Unchecked::There)?;
    if theirs.chain_id != chain_id {
        return Err(Unchecked::WrongChain { found: theirs.chain_id, expected: chain_id.into() });
    }
    let ours = ours.map_err(Unchecked::Here)?;
    match ours.block_time.abs_diff(theirs.block_time) {
        0..=MAX_LAG => Ok((ours.height, theirs.height)),
        lag if theirs.block_time < ours.block_time => Err(Unchecked::Behind(lag)),
        lag => Err(Unchecked::Ahead(lag)),
    }
}

async fn pin(chain: &Chain, mut page: Page, moment: Time) -> Result<Chain> {
    loop {
        if let Some(header) = page.headers.iter().find(|header| header.time <= moment) {
            return Ok(chain.clone().at(Some(header.height - 1)));
        }
        page = Page::up_to(chain, page.lowest - 1).await?;
    }
}

/// Consecutive headers, newest first.
struct Page {
    headers: Vec<Header>,
    newest: Time,
    lowest: u64,
}

impl Page {
    async fn up_to(chain: &Chain, height: u64) -> Result<Self> {
        let params = json!({"minHeight": "1", "maxHeight": height.to_string()});
        let Blockchain { block_metas } = chain.call("blockchain", params).await?;
        // No state before the first block can be queried.
        let headers: Vec<Header> = block_metas
            .into_iter()
            .map(|meta| meta.header)
            .filter(|it| (2..=height).contains(&it.height))
            .collect();
        match (headers.first(), headers.last()) {
            (Some(first), Some(last)) => Ok(Self { newest: first.time, lowest: last.height, headers }),
            _ => Err(chain.protocol(format!("no headers up to block {height}"))),
        }
    }
}
