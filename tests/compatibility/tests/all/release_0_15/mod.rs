//! Everything that release 0.15.0 offers, one file per crate.

mod client;
mod codec;
mod contracts;
mod control;
mod cw20;
mod exec;
mod keeper;
mod math;
mod merkle;
mod node;
mod query;
mod raise;
mod sandbox;
mod storage;
mod testing;
mod traits;
mod types;
mod votes;
