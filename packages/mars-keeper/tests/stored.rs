//! A keeper file of release 0.15.0, with every setting, can still be read.

use std::path::Path;
use std::time::Duration;

use mars_keeper::Config;

#[test]
fn keeper_file() {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/stored/0.15.0/keeper.toml");
    let config = Config::load(&file).unwrap();
    assert_eq!(config.keys().collect::<Vec<_>>(), ["keeper", "feeder1", "guardian"]);
    let chain = config.chain;
    assert_eq!(chain.nodes, ["http://127.0.0.1:26657"]);
    assert_eq!(chain.max_gas_price, "0.1umars".parse().unwrap());
    assert_eq!(chain.max_daily_spend, "50MARS");
    assert_eq!(chain.fee_coin_usd.to_string(), "0.5");
    assert_eq!((chain.wait, chain.max_block_age), (Duration::from_secs(60), Duration::from_secs(45)));
    assert_eq!(config.watch.metrics.as_deref(), Some("127.0.0.1:26661"));
    assert_eq!(config.watch.alert, ["/usr/local/bin/tell-me"]);
    assert_eq!(config.liquidate.unwrap().max_usdm, "5000USDM");
    let [btc] = config.assets.as_slice() else { panic!("{:?}", config.assets) };
    assert_eq!((btc.name.as_str(), btc.min_sources, btc.sources.len()), ("BTC", 2, 3));
}
