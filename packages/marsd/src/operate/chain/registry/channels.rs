//! The chain registry's `_IBC` files. It accepts a coin of another chain only with the file of its channel.

use std::collections::BTreeMap;

use mars_client::Error;
use mars_client::chain::Chain;
use mars_client::interchain::ibc::{ConnectionEnd, TRANSFER_PORT};
use mars_client::network::Asset;
use serde_json::{Value, json};

use crate::context::Context;
use crate::failure::Failure;

/// One side of a channel.
pub struct End<'a> {
    pub chain_name: &'a str,
    pub chain_id: String,
    pub connection: ConnectionEnd,
    pub channel_id: String,
}

/// One file for each chain from which a listed coin comes, by its path. `root` leads to the registry's schemas.
pub async fn files(context: &Context, name: &str, root: &str) -> Result<BTreeMap<String, Value>, Failure> {
    let mut channels = BTreeMap::new();
    for (origin, channel) in context.network_file()?.assets.iter().filter_map(last_hop) {
        if *channels.entry(origin).or_insert(channel) != channel {
            context.warn(format!("add {channel}, a second channel to {origin}, to its _IBC file"));
        }
    }
    let mut files = BTreeMap::new();
    for (origin, channel) in channels {
        let chain_id = context.checked_status().await?.chain_id;
        files.extend([file(root, ends(context.chain(), chain_id, [name, origin], channel).await?)]);
    }
    Ok(files)
}

/// The name of the chain that sent a coin here, and this chain's channel to it.
fn last_hop(asset: &Asset) -> Option<(&str, &str)> {
    let trace = asset.other.get("traces")?.as_array()?.last()?;
    Some((
        trace.pointer("/counterparty/chain_name")?.as_str()?,
        trace.pointer("/chain/channel_id")?.as_str()?,
    ))
}

async fn ends<'a>(
    chain: &Chain,
    chain_id: String,
    [name, origin]: [&'a str; 2],
    id: &str,
) -> Result<[End<'a>; 2], Error> {
    let missing = || Error::NotFound(format!("the chain has no transfer channel {id}"));
    let mut channels = chain.ibc_channels().await?.into_iter();
    let channel =
        channels.find(|one| one.port_id == TRANSFER_PORT && one.channel_id == id).ok_or_else(missing)?;
    let [here, there] = chain.ibc_connection(&channel).await?;
    Ok([
        End { chain_name: name, chain_id, connection: here, channel_id: channel.channel_id },
        End {
            chain_name: origin,
            chain_id: chain.ibc_client(TRANSFER_PORT, id).await?.chain_id,
            connection: there,
            channel_id: channel.counterparty.ok_or_else(missing)?.channel_id,
        },
    ])
}

pub fn file(root: &str, mut ends: [End<'_>; 2]) -> (String, Value) {
    ends.sort_by_key(|end| end.chain_name);
    let chain = |End { chain_name, chain_id, connection, .. }: &End<'_>| {
        let ConnectionEnd { client_id, connection_id } = connection;
        json!({"chain_name": chain_name, "chain_id": chain_id, "client_id": client_id, "connection_id": connection_id})
    };
    let channel = |end: &End<'_>| json!({"channel_id": end.channel_id, "port_id": TRANSFER_PORT});
    let [first, second] = &ends;
    let content = json!({
        "$schema": format!("{root}/ibc_data.schema.json"),
        "chain_1": chain(first),
        "chain_2": chain(second),
        "channels": [{
            "chain_1": channel(first),
            "chain_2": channel(second),
            "ordering": "unordered",
            "version": "ics20-1",
            "tags": {"preferred": true, "status": "ACTIVE"},
        }],
    });
    (format!("_IBC/{}-{}.json", first.chain_name, second.chain_name), content)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_chains_are_in_alphabetical_order_with_their_own_ids() {
        let end = |chain_name, n: u8| End {
            chain_name,
            chain_id: format!("{chain_name}-1"),
            connection: ConnectionEnd {
                client_id: format!("07-tendermint-{n}"),
                connection_id: format!("connection-{n}"),
            },
            channel_id: format!("channel-{n}"),
        };
        let (path, content) = file("..", [end("mars", 0), end("injective", 9)]);
        assert_eq!(path, "_IBC/injective-mars.json");
        assert_eq!(content["chain_1"]["connection_id"], "connection-9");
        assert_eq!(content["channels"][0]["chain_1"]["channel_id"], "channel-9");
    }
}
