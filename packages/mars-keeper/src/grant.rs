//! The guard's right to pause.

use mars_client::moment::utc;
use mars_client::{Error, Kind, Result};
use mars_types::treasury::{ConfigResponse, ExecuteMsg, QueryMsg, SwitchUnchecked};

use crate::account::Account;
use crate::gauges;
use crate::jobs::{Call, View};
use crate::metrics::Metrics;

/// The time that the guardian's signers get to renew a grant, seconds.
const NOTICE: u64 = 14 * 86_400;

/// Says until when the account may pause the treasury, as the guardian or with its grant. The inner error means that
/// it cannot, or soon will not.
pub async fn check(view: View<'_>, guard: &Account, metrics: &Metrics) -> Result<Result<String, String>> {
    let config: ConfigResponse = view.ask("treasury", &QueryMsg::Config {}).await?;
    let (sender, own) = (guard.sender(), guard.address.as_ref());
    let guardian =
        config.guardian.filter(|known| known.address.as_str() == sender && view.now < known.sunset);
    let lost = |why| {
        metrics.set(gauges::GRANT_END, &[], 0);
        Ok(Err(why))
    };
    let Some(guardian) = guardian else { return lost(format!("{sender} is not the treasury's guardian")) };
    let pause = Call::new("treasury", &ExecuteMsg::Pause { switch: SwitchUnchecked::Mint }, "")?;
    match guard.cost(view.chain, &guard.messages(view.chain, view.network, &pause).await?).await {
        Ok(_) => {}
        // The call has reached the treasury, where minting is paused already.
        Err(Error::Rejected(refused)) if refused.refusal().is_some() => {}
        Err(error) if error.kind() == Kind::Unreachable => return Err(error),
        Err(error) => return lost(format!("cannot pause for {sender}: {error}")),
    }
    let expiry = if sender == own { None } else { view.chain.grant_expiry(sender, own).await? };
    let (end, cause) = match expiry {
        Some(expiry) if expiry < guardian.sunset => (expiry, "its grant expires"),
        _ => (guardian.sunset, "the guardian's term ends"),
    };
    metrics.set(gauges::GRANT_END, &[], end);
    let text = format!("may pause until {cause} at {}", utc(end));
    Ok(if end.saturating_sub(view.now) > NOTICE { Ok(text) } else { Err(text) })
}
