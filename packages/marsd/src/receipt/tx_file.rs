//! Explains everything in a transaction file that a signature covers. Whoever wrote the file is not trusted.

use mars_client::proto::cosmos::tx::v1beta1::SignerInfo;
use mars_codec::address;
use mars_codec::proto::TxBody;
use mars_codec::tx::PubKey;
use mars_format::figures::{count, grouped, length};
use mars_format::tx_file::TxFile;
use mars_format::tx_file::multisig::Multisig;
use mars_inspect::describe::payouts::{Payout, Summary};
use mars_inspect::describe::tx_message::{self, account, coins, date, numbered};
use mars_inspect::describe::{Facts, quoted};
use serde_json::{Map, Value};

use crate::context::Context;
use crate::output::Output;
use crate::output::table::fields;

/// Also returns the warnings in the explanation.
pub async fn explained(context: &Context, file: &TxFile) -> (Output, Vec<String>) {
    let (mut messages, mut facts) = (Vec::new(), Facts::default());
    for entry in &file.messages {
        messages.push(match entry {
            Ok(entry) => tx_message::explained(context, &mut facts, entry).await,
            Err(undecoded) => tx_message::marked(&undecoded.json),
        });
    }
    let mut rows = Vec::from_iter(total(context, file).map(|total| ("total", total)));
    rows.extend(terms(context, file));
    let mut json: Map<String, Value> =
        rows.iter().map(|(name, value)| (name.replace(' ', "_"), value.as_str().into())).collect();
    let text = format!("{}\n{}", numbered(&messages), fields(rows));
    json.insert("messages".into(), messages.into());
    (Output::new(json.into(), text), facts.warnings)
}

/// The total of each asset, if there are several payments. A co-signer must know what it leaves out.
fn total(context: &Context, file: &TxFile) -> Option<String> {
    let of = |message: &Result<_, _>| {
        message.as_ref().map_or(vec![None], |it| Payout::in_transaction(context, it))
    };
    let (payouts, others): (Vec<_>, Vec<_>) = file.messages.iter().flat_map(of).partition(Option::is_some);
    let summary = Summary::of(&payouts.into_iter().flatten().collect::<Vec<_>>());
    let others = match others.len() {
        0 => String::new(),
        others => format!(", not counting {}", count(length(others), "other message")),
    };
    (summary.count > 1).then(|| summary.headline(context) + &others)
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
        ("extensions", lines(extension_options.iter().map(tx_message::raw).collect())),
        ("optional extensions", lines(non_critical_extension_options.iter().map(tx_message::raw).collect())),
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
