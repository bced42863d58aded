use clap::Args;
use mars_client::Error;
use mars_client::chain::{Chain, Included};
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
    /// Transaction hash
    pub hash: String,
}

impl Transaction {
    pub async fn run(self, context: &Context) -> Outcome {
        let tx = find(context.chain(), &self.hash, &replacements::versions(context, &self.hash)?).await?;
        let (messages, note) = contents(&tx.tx);
        // The index outlives the blocks that a node has pruned.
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

/// A node that lags or is pruned does not know every transaction, so the error says how far it has got.
async fn find(chain: &Chain, hash: &str, versions: &[String]) -> Result<Included, Error> {
    if let Some(tx) = included_version(chain, versions).await? {
        return Ok(tx);
    }
    // The height is only meaningful if it was read before the lookup.
    let height = chain.status().await?.height;
    included_version(chain, versions).await?.ok_or_else(|| {
        Error::NotFound(format!(
            "no block contains transaction {hash}, among those that the node keeps up to block {height}"
        ))
    })
}

/// The version that the chain has executed. Without one, a refusal counts only if it has met every version.
async fn included_version(chain: &Chain, versions: &[String]) -> Result<Option<Included>, Error> {
    let mut unpaid = Vec::new();
    for hash in versions.iter().rev() {
        match chain.tx(hash).await {
            Ok(Some(tx)) if tx.used_its_sequence() => return Ok(Some(tx)),
            other => unpaid.push(other),
        }
    }
    let unpaid: Vec<_> = unpaid.into_iter().collect::<Result<_, _>>()?;
    Ok(unpaid.into_iter().reduce(Option::and).flatten())
}
