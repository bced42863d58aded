//! Reads a route's token from an EVM node.

use std::cell::Cell;
use std::ops::RangeInclusive;
use std::time::Duration;

use cosmwasm_std::{HexBinary, Uint128, Uint256, from_hex, to_hex};
use mars_types::hyperlane::{RouteTerms, Word, unpadded};
use serde::de::{DeserializeOwned, Error as _};
use serde::{Deserialize, Deserializer};
use serde_json::{Value, json};
use sha3::{Digest, Keccak256};
use tokio::time::{Instant, sleep};

use super::chains::{Block, Burn, Token};
use super::error::{RequestError, Result, RouteError};
use super::rpc::Node;
use crate::web::{Backoff, WebError};

/// Providers limit the cost per second. So once a node has throttled the search for burns, each of its requests waits
/// for [`PACE`], until [`PACED_FOR`] has passed.
const PACE: Duration = Duration::from_secs(1);
const PACED_FOR: Duration = Duration::from_secs(3_600);
/// The blocks whose logs a node must serve in one request.
const MIN_SPAN: u64 = 100;

const GET_BLOCK: &str = "eth_getBlockByNumber";
const GET_LOGS: &str = "eth_getLogs";
const TOTAL_SUPPLY: &str = "0x18160ddd";
const LOCAL_DOMAIN: &str = "0x8d3638f4";
const MAILBOX: &str = "0xd5438eae";
/// The mailbox's event. Its sender, destination and recipient are indexed.
const DISPATCH: &str = "Dispatch(address,uint32,bytes32,bytes)";
/// Where the amount begins in a message.
const AMOUNT_OFFSET: usize = 109;

pub struct EvmToken<'a> {
    node: &'a Node,
    router: HexBinary,
    dispatches: Filter,
    /// The last one for logs. It suspends no other request.
    backoff: Cell<Option<Backoff>>,
    throttled_at: Cell<Option<Instant>>,
}

impl<'a> EvmToken<'a> {
    /// Checks that the node is on the route's chain. `home` is the domain of Mars.
    pub async fn find(node: &'a Node, terms: &RouteTerms, home: u32) -> Result<Self> {
        let router = terms.router.clone();
        node.require_domain(amount(call(node, &router, LOCAL_DOMAIN, None).await?), terms.domain)?;
        let mailbox = hex(unpadded(&call(node, &router, MAILBOX, None).await?));
        let topics = [hex(&Keccak256::digest(DISPATCH)), hex(&router), format!("0x{home:064x}")];
        Ok(Self {
            node,
            router,
            dispatches: Filter { mailbox, topics },
            backoff: Cell::default(),
            throttled_at: Cell::default(),
        })
    }

    /// Tries the shortest range of logs that a guard needs. It shares its second with no other request.
    pub async fn check_logs(&self) -> Result<()> {
        let head = self.block(None).await?.number;
        sleep(PACE).await;
        let logs = self.burns(head.saturating_sub(MIN_SPAN - 1)..=head).await;
        sleep(PACE).await;
        logs.map(drop).map_err(|cause| match cause.backoff() {
            Some(_) => cause,
            None => RouteError::ShortLogs { blocks: MIN_SPAN, cause: cause.into() },
        })
    }

    async fn ask_paced<T: DeserializeOwned>(&self, method: &'static str, params: Value) -> Result<T> {
        if self.throttled_at.get().is_some_and(|time| time.elapsed() < PACED_FOR) {
            sleep(PACE).await;
        }
        let response = self.node.ask(method, params).await;
        if response.as_ref().is_err_and(|error| error.backoff().is_some()) {
            self.throttled_at.set(Some(Instant::now()));
        }
        response
    }
}

impl Token for EvmToken<'_> {
    async fn block(&self, number: Option<u64>) -> Result<Block> {
        let params = json!([tag(number), false]);
        let header: Header = match number {
            None => self.node.ask(GET_BLOCK, params).await?,
            Some(_) => self.ask_paced(GET_BLOCK, params).await?,
        };
        let hash =
            header.hash.0.try_into().map_err(|_| self.node.failed(GET_BLOCK, RequestError::Malformed))?;
        Ok(Block { number: header.number.0, time: header.timestamp.0, hash })
    }

    async fn supply(&self, block: u64) -> Result<u128> {
        call(self.node, &self.router, TOTAL_SUPPLY, Some(block)).await.map(amount)
    }

    async fn burns(&self, blocks: RangeInclusive<u64>) -> Result<Vec<Burn>> {
        if let Some(backoff) = self.backoff.get().filter(|backoff| backoff.remaining().is_some()) {
            return Err(self.node.failed(GET_LOGS, WebError::Throttled(backoff).into()));
        }
        let Filter { mailbox, topics } = &self.dispatches;
        let [from, to] = [blocks.start(), blocks.end()].map(|number| tag(Some(*number)));
        let filter = json!([{"address": mailbox, "topics": topics, "fromBlock": from, "toBlock": to}]);
        let response = self.ask_paced::<Vec<Log>>(GET_LOGS, filter).await;
        let logs = response.inspect_err(|error| self.backoff.set(error.backoff()))?;
        Ok(logs.iter().filter(|log| self.dispatches.admits(log, &blocks)).filter_map(Log::burn).collect())
    }
}

async fn call(node: &Node, router: &[u8], selector: &str, block: Option<u64>) -> Result<Word> {
    let params = json!([{"to": hex(unpadded(router)), "data": selector}, tag(block)]);
    let Bytes(word) = node.ask("eth_call", params).await?;
    word.try_into().map_err(|_| node.lacks("token", router))
}

/// Selects the token's messages to Mars.
struct Filter {
    mailbox: String,
    topics: [String; 3],
}

impl Filter {
    /// Anyone can dispatch a message that looks like a burn, so the node's own filtering is checked.
    fn admits(&self, log: &Log, blocks: &RangeInclusive<u64>) -> bool {
        !log.removed
            && blocks.contains(&log.block_number.0)
            && hex(&log.address.0) == self.mailbox
            && log.topics.iter().take(self.topics.len()).map(|topic| hex(&topic.0)).eq(self.topics.clone())
    }
}

#[derive(Deserialize)]
struct Header {
    number: Quantity,
    timestamp: Quantity,
    hash: Bytes,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Log {
    address: Bytes,
    topics: Vec<Bytes>,
    data: Bytes,
    block_number: Quantity,
    #[serde(default)]
    removed: bool,
}

impl Log {
    /// The data are an offset, a length and the padded message. None if that is too short for Mars to pay it.
    fn burn(&self) -> Option<Burn> {
        let (length, rest) = self.data.0.get(32..)?.split_first_chunk()?;
        let message = rest.get(..usize::try_from(amount(*length)).ok()?)?;
        Some(Burn {
            id: Keccak256::digest(message).into(),
            block: self.block_number.0,
            amount: amount(*message.get(AMOUNT_OFFSET..)?.first_chunk()?),
        })
    }
}

#[derive(Deserialize)]
struct Quantity(#[serde(deserialize_with = "quantity")] u64);

#[derive(Deserialize)]
struct Bytes(#[serde(deserialize_with = "bytes")] Vec<u8>);

fn quantity<'de, D: Deserializer<'de>>(json: D) -> Result<u64, D::Error> {
    u64::from_str_radix(&digits(json)?, 16).map_err(D::Error::custom)
}

fn bytes<'de, D: Deserializer<'de>>(json: D) -> Result<Vec<u8>, D::Error> {
    from_hex(digits(json)?).map_err(D::Error::custom)
}

fn digits<'de, D: Deserializer<'de>>(json: D) -> Result<String, D::Error> {
    String::deserialize(json)?
        .strip_prefix("0x")
        .map(Into::into)
        .ok_or_else(|| D::Error::custom("expected 0x"))
}

/// Saturates, so that an absurd mint is a deficit instead of an error.
fn amount(word: Word) -> u128 {
    Uint128::try_from(Uint256::from_be_bytes(word)).unwrap_or(Uint128::MAX).u128()
}

fn hex(bytes: &[u8]) -> String {
    format!("0x{}", to_hex(bytes))
}

fn tag(block: Option<u64>) -> String {
    block.map_or("latest".into(), |number| format!("{number:#x}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn selectors_match_their_functions() {
        let selector = |name| hex(&Keccak256::digest(name)[..4]);
        assert_eq!(
            ["totalSupply()", "localDomain()", "mailbox()"].map(selector),
            [TOTAL_SUPPLY, LOCAL_DOMAIN, MAILBOX]
        );
    }

    #[test]
    fn a_quantity_has_at_most_64_bits() {
        let error = serde_json::from_value::<Quantity>(json!("0x10000000000000000")).err().unwrap();
        assert!(error.to_string().contains("too large"), "{error}");
    }

    #[test]
    fn only_the_tokens_own_dispatches_are_burns() {
        let filter = Filter { mailbox: "0xab".into(), topics: ["0x01", "0x02", "0x03"].map(Into::into) };
        let data = |length: u128| json!(format!("0x{:064x}{length:064x}{:0282x}{:038x}", 32, 77, 0));
        let burned = |field: &str, value: Value| {
            let topics = ["0x01", "0x02", "0x03", "0x04"];
            let mut log =
                json!({"address": "0xAB", "topics": topics, "blockNumber": "0x5", "data": data(141)});
            log[field] = value;
            let log: Log = serde_json::from_value(log).unwrap();
            log.burn().filter(|_| filter.admits(&log, &(1..=5))).map(|burn| burn.amount)
        };
        assert_eq!(burned("removed", json!(false)), Some(77));
        for (field, value) in [
            ("removed", json!(true)),
            ("address", json!("0xac")),
            ("topics", json!(["0x01", "0xff", "0x03"])),
            ("topics", json!([])),
            ("blockNumber", json!("0x6")),
            ("data", data(140)),
            ("data", data(u128::MAX)),
        ] {
            assert_eq!(burned(field, value), None, "{field}");
        }
    }

    #[test]
    fn an_absurd_amount_saturates() {
        assert_eq!(amount([1; 32]), u128::MAX);
    }
}
