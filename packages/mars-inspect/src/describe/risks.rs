//! Warns when a proposal weakens the protection of the backing, the reserve or the stakers, or spends unsafely.

use cosmwasm_std::CosmosMsg;
use futures_util::join;
use mars_client::proposal::backing_settings::Backing;
use mars_client::{Error, Mars};
use mars_format::refusal::Readable;

use super::spending;
use crate::governance::quorums::{self, QUORUMS_DIFFER};

/// Never fails, because the proposal may be the one that repairs the treasury or the oracle.
pub async fn warnings(mars: &Mars, messages: &[CosmosMsg]) -> Vec<String> {
    let mut warnings = Vec::new();
    let Some(network) = mars.network_file().ok().filter(|_| !messages.is_empty()) else { return warnings };
    let backing = async {
        let backing = Backing::of(mars).await?;
        Ok::<_, Error>((backing.clone().with_reserve(mars).await, backing))
    };
    let (are_split, spending, backing, assets) = join!(
        quorums::are_split_by(mars, messages),
        spending::warnings(mars, messages),
        backing,
        mars.load_assets(),
    );
    match are_split {
        Ok(false) => {}
        Ok(true) => warnings
            .push(format!("after this proposal, {QUORUMS_DIFFER}; change quorum and heavy_quorum together")),
        Err(failure) => {
            warnings.push(format!("the effect on the quorums cannot be checked: {}", failure.text()));
        }
    }
    warnings.extend(spending);
    let (with_reserve, backing) = match backing {
        Ok(backing) => backing,
        Err(error) => {
            warnings.push(format!("the effect on USDM's backing cannot be checked: {error}"));
            return warnings;
        }
    };
    let backing = with_reserve.unwrap_or_else(|error| {
        warnings.push(format!("the effect on the XMS reserve cannot be checked: {error}"));
        backing
    });
    let risks = backing.risks_after(network, messages, assets);
    warnings.extend(risks.iter().map(|risk| format!("after this proposal, {risk}")));
    warnings
}
