//! Gas limits. The first call of an epoch also closes the previous one, so a call that is simulated in one epoch
//! and included in the next can need much more than its simulation. So can one that pays the redemption queue,
//! whose budgets refill with time.

use cosmwasm_std::{Decimal, Uint128};
use mars_types::treasury::{AssetsResponse, MAX_ASSETS, MAX_SETTLE, QueryMsg, SETTLE_BEFORE_REDEEM};

use crate::chain::{Chain, Event, Simulation};
use crate::{Error, Result};

/// The cost of a close for a call that already queries the oracle.
const CLOSE: u64 = 180_000;
/// The cost for `poke`, which otherwise loads no other contract.
const CLOSE_BY_POKE: u64 = 420_000;
/// A close values every asset of the treasury. One with a stale price costs most.
const PER_ASSET: u64 = 25_000;
/// The cost of paying one queued claim.
const PER_CLAIM: u64 = 30_000;

/// The simulated gas times `adjustment`, or plus the cost of a close and of further claims if that is more.
pub async fn limit(chain: &Chain, simulation: &Simulation, adjustment: Decimal) -> Result<u64> {
    let assets = match open_close(&simulation.events) {
        Some((treasury, _)) => {
            let listed = chain.smart::<AssetsResponse>(treasury, &QueryMsg::Assets {}).await;
            listed.map_or(MAX_ASSETS, |listed| listed.assets.len())
        }
        None => 0,
    };
    limit_with(simulation, adjustment, assets)
}

fn limit_with(
    Simulation { gas_used, events }: &Simulation,
    adjustment: Decimal,
    assets: usize,
) -> Result<u64> {
    let valuation = PER_ASSET.saturating_mul(assets.min(MAX_ASSETS).try_into().unwrap_or_default());
    let close = open_close(events).map_or(0, |(_, close)| close.saturating_add(valuation));
    let extra = close.saturating_add(PER_CLAIM.saturating_mul(further_claims(events).into()));
    let usual = multiply(*gas_used, adjustment)?;
    Ok(if extra == 0 { usual } else { usual.max(gas_used.saturating_add(extra)) })
}

/// How many more claims the transaction can pay than its simulation did.
fn further_claims(events: &[Event]) -> u32 {
    let (mut max, mut paid) = (0u32, 0u32);
    for event in events {
        match (event.kind.as_str(), event.attribute("action")) {
            ("wasm", Some("settle")) => max = MAX_SETTLE,
            ("wasm-mars_claim_queued", _) => max = max.max(SETTLE_BEFORE_REDEEM),
            ("wasm-mars_claim_settled", _) => paid = paid.saturating_add(1),
            _ => {}
        }
    }
    max.saturating_sub(paid)
}

/// The treasury and the cost of a close, if the transaction can close an epoch and its simulation did not.
fn open_close(events: &[Event]) -> Option<(&str, u64)> {
    if events.iter().any(|event| event.kind == "wasm-mars_epoch") {
        return None;
    }
    // The last, because the genesis contract reports a launch before the treasury does.
    events.iter().filter_map(close_by).max_by_key(|(_, close)| *close)
}

fn close_by(event: &Event) -> Option<(&str, u64)> {
    let close = match (event.kind.as_str(), event.attribute("action")) {
        ("wasm", Some("poke")) => CLOSE_BY_POKE,
        // Tokens have an action `mint` too.
        ("wasm-mars_mint", _) | ("wasm", Some("redeem" | "settle" | "allocate" | "launch")) => CLOSE,
        _ => return None,
    };
    Some((event.attribute("_contract_address")?, close))
}

/// `gas` × `factor`, rounded up.
pub fn multiply(gas: u64, factor: Decimal) -> Result<u64> {
    let overflow = || Error::Usage(format!("gas {gas} x {factor} is too large"));
    let product = Uint128::from(gas).checked_mul_ceil(factor).map_err(|_| overflow())?;
    u64::try_from(product.u128()).map_err(|_| overflow())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::tx::GAS_ADJUSTMENT;
    use crate::vectors::{cases, field};

    #[test]
    fn shared_vectors() {
        for case in cases("fees", "gas_limits") {
            let events = field::<Vec<(String, String)>>(&case, "events").into_iter().map(|(kind, action)| {
                let attributes =
                    json!([{"key": "_contract_address", "value": "a"}, {"key": "action", "value": action}]);
                serde_json::from_value(json!({"type": kind, "attributes": attributes})).unwrap()
            });
            let simulation = Simulation { gas_used: field(&case, "used"), events: events.collect() };
            let limit = limit_with(&simulation, GAS_ADJUSTMENT, field(&case, "assets")).unwrap();
            assert_eq!(case["limit"], limit, "{case}");
        }
    }
}
