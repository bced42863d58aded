//! Claims delegators' rewards and unbonded funds, and returns them to each delegator's `home` account.

use cosmwasm_std::Uint128;
use mars_client::Result;
use mars_client::protocol::delegator::Delegator;
use mars_types::delegator::{ConfigResponse, ExecuteMsg, HoldingsResponse, QueryMsg};
use mars_types::treasury::{AssetsResponse, Level};
use mars_types::{Asset, AssetUnchecked};

use super::for_each_delegator;
use crate::tick::{Call, Tick, asset_of};

/// Minimum rewards to move, in whole tokens.
const MIN_REWARD: u128 = 10;

pub async fn due(tick: Tick<'_>) -> Result<Vec<Call>> {
    for_each_delegator(tick, async |delegator| of(tick, delegator).await).await
}

async fn of(tick: Tick<'_>, Delegator { name, address, .. }: &Delegator) -> Result<Vec<Call>> {
    let config: ConfigResponse = tick.chain().smart(address, &QueryMsg::Config {}).await?;
    let holdings: HoldingsResponse = tick.chain().smart(address, &QueryMsg::Holdings {}).await?;
    let (coins, mut calls) = (tick.coins(), vec![]);
    let (mut has_claim, mut is_idle) = (!holdings.claimable.is_zero(), has_returned(&holdings));
    let give_back = |asset: &Asset| {
        let why = format!("{name} has {} that is not staked", tick.symbol(asset));
        tick.call_at(address, &ExecuteMsg::GiveBack { asset: Some(asset.clone().into()) }, why)
    };
    for listed in &tick.network().assets {
        let Some(denom) = coins.denom(&AssetUnchecked::from(listed)) else { continue };
        let (asset, min) =
            (asset_of(listed), MIN_REWARD.saturating_mul(10u128.saturating_pow(listed.decimals())));
        has_claim |= rewards(&holdings, &denom) >= min;
        if asset == config.asset {
            is_idle |= holdings.idle.u128() >= min;
        } else if tick.balance(address, &asset).await? >= min && home_takes(tick, &config, &asset).await? {
            calls.push(give_back(&asset)?);
        }
    }
    if is_idle {
        calls.push(give_back(&config.asset)?);
    }
    if has_claim {
        calls.push(tick.call_at(address, &ExecuteMsg::Claim {}, format!("{name} has something to claim"))?);
    }
    Ok(calls)
}

/// Whether a hundredth or more of what was unstaked has arrived. Less may be somebody's dust.
fn has_returned(HoldingsResponse { idle, returning, .. }: &HoldingsResponse) -> bool {
    !returning.is_zero() && idle.saturating_mul(Uint128::new(100)) >= *returning
}

fn rewards(holdings: &HoldingsResponse, denom: &str) -> u128 {
    let all = holdings.delegations.iter().flat_map(|delegation| &delegation.rewards);
    all.filter(|coin| coin.denom == denom).fold(0, |sum, coin| sum.saturating_add(coin.amount.u128()))
}

/// Besides the staked asset, the treasury takes only listed stablecoins.
async fn home_takes(tick: Tick<'_>, config: &ConfigResponse, asset: &Asset) -> Result<bool> {
    if config.home != config.treasury {
        return Ok(true);
    }
    let AssetsResponse { assets } = tick.treasury().assets().await?;
    Ok(assets.iter().any(|entry| entry.asset == *asset && entry.listed && entry.level == Level::Stable))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_small_stake_goes_home_but_dust_does_not() {
        let goes = |(idle, returning): (u128, u128)| {
            let (idle, returning, zero) = (idle.into(), returning.into(), Uint128::zero());
            has_returned(&HoldingsResponse {
                idle,
                returning,
                staked: zero,
                claimable: zero,
                delegations: vec![],
            })
        };
        assert_eq!([(5, 5), (10, 1_000), (9, 1_000), (5, 0)].map(goes), [true, true, false, false]);
    }
}
