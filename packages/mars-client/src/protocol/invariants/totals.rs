//! A token's `invariants` reads every holder, and the treasury's every claim, so anyone can make both run out
//! of gas. These are their checks of money that need no such list, under the same names.

use cosmwasm_std::Uint128;
use cw20::{AllAccountsResponse, BalanceResponse, Cw20QueryMsg};
use mars_types::token::CoinsResponse;
use mars_types::treasury::{
    AssetsResponse, ConfigResponse, PositionsResponse, QueryMsg, Queue, SolvencyResponse,
};
use mars_types::{Asset, Invariant};
use serde_json::json;

use super::gap::MANY_HOLDERS;
use super::{Audit, Gap};
use crate::Result;
use crate::chain::{Chain, together};
use crate::protocol::list::PAGE;

pub async fn of_token(chain: &Chain, token: &str) -> Result<Audit> {
    let query = json!({"coins": {}});
    let after = |last: Option<&String>| Cw20QueryMsg::AllAccounts { start_after: last.cloned(), limit: PAGE };
    let (CoinsResponse { open, outside, locked, .. }, holders) = tokio::try_join!(
        chain.smart(token, &query),
        chain.list_up_to(token, after, |page: AllAccountsResponse| page.accounts, MANY_HOLDERS)
    )?;
    let backed = open.then(|| Invariant::at_most("coins_are_backed", outside, locked));
    let gap = if holders.len() < MANY_HOLDERS { Gap::TokenOutOfGas } else { Gap::Holders };
    Ok(Audit { invariants: backed.into_iter().collect(), gap: Some(gap) })
}

pub async fn of_treasury(chain: &Chain, treasury: &str) -> Result<Audit> {
    let chain = &chain.pinned().await?;
    let (
        ConfigResponse { usdm, xms, .. },
        AssetsResponse { assets },
        PositionsResponse { positions, .. },
        solvency,
        queue,
    ) = tokio::try_join!(
        chain.smart(treasury, &QueryMsg::Config {}),
        chain.smart(treasury, &QueryMsg::Assets {}),
        chain.smart(treasury, &QueryMsg::Positions {}),
        chain.smart::<SolvencyResponse>(treasury, &QueryMsg::Solvency {}),
        chain.smart::<Queue>(treasury, &QueryMsg::Queue {})
    )?;

    let sum = |parts: &[Uint128]| parts.iter().copied().fold(Uint128::zero(), Uint128::saturating_add);
    // No query has the USDM that positions have burned, so these bounds are looser by that amount.
    let burned = sum(&[solvency.redeemed, solvency.claimed]);
    let accounted = sum(&[queue.paid, queue.cancelled, queue.returned, queue.claimed, queue.waiting]);
    let (usdm, xms) = (Asset::Cw20(usdm), Asset::Cw20(xms));
    let mut invariants = vec![
        Invariant::at_most("burned_was_minted", burned, solvency.minted),
        Invariant::at_most(
            "supply_was_minted_here",
            solvency.usdm_supply,
            solvency.minted.saturating_sub(burned),
        ),
        Invariant::equal("queue_is_accounted_for", accounted, queue.submitted),
    ];
    let mut owed =
        vec![("queue".to_string(), usdm, queue.waiting), ("reserve".into(), xms.clone(), solvency.reserve)];
    for entry in assets.into_iter().filter(|entry| entry.asset != xms) {
        owed.push((format!("ledger_of_{}", entry.asset), entry.asset, entry.held));
    }
    for position in positions.into_iter().map(|entry| entry.position) {
        owed.push((format!("lp_of_pool_{}", position.pool), Asset::Cw20(position.lp_token), position.lp));
    }
    let balances = balances(chain, treasury, owed.iter().map(|(_, asset, _)| asset).collect()).await?;
    for ((name, _, amount), held) in owed.into_iter().zip(balances) {
        invariants.push(Invariant::at_most(format!("{name}_is_held"), amount, held));
    }
    Ok(Audit { invariants, gap: Some(Gap::TreasuryOutOfGas) })
}

/// Balances as contracts see them: a token's coins do not count.
pub async fn balances(chain: &Chain, holder: &str, assets: Vec<&Asset>) -> Result<Vec<Uint128>> {
    together(assets.into_iter().map(|asset| balance(chain, holder, asset))).await
}

async fn balance(chain: &Chain, holder: &str, asset: &Asset) -> Result<Uint128> {
    Ok(match asset {
        Asset::Native(denom) => chain.balance(holder, denom).await?.amount.parse().unwrap_or(Uint128::MAX),
        Asset::Cw20(token) => {
            let query = Cw20QueryMsg::Balance { address: holder.into() };
            chain.smart::<BalanceResponse>(token.as_str(), &query).await?.balance
        }
    })
}
