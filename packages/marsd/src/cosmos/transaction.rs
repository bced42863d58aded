use clap::Args;
use mars_client::Error;
use mars_client::chain::{Included, Missing};
use mars_format::figures::{rfc3339, utc};
use serde_json::Value;

use crate::context::Context;
use crate::failure::Outcome;
use crate::output::Output;
use crate::output::table::{fields, list};
use crate::receipt::tx::{contents, fee_paid, fee_text, gas, json, result};
use crate::submit::replacements;

#[derive(Debug, Args)]
pub struct Transaction {
    /// Transaction hash, or the hashes of all its versions if its fee was raised
    #[arg(required = true, value_name = "HASH")]
    pub hashes: Vec<String>,
    /// The last block that can include it, as named after a timeout; exit code 5 then means that it never will be
    #[arg(long, value_name = "HEIGHT")]
    pub last_block: Option<u64>,
}

impl Transaction {
    pub async fn run(self, context: &Context) -> Outcome {
        let mut versions = Vec::new();
        for hash in &self.hashes {
            if !versions.iter().any(|known: &String| known.eq_ignore_ascii_case(hash)) {
                versions.extend(replacements::versions(context, hash)?);
            }
        }
        // The chain can be asked without them.
        let records_of = |versions: &[String]| context.record.of_transaction(versions).unwrap_or_default();
        let records = records_of(&versions);
        let last_block = self.last_block.or_else(|| records.first()?.sent.last_block());
        let newest_first: Vec<&str> = versions.iter().rev().map(String::as_str).collect();
        let found = context.chain().tx_until(&newest_first, last_block).await?;
        let tx = found.map_err(|missing| self.not_found(&missing, last_block))?;
        // Unrelated hashes may have been given, whose outcome this does not show.
        let answered = records_of(&replacements::versions(context, &tx.txhash)?);
        if !answered.is_empty() {
            context.note("now that its outcome is known, the command that sent it will send a new one if it runs again");
        }
        context.record.answer(answered);
        let (messages, note) = contents(&tx.tx);
        // The index outlives the blocks that a node has pruned, and no failure may hide an outcome that is known.
        let time = context.chain().time_of(tx.height).await.ok();
        let mut rows = vec![
            ("txhash", tx.txhash.clone()),
            ("height", tx.height.to_string()),
            ("time", time_text(time)),
            ("result", result(&tx)),
            ("gas", gas(&tx)),
            ("network fee", fee_text(context, &fee_paid(&tx))),
        ];
        if !note.is_empty() {
            rows.push(("note", note));
        }
        rows.extend(messages.iter().map(|message| ("message", message.to_string())));
        let events = tx.events.iter().map(|event| {
            let attributes = event.attributes.iter().filter(|a| a.key != "msg_index");
            let attributes: Vec<_> = attributes.map(|a| format!("{}={}", a.key, a.value)).collect();
            [event.kind.clone(), attributes.join(" ")]
        });
        let text = format!("{}\n{}", fields(rows), list(&["event", "attributes"], events));
        Ok(Output::new(whole_json(&tx, time), text))
    }

    /// Says only what was read: an index can have holes, and a node can lag or be pruned.
    fn not_found(&self, Missing { read, latest }: &Missing, last_block: Option<u64>) -> Error {
        let (txhash, blocks) = (self.hashes.join(" "), format!("blocks {} to {}", read.start(), read.end()));
        let advice = match last_block {
            Some(last) if last > *latest && self.last_block.is_some() => {
                return Error::Unconfirmed { txhash, reason: format!("it is not in {blocks}"), last_block };
            }
            Some(last) if last > *latest => format!("; it can still be included until block {last}"),
            None if *read.start() > 1 => {
                "; an index can have holes, so add --last-block before you pay again".into()
            }
            _ => String::new(),
        };
        Error::NotFound(format!(
            "transaction {txhash} is not in {blocks}, nor in the node's index up to block {latest}{advice}"
        ))
    }
}

/// A transaction with its contents, and the time of its block.
pub fn whole_json(tx: &Included, time: Option<u64>) -> Value {
    let (messages, memo) = contents(&tx.tx);
    let mut json = json(tx);
    if let Some(object) = json.as_object_mut() {
        object.insert("messages".into(), messages.into());
        object.insert("memo".into(), memo.into());
        object.insert("timestamp".into(), time.map(rfc3339).into());
    }
    json
}

pub fn time_text(time: Option<u64>) -> String {
    time.map_or_else(|| "unknown: the node did not return its block".into(), utc)
}
