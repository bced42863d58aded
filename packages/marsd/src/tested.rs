//! What the unit tests in `tests/all/unit` use. If they were inside this library, Cargo would compile all of it twice.
//!
//! The other modules stay private, so that the compiler still reports their unused code.

pub use crate::account::balance;
pub use crate::cli::Cli;
pub use crate::context::Context;
pub use crate::context::names::{ORACLE, SWAP, TREASURY};
pub use crate::context::subject::Subject;
pub use crate::contracts::airdrop::list::funding as airdrop_funding;
pub use crate::contracts::gateway::order as gateway_order;
pub use crate::contracts::gov::args::Kind;
pub use crate::contracts::gov::rehearse::download::Download;
pub use crate::contracts::gov::rehearse::replica::Replica;
pub use crate::contracts::gov::{schedule, template};
pub use crate::contracts::incentives::tx as incentives;
pub use crate::contracts::notes::args::PoolLimits;
pub use crate::contracts::notes::{date as note_date, limits as note_limits, repay};
pub use crate::contracts::oracle::reports;
pub use crate::contracts::payments::shop_name;
pub use crate::contracts::standard::config::config;
pub use crate::contracts::swap::pools;
pub use crate::cosmos::ibc::receiver;
pub use crate::cosmos::wasm::{check as wasm_check, rules as wasm_rules};
pub use crate::describe::changes::Change;
pub use crate::describe::messages::describe_all;
pub use crate::describe::{Description, Facts, chain_params, decisions, legend, settings, text};
pub use crate::failure::meaning::hint;
pub use crate::failure::{Failure, chain_codes, refusal};
pub use crate::input::percent;
pub use crate::input::terms::{LossArgs, PriceArgs};
pub use crate::local::start::access;
pub use crate::local::start::show::Announcement;
pub use crate::local::up::show as up;
pub use crate::local::{app, test_accounts};
pub use crate::operate::doctor::chain_security::{
    coins, consensus, denial_of_service, edits, gas_prices, governance,
};
pub use crate::operate::doctor::{control, feeders};
pub use crate::operate::mars_chain::NODE;
pub use crate::operate::mars_chain::commands::registry::channels;
pub use crate::operate::mars_chain::commands::{AddCoin, origin};
pub use crate::operate::mars_chain::rules::{DISABLED_MESSAGES, Rules};
pub use crate::operate::pauses::switches;
pub use crate::operate::releases::Released;
pub use crate::output::{OutputFormat, escape_control, event, figures, table};
pub use crate::submit::gifts::lost_in;
pub use crate::submit::replacements;
pub use crate::tx_file::proposal as proposal_file;
