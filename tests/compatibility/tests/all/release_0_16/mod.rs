//! What release 0.16.0 offers beyond 0.15.0, one file per crate.

mod client;
mod codec;
mod contracts;
mod control;
mod cw20;
mod exec;
mod keeper;
mod math;
mod node;
mod query;
mod testing;
mod types;
