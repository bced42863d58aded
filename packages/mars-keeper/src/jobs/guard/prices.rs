//! Queries what the guard needs to judge the oracle's prices.

use cosmwasm_std::Decimal;
use mars_client::Result;
use mars_types::Asset;
use mars_types::oracle::{FeedEntry, FeederRules, FeedsResponse, InspectResponse, QueryMsg as OracleQuery};
use mars_types::treasury::{AssetsResponse, ExitWindowResponse, QueryMsg, SolvencyResponse};

use crate::feed;
use crate::guard::{FedAsset, Observation};
use crate::jobs::View;
use crate::prices::is_beyond;

/// `own` are the keeper's own prices, in units of 10^-18 US dollars.
pub async fn observe(view: View<'_>, own: &[(Asset, u128)]) -> Result<Observation> {
    let sources = feed::sources(view).await?.sources;
    let mut assets = vec![];
    for entry in view.ask::<AssetsResponse>("treasury", &QueryMsg::Assets {}).await?.assets {
        let Some(source) = sources.iter().find(|source| source.asset == entry.asset) else { continue };
        // The averages of a pool alone lag behind the market by design.
        let Some((_, rules)) = source.source.feeders() else { continue };
        let asset = || entry.asset.clone().into();
        let inspected: InspectResponse = view.ask("oracle", &OracleQuery::Inspect { asset: asset() }).await?;
        let Some(price) = inspected.price else { continue };
        let mut own = own.iter().find(|(asset, _)| *asset == entry.asset).map(|(_, price)| *price);
        if inspected.verdicts.iter().any(|verdict| verdict.refusal.is_some())
            && !source.switch.paused(view.now)
        {
            let reports: FeedsResponse = view.ask("oracle", &OracleQuery::Feeds { asset: asset() }).await?;
            own = own.filter(|own| !is_pending(*own, &reports.feeds, rules, view.now));
        }
        assets.push(FedAsset { name: view.symbol(&entry.asset), entry, price, own: own.map(Decimal::raw) });
    }
    let solvency: SolvencyResponse = view.ask("treasury", &QueryMsg::Solvency {}).await?;
    let window: Option<ExitWindowResponse> = view.ask_if_known("treasury", &QueryMsg::ExitWindow {}).await?;
    Ok(Observation { assets, user_owned: solvency.user_owned, exit_fee: window.map(|window| window.fee) })
}

/// Whether most feeders report this price, and the oracle has yet to count them. Before 0.17.0, it keeps its last
/// median for ten minutes after an honest jump.
fn is_pending(price: u128, reports: &[FeedEntry], rules: &FeederRules, now: u64) -> bool {
    let pending = reports.iter().filter(|report| {
        !report.fresh
            && now.saturating_sub(report.time) <= rules.max_age
            && !is_beyond(report.price.atomics().u128(), price, rules.deviation.u128() / 2)
    });
    pending.count() >= usize::from(rules.min_fresh).max(reports.len() / 2 + 1)
}

#[cfg(test)]
mod tests {
    use cosmwasm_std::Addr;

    use super::*;

    #[test]
    fn only_current_reports_of_the_true_price_excuse_an_old_median() {
        let pending = |prices: &[u128], now| {
            let report = |price: &u128| FeedEntry {
                feeder: Addr::unchecked("f"),
                price: Decimal::raw(*price),
                time: 0,
                fresh: false,
            };
            is_pending(1_030, &prices.iter().map(report).collect::<Vec<_>>(), &FeederRules::default(), now)
        };
        assert!(pending(&[1_029, 1_030, 1_031, 5, 5], 120));
        assert!(!pending(&[1_030; 5], 121), "an outage");
        assert!(!pending(&[1_030, 1_030, 1_030, 5, 5, 5, 5], 0), "a false majority");
    }
}
