//! Shows IBC transfers, clients, channels and denoms.

use mars_client::interchain::ibc::{Channel, Client, Denom};
use mars_format::figures::{count, length, span, utc};
use mars_types::AssetUnchecked;
use mars_types::bridge::TransferReceipt;

use crate::context::Context;
use crate::output::table::{Table, fields, list};

/// The expected result of a token transfer.
pub fn transfer(context: &Context, token: &str, client: &Client, receipt: &TransferReceipt) -> Table {
    let token = AssetUnchecked::cw20(token);
    fields([
        ("sends", context.show_amount(&token, receipt.amount)),
        ("destination chain", client.chain_id.clone()),
        ("refunded unless it arrives by", utc(receipt.timeout)),
        ("outbound limit left", context.show_amount(&token, receipt.left)),
    ])
}

/// Formats an IBC client: `07-tendermint-5 of osmosis-1, active, expires in 13 days`.
pub fn client(client: &Client, now: u64) -> String {
    let status = client.status.to_lowercase();
    match client.expiry().filter(|_| client.is_active()) {
        Some(expiry) => format!("{client}, {status}, expires in {}", span(expiry.saturating_sub(now))),
        None => format!("{client}, {status}"),
    }
}

pub fn channels(channels: &[(Channel, Option<Client>)], now: u64) -> Table {
    let rows = channels.iter().map(|(channel, known)| {
        let there = channel.counterparty.as_ref().map_or("-".into(), |end| end.channel_id.clone());
        let known = known.as_ref().map_or("-".into(), |known| client(known, now));
        [channel.channel_id.clone(), channel.port_id.clone(), channel.state().into(), there, known]
    });
    list(&["channel", "port", "state", "counterparty channel", "client"], rows)
}

/// Formats a coin's IBC path.
pub fn denom(denom: &Denom, known: Option<&Client>, now: u64) -> Table {
    let path: Vec<String> =
        denom.trace.iter().map(|hop| format!("{}/{}", hop.port_id, hop.channel_id)).collect();
    let mut rows = vec![
        ("coin", denom.base.clone()),
        ("path", format!("{}: {}", count(length(denom.trace.len()), "hop"), path.join(", "))),
    ];
    if let Some(known) = known {
        rows.push(("issued on", known.chain_id.clone()));
        rows.push(("client", client(known, now)));
    }
    fields(rows)
}
