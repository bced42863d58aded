use std::path::PathBuf;

use clap::{ArgGroup, Args, Subcommand};

use crate::args::bytes::Salt;
use crate::args::tx::TxArgs;

#[derive(Debug, Subcommand)]
pub enum Wasm {
    /// Check a contract as the chain would, and store its code
    Store {
        /// Compiled contract
        file: PathBuf,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Instantiate a contract
    Instantiate {
        /// Code id
        code_id: u64,
        /// Message, as JSON
        msg: String,
        #[command(flatten)]
        instance: InstanceArgs,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Instantiate a contract at a predictable address
    Instantiate2 {
        /// Code id
        code_id: u64,
        /// Message, as JSON
        msg: String,
        #[command(flatten)]
        salt: Salt,
        #[command(flatten)]
        instance: InstanceArgs,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Execute a message on a contract
    Execute {
        /// Contract: an address or a contract name
        contract: String,
        /// Message, as JSON
        msg: String,
        /// Coins to send with the message, like 5MARS
        #[arg(long, value_name = "AMOUNTS")]
        amount: Option<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Migrate a contract to a new code id
    Migrate {
        /// Contract: an address or a contract name
        contract: String,
        /// Code id
        code_id: u64,
        /// Message, as JSON
        msg: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Set who may migrate a contract
    #[command(group = ArgGroup::new("new_admin").required(true))]
    SetContractAdmin {
        /// Contract: an address or a contract name
        contract: String,
        /// Account: an address, a key name or a contract name
        #[arg(group = "new_admin")]
        admin: Option<String>,
        /// Remove the admin permanently: nobody can ever migrate the contract
        #[arg(long, group = "new_admin")]
        no_admin: bool,
        #[command(flatten)]
        tx: TxArgs,
    },
}

#[derive(Debug, Args)]
#[command(group = ArgGroup::new("migration").required(true))]
pub struct InstanceArgs {
    /// Label of the contract
    #[arg(long, value_name = "TEXT")]
    pub label: String,
    /// Account that may migrate it; or use --no-admin
    #[arg(long, value_name = "ACCOUNT", group = "migration")]
    pub admin: Option<String>,
    /// Nobody can ever migrate it
    #[arg(long, group = "migration")]
    pub no_admin: bool,
    /// Coins to send with the message, like 5MARS
    #[arg(long, value_name = "AMOUNTS")]
    pub amount: Option<String>,
}
