//! Coins that cannot be sent back to their chain. They trade below their price, and would be bought to mint
//! USDM.

use mars_client::Result;
use mars_client::interchain::ibc::Client;
use mars_client::io::moment::utc;
use mars_types::Asset;

use super::assets::Guarded;
use crate::foreign;
use crate::guard::{self, Danger};
use crate::tick::Tick;

/// A client that expires sooner counts as expired, seconds.
const MIN_LIFE: u64 = 86_400;

/// Reasons to pause, if the asset is such a coin.
pub async fn dangers(tick: Tick<'_>, asset: &Guarded) -> Result<Vec<Danger>> {
    let is_fixed = asset.fixed_price().is_some();
    let (base, client) = match &asset.entry.asset {
        Asset::Native(denom) if denom.starts_with("ibc/") && asset.is_trusted() => {
            foreign::origin(tick, denom).await?
        }
        _ => return Ok(vec![]),
    };
    if is_alive(&client, tick.now) {
        return Ok(vec![]);
    }
    let state = match client.is_active() {
        true => format!("expires at {}", utc(client.expires)),
        false => format!("is {}", client.status.to_lowercase()),
    };
    let why = format!("{base} cannot be sent back: its client {} {state}", client.id);
    Ok(guard::failed(&asset.entry, is_fixed, &why))
}

fn is_alive(client: &Client, now: u64) -> bool {
    client.is_active() && client.expires.saturating_sub(now) >= MIN_LIFE
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_client_without_a_day_left_is_not_alive() {
        let client = |status: &str, expires| Client {
            id: "07-tendermint-0".into(),
            chain_id: "orbit-1".into(),
            status: status.into(),
            expires,
        };
        let now = 1_000;
        assert!(is_alive(&client("Active", now + MIN_LIFE), now));
        assert!(!is_alive(&client("Active", now + MIN_LIFE - 1), now));
        assert!(!is_alive(&client("Frozen", now + 14 * MIN_LIFE), now));
    }
}
