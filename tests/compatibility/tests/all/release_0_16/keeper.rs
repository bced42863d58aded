//! What 0.16.0 added to `mars-keeper`.

use std::fmt::Debug;
use std::path::Path;

use cosmrs::AccountId;
use mars_client::Error;
use mars_client::network::Network;
use mars_keeper::config::PegConfig;
use mars_keeper::{Config, Job, Keeper, Keys, Settings};
use serde::de::DeserializeOwned;

constructs_variants! {
    Job { Peg, Vote, Reclaim, Refund, Burn }
}

reads! {
    Settings { config: Config, peg: Option<PegConfig>, guard_on_behalf_of: Option<AccountId> }
}

implements! {
    [Clone + Debug + DeserializeOwned] Settings;
}

converts! {
    Config => Settings;
}

calls! {
    Settings::load(&Path) -> Result<Settings, Error>;
    Keeper::with_settings(Settings, Network, &Keys, Box<dyn Fn(&str)>) -> Result<Keeper, Error>;
    Keeper::fee_denom(&Keeper) -> &str;
}

mod config {
    use std::fmt::Debug;

    use mars_keeper::config::{PegConfig, Settings};
    use serde::de::DeserializeOwned;

    reads! {
        PegConfig { coin: String, min_trade: String, max_trade: String, margin_bp: u16, accept: Vec<String> }
    }

    implements! {
        [Clone + Debug + DeserializeOwned] PegConfig;
    }
}

mod price_list {
    use std::collections::BTreeMap;
    use std::path::Path;

    use cosmwasm_std::Decimal;
    use mars_client::Error;
    use mars_keeper::price_list::read;

    calls! {
        read(&Path) -> Result<BTreeMap<String, Decimal>, Error>;
    }
}
