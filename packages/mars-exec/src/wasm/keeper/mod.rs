//! Codes and contracts, and the messages that manage them.

mod access;
mod code;
mod execute;
mod import;
mod state;
mod validate;

pub(super) use access::is_subset;
pub use access::{change_uploaders, require_authority, set_access, set_admin, set_label};
pub(super) use code::{is_compressed, uncompress};
pub use code::{pin, pinned_checksums, store_code, unpin};
pub(super) use execute::reply;
pub use execute::{
    NewContract, QUERY_GAS, Salt, execute, instantiate, migrate, query_smart, query_smart_limited, sudo,
};
pub use import::{import_code, import_contract};
pub use state::{
    ANY_OF_ADDRESSES, CODES, EVERYBODY, NOBODY, PARAMS, PINNED, POSITION, by_code_prefix, by_creator_prefix,
    checksums, code_info, contract_info, contract_store, default_params, has_contract, history_prefix,
    is_pinned, no_such_code, no_such_contract, params, put_code, set_params, store_prefix,
};
pub(super) use validate::validate_access;
pub use validate::{MAX_CODE_BYTES, validate_address, validate_basic, validate_json};
