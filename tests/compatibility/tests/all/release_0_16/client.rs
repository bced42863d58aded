//! What 0.16.0 added to `mars-client`.

use mars_client::{Error, Refused};

constants! {
    Refused::INSUFFICIENT_FEE: u32;
}

matches_variants! {
    Error {
        Unconfirmed { txhash: String, reason: String, last_block: Option<u64> },
        NotIncluded { txhash: String, reason: String },
    }
}

calls! {
    Error::into_pending(Error) -> Result<String, Error>;
    Refused::is_sdk(&Refused, u32) -> bool;
    Refused::is_unknown_query(&Refused) -> bool;
}

mod airdrop {
    use std::fmt::{Debug, Display};
    use std::path::Path;
    use std::str::FromStr;

    use mars_client::Error;
    use mars_client::airdrop::{
        Column, Entry, Layout, ListProblems, Mark, Published, Summary, Table, Unit, WHOLE,
    };

    constants! {
        WHOLE: u128;
    }

    constructs! {
        Layout { address_column: Option<String>, amount_column: Option<String>, each: Option<u128>,
            unit: Option<Unit>, mark: Option<Mark> }
    }

    constructs_variants! {
        Unit { Xms, Uxms, Tokens }
    }

    reads! {
        Column { index: usize, name: String }
        Table { entries: Vec<Entry>, address_column: Column, amount_column: Option<Column>, unit: Unit }
    }

    implements! {
        [Clone + Debug + Eq + Display] Column;
        [Clone + Debug + Default + Eq] Layout;
        [Clone + Debug + Eq] Table;
        [Copy + Debug + Eq + Display + FromStr] Unit;
    }

    converts! {
        (usize, String) => ListProblems;
    }

    calls! {
        Published::exists(&Path) -> bool;
        Published::verify(&Published) -> Result<Vec<Entry>, Error>;
        Summary::of(&str, &str, &[Entry]) -> Result<Summary, Error>;
        Summary::uxms(&Summary) -> Result<u128, Error>;
        Table::parse(&str, &str, &Layout) -> Result<Table, ListProblems>;
    }
}

mod authz {
    use std::fmt::Debug;

    use cosmrs::Any;
    use mars_client::authz::{Permission, exec, grant_pause, permissions, revoke};
    use serde::Serialize;

    reads! {
        Permission { contract: String, messages: Vec<String>, max_calls: u64 }
    }

    implements! {
        [Clone + Debug + Eq + Serialize] Permission;
    }

    calls! {
        exec(&str, Vec<Any>) -> Any;
        grant_pause(&str, &str, &[&str], Option<u64>) -> Any;
        revoke(&str, &str) -> Any;
        permissions(&Any) -> Option<Vec<Permission>>;
    }
}

mod chain {
    use std::collections::BTreeMap;

    use cosmrs::proto::cosmos::gov::v1::VoteOption;
    use cosmwasm_std::{Decimal, Uint128};
    use mars_client::Error;
    use mars_client::chain::Chain;
    use mars_client::chain_gov::Proposal;
    use mars_client::network::GasPrice;

    calls! {
        Chain::with_nodes(&[&str], Option<&str>) -> Result<Chain, Error>;
        Chain::gas_price(&Chain, GasPrice).await -> Result<GasPrice, Error>;
        Chain::market_gas_price(&Chain, &str).await -> Result<Option<Decimal>, Error>;
        Chain::open_proposals(&Chain).await -> Result<Vec<Proposal>, Error>;
        Chain::vote(&Chain, u64, &str).await -> Result<Option<VoteOption>, Error>;
        Chain::bonded_validators(&Chain).await -> Result<BTreeMap<String, Uint128>, Error>;
    }
}

mod chain_gov {
    use cosmrs::Any;
    use mars_client::chain_gov::Proposal;

    reads! {
        Proposal { id: u64, messages: Vec<Any> }
    }

    implements! {
        [Clone + PartialEq + prost::Message] Proposal;
    }
}

mod coins {
    use std::fmt::Debug;

    use cosmrs::proto::cosmos::base::v1beta1::Coin;
    use cosmrs::{AccountId, Any};
    use cosmwasm_std::Uint128;
    use mars_client::Error;
    use mars_client::chain::Chain;
    use mars_client::coins::{Affordable, Coins, Lookup, Pair, Prepared};
    use mars_client::network::{Asset, GasPrice, Network};
    use mars_client::tx::Signer;
    use mars_types::AssetUnchecked;

    constructs_variants! {
        Lookup { Nothing, Balances, Payouts }
    }

    reads! {
        Pair { token: &str, denom: &str }
        Prepared { messages: Vec<Any> }
    }

    matches_variants! {
        Affordable { Yes, NotBoth { spendable: Uint128 }, No }
    }

    implements! {
        [Copy + Debug + Eq] Lookup, Pair, Affordable;
        [Clone + Debug] Prepared;
        [Copy + Debug] Coins;
    }

    calls! {
        Pair::coin(Pair, Uint128) -> Coin;
        Coins::of(&Network) -> Coins;
        Coins::pairs(Coins) -> _;
        Coins::pair(Coins, &AssetUnchecked) -> Option<Pair>;
        Coins::denom(Coins, &AssetUnchecked) -> Option<String>;
        Coins::asset(Coins, &str) -> Option<&Asset>;
        Coins::balance(Coins, &Chain, &str, &AssetUnchecked).await -> Result<Uint128, Error>;
        Coins::converts_for(Coins, &Chain, &str, Lookup).await -> Result<bool, Error>;
        Coins::prepare(Coins, &Signer, Option<&AccountId>, Vec<Any>, Lookup).await -> Result<Prepared, Error>;
        Coins::gas_prices(Coins) -> Result<Vec<GasPrice>, Error>;
        Coins::in_base_units(Coins, GasPrice) -> Result<GasPrice, Error>;
        Coins::affords(Coins, &Chain, &str, &Prepared, &str, Uint128).await -> Result<Affordable, Error>;
    }
}

mod decode {
    use std::fmt::{Debug, Display};

    use cosmwasm_schema::schemars::JsonSchema;
    use mars_client::decode::{Decoded, UnknownField, execute, hook, patch, strictly};
    use mars_client::json::JsonError;
    use mars_types::Contract;
    use serde::Deserializer;
    use serde::de::DeserializeOwned;
    use serde_json::Value;

    reads! {
        Decoded { message: Result<Value, String>, unknown: Vec<UnknownField>, irregular: Option<JsonError> }
        UnknownField { path: String, value: Value, nearest: Option<String> }
    }

    implements! {
        [Clone + Debug + Eq] Decoded;
        [Clone + Debug + Eq + Display] UnknownField;
    }

    calls! {
        execute(Contract, &[u8]) -> Decoded;
        hook(Contract, &[u8]) -> Decoded;
        patch(Contract, &Value) -> Decoded;
        [T: DeserializeOwned + JsonSchema, D: Deserializer<'static>] strictly::<T, D>(D)
            -> Result<T, D::Error>;
    }
}

mod delegator {
    use std::fmt::Debug;

    use mars_client::Error;
    use mars_client::chain::Chain;
    use mars_client::delegator::{Ballot, Delegator, all, ballots, listed};
    use mars_client::network::Network;
    use mars_types::delegator::{ChainVote, Venue};
    use serde::Serialize;

    reads! {
        Delegator { name: String, address: String }
        Ballot { proposal: u64, option: Option<ChainVote>, counted: bool }
    }

    implements! {
        [Clone + Debug + Eq + Serialize] Delegator;
        [Clone + Debug + PartialEq + Serialize] Ballot;
    }

    calls! {
        listed(&Network) -> Vec<Delegator>;
        all(&Chain, &Network).await -> Result<Vec<Delegator>, Error>;
        ballots(&Chain, &str, &Venue).await -> Result<Vec<Ballot>, Error>;
    }
}

mod deploy {
    use std::fmt::Debug;
    use std::path::Path;

    use cosmrs::Any;
    use cosmwasm_std::Uint128;
    use mars_client::Error;
    use mars_client::chain::Chain;
    use mars_client::deploy::{
        Accounts, BondSpec, Deployment, DeploymentFile, MIN_FEEDERS, Plan, Step, Transaction,
        allows_test_keys, is_for_tests,
    };
    use mars_client::network::Network;
    use mars_client::tx::Signer;
    use serde::de::DeserializeOwned;

    constants! {
        MIN_FEEDERS: usize;
    }

    reads! {
        BondSpec { amount: String, validators: Vec<String>, min_validators: Option<usize> }
        DeploymentFile { deployment: Deployment, surplus: Option<String>, fee_reserve: Option<String>,
            bond: Option<BondSpec> }
        Transaction { messages: Vec<Any>, steps: Vec<Step>, send_by: Option<u64> }
    }

    implements! {
        [Clone + Debug + DeserializeOwned] BondSpec;
        [Clone + Debug] DeploymentFile;
        [Debug] Transaction;
    }

    converts! {
        Deployment => DeploymentFile;
    }

    calls! {
        DeploymentFile::plan(&DeploymentFile, &Chain, &Network, &Accounts).await -> Result<Plan, Error>;
        DeploymentFile::plan_new_contracts(&DeploymentFile, &Chain, &Network, &Accounts).await
            -> Result<Plan, Error>;
        DeploymentFile::load(&Path) -> Result<DeploymentFile, Error>;
        Plan::spendable(&Plan, &Chain, &str).await -> Result<Uint128, Error>;
        Plan::warnings(&Plan) -> &[String];
        Plan::simulate_uploads(&Plan, &Signer).await -> Result<(), Error>;
        Plan::written_addresses(&Plan) -> _;
        Plan::is_instantiated(&Plan) -> bool;
        Plan::next_transaction(&Plan, u64) -> Result<Option<Transaction>, Error>;
        Plan::require_current(&Plan, &Chain).await -> Result<(), Error>;
        allows_test_keys(&Network) -> bool;
        is_for_tests(&Network) -> bool;
    }
}

mod http {
    use std::time::Duration;

    use mars_client::http::{USER_AGENT, body, cause, redact, retry_after};
    use reqwest::header::HeaderMap;
    use reqwest::{Error, Response};

    constants! {
        USER_AGENT: &str;
    }

    calls! {
        redact(&str) -> String;
        cause(Error) -> String;
        retry_after(&HeaderMap) -> Option<Duration>;
        body(Response, usize).await -> Result<Vec<u8>, String>;
    }
}

mod keyring {
    use mars_client::keyring::{Keyring, KeyringError, Words};

    calls! {
        Words::with_passphrase(Words, String) -> Words;
        Keyring::unreadable(&Keyring) -> Result<Vec<KeyringError>, KeyringError>;
    }
}

mod list {
    use mars_client::Error;
    use mars_client::chain::Chain;
    use mars_client::list::swap_pauses;
    use mars_types::pause::PauseEntry;
    use mars_types::swap::Switch;

    calls! {
        swap_pauses(&Chain, &str).await -> Result<Vec<PauseEntry<Switch>>, Error>;
    }
}

mod listed_assets {
    use mars_client::Error;
    use mars_client::chain::Chain;
    use mars_client::listed_assets::{missing, resembles};
    use mars_client::network::{Asset, Network};

    calls! {
        missing(&Chain, &Network).await -> Result<Vec<Asset>, Error>;
        resembles(&str, &[Asset]) -> bool;
    }
}

mod message {
    use cosmrs::Any;
    use mars_client::message::unpack;
    use prost::{Message, Name};

    calls! {
        [M: Message + Name + Default] unpack::<M>(&Any) -> Option<M>;
    }
}

mod network {
    use cosmwasm_std::Uint128;
    use mars_client::Error;
    use mars_client::network::{Asset, GasPrice, Network};
    use mars_types::AssetUnchecked;

    calls! {
        Network::rpcs(&Network) -> Vec<&str>;
        Asset::unnamed(&AssetUnchecked) -> Asset;
        GasPrice::times(&GasPrice, u64) -> Result<Uint128, Error>;
    }
}

mod proposal {
    use cosmwasm_std::CosmosMsg;
    use mars_client::Error;
    use mars_client::chain::Chain;
    use mars_client::network::Asset;
    use mars_client::proposal::{Action, Names, Proposal, current_params};
    use mars_types::governance::TimelockResponse;
    use serde_json::Value;

    constructs_variants! {
        Action {
            PatchParams { contract: String, params: Value, baseline: Option<String> },
            Instantiate { code_id: u64, label: String, msg: Value },
        }
    }

    calls! {
        Proposal::for_dao(&Proposal, &Chain, &Names, &[Asset]).await
            -> Result<(Vec<CosmosMsg>, Option<TimelockResponse>), Error>;
        current_params(&Chain, &str).await -> Result<Value, Error>;
    }
}

mod route {
    use mars_client::route::{Goal, Route, around_pauses, unpaused};
    use mars_types::AssetUnchecked;
    use mars_types::pause::PauseEntry;
    use mars_types::swap::{PoolResponse, Switch};

    calls! {
        unpaused(&[PoolResponse], &[PauseEntry<Switch>]) -> Vec<PoolResponse>;
        around_pauses(&[PoolResponse], &[PauseEntry<Switch>], &AssetUnchecked, &AssetUnchecked, Goal)
            -> Option<Route>;
    }
}

mod text {
    use mars_client::text::quoted;

    calls! {
        quoted(&str) -> String;
    }
}

mod tx {
    use std::time::Duration;

    use cosmrs::AccountId;
    use cosmrs::proto::cosmos::tx::v1beta1::Fee;
    use mars_client::chain::Chain;
    use mars_client::tx::{Estimate, Signer};

    calls! {
        Signer::for_address(Chain, &str, AccountId) -> Signer;
        Signer::expiring_after(Signer, Duration) -> Signer;
        Signer::with_fee_granter(Signer, Option<AccountId>) -> Signer;
        Signer::fee(&Signer, &Estimate) -> Fee;
    }
}
