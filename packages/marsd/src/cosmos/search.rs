//! `query txs`: a page of the transactions whose events match a query.

use clap::{Args, ValueEnum, value_parser};
use mars_client::Error;
use mars_client::chain::Chain;
use mars_client::chain::search::{MAX_PAGE, Page};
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
        let (mut txs, total) = chain.search_txs(&query, wanted).await.map_err(as_mistake)?;
        // The index may hold only a failed copy of a transaction that succeeded.
        for tx in txs.iter_mut().filter(|tx| !tx.used_its_sequence()) {
            if let Ok(Some(paid)) = chain.tx(&tx.txhash).await {
                *tx = paid;
            }
        }
        let (mut rows, mut entries) = (Vec::new(), Vec::<Value>::new());
        for tx in &txs {
            let time = chain.time_of(tx.height).await.ok();
            let actions: Vec<&str> =
                tx.attributes("message", "action").filter_map(|url| url.rsplit('.').next()).collect();
            let result = if tx.code == 0 { actions.join(" ") } else { "failed".into() };
            rows.push([tx.txhash.clone(), tx.height.to_string(), time_text(time), result]);
            entries.push(whole_json(tx, time));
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
