//! Transactions that wait because blocks are full.

use serde::Deserialize;
use serde_json::json;

use super::Chain;
use crate::Result;
use crate::chain::response::number;

/// A burst that fills fewer blocks is no backlog.
const BLOCKS: usize = 3;

#[derive(Deserialize)]
struct Mempool {
    #[serde(deserialize_with = "number")]
    total: u64,
}

#[derive(Deserialize)]
struct ParamsResponse {
    consensus_params: Params,
}

#[derive(Deserialize)]
struct Params {
    block: BlockParams,
}

#[derive(Deserialize)]
struct BlockParams {
    /// 0 if there is no limit.
    #[serde(deserialize_with = "number")]
    max_gas: u64,
}

impl Chain {
    /// The number of waiting transactions, if the last three blocks were full and each took fewer than that.
    pub async fn backlog(&self) -> Result<Option<u64>> {
        let Mempool { total: waiting } = self.call("num_unconfirmed_txs", json!({})).await?;
        if waiting == 0 {
            return Ok(None);
        }
        let params: ParamsResponse = self.call_at("consensus_params", None).await?;
        // The latest block may have no results yet.
        for height in (1..self.status().await?.height).rev().take(BLOCKS) {
            let txs = self.block_results(height).await?.txs_results.unwrap_or_default();
            let gas: Vec<u64> = txs.iter().map(|tx| tx.gas_wanted.unsigned_abs()).collect();
            if !is_overrun(&gas, params.consensus_params.block.max_gas, waiting) {
                return Ok(None);
            }
        }
        Ok(Some(waiting))
    }
}

/// Half a block counts as full, because one transaction of that size keeps out the next.
fn is_overrun(gas_wanted: &[u64], max_gas: u64, waiting: u64) -> bool {
    let is_full = max_gas > 0 && gas_wanted.iter().copied().fold(0, u64::saturating_add) > max_gas / 2;
    is_full && u64::try_from(gas_wanted.len()).is_ok_and(|taken| taken < waiting)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_backlog_needs_full_blocks_and_more_than_one_of_them_waiting() {
        assert!(is_overrun(&[51], 100, 2));
        assert!(!is_overrun(&[25, 25], 100, 900), "there was room");
        assert!(!is_overrun(&[50, 50], 100, 2), "the next block takes them");
        assert!(!is_overrun(&[51], 0, 2), "blocks have no limit");
    }
}
