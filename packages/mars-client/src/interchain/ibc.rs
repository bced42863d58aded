//! IBC: transfers to other chains, channels, clients, and the origin of coins.
//!
//! `cosmrs` does not have these messages. They are defined here with the fields that are used.

use std::fmt;

use cosmrs::Any;
use cosmrs::proto::cosmos::base::query::v1beta1::{PageRequest, PageResponse};
use cosmrs::proto::cosmos::base::v1beta1::Coin;
use prost::Message;
use serde::Serialize;
use sha2::{Digest, Sha256};

use crate::chain::{Chain, first_page, next_page};
use crate::{Error, Result};

/// Port of the chain's own transfer module.
pub const TRANSFER_PORT: &str = "transfer";
/// Type of the message that sends coins.
pub const MSG_TRANSFER: &str = "/ibc.applications.transfer.v1.MsgTransfer";
const COMETBFT_CLIENT: &str = "/ibc.lightclients.tendermint.v1.ClientState";

/// The denom of the voucher for a path like `transfer/channel-0/uusdc`.
pub fn voucher(path: &str) -> String {
    format!("ibc/{}", hex::encode_upper(Sha256::digest(path)))
}

/// Whether a receiver is meant as an EVM address, however well it is typed.
pub fn is_hex_receiver(receiver: &str) -> bool {
    let text = receiver.trim().to_ascii_lowercase();
    text.starts_with("0x") || (text.len() == 40 && text.bytes().all(|byte| byte.is_ascii_hexdigit()))
}

/// Sends a coin to another chain.
#[derive(Clone, PartialEq, Message)]
pub struct MsgTransfer {
    #[prost(string, tag = "1")]
    pub source_port: String,
    /// Channel on this chain.
    #[prost(string, tag = "2")]
    pub source_channel: String,
    #[prost(message, optional, tag = "3")]
    pub token: Option<Coin>,
    #[prost(string, tag = "4")]
    pub sender: String,
    #[prost(string, tag = "5")]
    pub receiver: String,
    /// Block time of the other chain from which the transfer can no longer arrive, nanoseconds since 1970.
    #[prost(uint64, tag = "7")]
    pub timeout_timestamp: u64,
    #[prost(string, tag = "8")]
    pub memo: String,
}

impl MsgTransfer {
    pub fn any(&self) -> Any {
        Any { type_url: MSG_TRANSFER.into(), value: self.encode_to_vec() }
    }
}

/// One hop of a coin's IBC path, as named on the receiving chain.
#[derive(Clone, PartialEq, Eq, Serialize, Message)]
pub struct Hop {
    #[prost(string, tag = "1")]
    pub port_id: String,
    #[prost(string, tag = "2")]
    pub channel_id: String,
}

/// A coin of another chain.
#[derive(Clone, PartialEq, Eq, Serialize, Message)]
pub struct Denom {
    /// Its denom on the chain that issues it.
    #[prost(string, tag = "1")]
    pub base: String,
    /// The channels that it took, starting with the last.
    #[prost(message, repeated, tag = "3")]
    pub trace: Vec<Hop>,
}

/// A channel of any port.
#[derive(Clone, PartialEq, Message)]
pub struct Channel {
    #[prost(int32, tag = "1")]
    pub state: i32,
    #[prost(message, optional, tag = "3")]
    pub counterparty: Option<Hop>,
    #[prost(string, repeated, tag = "4")]
    pub connection_hops: Vec<String>,
    #[prost(string, tag = "6")]
    pub port_id: String,
    #[prost(string, tag = "7")]
    pub channel_id: String,
}

impl Channel {
    /// The state for display.
    pub fn state(&self) -> &'static str {
        match self.state {
            1 | 2 => "opening",
            3 => "open",
            4 => "closed",
            _ => "unknown",
        }
    }
}

/// One end of a connection between two chains.
#[derive(Clone, PartialEq, Eq, Message)]
pub struct ConnectionEnd {
    #[prost(string, tag = "1")]
    pub client_id: String,
    #[prost(string, tag = "2")]
    pub connection_id: String,
}

/// This chain's client of another one, which verifies transfers. Without updates it expires, and transfers stop.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Client {
    pub id: String,
    /// Chain id of the other chain. Empty unless that runs CometBFT.
    pub chain_id: String,
    /// `Active`, `Expired` or `Frozen`.
    pub status: String,
    /// When it expires without another update, seconds since 1970. `u64::MAX` if only the client knows.
    pub expires: u64,
}

impl Client {
    pub fn is_active(&self) -> bool {
        self.status == "Active"
    }

    /// When it expires, if that is known.
    pub fn expiry(&self) -> Option<u64> {
        (self.expires != u64::MAX).then_some(self.expires)
    }
}

impl fmt::Display for Client {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.chain_id.as_str() {
            "" => f.write_str(&self.id),
            chain_id => write!(f, "{} of {chain_id}", self.id),
        }
    }
}

#[derive(Clone, PartialEq, Message)]
struct DenomRequest {
    #[prost(string, tag = "1")]
    hash: String,
}

#[derive(Clone, PartialEq, Message)]
struct DenomResponse {
    #[prost(message, optional, tag = "1")]
    denom: Option<Denom>,
}

/// A [`Denom`] as ibc-go 8 has it.
#[derive(Clone, PartialEq, Message)]
struct DenomTrace {
    /// Ports and channels, like `transfer/channel-0`.
    #[prost(string, tag = "1")]
    path: String,
    #[prost(string, tag = "2")]
    base_denom: String,
}

impl From<DenomTrace> for Denom {
    fn from(DenomTrace { path, base_denom }: DenomTrace) -> Self {
        let mut parts = path.split('/').map(String::from);
        let hops = std::iter::from_fn(|| Some(Hop { port_id: parts.next()?, channel_id: parts.next()? }));
        Self { base: base_denom, trace: hops.collect() }
    }
}

#[derive(Clone, PartialEq, Message)]
struct DenomTraceResponse {
    #[prost(message, optional, tag = "1")]
    denom_trace: Option<DenomTrace>,
}

#[derive(Clone, PartialEq, Message)]
struct ChannelResponse {
    #[prost(message, optional, tag = "1")]
    channel: Option<ChannelEnd>,
}

#[derive(Clone, PartialEq, Message)]
struct ChannelEnd {
    #[prost(message, optional, tag = "3")]
    counterparty: Option<Hop>,
}

#[derive(Clone, PartialEq, Message)]
struct ChannelsRequest {
    #[prost(message, optional, tag = "1")]
    pagination: Option<PageRequest>,
}

#[derive(Clone, PartialEq, Message)]
struct ChannelsResponse {
    #[prost(message, repeated, tag = "1")]
    channels: Vec<Channel>,
    #[prost(message, optional, tag = "2")]
    pagination: Option<PageResponse>,
}

#[derive(Clone, PartialEq, Message)]
struct ConnectionRequest {
    #[prost(string, tag = "1")]
    connection_id: String,
}

#[derive(Clone, PartialEq, Message)]
struct Connection {
    #[prost(string, tag = "1")]
    client_id: String,
    #[prost(message, optional, tag = "4")]
    counterparty: Option<ConnectionEnd>,
}

#[derive(Clone, PartialEq, Message)]
struct ConnectionResponse {
    #[prost(message, optional, tag = "1")]
    connection: Option<Connection>,
}

#[derive(Clone, PartialEq, Message)]
struct CommitmentsRequest {
    #[prost(string, tag = "1")]
    port_id: String,
    #[prost(string, tag = "2")]
    channel_id: String,
    #[prost(message, optional, tag = "3")]
    pagination: Option<PageRequest>,
}

#[derive(Clone, PartialEq, Message)]
struct Commitment {
    #[prost(uint64, tag = "3")]
    sequence: u64,
}

#[derive(Clone, PartialEq, Message)]
struct CommitmentsResponse {
    #[prost(message, repeated, tag = "1")]
    commitments: Vec<Commitment>,
    #[prost(message, optional, tag = "2")]
    pagination: Option<PageResponse>,
}

#[derive(Clone, PartialEq, Message)]
struct CommitmentsRequestV2 {
    #[prost(string, tag = "1")]
    client_id: String,
    #[prost(message, optional, tag = "2")]
    pagination: Option<PageRequest>,
}

#[derive(Clone, PartialEq, Message)]
struct CommitmentV2 {
    #[prost(uint64, tag = "2")]
    sequence: u64,
}

#[derive(Clone, PartialEq, Message)]
struct CommitmentsResponseV2 {
    #[prost(message, repeated, tag = "1")]
    commitments: Vec<CommitmentV2>,
}

#[derive(Clone, PartialEq, Message)]
struct IdentifiedClient {
    #[prost(string, tag = "1")]
    client_id: String,
    #[prost(message, optional, tag = "2")]
    client_state: Option<Any>,
}

#[derive(Clone, PartialEq, Message)]
struct ChannelClientResponse {
    #[prost(message, optional, tag = "1")]
    identified_client_state: Option<IdentifiedClient>,
}

#[derive(Clone, PartialEq, Message)]
struct Seconds {
    #[prost(int64, tag = "1")]
    seconds: i64,
}

/// State of a client of a chain with CometBFT.
#[derive(Clone, PartialEq, Message)]
struct ClientState {
    #[prost(string, tag = "1")]
    chain_id: String,
    #[prost(message, optional, tag = "3")]
    trusting_period: Option<Seconds>,
}

#[derive(Clone, PartialEq, Message)]
struct ClientRequest {
    #[prost(string, tag = "1")]
    client_id: String,
}

#[derive(Clone, PartialEq, Message)]
struct ClientResponse {
    #[prost(message, optional, tag = "1")]
    client_state: Option<Any>,
}

#[derive(Clone, PartialEq, Message)]
struct StatusResponse {
    #[prost(string, tag = "1")]
    status: String,
}

#[derive(Clone, PartialEq, Message)]
struct ConsensusRequest {
    #[prost(string, tag = "1")]
    client_id: String,
    #[prost(bool, tag = "4")]
    latest_height: bool,
}

#[derive(Clone, PartialEq, Message)]
struct ConsensusResponse {
    #[prost(message, optional, tag = "1")]
    consensus_state: Option<Any>,
}

#[derive(Clone, PartialEq, Message)]
struct ConsensusState {
    #[prost(message, optional, tag = "1")]
    timestamp: Option<Seconds>,
}

impl Chain {
    /// Finds the origin of the coin `ibc/HASH`, with ibc-go 8 or 10.
    pub async fn ibc_denom(&self, denom: &str) -> Result<Denom> {
        let request = DenomRequest { hash: denom.into() };
        let found = match self.query("/ibc.applications.transfer.v1.Query/Denom", &request).await {
            Ok(DenomResponse { denom }) => denom,
            Err(Error::Rejected(refused)) if refused.is_unknown_query() => {
                let response: DenomTraceResponse =
                    self.query("/ibc.applications.transfer.v1.Query/DenomTrace", &request).await?;
                response.denom_trace.map(Denom::from)
            }
            Err(error) => return Err(error),
        };
        found.ok_or_else(|| Error::NotFound(format!("there is no coin {denom} on this chain")))
    }

    /// Whether a port has this channel.
    pub async fn has_ibc_channel(&self, port: &str, channel: &str) -> Result<bool> {
        let request = Hop { port_id: port.into(), channel_id: channel.into() };
        match self.query("/ibc.core.channel.v1.Query/Channel", &request).await {
            Ok(()) => Ok(true),
            Err(Error::NotFound(_)) => Ok(false),
            Err(error) => Err(error),
        }
    }

    /// The id of the chain that a channel leads to, and the channel's end there. None unless it runs CometBFT.
    pub(crate) async fn ibc_other_end(&self, hop: &Hop) -> Result<Option<(String, Hop)>> {
        let missing = |what: &str| self.protocol(format!("{} has no valid {what}", hop.channel_id));
        let (ChannelResponse { channel }, ChannelClientResponse { identified_client_state: client }) = tokio::try_join!(
            self.query("/ibc.core.channel.v1.Query/Channel", hop),
            self.query("/ibc.core.channel.v1.Query/ChannelClientState", hop)
        )?;
        let end = channel.and_then(|channel| channel.counterparty).ok_or_else(|| missing("counterparty"))?;
        let state = client.and_then(|client| client.client_state).ok_or_else(|| missing("client"))?;
        if state.type_url != COMETBFT_CLIENT {
            return Ok(None);
        }
        let state = ClientState::decode(state.value.as_slice()).map_err(|_| missing("client"))?;
        Ok(Some((state.chain_id, end)))
    }

    /// Lists the channels of all ports.
    pub async fn ibc_channels(&self) -> Result<Vec<Channel>> {
        let mut channels = Vec::new();
        let mut page = first_page();
        while page.is_some() {
            let request = ChannelsRequest { pagination: page };
            let response: ChannelsResponse =
                self.query("/ibc.core.channel.v1.Query/Channels", &request).await?;
            channels.extend(response.channels);
            page = next_page(response.pagination);
        }
        Ok(channels)
    }

    /// Both ends of a channel's connection, this chain's first.
    pub async fn ibc_connection(&self, channel: &Channel) -> Result<[ConnectionEnd; 2]> {
        let missing = || self.protocol(format!("{} has no connection", channel.channel_id));
        let request =
            ConnectionRequest { connection_id: channel.connection_hops.first().ok_or_else(missing)?.clone() };
        let response: ConnectionResponse =
            self.query("/ibc.core.connection.v1.Query/Connection", &request).await?;
        let Connection { client_id, counterparty } = response.connection.ok_or_else(missing)?;
        Ok([
            ConnectionEnd { client_id, connection_id: request.connection_id },
            counterparty.ok_or_else(missing)?,
        ])
    }

    /// Sequences of the packets that were sent over a channel and not acknowledged yet, in ascending order.
    pub async fn ibc_in_flight(&self, port: &str, channel: &str) -> Result<Vec<u64>> {
        let mut sequences = Vec::new();
        let mut page = first_page();
        while page.is_some() {
            let request =
                CommitmentsRequest { port_id: port.into(), channel_id: channel.into(), pagination: page };
            let response: CommitmentsResponse =
                self.query("/ibc.core.channel.v1.Query/PacketCommitments", &request).await?;
            sequences.extend(response.commitments.iter().map(|packet| packet.sequence));
            page = next_page(response.pagination);
        }
        sequences.sort_unstable();
        Ok(sequences)
    }

    /// The sequence of the oldest packet that was sent over a channel, or an IBC v2 client, and not acknowledged yet.
    pub async fn ibc_oldest_in_flight(&self, hop: &Hop) -> Result<Option<u64>> {
        if hop.channel_id.starts_with("channel-") {
            return Ok(self.ibc_in_flight(&hop.port_id, &hop.channel_id).await?.first().copied());
        }
        // Unlike those of a channel, these are stored in numeric order.
        let request = CommitmentsRequestV2 { client_id: hop.channel_id.clone(), pagination: first_page() };
        match self.query("/ibc.core.channel.v2.Query/PacketCommitments", &request).await {
            Ok(CommitmentsResponseV2 { commitments }) => {
                Ok(commitments.first().map(|packet| packet.sequence))
            }
            Err(Error::Rejected(refused)) if refused.is_unknown_query() => Ok(None),
            Err(error) => Err(error),
        }
    }

    /// Finds the client of a channel.
    pub async fn ibc_client(&self, port: &str, channel: &str) -> Result<Client> {
        let request = Hop { port_id: port.into(), channel_id: channel.into() };
        let response: ChannelClientResponse =
            self.query("/ibc.core.channel.v1.Query/ChannelClientState", &request).await?;
        let client = response.identified_client_state;
        let client = client.ok_or_else(|| self.protocol(format!("{port}/{channel} has no client")))?;
        self.describe_client(client.client_id, client.client_state).await
    }

    /// Finds the client over which a coin arrived. With IBC v2, a hop names the client instead of a channel.
    pub async fn ibc_client_of(&self, hop: &Hop) -> Result<Client> {
        if hop.channel_id.starts_with("channel-") {
            return self.ibc_client(&hop.port_id, &hop.channel_id).await;
        }
        let request = ClientRequest { client_id: hop.channel_id.clone() };
        let response: ClientResponse = self.query("/ibc.core.client.v1.Query/ClientState", &request).await?;
        self.describe_client(request.client_id, response.client_state).await
    }

    async fn describe_client(&self, id: String, state: Option<Any>) -> Result<Client> {
        let missing = |what: &str| self.protocol(format!("{id} has no valid {what}"));
        let state = state.ok_or_else(|| missing("client state"))?;
        let request = ClientRequest { client_id: id.clone() };
        let StatusResponse { status } =
            self.query("/ibc.core.client.v1.Query/ClientStatus", &request).await?;
        // The state of other clients, such as Ethereum's, is opaque.
        if state.type_url != COMETBFT_CLIENT {
            return Ok(Client { id, chain_id: String::new(), status, expires: u64::MAX });
        }
        let state = ClientState::decode(state.value.as_slice()).map_err(|_| missing("client state"))?;
        let request = ConsensusRequest { client_id: id.clone(), latest_height: true };
        let response: ConsensusResponse =
            self.query("/ibc.core.client.v1.Query/ConsensusState", &request).await?;
        let latest = response.consensus_state.ok_or_else(|| missing("consensus state"))?;
        let latest =
            ConsensusState::decode(latest.value.as_slice()).map_err(|_| missing("consensus state"))?;
        let seconds = |part: Option<Seconds>| part.and_then(|part| u64::try_from(part.seconds).ok());
        let expires = seconds(latest.timestamp)
            .unwrap_or(0)
            .saturating_add(seconds(state.trusting_period).unwrap_or(0));
        Ok(Client { id, chain_id: state.chain_id, status, expires })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The encoding that ibc-go 10 expects.
    #[test]
    fn a_transfer_has_the_fields_of_ibc_go() {
        let transfer = MsgTransfer {
            source_port: "p".into(),
            source_channel: "c".into(),
            token: Some(Coin { denom: "u".into(), amount: "5".into() }),
            sender: "s".into(),
            receiver: "r".into(),
            timeout_timestamp: 1,
            memo: "m".into(),
        };
        let fields = b"\x0a\x01p\x12\x01c\x1a\x06\x0a\x01u\x12\x015\x22\x01s\x2a\x01r\x38\x01\x42\x01m";
        assert_eq!(transfer.any().value, fields);
    }

    #[test]
    fn unknown_fields_of_a_client_are_skipped() {
        // chain_id, trust_level, trusting_period of 14 days and unbonding_period.
        let state = b"\x0a\x03x-1\x12\x04\x08\x01\x10\x03\x1a\x04\x08\x80\xea\x49\x22\x02\x08\x01";
        let state = ClientState::decode(&state[..]).unwrap();
        assert_eq!((state.chain_id.as_str(), state.trusting_period.unwrap().seconds), ("x-1", 1_209_600));
    }
}
