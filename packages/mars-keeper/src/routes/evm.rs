//! Reads a route's token from an EVM node. Errors never quote the node, which could echo an API key.

use std::ops::RangeInclusive;

use cosmwasm_std::{Uint128, Uint256, from_hex, to_hex};
use mars_client::http;
use mars_types::hyperlane::{RouteTerms, Word, unpadded};
use serde::de::{DeserializeOwned, Error as _};
use serde::{Deserialize, Deserializer};
use serde_json::{Value, json};
use sha3::{Digest, Keccak256};

use super::chains::{Block, Burn, Token};
use crate::environment;
use crate::source::{Clients, Request, secure_url};

/// Room for more dispatches than fit in a block.
const MAX_BYTES: usize = 4 << 20;
const TOTAL_SUPPLY: &str = "0x18160ddd";
const LOCAL_DOMAIN: &str = "0x8d3638f4";
const MAILBOX: &str = "0xd5438eae";
/// The mailbox's event. Its sender, destination and recipient are indexed.
const DISPATCH: &str = "Dispatch(address,uint32,bytes32,bytes)";
/// Where the amount begins in a message.
const AMOUNT_OFFSET: usize = 109;

pub struct Node {
    clients: Clients,
    request: Request,
}

impl Node {
    pub fn new(url: &str, clients: Clients) -> Result<Self, String> {
        let service = http::redact(secure_url(&environment::expand(url)?)?.as_str());
        Ok(Self { clients, request: Request { url: url.into(), headers: [].into(), service } })
    }

    /// Finds the route's token, and checks that the node is on its chain. `home` is the domain of Mars.
    pub async fn token(&self, terms: &RouteTerms, home: u32) -> Result<EvmToken<'_>, String> {
        if terms.address_bytes != 20 {
            return Err(format!("{} is not an EVM chain", terms.name));
        }
        let address = hex(unpadded(&terms.router));
        let domain = amount(self.call(&address, LOCAL_DOMAIN, None).await?);
        if domain != u128::from(terms.domain) {
            return Err(format!("{} serves domain {domain}, not {}", self.request.service, terms.domain));
        }
        let mailbox = hex(unpadded(&self.call(&address, MAILBOX, None).await?));
        let topics = [hex(&Keccak256::digest(DISPATCH)), hex(&terms.router), format!("0x{home:064x}")];
        Ok(EvmToken { node: self, address, dispatches: Filter { mailbox, topics } })
    }

    async fn call(&self, token: &str, selector: &str, block: Option<u64>) -> Result<Word, String> {
        let Bytes(word) = self.ask("eth_call", json!([{"to": token, "data": selector}, tag(block)])).await?;
        word.try_into()
            .map_err(|_| format!("{} has no token at {token}; is it on another chain?", self.request.service))
    }

    async fn ask<T: DeserializeOwned>(&self, method: &str, params: Value) -> Result<T, String> {
        let body = json!({"jsonrpc": "2.0", "id": 1, "method": method, "params": params});
        let response = self.clients.post(&self.request, &body, MAX_BYTES).await;
        response
            .and_then(|bytes| result(&bytes))
            .map_err(|why| format!("{method} at {}: {why}", self.request.service))
    }
}

pub struct EvmToken<'a> {
    node: &'a Node,
    address: String,
    dispatches: Filter,
}

impl Token for EvmToken<'_> {
    async fn block(&self, number: Option<u64>) -> Result<Block, String> {
        let header: Header = self.node.ask("eth_getBlockByNumber", json!([tag(number), false])).await?;
        let hash = header.hash.0.try_into().map_err(|_| "a block's hash does not have 32 bytes")?;
        Ok(Block { number: header.number.0, time: header.timestamp.0, hash })
    }

    async fn supply(&self, block: u64) -> Result<u128, String> {
        self.node.call(&self.address, TOTAL_SUPPLY, Some(block)).await.map(amount)
    }

    async fn burns(&self, blocks: RangeInclusive<u64>) -> Result<Vec<Burn>, String> {
        let Filter { mailbox, topics } = &self.dispatches;
        let [from, to] = [blocks.start(), blocks.end()].map(|number| tag(Some(*number)));
        let filter = json!([{"address": mailbox, "topics": topics, "fromBlock": from, "toBlock": to}]);
        let logs: Vec<Log> = self.node.ask("eth_getLogs", filter).await?;
        Ok(logs.iter().filter(|log| self.dispatches.admits(log, &blocks)).filter_map(Log::burn).collect())
    }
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

fn result<T: DeserializeOwned>(response: &[u8]) -> Result<T, String> {
    #[derive(Deserialize)]
    struct Response<T> {
        result: Option<T>,
        error: Option<Failure>,
    }
    #[derive(Deserialize)]
    struct Failure {
        code: i64,
    }
    match serde_json::from_slice(response).map_err(|_| "the response is malformed")? {
        Response { error: Some(Failure { code }), .. } => Err(format!("JSON-RPC error {code}")),
        Response { result, .. } => result.ok_or_else(|| "the response has no result".into()),
    }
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
    fn errors_do_not_quote_the_node() {
        for (response, expected) in [
            (r#"{"error":{"code":-32005,"message":"bad key SECRET"}}"#, "JSON-RPC error -32005"),
            (r#"{"result":null}"#, "the response has no result"),
            (r#"{"result":"SECRET"}"#, "the response is malformed"),
            (r#"{"result":"0x10000000000000000"}"#, "the response is malformed"),
            ("<html>SECRET", "the response is malformed"),
        ] {
            assert_eq!(result::<Quantity>(response.as_bytes()).err().unwrap(), expected);
        }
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
