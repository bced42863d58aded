//! The guard's right to pause.

use mars_client::io::moment::utc;
use mars_client::{Error, Kind, Result};
use mars_types::hyperlane::Switch;
use mars_types::treasury::SwitchUnchecked;
use mars_types::{Guardian, swap};
use serde::Deserialize;
use serde_json::json;

use crate::account::Account;
use crate::jobs::guard::pools;
use crate::shared::Shared;
use crate::tick::Tick;
use crate::{gauges, routes};

/// The time that the guardian's signers get to renew a grant, seconds.
const NOTICE: u64 = 14 * 86_400;

/// The part of `config` that all contracts with a guardian share.
#[derive(Deserialize)]
struct Roles {
    guardian: Option<Guardian>,
}

/// Says until when the account may pause the treasury, its routes and the XMS pools, as the guardian or with its
/// grant. The inner error means that it cannot, or soon will not.
pub async fn check(shared: &Shared, tick: Tick<'_>, guard: &Account) -> Result<Result<String, String>> {
    let (sender, own, metrics) = (guard.sender(), guard.address.as_ref(), &shared.watcher.metrics);
    let lost = |why| {
        metrics.set(gauges::GRANT_END, &[], 0);
        Ok(Err(why))
    };
    let treasury = ("treasury", "the treasury", json!(SwitchUnchecked::Mint));
    let route = shared
        .routes
        .first()
        .map(|route| (routes::CONTRACT, "the Hyperlane contract", json!(Switch::Out(route.domain))));
    let pool = pools::pricing_xms(tick)
        .await?
        .first()
        .map(|pool| (pools::CONTRACT, "the swap contract", json!(swap::Switch::Swap(pool.pool))));
    let mut sunset = u64::MAX;
    for (contract, name, switch) in std::iter::once(treasury).chain(route).chain(pool) {
        let Roles { guardian } = tick.ask(contract, &json!({"config": {}})).await?;
        let guardian = guardian.filter(|known| known.address.as_str() == sender && tick.now < known.sunset);
        let Some(guardian) = guardian else { return lost(format!("{sender} is not {name}'s guardian")) };
        sunset = sunset.min(guardian.sunset);
        let pause = tick.by(sender).call(contract, &json!({"pause": {"switch": switch}}), "")?;
        match guard.estimate(tick.mars, &pause).await {
            Ok(_) => {}
            // The call has reached the contract, where the switch is paused already.
            Err(Error::Rejected(refused)) if refused.refusal().is_some() => {}
            Err(error) if error.kind() == Kind::Unreachable => return Err(error),
            Err(error) => {
                let hint = if sender == own {
                    String::new()
                } else {
                    format!("; its grant must cover {contract} too")
                };
                return lost(format!("cannot pause for {sender} in {name}: {error}{hint}"));
            }
        }
    }
    let expiry = if sender == own { None } else { tick.chain().grant_expiry(sender, own).await? };
    let (end, cause) = match expiry {
        Some(expiry) if expiry < sunset => (expiry, "its grant expires"),
        _ => (sunset, "the guardian's term ends"),
    };
    metrics.set(gauges::GRANT_END, &[], end);
    let text = format!("may pause until {cause} at {}", utc(end));
    Ok(if end.saturating_sub(tick.now) > NOTICE { Ok(text) } else { Err(text) })
}
