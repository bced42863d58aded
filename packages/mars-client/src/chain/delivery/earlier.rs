//! Takes up a transaction that an earlier process has signed, and may have sent.

use std::time::Duration;

use super::{Pending, Validity};
use crate::chain::lookup::has_lost_result;
use crate::chain::transport::Verdict;
use crate::chain::{Chain, Included};
use crate::tx::Sent;
use crate::{Error, Result};

/// What has become of a transaction.
#[derive(Debug)]
pub enum Standing {
    /// A block has executed one of its versions, with or without success.
    Included(Included),
    /// It can still be included.
    Open,
    /// It was not included, and never can be, for this reason.
    Void(String),
    /// This other transaction has succeeded with the same sequence, messages and memo.
    Lookalike(String),
    /// Its sequence is used, and for this reason the nodes cannot tell whether its messages were executed.
    Untraceable(String),
}

impl Chain {
    /// Finds out what has become of a transaction. `replaced` has the hashes of its other versions.
    ///
    /// # Errors
    /// If the nodes did not answer. Asking again may tell more.
    pub async fn standing(&self, sent: &Sent, replaced: &[String]) -> Result<Standing> {
        self.stop_remembering();
        let mut pending = Pending::earlier(sent, replaced)?;
        let found = match self.indexed(&pending.txhash, Verdict::Elsewhere).await {
            Ok(Some(found)) if found.used_its_sequence() => Ok(Some(found)),
            _ => self.trace(&mut pending).await,
        };
        match found {
            Ok(Some(found)) => Ok(Standing::Included(found)),
            Ok(None) if pending.is_pruned => {
                Ok(Standing::Untraceable("the node has pruned the blocks that could contain it".into()))
            }
            Ok(None) => Ok(Standing::Open),
            Err(Error::NotIncluded { reason, .. }) => Ok(Standing::Void(reason)),
            Err(Error::Lookalike { other, .. }) => Ok(Standing::Lookalike(other)),
            Err(error) if has_lost_result(&error) => Ok(Standing::Untraceable(error.to_string())),
            Err(error) => Err(error),
        }
    }

    /// Whether a later transaction of the same account is in a block.
    pub async fn has_sent_since(&self, sent: &Sent) -> Result<bool> {
        Ok(self.account(&sent.sender).await?.sequence > Validity::of(sent)?.sequence.saturating_add(1))
    }

    /// Broadcasts an [open](Standing::Open) transaction again. [`Chain::wait`] then follows all its versions.
    ///
    /// # Errors
    /// One of the kind `TimedOut` if no node has taken it. An earlier copy can still be included.
    pub async fn send_again(&self, sent: &Sent, replaced: &[String]) -> Result<()> {
        self.stop_remembering();
        let mut pending = Pending::earlier(sent, replaced)?;
        let is_accepted = self.resend(&mut pending).await;
        self.remember(pending.clone());
        if is_accepted { Ok(()) } else { Err(self.unknown(pending, Duration::ZERO)) }
    }
}

impl Pending {
    fn earlier(sent: &Sent, replaced: &[String]) -> Result<Self> {
        let pending = Self::new(sent.bytes.to_vec(), Some(Validity::of(sent)?));
        let replaced = replaced.iter().filter(|txhash| !pending.has_version(txhash)).cloned().collect();
        Ok(Self { replaced, ..pending })
    }
}
