//! Warns when a proposal weakens the protection of the backing or the reserve.

use cosmwasm_std::CosmosMsg;
use mars_client::backing_settings::Backing;
use mars_client::chain::Chain;

use crate::context::Context;

/// Never fails, because the proposal may be the one that repairs the treasury or the oracle.
pub async fn warnings(context: &Context, chain: &Chain, messages: &[CosmosMsg]) -> Vec<String> {
    let mut warnings = Vec::new();
    let Some(network) = context.network().ok().filter(|_| !messages.is_empty()) else { return warnings };
    let backing = match Backing::of(chain, network).await {
        Ok(backing) => backing,
        Err(error) => return vec![format!("the effect on USDM's backing cannot be checked: {error}")],
    };
    let backing = backing.clone().with_reserve(chain, network).await.unwrap_or_else(|error| {
        warnings.push(format!("the effect on the XMS reserve cannot be checked: {error}"));
        backing
    });
    let risks = backing.risks_after(network, messages, context.assets());
    warnings.extend(risks.iter().map(|risk| format!("after this proposal, {risk}")));
    warnings
}
