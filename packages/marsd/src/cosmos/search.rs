//! `query txs`: a page of the transactions whose events match a query.

use clap::{Args, ValueEnum, value_parser};
use mars_client::Error;
use mars_client::chain::search::{MAX_PAGE, Page};
use mars_client::chain::{Chain, Included, together};
use mars_format::figures::count;
use serde_json::{Value, json};

use super::transaction::{time_text, whole_json};
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::output::table::list;

#[derive(Debug, Args)]
pub struct Txs {
    /// Conditions on events, such as "message.sender='mars1…' AND tx.height>=100"
    #[arg(long)]
    query: String,
    /// Page to show
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = value_parser!(u64).range(1..=u32::MAX.into()))]
    page: u64,
    /// Transactions on a page
    #[arg(long, value_name = "N", default_value_t = MAX_PAGE, value_parser = value_parser!(u64).range(1..=MAX_PAGE))]
    limit: u64,
    /// Oldest or newest first
    #[arg(long, alias = "order_by", value_name = "ORDER", default_value = "asc")]
    order_by: Order,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Order {
    Asc,
    #[value(alias = "dsc")]
    Desc,
}

impl Txs {
    pub async fn run(self, chain: &Chain) -> Outcome {
        let Self { query, page, limit, order_by } = self;
        let wanted = Page { number: page, size: limit, newest_first: order_by == Order::Desc };
        let (txs, total) = chain.search_txs(&query, wanted).await.map_err(as_mistake)?;
        let txs = together(txs.into_iter().map(|tx| settled(chain, tx))).await?;
        // The index outlives the blocks that a node has pruned.
        let times = chain.kept_block_times(&txs.iter().map(|(tx, _)| tx.height).collect(), drop).await?;
        let (mut rows, mut entries) = (Vec::new(), Vec::<Value>::new());
        for (tx, doubt) in &txs {
            let time = times.get(&tx.height).copied();
            let actions: Vec<&str> =
                tx.attributes("message", "action").filter_map(|url| url.rsplit('.').next()).collect();
            let result = match (tx.code, doubt) {
                (0, _) => actions.join(" "),
                (_, None) => "failed".into(),
                (_, Some(_)) => "outcome unknown; see marsd query tx".into(),
            };
            rows.push([tx.txhash.clone(), tx.height.to_string(), time_text(time), result]);
            let mut entry = whole_json(tx, time);
            if let (Some(object), Some(doubt)) = (entry.as_object_mut(), doubt) {
                object.insert("unconfirmed".into(), doubt.as_str().into());
            }
            entries.push(entry);
        }
        let pages = total.div_ceil(limit);
        let mut text = list(&["txhash", ">height", "time", "messages"], rows).to_string();
        if pages > 1 {
            text += &format!(
                "\nPage {page} of {pages}, with {} in all; --page shows another.",
                count(total, "transaction")
            );
        }
        // As in the Cosmos SDK.
        let json = json!({"total_count": total.to_string(), "count": txs.len().to_string(), "page_number": page.to_string(),
            "page_total": pages.to_string(), "limit": limit.to_string(), "txs": entries});
        Ok(Output::new(json, text))
    }
}

/// The index may hold only a failed copy of a transaction that succeeded. Returns the listing that counts, and the
/// reason if that is in doubt.
async fn settled(chain: &Chain, tx: Included) -> Result<(Included, Option<String>), Error> {
    if tx.used_its_sequence() {
        return Ok((tx, None));
    }
    // Few rows get here, and each would otherwise have the size of this lookup.
    match Box::pin(chain.tx(&tx.txhash)).await {
        Ok(found) => Ok((found.unwrap_or(tx), None)),
        Err(Error::Lookalike { .. }) => Ok((tx, None)),
        Err(Error::Unconfirmed { reason, .. }) => Ok((tx, Some(reason))),
        Err(error) => Err(error),
    }
}

/// A node has one error code for its own faults and for the caller's.
fn as_mistake(error: Error) -> Failure {
    match error {
        Error::Protocol { reason, .. } if reason.starts_with("page should be") => Failure::usage(reason),
        Error::Protocol { reason, .. } if reason.contains("offset") || reason.contains("query") => {
            Failure::usage(format!(
                "the node cannot read the query ({reason}); write it like \"transfer.sender='ADDRESS'\""
            ))
        }
        other => other.into(),
    }
}
