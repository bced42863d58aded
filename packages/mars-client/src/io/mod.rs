//! Text, numbers and files as people write them, and HTTP. Nothing here knows the protocol.

pub mod atomic_file;
pub mod decimal;
pub mod document;
pub mod http;
pub mod json;
pub mod moment;
pub mod source;
pub mod substitution;
pub mod text;
