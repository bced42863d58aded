//! Explains everything in a transaction file that a signature covers. Whoever wrote the file is not trusted.

pub mod message;

use mars_client::AccountId;
use mars_client::proto::cosmos::base::v1beta1::Coin;
use mars_client::proto::cosmos::tx::v1beta1::SignerInfo;
use mars_codec::proto::{Timestamp, TxBody};
use mars_codec::tx::PubKey;
use mars_codec::{address, time};
use serde_json::{Map, Value};

use super::TxFile;
use super::multisig::Multisig;
use crate::context::Context;
use crate::describe::{Facts, quoted};
use crate::output::Output;
use crate::output::figures::{grouped, utc};
use crate::output::table::fields;

pub async fn explained(context: &Context, file: &TxFile) -> Output {
    let (mut messages, mut facts) = (Vec::new(), Facts::default());
    for entry in &file.messages {
        messages.push(match entry {
            Ok(entry) => message::explained(context, &mut facts, entry).await,
            Err(undecoded) => message::marked(&undecoded.json),
        });
    }
    let rows = terms(context, file);
    let mut json: Map<String, Value> =
        rows.iter().map(|(name, value)| (name.replace(' ', "_"), value.as_str().into())).collect();
    let text = format!("{}\n{}", numbered(&messages), fields(rows));
    json.insert("messages".into(), messages.into());
    Output::new(json.into(), text)
}

/// All but the messages. What is not set is left out.
fn terms(context: &Context, file: &TxFile) -> Vec<(&'static str, String)> {
    let TxBody {
        messages: _,
        memo,
        timeout_height,
        unordered,
        timeout_timestamp,
        extension_options,
        non_critical_extension_options,
    } = &file.body;
    let fee = file.fee();
    let named = |address: &str| (!address.is_empty()).then(|| account(context, address));
    let lines = |lines: Vec<String>| (!lines.is_empty()).then(|| lines.join("\n"));
    #[allow(deprecated)] // but still signed
    let tip = file
        .auth_info
        .tip
        .as_ref()
        .map(|tip| format!("{} from {}", coins(context, &tip.amount), account(context, &tip.tipper)));
    let signers = file.auth_info.signer_infos.iter().map(|info| signer(context, info));
    let signatures = match file.signatures.len() {
        0 => "none".into(),
        found => format!("{found}, not verified"),
    };
    let rows = [
        ("network fee", Some(coins(context, &fee.amount))),
        ("gas limit", Some(grouped(&fee.gas_limit.to_string()))),
        ("fee payer", named(&fee.payer)),
        ("fee granter", named(&fee.granter)),
        ("tip", tip),
        ("note", (!memo.is_empty()).then(|| quoted(memo))),
        ("timeout height", (*timeout_height > 0).then(|| timeout_height.to_string())),
        ("timeout", timeout_timestamp.as_ref().map(date)),
        ("unordered", unordered.then(|| "yes: it needs no sequence".into())),
        ("extensions", lines(extension_options.iter().map(message::raw).collect())),
        ("optional extensions", lines(non_critical_extension_options.iter().map(message::raw).collect())),
        ("signers", lines(signers.collect())),
        ("signatures", Some(signatures)),
    ];
    rows.into_iter().filter_map(|(name, value)| Some((name, value?))).collect()
}

fn signer(context: &Context, info: &SignerInfo) -> String {
    let Some(Ok(key)) = info.public_key.as_ref().map(PubKey::decode) else {
        return format!("an unknown key, sequence {}", info.sequence);
    };
    let text = format!("{}, sequence {}", address::encode(context.prefix(), &key.address()), info.sequence);
    match Multisig::of(info) {
        Some(multisig) => format!("{text}: {multisig}"),
        None => text,
    }
}

fn numbered(entries: &[String]) -> String {
    let lines =
        (1u64..).zip(entries).map(|(number, entry)| format!("{number}. {}", entry.replace('\n', "\n   ")));
    lines.collect::<Vec<_>>().join("\n")
}

fn account(context: &Context, address: &str) -> String {
    match address.parse::<AccountId>() {
        Ok(id) if id.prefix() == context.prefix() && id.to_bytes() == address::module("gov") => {
            "the chain's governance".into()
        }
        Ok(_) => context.name(&address.to_lowercase()),
        Err(_) => quoted(address),
    }
}

fn coins(context: &Context, coins: &[Coin]) -> String {
    let coin = |Coin { denom, amount }: &Coin| {
        // An unlisted denom may be spelled like a symbol.
        if context.listed_coin(denom).is_some() {
            context.show_coin(denom, amount)
        } else {
            format!("{} {}", grouped(amount), quoted(denom))
        }
    };
    if coins.is_empty() { "none".into() } else { coins.iter().map(coin).collect::<Vec<_>>().join(", ") }
}

fn date(timestamp: &Timestamp) -> String {
    u64::try_from(timestamp.seconds).map_or_else(|_| time::rfc3339(time::nanos(timestamp)), utc)
}
