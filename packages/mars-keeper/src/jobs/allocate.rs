use cosmwasm_std::Uint128;
use mars_client::Result;
use mars_types::treasury::{
    AllocateReceipt, ExecuteMsg, MAX_KEEPER_REWARD, Position, PositionKind, SLICE_BPS,
};
use mars_types::{Asset, Epoch};

use crate::tick::{Call, Tick};

const BPS: u128 = 10_000;
/// Time until the call expires, seconds.
const DEADLINE: u64 = 60;

/// Adds the rest of this epoch's slice to a pool. Only the first call of an epoch is rewarded, so there is only one.
pub async fn due(tick: Tick<'_>) -> Result<Vec<Call>> {
    let solvency = tick.treasury().solvency().await?;
    let assets = tick.treasury().assets().await?;
    let positions = tick.treasury().positions().await?;
    let slice = mars_math::mul_div_floor(solvency.user_owned.u128(), SLICE_BPS, BPS).unwrap_or(0);
    for position in positions.positions.iter().map(|entry| &entry.position) {
        let placed = matches!(position.kind, PositionKind::Usdm | PositionKind::Xms) && !position.exit_only;
        let Some((asset, decimals)) = beside(tick, position)?.filter(|_| placed) else { continue };
        let price = tick.oracle().price(asset.clone().into()).await?;
        let Some(price) = price.price else { continue };
        let used = position.sliced.filter(|(epoch, _)| *epoch == Epoch::at(tick.now));
        let mut left = slice.saturating_sub(used.map_or(0, |(_, value)| value.u128()));
        if position.kind == PositionKind::Xms {
            // Only surplus can be paired with XMS, and the reward comes out of it too.
            left = left.min(solvency.surplus.saturating_sub(MAX_KEEPER_REWARD).u128());
        }
        let held =
            assets.assets.iter().find(|entry| entry.asset == asset).map_or(0, |entry| entry.held.u128());
        let amount =
            mars_math::units_of_value_floor(left, price.band.high18(), decimals).unwrap_or(0).min(held);
        if amount == 0 {
            continue;
        }
        let (pool, amount, deadline) =
            (position.pool, Uint128::new(amount), tick.now.saturating_add(DEADLINE));
        let receipt: Option<AllocateReceipt> =
            tick.treasury().simulate_allocate(pool, amount, Some(deadline)).await?.receipt;
        if let Some(receipt) = receipt.filter(|receipt| !receipt.reward.is_zero()) {
            let call = tick.call(
                "treasury",
                &ExecuteMsg::Allocate { pool, amount, deadline },
                format!("pool {pool} can receive treasury liquidity"),
            )?;
            return Ok(vec![Call { reward: receipt.reward, ..call }]);
        }
    }
    Ok(vec![])
}

/// The asset that is added together with USDM or XMS, with its decimals.
fn beside(tick: Tick<'_>, position: &Position) -> Result<Option<(Asset, u8)>> {
    let own = [tick.contract("usdm")?, tick.contract("xms")?];
    let is_own = |asset: &Asset| matches!(asset, Asset::Cw20(token) if own.contains(&token.as_str()));
    let mut held = position.assets.iter().zip(&position.decimals);
    Ok(held.find(|(asset, _)| !is_own(asset)).map(|(asset, decimals)| (asset.clone(), *decimals)))
}
