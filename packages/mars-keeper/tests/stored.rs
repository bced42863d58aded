//! Keeper files of earlier releases, with every setting, can still be read.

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

#[test]
fn keeper_file_with_presets_quotes_and_the_peg() {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/stored/0.16.0/keeper.toml");
    // It fails unless every source, quote and endpoint is valid.
    let settings = Config::load(&file).unwrap();
    let sources: Vec<String> = settings.assets[0].sources.iter().map(ToString::to_string).collect();
    let presets = ["coinbase", "kraken", "bitstamp", "coingecko", "okx", "binance", "pyth"];
    assert_eq!(sources, [&presets[..], &["desk", "/var/lib/mars/prices", "/usr/local/bin/price"]].concat());
    assert_eq!(
        settings.guard.unwrap().on_behalf_of.unwrap().as_ref(),
        "mars1aztnx2s96ecqa7d7kqyq4k50rsc4nxttpwxz68"
    );
    let peg = settings.peg.unwrap();
    assert_eq!([peg.coin, peg.min_trade, peg.max_trade], ["USDC", "6000USDM", "90000USDM"]);
    assert_eq!((peg.margin_bp, peg.accept), (3, vec!["0.5BTC".to_string()]));
}

#[test]
fn example_of_0_17() {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/stored/0.17.0/keeper.toml");
    let config = Config::load(&file).unwrap();
    assert_eq!(config.keys().collect::<Vec<_>>(), ["keeper", "feeder1", "pauser"]);
    assert_eq!(config.watch.alert, ["/usr/local/bin/notify"]);
    let assets = config.assets.iter().map(|asset| (asset.name.as_str(), asset.sources.len()));
    assert_eq!(assets.collect::<Vec<_>>(), [("BTC", 3), ("USDC", 3), ("ETH", 6)]);
    assert!(
        config.peg.is_some() && config.guard.unwrap().on_behalf_of.is_some() && config.liquidate.is_some()
    );
}

/// `marsd chain collect` wrote these.
#[test]
fn launch_files_of_0_18() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/stored/0.18.0");
    let load = |name| Config::load(&folder.join(name)).unwrap();
    let feeder = load("feeder.toml");
    let xms = feeder.assets.iter().find(|asset| asset.name == "XMS").unwrap();
    assert_eq!(xms.sources.iter().map(ToString::to_string).collect::<Vec<_>>(), ["pool"]);
    let guardian = load("guard.toml").guard.unwrap().on_behalf_of.unwrap();
    assert_eq!(guardian.as_ref(), "mars1ef9njfjrrs37sr0lsqqlpxs4kuq5dfkcujmsd4");
    assert_eq!(load("keeper.toml").liquidate.unwrap().max_usdm, "250000USDM");
}

/// The example of 0.19.0, with every setting of a route turned on.
#[test]
fn keeper_file_with_a_hyperlane_route() {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/stored/0.19.0/keeper.toml");
    // Routes are not a public field.
    let settings = format!("{:?}", Config::load(&file).unwrap());
    for setting in [
        "domain: 1,",
        r#"node: "https://ethereum.example.org/${ETHEREUM_KEY}""#,
        "interval: 10s",
        "confirmation: 60s",
        "lookback: 2592000s",
        r#"max_surplus: "100USDM""#,
        r#"accepted_deficit: Some("40USDM")"#,
    ] {
        assert!(settings.contains(setting), "{setting} is not in {settings}");
    }
}

/// `marsd chain collect` wrote it.
#[test]
fn peg_file_of_0_22() {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/stored/0.22.0/peg.toml");
    let Config { chain, peg, .. } = Config::load(&file).unwrap();
    assert_eq!((chain.max_gas_price, chain.max_daily_spend), ("8uxms".parse().unwrap(), "500XMS".into()));
    let peg = peg.unwrap();
    assert_eq!([peg.coin, peg.min_trade, peg.max_trade], ["USDC", "5000USDM", "100000USDM"]);
}
