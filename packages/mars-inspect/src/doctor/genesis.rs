//! Checks that a pending genesis event can launch, before its deposits are locked.

use cosmwasm_std::Uint128;
use mars_client::chain::Chain;
use mars_client::network::Network;
use mars_client::network::names::TREASURY;
use mars_format::refusal::refusal_text;
use mars_types::genesis::{ConfigResponse, EventResponse, QueryMsg};
use mars_types::launch::{LaunchReceipt, LaunchTerms};
use mars_types::raise::Status;
use mars_types::{RefusalCode, Simulation, treasury};

use super::Checkup;
use crate::query::ask;
use crate::view::token;
use crate::{InspectError, NetworkView};

const GENESIS: &str = "genesis";

impl Checkup {
    pub(super) async fn genesis(&mut self, view: &NetworkView, chain: &Chain, network: &Network) {
        if network.contract(GENESIS).is_ok() {
            let found = judge(view, chain).await.unwrap_or_else(|failure| Err(failure.text()));
            self.record_unless_for_practice(network, "genesis event", found);
        }
    }
}

/// Simulates a fully subscribed launch at today's limits.
async fn judge(view: &NetworkView, chain: &Chain) -> Result<Result<String, String>, InspectError> {
    let EventResponse { status, .. } = ask(view, chain, GENESIS, &QueryMsg::Event {}).await?;
    if status != Status::Open {
        return Ok(Ok(status.to_string()));
    }
    let ConfigResponse { terms, .. } = ask(view, chain, GENESIS, &QueryMsg::Config {}).await?;
    let full = LaunchTerms { mode: terms.mode, deposits: Uint128::MAX, cap: terms.cap, bonus: terms.bonus };
    let query = treasury::QueryMsg::SimulateLaunch { asset: terms.asset.into(), terms: full };
    let receipt = match ask::<Simulation<LaunchReceipt>>(view, chain, TREASURY, &query).await?.result() {
        Ok(receipt) => receipt,
        // Other checks report these.
        Err(refusal) if matches!(refusal.code, RefusalCode::NoPrice | RefusalCode::Paused) => {
            return Ok(Ok(format!("{} while a price is missing or minting is paused", super::NOT_CHECKED)));
        }
        Err(refusal) => return Ok(Err(format!("it could not launch now: {}", refusal_text(&refusal)))),
    };
    let usdm = |amount| token(view, "usdm", amount);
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
