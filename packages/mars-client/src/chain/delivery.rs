//! Takes a signed transaction to one of three outcomes: included, certainly not included, or unknown.
//!
//! What is sent again is the same bytes, or a replacement with the same sequence, so a chain executes the messages
//! at most once. That a node does not find a transaction proves nothing, because the node may lag. There are three
//! proofs: its sequence is unused after its last block, a block shows another transaction that has used that
//! sequence, or it is in none of the blocks that could include it. A failure without a fee is no proof either; see
//! [`super::unpaid`].

mod earlier;

use std::time::Duration;

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use cosmrs::Any;
use serde_json::json;
use tokio::time::{Instant, sleep, timeout};

pub use self::earlier::Standing;
use super::lookup::parse_hash;
use super::unpaid::{claims, last_block, signers};
use super::{Chain, Included, POLL_INTERVAL};
use crate::chain::response::Broadcast;
use crate::chain::transport::{Call, Unanswered, Verdict, locked};
use crate::tx::{Bidder, Sent};
use crate::{Error, Refused, Result, tx};

const MAX_POLL_INTERVAL: Duration = Duration::from_secs(1);
/// How long a broadcast without a clear response is followed up.
const DOUBT_LIMIT: Duration = Duration::from_secs(10);
/// How often a transaction that does not show up is sent again, and checked against its sender's account.
const RECHECK_PERIOD: Duration = Duration::from_secs(3);
/// How often the fee of a waiting transaction is compared with the market's price.
const BID_PERIOD: Duration = Duration::from_secs(1);
/// How many of those periods the market's price gets to catch up, after a node has refused a fee.
const QUOTE_LAG: usize = 3;
/// How long the last look for a transaction may go on after the time for waiting has ended.
const GRACE: Duration = Duration::from_secs(5);
/// A search begins this many blocks before the signing, because nodes differ in their heights.
const SEARCH_MARGIN: u64 = 10;
/// The number of broadcasts that are kept for [`Chain::wait`].
const REMEMBERED: usize = 64;
/// Errors of CometBFT's RPC which mean that a transaction did not get into the mempool.
const TURNED_AWAY: [&str; 4] = ["mempool is full", "too large", "Method not found", "catching up"];

/// The conditions under which a transaction that has just been signed can be included.
#[derive(Debug, Clone)]
pub(crate) struct Validity {
    pub sender: String,
    pub public_key: Option<Any>,
    pub sequence: u64,
    /// The latest block when it was signed, according to one node.
    pub signed_after: u64,
    pub last_block: Option<u64>,
}

impl Validity {
    pub fn of(Sent { sender, bytes, signed_after, .. }: &Sent) -> Result<Self> {
        let signer = signers(bytes).into_iter().next();
        let signer = signer.ok_or_else(|| Error::config(format!("{} has no signer", tx::hash(bytes))))?;
        Ok(Self {
            sender: sender.clone(),
            public_key: signer.public_key,
            sequence: signer.sequence,
            signed_after: signed_after.height,
            last_block: last_block(bytes),
        })
    }
}

/// A transaction whose outcome is not known yet.
#[derive(Debug, Clone, Default)]
pub(super) struct Pending {
    /// The hash of its latest version.
    txhash: String,
    /// Those of the versions with lower fees, any of which can still be included.
    replaced: Vec<String>,
    /// None if another client sent it.
    bytes: Option<Vec<u8>>,
    /// None if it was signed elsewhere.
    validity: Option<Validity>,
    /// The last block that has been read.
    searched: Option<u64>,
    /// Whether a block that could contain it was not available.
    is_pruned: bool,
    /// What last went wrong with a node.
    trouble: Option<String>,
    /// Whether the latest version was refused for lack of room at its fee.
    is_crowded_out: bool,
    /// A listing in a block that failed without using the sequence.
    unpaid: Option<Included>,
    /// Why its last broadcast was refused, if no node accepted it.
    refusal: Option<Refused>,
}

impl Pending {
    fn new(bytes: Vec<u8>, validity: Option<Validity>) -> Self {
        let searched = validity.as_ref().map(|validity| validity.signed_after.saturating_sub(SEARCH_MARGIN));
        Self { txhash: tx::hash(&bytes), bytes: Some(bytes), validity, searched, ..Self::default() }
    }

    fn has_version(&self, txhash: &str) -> bool {
        self.replaced.iter().chain([&self.txhash]).any(|version| version.eq_ignore_ascii_case(txhash))
    }

    /// Whether it is unlikely to be included soon. Anybody can still send it once the cause is gone.
    fn is_stuck(&self) -> bool {
        let Some(refusal) = self.refusal.as_ref().filter(|_| self.replaced.is_empty()) else { return false };
        refusal.is_sdk(Refused::INSUFFICIENT_FUNDS)
            || (self.unpaid.is_some() && !refusal.is_sdk(Refused::WRONG_SEQUENCE))
    }

    /// The outcome, if any, that follows from a listing with this transaction's sequence.
    fn settle(&mut self, found: Included) -> Result<Option<Included>> {
        match (self.has_version(&found.txhash), found.used_its_sequence()) {
            (true, true) => return Ok(Some(found)),
            (false, true) => return Err(found.displaces(self.bytes.as_deref().unwrap_or_default())),
            (true, false) => self.unpaid = Some(found),
            (false, false) => {}
        }
        Ok(None)
    }

    fn with_refusal(&self, reason: String) -> String {
        match (&self.unpaid, &self.refusal) {
            (Some(unpaid), _) => format!("{}; {reason}", unpaid.describe_unpaid()),
            (None, Some(refusal)) => format!("{reason}; a node has refused a copy of it ({})", refusal.log),
            (None, None) => reason,
        }
    }

    /// Returns whether there is a new version to send.
    async fn raise_fee(&mut self, bidder: Option<Bidder<'_>>) -> bool {
        let Some((bidder, waiting)) = bidder.zip(self.bytes.as_deref()) else { return false };
        let Some(bytes) = Box::pin(bidder.replacement(waiting, self.is_crowded_out)).await else {
            return false;
        };
        self.replaced.push(std::mem::replace(&mut self.txhash, tx::hash(&bytes)));
        self.bytes = Some(bytes);
        self.is_crowded_out = false;
        true
    }

    /// A node can refuse a fee before the market's price shows the demand.
    async fn raise_refused_fee(&mut self, error: &Error, bidder: Option<Bidder<'_>>) -> bool {
        self.is_crowded_out = is_crowded(error);
        if self.is_crowded_out {
            return self.raise_fee(bidder).await;
        }
        if bidder.is_some()
            && error.refused().is_some_and(|refused| refused.is_sdk(Refused::INSUFFICIENT_FEE))
        {
            for _ in 0..QUOTE_LAG {
                sleep(BID_PERIOD).await;
                if self.raise_fee(bidder).await {
                    return true;
                }
            }
        }
        false
    }
}

impl Chain {
    /// Stops waiting for a transaction that the nodes have dropped and now refuse, as if the time were up. Its
    /// outcome is then unknown. This suits services with other urgent work, whose messages are safe to
    /// repeat.
    pub fn impatient(self) -> Self {
        Self { is_impatient: true, ..self }
    }

    /// Broadcasts a transaction and returns once a node has accepted it into its mempool. Sending it twice
    /// is harmless, because it can only be included once.
    ///
    /// # Errors
    /// One of the kind `TimedOut` if it is unknown whether a node has it; [`Chain::wait`] can still find out.
    pub async fn broadcast(&self, tx_bytes: Vec<u8>) -> Result<()> {
        self.deliver(tx_bytes, None, None).await.map(drop)
    }

    /// Returns the hash of the version that a node has accepted.
    pub(crate) async fn deliver(
        &self,
        bytes: Vec<u8>,
        validity: Option<Validity>,
        bidder: Option<Bidder<'_>>,
    ) -> Result<String> {
        self.stop_remembering();
        let mut pending = Pending::new(bytes, validity);
        pending.trouble = loop {
            match self.offer(&pending).await {
                Ok(doubt) => break doubt,
                Err(error) if pending.raise_refused_fee(&error, bidder).await => {}
                Err(error) => return Err(error),
            }
        };
        self.remember(pending.clone());
        if pending.trouble.is_none() {
            return Ok(pending.txhash);
        }
        // From here on a refusal proves nothing, because the first copy may be its cause.
        let clarify = async {
            while !self.resend(&mut pending).await && self.look(&mut pending, true).await?.is_none() {
                sleep(MAX_POLL_INTERVAL).await;
            }
            Ok(pending.txhash.clone())
        };
        let clarified = timeout(DOUBT_LIMIT, clarify).await;
        clarified.unwrap_or_else(|_| Err(self.unknown(pending, DOUBT_LIMIT)))
    }

    /// The first broadcast. Fails if no node has the transaction, and returns the reason if that is in doubt.
    async fn offer(&self, Pending { bytes, validity, .. }: &Pending) -> Result<Option<String>> {
        let call = broadcast_call(bytes.as_deref().unwrap_or_default());
        let sequence = validity.as_ref().map(|validity| validity.sequence);
        let sequences = |refused: &Refused| refused.expected_sequence().zip(sequence);
        let judge = |response: &Result<Broadcast>| match response.as_ref().map(Broadcast::refused) {
            Ok(Some(refused)) if sequences(&refused).is_some_and(|(its, ours)| its < ours) => Verdict::Behind,
            Ok(Some(refused)) if refused.is_sdk(Refused::MEMPOOL_FULL) => Verdict::Behind,
            Err(error) if is_turned_away(error) => Verdict::Elsewhere,
            _ => Verdict::Accept,
        };
        match self.shared.transport.call(&call, judge).await.map(accepted) {
            Ok(Ok(())) => Ok(None),
            Ok(Err(error)) if self.is_rejection(&error, validity.as_ref()).await => Err(error),
            Err(Unanswered { error, maybe_received: false }) => Err(error),
            Ok(Err(error)) | Err(Unanswered { error, .. }) => Ok(Some(error.to_string())),
        }
    }

    async fn is_rejection(&self, error: &Error, validity: Option<&Validity>) -> bool {
        let Some(Validity { sender, sequence, .. }) = validity else { return is_refusal(error) };
        is_refusal(error)
            && self
                .account(sender)
                .await
                .is_ok_and(|account| !may_be_a_copy(error, *sequence, account.sequence))
    }

    /// Waits until the transaction is in a block, whether it succeeds or fails. If this client has broadcast it, it
    /// is sent again meanwhile, to several nodes.
    ///
    /// # Errors
    /// `NotIncluded` or `Lookalike` as soon as it never can be.
    /// After `limit`, an error of the kind `TimedOut`: it may be in a block, now or later.
    pub async fn wait(&self, txhash: &str, limit: Duration) -> Result<Included> {
        self.follow(txhash, None, limit).await
    }

    /// Like [`Chain::wait`], and lets `bidder` replace the transaction.
    pub(crate) async fn follow(
        &self,
        txhash: &str,
        bidder: Option<Bidder<'_>>,
        limit: Duration,
    ) -> Result<Included> {
        parse_hash(txhash)?;
        self.stop_remembering();
        let sent = locked(&self.shared.sent).iter().rfind(|sent| sent.has_version(txhash)).cloned();
        let mut pending = sent.unwrap_or_else(|| Pending { txhash: txhash.into(), ..Pending::default() });
        let start = Instant::now();
        let follow = async {
            let (mut rechecked, mut compared) = (start, start);
            loop {
                let recheck = rechecked.elapsed() >= RECHECK_PERIOD;
                let found = self.look(&mut pending, recheck).await?;
                if found.is_some() || start.elapsed() >= limit || (self.is_impatient && pending.is_stuck()) {
                    return Ok::<_, Error>(found);
                }
                let compare = recheck || compared.elapsed() >= BID_PERIOD;
                let is_raised = compare && pending.raise_fee(bidder).await;
                if is_raised {
                    self.remember(pending.clone());
                }
                if recheck || is_raised {
                    self.resend(&mut pending).await;
                }
                if compare {
                    compared = Instant::now();
                }
                if recheck {
                    rechecked = Instant::now();
                }
                sleep((start.elapsed() / 8).clamp(POLL_INTERVAL, MAX_POLL_INTERVAL)).await;
            }
        };
        let found = timeout(limit.saturating_add(GRACE), follow).await.unwrap_or(Ok(None))?;
        found.ok_or_else(|| self.unknown(pending, limit.min(start.elapsed())))
    }

    fn remember(&self, pending: Pending) {
        let mut sent = locked(&self.shared.sent);
        sent.retain(|earlier| !pending.has_version(&earlier.txhash));
        if sent.len() >= REMEMBERED {
            sent.pop_front();
        }
        sent.push_back(pending);
    }

    /// Returns whether a node has the transaction now.
    async fn resend(&self, pending: &mut Pending) -> bool {
        let Some(bytes) = &pending.bytes else { return false };
        let responses = self.shared.transport.spread(&broadcast_call(bytes)).await;
        let verdicts: Vec<_> = responses.into_iter().map(accepted).collect();
        let is_accepted = verdicts.iter().any(|verdict| verdict.is_ok());
        pending.is_crowded_out =
            !is_accepted && verdicts.iter().any(|verdict| verdict.as_ref().is_err_and(is_crowded));
        let refusal = verdicts.iter().find_map(|verdict| verdict.as_ref().err()?.refused());
        pending.refusal = refusal.filter(|_| !is_accepted).cloned();
        is_accepted
    }

    /// Looks in the index and, if that fails or with `thorough`, at the chain itself. The only errors are
    /// `NotIncluded` and `Lookalike`.
    async fn look(&self, pending: &mut Pending, thorough: bool) -> Result<Option<Included>> {
        let found = match self.indexed(&pending.txhash, Verdict::Accept).await {
            Ok(Some(found)) if found.used_its_sequence() => Ok(Some(found)),
            Ok(Some(unpaid)) => {
                if pending.unpaid.replace(unpaid).is_none() {
                    self.resend(pending).await;
                }
                self.trace(pending).await
            }
            Ok(None) if !thorough || pending.validity.is_none() => Ok(None),
            _ => self.trace(pending).await,
        };
        match found {
            Ok(_) | Err(Error::NotIncluded { .. } | Error::Lookalike { .. }) => found,
            Err(error) => {
                pending.trouble = Some(error.to_string());
                Ok(None)
            }
        }
    }

    /// Finds the outcome if the index does not show that the latest version has used its sequence.
    async fn trace(&self, pending: &mut Pending) -> Result<Option<Included>> {
        let listed = pending.unpaid.as_ref().map_or(0, |unpaid| unpaid.height);
        let height = self.executed_height().await?.max(listed);
        let Some(Validity { sender, sequence, last_block, .. }) = pending.validity.clone() else {
            let Some(unpaid) = &pending.unpaid else { return self.search(pending, height).await };
            return Box::pin(self.paid_listing(unpaid)).await;
        };
        if self.is_used(&sender, sequence, height).await? {
            for txhash in &pending.replaced {
                if let Ok(Some(found)) = self.indexed(txhash, Verdict::Accept).await
                    && found.used_its_sequence()
                {
                    return Ok(Some(found));
                }
            }
            let found = self.search(pending, last_block.map_or(height, |last| last.min(height))).await?;
            if found.is_some() || pending.is_pruned {
                return Ok(found);
            }
        }
        match last_block {
            Some(last) if height >= last => {
                let reason = pending.with_refusal(format!("it expired after block {last}"));
                Err(Error::NotIncluded { txhash: pending.txhash.clone(), reason })
            }
            _ => Ok(None),
        }
    }

    /// Reads the blocks up to `latest` that have not been read yet.
    async fn search(&self, pending: &mut Pending, latest: u64) -> Result<Option<Included>> {
        let (txhash, validity) = (pending.txhash.to_uppercase(), pending.validity.clone());
        let wanted = |bytes: &[u8]| {
            tx::hash(bytes) == txhash
                || validity.as_ref().is_some_and(|own| claims(bytes, own.public_key.as_ref(), own.sequence))
        };
        let Some(searched) = pending.searched else {
            let found = self.in_recent_blocks(latest, &wanted).await?;
            pending.searched = Some(latest);
            return found.map_or(Ok(None), |found| pending.settle(found));
        };
        for height in searched.saturating_add(1)..=latest {
            match self.in_block(height, &wanted).await {
                Ok(Some(found)) => {
                    if let Some(outcome) = pending.settle(found)? {
                        return Ok(Some(outcome));
                    }
                }
                Ok(None) => {}
                Err(Error::NotFound(pruned)) if pruned.contains("lowest height is") => {
                    pending.is_pruned |= validity.as_ref().is_none_or(|own| height > own.signed_after);
                }
                Err(error) => return Err(error),
            }
            pending.searched = Some(height);
        }
        Ok(None)
    }

    fn unknown(&self, pending: Pending, waited: Duration) -> Error {
        let Pending { txhash, replaced, bytes, trouble, unpaid, refusal, .. } = pending.clone();
        let (waited_seconds, height) = (waited.as_secs(), self.shared.transport.height());
        let last_block =
            bytes.as_deref().or(unpaid.as_ref().map(|unpaid| &unpaid.tx[..])).and_then(last_block);
        let is_quiet = trouble.is_none() && unpaid.is_none() && refusal.is_none();
        if last_block.is_none() && is_quiet && replaced.is_empty() {
            return Error::TimedOut { txhash, waited_seconds, height };
        }
        let unseen = || format!("it was not seen within {waited_seconds} s, up to block {height}");
        let mut reason = pending.with_refusal(trouble.unwrap_or_else(unseen));
        if !replaced.is_empty() {
            reason = format!("{reason} (it was also sent at lower fees, as {})", replaced.join(", "));
        }
        Error::Unconfirmed { txhash, reason, last_block }
    }
}

fn broadcast_call(bytes: &[u8]) -> Call<'static> {
    let params = json!({ "tx": BASE64_STANDARD.encode(bytes) });
    Call { repeat_if_lost: false, ..Call::new("broadcast_tx_sync", params) }
}

/// Succeeds if the node has the transaction, from this request or an earlier one.
fn accepted(response: Result<Broadcast>) -> Result<()> {
    match response.map(|response| response.refused()) {
        Ok(Some(refused)) if !refused.is_sdk(Refused::IN_MEMPOOL) => Err(Error::Rejected(refused)),
        Err(error) if !error.to_string().contains("tx already exists in cache") => Err(error),
        _ => Ok(()),
    }
}

fn is_refusal(error: &Error) -> bool {
    error.refused().is_some() || is_turned_away(error)
}

/// Whether a gateway may have repeated the request, after a first copy that was accepted. The fee is checked before
/// the sequence, so a second copy can fail in any way. `next` is the account's sequence after the refusal.
fn may_be_a_copy(error: &Error, sequence: u64, next: u64) -> bool {
    let is_late =
        |refused: &Refused| refused.expected_sequence() > Some(sequence) || refused.is_sdk(Refused::EXPIRED);
    next > sequence || error.refused().is_some_and(is_late)
}

fn is_crowded(error: &Error) -> bool {
    error.refused().is_some_and(Refused::is_crowded)
}

fn is_turned_away(error: &Error) -> bool {
    let text = error.to_string();
    TURNED_AWAY.iter().any(|words| text.contains(words))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::vectors::{cases, field};

    #[test]
    fn shared_vectors() {
        for case in cases("retries", "broadcasts") {
            let response = match field::<Option<String>>(&case, "error") {
                Some(reason) => Err(Error::Protocol { node: String::new(), reason }),
                None => Ok(field(&case, "response")),
            };
            let is_safe = accepted(response).is_err_and(|error| {
                is_refusal(&error) && !may_be_a_copy(&error, 7, field(&case, "next_sequence"))
            });
            assert_eq!(case["safe_to_retry"], is_safe, "{case}");
        }
    }
}
