//! Checks that prices depend on enough feeders, and that the price of XMS is guarded.

use cosmwasm_std::Decimal;
use mars_client::Mars;
use mars_client::network::Network;
use mars_deploy::deployment::MIN_FEEDERS;
use mars_deploy::test_accounts;
use mars_format::refusal::Readable;
use mars_types::AssetUnchecked;
use mars_types::oracle::{self, Source, SourceEntry};

use super::Checkup;

impl Checkup {
    pub(super) async fn feeders(&mut self, mars: &Mars, sole_coin: Option<&AssetUnchecked>) {
        let Ok(xms) = mars.network().contract("xms") else {
            return;
        };
        match mars.oracle().sources(None, u32::try_from(oracle::MAX_ASSETS).ok()).await {
            Err(failure) => self.record("feeders", Err(failure.text())),
            Ok(response) => {
                for SourceEntry { asset, source, .. } in response.sources {
                    let name = format!("feeders of {}", mars.symbol(&asset));
                    let asset = AssetUnchecked::from(asset);
                    let found = match source {
                        Source::Fixed { price } if price == Decimal::one() && sole_coin == Some(&asset) => {
                            Ok("none: it alone backs USDM, one for one".into())
                        }
                        _ => judge(mars.network(), &source, asset == AssetUnchecked::cw20(&xms.address)),
                    };
                    self.record_unless_for_tests(mars.network(), &name, found);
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

#[cfg(test)]
mod tests {
    use cosmwasm_std::Addr;
    use mars_types::Bps;
    use mars_types::oracle::{FeederRules, PoolRules};
    use serde_json::json;

    use super::*;

    fn reported(count: u8, min_fresh: u8) -> Source {
        let feeders = (0..count).map(|number| Addr::unchecked(format!("feeder{number}"))).collect();
        Source::Feeders { feeders, rules: FeederRules { min_fresh, ..FeederRules::default() } }
    }

    #[test]
    fn no_single_party_may_decide_or_stop_a_price() {
        let network =
            serde_json::from_value(json!({"chain_id": "public-1", "bech32_prefix": "mars"})).unwrap();
        let pool =
            Source::Twap { swap: Addr::unchecked("swap"), pools: vec![1], rules: PoolRules::default() };
        let guarded = Source::Guarded { sources: vec![pool.clone(), reported(5, 3)], bound: Bps(500) };
        let feeders = test_accounts::all().map(|account| Addr::unchecked(account.address)).collect();
        for (source, for_others, for_xms) in [
            (guarded, true, true),
            (pool, true, false),
            (reported(5, 3), true, false),
            (reported(4, 3), false, false),
            (reported(5, 5), false, false),
            (Source::Feeders { feeders, rules: FeederRules::default() }, false, false),
            (Source::Fixed { price: Decimal::one() }, false, false),
        ] {
            let accepted = [false, true].map(|is_xms| judge(&network, &source, is_xms).is_ok());
            assert_eq!(accepted, [for_others, for_xms], "{source:?}");
        }
    }
}
