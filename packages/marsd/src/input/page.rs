//! The flags of commands that list entries. A list is complete unless `--limit` cuts it, and then it says so.

use clap::Args;
use mars_client::Result;
use mars_client::chain::Chain;
use serde::Serialize;
use serde::de::DeserializeOwned;

/// Pagination of an account list.
#[derive(Debug, Args)]
pub struct Page {
    /// Start after this address
    #[arg(long, value_name = "ADDRESS")]
    pub start_after: Option<String>,
    #[command(flatten)]
    pub limit: Limit,
}

#[derive(Debug, Clone, Copy, Args)]
pub struct Limit {
    /// Maximum number of entries to list [default: all]
    #[arg(long, value_name = "N")]
    limit: Option<u32>,
}

impl Limit {
    /// Reads a list as [`Chain::list`] does. Returns the entries within the limit, and whether more follow.
    pub async fn list<Q: Serialize, R: DeserializeOwned, T>(
        self,
        chain: &Chain,
        contract: &str,
        after: impl Fn(Option<&T>) -> Q,
        entries: impl FnMut(R) -> Vec<T>,
    ) -> Result<(Vec<T>, bool)> {
        Ok(self.cut(chain.list_up_to(contract, after, entries, self.to_read()).await?))
    }

    /// How many entries to read: one beyond the limit shows whether more follow.
    pub fn to_read(self) -> usize {
        self.to_show().saturating_add(1)
    }

    /// The entries within the limit, and whether there were more.
    pub fn cut<T>(self, mut entries: Vec<T>) -> (Vec<T>, bool) {
        let more = entries.len() > self.to_show();
        entries.truncate(self.to_show());
        (entries, more)
    }

    fn to_show(self) -> usize {
        self.limit.and_then(|limit| limit.try_into().ok()).unwrap_or(usize::MAX)
    }
}
