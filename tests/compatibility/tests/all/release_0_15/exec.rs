//! `mars-exec` as released in 0.15.0.

mod app {
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    use std::sync::Arc;

    use cosmos_sdk_proto::Any;
    use mars_codec::error::Error;
    use mars_codec::event::Event;
    use mars_codec::tx::Msg;
    use mars_exec::app::{App, Handled, TxResult};
    use mars_exec::context::{BlockInfo, Ctx, GasPrice, Mode};
    use mars_exec::store::Working;
    use mars_exec::wasm::Vm;

    constructs! {
        TxResult { code: u32, codespace: String, log: String, data: Vec<u8>, gas_wanted: u64, gas_used: u64,
            events: Vec<Event> }
    }

    reads! {
        App { chain_id: String, prefix: String, authority: String, bond_denom: String,
            unordered_enabled: bool, vm: Vm }
        Handled { events: Vec<Event>, response: Any }
    }

    implements! {
        [Debug] Handled;
        [Clone + Debug + Eq] TxResult;
    }

    calls! {
        App::new(&str, &str, &str, Vm) -> App;
        App::is_blocked(&App, &[u8]) -> bool;
        App::require_enabled(&App, &Ctx, &str) -> Result<(), Error>;
        App::validate_basic(&App, &Ctx, &Msg) -> Result<(), Error>;
        App::route(&App, &Ctx, &Msg) -> Result<Handled, Error>;
        App::context(&Arc<App>, Working, Arc<BlockInfo>, Mode, Arc<[GasPrice]>) -> Ctx;
        App::run_tx(&App, &Ctx, &[u8]) -> TxResult;
        App::begin_block(&App, &Ctx) -> Result<Vec<Event>, Error>;
        App::end_block(&App, &Ctx) -> Result<(), Error>;
        App::module_accounts(&App) -> BTreeMap<&'static str, Vec<u8>>;
        TxResult::is_ok(&TxResult) -> bool;
    }
}

mod auth {
    use std::fmt::Debug;

    use cosmos_sdk_proto::Any;
    use cosmos_sdk_proto::cosmos::auth::v1beta1::{BaseAccount, ModuleAccount, MsgUpdateParams, Params};
    use cosmos_sdk_proto::cosmos::vesting::v1beta1::{
        BaseVestingAccount, ContinuousVestingAccount, DelayedVestingAccount, PeriodicVestingAccount,
        PermanentLockedAccount,
    };
    use mars_codec::coin::Coin;
    use mars_codec::error::Error;
    use mars_codec::tx::{PubKey, Tx};
    use mars_exec::auth::{
        ACCOUNTS, Account, AnteOutcome, PARAMS, TX_COUNTER, address_by_number, default_params, fee_at, get,
        get_module_address, has, module_names, module_permissions, new_account, next_number, params, put,
        put_module, run, update_params, verify_ahead,
    };
    use mars_exec::context::{Ctx, GasPrice};

    constants! {
        ACCOUNTS: &[u8];
        PARAMS: &[u8];
        TX_COUNTER: &[u8];
    }

    constructs_variants! {
        Account {
            Base(BaseAccount),
            Module(ModuleAccount),
            Continuous(ContinuousVestingAccount),
            Delayed(DelayedVestingAccount),
            Periodic(PeriodicVestingAccount),
            Locked(PermanentLockedAccount),
        }
    }

    reads! {
        AnteOutcome { ctx: Ctx, result: Result<(), Error> }
    }

    implements! {
        [Clone + Debug + PartialEq] Account;
    }

    calls! {
        Account::decode(&Any) -> Result<Account, Error>;
        Account::to_any(&Account) -> Any;
        Account::base(&Account) -> Option<&BaseAccount>;
        Account::vesting(&Account) -> Option<&BaseVestingAccount>;
        Account::sequence(&Account) -> u64;
        Account::number(&Account) -> u64;
        Account::pub_key(&Account) -> Result<Option<PubKey>, Error>;
        Account::set_pub_key(&mut Account, &PubKey);
        Account::set_sequence(&mut Account, u64);
        address_by_number(&Ctx, u64) -> Result<Option<Vec<u8>>, Error>;
        default_params() -> Params;
        get(&Ctx, &[u8]) -> Result<Option<Account>, Error>;
        get_module_address(&Ctx, &str) -> Result<Vec<u8>, Error>;
        has(&Ctx, &[u8]) -> Result<bool, Error>;
        module_names() -> _;
        module_permissions(&str) -> Option<&'static [&'static str]>;
        new_account(&Ctx, &[u8]) -> Result<Account, Error>;
        next_number(&Ctx) -> Result<u64, Error>;
        params(&Ctx) -> Result<Params, Error>;
        put(&Ctx, &[u8], &Account) -> Result<(), Error>;
        put_module(&Ctx, &str) -> Result<(), Error>;
        update_params(&Ctx, &MsgUpdateParams) -> Result<(), Error>;
        fee_at(&GasPrice, u64) -> Result<Coin, Error>;
        run(&Ctx, &Tx) -> AnteOutcome;
        verify_ahead(&Ctx, &Tx) -> Result<(), Error>;
    }
}

mod auth_vesting {
    use cosmos_sdk_proto::cosmos::vesting::v1beta1::{
        MsgCreatePeriodicVestingAccount, MsgCreatePermanentLockedAccount, MsgCreateVestingAccount,
    };
    use mars_codec::coin::Coin;
    use mars_codec::error::Error;
    use mars_exec::auth::Account;
    use mars_exec::auth::vesting::{create, create_locked, create_periodic, locked};
    use mars_exec::context::{Ctx, Time};

    calls! {
        locked(&Account, Time) -> Vec<Coin>;
        create(&Ctx, &MsgCreateVestingAccount) -> Result<(), Error>;
        create_locked(&Ctx, &MsgCreatePermanentLockedAccount) -> Result<(), Error>;
        create_periodic(&Ctx, &MsgCreatePeriodicVestingAccount) -> Result<(), Error>;
    }
}

mod authz {
    use cosmos_sdk_proto::Any;
    use cosmos_sdk_proto::cosmos::authz::v1beta1::{MsgExec, MsgGrant, MsgRevoke};
    use mars_codec::error::{Error, Kind};
    use mars_exec::authz::{GRANTS, NOT_FOUND, exec, grant, remove_expired, revoke};
    use mars_exec::context::Ctx;

    constants! {
        NOT_FOUND: Kind;
        GRANTS: u8;
    }

    calls! {
        grant(&Ctx, &MsgGrant) -> Result<Any, Error>;
        remove_expired(&Ctx) -> Result<(), Error>;
        revoke(&Ctx, &MsgRevoke) -> Result<Any, Error>;
        exec(&Ctx, &MsgExec) -> Result<Any, Error>;
    }
}

mod bank {
    use cosmos_sdk_proto::cosmos::bank::v1beta1::{
        Metadata, MsgMultiSend, MsgSend, MsgSetSendEnabled, MsgUpdateParams, Params,
    };
    use cosmwasm_std_vm::Uint256;
    use mars_codec::error::Error;
    use mars_exec::bank::{
        ALL_METADATA, ALL_SEND_ENABLED, PARAMS, SUPPLIES, all_metadata, amount, amount_of, balance, balances,
        balances_of, burn, handle_multi_send, handle_send, holders_of, locked, metadata, mint, overwrite,
        params, require_receiver, require_send_enabled, send, send_to_module, set_metadata, set_send_enabled,
        supplies, supply, update_params, validated,
    };
    use mars_exec::context::Ctx;

    constants! {
        PARAMS: &[u8];
        SUPPLIES: &[u8];
        ALL_METADATA: &[u8];
        ALL_SEND_ENABLED: &[u8];
    }

    calls! {
        balances_of(&[u8]) -> Vec<u8>;
        holders_of(&str) -> Vec<u8>;
        amount(&[u8]) -> Uint256;
        balance(&Ctx, &[u8], &str) -> Result<Uint256, Error>;
        balances(&Ctx, &[u8]) -> Result<Vec<mars_codec::coin::Coin>, Error>;
        supply(&Ctx, &str) -> Result<Uint256, Error>;
        supplies(&Ctx) -> Result<Vec<mars_codec::coin::Coin>, Error>;
        metadata(&Ctx, &str) -> Result<Option<Metadata>, Error>;
        set_metadata(&Ctx, &Metadata) -> Result<(), Error>;
        params(&Ctx) -> Result<Params, Error>;
        locked(&Ctx, &[u8]) -> Result<Vec<mars_codec::coin::Coin>, Error>;
        amount_of(&[mars_codec::coin::Coin], &str) -> Uint256;
        send(&Ctx, &[u8], &[u8], &[mars_codec::coin::Coin]) -> Result<(), Error>;
        send_to_module(&Ctx, &[u8], &str, &[mars_codec::coin::Coin]) -> Result<(), Error>;
        mint(&Ctx, &[u8], &[mars_codec::coin::Coin]) -> Result<(), Error>;
        burn(&Ctx, &str, &[mars_codec::coin::Coin]) -> Result<(), Error>;
        overwrite(&Ctx, &[u8], &mars_codec::coin::Coin) -> Result<(), Error>;
        [I1: IntoIterator<Item = &'static str>] require_send_enabled(&Ctx, I1) -> Result<(), Error>;
        validated(&[cosmos_sdk_proto::cosmos::base::v1beta1::Coin])
            -> Result<Vec<mars_codec::coin::Coin>, Error>;
        update_params(&Ctx, &MsgUpdateParams) -> Result<(), Error>;
        set_send_enabled(&Ctx, &MsgSetSendEnabled) -> Result<(), Error>;
        handle_send(&Ctx, &MsgSend) -> Result<(), Error>;
        require_receiver(&Ctx, &[u8], &str) -> Result<(), Error>;
        handle_multi_send(&Ctx, &MsgMultiSend) -> Result<(), Error>;
        all_metadata(&Ctx, Option<Vec<u8>>, u64, bool) -> Result<(Vec<Metadata>, Vec<u8>), Error>;
    }
}

mod context {
    use std::fmt::Debug;
    use std::sync::Arc;

    use cosmwasm_std_vm::Uint256;
    use mars_codec::error::Error;
    use mars_codec::event::{Event, Events};
    use mars_exec::app::App;
    use mars_exec::context::{BlockInfo, Ctx, GasPrice, LoadedCodes, Mode, Policy, Time, TxInfo};
    use mars_exec::gas::GasMeter;
    use mars_exec::overrides::Overrides;
    use mars_exec::store::{Kv, StoreKey, Working};
    use mars_exec::trace::{Action, Recorder};

    constructs! {
        Time { 0: u64 }
        BlockInfo { height: u64, time: Time, gas: GasMeter, max_gas: Option<u64> }
        TxInfo { bytes: Arc<[u8]>, hash: [u8; 32], counter: Option<u32>, loaded: LoadedCodes }
        Ctx { app: Arc<App>, working: Working, gas: GasMeter, events: Events, block: Arc<BlockInfo>,
            tx: Option<TxInfo>, mode: Mode, min_gas_prices: Arc<[GasPrice]>, may_make_any: bool,
            call_depth: u32, query_depth: u32, recorder: Option<Recorder> }
        GasPrice { denom: String, atomics: Uint256 }
    }

    constructs_variants! {
        Mode { Check, Simulate, Finalize, Query }
    }

    matches_variants! {
        Policy { Sender, Authority }
    }

    implements! {
        [Copy + Debug + Eq] Mode, Policy;
        [Copy + Debug + Ord] Time;
        [Clone + Debug] BlockInfo, TxInfo, Ctx;
        [Clone + Debug + Default] LoadedCodes;
        [Clone + Debug + Eq] GasPrice;
    }

    calls! {
        BlockInfo::new(u64, Time, Option<u64>) -> BlockInfo;
        LoadedCodes::load(&LoadedCodes, [u8; 32]) -> bool;
        Ctx::kv(&Ctx, StoreKey) -> Kv;
        Ctx::with_gas(&Ctx, GasMeter) -> Ctx;
        Ctx::with_events(&Ctx, Events) -> Ctx;
        Ctx::fork(&Ctx) -> Ctx;
        Ctx::absorb(&Ctx, &Ctx);
        Ctx::emit(&Ctx, Event);
        [T, I1: FnOnce() -> Action, I2: FnOnce() -> Result<T, Error>] Ctx::recorded(&Ctx, I1, I2)
            -> Result<T, Error>;
        [I1: FnOnce(&mut Action)] Ctx::amend(&Ctx, I1);
        Ctx::overrides(&Ctx) -> Overrides;
        Ctx::simulate(&Ctx) -> bool;
        Ctx::text(&Ctx, &[u8]) -> String;
        Ctx::account_address(&Ctx, &str) -> Result<Vec<u8>, Error>;
        Ctx::address(&Ctx, &str) -> Result<Vec<u8>, Error>;
    }
}

mod expiry {
    use cosmos_sdk_proto::Timestamp;
    use mars_codec::error::Error;
    use mars_exec::context::Ctx;
    use mars_exec::expiry::{ended, key, nanos, parties, with_length};
    use mars_exec::store::StoreKey;

    calls! {
        with_length(&[u8]) -> Vec<u8>;
        nanos(&Timestamp) -> u64;
        key(u8, &Timestamp, &[u8], &[u8]) -> Vec<u8>;
        parties(&[u8]) -> &[u8];
        ended(&Ctx, StoreKey, u8, usize) -> Result<Vec<Vec<u8>>, Error>;
    }
}

mod feegrant {
    use cosmos_sdk_proto::Any;
    use cosmos_sdk_proto::cosmos::feegrant::v1beta1::{
        Grant, MsgGrantAllowance, MsgPruneAllowances, MsgRevokeAllowance,
    };
    use mars_codec::coin::Coin;
    use mars_codec::error::Error;
    use mars_codec::tx::Msg;
    use mars_exec::context::Ctx;
    use mars_exec::feegrant::{
        ALLOWANCES, allowance, grant, of_grantee, prune, remove_expired, revoke, use_granted_fees,
    };

    constants! {
        ALLOWANCES: u8;
    }

    calls! {
        of_grantee(&[u8]) -> Vec<u8>;
        allowance(&Ctx, &[u8], &[u8]) -> Result<Grant, Error>;
        grant(&Ctx, &MsgGrantAllowance) -> Result<Any, Error>;
        remove_expired(&Ctx, usize) -> Result<(), Error>;
        prune(&Ctx, &MsgPruneAllowances) -> Result<Any, Error>;
        revoke(&Ctx, &MsgRevokeAllowance) -> Result<Any, Error>;
        use_granted_fees(&Ctx, &[u8], &[u8], &[Coin], &[Msg]) -> Result<(), Error>;
    }
}

mod gas {
    use std::fmt::Debug;

    use mars_codec::error::Error;
    use mars_exec::gas::{GasMeter, length};

    implements! {
        [Clone + Debug] GasMeter;
    }

    calls! {
        GasMeter::limited(u64) -> GasMeter;
        GasMeter::guarded(u64) -> GasMeter;
        GasMeter::infinite() -> GasMeter;
        GasMeter::consume(&GasMeter, u64, &'static str) -> Result<(), Error>;
        GasMeter::consumed(&GasMeter) -> u64;
        GasMeter::consumed_to_limit(&GasMeter) -> u64;
        GasMeter::limit(&GasMeter) -> u64;
        GasMeter::reported_limit(&GasMeter) -> u64;
        GasMeter::told_limit(&GasMeter) -> u64;
        GasMeter::is_limited(&GasMeter) -> bool;
        GasMeter::remaining(&GasMeter) -> u64;
        GasMeter::is_out_of_gas(&GasMeter) -> bool;
        length(&[u8]) -> u64;
    }
}

mod genesis {
    use std::fmt::Debug;

    use mars_codec::error::Error;
    use mars_exec::context::{Ctx, GasPrice};
    use mars_exec::genesis::{
        Genesis, GenesisAccount, GenesisMetadata, MAX_BYTES, consensus_params_json, gas_prices,
    };
    use serde::Serialize;
    use serde::de::DeserializeOwned;
    use serde_json::Value;

    constants! {
        MAX_BYTES: i64;
    }

    constructs! {
        Genesis { chain_id: String, prefix: String, time: u64, initial_height: u64, bond_denom: String,
            min_gas_prices: String, max_block_gas: Option<u64>, accounts: Vec<GenesisAccount>,
            metadata: Vec<GenesisMetadata> }
        GenesisAccount { address: String, coins: String }
        GenesisMetadata { denom: String, display: String, exponent: u32, name: String }
    }

    implements! {
        [Clone + Debug + Eq + Serialize + DeserializeOwned] Genesis, GenesisAccount, GenesisMetadata;
    }

    calls! {
        [I1: Into<String>, I2: Into<String>, I3: Into<String>] Genesis::new(I1, I2, I3) -> Genesis;
        [I1: Into<String>, I2: Into<String>] Genesis::with_account(Genesis, I1, I2) -> Genesis;
        Genesis::validator_seed(&Genesis) -> [u8; 32];
        Genesis::gas_prices(&Genesis) -> Result<Vec<GasPrice>, Error>;
        Genesis::to_json(&Genesis) -> Value;
        Genesis::write(&Genesis, &Ctx) -> Result<(), Error>;
        gas_prices(&str) -> Result<Vec<GasPrice>, Error>;
        consensus_params_json(Option<u64>) -> Value;
    }
}

mod overrides {
    use std::sync::Arc;

    use mars_codec::error::Error;
    use mars_exec::context::GasPrice;
    use mars_exec::overrides::Overrides;
    use mars_exec::store::{State, Working};

    calls! {
        Overrides::of(&Working) -> Overrides;
        Overrides::of_state(&State) -> Overrides;
        Overrides::is_impersonated(&Overrides, &[u8]) -> Result<bool, Error>;
        Overrides::impersonate(&Overrides, &[u8], bool) -> Result<(), Error>;
        Overrides::is_everyone_impersonated(&Overrides) -> Result<bool, Error>;
        Overrides::impersonate_everyone(&Overrides, bool) -> Result<(), Error>;
        Overrides::impersonated(&Overrides) -> Result<Vec<Vec<u8>>, Error>;
        Overrides::stop_impersonating(&Overrides) -> Result<(), Error>;
        Overrides::gas_prices(&Overrides) -> Option<Arc<[GasPrice]>>;
        Overrides::gas_prices_text(&Overrides) -> Result<Option<String>, Error>;
        Overrides::set_gas_prices(&Overrides, &str) -> Result<(), Error>;
        Overrides::max_block_gas(&Overrides) -> Option<Option<u64>>;
        Overrides::set_max_block_gas(&Overrides, Option<u64>) -> Result<(), Error>;
    }
}

mod page {
    use std::fmt::Debug;

    use cosmos_sdk_proto::cosmos::base::query::v1beta1::{PageRequest, PageResponse};
    use mars_codec::error::{Error, GrpcCode};
    use mars_exec::page::{BOTH, DEFAULT_LIMIT, Paging, page};
    use mars_exec::store::Kv;

    constants! {
        DEFAULT_LIMIT: u64;
        BOTH: &str;
    }

    constructs_variants! {
        Paging { Collection, Store }
    }

    implements! {
        [Copy + Debug + Eq] Paging;
    }

    calls! {
        [T, I1: FnMut(&[u8], &[u8]) -> Result<Option<T>, Error>] page(&Kv, Option<&PageRequest>, Paging,
            GrpcCode, I1) -> Result<(Vec<T>, PageResponse), Error>;
    }
}

mod store {
    use std::fmt::Debug;
    use std::sync::Arc;

    use mars_codec::error::Error;
    use mars_exec::gas::GasMeter;
    use mars_exec::store::{Bytes, Change, Cursor, Kv, Order, State, StoreKey, Working};

    aliases! {
        Bytes = Arc<[u8]>;
        Change = (Bytes, Option<Bytes>);
    }

    constructs_variants! {
        StoreKey { Auth, Bank, Wasm, Circuit, Authz, Feegrant, Dev }
        Order { Ascending, Descending }
    }

    implements! {
        [Copy + Debug + Eq] StoreKey, Order;
        [Clone + Debug + Default] State;
        [Clone + Debug] Working, Kv;
        [Debug] Cursor;
    }

    calls! {
        StoreKey::name(StoreKey) -> &'static str;
        StoreKey::by_name(&str) -> Option<StoreKey>;
        [I1: IntoIterator<Item = (Bytes, Bytes)>] State::from_entries(I1) -> State;
        State::entries(&State) -> _;
        State::len(&State) -> usize;
        State::is_empty(&State) -> bool;
        State::apply(&mut State, &[Change]);
        State::changes_to(&State, &State) -> Vec<Change>;
        State::ptr_eq(&State, &State) -> bool;
        Working::new(State) -> Working;
        Working::fork(&Working) -> Working;
        Working::settle(&Working) -> (State, Vec<Change>);
        Working::replace(&Working, &Working);
        Kv::new(Working, GasMeter, StoreKey) -> Kv;
        Kv::narrow(Kv, &[u8]) -> Kv;
        Kv::gas(&Kv) -> &GasMeter;
        Kv::get(&Kv, &[u8]) -> Result<Option<Bytes>, Error>;
        Kv::has(&Kv, &[u8]) -> Result<bool, Error>;
        Kv::set(&Kv, &[u8], &[u8]) -> Result<(), Error>;
        Kv::delete(&Kv, &[u8]) -> Result<(), Error>;
        Kv::iterate(&Kv, Option<&[u8]>, Option<&[u8]>, Order) -> Result<Cursor, Error>;
        Cursor::current(&Cursor) -> Option<(&[u8], &Bytes)>;
        Cursor::advance(&mut Cursor) -> Result<(), Error>;
    }
}

mod trace {
    use std::fmt::{Debug, Display};

    use mars_codec::error::{AbciError, Error};
    use mars_codec::event::Event;
    use mars_codec::tx::Msg;
    use mars_exec::app::TxResult;
    use mars_exec::context::Ctx;
    use mars_exec::trace::{Action, MAX_BYTES, MAX_STEPS, Recorder, Step, Trace};
    use mars_exec::wasm::types::{Reply, SubMsg};
    use mars_exec::wasm::vm::Call;
    use serde::Serialize;
    use serde::de::DeserializeOwned;
    use serde_json::Value;

    constants! {
        MAX_STEPS: usize;
        MAX_BYTES: usize;
    }

    constructs_variants! {
        Action {
            Checks,
            Message { message: Value },
            Call { contract: String, entry_point: String, info: Value, message: Value, answer: Value },
            SubMessage { id: u64, reply_on: String, gas_limit: Option<u64> },
            Reply { id: u64 },
            Query { request: Value, answer: Value, refusal: String },
            Read { key: String, value: Option<String> },
            Write { key: String, value: String },
            Remove { key: String },
            Scan { start: Option<String>, end: Option<String>, descending: bool },
            Next { key: String, value: String },
            Event { event: Event },
            Debug { text: String },
        }
    }

    reads! {
        Trace { hash: String, height: u64, index: Option<u32>, code: u32, codespace: String, log: String,
            gas_wanted: u64, gas_used: u64, events: Vec<Event>, steps: Vec<Step>, omitted: u64 }
        Step { depth: u32, action: Action, gas_used: u64, error: Option<AbciError> }
    }

    implements! {
        [Clone + Debug + PartialEq + Display + Serialize + DeserializeOwned] Trace, Action;
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned] Step;
        [Clone + Default] Recorder;
    }

    calls! {
        Action::message(&Msg) -> Action;
        Action::call(&Ctx, &[u8], &Call<'_>) -> Action;
        Action::sub_message(&SubMsg) -> Action;
        Action::reply(&Reply) -> Action;
        Action::query(&[u8]) -> Action;
        Action::answer(&mut Action, &[u8]);
        Action::refusal(&mut Action, &str);
        Action::read(&[u8], Option<&[u8]>) -> Action;
        Action::write(&[u8], &[u8]) -> Action;
        Action::remove(&[u8]) -> Action;
        Action::scan(Option<&[u8]>, Option<&[u8]>, bool) -> Action;
        Action::next(&[u8], &[u8]) -> Action;
        Recorder::begin(&Recorder, Action);
        Recorder::end(&Recorder, u64, Option<&Error>);
        [I1: FnOnce(&mut Action)] Recorder::amend(&Recorder, I1);
        Recorder::action(&Recorder, u64, Action);
        Recorder::event(&Recorder, &Event);
        Recorder::debug(&Recorder, &str);
        Recorder::finish(&Recorder, [u8; 32], u64, Option<u32>, TxResult) -> Trace;
    }
}

mod wasm {
    use std::error::Error;
    use std::fmt::Debug;
    use std::path::Path;
    use std::sync::Arc;

    use cosmwasm_vm::{AnalysisReport, Metrics};
    use mars_exec::context::Ctx;
    use mars_exec::wasm::vm::Invocation;
    use mars_exec::wasm::{CAPABILITIES, DebugSink, Salt, Vm, VmError, classic, predictable};

    constants! {
        CAPABILITIES: [&str; _];
    }

    aliases! {
        DebugSink = Arc<dyn Fn(&Ctx, &str, &str) + Send + Sync>;
    }

    constructs_variants! {
        Salt<'static> { Counted, Chosen { salt: &'static [u8], fixed_msg: bool } }
    }

    reads! {
        VmError { 0: String }
    }

    implements! {
        [Copy + Debug] Salt<'static>;
        [Clone + Eq + Error] VmError;
    }

    converts! {
        cosmwasm_vm::VmError => VmError;
    }

    calls! {
        classic(u64, u64) -> Vec<u8>;
        predictable(&[u8], &[u8], &[u8], &[u8]) -> Vec<u8>;
        Vm::new(&Path) -> Result<Vm, VmError>;
        Vm::set_debug(&Vm, Option<DebugSink>);
        Vm::cache_metrics(&Vm) -> Metrics;
        Vm::store(&Vm, &[u8], bool) -> Result<[u8; 32], VmError>;
        Vm::code(&Vm, &[u8]) -> Result<Vec<u8>, VmError>;
        Vm::pin_only(&Vm, &[Vec<u8>]) -> Result<(), VmError>;
        Vm::analyze(&Vm, &[u8]) -> Result<Arc<AnalysisReport>, VmError>;
        Vm::call(&Vm, &Ctx, &Invocation<'_>) -> (u64, Result<Vec<u8>, VmError>);
    }
}

mod wasm_authorization {
    use std::fmt::Debug;

    use cosmos_sdk_proto::Any;
    use cosmos_sdk_proto::cosmwasm::wasm::v1::{CodeGrant, ContractGrant};
    use mars_codec::error::Error;
    use mars_codec::tx::Msg;
    use mars_exec::context::Ctx;
    use mars_exec::wasm::authorization::{Authorization, Left};
    use prost::DecodeError;

    matches_variants! {
        Left { Everything, Nothing, Less(Any) }
        Authorization { Store(Vec<CodeGrant>), Execute(Vec<ContractGrant>), Migrate(Vec<ContractGrant>) }
    }

    implements! {
        [Clone + Debug + PartialEq] Left, Authorization;
    }

    calls! {
        Authorization::decode(&Any) -> Result<Option<Authorization>, DecodeError>;
        Authorization::type_url(&Authorization) -> String;
        Authorization::validate(&Authorization, &Ctx) -> Result<(), Error>;
        Authorization::accept(Authorization, &Ctx, &Msg) -> Result<Option<Left>, Error>;
    }
}

mod wasm_keeper {
    use std::fmt::Debug;

    use cosmos_sdk_proto::cosmos::base::v1beta1::Coin;
    use cosmos_sdk_proto::cosmwasm::wasm::v1::{AccessConfig, CodeInfo, Params};
    use mars_codec::error::Error;
    use mars_codec::proto::ContractInfo;
    use mars_codec::tx::Msg;
    use mars_exec::context::Ctx;
    use mars_exec::store::Kv;
    use mars_exec::wasm::keeper::{
        ANY_OF_ADDRESSES, CODES, EVERYBODY, MAX_CODE_BYTES, MOST_CODE_BYTES, NOBODY, NewContract, PARAMS,
        PINNED, POSITION, QUERY_GAS, Salt, by_code_prefix, by_creator_prefix, change_uploaders, checksums,
        code_info, contract_info, contract_store, default_params, execute, has_contract, history_prefix,
        instantiate, is_pinned, migrate, no_such_code, no_such_contract, params, pin, pinned_checksums,
        put_code, query_smart, query_smart_limited, require_authority, set_access, set_admin, set_label,
        set_params, store_code, store_prefix, sudo, unpin, validate_address, validate_basic, validate_json,
    };

    constants! {
        QUERY_GAS: u64;
        ANY_OF_ADDRESSES: i32;
        CODES: &[u8];
        EVERYBODY: i32;
        NOBODY: i32;
        PARAMS: &[u8];
        PINNED: &[u8];
        POSITION: usize;
        MAX_CODE_BYTES: usize;
    }

    constructs! {
        NewContract<'static> { code_id: u64, sender: &'static str, admin: &'static str, label: &'static str,
            msg: &'static [u8], funds: &'static [Coin], salt: Salt<'static> }
    }

    implements! {
        [Copy + Debug] NewContract<'static>;
    }

    calls! {
        [I1: FnOnce(&mut Vec<String>)] change_uploaders(&Ctx, &str, I1) -> Result<(), Error>;
        require_authority(&Ctx, &str) -> Result<(), Error>;
        set_access(&Ctx, u64, &str, &AccessConfig) -> Result<(), Error>;
        set_admin(&Ctx, &str, &str, &str) -> Result<(), Error>;
        set_label(&Ctx, &str, &str, &str) -> Result<(), Error>;
        pin(&Ctx, u64) -> Result<(), Error>;
        pinned_checksums(&Ctx, Option<u64>) -> Result<Vec<Vec<u8>>, Error>;
        store_code(&Ctx, &str, &[u8], Option<&AccessConfig>) -> Result<(u64, [u8; 32]), Error>;
        unpin(&Ctx, u64) -> Result<(), Error>;
        instantiate(&Ctx, NewContract<'_>) -> Result<(Vec<u8>, Vec<u8>), Error>;
        migrate(&Ctx, &str, &str, u64, &[u8]) -> Result<Vec<u8>, Error>;
        query_smart(&Ctx, &[u8], &[u8]) -> Result<Vec<u8>, Error>;
        query_smart_limited(&Ctx, &[u8], &[u8]) -> Result<Vec<u8>, Error>;
        sudo(&Ctx, &str, &[u8]) -> Result<Vec<u8>, Error>;
        by_code_prefix(u64) -> Vec<u8>;
        by_creator_prefix(&[u8]) -> Vec<u8>;
        checksums(&Ctx) -> Result<Vec<Vec<u8>>, Error>;
        code_info(&Ctx, u64) -> Result<Option<CodeInfo>, Error>;
        contract_info(&Ctx, &[u8]) -> Result<Option<ContractInfo>, Error>;
        contract_store(&Ctx, &[u8]) -> Kv;
        default_params() -> Params;
        has_contract(&Ctx, &[u8]) -> Result<bool, Error>;
        history_prefix(&[u8]) -> Vec<u8>;
        is_pinned(&Ctx, u64) -> Result<bool, Error>;
        no_such_code(u64) -> Error;
        no_such_contract(&str) -> Error;
        params(&Ctx) -> Result<Params, Error>;
        put_code(&Ctx, &[u8], u64) -> Result<(), Error>;
        set_params(&Ctx, &Params) -> Result<(), Error>;
        store_prefix(&[u8]) -> Vec<u8>;
        validate_address(&Ctx, &str, &str) -> Result<Vec<u8>, Error>;
        validate_basic(&Ctx, &Msg) -> Result<(), Error>;
        validate_json(&[u8]) -> Result<(), Error>;
    }
}

mod wasm_querier {
    use mars_codec::error::{Error, SystemError};
    use mars_exec::context::Ctx;
    use mars_exec::wasm::querier::{Answer, ask};

    matches_variants! {
        Answer { Ok(Vec<u8>), Refused(String), System(SystemError) }
    }

    calls! {
        ask(&Ctx, &[u8], &[u8], u64) -> Result<Answer, Error>;
    }
}

mod wasm_types {
    use std::fmt::Debug;

    use cosmwasm_std_vm::Binary;
    use mars_exec::wasm::types::{
        AdminMsg, AllMetadataQuery, AnyMsg, BalanceQuery, BankMsg, BankQuery, BlockInfo, BurnMsg,
        CodeInfoQuery, CodeInfoResponse, Coin, ContractAddress, ContractInfoQuery, ContractInfoResponse,
        ContractResult, CosmosMsg, DelegatorQuery, DenomQuery, DistributionQuery, Env, Event, EventAttribute,
        ExecuteMsg, IbcQuery, InstantiateMsg, MessageInfo, MigrateInfo, MigrateMsg, MsgResponse, PageRequest,
        QueryRequest, QueryResult, RawQuery, RawRangeQuery, RawRangeResponse, Reply, ReplyOn, Response,
        SendMsg, SmartQuery, StakingQuery, SubMsg, SubMsgResponse, SubMsgResult, TransactionInfo, WasmMsg,
        WasmQuery,
    };
    use serde::Serialize;
    use serde::de::DeserializeOwned;
    use serde_json::Value;

    constructs! {
        Coin { denom: String, amount: String }
        SubMsg { id: u64, msg: CosmosMsg, payload: Option<Binary>, gas_limit: Option<u64>, reply_on: ReplyOn }
        Reply { gas_used: u64, id: u64, result: SubMsgResult, payload: Option<Binary> }
        SubMsgResult { ok: Option<SubMsgResponse>, error: String }
        CosmosMsg { bank: Option<BankMsg>, custom: Option<Value>, distribution: Option<Value>,
            gov: Option<Value>, ibc: Option<Value>, staking: Option<Value>, any: Option<AnyMsg>,
            wasm: Option<WasmMsg>, ibc2: Option<Value> }
        BankMsg { send: Option<SendMsg>, burn: Option<BurnMsg> }
        SendMsg { to_address: String, amount: Vec<Coin> }
        BurnMsg { amount: Vec<Coin> }
        AnyMsg { type_url: String, value: Binary }
        WasmMsg { execute: Option<ExecuteMsg>, instantiate: Option<InstantiateMsg>,
            instantiate2: Option<InstantiateMsg>, migrate: Option<MigrateMsg>, update_admin: Option<AdminMsg>,
            clear_admin: Option<AdminMsg> }
        ExecuteMsg { contract_addr: String, msg: Binary, funds: Vec<Coin> }
        InstantiateMsg { code_id: u64, msg: Binary, funds: Vec<Coin>, label: String, admin: String,
            salt: Binary }
        MigrateMsg { contract_addr: String, new_code_id: u64, msg: Binary }
        AdminMsg { contract_addr: String, admin: String }
    }

    constructs_variants! {
        ReplyOn { Always, Success, Error, Never, Unset }
    }

    reads! {
        Env { block: BlockInfo, transaction: Option<TransactionInfo>, contract: ContractAddress }
        BlockInfo { height: u64, time: String, chain_id: String }
        TransactionInfo { index: u32, hash: Binary }
        ContractAddress { address: String }
        MessageInfo { sender: String, funds: Vec<Coin> }
        MigrateInfo { sender: String, old_migrate_version: Option<u64> }
        ContractResult { ok: Option<Response>, error: String }
        Response { messages: Vec<SubMsg>, data: Option<Binary>, attributes: Vec<EventAttribute>,
            events: Vec<Event> }
        QueryResult { ok: Option<Binary>, error: String }
        Event { kind: String, attributes: Vec<EventAttribute> }
        EventAttribute { key: String, value: String }
        SubMsgResponse { events: Vec<Event>, data: Option<Binary>, msg_responses: Vec<MsgResponse> }
        MsgResponse { type_url: String, value: Binary }
        QueryRequest { bank: Option<BankQuery>, custom: Option<Value>, ibc: Option<IbcQuery>,
            staking: Option<StakingQuery>, distribution: Option<DistributionQuery>, stargate: Option<Value>,
            grpc: Option<Value>, wasm: Option<WasmQuery> }
        DistributionQuery { delegator_withdraw_address: Option<DelegatorQuery>,
            delegation_rewards: Option<DelegatorQuery>, delegation_total_rewards: Option<DelegatorQuery>,
            delegator_validators: Option<DelegatorQuery> }
        DelegatorQuery { delegator_address: String }
        BankQuery { supply: Option<DenomQuery>, balance: Option<BalanceQuery>,
            all_balances: Option<BalanceQuery>, denom_metadata: Option<DenomQuery>,
            all_denom_metadata: Option<AllMetadataQuery> }
        DenomQuery { denom: String }
        BalanceQuery { address: String, denom: String }
        AllMetadataQuery { pagination: Option<PageRequest> }
        PageRequest { key: Option<Binary>, limit: u32, reverse: bool }
        IbcQuery { port_id: Option<Value>, list_channels: Option<Value>, channel: Option<Value> }
        StakingQuery { bonded_denom: Option<Value>, all_validators: Option<Value>, validator: Option<Value>,
            all_delegations: Option<Value>, delegation: Option<Value> }
        WasmQuery { smart: Option<SmartQuery>, raw: Option<RawQuery>,
            contract_info: Option<ContractInfoQuery>, code_info: Option<CodeInfoQuery>,
            raw_range: Option<RawRangeQuery> }
        SmartQuery { contract_addr: String, msg: Binary }
        RawQuery { contract_addr: String, key: Option<Binary> }
        ContractInfoQuery { contract_addr: String }
        CodeInfoQuery { code_id: u64 }
        RawRangeQuery { contract_addr: String, start: Option<Binary>, end: Option<Binary>, limit: u16,
            order: String }
        ContractInfoResponse { code_id: u64, creator: String, admin: String, pinned: bool, ibc_port: String,
            ibc2_port: String }
        CodeInfoResponse { code_id: u64, creator: String, checksum: String }
        RawRangeResponse { data: Vec<(Binary, Binary)>, next_key: Option<Binary> }
    }

    implements! {
        [Serialize] Env, BlockInfo, TransactionInfo, ContractAddress, MessageInfo, MigrateInfo, Reply,
            SubMsgResponse, MsgResponse, ContractInfoResponse, CodeInfoResponse, RawRangeResponse;
        [Clone + Debug + Default + Serialize + DeserializeOwned] Coin, Event, EventAttribute;
        [Debug + Default + DeserializeOwned] ContractResult, Response, QueryResult, SubMsg, CosmosMsg,
            BankMsg, SendMsg, BurnMsg, AnyMsg, WasmMsg, ExecuteMsg, InstantiateMsg, MigrateMsg, AdminMsg,
            QueryRequest, DistributionQuery, DelegatorQuery, BankQuery, DenomQuery, BalanceQuery,
            AllMetadataQuery, PageRequest, IbcQuery, StakingQuery, WasmQuery, SmartQuery, RawQuery,
            ContractInfoQuery, CodeInfoQuery, RawRangeQuery;
        [Copy + Debug + Default + Eq + DeserializeOwned] ReplyOn;
        [Default + Serialize] SubMsgResult;
    }
}

mod wasm_vm {
    use mars_exec::wasm::vm::{
        Api, CAPABILITIES, Call, ContractQuerier, ContractStorage, DebugSink, Invocation, Vm, VmError,
    };

    constructs! {
        Invocation<'static> { checksum: &'static [u8], contract: &'static [u8], env: &'static [u8],
            entry: &'static Call<'static>, gas_limit: u64 }
    }

    constructs_variants! {
        Call<'static> {
            Instantiate { info: &'static [u8], msg: &'static [u8] },
            Execute { info: &'static [u8], msg: &'static [u8] },
            Migrate { msg: &'static [u8], info: &'static [u8] },
            Sudo { msg: &'static [u8] },
            Reply { reply: &'static [u8] },
            Query { msg: &'static [u8] },
        }
    }

    implements! {
        [Clone] Api;
    }
}
