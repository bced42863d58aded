//! Shows transactions before signing, while sending and in a block.

use mars_client::chain::Included;
use mars_client::proto::cosmos::base::v1beta1::Coin;
use mars_client::proto::cosmos::tx::v1beta1::{TxBody, TxRaw};
use mars_client::tx::{Estimate, Progress, Replacement, message, offered_fee};
use mars_client::{AccountId, Refused};
use mars_format::figures::grouped;
use mars_format::refusal::refusal_text;
use prost::Message;
use serde_json::{Value, json};

use crate::context::Context;
use crate::output::table::fields;
use crate::output::{Output, OutputFormat, say};

/// The JSON form used by clients of the SDK.
pub fn json(tx: &Included) -> Value {
    json!({"txhash": tx.txhash, "height": tx.height.to_string(), "codespace": tx.codespace, "code": tx.code,
           "raw_log": tx.log, "gas_wanted": tx.gas_wanted.to_string(), "gas_used": tx.gas_used.to_string(),
           "fee": message::coins(&fee_paid(tx)), "events": tx.events})
}

/// The fee of the version that is in the block, which may have replaced the one that was first signed.
pub fn fee_paid(tx: &Included) -> Vec<Coin> {
    let fee = offered_fee(&tx.tx).filter(|_| tx.used_its_sequence());
    fee.map(|fee| fee.amount).unwrap_or_default()
}

pub fn fee_text(context: &Context, fee: &[Coin]) -> String {
    let coins: Vec<String> = fee.iter().map(|coin| context.show_coin(&coin.denom, &coin.amount)).collect();
    if coins.is_empty() { "none".into() } else { coins.join(", ") }
}

pub fn result(tx: &Included) -> String {
    if tx.code == 0 {
        return "success".into();
    }
    let refused = Refused { codespace: tx.codespace.clone(), code: tx.code, log: tx.log.clone() };
    let text = refused.refusal().map_or_else(|| refused.to_string(), |refusal| refusal_text(&refusal));
    format!("failed: {text}")
}

/// The messages and the note of a signed transaction, or none if it cannot be decoded.
pub fn contents(tx: &[u8]) -> (Vec<Value>, String) {
    let body = TxRaw::decode(tx).and_then(|raw| TxBody::decode(raw.body_bytes.as_slice()));
    let contents = |body: TxBody| (body.messages.iter().map(message::describe).collect(), body.memo);
    body.map(contents).unwrap_or_default()
}

/// What a transaction will cost, and who pays.
pub struct Cost<'a> {
    pub estimate: &'a Estimate,
    /// The most that a replacement may pay. None if the fee is fixed.
    pub max_fee: Option<Coin>,
    pub fee_granter: Option<&'a AccountId>,
}

pub fn preview(
    context: &Context,
    messages: &[Value],
    expected: Option<&Output>,
    Cost { estimate, max_fee, fee_granter }: Cost<'_>,
    note: &str,
) -> Output {
    let fee = fee_text(context, &estimate.fee);
    let mut json = json!({"dry_run": true, "messages": messages, "expected": expected.map(Output::json),
        "gas_used": estimate.gas_used.map(|gas| gas.to_string()), "gas_limit": estimate.gas_limit.to_string(),
        "fee": message::coins(&estimate.fee), "fee_granter": fee_granter, "note": note});
    let mut text = String::new();
    for message in messages {
        text.push_str(&format!("{message:#}\n"));
    }
    if let Some(expected) = expected {
        text.push_str(&format!("{}\n", expected.text().trim_end()));
    }
    let mut rows = vec![("gas limit", grouped(&estimate.gas_limit.to_string())), ("network fee", fee)];
    if let (Some(object), Some(max)) = (json.as_object_mut(), max_fee) {
        let amount = context.show_coin(&max.denom, &max.amount);
        rows.push(("max fee", format!("{amount}, if the gas price rises while the transaction waits")));
        object.insert("max_fee".into(), message::coins(&[max]));
    }
    rows.extend(fee_granter.map(|granter| ("fee granter", granter.to_string())));
    if !note.is_empty() {
        rows.push(("note", note.into()));
    }
    Output::new(json, format!("{text}{}", fields(rows)))
}

/// Gas used and gas limit.
pub fn gas(tx: &Included) -> String {
    format!("{} of {}", grouped(&tx.gas_used.to_string()), grouped(&tx.gas_wanted.to_string()))
}

/// A transaction that the node has accepted, and that may not be in a block yet.
pub fn accepted(txhash: String) -> Output {
    Output::new(json!({"txhash": txhash, "height": "0", "code": 0}), txhash)
}

pub fn with_receipt(context: &Context, tx: &Included, receipt: Option<Output>) -> Output {
    let mut json = json(tx);
    if let (Some(object), Some(receipt)) = (json.as_object_mut(), &receipt) {
        object.insert("receipt".into(), receipt.json().clone());
    }
    let rows = [
        ("txhash", tx.txhash.clone()),
        ("height", tx.height.to_string()),
        ("gas", gas(tx)),
        ("network fee", fee_text(context, &fee_paid(tx))),
    ];
    let table = fields(rows);
    let shown = match receipt {
        Some(receipt) => Output::new(json, format!("{}\n{table}", receipt.text().trim_end())),
        None => Output::new(json, table),
    };
    shown.with_brief(&tx.txhash)
}

/// Names a transaction before it is sent, because the process may not live to name it afterwards.
pub fn report_sent(context: &Context, txhash: &str) {
    report(context, Some(format!("sent {txhash}")), &json!({"progress": "signed", "txhash": txhash}));
}

/// Like [`report_sent`], for a version with a higher fee.
pub fn report_replacement(context: &Context, Replacement { txhash, replaces, fee, denom, .. }: &Replacement) {
    let offered = context.show_coin(denom, &fee.to_string());
    let fee = json!([{"denom": denom, "amount": fee}]);
    report(
        context,
        Some(format!("the fee is too low; offering a fee of {offered} as {txhash}")),
        &json!({"progress": "fee_raised", "txhash": txhash, "replaces": replaces, "fee": fee}),
    );
}

pub fn report_progress(context: &Context, progress: Progress) {
    let (text, json) = match progress {
        Progress::Signed(sent) => return report_sent(context, &sent.txhash()),
        Progress::Broadcast { txhash } => (None, json!({"progress": "broadcast", "txhash": txhash})),
        Progress::SequenceCorrected { expected } => (
            Some(format!(
                "another transaction from this account came first; signing again with sequence {expected}"
            )),
            json!({"progress": "sequence_corrected", "expected": expected}),
        ),
        Progress::OutOfGas { txhash, gas_used, gas_limit } => (
            Some(format!(
                "{txhash} ran out of gas after {gas_used}; sending again with a limit of {gas_limit}"
            )),
            json!({"progress": "out_of_gas", "txhash": txhash, "gas_used": gas_used, "gas_limit": gas_limit}),
        ),
    };
    report(context, text, &json);
}

/// Some steps matter only to scripts, and have no text.
fn report(context: &Context, text: Option<String>, json: &Value) {
    match context.globals.output {
        _ if context.globals.quiet => {}
        OutputFormat::Text => text.into_iter().for_each(say),
        OutputFormat::Json => say(json),
    }
}
