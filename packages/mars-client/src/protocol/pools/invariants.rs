//! The swap contract's invariants, without those that an attacker's pools can break or multiply.

use std::collections::BTreeMap;

use cosmwasm_std::Uint128;
use cw20::{Cw20QueryMsg, TokenInfoResponse};
use mars_types::swap::{PoolKind, PoolResponse, QueryMsg};
use mars_types::{Asset, Invariant, InvariantsResponse};

use super::MAX_PAGE;
use crate::chain::{Chain, together};
use crate::protocol::invariants::totals::balances;
use crate::protocol::invariants::{Audit, Gap};
use crate::{Error, Mars, Result};

pub async fn check(mars: &Mars) -> Result<Audit> {
    let (mars, swap) = (&mars.pinned().await?, mars.contract("swap")?);
    let (known, count) = tokio::try_join!(super::known(mars, &[]), super::count(mars.chain(), swap))?;
    if count <= MAX_PAGE {
        match mars.chain().smart(swap, &QueryMsg::Invariants {}).await {
            Ok(InvariantsResponse { mut invariants, .. }) => {
                // A third party's token can report any balance.
                let ours: Vec<String> = ledger(&known).keys().map(held).collect();
                invariants
                    .retain(|law| !law.name.starts_with("reserves_of_cw20:") || ours.contains(&law.name));
                return Ok(Audit { invariants, gap: None });
            }
            // It can also use up the query's gas.
            Err(Error::Rejected(refused)) if refused.is_out_of_gas() => {}
            Err(error) => return Err(error),
        }
    }
    let gap = Some(Gap::Pools { known: known.len(), count });
    Ok(Audit { invariants: of_pools(mars.chain(), swap, &known).await?, gap })
}

/// The contract's checks of shares and balances, under the same names.
async fn of_pools(chain: &Chain, swap: &str, pools: &[PoolResponse]) -> Result<Vec<Invariant>> {
    let (ledger, query) = (ledger(pools), Cw20QueryMsg::TokenInfo {});
    let tokens = pools.iter().map(|pool| chain.smart::<TokenInfoResponse>(pool.lp_token.as_str(), &query));
    let (tokens, balances) =
        tokio::try_join!(together(tokens), balances(chain, swap, ledger.keys().collect()))?;
    let mut all = vec![];
    for (PoolResponse { pool, kind, lp_supply, reserves, .. }, token) in pools.iter().zip(tokens) {
        all.push(Invariant::at_most(
            format!("lp_tokens_of_{pool}_are_shares"),
            token.total_supply,
            *lp_supply,
        ));
        if let (PoolKind::ConstantProduct {}, [base, quote]) = (kind, reserves.as_slice()) {
            let root = cosmwasm_std::Isqrt::isqrt(base.full_mul(*quote));
            all.push(Invariant::at_most(format!("shares_of_{pool}_are_covered"), (*lp_supply).into(), root));
        }
    }
    for ((asset, owed), balance) in ledger.into_iter().zip(balances) {
        all.push(Invariant::at_most(held(&asset), owed, balance));
    }
    Ok(all)
}

/// Reserves and uncollected fees.
fn ledger(pools: &[PoolResponse]) -> BTreeMap<Asset, Uint128> {
    let mut sums = BTreeMap::<Asset, Uint128>::new();
    for pool in pools {
        for (entry, (reserve, fees)) in pool.assets.iter().zip(pool.reserves.iter().zip(&pool.fees_owed)) {
            let sum = sums.entry(entry.asset.clone()).or_default();
            *sum = sum.saturating_add(*reserve).saturating_add(*fees);
        }
    }
    sums
}

fn held(asset: &Asset) -> String {
    format!("reserves_of_{asset}_are_held")
}
