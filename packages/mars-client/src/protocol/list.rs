//! Lists that contracts return in pages.

use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::chain::Chain;
use crate::{Error, Result};

/// The `limit` for the largest page. A contract with a lower maximum returns fewer entries.
pub const PAGE: Option<u32> = Some(100);

/// Every contract's maximum is at least this, so a shorter page than was asked for is the last.
const LEAST_MAXIMUM: u64 = 10;

impl Chain {
    /// Queries a list of a contract to its end. `after` makes the query for the page after an entry, or for the
    /// first page. `entries` takes the entries out of a response. Pages get shorter if the node runs out of gas.
    pub async fn list<Q: Serialize, R: DeserializeOwned, T>(
        &self,
        contract: &str,
        after: impl Fn(Option<&T>) -> Q,
        entries: impl FnMut(R) -> Vec<T>,
    ) -> Result<Vec<T>> {
        self.list_up_to(contract, after, entries, usize::MAX).await
    }

    /// Like [`Chain::list`], but returns only the first `count` entries.
    pub async fn list_up_to<Q: Serialize, R: DeserializeOwned, T>(
        &self,
        contract: &str,
        after: impl Fn(Option<&T>) -> Q,
        mut entries: impl FnMut(R) -> Vec<T>,
        count: usize,
    ) -> Result<Vec<T>> {
        let (mut all, mut longest) = (Vec::new(), u64::try_from(count).unwrap_or(u64::MAX));
        while all.len() < count {
            let mut query = serde_json::to_value(after(all.last()))
                .map_err(|error| Error::Internal(error.to_string()))?;
            let limit = lower_limit(&mut query, longest).unwrap_or_default();
            let page = match self.smart(contract, &query).await {
                Err(Error::Rejected(refused)) if refused.is_out_of_gas() && limit > 1 => {
                    longest = limit.div_ceil(4);
                    continue;
                }
                response => entries(response?),
            };
            let is_last =
                u64::try_from(page.len()).is_ok_and(|length| length < limit.clamp(1, LEAST_MAXIMUM));
            all.extend(page);
            if is_last {
                break;
            }
        }
        all.truncate(count);
        Ok(all)
    }
}

/// Lowers the `limit` of a query to at most `longest`, and returns it.
fn lower_limit(query: &mut Value, longest: u64) -> Option<u64> {
    let field = query.as_object_mut()?.values_mut().next()?.get_mut("limit")?;
    let limit = field.as_u64()?.min(longest);
    *field = limit.into();
    Some(limit)
}
