//! Checks that a pending genesis event can launch, before its deposits are locked.

use cosmwasm_std::Uint128;
use mars_client::{Error, Mars};
use mars_format::refusal::{Readable, refusal_text};
use mars_types::RefusalCode;
use mars_types::genesis::{ConfigResponse, EventResponse};
use mars_types::launch::LaunchTerms;
use mars_types::raise::Status;

use super::Checkup;

const GENESIS: &str = "genesis";

impl Checkup {
    pub(super) async fn genesis(&mut self, mars: &Mars) {
        if mars.has(GENESIS) {
            let found = judge(mars).await.unwrap_or_else(|failure| Err(failure.text()));
            self.record_unless_for_practice(mars.network(), "genesis event", found);
        }
    }
}

/// Simulates a fully subscribed launch at today's limits.
async fn judge(mars: &Mars) -> Result<Result<String, String>, Error> {
    let genesis = mars.genesis();
    let (event, config) = tokio::join!(genesis.event(), genesis.config());
    let EventResponse { status, .. } = event?;
    if status != Status::Open {
        return Ok(Ok(status.to_string()));
    }
    let ConfigResponse { terms, .. } = config?;
    let full = LaunchTerms { mode: terms.mode, deposits: Uint128::MAX, cap: terms.cap, bonus: terms.bonus };
    let receipt = match mars.treasury().simulate_launch(terms.asset.into(), full).await?.result() {
        Ok(receipt) => receipt,
        // Other checks report these.
        Err(refusal) if matches!(refusal.code, RefusalCode::NoPrice | RefusalCode::Paused) => {
            return Ok(Ok(format!("{} while a price is missing or minting is paused", super::NOT_CHECKED)));
        }
        Err(refusal) => return Ok(Err(format!("it could not launch now: {}", refusal_text(&refusal)))),
    };
    let usdm = |amount| mars.show_token("usdm", amount);
    if receipt.usdm >= terms.minimum {
        return Ok(Ok(format!(
            "a launch could mint {} of its cap of {}",
            usdm(receipt.usdm)?,
            usdm(terms.cap)?
        )));
    }
    Ok(Err(format!(
        "the supply cap and the coin's cap leave room for {}, but a launch needs {}; \
         the supply cap grows with the circulating XMS and the depth of its pool",
        usdm(receipt.usdm)?,
        usdm(terms.minimum)?
    )))
}
