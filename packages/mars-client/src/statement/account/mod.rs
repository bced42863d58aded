//! Every change of an account's balances in a period.
//!
//! The rows come from the events in a node's index, which can be incomplete without saying so. A statement is
//! therefore returned only if the rows lead from one known balance to another:
//!
//! | | From a node that has that state | Otherwise |
//! |---|---|---|
//! | The first balance | the one before the period | the genesis, so all earlier blocks are read too |
//! | The second balance | the one at the period's end | the latest, so all later blocks are read too |

mod assets;
mod csv;
mod error;
mod genesis;
mod history;
mod labels;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use cosmwasm_std::Int512;
use mars_types::AssetUnchecked;
use serde::Serialize;

use self::assets::{Assets, Balances};
pub use self::error::Incomplete;
use self::history::{Change, History};
use super::{Period, Status, Zone, timestamp};
use crate::chain::Chain;
use crate::network::amount::with_point;
use crate::{Mars, Result};

#[derive(Debug, Clone)]
pub struct Request {
    pub account: String,
    /// None is the chain's whole life.
    pub period: Option<Period>,
    pub time_zone: Zone,
    /// None of them means all coins, and all tokens that the network file or the protocol lists.
    pub assets: Vec<AssetUnchecked>,
    /// The content of the genesis file, for a node that does not serve it.
    pub genesis: Option<Vec<u8>>,
}

/// How far the reading has got.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Progress {
    pub percent: u64,
    pub rows: usize,
}

#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct Statement {
    pub chain_id: String,
    pub account: String,
    /// The first day, like `2026-01-01`.
    pub from: String,
    /// The last day.
    pub to: String,
    pub time_zone: String,
    pub status: Status,
    /// The block after which the closing balances hold; 0 before the first.
    pub height: u64,
    pub balances: Vec<Balance>,
    /// Oldest first.
    pub rows: Vec<Row>,
    /// Unknown contracts that have reported a transfer of their own token. They are left out, because anyone can.
    pub unlisted_tokens: BTreeSet<String>,
}

/// One asset, with amounts in base units.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct Balance {
    /// The symbol, or the id of an unlisted coin.
    pub asset: String,
    pub id: String,
    pub decimals: u32,
    pub opening: Int512,
    pub received: Int512,
    pub sent: Int512,
    pub closing: Int512,
}

/// A change of one balance, with amounts in base units.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct Row {
    /// In the statement's zone.
    pub time: String,
    pub time_utc: String,
    /// 0 for the genesis.
    pub height: u64,
    /// None outside a transaction.
    pub txhash: Option<String>,
    /// Like `transfer`, `fee` or `treasury.mint`.
    pub kind: String,
    /// None if the asset was minted or burned. After an IBC transfer, it is what the other chain claims.
    pub counterparty: Option<String>,
    /// Its name, if it is a contract of the protocol or a module of the chain.
    pub counterparty_name: Option<String>,
    pub memo: String,
    pub asset: String,
    #[serde(skip)]
    pub decimals: u32,
    /// Negative if the account paid.
    pub amount: Int512,
    pub balance: Int512,
}

/// A signed amount in whole units, without separators: `-1234.5`.
pub fn signed_text(amount: Int512, decimals: u32) -> String {
    let sign = if amount.is_negative() { "-" } else { "" };
    format!("{sign}{}", with_point(&amount.unsigned_abs().to_string(), decimals))
}

impl Statement {
    /// Reads a statement, as of the block that `chain` is pinned to, or else the latest.
    ///
    /// # Errors
    /// `NotFound` with the text of an [`Incomplete`], if the node cannot give the whole statement.
    pub async fn read(mars: &Mars, request: &Request, progress: &dyn Fn(Progress)) -> Result<Self> {
        let (account, zone) = (request.account.as_str(), &request.time_zone);
        let (latest, oldest) = tokio::try_join!(mars.pinned(), mars.chain().oldest_block())?;
        let newest = latest.chain().pinned_height().unwrap_or(1);
        let (blocks, assets) = tokio::try_join!(
            blocks_of(mars.chain(), request, oldest..newest + 1),
            Assets::query(&latest, &request.assets)
        )?;
        let last = blocks.end - 1;

        // A node prunes its old states while the history is being read, so these come first.
        let opening = async {
            match blocks.start > oldest {
                true => assets.balances_at(mars.chain(), account, blocks.start - 1).await,
                false => Ok(None),
            }
        };
        let (opening, closing) = tokio::try_join!(opening, assets.balances_at(mars.chain(), account, last))?;
        if opening.is_none() && oldest > 1 {
            return Err(Incomplete::Pruned { oldest }.into());
        }
        let (end, expected) = match closing {
            Some(closing) => (last, closing),
            None => {
                let balances = assets.balances_at(mars.chain(), account, newest).await?;
                (newest, balances.ok_or(Incomplete::NoState { height: newest })?)
            }
        };

        let start = if opening.is_some() { blocks.start } else { 1 };
        let from_genesis = opening.is_none();
        let mut history =
            History::new(mars.network(), &assets, account, blocks.clone(), opening.unwrap_or_default());
        history.read(mars.chain(), start..=end, progress).await?;
        // Most accounts have nothing in the genesis, and a public node does not serve it.
        if from_genesis && history.totals != expected {
            let differs = difference(&assets, &history.totals, &expected, end);
            let file = match &request.genesis {
                Some(file) => file,
                None => &mars.chain().genesis().await.map_err(|error| Incomplete::NoGenesis {
                    differs: differs.map(|it| it.to_string()).unwrap_or_default(),
                    reason: error.to_string(),
                })?,
            };
            history.add_genesis(&genesis::payments(file, mars.network())?);
        }
        if let Some(differs) = difference(&assets, &history.totals, &expected, end) {
            return Err(differs.into());
        }

        let History { opening, mut changes, unlisted_tokens, .. } = history;
        changes.sort_by_key(|change| change.place);
        let mut heights: BTreeSet<u64> = changes.iter().map(Change::block).collect();
        if request.period.is_none() {
            heights.extend([1, newest]);
        }
        let report = |known: usize| {
            let share = u64::try_from(known * 10 / heights.len().max(1)).unwrap_or(0);
            progress(Progress { percent: 90 + share, rows: changes.len() });
        };
        let times = mars.chain().block_times(&heights, report).await?;
        let time_of = |height: u64| timestamp(times.get(&height).copied().unwrap_or_default());
        let day_of = |height: u64| time_of(height).map(|time| zone.rules.to_datetime(time).date());
        let Period { from, to } = match request.period {
            Some(period) => period,
            None => Period { from: day_of(1)?, to: day_of(newest)? },
        };

        let mut balances: BTreeMap<AssetUnchecked, Balance> =
            opening.iter().map(|(id, amount)| (id.clone(), Balance::new(&assets, id, *amount))).collect();
        let names = labels::names(mars.network());
        let mut rows = Vec::with_capacity(changes.len());
        for change in changes {
            let time = time_of(change.block())?;
            let local = zone.rules.to_datetime(time);
            let Change { place, txhash, kind, counterparty, memo, asset, amount } = change;
            let balance =
                balances.entry(asset).or_insert_with_key(|id| Balance::new(&assets, id, Int512::zero()));
            balance.add(amount);
            rows.push(Row {
                time: format!("{} {}", local.date(), local.time()),
                time_utc: time.to_string(),
                height: place.0,
                txhash,
                kind,
                counterparty_name: counterparty.as_ref().and_then(|address| names.get(address).cloned()),
                counterparty,
                memo,
                asset: balance.asset.clone(),
                decimals: balance.decimals,
                amount,
                balance: balance.closing,
            });
        }
        let mut balances: Vec<Balance> = balances.into_values().collect();
        balances.sort_by(|left, right| left.asset.cmp(&right.asset));
        Ok(Self {
            chain_id: mars.network().chain_id.clone(),
            account: account.into(),
            from: from.to_string(),
            to: to.to_string(),
            time_zone: zone.name.clone(),
            status: if last < newest { Status::Closed } else { Status::Open },
            height: last,
            balances,
            rows,
            unlisted_tokens,
        })
    }
}

impl Balance {
    fn new(assets: &Assets<'_>, id: &AssetUnchecked, opening: Int512) -> Self {
        let (asset, zero) = (assets.describe(id), Int512::zero());
        let decimals = asset.decimals();
        Self {
            asset: asset.symbol,
            id: id.to_string(),
            decimals,
            opening,
            received: zero,
            sent: zero,
            closing: opening,
        }
    }

    /// No number of 256-bit amounts that fits in memory can overflow these sums.
    fn add(&mut self, amount: Int512) {
        self.closing += amount;
        if amount.is_negative() { self.sent -= amount } else { self.received += amount }
    }
}

/// Those of the `kept` blocks that lie in the period.
async fn blocks_of(chain: &Chain, request: &Request, kept: Range<u64>) -> Result<Range<u64>> {
    let Some(period) = request.period else { return Ok(kept) };
    let seconds = period.seconds(&request.time_zone);
    let (start, end) = tokio::try_join!(
        chain.first_block_from(seconds.start, kept.clone()),
        chain.first_block_from(seconds.end, kept)
    )?;
    Ok(start..end.max(start))
}

/// The first asset whose rows do not lead to its balance after block `height`.
fn difference(assets: &Assets<'_>, summed: &Balances, held: &Balances, height: u64) -> Option<Incomplete> {
    let id = summed.keys().chain(held.keys()).find(|id| summed.get(id) != held.get(id))?;
    let asset = assets.describe(id);
    let text =
        |balances: &Balances| signed_text(balances.get(id).copied().unwrap_or_default(), asset.decimals());
    Some(Incomplete::Differs { summed: text(summed), held: text(held), asset: asset.symbol.clone(), height })
}
