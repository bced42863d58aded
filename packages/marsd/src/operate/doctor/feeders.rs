//! Checks that prices depend on enough feeders, and that the price of XMS is guarded.

use cosmwasm_std::Decimal;
use mars_client::chain::Chain;
use mars_client::deploy::MIN_FEEDERS;
use mars_client::network::Network;
use mars_types::AssetUnchecked;
use mars_types::oracle::{self, Source, SourceEntry, SourcesResponse};

use super::Checkup;
use crate::context::names::ORACLE;
use crate::context::{Context, ask};
use crate::local::test_accounts;

impl Checkup {
    pub(super) async fn feeders(
        &mut self,
        context: &Context,
        chain: &Chain,
        network: &Network,
        sole_coin: Option<&AssetUnchecked>,
    ) {
        let Ok(xms) = network.contract("xms") else {
            return;
        };
        let query =
            oracle::QueryMsg::Sources { start_after: None, limit: u32::try_from(oracle::MAX_ASSETS).ok() };
        match ask::<SourcesResponse>(context, chain, ORACLE, &query).await {
            Err(failure) => self.record("feeders", Err(failure.text())),
            Ok(response) => {
                for SourceEntry { asset, source, .. } in response.sources {
                    let name = format!("feeders of {}", context.symbol(&asset));
                    let asset = AssetUnchecked::from(asset);
                    let found = match source {
                        Source::Fixed { price } if price == Decimal::one() && sole_coin == Some(&asset) => {
                            Ok("none: it alone backs USDM, one for one".into())
                        }
                        _ => judge(network, &source, asset == AssetUnchecked::cw20(&xms.address)),
                    };
                    self.record_unless_for_tests(network, &name, found);
                }
            }
        }
    }
}

pub fn judge(network: &Network, source: &Source, is_xms: bool) -> Result<String, String> {
    let Some((feeders, rules)) = source.feeders() else {
        return match (source.is_pooled(), is_xms) {
            (true, false) => Ok("none: its pools provide the price".into()),
            (true, true) => Err("none guards the price of its pools".into()),
            (false, _) => Err("none: the price is fixed".into()),
        };
    };
    let mut addresses = feeders.iter().map(|feeder| feeder.as_str());
    if let Some(feeder) =
        addresses.find(|feeder| test_accounts::require_unpublished(network, feeder, feeder).is_err())
    {
        return Err(format!("{feeder} is a published test account"));
    }
    let (listed, needed) = (feeders.len(), usize::from(rules.min_fresh));
    if listed < MIN_FEEDERS {
        Err(format!("{listed} feeders, fewer than {MIN_FEEDERS}"))
    } else if listed <= needed {
        Err(format!("all {listed} must report, so any one can stop the price"))
    } else if is_xms && !source.is_pooled() {
        Err(format!("{listed} feeders, and no pool guards their price"))
    } else {
        Ok(format!("{listed} feeders, of which {needed} must report"))
    }
}
