use std::path::PathBuf;
use std::time::Duration;

use clap::{Args, Subcommand};

use mars_client::moment::{BlockTime, duration, seconds};

#[derive(Debug, Subcommand)]
pub enum Dev {
    /// Produce blocks; the first one includes all pending transactions
    Mine {
        /// Number of blocks
        #[arg(default_value_t = 1)]
        blocks: u64,
        /// Time between two blocks
        #[arg(long, value_name = "DURATION", value_parser = duration)]
        step: Option<Duration>,
    },
    /// Produce a block for each transaction, or only on request
    Automine {
        #[arg(value_enum)]
        switch: Switch,
    },
    /// Produce blocks at this interval
    Interval {
        #[arg(value_parser = duration)]
        interval: Duration,
    },
    /// Change the chain's time
    #[command(subcommand)]
    Time(Time),
    /// Take a snapshot of the chain and print its id
    Snapshot,
    /// Revert to a snapshot, deleting it and all later ones
    Revert { id: u64 },
    /// Write the whole chain to a file
    Dump { file: PathBuf },
    /// Replace the chain with one from a dump file
    Load { file: PathBuf },
    /// Restart the chain from its genesis
    Reset {
        /// Another genesis (JSON) with the same chain id, prefix and staking coin
        #[arg(long, value_name = "FILE")]
        genesis: Option<PathBuf>,
    },
    /// Accept transactions from an account without a valid signature
    Impersonate {
        #[command(flatten)]
        who: Who,
        /// Stop impersonating
        #[arg(long)]
        stop: bool,
    },
    /// Set an account's balance of the given coins
    SetBalance {
        /// Account: an address, a key name or a contract name
        account: String,
        /// Amounts separated by commas, like 1.5MARS,0USDC or 1500000umars
        coins: String,
    },
    /// Set the sequence of an account
    SetSequence {
        /// Account: an address, a key name or a contract name
        account: String,
        sequence: u64,
    },
    /// Set or remove a key in a contract's state
    SetState {
        contract: String,
        /// Storage key, in hexadecimal
        key: String,
        /// Value, in base64; omit it to remove the key
        value: Option<String>,
    },
    /// Replace a contract's code without calling migrate
    SetCode { contract: String, code_id: u64 },
    /// Show the chain's parameters
    Params,
    /// Change some of the chain's parameters
    SetParams {
        /// JSON with the parameters to change; `dev params` shows their names
        params: String,
    },
    /// Call a contract's sudo entry point
    Sudo {
        contract: String,
        /// Message, as JSON
        msg: String,
        /// Gas limit [default: 100000000, or the block's limit]
        #[arg(long, value_name = "GAS")]
        gas: Option<u64>,
    },
    /// List pending transactions
    Mempool,
    /// Drop a pending transaction
    Drop { hash: String },
    /// Show what contracts print with deps.api.debug
    Debug {
        /// Only the output of this transaction
        hash: Option<String>,
        /// Keep printing new output until interrupted
        #[arg(long, conflicts_with = "hash")]
        follow: bool,
    },
    /// Show every step of a transaction: calls, storage, events, errors in full
    Trace {
        /// Hash of a transaction in a block
        #[arg(required_unless_present = "tx")]
        hash: Option<String>,
        /// Trace the transaction in this file without sending it; raw bytes or base64, signed or unsigned
        #[arg(long, value_name = "FILE", conflicts_with = "hash")]
        tx: Option<PathBuf>,
    },
    /// Show the status of the node
    Info,
    /// Turn the developer controls off until the node is restarted
    Lock,
}

#[derive(Debug, Clone, Copy, clap::ValueEnum)]
pub enum Switch {
    On,
    Off,
}

#[derive(Debug, Subcommand)]
pub enum Time {
    /// Move the time of all later blocks forward
    Increase {
        #[arg(value_parser = seconds)]
        by: Duration,
    },
    /// Set the time of the next block; later blocks continue from there
    Set {
        /// Block time, like 2030-01-01T00:00Z or "in 2h", or a Unix timestamp in seconds or nanoseconds
        time: BlockTime,
    },
    /// Set the time of the next block only
    Next {
        /// Block time, like 2030-01-01T00:00Z or "in 2h", or a Unix timestamp in seconds or nanoseconds
        time: BlockTime,
    },
    /// Set how far the chain's time is ahead of the system clock
    Offset {
        #[arg(allow_negative_numbers = true)]
        milliseconds: i64,
    },
}

#[derive(Debug, Args)]
#[group(required = true, multiple = false)]
pub struct Who {
    /// Account: an address, a key name or a contract name
    pub account: Option<String>,
    /// All accounts
    #[arg(long)]
    pub everyone: bool,
}
