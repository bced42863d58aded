//! Every public item of `mars-node` 0.1.0, at its path.

macro_rules! released {
    ($($($module:ident)::+ { $($name:ident),* $(,)? })*) => {
        $(const _: () = {
            #[allow(unused_imports)]
            use mars_node::$($module)::+::{$($name),*};
        };)*
    };
}

released! {
    address { decode, decode_account, decode_with_any_prefix, derived, encode, module, verify }
    amino { decode, encode }
    app { App, Handled, TxResult }
    auth {
        ACCOUNTS, Account, AnteOutcome, PARAMS, TX_COUNTER, address_by_number, default_params, fee_at, get,
        get_module_address, has, module_names, module_permissions, new_account, next_number, params, put,
        put_module, run, update_params, verify_ahead,
    }
    auth::vesting { create, create_locked, create_periodic, locked }
    authz { GRANTS, NOT_FOUND, exec, grant, remove_expired, revoke }
    backend { Backend, BackendError, Disk, DiskError, Made, Memory, Stored }
    bank {
        ALL_METADATA, ALL_SEND_ENABLED, PARAMS, SUPPLIES, amount, amount_of, balance, balances, balances_of,
        burn, handle_multi_send, handle_send, holders_of, locked, metadata, mint, overwrite, params,
        require_receiver, require_send_enabled, send, send_to_module, set_metadata, set_send_enabled,
        supplies, supply, update_params, validated,
    }
    block { Block, MAX_BYTES, POWER, Proposal, Validator, consensus_params_json, data_hash, results_hash }
    chain { Chain, ChainError, Found, Included, Reader, Retention, Snapshot, Tip, block_time }
    coin {
        Coin, Uint256, add, atomics, decimal_atomics, integer, integer_digits, is_denom, no_integer, parse,
        proto_text, subtract, text, to_proto, validate, validate_denom,
    }
    context { BlockInfo, Ctx, GasPrice, LoadedCodes, Mode, Policy, Time, TxInfo }
    dev {
        Access, Account, Action, Builder, Closed, Controls, DUMP_FORMAT, DebugLine, DebugLog, Dev, DevError,
        Doors, MOST_BLOCKS, MOST_BYTES, MOST_SNAPSHOTS, MOST_STEPS, NodeInfo, Overrides, Parameters,
        Permission, Recorder, SHORTEST_INTERVAL, SUDO_GAS, Step, Trace, Waiting, success, unsigned_tx,
    }
    door { Door, HEIGHT, Refusal, Reply }
    error { AbciError, Error, Failure, GrpcCode, Kind, Result, SystemError, go_text }
    event { Attribute, Event, Events }
    expiry { ended, key, nanos, parties, with_length }
    faucet { CREDIT, Options, Refusal, account, serve }
    feegrant { ALLOWANCES, allowance, grant, of_grantee, prune, remove_expired, revoke, use_granted_fees }
    gas { GasMeter, length }
    genesis { Genesis, GenesisAccount, GenesisMetadata, gas_prices }
    gojson { sorted, to_vec }
    grpc { Options, serve }
    index { Fact, Query, QueryError, facts }
    interface { Interface, declared, set_option }
    metrics { InFlight, Metrics, UNKNOWN, serve }
    node { Broadcast, ClockSource, LATEST, Mining, Node, NodeError, Settings }
    postings { Place, Postings, Term }
    proto {
        Any, ContractInfo, QueryCodeInfoRequest, QueryCodeInfoResponse, QueryContractInfoResponse,
        QueryPinnedCodesResponse, QueryWasmLimitsConfigResponse, Timestamp, TxBody, any, cosmos, type_url,
        wasm,
    }
    query {
        COMET_VERSION, QueryResponse, SERVICES, WASMD_VERSION, abci_query, all_metadata, answer, node_info,
    }
    rest { Options, serve }
    rpc { Options, serve }
    store { Bytes, Change, Cursor, Kv, Order, State, StoreKey, Working }
    time { go, parse, rfc3339, rfc3339_seconds, sortable }
    tx { AMINO_JSON, DIRECT, MAX_GAS_WANTED, Msg, PubKey, SignatureData, SignerData, Tx, go_type }
    tx::text { packed }
    wasm { CAPABILITIES, DebugSink, Salt, Vm, VmError, classic, predictable }
    wasm::authorization { Authorization, Left }
    wasm::keeper {
        ANY_OF_ADDRESSES, CODES, EVERYBODY, MOST_CODE_BYTES, NOBODY, NewContract, PARAMS, PINNED, POSITION,
        QUERY_GAS, Salt, by_code_prefix, by_creator_prefix, change_uploaders, checksums, code_info,
        contract_info, contract_store, default_params, execute, has_contract, history_prefix, instantiate,
        is_pinned, migrate, no_such_code, no_such_contract, params, pin, pinned_checksums, put_code,
        query_smart, query_smart_limited, require_authority, set_access, set_admin, set_label, set_params,
        store_code, store_prefix, sudo, unpin, validate_address, validate_basic, validate_json,
    }
    wasm::querier { Answer, ask }
}

const _: () = {
    #[allow(unused_imports)]
    use mars_node::{
        AbciError, App, Attribute, Backend, BackendError, Block, Broadcast, Chain, ChainError, ClockSource,
        Coin, Controls, Dev, DevError, Disk, DiskError, Error, Event, Found, Genesis, GenesisAccount,
        GenesisMetadata, Included, Made, Memory, Mining, Node, NodeError, Query, QueryError, Reader,
        Retention, Settings, Snapshot, Stored, TxResult,
    };
};
