use mars_client::ibc::{Channel, Client, Denom};
use mars_types::AssetUnchecked;
use mars_types::bridge::{LaneResponse, OwedResponse, TransferReceipt};

use crate::context::Context;
use crate::output::figures::{count, length, span, utc};
use crate::output::table::{Table, fields, list};

pub fn lanes(context: &Context, lanes: &[LaneResponse]) -> Table {
    let rows = lanes.iter().map(|lane| {
        let token = AssetUnchecked::cw20(&lane.token);
        let amounts =
            [lane.outstanding, lane.out.level, lane.out.capacity, lane.home.level, lane.home.capacity];
        let amounts = amounts.map(|amount| context.show_amount(&token, amount));
        [lane.channel.clone()].into_iter().chain(amounts)
    });
    let header =
        ["channel", ">outstanding", ">outbound available", ">per day", ">inbound available", ">per day"];
    list(&header, rows)
}

pub fn owed(context: &Context, token: &str, response: &OwedResponse) -> Table {
    let token = AssetUnchecked::cw20(token);
    let rows = response
        .owed
        .iter()
        .map(|entry| [context.name(entry.owner.as_str()), context.show_amount(&token, entry.amount)]);
    list(&["owner", ">owed"], rows)
}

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
