//! Pauses minting where it would take value from the holders of USDM.

mod clients;
mod prices;

use mars_client::Result;
use mars_types::Asset;
use mars_types::pause::PausesResponse;
use mars_types::treasury::{ExecuteMsg, QueryMsg, Switch, SwitchUnchecked};

use super::{Call, View, combine};

/// A reason to pause minting.
struct Danger {
    /// None: with any asset.
    asset: Option<Asset>,
    why: String,
}

/// `own` are the keeper's own prices, in units of 10^-18 US dollars.
pub async fn due(view: View<'_>, own: &[(Asset, u128)]) -> Result<Vec<Call>> {
    let pauses: PausesResponse<Switch> = view.ask("treasury", &QueryMsg::Pauses {}).await?;
    let mut parts = clients::dangers(view).await?;
    parts.extend(prices::dangers(view, own).await.unwrap_or_else(|error| vec![Err(error)]));
    let paused = pauses.pauses.into_iter().filter(|pause| pause.paused);
    let mut paused: Vec<Switch> = paused.map(|pause| pause.switch).collect();
    combine(parts.into_iter().map(|dangers| pause(dangers?, &mut paused)))
}

/// One call for each switch that is not `paused` yet.
fn pause(dangers: Vec<Danger>, paused: &mut Vec<Switch>) -> Result<Vec<Call>> {
    let mut calls = vec![];
    for Danger { asset, why } in dangers {
        let switch = asset.clone().map_or(Switch::Mint, Switch::Asset);
        if !paused.contains(&switch) {
            paused.push(switch);
            let switch = asset.map_or(SwitchUnchecked::Mint, |asset| SwitchUnchecked::Asset(asset.into()));
            calls.push(Call::new("treasury", &ExecuteMsg::Pause { switch }, why)?);
        }
    }
    Ok(calls)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_switch_is_paused_once() {
        let native = |denom: &str| Asset::Native(denom.into());
        let danger = |asset, why: &str| Danger { asset, why: why.into() };
        let dangers = vec![
            danger(Some(native("sats")), "paused before"),
            danger(Some(native("wei")), "first"),
            danger(None, "second"),
            danger(None, "again"),
        ];
        let calls = pause(dangers, &mut vec![Switch::Asset(native("sats"))]).unwrap();
        assert_eq!(calls.iter().map(|call| call.why.as_str()).collect::<Vec<_>>(), ["first", "second"]);
    }
}
