//! The developer controls as JSON-RPC methods, in addition to those of CometBFT.
//!
//! Each control is declared once, below. The list of methods, the parsing of arguments, the dispatch and the
//! table in the crate's README are derived from these declarations.

mod arguments;
mod files;

use std::sync::Arc;
use std::time::Duration;

use arguments::{Arguments, Base64, Hash, Hex, Time, required};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use mars_exec::genesis::Genesis;
use serde::Serialize;
use serde_json::{Value, json};

use super::RpcServer;
use super::envelope::{Request, raw};
use super::methods::{Answer, Failure};
use super::shape::TxFound;
use crate::node::dev::{Controls, DevError, Parameters};

pub use files::{dump, load};

/// The prefix of these methods.
pub const PREFIX: &str = "dev_";

/// Maximum time that a call waits for debug output.
const MAX_WAIT: Duration = Duration::from_secs(30);

impl From<DevError> for Failure {
    fn from(error: DevError) -> Self {
        Self::Access(error)
    }
}

/// A control as a method.
#[cfg_attr(not(test), allow(dead_code))] // Most fields are only for the reference, which the tests check.
pub struct Method {
    pub name: &'static str,
    /// The names of its arguments, in positional order.
    pub arguments: &'static [&'static str],
    /// Its description in the reference.
    pub about: &'static str,
    /// The equivalent command, after `marsd dev`.
    pub command: &'static str,
}

fn answer<T: Serialize>(value: &T) -> Answer {
    Ok(raw(value)?)
}

/// Converts the result of a control to a response.
trait Reply {
    fn reply(self) -> Answer;
}

impl Reply for () {
    fn reply(self) -> Answer {
        answer(&json!({}))
    }
}

impl Reply for Value {
    fn reply(self) -> Answer {
        answer(&self)
    }
}

impl Reply for Answer {
    fn reply(self) -> Answer {
        self
    }
}

/// Declares the controls: description, name, typed arguments, command, and implementation.
macro_rules! controls {
    (
        |$server:ident, $controls:ident|
        $(
            #[doc = $about:literal]
            $method:ident($($argument:ident: $kind:ty),*) as $command:literal => $answer:expr;
        )*
    ) => {
        /// All controls.
        pub const METHODS: &[Method] = &[$(Method {
            name: stringify!($method),
            arguments: &[$(stringify!($argument)),*],
            about: $about,
            command: $command,
        }),*];

        async fn dispatch(
            $server: &Arc<RpcServer>,
            $controls: &Controls,
            method: &str,
            params: Option<&str>,
        ) -> Answer {
            match method {
                $(stringify!($method) => {
                    #[allow(unused_variables)]
                    let arguments = Arguments::read(method, params, &[$(stringify!($argument)),*])?;
                    $(let $argument: $kind = arguments.get(stringify!($argument))?;)*
                    Reply::reply($answer)
                })*
                _ => Err(Failure::Unknown),
            }
        }
    };
}

controls! {
    |server, controls|

    /// produces up to 100,000 blocks, the first with all pending transactions
    dev_mine(blocks: Option<u64>, step_ms: Option<u64>) as "mine [N] [--step 5s]" => {
        let height = controls.mine(blocks.unwrap_or(1), step_ms.map(Duration::from_millis)).await?;
        json!({ "height": height })
    };
    /// produces a block for each transaction, or only on request
    dev_setAutomine(on: bool) as "automine on\\|off" => controls.set_automine(on).await?;
    /// produces blocks at a fixed interval
    dev_setInterval(milliseconds: u64) as "interval 500ms" =>
        controls.set_interval(Duration::from_millis(milliseconds)).await?;
    /// moves the time of all later blocks forward
    dev_increaseTime(seconds: u64) as "time increase 1d" =>
        controls.increase_time(Duration::from_secs(seconds)).await?;
    /// sets the time of the next block; the clock continues from there
    dev_setTime(time: Time) as "time set T" => controls.set_time(time.0).await?;
    /// sets the time of the next block only; the clock continues from there if it is earlier
    dev_setNextBlockTime(time: Time) as "time next T" => controls.set_next_block_time(time.0).await?;
    /// sets the difference between the chain's time and the computer's clock
    dev_setTimeOffset(milliseconds: i64) as "time offset N" =>
        controls.set_time_offset(milliseconds).await?;
    /// saves state, blocks, mempool and clock, and returns the snapshot's ID
    dev_snapshot() as "snapshot" => json!({ "id": controls.snapshot().await? });
    /// restores a snapshot, and deletes it and all later ones
    dev_revert(id: u64) as "revert ID" => controls.revert(id).await?;
    /// returns the chain as bytes; `GET /dev/dump` returns them without JSON
    dev_dump() as "dump FILE" => json!({ "dump": STANDARD.encode(controls.dump().await?) });
    /// replaces the chain by a dump; `POST /dev/load` takes the bytes without JSON
    dev_load(dump: Base64) as "load FILE" => controls.load(dump.0).await?;
    /// restarts the chain from its genesis or another one
    dev_reset(genesis: Option<Genesis>) as "reset [--genesis FILE]" => controls.reset(genesis).await?;
    /// accepts transactions of this account without a valid signature
    dev_impersonate(address: String, on: Option<bool>) as "impersonate WHO [--stop]" =>
        controls.impersonate(&address, on.unwrap_or(true)).await?;
    /// accepts all transactions without a valid signature
    dev_autoImpersonate(on: bool) as "impersonate --everyone" =>
        controls.impersonate_everyone(on).await?;
    /// sets balances of an account (in base units in JSON-RPC) and adjusts the supply
    dev_setBalance(address: String, coins: String) as "set-balance WHO 5MARS" =>
        controls.set_balance(&address, &coins).await?;
    /// sets the sequence of an account's next transaction
    dev_setSequence(address: String, sequence: u64) as "set-sequence WHO N" =>
        controls.set_sequence(&address, sequence).await?;
    /// sets a storage key of a contract, or removes it if there is no value
    dev_setContractState(contract: String, key: Hex, value: Option<Base64>) as "set-state C KEY [VALUE]" =>
        controls.set_contract_state(&contract, key.0, value.map(|value| value.0)).await?;
    /// changes the code of a contract without calling `migrate`
    dev_setContractCode(contract: String, code_id: u64) as "set-code C ID" =>
        controls.set_contract_code(&contract, code_id).await?;
    /// shows the parameters: gas price, block gas, signature and size costs, sending, wasm access
    dev_params() as "params" => answer(&controls.parameters()?);
    /// changes the given parameters
    dev_setParams(params: Parameters) as "set-params JSON" => controls.set_parameters(params).await?;
    /// calls a contract's `sudo` in a separate block; `marsd` exits with 7 if the call fails
    dev_sudo(contract: String, msg: Value, gas: Option<u64>) as "sudo C JSON [--gas N]" => {
        let sent = controls.sudo(&contract, msg.to_string().as_bytes(), gas).await?;
        answer(&TxFound::new(&sent, false))
    };
    /// lists the transactions that wait for a block
    dev_mempool() as "mempool" => json!({ "txs": controls.mempool().await? });
    /// removes a transaction from the mempool
    dev_dropTx(hash: Hash) as "drop HASH" => controls.drop_tx(hash.0).await?;
    /// shows the debug output of contracts in a transaction
    dev_debugOutput(hash: Hash) as "debug HASH" => json!({ "lines": controls.debug().of_tx(hash.0) });
    /// shows debug output after the line with this number, waiting up to 30 s for it
    dev_followDebug(after: Option<u64>, wait_ms: Option<u64>) as "debug [--follow]" => {
        let wait = Duration::from_millis(wait_ms.unwrap_or(0)).min(MAX_WAIT);
        let lines = tokio::select! {
            lines = controls.debug().wait_after(after.unwrap_or(0), wait) => lines,
            () = server.stop.cancelled() => Vec::new(),
        };
        json!({ "lines": lines })
    };
    /// shows all steps of a transaction, by its hash or, if it was not sent, by its bytes
    dev_trace(hash: Option<Hash>, tx: Option<Base64>) as "trace HASH" => {
        let _permit = server.workers.acquire().await.map_err(|error| error.to_string())?;
        match tx {
            Some(tx) => answer(&controls.trace_unsent(tx.0).await?),
            None => answer(&controls.trace(required("hash", hash)?.0).await?),
        }
    };
    /// shows mining, clock, snapshots, impersonation, and the stored blocks and states
    dev_nodeInfo() as "info" => answer(&controls.info().await?);
    /// disables all developer controls until the node restarts
    dev_lock() as "lock" => controls.lock().await?;
}

/// Handles `request`, unless the controls are disabled.
///
/// # Errors
/// See [`Failure`].
pub async fn call(server: &Arc<RpcServer>, request: &Request) -> Answer {
    server.node.require_controls().map_err(Failure::Closed)?;
    dispatch(server, &Controls::new(server.node.clone()), &request.method, request.params.as_deref()).await
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::*;

    fn row(method: &Method) -> String {
        let Method { name, arguments, about, command } = method;
        let arguments =
            if arguments.is_empty() { String::new() } else { format!(" ({})", arguments.join(", ")) };
        format!("| `{name}`{arguments} | `{command}` |{about} |\n")
    }

    /// `UPDATE_SNAPSHOTS=1` updates the table.
    #[test]
    fn the_reference_lists_every_control() {
        const PAGE: &str = "packages/mars-node/README.md";
        let page = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(PAGE);
        let text = std::fs::read_to_string(&page).unwrap();
        let is_row = |line: &&str| line.starts_with("| `dev_");
        let shown: String = text.split_inclusive('\n').filter(is_row).collect();
        let expected: String = METHODS.iter().map(row).collect();
        if shown == expected {
            return;
        }
        assert!(
            std::env::var_os("UPDATE_SNAPSHOTS").is_some(),
            "the table in {PAGE} is outdated; update it with UPDATE_SNAPSHOTS=1"
        );
        let (before, after) = text.split_once("| `dev_").unwrap();
        let after: String = after.split_inclusive('\n').skip(1).skip_while(|line| is_row(line)).collect();
        std::fs::write(page, format!("{before}{expected}{after}")).unwrap();
    }

    #[test]
    fn every_control_has_a_command() {
        let tree = Path::new(env!("CARGO_MANIFEST_DIR")).join("../marsd/tests/all/tree.txt");
        let tree = std::fs::read_to_string(tree).unwrap();
        for Method { name, command, .. } in METHODS {
            let words: Vec<&str> = command
                .split(' ')
                .take_while(|word| word.starts_with(|c: char| c.is_ascii_lowercase()))
                .filter(|word| !word.contains('\\'))
                .collect();
            let command = format!("marsd dev {} [OPTIONS]", words.join(" "));
            assert!(tree.contains(&command), "{name}: there is no {command}");
        }
    }
}
