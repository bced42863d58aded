use clap::{Args, Subcommand};
use mars_client::moment::Moment;

use crate::args::tx::TxArgs;

#[derive(Debug, Subcommand)]
pub enum Authz {
    /// Let an account pause on your behalf and nothing else; replaces its earlier grant to execute contracts
    GrantPause(GrantPause),
    /// Revoke an account's grant to execute contracts on your behalf, such as a pause grant
    Revoke {
        /// Account that has the grant
        grantee: String,
        #[command(flatten)]
        tx: TxArgs,
    },
}

#[derive(Debug, Args)]
pub struct GrantPause {
    /// Account that may pause
    pub grantee: String,
    /// Limit the grant to this contract, like treasury; can be repeated [default: all pausable contracts]
    #[arg(long, value_name = "NAME")]
    pub contract: Vec<String>,
    /// When the grant expires: a duration like 90d, or a date [default: never]
    #[arg(long, value_name = "TIME")]
    pub expires: Option<Moment>,
    #[command(flatten)]
    pub tx: TxArgs,
}
