//! Warns when a proposal weakens the protection of the backing, the reserve or the stakers, or spends unsafely.

use cosmwasm_std::CosmosMsg;
use mars_client::chain::Chain;
use mars_client::proposal::backing_settings::Backing;

use super::spending;
use crate::NetworkView;
use crate::governance::quorums::{self, QUORUMS_DIFFER};

/// Never fails, because the proposal may be the one that repairs the treasury or the oracle.
pub async fn warnings(view: &NetworkView, chain: &Chain, messages: &[CosmosMsg]) -> Vec<String> {
    let mut warnings = Vec::new();
    let Some(network) = view.network().ok().filter(|_| !messages.is_empty()) else { return warnings };
    match quorums::are_split_by(view, chain, messages).await {
        Ok(false) => {}
        Ok(true) => warnings
            .push(format!("after this proposal, {QUORUMS_DIFFER}; change quorum and heavy_quorum together")),
        Err(failure) => {
            warnings.push(format!("the effect on the quorums cannot be checked: {}", failure.text()));
        }
    }
    warnings.extend(spending::warnings(view, chain, messages).await);
    let backing = match Backing::of(chain, network).await {
        Ok(backing) => backing,
        Err(error) => {
            warnings.push(format!("the effect on USDM's backing cannot be checked: {error}"));
            return warnings;
        }
    };
    let backing = backing.clone().with_reserve(chain, network).await.unwrap_or_else(|error| {
        warnings.push(format!("the effect on the XMS reserve cannot be checked: {error}"));
        backing
    });
    let risks = backing.risks_after(network, messages, view.assets());
    warnings.extend(risks.iter().map(|risk| format!("after this proposal, {risk}")));
    warnings
}
