//! HTTP compatible with Go's server, used by all APIs.

pub mod body;
pub mod connections;
mod gate;
mod open_files;
mod request_line;
mod timeout;
pub mod uri;
