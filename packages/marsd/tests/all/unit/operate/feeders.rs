use cosmwasm_std::{Addr, Decimal};
use mars_types::Bps;
use mars_types::oracle::{FeederRules, PoolRules, Source};
use marsd::tested::feeders::judge;
use marsd::tested::test_accounts;
use serde_json::json;

fn reported(count: u8, min_fresh: u8) -> Source {
    let feeders = (0..count).map(|number| Addr::unchecked(format!("feeder{number}"))).collect();
    Source::Feeders { feeders, rules: FeederRules { min_fresh, ..FeederRules::default() } }
}

#[test]
fn no_single_party_may_decide_or_stop_a_price() {
    let network = serde_json::from_value(json!({"chain_id": "public-1", "bech32_prefix": "mars"})).unwrap();
    let pool = Source::Twap { swap: Addr::unchecked("swap"), pools: vec![1], rules: PoolRules::default() };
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
