use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use clap::{Args, Subcommand};
use mars_client::io::moment::{BlockTime, duration, seconds};
use mars_client::io::{atomic_file, text};
use mars_client::{Error, Refused};
use mars_devnet::controls::{DevClient, part, text_of};
use mars_node::dev::{DebugLine, Trace, Waiting};
use serde_json::{Value, json};

use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::output::table::{fields_of, list};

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

/// How long the node keeps a request for new debug output open, in milliseconds.
const FOLLOW_TIMEOUT_MS: u64 = 20_000;

fn read(file: &Path) -> Result<Vec<u8>, Failure> {
    fs::read(file).map_err(|error| Failure::config(format!("{}: {error}", file.display())))
}

fn parse(what: &str, text: &str) -> Result<Value, Failure> {
    mars_client::io::json::parse(text)
        .map_err(|error| Failure::usage(format!("{what} is not valid JSON: {error}")))
}

fn milliseconds(duration: Duration) -> u64 {
    u64::try_from(duration.as_millis()).unwrap_or(u64::MAX)
}

/// Nanoseconds since 1970, as text because JSON numbers are not exact enough. A duration counts from the time
/// that the next block would have.
async fn nanoseconds(node: &DevClient, time: BlockTime) -> Result<String, Failure> {
    let nanos = match time {
        BlockTime::At(nanos) => u128::from(nanos),
        BlockTime::After(duration) => u128::from(node.next_time().await?) + duration.as_nanos(),
    };
    Ok(nanos.to_string())
}

fn debug_text(line: &DebugLine) -> String {
    let tx = line.tx.as_deref().unwrap_or("-");
    format!("{} {} {} {}: {}", line.height, line.during, tx, line.contract, line.text)
}

impl Dev {
    pub async fn run(self, context: &Context) -> Outcome {
        let node = DevClient::open(context)?;
        let done = |text: &str| Output::new(json!({}), text);
        let address = |who: &str| context.address(who);
        match self {
            Self::Mine { blocks, step } => {
                let params = json!({ "blocks": blocks, "step_ms": step.map(milliseconds) });
                let mined = node.call("dev_mine", params).await?;
                let text = format!("the latest block is {}", text_of(&mined, "/height"));
                Ok(Output::new(mined, text))
            }
            Self::Automine { switch } => {
                let on = matches!(switch, Switch::On);
                node.call("dev_setAutomine", json!([on])).await?;
                Ok(done(if on {
                    "producing a block for each transaction"
                } else {
                    "producing blocks only on request"
                }))
            }
            Self::Interval { interval } => {
                node.call("dev_setInterval", json!([milliseconds(interval)])).await?;
                Ok(done("producing blocks at this interval"))
            }
            Self::Time(time) => {
                let (method, params) = match time {
                    Time::Increase { by } => ("dev_increaseTime", json!([by.as_secs()])),
                    Time::Set { time } => ("dev_setTime", json!([nanoseconds(&node, time).await?])),
                    Time::Next { time } => ("dev_setNextBlockTime", json!([nanoseconds(&node, time).await?])),
                    Time::Offset { milliseconds } => ("dev_setTimeOffset", json!([milliseconds])),
                };
                node.call(method, params).await?;
                let (info, response) = node.info().await?;
                Ok(Output::new(response, format!("the next block's time is {}", info.next_time)))
            }
            Self::Snapshot => {
                let id = node.call("dev_snapshot", json!({})).await?;
                let text = text_of(&id, "/id");
                Ok(Output::new(id, text))
            }
            Self::Revert { id } => {
                node.call("dev_revert", json!([id])).await?;
                Ok(done("reverted"))
            }
            Self::Dump { file } => {
                let bytes = node.dump().await?;
                atomic_file::write(&file, &bytes)?;
                let text = format!("{} bytes written to {}", bytes.len(), file.display());
                Ok(Output::new(json!({ "bytes": bytes.len() }), text))
            }
            Self::Load { file } => {
                node.load(read(&file)?).await?;
                Ok(done("loaded"))
            }
            Self::Reset { genesis } => {
                let genesis = genesis.map(|file| parse("the genesis", &text::read("genesis", &file)?));
                node.call("dev_reset", json!({ "genesis": genesis.transpose()? })).await?;
                Ok(done("the chain restarted from its genesis"))
            }
            Self::Impersonate { who: Who { account, .. }, stop } => {
                let on = !stop;
                match account {
                    Some(account) => node.call("dev_impersonate", json!([address(&account)?, on])).await?,
                    None => node.call("dev_autoImpersonate", json!([on])).await?,
                };
                Ok(done(if on { "signatures are not required" } else { "signatures are required again" }))
            }
            Self::SetBalance { account, coins } => {
                let coins = context.in_base_units(&coins)?;
                node.call("dev_setBalance", json!([address(&account)?, coins])).await?;
                Ok(done("set"))
            }
            Self::SetSequence { account, sequence } => {
                node.call("dev_setSequence", json!([address(&account)?, sequence])).await?;
                Ok(done("set"))
            }
            Self::SetState { contract, key, value } => {
                let text = if value.is_some() { "set" } else { "removed" };
                node.call("dev_setContractState", json!([address(&contract)?, key, value])).await?;
                Ok(done(text))
            }
            Self::SetCode { contract, code_id } => {
                node.call("dev_setContractCode", json!([address(&contract)?, code_id])).await?;
                Ok(done("set"))
            }
            Self::Params => Ok(fields_of(node.call("dev_params", json!({})).await?)),
            Self::SetParams { params } => {
                node.call("dev_setParams", json!([parse("the parameters", &params)?])).await?;
                Ok(fields_of(node.call("dev_params", json!({})).await?))
            }
            Self::Sudo { contract, msg, gas } => {
                let params = json!([address(&contract)?, parse("the message", &msg)?, gas]);
                sudo_result(node.call("dev_sudo", params).await?)
            }
            Self::Mempool => {
                let response = node.call("dev_mempool", json!({})).await?;
                let waiting: Vec<Waiting> = serde_json::from_value(part(&response, "/txs"))
                    .map_err(|error| Error::Internal(error.to_string()))?;
                let rows = waiting
                    .into_iter()
                    .map(|tx| [tx.hash, tx.sender, tx.messages.join(" "), tx.gas_limit.to_string(), tx.fee]);
                Ok(Output::new(response, list(&["hash", "sender", "messages", ">gas", "fee"], rows)))
            }
            Self::Drop { hash } => {
                node.call("dev_dropTx", json!([hash])).await?;
                Ok(done("dropped"))
            }
            Self::Debug { follow: true, .. } => follow(&node, context).await,
            Self::Debug { hash, .. } => {
                let response = match hash {
                    Some(hash) => node.call("dev_debugOutput", json!([hash])).await?,
                    None => node.call("dev_followDebug", json!([0, 0])).await?,
                };
                let text: Vec<String> = lines(&response)?.iter().map(debug_text).collect();
                Ok(Output::new(response, text.join("\n")))
            }
            Self::Trace { hash, tx } => {
                let params = match tx {
                    Some(file) => json!({ "tx": base64_of(&read(&file)?) }),
                    None => json!({ "hash": hash }),
                };
                let (trace, response) = node.ask::<Trace>("dev_trace", params).await?;
                Ok(Output::new(response, trace))
            }
            Self::Info => Ok(fields_of(node.call("dev_nodeInfo", json!({})).await?)),
            Self::Lock => {
                node.call("dev_lock", json!({})).await?;
                Ok(done("developer controls are off until the node is restarted"))
            }
        }
    }
}

/// The result of a sudo transaction, or its failure.
fn sudo_result(sent: Value) -> Outcome {
    let number = |pointer: &str| text_of(&sent, pointer).parse().unwrap_or(0);
    let (txhash, height) = (text_of(&sent, "/hash"), number("/height"));
    let (gas_used, gas_wanted) = (number("/tx_result/gas_used"), number("/tx_result/gas_wanted"));
    let refused = Refused {
        codespace: text_of(&sent, "/tx_result/codespace"),
        code: part(&sent, "/tx_result/code").as_u64().and_then(|code| code.try_into().ok()).unwrap_or(0),
        log: text_of(&sent, "/tx_result/log"),
    };
    if refused.code != 0 {
        return Err(Error::Failed { txhash, height, gas_used, gas_wanted, refused }.into());
    }
    let text = format!("transaction {txhash} in block {height}, {gas_used} gas used");
    Ok(Output::new(sent, text).with_brief(txhash))
}

fn lines(response: &Value) -> Result<Vec<DebugLine>, Failure> {
    serde_json::from_value(part(response, "/lines"))
        .map_err(|error| Error::Internal(error.to_string()).into())
}

async fn follow(node: &DevClient, context: &Context) -> Outcome {
    let mut last = 0;
    loop {
        let response = node.call("dev_followDebug", json!([last, FOLLOW_TIMEOUT_MS])).await?;
        for line in lines(&response)? {
            last = line.number;
            let json = serde_json::to_value(&line).unwrap_or_default();
            let read = Output::new(json, debug_text(&line)).print_line(context.globals.style());
            if !read.map_err(|error| Error::Internal(error.to_string()))? {
                return Ok(Output::nothing());
            }
        }
    }
}

/// Encodes a transaction in base64, unless the file already contains base64.
fn base64_of(bytes: &[u8]) -> String {
    match std::str::from_utf8(bytes).map(str::trim) {
        Ok(text) if STANDARD.decode(text).is_ok() => text.to_string(),
        _ => STANDARD.encode(bytes),
    }
}
