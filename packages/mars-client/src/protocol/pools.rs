//! The pools that clients use without being asked. Anyone can create a pool of their own token for the price of its
//! gas, so nothing here reads them all.

mod index;
pub(crate) mod invariants;
mod selection;

use std::collections::BTreeSet;

use cw20::{Cw20QueryMsg, TokenInfoResponse};
use futures_util::try_join;
use mars_types::oracle::{self, SourcesResponse};
use mars_types::pause::{PauseEntry, PausesResponse};
use mars_types::swap::{ConfigResponse, PoolKind, PoolResponse, PoolsResponse, QueryMsg, Switch};
use mars_types::{Asset, AssetUnchecked};

pub use self::selection::Selection;
use crate::chain::{Chain, together};
use crate::network::Network;
use crate::protocol::list::PAGE;
use crate::{Error, Mars, Result};

/// Pools that one query of a lookup reads.
const SPAN: u32 = 10;
/// The contract's limit on a page.
pub const MAX_PAGE: u32 = 30;

/// The ids of the known cw20 tokens. Every coin in a pool is known, because the MarsDAO has registered it.
struct Tokens(BTreeSet<String>);

impl Tokens {
    fn new(network: &Network, traded: &[AssetUnchecked]) -> Self {
        let mut tokens = Self(BTreeSet::new());
        tokens.add(network.assets.iter().map(AssetUnchecked::from).chain(traded.iter().cloned()));
        tokens
    }

    fn add(&mut self, assets: impl Iterator<Item = AssetUnchecked>) {
        self.0.extend(assets.filter(|id| matches!(id, AssetUnchecked::Cw20(_))).map(|id| id.to_string()));
    }

    async fn add_priced(&mut self, mars: &Mars) -> Result<()> {
        let Ok(oracle) = mars.network().contract("oracle") else { return Ok(()) };
        let query = oracle::QueryMsg::Sources { start_after: None, limit: PAGE };
        match mars.chain().smart::<SourcesResponse>(&oracle.address, &query).await {
            Ok(priced) => self.add(priced.sources.into_iter().map(|entry| entry.asset.into())),
            // A broken oracle must not keep the guardian from pausing the other pools.
            Err(Error::Rejected(_)) => {}
            Err(error) => return Err(error),
        }
        Ok(())
    }

    fn cover(&self, pool: &PoolResponse) -> bool {
        let is_known =
            |asset: &Asset| matches!(asset, Asset::Native(_)) || self.0.contains(&asset.to_string());
        matches!(pool.kind, PoolKind::Stable { .. }) || pool.assets.iter().all(|held| is_known(&held.asset))
    }
}

/// The stable pools, which only the MarsDAO creates, and the pools between known assets: coins, the tokens of the
/// network file and of the oracle, and those that are `traded`. Sorted by id.
pub async fn known(mars: &Mars, traded: &[AssetUnchecked]) -> Result<Vec<PoolResponse>> {
    let swap = mars.contract("swap")?;
    let (mut pools, mut tokens) =
        (page(mars.chain(), swap, 0, SPAN).await?, Tokens::new(mars.network(), traded));
    let has_more = pools.last().is_some_and(|last| last.pool == SPAN);
    if has_more || !pools.iter().all(|pool| tokens.cover(pool)) {
        tokens.add_priced(mars).await?;
    }
    pools.retain(|pool| tokens.cover(pool));
    if has_more {
        let later = index::pools_of(mars.chain(), swap, &tokens.0).await?.split_off(&(SPAN + 1));
        pools.extend(by_id(mars.chain(), swap, &later).await?);
    }
    Ok(pools)
}

/// The [`known`] pools, the first page of all, and those of an account's latest deposits and receipts. Sorted by id.
pub async fn shown(mars: &Mars, account: Option<&str>) -> Result<Vec<PoolResponse>> {
    let swap = mars.contract("swap")?;
    let mut pools = page(mars.chain(), swap, 0, MAX_PAGE).await?;
    if pools.last().is_none_or(|last| last.pool < MAX_PAGE) {
        return Ok(pools);
    }
    let mut tokens = Tokens::new(mars.network(), &[]);
    tokens.add_priced(mars).await?;
    let mut ids = index::pools_of(mars.chain(), swap, &tokens.0).await?;
    if let Some(account) = account {
        let kind = "wasm-mars_liquidity_added";
        let search = format!("{kind}.sender='{account}' AND {kind}._contract_address='{swap}'");
        let deposits = mars.chain().latest_events(&search, Some(swap), kind).await;
        ids.extend(received(mars.chain(), swap, account, tokens).await?);
        ids.extend(deposits.iter().filter_map(|event| event.attribute("pool")?.parse::<u32>().ok()));
    }
    pools.extend(by_id(mars.chain(), swap, &ids.split_off(&(MAX_PAGE + 1))).await?);
    Ok(pools)
}

/// The pools whose LP tokens are among the last 30 unknown tokens that an account has received.
async fn received(chain: &Chain, swap: &str, account: &str, Tokens(mut seen): Tokens) -> Result<Vec<u32>> {
    let events = chain.latest_events(&format!("wasm.to='{account}'"), None, "wasm").await;
    let tokens: Vec<&str> = events
        .iter()
        .filter(|event| event.attribute("to") == Some(account))
        .filter_map(|event| event.attribute("_contract_address"))
        .filter(|token| seen.insert(AssetUnchecked::cw20(*token).to_string()))
        .take(30)
        .collect();
    let pools = together(tokens.into_iter().map(|token| of_lp_token(chain, swap, token))).await?;
    Ok(pools.into_iter().flatten().map(|pool| pool.pool).collect())
}

/// The pool that a contract is the LP token of. Its symbol names the pool, which must confirm that.
pub(crate) async fn of_lp_token(chain: &Chain, swap: &str, token: &str) -> Result<Option<PoolResponse>> {
    match chain.smart(token, &Cw20QueryMsg::TokenInfo {}).await {
        Ok(TokenInfoResponse { symbol, .. }) => {
            Ok(of_lp_unit(chain, swap, &symbol).await?.filter(|pool| pool.lp_token.as_str() == token))
        }
        Err(error @ Error::Unreachable { .. }) => Err(error),
        Err(_) => Ok(None),
    }
}

/// The pool of a unit like `MLP-7` or `umlp-7`.
pub(crate) async fn of_lp_unit(chain: &Chain, swap: &str, unit: &str) -> Result<Option<PoolResponse>> {
    let id = unit.to_lowercase().trim_start_matches('u').strip_prefix("mlp-").and_then(|id| id.parse().ok());
    let Some(pool) = id else { return Ok(None) };
    chain.smart_if_found(swap, &QueryMsg::Pool { pool }).await
}

/// The number of all pools, which is also the highest id.
pub async fn count(chain: &Chain, swap: &str) -> Result<u32> {
    Ok(chain.smart::<ConfigResponse>(swap, &QueryMsg::Config {}).await?.pools)
}

pub async fn page(chain: &Chain, swap: &str, after: u32, limit: u32) -> Result<Vec<PoolResponse>> {
    let query = QueryMsg::Pools { start_after: Some(after), limit: Some(limit) };
    Ok(chain.smart::<PoolsResponse>(swap, &query).await?.pools)
}

async fn by_id(chain: &Chain, swap: &str, ids: &BTreeSet<u32>) -> Result<Vec<PoolResponse>> {
    let pages = spans(ids).into_iter().map(|(after, limit)| page(chain, swap, after, limit));
    let mut pools = together(pages).await?.concat();
    pools.retain(|pool| ids.contains(&pool.pool));
    Ok(pools)
}

/// The [`known`] pools, with their pause switches.
pub(crate) async fn known_with_pauses(
    mars: &Mars,
    traded: &[AssetUnchecked],
) -> Result<(Vec<PoolResponse>, Vec<PauseEntry<Switch>>)> {
    let (mars, swap) = (&mars.remembering(), mars.contract("swap")?);
    let both = async {
        let pools = known(mars, traded).await?;
        let pauses = pauses(mars.chain(), swap, &pools).await?;
        Ok((pools, pauses))
    };
    mars.chain().reading_ahead(switches(mars.chain(), swap, &[1].into()), both).await
}

/// The pause switches of these pools.
pub async fn pauses(chain: &Chain, swap: &str, pools: &[PoolResponse]) -> Result<Vec<PauseEntry<Switch>>> {
    switches(chain, swap, &pools.iter().map(|pool| pool.pool).collect()).await
}

/// The switches of the [`known`] pools, and every other one that is paused.
pub(crate) async fn watched_switches(mars: &Mars) -> Result<Vec<PauseEntry<Switch>>> {
    let swap = mars.contract("swap")?;
    let (known, ever_paused) = try_join!(known(mars, &[]), index::ever_paused(mars.chain(), swap))?;
    let known: BTreeSet<u32> = known.iter().map(|pool| pool.pool).collect();
    let mut all = switches(mars.chain(), swap, &(&known | &ever_paused)).await?;
    all.retain(|entry| entry.paused || known.contains(&pool_of(entry.switch)));
    Ok(all)
}

async fn switches(chain: &Chain, swap: &str, ids: &BTreeSet<u32>) -> Result<Vec<PauseEntry<Switch>>> {
    let pages = spans(ids).into_iter().map(|(after, _)| async move {
        let query = QueryMsg::Pauses { start_after: Some(after), limit: Some(SPAN) };
        chain.smart::<PausesResponse<Switch>>(swap, &query).await.map(|page| page.pauses)
    });
    let mut all = together(pages).await?.concat();
    all.retain(|entry| ids.contains(&pool_of(entry.switch)));
    Ok(all)
}

pub fn pool_of((Switch::Swap(pool) | Switch::Provide(pool)): Switch) -> u32 {
    pool
}

/// The `start_after` and `limit` of the pages that cover these ids.
fn spans(ids: &BTreeSet<u32>) -> Vec<(u32, u32)> {
    let mut spans: Vec<(u32, u32)> = vec![];
    for id in ids {
        match spans.last_mut() {
            Some((after, limit)) if id - *after <= SPAN => *limit = id - *after,
            _ => spans.push((id.saturating_sub(1), 1)),
        }
    }
    spans
}
