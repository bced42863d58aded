//! Transactions: decoding, messages, and signatures.

mod amino;
mod decode;
mod inline_json;
mod msg;
mod recent;
mod schema;
mod sign;
pub mod text;
mod verified;

pub use decode::{MAX_GAS_WANTED, Tx};
pub use msg::Msg;
pub use schema::{can_unpack, decode_error, go_full_name, go_name, go_type};
pub use sign::{AMINO_JSON, DIRECT, PubKey, SignatureData, SignerData};
