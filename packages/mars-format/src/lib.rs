//! How the protocol's values are written: figures, notices and refusals for people, and transaction files for other signers.
//!
//! Nothing here queries a chain or prints.

pub mod declined;
pub mod escape;
pub mod figures;
pub mod meaning;
pub mod notice;
pub mod pauses;
pub mod percent;
pub mod refusal;
pub mod subject;
pub mod tx_file;
