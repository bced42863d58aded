//! Queries everything that an account has or owes. A part that cannot be read does not hide the others.

use std::cell::RefCell;
use std::collections::BTreeMap;

use cosmwasm_std::Uint128;
use futures_util::join;
use mars_client::chain::together;
use mars_client::network::names::{
    AIRDROP, BRIDGE, DAO, FIXED_INCOME, GATEWAY, INCENTIVES, MEMBERSHIP, STAKING, SWAP, TREASURY, VESTING,
};
use mars_client::protocol::delegations::{ChainStake, proposal_deposits};
use mars_client::protocol::list::PAGE;
use mars_client::protocol::loans::Positions;
use mars_client::protocol::pools;
use mars_client::tx::message;
use mars_format::figures::{count, length};
use mars_types::governance::{Status, VoteResponse};
use mars_types::swap::PoolResponse;
use mars_types::treasury::{self, ClaimEntry, ClaimsResponse};
use mars_types::{AssetAmount, AssetUnchecked};

use super::claims::{self, is_deployed};
use super::show::{Account, Liquidity, Token, Vote};
use crate::context::Context;
use crate::failure::{Failure, Outcome};

/// Each pool takes a query. With more than this, only the likely ones are checked.
const FEW_POOLS: u32 = 100;

pub async fn run(context: &Context, account: &str, all_pools: bool) -> Outcome {
    let address = context.address(account)?;
    // At different blocks, money that moves meanwhile would count twice, or not at all.
    let found = async { Box::pin(read(&context.pinned().await?, &address, all_pools)).await };
    let found = context.chain().reading_ahead(context.load_assets(), found).await?;
    let shown = found.output(context)?;
    match found.unreadable.len() {
        0 => Ok(shown),
        found => Err(Failure::Problems { found, shown: Box::new(shown) }),
    }
}

async fn read(context: &Context, account: &str, all_pools: bool) -> Result<Account, Failure> {
    let (now, address) = (async || context.chain().block_time().await, || account.to_string());
    let parts = Parts { context, unreadable: RefCell::default() };
    let holdings = async {
        let (pools, unchecked_pools) =
            parts.of(SWAP, "liquidity", pools_to_check(context, account, all_pools)).await.unzip();
        let checked = pools.as_deref().unwrap_or_default();
        let (tokens, liquidity) = join!(
            parts.read("tokens", tokens(context, account, checked)),
            parts.read("liquidity", liquidity(context, account, checked)),
        );
        (tokens, pools.and(liquidity), unchecked_pools)
    };
    let owned = async {
        join!(
            context.coins_of(context.chain(), account),
            holdings,
            parts.of(INCENTIVES, "staked liquidity", async {
                Ok(context.incentives().staker(address()).await?.stakes)
            }),
            parts.of(STAKING, "stake", async { Ok(Some(context.staking().staker(address()).await?)) }),
            parts.of(VESTING, "vesting", async { Ok(Some(context.vesting().account(address()).await?)) }),
            parts.of(TREASURY, "queued redemptions", queued(context, account)),
            parts.of(DAO, "votes", votes(context, account)),
            parts.of(FIXED_INCOME, "loans and notes", async {
                Ok(Positions::query(context, account, now().await?).await?)
            }),
        )
    };
    let waiting = async {
        join!(
            parts.read("genesis and sale", claims::raises(context, account)),
            parts.of(INCENTIVES, "trading rewards", async {
                claims::trading_rewards(context, account, now().await?).await
            }),
            parts.of(MEMBERSHIP, "memberships", claims::memberships(context, account)),
            parts.of(GATEWAY, "outbox", claims::outbox(context, account)),
            parts.of(BRIDGE, "bridge refunds", claims::bridge_refunds(context, account)),
            parts.of(AIRDROP, "airdrops", async { claims::open_airdrops(context, now().await?).await }),
            parts.read("chain stake", async { Ok(ChainStake::query(context.chain(), account).await?) }),
            parts.read("proposal deposits", async { Ok(proposal_deposits(context.chain(), account).await?) }),
        )
    };
    let (now, owned, waiting) = join!(now(), Box::pin(owned), Box::pin(waiting));
    let (coins, (tokens, liquidity, unchecked_pools), mining, staking, vesting, claims, votes, positions) =
        owned;
    let (raises, trading_rewards, memberships, outbox, bridge_refunds, airdrops, chain_stake, deposits) =
        waiting;
    let (now, mut coins) = (now?, coins?);
    // The coins of USDM and XMS count with their tokens.
    coins.retain(|coin| context.token_behind(&coin.denom).is_none());
    let (loans, lending) = positions.map(|Positions { loans, lending }| (loans, lending)).unzip();
    Ok(Account {
        address: address(),
        time: now,
        coins: message::coins(&coins),
        tokens,
        liquidity,
        unchecked_pools,
        mining,
        staking: staking.flatten(),
        vesting: vesting.flatten(),
        claims,
        votes,
        loans,
        lending,
        raises,
        trading_rewards,
        memberships,
        outbox,
        bridge_refunds,
        unchecked_airdrops: airdrops,
        chain_stake,
        proposal_deposits: deposits,
        unreadable: parts.unreadable.into_inner(),
    })
}

/// Collects the reasons why parts could not be read.
struct Parts<'a> {
    context: &'a Context,
    unreadable: RefCell<BTreeMap<&'static str, String>>,
}

impl Parts<'_> {
    async fn read<T>(&self, name: &'static str, part: impl Future<Output = Result<T, Failure>>) -> Option<T> {
        let note = |failure: Failure| {
            self.unreadable.borrow_mut().insert(name, failure.text_in(self.context, &self.context.subject))
        };
        part.await.map_err(note).ok()
    }

    /// The part is empty if the network lacks this contract.
    async fn of<T: Default>(
        &self,
        contract: &str,
        name: &'static str,
        part: impl Future<Output = Result<T, Failure>>,
    ) -> Option<T> {
        if is_deployed(self.context, contract) { self.read(name, part).await } else { Some(T::default()) }
    }
}

async fn queued(context: &Context, account: &str) -> Result<Vec<ClaimEntry>, Failure> {
    let after = |last: Option<&ClaimEntry>| treasury::QueryMsg::Claims {
        owner: Some(account.into()),
        start_after: last.map(|claim| claim.id),
        limit: PAGE,
    };
    let contract = context.contract(TREASURY)?;
    Ok(context.chain().list(contract, after, |page: ClaimsResponse| page.claims).await?)
}

/// Also returns the number of the others.
async fn pools_to_check(
    context: &Context,
    account: &str,
    all_pools: bool,
) -> Result<(Vec<PoolResponse>, u64), Failure> {
    let swap = context.contract(SWAP)?;
    let all = pools::count(context.chain(), swap).await?;
    if all_pools || all <= FEW_POOLS {
        return Ok((context.swap().all_pools().await?, 0));
    }
    let shown = pools::shown(context, Some(account)).await?;
    let others = u64::from(all).saturating_sub(length(shown.len()));
    if others > 0 {
        context.warn(format!(
            "not checked: {} of unknown tokens; --all-pools checks them too",
            count(others, "pool")
        ));
    }
    Ok((shown, others))
}

/// The account's LP tokens of these pools, with their share of the reserves.
async fn liquidity(
    context: &Context,
    account: &str,
    pools: &[PoolResponse],
) -> Result<Vec<Liquidity>, Failure> {
    let tokens = Vec::from_iter(pools.iter().map(|pool| AssetUnchecked::cw20(pool.lp_token.as_str())));
    let balances =
        together(tokens.iter().map(|token| context.coins().balance(context.chain(), account, token))).await?;
    let mut found = vec![];
    for (pool, lp) in pools.iter().zip(balances).filter(|(_, lp)| !lp.is_zero()) {
        let share =
            |reserve: &Uint128| reserve.checked_multiply_ratio(lp, pool.lp_supply).unwrap_or_default();
        let assets = pool.assets.iter().zip(&pool.reserves);
        let assets =
            assets.map(|(entry, reserve)| AssetAmount { asset: entry.asset.clone(), amount: share(reserve) });
        found.push(Liquidity { pool: pool.pool, lp, assets: assets.collect() });
    }
    Ok(found)
}

/// The cw20 tokens of the account, except the LP tokens of these pools.
async fn tokens(context: &Context, account: &str, pools: &[PoolResponse]) -> Result<Vec<Token>, Failure> {
    let tokens = context.load_assets().await.iter().filter_map(|asset| Some((asset, asset.cw20_address()?)));
    let others = tokens.filter(|(_, contract)| pools.iter().all(|pool| pool.lp_token.as_str() != *contract));
    let tokens = others.map(|(asset, contract)| async move {
        let balance = context.coins().balance(context.chain(), account, &asset.into()).await?;
        Ok::<_, Failure>(Token { contract: contract.into(), symbol: asset.symbol.clone(), balance })
    });
    Ok(together(tokens).await?.into_iter().filter(|token| !token.balance.is_zero()).collect())
}

/// The account's votes on active proposals, including those on which it can still vote.
async fn votes(context: &Context, account: &str) -> Result<Vec<Vote>, Failure> {
    let proposals = context.governance().newest(1..u64::MAX, usize::MAX).await?;
    let active = proposals.into_iter().filter(|entry| entry.status == Status::Active);
    together(active.map(|entry| async move {
        let VoteResponse { vote, .. } = context.governance().vote(entry.proposal, account.into()).await?;
        let choice = vote.map(|vote| vote.choice);
        Ok(Vote { proposal: entry.proposal, title: entry.title, ends: entry.ends, choice })
    }))
    .await
}
