use std::fs;
use std::path::Path;
use std::time::Duration;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use mars_client::moment::BlockTime;
use mars_client::{Error, Refused, text};
use mars_node::dev::{DebugLine, Trace, Waiting};
use serde_json::{Value, json};

use crate::args::dev::{Dev, Switch, Time, Who};
use crate::context::Context;
use crate::controls::{DevClient, part, text_of};
use crate::failure::Failure;
use crate::failure::Outcome;
use crate::output::Output;
use crate::render::table::fields_of;
use crate::render::table::list;

/// How long the node keeps a request for new debug output open, in milliseconds.
const FOLLOW_TIMEOUT_MS: u64 = 20_000;

fn read(file: &Path) -> Result<Vec<u8>, Failure> {
    fs::read(file).map_err(|error| Failure::config(format!("{}: {error}", file.display())))
}

fn parse(what: &str, text: &str) -> Result<Value, Failure> {
    mars_client::json::parse(text)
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
                fs::write(&file, &bytes)
                    .map_err(|error| Failure::config(format!("{}: {error}", file.display())))?;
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
