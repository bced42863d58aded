//! Collects the changes of an account's balances from a node's index.

use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::ops::{Range, RangeInclusive};

use cosmrs::proto::cosmos::tx::v1beta1::{TxBody, TxRaw};
use cosmwasm_std::Int512;
use futures_util::{StreamExt, TryStreamExt, stream};
use mars_types::AssetUnchecked;
use prost::Message;

use super::super::Payment;
use super::assets::{Assets, Balances, add};
use super::labels::{self, Labels};
use super::{Incomplete, Progress};
use crate::chain::history::BLOCKS_AT_ONCE;
use crate::chain::search::Scan;
use crate::chain::{Chain, Event, Included, together};
use crate::coins::Coins;
use crate::network::Network;
use crate::{Error, Result};

/// The attributes that name the owner of a changed balance. Blocks have them too: the chain's governance can call a token.
const OWNERS: [&str; 7] = [
    "coin_spent.spender",
    "coin_received.receiver",
    "wasm.from",
    "wasm.to",
    "wasm-mars_to_coins.owner",
    "wasm-mars_coins_opened.sender",
    "wasm-mars_lost_burned._contract_address",
];

/// Where in a block something happened.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Step {
    Begin,
    Tx(usize),
    End,
}

#[derive(Debug, Clone)]
pub struct Change {
    /// The height, which is 0 for the genesis, and the step.
    pub place: (u64, Step),
    pub txhash: Option<String>,
    pub kind: String,
    pub counterparty: Option<String>,
    pub memo: String,
    pub asset: AssetUnchecked,
    pub amount: Int512,
}

impl Change {
    /// The block that dates it. The first has the time of the genesis.
    pub fn block(&self) -> u64 {
        self.place.0.max(1)
    }
}

pub struct History<'a> {
    network: &'a Network,
    assets: &'a Assets<'a>,
    labels: Labels<'a>,
    account: &'a str,
    period: Range<u64>,
    initial_balances: BTreeMap<String, Payment>,
    /// The first balances, with the changes before the period.
    pub opening: Balances,
    /// The first balances, with all changes.
    pub totals: Balances,
    /// Those within the period. Each transaction's are in order.
    pub changes: Vec<Change>,
    pub unlisted_tokens: BTreeSet<String>,
}

impl<'a> History<'a> {
    /// `first` are the balances before the first block that will be read.
    pub fn new(
        network: &'a Network,
        assets: &'a Assets<'a>,
        account: &'a str,
        period: Range<u64>,
        first: Balances,
    ) -> Self {
        Self {
            network,
            assets,
            labels: Labels::new(network, assets),
            account,
            period,
            initial_balances: BTreeMap::new(),
            opening: first.clone(),
            totals: first,
            changes: Vec::new(),
            unlisted_tokens: BTreeSet::new(),
        }
    }

    /// Reads these blocks, and reports up to 90% of progress.
    pub async fn read(
        &mut self,
        chain: &Chain,
        heights: RangeInclusive<u64>,
        progress: &dyn Fn(Progress),
    ) -> Result<()> {
        let (indexed, initial_balances) = tokio::join!(
            chain.wait_for_index(*heights.end()),
            self.assets.initial_balances(chain, self.account)
        );
        indexed.map_err(|error| match error {
            Error::Protocol { reason, .. } | Error::NotFound(reason) => Incomplete::NoIndex { reason }.into(),
            other => other,
        })?;
        self.initial_balances = initial_balances?;
        let owners = OWNERS.iter().map(|key| format!("{key}='{}'", self.account));
        let created =
            self.initial_balances.keys().map(|token| format!("instantiate._contract_address='{token}'"));
        let conditions: Vec<String> = owners.chain(created).collect();
        let scans = || conditions.iter().map(|it| Scan::new(chain, it, heights.clone())).collect::<Vec<_>>();

        let (mut tx_scans, mut block_scans) = (scans(), scans());
        let (mut seen_txs, mut seen_blocks) = (HashSet::new(), HashSet::new());
        loop {
            let unread = tx_scans.iter().chain(&block_scans).filter_map(|scan| scan.left.clone().next());
            let Some(next) = unread.min() else { return Ok(()) };
            progress(Progress { percent: share(&heights, next, 90), rows: self.changes.len() });
            let (txs, blocks) = tokio::try_join!(
                together(tx_scans.iter_mut().map(Scan::next_txs)),
                together(block_scans.iter_mut().map(Scan::next_blocks))
            )?;
            for tx in txs.into_iter().flatten().filter(|tx| seen_txs.insert((tx.height, tx.index))) {
                self.add_tx(&tx);
            }
            let events_of = async |height| Ok::<_, Error>((height, chain.block_events(height).await?));
            let new = blocks.into_iter().flatten().filter(|height| seen_blocks.insert(*height));
            let mut blocks = stream::iter(new).map(events_of).buffered(BLOCKS_AT_ONCE);
            while let Some((height, events)) = blocks.try_next().await? {
                self.add_block(height, &events);
            }
        }
    }

    pub fn add_genesis(&mut self, payments: &[Payment]) {
        for payment in payments {
            let change = self.change(payment, (0, Step::Begin));
            self.record(change.map(|change| Change { kind: labels::GENESIS.into(), ..change }));
        }
    }

    pub fn add_block(&mut self, height: u64, events: &[Event]) {
        let step = |event: &Event| match event.attribute("mode") {
            Some("EndBlock") => Step::End,
            _ => Step::Begin,
        };
        for events in events.chunk_by(|left, right| step(left) == step(right)) {
            let place = (height, events.first().map_or(Step::Begin, step));
            for payment in self.payments(events) {
                let kind = self.labels.of_block(&payment).into();
                let change = self.change(&payment, place);
                self.record(change.map(|change| Change { kind, ..change }));
            }
        }
    }

    pub fn add_tx(&mut self, tx: &Included) {
        let body = TxRaw::decode(tx.tx.as_slice()).and_then(|raw| TxBody::decode(raw.body_bytes.as_slice()));
        let TxBody { messages, memo, .. } = body.unwrap_or_default();
        for events in tx.events.chunk_by(|left, right| left.message_path() == right.message_path()) {
            let path = events.first().map(Event::message_path).unwrap_or_default();
            // A message can have many payments, so it is decoded once.
            let (mut action, mut packet) = (None, None);
            for payment in self.payments(events) {
                let Some(mut change) = self.change(&payment, (tx.height, Step::Tx(tx.index))) else {
                    continue;
                };
                let action = action.get_or_insert_with(|| self.labels.action(&messages, &path));
                change.kind = self.labels.of_tx(action, &payment).into();
                change.txhash = Some(tx.txhash.clone());
                change.memo.clone_from(&memo);
                if let Some(packet) = packet.get_or_insert_with(|| labels::Packet::in_events(action, events))
                {
                    packet.describe(self.account, &mut change);
                }
                self.record(Some(change));
            }
        }
    }

    fn payments(&self, events: &[Event]) -> Vec<Payment> {
        let created = events.iter().filter(|event| event.kind == "instantiate");
        let initial =
            created.filter_map(|event| self.initial_balances.get(event.attribute("_contract_address")?));
        initial.cloned().chain(Payment::all(events, Coins::of(self.network))).collect()
    }

    /// What a payment does to the account, without the labels.
    fn change(&mut self, payment: &Payment, place: (u64, Step)) -> Option<Change> {
        let amount = Int512::from(payment.amount);
        let (amount, counterparty) = match (payment.from.as_deref(), payment.to.as_deref()) {
            (from, Some(to)) if to == self.account && !self.is_burned_in_transit(payment) => (amount, from),
            (Some(from), to) if from == self.account => (-amount, to),
            _ => return None,
        };
        if let AssetUnchecked::Cw20(token) = &payment.asset
            && self.assets.is_unlisted_token(&payment.asset)
            && self.period.contains(&place.0)
        {
            self.unlisted_tokens.insert(token.clone());
        }
        Some(Change {
            place,
            txhash: None,
            kind: String::new(),
            counterparty: counterparty.map(String::from),
            memo: String::new(),
            asset: self.assets.covered(&payment.asset)?,
            amount,
        })
    }

    /// LP tokens that are sent to the swap never reach its balance.
    fn is_burned_in_transit(&self, payment: &Payment) -> bool {
        payment.is_call
            && self.assets.is_lp_token(&payment.asset)
            && self.network.contract("swap").is_ok_and(|swap| swap.address == self.account)
    }

    fn record(&mut self, change: Option<Change>) {
        let Some(change) = change else { return };
        add(&mut self.totals, &change.asset, change.amount);
        if change.block() < self.period.start {
            add(&mut self.opening, &change.asset, change.amount);
        } else if change.block() < self.period.end {
            self.changes.push(change);
        }
    }
}

/// How much of `whole` the blocks before `next` make.
fn share(all: &RangeInclusive<u64>, next: u64, whole: u64) -> u64 {
    let count = (all.end() + 1).saturating_sub(*all.start());
    next.saturating_sub(*all.start()).saturating_mul(whole).checked_div(count).unwrap_or(whole)
}
