use clap::Subcommand;

use crate::args::tx::delegator::Name;

#[derive(Debug, Subcommand)]
pub enum Delegator {
    /// List the delegators with their stakes
    List,
    /// Show where a delegator's assets are, and how it votes on open proposals
    Show(Name),
    /// List the owner's decisions, newest first
    Decisions {
        #[command(flatten)]
        name: Name,
        /// Start before this proposal
        #[arg(long, value_name = "PROPOSAL")]
        start_before: Option<u64>,
        #[arg(long, value_name = "N")]
        limit: Option<u32>,
    },
}
