//! What an account has paid lately, which tells a repeated payroll and a changed address from the usual ones.
//!
//! Only the account's own transactions count: those that it signed, and those sent for it through a grant. What others
//! send it is not even read.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::time::Duration;

use cosmrs::proto::cosmos::authz::v1beta1::MsgExec;
use cosmrs::proto::cosmos::bank::v1beta1::MsgSend;
use cosmrs::proto::cosmos::tx::v1beta1::{TxBody, TxRaw};
use cosmrs::proto::cosmwasm::wasm::v1::MsgExecuteContract;
use prost::Message;
use tokio::time::Instant;

use crate::chain::search::Scan;
use crate::chain::{Chain, Included, together};
use crate::network::Network;
use crate::plan::{Notice, Reason};
use crate::recipient::{self, Role};
use crate::tx::message::unpack;
use crate::{Any, Error, Mars, Result};

/// How far back a payroll looks.
pub const DAYS: u64 = 90;
/// The attributes that name a payer. A token's transfer through a grant has only the second.
const PAYERS: [&str; 2] = ["message.sender", "wasm.from"];
/// How often the end of a search is repeated, because one address can stand for several nodes.
const SECOND_LOOKS: usize = 4;
const POLL_INTERVAL: Duration = Duration::from_millis(250);

/// An account's successful transactions of the last [`DAYS`] days.
#[derive(Debug, Default)]
pub struct History {
    /// The hash and the height of the latest transaction with each name.
    names: BTreeMap<String, (String, u64)>,
    /// None if nothing could be searched.
    pub payees: Option<BTreeSet<String>>,
    /// The signer's next sequence at the end of the history. Signed with no later one, a payroll cannot follow a
    /// transaction that the history lacks, such as another run that is still waiting.
    pub sequence: Option<u64>,
    /// Says if less was searched.
    pub notice: Option<Notice>,
}

impl History {
    /// Reads that of `payer`, for a transaction of `signer`. A failed query is an error, but a node that lacks old
    /// blocks or an index only gives a notice.
    pub async fn read(mars: &Mars, payer: &str, signer: &str) -> Result<Self> {
        let chain = mars.chain();
        let (latest, oldest, now) = tokio::try_join!(chain.pinned(), chain.oldest_block(), mars.now())?;
        let kept = oldest..latest.pinned_height().unwrap_or(1) + 1;
        let (sequence, searched) =
            tokio::join!(sequence(&latest, signer), Self::search(mars, payer, kept, now));
        let sequence = Some(sequence?);
        match searched {
            Err(Error::Protocol { reason, .. }) if reason.contains("indexing is disabled") => {
                Ok(Self { sequence, ..Self::unread("the node has no index".into()) })
            }
            searched => Ok(Self { sequence, ..searched? }),
        }
    }

    pub fn unread(cause: String) -> Self {
        Self { notice: Some(Notice::PayrollsUnread { cause }), ..Self::default() }
    }

    async fn search(mars: &Mars, payer: &str, kept: Range<u64>, now: u64) -> Result<Self> {
        let (chain, since) = (mars.chain(), now.saturating_sub(DAYS * 86_400));
        let (oldest, newest) = (kept.start, kept.end - 1);
        let ((), oldest_time, first) = tokio::try_join!(
            chain.wait_for_index(newest),
            chain.time_of(oldest),
            chain.first_block_from(since.try_into().unwrap_or(i64::MAX), kept)
        )?;
        let notice =
            (oldest > 1 && oldest_time > since).then_some(Notice::PayrollsPruned { since: oldest_time });
        let mut history = Self { notice, payees: Some(BTreeSet::new()), ..Self::default() };
        let conditions = PAYERS.map(|key| format!("{key}='{payer}'"));
        let mut scans = Vec::from_iter(conditions.iter().map(|it| Scan::new(chain, it, first..=newest)));
        let ends = history.add_all(mars, payer, &mut scans).await?;
        // A node that lags finds nothing in the newest blocks, and does not say so.
        let tails = conditions.iter().zip(ends).flat_map(|(condition, end)| {
            (0..SECOND_LOOKS).map(move |_| Scan::new(chain, condition, end.max(first)..=newest))
        });
        history.add_all(mars, payer, &mut Vec::from_iter(tails)).await?;
        Ok(history)
    }

    /// Returns the block after the last result of each scan.
    async fn add_all(&mut self, mars: &Mars, payer: &str, scans: &mut [Scan<'_>]) -> Result<Vec<u64>> {
        let mut ends = vec![0; scans.len()];
        while scans.iter().any(|scan| !scan.left.is_empty()) {
            let found = together(scans.iter_mut().map(Scan::next_txs)).await?;
            for (end, txs) in ends.iter_mut().zip(found) {
                *end = txs.iter().map(|tx| tx.height.saturating_add(1)).fold(*end, u64::max);
                for tx in txs.iter().filter(|tx| tx.code == 0) {
                    self.add(mars.network(), payer, tx)?;
                }
            }
        }
        Ok(ends)
    }

    /// Any contract can emit an event that names the payer, so only signatures and messages decide.
    fn add(&mut self, network: &Network, payer: &str, tx: &Included) -> Result<()> {
        let body = TxRaw::decode(tx.tx.as_slice()).and_then(|raw| TxBody::decode(raw.body_bytes.as_slice()));
        let TxBody { messages, memo, .. } =
            body.map_err(|error| Error::internal(format!("transaction {}: {error}", tx.txhash)))?;
        let own = payments_of(payer, messages);
        let has_signed = tx.attributes("tx", "acc_seq").any(|it| it.split('/').next() == Some(payer));
        let name = comparable(&memo);
        if (has_signed || !own.is_empty())
            && self.names.get(&name).is_none_or(|(_, known)| *known <= tx.height)
        {
            self.names.insert(name, (tx.txhash.clone(), tx.height));
        }
        let paid = recipient::in_messages(network, &own).into_iter();
        let paid = paid.filter(|it| matches!(it.role, Role::Payee | Role::CoinHolder)).map(|it| it.address);
        self.payees.get_or_insert_default().extend(paid);
        Ok(())
    }

    /// Declines a name that the account has used, whatever its case and spacing.
    pub fn require_new(&self, name: &str) -> Result<(), Box<Reason>> {
        let Some((txhash, height)) = self.names.get(&comparable(name)).cloned() else { return Ok(()) };
        Err(Reason::PayrollPaid { name: name.trim().into(), txhash, height }.into())
    }
}

fn comparable(name: &str) -> String {
    name.split_whitespace().collect::<Vec<_>>().join(" ").to_lowercase()
}

/// The bank sends and contract calls of `payer`, also within grants.
fn payments_of(payer: &str, messages: Vec<Any>) -> Vec<Any> {
    let own = payments(messages).into_iter().filter(|(sender, _)| sender.eq_ignore_ascii_case(payer));
    own.map(|(_, message)| message).collect()
}

/// The account that pays a list of payments.
pub fn payer_of(messages: Vec<Any>) -> Option<String> {
    payments(messages).pop().map(|(sender, _)| sender)
}

fn payments(messages: Vec<Any>) -> Vec<(String, Any)> {
    let of_message = |message: Any| {
        if let Some(MsgExec { msgs, .. }) = unpack(&message) {
            return payments(msgs);
        }
        let sender = unpack(&message).map(|send: MsgSend| send.from_address);
        let sender = sender.or_else(|| unpack(&message).map(|call: MsgExecuteContract| call.sender));
        Vec::from_iter(sender.map(|sender| (sender, message)))
    };
    messages.into_iter().flat_map(of_message).collect()
}

async fn sequence(chain: &Chain, account: &str) -> Result<u64> {
    match chain.account(account).await {
        Err(Error::NotFound(_)) => Ok(0),
        account => Ok(account?.sequence),
    }
}

/// Waits until the account's transactions before the sequence `next` are in blocks. False if the time runs out.
pub async fn wait_for_turn(chain: &Chain, account: &str, next: u64, deadline: Instant) -> Result<bool> {
    while Instant::now() < deadline {
        if sequence(chain, account).await? >= next {
            return Ok(true);
        }
        chain.sleep(POLL_INTERVAL).await;
    }
    Ok(false)
}
