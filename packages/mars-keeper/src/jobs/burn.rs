//! Burns the tokens behind coins that were slashed or burned, which would otherwise count as circulating.

use cosmwasm_std::Uint128;
use mars_client::Result;
use mars_types::token::{CoinsResponse, ExecuteMsg, QueryMsg};

use crate::tick::{Call, Tick};

/// One whole token, so that making a keeper pay costs more than its fee.
const MIN_LOST: Uint128 = Uint128::new(1_000_000);

pub async fn due(tick: Tick<'_>) -> Result<Vec<Call>> {
    let mut calls = vec![];
    for pair in tick.coins().pairs() {
        let CoinsResponse { locked, outside, .. } =
            tick.chain().smart(pair.token, &QueryMsg::Coins {}).await?;
        let lost = locked.saturating_sub(outside);
        if lost >= MIN_LOST {
            calls.push(tick.call_at(
                pair.token,
                &ExecuteMsg::BurnLost {},
                format!("{lost} {} are lost", pair.denom),
            )?);
        }
    }
    Ok(calls)
}
