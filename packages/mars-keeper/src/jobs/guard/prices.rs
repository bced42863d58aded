//! Queries what the guard needs to judge the oracle's prices.

use cosmwasm_std::{Decimal, Uint128};
use cw20::{Cw20QueryMsg, TokenInfoResponse};
use mars_client::{Error, Result};
use mars_types::Bps;
use mars_types::oracle::{InspectResponse, SourceEntry};
use mars_types::treasury::EXIT_FEE;

use super::assets::Guarded;
use crate::guard::{FedAsset, Observation};
use crate::markets::OwnPrice;
use crate::tick::Tick;

/// Also returns why assets are left out.
pub async fn observe(
    tick: Tick<'_>,
    guarded: &[Guarded],
    own: &[OwnPrice],
) -> Result<(Observation, Vec<Error>)> {
    let (mut assets, mut errors) = (vec![], vec![]);
    for asset in guarded {
        let Some(source) = &asset.oracle else { continue };
        let own = asset.price_among(own).and_then(|own| own.agreed);
        match fed_asset(tick, asset, source, own).await {
            Ok(found) => assets.extend(found),
            // A node's failure ends the round instead, so that it does not interrupt a confirmation.
            Err(error @ Error::Rejected(_)) => errors.push(error),
            Err(error) => return Err(error),
        }
    }
    let (user_owned, exit_fee) = match exit_terms(tick).await {
        // An absurd report can make the treasury's valuation overflow, which must not blind the guard.
        Err(Error::Rejected(_)) => {
            let usdm: TokenInfoResponse = tick.ask("usdm", &Cw20QueryMsg::TokenInfo {}).await?;
            (usdm.total_supply, EXIT_FEE)
        }
        terms => terms?,
    };
    Ok((Observation { assets, user_owned, exit_fee }, errors))
}

async fn exit_terms(tick: Tick<'_>) -> Result<(Uint128, Bps)> {
    let solvency = tick.treasury().solvency().await?;
    let window = tick.treasury().exit_window().await?;
    Ok((solvency.user_owned, window.fee))
}

async fn fed_asset(
    tick: Tick<'_>,
    Guarded { entry, secures_debt, .. }: &Guarded,
    source: &SourceEntry,
    own: Option<u128>,
) -> Result<Option<FedAsset>> {
    // The averages of a pool alone lag behind the market by design.
    let Some((_, rules)) = source.source.feeders() else { return Ok(None) };
    let InspectResponse { price, .. } = tick.oracle().inspect(entry.asset.clone().into()).await?;
    // Nobody can mint with mere collateral, or borrow at an expired price. A pause would only stop liquidators.
    if entry.cap.is_zero() && entry.held.is_zero() && price.as_ref().is_some_and(|it| it.age > rules.max_age)
    {
        return Ok(None);
    }
    Ok(price.map(|price| FedAsset {
        name: tick.symbol(&entry.asset),
        entry: entry.clone(),
        secures_debt: *secures_debt,
        price,
        own: own.map(Decimal::raw),
    }))
}
