//! The options that every command accepts.

use std::path::PathBuf;

use clap::Args;
use mars_client::keyring::Backend;

use crate::output::{OutputFormat, Style};

#[derive(Debug, Clone, Args)]
#[command(next_help_heading = "Network and output")]
pub struct Globals {
    /// Home directory with keys and the default network file [default: ~/.marsd]
    #[arg(long, global = true, env = "MARSD_HOME", hide_env_values = true, value_name = "DIR")]
    pub home: Option<PathBuf>,
    /// Network file, or NAME for HOME/networks/NAME.json [default: HOME/network.json]
    #[arg(long, global = true, env = "MARSD_NETWORK", hide_env_values = true, value_name = "FILE|NAME")]
    pub network: Option<String>,
    /// RPC address of the node [default: the best node in the network file]
    #[arg(long, global = true, env = "MARSD_NODE", hide_env_values = true, value_name = "URL")]
    pub node: Option<String>,
    /// Chain id to sign for [default: from the network file]
    #[arg(long, global = true, env = "MARSD_CHAIN_ID", hide_env_values = true, value_name = "ID")]
    pub chain_id: Option<String>,
    /// Keyring backend: file (encrypted) or test (not encrypted) [default: test on a local test network, otherwise file]
    #[arg(
        long,
        global = true,
        env = "MARSD_KEYRING_BACKEND",
        hide_env_values = true,
        value_name = "BACKEND"
    )]
    pub keyring_backend: Option<Backend>,
    /// Output format
    #[arg(
        short,
        long,
        global = true,
        env = "MARSD_OUTPUT",
        hide_env_values = true,
        value_name = "FORMAT",
        default_value = "text"
    )]
    pub output: OutputFormat,
    /// Print only the result; in text mode, only the value that a script needs, such as a transaction hash or
    /// an address
    #[arg(short, long, global = true)]
    pub quiet: bool,
}

impl Globals {
    pub fn style(&self) -> Style {
        match (self.output, self.quiet) {
            (OutputFormat::Json, _) => Style::Json,
            (OutputFormat::Text, true) => Style::Brief,
            (OutputFormat::Text, false) => Style::Text,
        }
    }
}
