//! `mars-client` as released in 0.15.0.

use std::fmt::{Debug, Display};

use mars_client::amount::AmountError;
use mars_client::keyring::KeyringError;
use mars_client::{AccountId, Any, Error, Kind, Refused, Result as _, proto};
use mars_types::Refusal;

reads! {
    Refused { codespace: String, code: u32, log: String }
}

matches_variants! {
    Error {
        Internal(String),
        Usage(String),
        Config(String),
        Keyring(KeyringError),
        Amount(AmountError),
        Unreachable { node: String, reason: String },
        Protocol { node: String, reason: String },
        NotFound(String),
        Rejected(Refused),
        Failed { txhash: String, height: u64, gas_used: u64, gas_wanted: u64, refused: Refused },
        TimedOut { txhash: String, waited_seconds: u64, height: u64 },
    }
    Kind { Internal, Usage, Config, Unreachable, NotFound, Rejected, Failed, TimedOut }
}

implements! {
    [std::error::Error] Error;
    [Copy + Debug + Ord] Kind;
    [Clone + Debug + Eq + Display] Refused;
}

calls! {
    Error::kind(&Error) -> Kind;
    Error::refused(&Error) -> Option<&Refused>;
    Error::txhash(&Error) -> Option<&str>;
    Kind::as_str(Kind) -> &'static str;
    Refused::refusal(&Refused) -> Option<Refusal>;
    Refused::expected_sequence(&Refused) -> Option<u64>;
    Refused::is_out_of_gas(&Refused) -> bool;
}

mod airdrop {
    use std::fmt::Debug;
    use std::path::Path;
    use std::str::FromStr;

    use mars_client::airdrop::{Claim, Entry, ListProblems, Mark, PART, Published, Summary, parse};
    use mars_merkle::Hash;
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constants! {
        PART: usize;
    }

    constructs! {
        Entry { account: String, amount: u128 }
    }

    constructs_variants! {
        Mark { Point, Comma }
    }

    reads! {
        Claim { index: u32, amount: u128, proof: Vec<Hash> }
        Published { summary: Summary }
        Summary { contract: String, label: String, root: String, leaves: u32, total: String,
            first: Vec<String> }
        ListProblems { named: Vec<(usize, String)>, count: usize }
    }

    implements! {
        [Clone + Debug + Eq] Entry, Claim;
        [Copy + Debug + Eq + FromStr] Mark;
        [Clone + Debug + Eq + Serialize + DeserializeOwned] Summary;
        [Clone + Eq + std::error::Error] ListProblems;
    }

    calls! {
        Published::write(&Path, &str, &str, &[Entry]) -> Result<Published, mars_client::Error>;
        Published::open(&Path) -> Result<Published, mars_client::Error>;
        Published::claim(&Published, &str) -> Result<Option<Claim>, mars_client::Error>;
        Published::recount(&Published) -> Result<(String, u32, u128), mars_client::Error>;
        parse(&str, &str, Option<Mark>) -> Result<Vec<Entry>, ListProblems>;
    }
}

mod amount {
    use std::error::Error;
    use std::fmt::{Debug, Display};

    use cosmwasm_std::Uint128;
    use mars_client::amount::{Amount, AmountError, decimal_text, find_asset};
    use mars_client::network::Asset;

    constructs! {
        Amount { value: Uint128, asset: Asset }
    }

    matches_variants! {
        AmountError {
            Form { text: String },
            Unknown { unit: String, suggestion: Option<String> },
            Ambiguous { unit: String, first: String, second: String },
            Decimals { text: String, unit: String, found: usize, limit: u32 },
            Twice { text: String, asset: String },
            Overflow { text: String },
        }
    }

    implements! {
        [Clone + Eq + Error] AmountError;
        [Clone + Debug + PartialEq + Display] Amount;
    }

    calls! {
        Amount::parse(&str, &[Asset]) -> Result<Amount, AmountError>;
        Amount::parse_list(&str, &[Asset]) -> Result<Vec<Amount>, AmountError>;
        decimal_text(Uint128, u32) -> String;
        find_asset(&str, &[Asset]) -> Result<&Asset, AmountError>;
    }
}

mod atomic_file {
    use std::path::Path;

    use mars_client::atomic_file::replace;

    calls! {
        replace(&Path, &[u8], u32) -> std::io::Result<()>;
    }
}

mod chain {
    use std::fmt::Debug;
    use std::time::Duration;

    use cosmrs::proto::cosmos::base::v1beta1::Coin;
    use cosmrs::proto::cosmwasm::wasm::v1::{CodeInfoResponse, ContractInfo, Model};
    use cosmrs::tendermint::Block;
    use cosmrs::tendermint::abci::types::ExecTxResult;
    use cosmrs::tendermint::block::{Height, Id};
    use mars_client::Error;
    use mars_client::chain::{
        Account, Attribute, BlockResponse, BlockResults, Chain, Event, Included, Status,
    };
    use mars_client::ibc::{Channel, Client, Denom};
    use prost::Message;
    use serde::Serialize;
    use serde::de::DeserializeOwned;
    use serde_json::Value;

    reads! {
        Status { chain_id: String, moniker: String, version: String, height: u64, block_time: u64,
            catching_up: bool }
        Account { address: String, account_number: u64, sequence: u64, kind: String }
        Included { txhash: String, height: u64, codespace: String, code: u32, log: String, gas_used: u64,
            gas_wanted: u64, events: Vec<Event>, tx: Vec<u8> }
        Attribute { key: String, value: String }
        BlockResponse { block_id: Id, block: Block }
        BlockResults { height: Height, txs_results: Option<Vec<ExecTxResult>> }
        Event { kind: String, attributes: Vec<Attribute> }
    }

    implements! {
        [Clone + Debug] Chain, Included;
        [Clone + Debug + Serialize] Status, Account;
        [Clone + Debug + Eq + Serialize + DeserializeOwned] Attribute, Event;
        [Clone + Debug + DeserializeOwned] BlockResponse, BlockResults;
    }

    calls! {
        Chain::new(&str) -> Result<Chain, Error>;
        Chain::at(Chain, Option<u64>) -> Chain;
        Chain::pinned(&Chain).await -> Result<Chain, Error>;
        Chain::node(&Chain) -> &str;
        Chain::status(&Chain).await -> Result<Status, Error>;
        Chain::waits_for_txs(&Chain).await -> Result<bool, Error>;
        [Req: Message, Res: Message + Default] Chain::query(&Chain, &str, &Req).await -> Result<Res, Error>;
        Chain::account(&Chain, &str).await -> Result<Account, Error>;
        Chain::balance(&Chain, &str, &str).await -> Result<Coin, Error>;
        Chain::balances(&Chain, &str).await -> Result<Vec<Coin>, Error>;
        Chain::supply(&Chain).await -> Result<Vec<Coin>, Error>;
        [T: DeserializeOwned, I1: Serialize] Chain::smart(&Chain, &str, &I1).await -> Result<T, Error>;
        Chain::raw(&Chain, &str, &[u8]).await -> Result<Vec<u8>, Error>;
        Chain::contract_state(&Chain, &str).await -> Result<Vec<Model>, Error>;
        Chain::contract_info(&Chain, &str).await -> Result<ContractInfo, Error>;
        Chain::contracts_by_code(&Chain, u64).await -> Result<Vec<String>, Error>;
        Chain::contracts_by_creator(&Chain, &str).await -> Result<Vec<String>, Error>;
        Chain::instantiation(&Chain, &str).await -> Result<Value, Error>;
        Chain::code(&Chain, u64).await -> Result<(CodeInfoResponse, Vec<u8>), Error>;
        Chain::codes(&Chain).await -> Result<Vec<CodeInfoResponse>, Error>;
        Chain::simulate(&Chain, Vec<u8>).await -> Result<u64, Error>;
        Chain::broadcast(&Chain, Vec<u8>).await -> Result<(), Error>;
        Chain::tx(&Chain, &str).await -> Result<Option<Included>, Error>;
        Chain::wait(&Chain, &str, Duration).await -> Result<Included, Error>;
        Chain::block(&Chain, Option<u64>).await -> Result<BlockResponse, Error>;
        Chain::block_results(&Chain, u64).await -> Result<BlockResults, Error>;
        Chain::ibc_denom(&Chain, &str).await -> Result<Denom, Error>;
        Chain::ibc_channels(&Chain).await -> Result<Vec<Channel>, Error>;
        Chain::ibc_in_flight(&Chain, &str, &str).await -> Result<Vec<u64>, Error>;
        Chain::ibc_client(&Chain, &str, &str).await -> Result<Client, Error>;
        [Q: Serialize, R: DeserializeOwned, T, I1: Fn(Option<&T>) -> Q, I2: FnMut(R) -> Vec<T>]
            Chain::list::<Q, R, T>(&Chain, &str, I1, I2).await -> Result<Vec<T>, Error>;
        Included::success(Included) -> Result<Included, Error>;
        Included::attributes(&Included, &str, &str) -> _;
        Event::attribute(&Event, &str) -> Option<&str>;
    }
}

mod decimal {
    use std::error::Error;

    use cosmwasm_std::Decimal;
    use mars_client::decimal::{DecimalError, parse};

    matches_variants! {
        DecimalError {
            Form { text: String },
            Comma { text: String },
            Places { text: String, found: usize },
            Large { text: String },
        }
    }

    implements! {
        [Clone + Eq + Error] DecimalError;
    }

    calls! {
        parse(&str) -> Result<Decimal, DecimalError>;
    }
}

mod deploy {
    use std::fmt::Debug;
    use std::path::{Path, PathBuf};
    use std::time::Duration;

    use cosmrs::Any;
    use cosmwasm_std::{Decimal, Uint128};
    use mars_client::Error;
    use mars_client::amount::Amount;
    use mars_client::chain::Chain;
    use mars_client::deploy::{
        Accounts, ApplyOptions, AssetSpec, CodeSpec, ContractSpec, Deployment, Event, FarmSpec, Means, Plan,
        PoolSpec, PositionSpec, RewardsSpec, RouteSpec, SourceSpec, Step, TokenSpec, Upload, all_pools,
        provide_messages, provision,
    };
    use mars_client::network::{Asset, Network};
    use mars_client::proposal::Proposal;
    use mars_client::tx::{FeeChoice, Progress, Signer, TxOptions};
    use mars_types::oracle::FeederRules;
    use mars_types::treasury::{Level, PositionKind};
    use serde::Serialize;
    use serde::de::DeserializeOwned;
    use serde_json::Value;

    aliases! {
        Accounts<'static> = dyn Fn(&str) -> Result<String, Error> + Sync + 'static;
    }

    constructs! {
        AssetSpec { level: Level, cap: String }
        CodeSpec { name: String, wasm: PathBuf }
        ContractSpec { name: String, wasm: PathBuf, label: String, admin: Option<String>,
            token: Option<TokenSpec>, init: Value }
        Deployment { deployer: String, salt: String, artifacts: PathBuf, contracts: Vec<ContractSpec>,
            sources: Vec<SourceSpec>, assets: Vec<AssetSpec>, reserve: Option<String>, mint: Option<String>,
            non_circulating: Vec<String>, emission: Option<String>, bonus: Option<String>,
            sale: Option<String>, rewards: Option<RewardsSpec>, hand_over: Option<String>,
            codes: Vec<CodeSpec>, pools: Vec<PoolSpec>, routes: Vec<RouteSpec>, boosted: Vec<String>,
            collateral: _ }
        FarmSpec { weight: u16, min_staked: Uint128 }
        PoolSpec { amplification: Option<u32>, assets: Vec<String>, seed: Vec<String>,
            position: Option<PositionSpec>, opener: Option<String>, farm: Option<FarmSpec>,
            dollar: Option<String> }
        PositionSpec { kind: PositionKind, cap_usd: u64 }
        RewardsSpec { mining: String, trades: String }
        RouteSpec { assets: Vec<String> }
        SourceSpec { asset: String, fixed: Option<Decimal>, feeders: Option<Vec<String>>,
            rules: Option<FeederRules>, pools: Option<Vec<String>>, opening: Option<Decimal> }
        TokenSpec { symbol: String, name: String, decimals: u32 }
        ApplyOptions<'static> { signer: &'static Signer, options: &'static TxOptions, limit: Duration,
            report: &'static (dyn Fn(Event) + Sync) }
        Step { action: &'static str, subject: String, detail: String }
    }

    constructs_variants! {
        Event { Tx(Progress), Done { steps: Vec<Step>, txhash: String, height: u64 } }
    }

    reads! {
        Upload { file: PathBuf, checksum: String, wasm: Vec<u8> }
    }

    implements! {
        [Clone + Debug + DeserializeOwned] AssetSpec, CodeSpec, ContractSpec, Deployment, PoolSpec,
            RewardsSpec, RouteSpec, SourceSpec, TokenSpec;
        [Copy + Debug + DeserializeOwned] FarmSpec, PositionSpec;
        [Debug] Event, Plan, Upload;
        [Clone + Debug + Eq + Serialize] Step;
    }

    calls! {
        Deployment::plan(&Deployment, &Chain, &Network, &Accounts<'_>).await -> Result<Plan, Error>;
        Deployment::plan_new_contracts(&Deployment, &Chain, &Network, &Accounts<'_>).await
            -> Result<Plan, Error>;
        Deployment::load(&Path) -> Result<Deployment, Error>;
        PoolSpec::name(&PoolSpec) -> String;
        Plan::missing_funds(&Plan, &Chain, &[Asset], &FeeChoice).await -> Result<Vec<String>, Error>;
        Plan::lacks(&Plan, &Chain, &[Asset], &FeeChoice).await -> Result<Vec<String>, Error>;
        Plan::steps(&Plan) -> Vec<Step>;
        Plan::left(&Plan) -> Vec<Step>;
        Plan::proposal(&Plan) -> Result<Option<Proposal>, Error>;
        Plan::is_empty(&Plan) -> bool;
        Plan::deployer(&Plan) -> &str;
        Plan::uploads(&Plan) -> &[Upload];
        Plan::apply(Plan, &ApplyOptions<'_>, &mut Network, &(dyn Fn(&Network)
            -> Result<(), Error> + Sync)).await -> Result<(), Error>;
        Plan::apply_mut(&mut Plan, &ApplyOptions<'_>, &mut Network, &(dyn Fn(&Network)
            -> Result<(), Error> + Sync)).await -> Result<(), Error>;
        Plan::carry_out(&mut Plan, &ApplyOptions<'_>, &mut Network, &(dyn Fn(&Network)
            -> Result<(), Error> + Sync)).await -> Result<(), Error>;
        Plan::record(&Plan, &mut Network) -> Result<(), Error>;
        provide_messages(&str, &str, u32, &[Amount], Uint128, u64) -> Result<Vec<(Any, String,
            &'static str)>, Error>;
    }
}

mod document {
    use std::path::Path;

    use mars_client::Error;
    use mars_client::document::load;
    use serde::de::DeserializeOwned;

    calls! {
        [T: DeserializeOwned] load(&str, &Path) -> Result<T, Error>;
    }
}

mod drop_list {
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    use std::path::Path;

    use mars_client::Error;
    use mars_client::airdrop::Entry;
    use mars_client::drop_list::DropList;
    use mars_merkle::Hash;
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    reads! {
        DropList { chain_id: String, contract: String, drop: u32, root: String,
            limits: BTreeMap<String, u32> }
    }

    implements! {
        [Clone + Debug + Eq + Serialize + DeserializeOwned] DropList;
    }

    calls! {
        DropList::new(&str, &str, u32, &[Entry]) -> Result<DropList, Error>;
        DropList::write(&DropList, &Path) -> Result<(), Error>;
        DropList::load(&Path) -> Result<DropList, Error>;
        DropList::proof(&DropList, &str) -> Option<(u32, Vec<Hash>)>;
    }
}

mod ibc {
    use std::fmt::Debug;

    use cosmrs::Any;
    use cosmrs::proto::cosmos::base::v1beta1::Coin;
    use mars_client::ibc::{Channel, Client, Denom, Hop, MSG_TRANSFER, MsgTransfer, TRANSFER_PORT};
    use serde::Serialize;

    constants! {
        TRANSFER_PORT: &str;
        MSG_TRANSFER: &str;
    }

    reads! {
        MsgTransfer { source_port: String, source_channel: String, token: Option<Coin>, sender: String,
            receiver: String, timeout_timestamp: u64, memo: String }
        Hop { port_id: String, channel_id: String }
        Denom { base: String, trace: Vec<Hop> }
        Channel { state: i32, counterparty: Option<Hop>, connection_hops: Vec<String>, port_id: String,
            channel_id: String }
        Client { id: String, chain_id: String, status: String, expires: u64 }
    }

    implements! {
        [Clone + PartialEq] MsgTransfer, Channel;
        [Clone + Eq + Serialize] Hop, Denom;
        [Clone + Debug + Eq + Serialize] Client;
    }

    calls! {
        MsgTransfer::any(&MsgTransfer) -> Any;
        Channel::state(&Channel) -> &'static str;
        Client::is_active(&Client) -> bool;
    }
}

mod invariants {
    use mars_client::Error;
    use mars_client::chain::Chain;
    use mars_client::invariants::query;
    use mars_client::network::Network;
    use mars_types::InvariantsResponse;

    calls! {
        query(&Chain, &Network, &str).await -> Result<InvariantsResponse, Error>;
    }
}

mod invoice {
    use std::error::Error;
    use std::fmt::Debug;

    use mars_client::invoice::{LinkError, SignedInvoice};
    use mars_types::payments::Invoice;

    reads! {
        SignedInvoice { chain_id: String, contract: String, invoice: Invoice, signature: Vec<u8> }
    }

    matches_variants! {
        LinkError { Kind, Field(&'static str) }
    }

    implements! {
        [Clone + Debug + PartialEq] SignedInvoice;
        [Clone + Eq + Error] LinkError;
    }

    calls! {
        SignedInvoice::link(&SignedInvoice, &str) -> String;
        SignedInvoice::parse(&str) -> Result<SignedInvoice, LinkError>;
    }
}

mod json {
    use std::path::Path;

    use mars_client::json::{JsonError, RawValue, load, message, parse};
    use serde::de::DeserializeOwned;

    implements! {
        [Clone + Eq + std::error::Error] JsonError;
    }

    calls! {
        [T: DeserializeOwned] load(&str, &Path) -> Result<T, mars_client::Error>;
        [T: DeserializeOwned] parse(&str) -> Result<T, JsonError>;
        message(&str) -> Result<Box<serde_json::value::RawValue>, JsonError>;
    }
}

mod keyring {
    use std::fmt::{Debug, Display};
    use std::path::{Path, PathBuf};
    use std::str::FromStr;

    use cosmrs::AccountId;
    use k256::ecdsa::SigningKey;
    use k256::elliptic_curve::zeroize::Zeroizing;
    use mars_client::keyring::{
        Backend, COIN_TYPE, HdPath, Key, KeyInfo, Keyring, KeyringError, PublicKey, Words,
    };

    constants! {
        COIN_TYPE: u32;
    }

    constructs_variants! {
        Backend { File, Test }
    }

    reads! {
        KeyInfo { name: String, public: PublicKey }
    }

    matches_variants! {
        KeyringError {
            Name { name: String },
            Address { name: String },
            NotFound { name: String, folder: PathBuf },
            NoKeyOf { address: String, folder: PathBuf },
            Exists { name: String, folder: PathBuf },
            WrongPassphrase { name: String },
            PassphraseNeeded,
            PassphraseShort { found: usize },
            Damaged { path: PathBuf, reason: String },
            Mnemonic(bip39::Error),
            HdPath { path: String, reason: String },
            Import(String),
            Randomness(String),
            Io { path: PathBuf, source: std::io::Error },
        }
    }

    implements! {
        [std::error::Error] KeyringError;
        [Debug] Words;
        [Clone + Debug + Display + FromStr] HdPath;
        [Clone + Debug] Key, KeyInfo, Keyring;
        [Clone + Debug + Eq] PublicKey;
        [Copy + Debug + Eq + Display + FromStr] Backend;
    }

    calls! {
        Words::generate() -> Result<Words, KeyringError>;
        Words::parse(&str) -> Result<Words, KeyringError>;
        Words::reveal(&Words) -> &str;
        Words::derive(&Words, &HdPath) -> Result<Key, KeyringError>;
        HdPath::cosmos(u32, u32) -> Result<HdPath, KeyringError>;
        Key::from_hex(&str) -> Result<Key, KeyringError>;
        Key::to_hex_unprotected(&Key) -> Zeroizing<String>;
        Key::from_encrypted_pem(&str, &str) -> Result<Key, KeyringError>;
        Key::to_encrypted_pem(&Key, &str) -> Result<Zeroizing<String>, KeyringError>;
        Key::public(&Key) -> PublicKey;
        Key::signing_key(&Key) -> SigningKey;
        Key::sign(&Key, &[u8]) -> Vec<u8>;
        PublicKey::to_bytes(&PublicKey) -> Vec<u8>;
        PublicKey::address(&PublicKey, &str) -> Result<AccountId, mars_client::Error>;
        Keyring::new(&Path, Backend) -> Keyring;
        Keyring::backend(&Keyring) -> Backend;
        Keyring::require_free(&Keyring, &str) -> Result<(), KeyringError>;
        Keyring::add(&Keyring, &str, &Key, Option<&str>) -> Result<KeyInfo, KeyringError>;
        Keyring::list(&Keyring) -> Result<Vec<KeyInfo>, KeyringError>;
        Keyring::show(&Keyring, &str) -> Result<KeyInfo, KeyringError>;
        Keyring::find(&Keyring, &str, &str) -> Result<KeyInfo, KeyringError>;
        Keyring::open(&Keyring, &str, Option<&str>) -> Result<Key, KeyringError>;
        Keyring::delete(&Keyring, &str) -> Result<(), KeyringError>;
    }
}

mod list {
    use mars_client::Error;
    use mars_client::chain::Chain;
    use mars_client::list::{PAGE, campaigns, dates, loans, merchants, pools, tokens};
    use mars_types::airdrop::CampaignResponse;
    use mars_types::fixed_income::{DatesResponse, LoanResponse};
    use mars_types::payments::MerchantResponse;
    use mars_types::swap::PoolResponse;

    constants! {
        PAGE: Option<u32>;
    }

    calls! {
        pools(&Chain, &str).await -> Result<Vec<PoolResponse>, Error>;
        campaigns(&Chain, &str).await -> Result<Vec<CampaignResponse>, Error>;
        merchants(&Chain, &str).await -> Result<Vec<MerchantResponse>, Error>;
        tokens(&Chain, &str, Option<&str>).await -> Result<Vec<String>, Error>;
        dates(&Chain, &str).await -> Result<DatesResponse, Error>;
        loans(&Chain, &str, u64, Option<u32>).await -> Result<Vec<LoanResponse>, Error>;
    }
}

mod message {
    use std::fmt::{Debug, Display};

    use cosmrs::Any;
    use cosmrs::proto::cosmos::base::v1beta1::Coin;
    use mars_client::Error;
    use mars_client::message::{
        Instance, bank_send, coins, describe, execute, execute_raw, instantiate, instantiate2, migrate,
        set_admin, store_code,
    };
    use serde::Serialize;
    use serde_json::Value;

    constructs! {
        Instance<String> { code_id: u64, label: String, admin: Option<String>, msg: String, funds: Vec<Coin> }
    }

    implements! {
        [Clone + Debug] Instance<String>;
    }

    calls! {
        bank_send(&str, &str, Vec<Coin>) -> Any;
        store_code(&str, &[u8]) -> Result<Any, Error>;
        [M: Display] instantiate(&str, Instance<M>) -> Any;
        [M: Display] instantiate2(&str, Instance<M>, &[u8]) -> Any;
        [I1: Serialize] execute(&str, &str, &I1, Vec<Coin>) -> Result<Any, Error>;
        execute_raw(&str, &str, Vec<u8>, Vec<Coin>) -> Any;
        [I1: Display] migrate(&str, &str, u64, &I1) -> Any;
        set_admin(&str, &str, Option<&str>) -> Any;
        describe(&Any) -> Value;
        coins(&[Coin]) -> Value;
    }
}

mod moment {
    use std::error::Error;
    use std::fmt::Debug;
    use std::str::FromStr;
    use std::time::Duration;

    use mars_client::moment::{
        BlockTime, LAST, LONGEST, MAX_DURATION, MAX_TIMESTAMP, Moment, MomentError, date, duration, interval,
        seconds,
    };

    constants! {
        MAX_DURATION: Duration;
        MAX_TIMESTAMP: u64;
    }

    matches_variants! {
        MomentError {
            Duration { text: String },
            Long { text: String },
            Fraction { text: String },
            Nothing { text: String },
            Moment { text: String },
            Zone { text: String },
            Unit { text: String, unit: &'static str, seconds: u64 },
            Early { text: String },
            Late { text: String },
        }
        Moment { After(Duration), At(u64) }
        BlockTime { After(Duration), At(u64) }
    }

    implements! {
        [Clone + Eq + Error] MomentError;
        [Copy + Debug + Eq + FromStr] Moment, BlockTime;
    }

    calls! {
        duration(&str) -> Result<Duration, MomentError>;
        seconds(&str) -> Result<Duration, MomentError>;
        interval(&str) -> Result<Duration, MomentError>;
        Moment::after(Moment, u64) -> u64;
        date(&str) -> Result<u64, MomentError>;
    }
}

mod network {
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    use std::path::Path;
    use std::str::FromStr;

    use cosmwasm_std::Decimal;
    use mars_client::Error;
    use mars_client::network::{
        Api, Apis, Asset, Contract, DenomUnit, FeeToken, Fees, GasPrice, Mars, Network,
    };
    use serde::Serialize;
    use serde::de::DeserializeOwned;
    use serde_json::{Map, Number, Value};

    constructs! {
        Network { chain_name: Option<String>, chain_id: String, bech32_prefix: String, fees: Fees, apis: Apis,
            assets: Vec<Asset>, mars: Mars, other: Map<String, Value> }
        Fees { fee_tokens: Vec<FeeToken> }
        FeeToken { denom: String, fixed_min_gas_price: Option<Number>, low_gas_price: Option<Number>,
            average_gas_price: Option<Number>, high_gas_price: Option<Number> }
        Apis { rpc: Vec<Api>, rest: Vec<Api>, grpc: Vec<Api> }
        Api { address: String, other: Map<String, Value> }
        Asset { denom_units: Vec<DenomUnit>, base: String, display: String, name: String, symbol: String,
            type_asset: String, address: Option<String>, other: Map<String, Value> }
        DenomUnit { denom: String, exponent: u32, aliases: Vec<String> }
        Mars { keyring_backend: Option<String>, contracts: BTreeMap<String, Contract>, chains: Vec<Network>,
            other: Map<String, Value> }
        Contract { address: String, code_id: u64, checksum: String }
        GasPrice { amount: Decimal, denom: String }
    }

    implements! {
        [Clone + Debug + Serialize + DeserializeOwned] Network, FeeToken, Api;
        [Clone + Debug + Default + Serialize + DeserializeOwned] Fees, Apis, Mars;
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned] Asset, DenomUnit;
        [Clone + Debug + Eq + Serialize + DeserializeOwned] Contract;
        [Clone + Debug + Eq + FromStr] GasPrice;
    }

    calls! {
        Network::load(&Path) -> Result<Network, Error>;
        Network::save(&Network, &Path) -> Result<(), Error>;
        Network::rpc(&Network) -> Option<&str>;
        Network::contract(&Network, &str) -> Result<&Contract, Error>;
        Network::native_asset(&Network, &str) -> Option<&Asset>;
        Network::cw20_asset(&Network, &str) -> Option<&Asset>;
        Network::put_asset(&mut Network, Asset);
        FeeToken::gas_price(&FeeToken) -> Result<GasPrice, Error>;
        Asset::native(&str, &str, u32) -> Asset;
        Asset::cw20(&str, &str, u32) -> Asset;
        Asset::cw20_address(&Asset) -> Option<&str>;
        Asset::decimals(&Asset) -> u32;
        Asset::units(&Asset) -> _;
        GasPrice::in_base_units(GasPrice, &[Asset]) -> Result<GasPrice, Error>;
    }
}

mod pauses {
    use mars_client::Error;
    use mars_client::chain::Chain;
    use mars_client::network::Network;
    use mars_client::pauses::query;
    use mars_types::pause::PauseEntry;
    use serde_json::Value;

    calls! {
        query(&Chain, &Network, &str).await -> Result<Vec<PauseEntry<Value>>, Error>;
    }
}

mod proposal {
    use std::fmt::Debug;
    use std::path::Path;

    use cosmwasm_std::CosmosMsg;
    use mars_client::chain::Chain;
    use mars_client::network::Asset;
    use mars_client::proposal::{Action, DryRun, Names, Proposal, Simulated, TEMPLATES, dry_run};
    use mars_client::{Error, Refused};
    use serde::Serialize;
    use serde::de::DeserializeOwned;
    use serde_json::Value;

    constants! {
        TEMPLATES: &[(&str, &str)];
    }

    aliases! {
        Names<'static> = dyn Fn(&str) -> Result<String, Error> + Sync + 'static;
    }

    reads! {
        Proposal { title: String, description: String, messages: Vec<Action> }
        DryRun { outcome: Simulated, text: String }
    }

    matches_variants! {
        Action {
            Execute { contract: String, msg: Value, funds: Option<String> },
            CallDao { contract: String, msg: Value },
            Send { to: String, amount: String, msg: Option<Value> },
            Migrate { contract: String, code_id: u64, msg: Value },
            SetAdmin { contract: String, admin: String },
        }
        Simulated { Succeeds, Fails(Refused), Unknown }
    }

    implements! {
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned] Proposal, Action;
        [Clone + Debug + Eq] DryRun, Simulated;
    }

    calls! {
        Proposal::load(&Path) -> Result<Proposal, Error>;
        Proposal::to_toml(&Proposal) -> Result<String, Error>;
        Proposal::messages(&Proposal, &Names<'_>, &[Asset]) -> Result<Vec<CosmosMsg>, Error>;
        dry_run(&Chain, &str, &[CosmosMsg]).await -> Result<DryRun, Error>;
    }
}

mod route {
    use std::fmt::Debug;

    use mars_client::route::{Goal, Route, best};
    use mars_types::AssetUnchecked;
    use mars_types::swap::{Hop, PoolResponse};

    constructs_variants! {
        Goal { Sell(u128), Buy(u128) }
    }

    reads! {
        Route { hops: Vec<Hop>, amount: u128 }
    }

    implements! {
        [Copy + Debug + Eq] Goal;
        [Clone + Debug + PartialEq] Route;
    }

    calls! {
        best(&[PoolResponse], &AssetUnchecked, &AssetUnchecked, Goal) -> Option<Route>;
    }
}

mod rpc {
    use std::fmt::Debug;
    use std::time::Duration;

    use mars_client::rpc::{METHOD_NOT_FOUND, RpcClient, RpcError, is_local};
    use reqwest::Url;
    use serde::de::DeserializeOwned;
    use serde_json::Value;

    constants! {
        METHOD_NOT_FOUND: i64;
    }

    matches_variants! {
        RpcError {
            Unreachable(String),
            Protocol(String),
            Refused { code: i64, message: String, data: String },
        }
    }

    implements! {
        [Clone + Debug] RpcClient;
        [std::error::Error] RpcError;
    }

    calls! {
        RpcClient::new(&str, Duration) -> Result<RpcClient, mars_client::Error>;
        [T: DeserializeOwned] RpcClient::call(&RpcClient, &str, Value).await -> Result<T, RpcError>;
        RpcClient::download(&RpcClient, &str).await -> Result<Vec<u8>, RpcError>;
        RpcClient::upload(&RpcClient, &str, Vec<u8>).await -> Result<Value, RpcError>;
        is_local(&Url) -> bool;
    }
}

mod text {
    use std::path::Path;

    use mars_client::text::{TextError, decode, read, unix_lines};

    matches_variants! {
        TextError { CodePage { line: usize, byte: u8 }, Utf16 { line: usize }, Binary { line: usize } }
    }

    implements! {
        [Copy + Eq + std::error::Error] TextError;
    }

    calls! {
        read(&str, &Path) -> Result<String, mars_client::Error>;
        decode(&[u8]) -> Result<String, TextError>;
        unix_lines(&str) -> String;
    }
}

mod tx {
    use std::fmt::Debug;
    use std::path::PathBuf;
    use std::time::Duration;

    use cosmrs::proto::cosmos::base::v1beta1::Coin;
    use cosmrs::{AccountId, Any};
    use cosmwasm_std::Decimal;
    use mars_client::Error;
    use mars_client::chain::{Chain, Included};
    use mars_client::keyring::{Key, PublicKey};
    use mars_client::network::GasPrice;
    use mars_client::tx::{
        Estimate, FeeChoice, GAS_ADJUSTMENT, GAS_AFTER_RUNNING_OUT, Gas, OUT_OF_GAS_ADJUSTMENT, Progress,
        Signer, TxOptions, hash, simulate_for_contract,
    };

    constants! {
        GAS_ADJUSTMENT: Decimal;
        OUT_OF_GAS_ADJUSTMENT: Decimal;
    }

    constructs! {
        TxOptions { gas: Gas, fee: FeeChoice, note: String }
    }

    constructs_variants! {
        Gas { Auto { adjustment: Decimal }, Exactly(u64) }
        FeeChoice { AtPrice(GasPrice), Coins(Vec<Coin>) }
        Progress {
            SequenceCorrected { expected: u64 },
            Broadcast { txhash: String },
            OutOfGas { txhash: String, gas_used: u64, gas_limit: u64 },
        }
    }

    reads! {
        Estimate { gas_used: Option<u64>, gas_limit: u64, fee: Vec<Coin> }
    }

    implements! {
        [Copy + Debug + Eq] Gas;
        [Clone + Debug] FeeChoice, TxOptions, Estimate;
        [Clone + Debug + Eq] Progress;
    }

    calls! {
        Signer::new(Chain, &str, &str, Key) -> Result<Signer, Error>;
        Signer::watch_only(Chain, &str, &str, PublicKey) -> Result<Signer, Error>;
        Signer::unsigned(Chain, &str, AccountId) -> Signer;
        Signer::with_lock_file(Signer, PathBuf) -> Signer;
        Signer::taking_turns(Signer, PathBuf) -> Signer;
        Signer::valid_for(Signer, u64) -> Signer;
        Signer::watching(Chain, &str, &str, PublicKey) -> Result<Signer, Error>;
        Signer::address(&Signer) -> &AccountId;
        Signer::estimate(&Signer, &[Any], &TxOptions).await -> Result<Estimate, Error>;
        Signer::simulate(&Signer, &[Any], &str).await -> Result<u64, Error>;
        Signer::broadcast(&Signer, &[Any], &TxOptions, &(dyn Fn(Progress) + Sync)).await
            -> Result<String, Error>;
        Signer::send(&Signer, &[Any], &TxOptions, Duration, &(dyn Fn(Progress) + Sync)).await
            -> Result<Included, Error>;
        simulate_for_contract(&Chain, &[Any]).await -> Result<u64, Error>;
        hash(&[u8]) -> String;
    }
}

mod wasm {
    use cosmrs::AccountId;
    use mars_client::Error;
    use mars_client::wasm::{checksum, compress, decompress, predict_address};

    calls! {
        checksum(&[u8]) -> [u8; 32];
        compress(&[u8]) -> Result<Vec<u8>, Error>;
        decompress(&[u8]) -> Result<Vec<u8>, Error>;
        predict_address(&[u8], &AccountId, &[u8]) -> Result<AccountId, Error>;
    }
}
