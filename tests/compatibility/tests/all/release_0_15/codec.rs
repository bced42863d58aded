//! `mars-codec` as released in 0.15.0.

mod address {
    use mars_codec::address::{
        decode, decode_account, decode_with_any_prefix, derived, encode, module, verify,
    };
    use mars_codec::error::Error;

    calls! {
        encode(&str, &[u8]) -> String;
        decode(&str, &str) -> Result<Vec<u8>, Error>;
        decode_account(&str, &str) -> Result<Vec<u8>, Error>;
        decode_with_any_prefix(&str) -> Result<(String, Vec<u8>), Error>;
        verify(&[u8]) -> Result<(), Error>;
        module(&str) -> Vec<u8>;
        derived(&str, &[u8]) -> Vec<u8>;
    }
}

mod amino {
    use mars_codec::amino::{decode, encode};
    use mars_codec::error::Error;

    calls! {
        encode(&str) -> Result<Vec<u8>, Error>;
        decode(&[u8]) -> Result<Vec<u8>, Error>;
    }
}

mod coin {
    use std::fmt::{Debug, Display};

    use mars_codec::coin::{
        Coin, Uint256, add, atomics, decimal, decimal_atomics, digits, integer, integer_digits,
        invalid_integer, is_all_positive, is_denom, merged, no_integer, parse, proto_text, subtract, text,
        to_proto, validate, validate_denom,
    };

    constructs! {
        Coin { denom: String, amount: cosmwasm_std_vm::Uint256 }
    }

    implements! {
        [Clone + Debug + Eq + Display] Coin;
    }

    calls! {
        [I1: Into<String>, I2: Into<cosmwasm_std_vm::Uint256>] Coin::new(I1, I2) -> Coin;
        Coin::to_proto(&Coin) -> cosmos_sdk_proto::cosmos::base::v1beta1::Coin;
        digits(cosmwasm_std_vm::Uint256) -> String;
        text(&[Coin]) -> String;
        proto_text(&[cosmos_sdk_proto::cosmos::base::v1beta1::Coin]) -> String;
        to_proto(&[Coin]) -> Vec<cosmos_sdk_proto::cosmos::base::v1beta1::Coin>;
        is_denom(&str) -> bool;
        validate_denom(&str) -> Result<(), String>;
        integer(&str) -> Result<(bool, cosmwasm_std_vm::Uint256), String>;
        integer_digits(&str) -> Result<String, String>;
        atomics(&str) -> Result<String, String>;
        decimal_atomics(&str) -> Result<String, String>;
        invalid_integer(&[u8]) -> String;
        validate(&[cosmos_sdk_proto::cosmos::base::v1beta1::Coin]) -> Result<Vec<Coin>, String>;
        is_all_positive(&[cosmos_sdk_proto::cosmos::base::v1beta1::Coin]) -> bool;
        merged(&[cosmos_sdk_proto::cosmos::base::v1beta1::Coin]) -> Result<Vec<Coin>, &'static str>;
        add(Vec<Coin>, Coin) -> Option<Vec<Coin>>;
        subtract(Vec<Coin>, &[Coin]) -> Option<Vec<Coin>>;
        parse(&str) -> Result<Vec<Coin>, String>;
        decimal(&str) -> String;
    }
}

mod error {
    use std::borrow::Cow;
    use std::fmt::{Debug, Display};

    use mars_codec::error::{
        AbciError, Error, Failure, GrpcCode, Kind, Result as _, SystemError, UNREADABLE, go_text,
    };
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constants! {
        UNREADABLE: &str;
    }

    constructs_variants! {
        GrpcCode { Unknown, InvalidArgument, DeadlineExceeded, NotFound, ResourceExhausted,
            FailedPrecondition, OutOfRange, Unimplemented, Internal, Unavailable, Unauthenticated }
    }

    reads! {
        Kind { codespace: &'static str, code: u32, text: &'static str }
        Failure { codespace: Cow<'static, str>, code: u32, log: String, shown_to_contracts: bool,
            system: Option<SystemError>, grpc: Option<(GrpcCode, String)>, oldest_first: String }
        AbciError { codespace: String, code: u32, log: String }
    }

    matches_variants! {
        SystemError {
            InvalidRequest { error: String, request: Vec<u8> },
            NoSuchContract { addr: String },
            NoSuchCode { code_id: u64 },
            Unknown {},
            UnsupportedRequest { kind: String },
        }
        Error { Failed(Box<Failure>), OutOfGas(&'static str) }
    }

    implements! {
        [Copy + Debug + Eq] Kind, GrpcCode;
        [Clone + Debug + Eq + Display] SystemError;
        [Clone + Eq + std::error::Error] Error;
        [Clone + Debug + Eq] Failure;
        [Clone + Eq + std::error::Error + Serialize + DeserializeOwned] AbciError;
    }

    calls! {
        Kind::plain(Kind) -> Error;
        [I1: Display] Kind::wrap(Kind, I1) -> Error;
        GrpcCode::number(GrpcCode) -> i32;
        [I1: Into<String>] GrpcCode::error(GrpcCode, I1) -> Error;
        go_text(&[u8]) -> String;
        [I1: Into<String>] Error::unregistered(I1) -> Error;
        [I1: Display] Error::panic(I1) -> Error;
        [I1: Display] Error::wrap(Error, I1) -> Error;
        Error::is_panic(&Error) -> bool;
        Error::show_to_contracts(Error) -> Error;
        Error::with_system(Error, SystemError) -> Error;
        Error::abci(&Error) -> AbciError;
        Error::grpc(&Error) -> (i32, String);
        Error::query(&Error) -> AbciError;
    }
}

mod error_bank {
    use mars_codec::error::Kind;
    use mars_codec::error::bank::{
        INPUT_OUTPUT_MISMATCH, MULTIPLE_SENDERS, NO_INPUTS, NO_OUTPUTS, SEND_DISABLED,
    };

    constants! {
        NO_INPUTS: Kind;
        NO_OUTPUTS: Kind;
        INPUT_OUTPUT_MISMATCH: Kind;
        SEND_DISABLED: Kind;
        MULTIPLE_SENDERS: Kind;
    }
}

mod error_sdk {
    use mars_codec::error::Kind;
    use mars_codec::error::sdk::{
        INSUFFICIENT_FEE, INSUFFICIENT_FUNDS, INVALID_ADDRESS, INVALID_COINS, INVALID_GAS_LIMIT,
        INVALID_HEIGHT, INVALID_PUB_KEY, INVALID_REQUEST, INVALID_SIGNER, INVALID_TYPE, IO, KEY_NOT_FOUND,
        LOGIC, MEMO_TOO_LARGE, MEMPOOL_FULL, NO_SIGNATURES, NOT_FOUND, NOT_SUPPORTED, OUT_OF_GAS, PANIC,
        TOO_MANY_SIGNATURES, TX_DECODE, TX_IN_MEMPOOL, TX_TIMEOUT, TX_TIMEOUT_HEIGHT, TX_TOO_LARGE,
        UNAUTHORIZED, UNKNOWN_ADDRESS, UNKNOWN_EXTENSION_OPTIONS, UNKNOWN_REQUEST, UNPACK_ANY,
        WRONG_SEQUENCE,
    };

    constants! {
        TX_DECODE: Kind;
        UNAUTHORIZED: Kind;
        INSUFFICIENT_FUNDS: Kind;
        UNKNOWN_REQUEST: Kind;
        INVALID_ADDRESS: Kind;
        INVALID_PUB_KEY: Kind;
        UNKNOWN_ADDRESS: Kind;
        INVALID_COINS: Kind;
        OUT_OF_GAS: Kind;
        MEMO_TOO_LARGE: Kind;
        INSUFFICIENT_FEE: Kind;
        TOO_MANY_SIGNATURES: Kind;
        NO_SIGNATURES: Kind;
        INVALID_REQUEST: Kind;
        TX_IN_MEMPOOL: Kind;
        MEMPOOL_FULL: Kind;
        TX_TOO_LARGE: Kind;
        KEY_NOT_FOUND: Kind;
        INVALID_SIGNER: Kind;
        INVALID_HEIGHT: Kind;
        INVALID_TYPE: Kind;
        TX_TIMEOUT_HEIGHT: Kind;
        UNKNOWN_EXTENSION_OPTIONS: Kind;
        WRONG_SEQUENCE: Kind;
        UNPACK_ANY: Kind;
        LOGIC: Kind;
        NOT_SUPPORTED: Kind;
        NOT_FOUND: Kind;
        IO: Kind;
        INVALID_GAS_LIMIT: Kind;
        TX_TIMEOUT: Kind;
        PANIC: Kind;
    }
}

mod error_wasm {
    use mars_codec::error::Kind;
    use mars_codec::error::wasm::{
        ACCOUNT_EXISTS, CREATE_FAILED, DUPLICATE, EMPTY, EXCEED_MAX_CALL_DEPTH, EXCEED_MAX_QUERY_STACK_SIZE,
        EXECUTE_FAILED, INSTANTIATE_FAILED, INVALID, INVALID_EVENT, INVALID_MSG, LIMIT, MIGRATION_FAILED,
        NO_SUCH_CODE, NO_SUCH_CONTRACT, NOT_FOUND, QUERY_FAILED, SYNC_PINNED_CODES_FAILED, UNKNOWN_MSG,
        UNSUPPORTED_FOR_CONTRACT, VM,
    };

    constants! {
        CREATE_FAILED: Kind;
        ACCOUNT_EXISTS: Kind;
        INSTANTIATE_FAILED: Kind;
        EXECUTE_FAILED: Kind;
        NOT_FOUND: Kind;
        QUERY_FAILED: Kind;
        INVALID_MSG: Kind;
        MIGRATION_FAILED: Kind;
        EMPTY: Kind;
        LIMIT: Kind;
        INVALID: Kind;
        DUPLICATE: Kind;
        UNSUPPORTED_FOR_CONTRACT: Kind;
        UNKNOWN_MSG: Kind;
        INVALID_EVENT: Kind;
        NO_SUCH_CONTRACT: Kind;
        EXCEED_MAX_QUERY_STACK_SIZE: Kind;
        NO_SUCH_CODE: Kind;
        VM: Kind;
        EXCEED_MAX_CALL_DEPTH: Kind;
        SYNC_PINNED_CODES_FAILED: Kind;
    }
}

mod event {
    use std::fmt::Debug;

    use mars_codec::event::{Attribute, Event, Events};
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constructs! {
        Event { kind: String, attributes: Vec<Attribute> }
        Attribute { key: String, value: String }
    }

    implements! {
        [Clone + Debug + Eq + Serialize + DeserializeOwned] Event, Attribute;
        [Clone + Debug + Default] Events;
    }

    calls! {
        [I1: Into<String>] Event::new(I1) -> Event;
        [I1: Into<String>, I2: Into<String>] Event::with(Event, I1, I2) -> Event;
        Events::emit(&Events, Event);
        [I1: IntoIterator<Item = Event>] Events::emit_all(&Events, I1);
        Events::take(&Events) -> Vec<Event>;
    }
}

mod gojson {
    use mars_codec::gojson::{sorted, through_floats, to_vec};
    use serde::Serialize;
    use serde_json::value::RawValue;
    use serde_json::{Error, Value};

    calls! {
        [T: Serialize + ?Sized] to_vec(&T) -> Result<Vec<u8>, Error>;
        through_floats(&RawValue) -> Result<Value, Error>;
        sorted(Value) -> Value;
    }
}

mod gotext {
    use std::fmt::Debug;
    use std::str::FromStr;

    use mars_codec::gotext::{
        Fault, base64, base64_of, boolean, bytes, check, elements, first, hex, is_print, kind, kind_of,
        members, mismatch, mismatch_of, number, parse, quote, text,
    };
    use serde::Deserialize;
    use serde_json::Value;

    matches_variants! {
        Fault { End(String), Unexpected(String) }
    }

    implements! {
        [Clone + Debug + Eq] Fault;
    }

    calls! {
        [T: for<'a> Deserialize<'a>] parse(&str) -> Result<T, String>;
        check(&[u8]) -> Result<(), Fault>;
        first(&str) -> Result<Option<&str>, Fault>;
        members(&str) -> Result<Vec<(String, &str)>, String>;
        elements(&str) -> Result<Vec<&str>, String>;
        Fault::value_error(Fault) -> String;
        Fault::stream_error(Fault) -> String;
        kind(&Value) -> &'static str;
        kind_of(&str) -> &'static str;
        mismatch_of(&str, &str) -> String;
        text(&str) -> Result<String, String>;
        boolean(&str) -> Result<bool, String>;
        [T: FromStr + Default] number(&str, &str) -> Result<T, String>;
        bytes(&str) -> Result<Vec<u8>, String>;
        mismatch(&Value, &str) -> String;
        quote(&[u8]) -> String;
        hex(&str) -> Result<Vec<u8>, String>;
        base64(&str) -> Result<Vec<u8>, String>;
        is_print(char) -> bool;
    }
}

mod interface {
    use mars_codec::error::Error;
    use mars_codec::interface::{Interface, declared, set_option};
    use prost_reflect::{
        DescriptorPool, DynamicMessage, ExtensionDescriptor, MessageDescriptor, MethodDescriptor, Value,
    };

    calls! {
        Interface::recorded() -> Result<&'static Interface, Error>;
        Interface::encoded(&Interface) -> &[u8];
        Interface::pool(&Interface) -> &DescriptorPool;
        Interface::method(&Interface, &str) -> Option<&MethodDescriptor>;
        Interface::methods(&Interface) -> _;
        Interface::message(&Interface, &str) -> Option<MessageDescriptor>;
        Interface::registered(&Interface, &str) -> Option<MessageDescriptor>;
        Interface::implements(&Interface, &str, &str) -> bool;
        Interface::has_implementations(&Interface, &str) -> bool;
        Interface::option(&Interface, &str) -> Option<ExtensionDescriptor>;
        set_option(&DynamicMessage, Option<&ExtensionDescriptor>) -> Option<Value>;
        declared(&MessageDescriptor) -> _;
    }
}

mod json {
    use std::sync::Arc;

    use mars_codec::json::{ACCESS_TYPE, Codec, GoType, MAX_DEPTH, Plan, access_name};
    use prost_reflect::{DescriptorPool, DynamicMessage, FieldDescriptor, MessageDescriptor};

    constants! {
        MAX_DEPTH: u32;
        ACCESS_TYPE: &str;
    }

    reads! {
        Plan { field: FieldDescriptor, go_type: GoType, nullable: bool }
    }

    matches_variants! {
        GoType { Plain, Decimal, Integer, Hex, Json }
    }

    implements! {
        [Copy + Eq] GoType;
    }

    calls! {
        Codec::new(DescriptorPool) -> Codec;
        Codec::write(&Codec, &MessageDescriptor, &[u8]) -> Result<String, String>;
        Codec::plan(&Codec, &MessageDescriptor) -> Arc<[Plan]>;
        Codec::read(&Codec, &MessageDescriptor, &[u8]) -> Result<DynamicMessage, String>;
        access_name(&str) -> &'static str;
    }
}

mod proto {
    use std::borrow::Cow;
    use std::fmt::Debug;

    use cosmos_sdk_proto::cosmos::base::query::v1beta1::PageResponse;
    use cosmos_sdk_proto::cosmwasm::wasm::v1::{AbsoluteTxPosition, AccessConfig};
    use mars_codec::proto::{
        Any, AnyRef, ContractInfo, QueryCodeInfoRequest, QueryCodeInfoResponse, QueryContractInfoResponse,
        QueryPinnedCodesResponse, QueryWasmLimitsConfigResponse, Timestamp, TxBody, any, cosmos, type_url,
        wasm,
    };
    use prost::{DecodeError, Message, Name};

    constructs! {
        TxBody { messages: Vec<cosmos_sdk_proto::Any>, memo: String, timeout_height: u64, unordered: bool,
            timeout_timestamp: Option<cosmos_sdk_proto::Timestamp>,
            extension_options: Vec<cosmos_sdk_proto::Any>,
            non_critical_extension_options: Vec<cosmos_sdk_proto::Any> }
    }

    reads! {
        ContractInfo { code_id: u64, creator: String, admin: String, label: String,
            created: Option<AbsoluteTxPosition>, ibc_port_id: String,
            extension: Option<cosmos_sdk_proto::Any>, ibc2_port_id: String }
        QueryContractInfoResponse { address: String, contract_info: Option<ContractInfo> }
        QueryCodeInfoRequest { code_id: u64 }
        QueryCodeInfoResponse { code_id: u64, creator: String, checksum: Vec<u8>,
            instantiate_permission: Option<AccessConfig> }
        QueryWasmLimitsConfigResponse { config: String }
        QueryPinnedCodesResponse { code_ids: Vec<u64>, pagination: Option<PageResponse> }
        AnyRef<'static> { type_url: Cow<'static, str>, value: Cow<'static, [u8]> }
    }

    implements! {
        [Clone + PartialEq] TxBody, ContractInfo, QueryContractInfoResponse, QueryCodeInfoRequest,
            QueryCodeInfoResponse, QueryWasmLimitsConfigResponse, QueryPinnedCodesResponse;
        [Clone + Debug + Eq] AnyRef<'static>;
    }

    calls! {
        [M: Message + Name] any(&M) -> cosmos_sdk_proto::Any;
        [M: Name] type_url::<M>() -> String;
        AnyRef::decode(&[u8]) -> Result<AnyRef<'_>, DecodeError>;
    }
}

mod time {
    use cosmos_sdk_proto::Timestamp;
    use mars_codec::time::{
        END_SECOND, FIRST_SECOND, GO_ZERO, go, nanos, parse, rfc3339, rfc3339_seconds, sortable, timestamp,
        validate, validate_duration,
    };

    constants! {
        GO_ZERO: Timestamp;
        FIRST_SECOND: i128;
        END_SECOND: i128;
    }

    calls! {
        go(i128) -> String;
        [I1: Into<i128>] rfc3339(I1) -> String;
        [I1: Into<i128>] rfc3339_seconds(I1) -> String;
        [I1: Into<i128>] sortable(I1) -> String;
        parse(&str) -> Result<i128, String>;
        nanos(&Timestamp) -> i128;
        validate(&Timestamp) -> Result<(), String>;
        validate_duration(i64, i32) -> Result<(), String>;
        timestamp(i128) -> Timestamp;
    }
}

mod tx {
    use std::fmt::Debug;
    use std::sync::Arc;

    use cosmos_sdk_proto::Any;
    use cosmos_sdk_proto::cosmos::authz::v1beta1::{MsgExec, MsgGrant, MsgRevoke};
    use cosmos_sdk_proto::cosmos::bank::v1beta1::{MsgMultiSend, MsgSend, MsgSetSendEnabled};
    use cosmos_sdk_proto::cosmos::base::v1beta1::Coin;
    use cosmos_sdk_proto::cosmos::feegrant::v1beta1::{
        MsgGrantAllowance, MsgPruneAllowances, MsgRevokeAllowance,
    };
    use cosmos_sdk_proto::cosmos::tx::v1beta1::{AuthInfo, Fee, ModeInfo, TxRaw};
    use cosmos_sdk_proto::cosmos::vesting::v1beta1::{
        MsgCreatePeriodicVestingAccount, MsgCreatePermanentLockedAccount, MsgCreateVestingAccount,
    };
    use cosmos_sdk_proto::cosmwasm::wasm::v1::{
        MsgAddCodeUploadParamsAddresses, MsgClearAdmin, MsgExecuteContract, MsgInstantiateContract,
        MsgInstantiateContract2, MsgMigrateContract, MsgPinCodes, MsgRemoveCodeUploadParamsAddresses,
        MsgStoreAndInstantiateContract, MsgStoreAndMigrateContract, MsgStoreCode, MsgSudoContract,
        MsgUnpinCodes, MsgUpdateAdmin, MsgUpdateContractLabel, MsgUpdateInstantiateConfig,
    };
    use mars_codec::error::Error;
    use mars_codec::proto::TxBody;
    use mars_codec::tx::{
        AMINO_JSON, DIRECT, MAX_GAS_WANTED, Msg, PubKey, SignatureData, SignerData, Tx, camel, decode_error,
        go_full_name, go_interface, go_name, go_type,
    };
    use prost_reflect::MessageDescriptor;

    constants! {
        MAX_GAS_WANTED: u64;
        AMINO_JSON: i32;
        DIRECT: i32;
    }

    constructs! {
        Tx { bytes: Vec<u8>, raw: TxRaw, body: TxBody, auth_info: AuthInfo, msgs: Vec<Msg>,
            unhandled: Option<String>, has_ignored_fields: bool }
        SignerData { chain_id: String, account_number: u64, sequence: u64, address: String,
            key: Option<PubKey> }
    }

    constructs_variants! {
        Msg {
            Send(MsgSend),
            MultiSend(MsgMultiSend),
            StoreCode(MsgStoreCode),
            Instantiate(MsgInstantiateContract),
            Instantiate2(MsgInstantiateContract2),
            Execute(MsgExecuteContract),
            Migrate(MsgMigrateContract),
            UpdateAdmin(MsgUpdateAdmin),
            ClearAdmin(MsgClearAdmin),
            UpdateInstantiateConfig(MsgUpdateInstantiateConfig),
            UpdateContractLabel(MsgUpdateContractLabel),
            UpdateParams(cosmos_sdk_proto::cosmwasm::wasm::v1::MsgUpdateParams),
            Sudo(MsgSudoContract),
            PinCodes(MsgPinCodes),
            UnpinCodes(MsgUnpinCodes),
            AddUploaders(MsgAddCodeUploadParamsAddresses),
            RemoveUploaders(MsgRemoveCodeUploadParamsAddresses),
            StoreAndInstantiate(MsgStoreAndInstantiateContract),
            StoreAndMigrate(MsgStoreAndMigrateContract),
            Grant(MsgGrant),
            Exec(MsgExec),
            Revoke(MsgRevoke),
            GrantAllowance(MsgGrantAllowance),
            RevokeAllowance(MsgRevokeAllowance),
            PruneAllowances(MsgPruneAllowances),
            UpdateAuthParams(cosmos_sdk_proto::cosmos::auth::v1beta1::MsgUpdateParams),
            UpdateBankParams(cosmos_sdk_proto::cosmos::bank::v1beta1::MsgUpdateParams),
            SetSendEnabled(MsgSetSendEnabled),
            CreateVesting(MsgCreateVestingAccount),
            CreateLocked(MsgCreatePermanentLockedAccount),
            CreatePeriodic(MsgCreatePeriodicVestingAccount),
        }
        PubKey { Secp256k1(Vec<u8>), Ed25519(Vec<u8>), Multisig { threshold: u32, keys: Vec<PubKey> } }
        SignatureData {
            Single { mode: i32, signature: Vec<u8> },
            Multi { bits: Vec<bool>, too_few_bytes: Option<usize>, signatures: Vec<SignatureData> },
        }
    }

    implements! {
        [Clone + Debug] Tx;
        [Clone + Debug + PartialEq] Msg, PubKey, SignatureData;
        [Clone + Debug + Default] SignerData;
    }

    calls! {
        Tx::decode(&[u8]) -> Result<Tx, Error>;
        Tx::read(&[u8]) -> Result<Arc<Tx>, Error>;
        Tx::read_with_hash(&[u8]) -> Result<(Arc<Tx>, [u8; 32]), Error>;
        Tx::hash(&[u8]) -> [u8; 32];
        Tx::fee(&Tx) -> Result<&Fee, Error>;
        Tx::signers(&Tx, &str) -> Result<Vec<Vec<u8>>, Error>;
        Tx::fee_payer(&Tx, &str) -> Result<Vec<u8>, Error>;
        Tx::pub_keys(&Tx) -> Result<Vec<Option<PubKey>>, Error>;
        Tx::signatures(&Tx) -> Result<Vec<(Option<SignatureData>, u64)>, Error>;
        Tx::sign_bytes(&Tx, i32, &SignerData) -> Result<Vec<u8>, Error>;
        Tx::validate_basic(&Tx, &str) -> Result<(), Error>;
        Tx::validated_signers(&Tx, &str) -> Result<Vec<Vec<u8>>, Error>;
        Tx::fee_coins(&Tx) -> &[Coin];
        Tx::packed(&Tx) -> &[Any];
        Msg::signers(&Msg, &str) -> Result<Vec<Vec<u8>>, Error>;
        Msg::module(&Msg) -> String;
        Msg::go_type(&Msg) -> String;
        Msg::decode(&Any) -> Result<Option<Msg>, Error>;
        Msg::type_url(&Msg) -> String;
        Msg::static_type_url(&Msg) -> &'static str;
        Msg::to_any(&Msg) -> Any;
        Msg::signer(&Msg) -> &str;
        go_type(&str) -> String;
        camel(&str) -> String;
        decode_error(&str, &[u8]) -> Option<String>;
        go_full_name(&str) -> String;
        go_interface(&str) -> String;
        go_name(&MessageDescriptor) -> String;
        PubKey::decode(&Any) -> Result<PubKey, Error>;
        PubKey::to_any(&PubKey) -> Any;
        PubKey::address(&PubKey) -> Vec<u8>;
        PubKey::require_size(&PubKey) -> Result<(), Error>;
        PubKey::count(&PubKey) -> u64;
        PubKey::go_type(&PubKey) -> &'static str;
        PubKey::amino(&PubKey) -> Vec<u8>;
        PubKey::verify(&PubKey, &SignatureData, &dyn Fn(i32) -> Result<Vec<u8>, Error>) -> Result<(), Error>;
        SignatureData::new(&ModeInfo, &[u8]) -> Result<SignatureData, Error>;
        SignatureData::raw(&SignatureData) -> Vec<Vec<u8>>;
        SignatureData::is_incomplete(&SignatureData) -> bool;
        SignatureData::is_amino_only(&SignatureData) -> bool;
    }
}

mod tx_text {
    use cosmos_sdk_proto::Any;
    use mars_codec::tx::text::packed;

    calls! {
        packed(&Any) -> String;
    }
}
