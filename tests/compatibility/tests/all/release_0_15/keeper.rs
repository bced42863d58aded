//! `mars-keeper` as released in 0.15.0.

use std::collections::BTreeMap;
use std::fmt::{Debug, Display};
use std::path::{Path, PathBuf};
use std::str::FromStr;

use cosmwasm_std::Uint128;
use mars_client::Error;
use mars_client::keyring::Key;
use mars_client::network::Network;
use mars_keeper::config::{AssetConfig, ChainConfig, FeedConfig, KeyName, LiquidateConfig, WatchConfig};
use mars_keeper::{Config, Finding, Job, Keeper, Keys, Planned};
use serde::Serialize;
use serde::de::DeserializeOwned;

constants! {
    Job::ALL: [Job; _];
}

aliases! {
    Keys = BTreeMap<String, (Key, PathBuf)>;
}

constructs! {
    Config { chain: ChainConfig, watch: WatchConfig, feed: Option<FeedConfig>, guard: Option<KeyName>,
        liquidate: Option<LiquidateConfig>, assets: Vec<AssetConfig> }
}

constructs_variants! {
    Job { Feed, Guard, Unwind, Settle, Liquidate, Poke, Fees, Allocate, Launch }
}

reads! {
    Finding { about: String, text: String, is_problem: bool }
    Planned { job: Job, why: String, fee: Uint128, reward: Uint128, txhash: Option<String> }
}

implements! {
    [Clone + Debug + DeserializeOwned] Config;
    [Copy + Debug + Ord + Display + FromStr + Serialize] Job;
    [Clone + Debug + Eq] Finding;
    [Clone + Debug + PartialEq] Planned;
}

calls! {
    Config::load(&Path) -> Result<Config, Error>;
    Config::keys(&Config) -> _;
    Keeper::new(Config, Network, &Keys, Box<dyn Fn(&str)>) -> Result<Keeper, Error>;
    Keeper::run(&mut Keeper, &[Job]).await;
    Keeper::once(&mut Keeper, &[Job]).await -> Result<Vec<Planned>, Error>;
    Keeper::plan(&mut Keeper).await -> Result<Vec<Planned>, Error>;
    Keeper::check(&Keeper).await -> Result<Vec<Finding>, Error>;
}

mod config {
    use std::fmt::Debug;
    use std::time::Duration;

    use cosmwasm_std::Decimal;
    use mars_client::network::GasPrice;
    use mars_keeper::config::{
        AssetConfig, ChainConfig, Config, EXAMPLE, FeedConfig, KeyName, LiquidateConfig, WatchConfig,
    };
    use serde::de::DeserializeOwned;

    constants! {
        EXAMPLE: &str;
    }

    constructs! {
        ChainConfig { nodes: Vec<String>, key: String, max_gas_price: GasPrice, max_daily_spend: String,
            wait: Duration, max_block_age: Duration, fee_coin_usd: Decimal }
        WatchConfig { metrics: Option<String>, alert: Vec<String> }
        FeedConfig { keys: Vec<String> }
        KeyName { key: String }
        LiquidateConfig { max_usdm: String }
        AssetConfig { name: String, min_sources: usize, sources: _ }
    }

    implements! {
        [Clone + Debug + DeserializeOwned] ChainConfig, FeedConfig, KeyName, LiquidateConfig, AssetConfig;
        [Clone + Debug + Default + DeserializeOwned] WatchConfig;
    }
}
