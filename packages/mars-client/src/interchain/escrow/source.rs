//! Where a voucher's coins are locked, according to this chain's own records.

use sha2::{Digest, Sha256};

use crate::chain::Chain;
use crate::interchain::ibc::{TRANSFER_PORT, voucher};
use crate::{AccountId, Error, Result};

/// The other end of a voucher's last hop.
#[derive(Debug, Clone)]
pub struct Source {
    pub chain_id: String,
    pub channel: String,
    /// The coin's denom there.
    pub denom: String,
}

impl Source {
    /// None unless that end is a channel of the transfer module, on a chain with CometBFT.
    pub async fn of(chain: &Chain, denom: &str) -> Result<Option<Self>> {
        let origin = chain.ibc_denom(denom).await?;
        let hops = origin.trace.split_first().filter(|(last, _)| last.channel_id.starts_with("channel-"));
        let Some((last, earlier)) = hops else { return Ok(None) };
        let other_end = chain.ibc_other_end(last).await?.filter(|(_, end)| end.port_id == TRANSFER_PORT);
        let path = earlier
            .iter()
            .rfold(origin.base, |rest, hop| format!("{}/{}/{rest}", hop.port_id, hop.channel_id));
        let denom = if earlier.is_empty() { path } else { voucher(&path) };
        Ok(other_end.map(|(chain_id, end)| Self { chain_id, channel: end.channel_id, denom }))
    }

    /// Derived as in ibc-go, so that a node cannot name a richer account.
    pub fn escrow_account(&self, prefix: &str) -> Result<AccountId> {
        let hash = Sha256::digest(format!("ics20-1\0{TRANSFER_PORT}/{}", self.channel));
        AccountId::new(prefix, hash.split_at(20).0)
            .map_err(|_| Error::Config(format!("{prefix:?} is not a valid bech32_prefix")))
    }
}
