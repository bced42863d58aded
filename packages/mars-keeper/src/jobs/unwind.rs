use mars_client::Result;
use mars_types::treasury::{ExecuteMsg, Position, PositionKind};

use crate::tick::{Call, Tick};

/// In recovery, withdraws all liquidity that backs USDM.
pub async fn due(tick: Tick<'_>) -> Result<Vec<Call>> {
    let recovery = tick.treasury().recovery().await?;
    if recovery.running.is_none() {
        return Ok(vec![]);
    }
    let positions = tick.treasury().positions().await?;
    let left = positions.positions.iter().map(|entry| &entry.position).filter(|position| is_due(position));
    left.map(|position| {
        let pool = position.pool;
        tick.call(
            "treasury",
            &ExecuteMsg::Unwind { pool },
            format!("recovery needs the liquidity in pool {pool}"),
        )
    })
    .collect()
}

/// An open position paired with XMS holds only surplus, and stays so that XMS keeps its market.
fn is_due(position: &Position) -> bool {
    !position.lp.is_zero() && (position.kind != PositionKind::Xms || position.exit_only)
}

#[cfg(test)]
mod tests {
    use cosmwasm_std::{Addr, Uint128};

    use super::*;

    #[test]
    fn every_position_with_liquidity_is_unwound_except_an_open_one_beside_xms() {
        let is_due = |kind, exit_only, lp: u128| {
            is_due(&Position {
                swap: Addr::unchecked("swap"),
                pool: 1,
                kind,
                lp_token: Addr::unchecked("lp"),
                assets: vec![],
                decimals: vec![],
                cap: Uint128::MAX,
                exit_only,
                lp: lp.into(),
                minted: Uint128::zero(),
                cost: vec![],
                sliced: None,
            })
        };
        assert!(is_due(PositionKind::Usdm, false, 1) && is_due(PositionKind::Xms, true, 1));
        assert!(!is_due(PositionKind::Usdm, false, 0) && !is_due(PositionKind::Xms, false, 1));
    }
}
