//! Queries an account's balances, swap liquidity, stake, claims and votes.

use cosmwasm_std::Uint128;
use mars_client::chain::Chain;
use mars_client::contracts::list::PAGE;
use mars_client::contracts::pools;
use mars_client::network::names::{DAO, INCENTIVES, STAKING, SWAP, TREASURY, VESTING};
use mars_client::tx::message;
use mars_format::figures::{count, length};
use mars_types::governance::{self, Status, VoteResponse};
use mars_types::staking::{self, StakerResponse};
use mars_types::swap::PoolResponse;
use mars_types::treasury::{self, ClaimEntry, ClaimsResponse};
use mars_types::{AssetAmount, AssetUnchecked, incentives, vesting};

use super::show::{Account, Liquidity, Token, Vote};
use crate::context::{Context, ask};
use crate::failure::{Failure, Outcome};

/// Each pool takes a request. With more than this, only the likely ones are checked.
const FEW_POOLS: u32 = 100;

pub async fn run(context: &Context, chain: &Chain, account: &str, all_pools: bool) -> Outcome {
    let address = context.address(account)?;
    // The protocol may not be deployed yet.
    let deployed = |contract| context.network().is_ok_and(|network| network.contract(contract).is_ok());
    let (pools, unchecked_pools) =
        if deployed(SWAP) { pools_to_check(context, chain, &address, all_pools).await? } else { (vec![], 0) };
    let mut coins = context.coins_of(chain, &address).await?;
    // The coins of USDM and XMS count with their tokens.
    coins.retain(|coin| context.token_behind(&coin.denom).is_none());
    let mut found = Account {
        coins: message::coins(&coins),
        tokens: tokens(context, chain, &address, &pools).await?,
        unchecked_pools,
        ..Account::new(address.clone())
    };
    for pool in &pools {
        let lp =
            context.coins()?.balance(chain, &address, &AssetUnchecked::cw20(pool.lp_token.as_str())).await?;
        if !lp.is_zero() {
            found.liquidity.push(liquidity(pool, lp));
        }
    }
    if deployed(STAKING) {
        let query = staking::QueryMsg::Staker { address: address.clone() };
        found.staking = Some(ask::<StakerResponse>(context, chain, STAKING, &query).await?);
    }
    if deployed(INCENTIVES) {
        let query = incentives::QueryMsg::Staker { address: address.clone() };
        found.mining = ask::<incentives::StakerResponse>(context, chain, INCENTIVES, &query).await?.stakes;
    }
    if deployed(VESTING) {
        let query = vesting::QueryMsg::Account { address: address.clone() };
        found.vesting = Some(ask(context, chain, VESTING, &query).await?);
    }
    if deployed(TREASURY) {
        let after = |last: Option<&ClaimEntry>| treasury::QueryMsg::Claims {
            owner: Some(address.clone()),
            start_after: last.map(|claim| claim.id),
            limit: PAGE,
        };
        let contract = &context.network()?.contract(TREASURY)?.address;
        found.claims = chain.list(contract, after, |page: ClaimsResponse| page.claims).await?;
    }
    if deployed(DAO) {
        found.votes = votes(context, chain, &address).await?;
    }
    found.output(context)
}

/// Also returns the number of the others.
async fn pools_to_check(
    context: &Context,
    chain: &Chain,
    account: &str,
    all_pools: bool,
) -> Result<(Vec<PoolResponse>, u64), Failure> {
    let network = context.network()?;
    let swap = &network.contract(SWAP)?.address;
    let all = pools::count(chain, swap).await?;
    if all_pools || all <= FEW_POOLS {
        return Ok((mars_client::contracts::list::pools(chain, swap).await?, 0));
    }
    let shown = pools::shown(chain, network, Some(account)).await?;
    let others = u64::from(all).saturating_sub(length(shown.len()));
    if others > 0 {
        context.warn(format!(
            "not checked: {} of unknown tokens; --all-pools checks them too",
            count(others, "pool")
        ));
    }
    Ok((shown, others))
}

/// The LP tokens with their share of the reserves.
fn liquidity(pool: &PoolResponse, lp: Uint128) -> Liquidity {
    let share = |reserve: &Uint128| reserve.checked_multiply_ratio(lp, pool.lp_supply).unwrap_or_default();
    let assets = pool.assets.iter().zip(&pool.reserves);
    let assets =
        assets.map(|(entry, reserve)| AssetAmount { asset: entry.asset.clone(), amount: share(reserve) });
    Liquidity { pool: pool.pool, lp, assets: assets.collect() }
}

/// The cw20 tokens of the account, except the LP tokens of these pools.
async fn tokens(
    context: &Context,
    chain: &Chain,
    account: &str,
    pools: &[PoolResponse],
) -> Result<Vec<Token>, Failure> {
    let mut tokens = Vec::new();
    for asset in context.assets() {
        if let Some(contract) = asset.cw20_address()
            && pools.iter().all(|pool| pool.lp_token.as_str() != contract)
        {
            let balance = context.coins()?.balance(chain, account, &asset.into()).await?;
            if !balance.is_zero() {
                tokens.push(Token { contract: contract.into(), symbol: asset.symbol.clone(), balance });
            }
        }
    }
    Ok(tokens)
}

/// The account's votes on active proposals, including those on which it can still vote.
async fn votes(context: &Context, chain: &Chain, account: &str) -> Result<Vec<Vote>, Failure> {
    let dao = &context.network()?.contract(DAO)?.address;
    let proposals = mars_client::contracts::list::proposals(chain, dao, 1..u64::MAX, usize::MAX).await?;
    let mut votes = Vec::new();
    for entry in proposals.into_iter().filter(|entry| entry.status == Status::Active) {
        let query = governance::QueryMsg::Vote { proposal: entry.proposal, voter: account.into() };
        let VoteResponse { vote, .. } = ask(context, chain, DAO, &query).await?;
        let choice = vote.map(|vote| vote.choice);
        votes.push(Vote { proposal: entry.proposal, title: entry.title, ends: entry.ends, choice });
    }
    Ok(votes)
}
