//! The methods that send transactions. They wait for the chain, so they must not hold a version of it: that would
//! keep its old blocks in memory.

use mars_codec::error::sdk;
use mars_exec::app::TxResult;

use super::RpcServer;
use super::methods::{Answer, Failure, answer};
use super::shape::{self, Hex, Number, Outcome};
use crate::chain::Included;
use crate::node::Broadcast;

/// Sends a transaction to the mempool. Transactions that CometBFT rejects before the application checks them
/// are errors of the call.
async fn send(server: &RpcServer, tx: Vec<u8>) -> Result<Broadcast, Failure> {
    let sent = server.node.broadcast(tx).await.map_err(|error| Failure::Internal(error.to_string()))?;
    let mempool = [sdk::TX_IN_MEMPOOL, sdk::MEMPOOL_FULL, sdk::TX_TOO_LARGE];
    let rejected = mempool
        .into_iter()
        .find(|kind| sent.check.codespace == kind.codespace && sent.check.code == kind.code);
    let Some(kind) = rejected else { return Ok(sent) };
    let log = sent.check.log.strip_suffix(kind.text).unwrap_or(&sent.check.log).trim_end_matches(": ");
    Err(Failure::Internal(match kind {
        sdk::MEMPOOL_FULL => format!("{}: {log}", kind.text),
        _ => log.to_owned(),
    }))
}

/// `broadcast_tx_sync`: responds with the result of the check.
pub async fn tx_sync(server: &RpcServer, tx: Vec<u8>) -> Answer {
    let sent = send(server, tx).await?;
    let TxResult { code, log, codespace, data, .. } = &sent.check;
    let (data, hash) = (Hex(data.clone()), Hex(sent.hash.to_vec()));
    answer(&shape::Sent { code: *code, data, log, codespace, hash })
}

/// `broadcast_tx_async`: responds with the hash only.
pub async fn tx_async(server: &RpcServer, tx: Vec<u8>) -> Answer {
    let hash = Hex(send(server, tx).await?.hash.to_vec());
    answer(&shape::Sent { code: 0, data: Hex(Vec::new()), log: "", codespace: "", hash })
}

/// `broadcast_tx_commit`: responds when the transaction is in a block.
pub async fn tx_commit(server: &RpcServer, tx: Vec<u8>) -> Answer {
    let mut blocks = server.node.subscribe();
    let sent = send(server, tx).await.map_err(|failure| match failure {
        Failure::Internal(text) => Failure::Internal(format!("error on broadcastTxCommit: {text}")),
        other => other,
    })?;
    let hash = sent.hash;
    let report = |included: Option<&Included>| {
        answer(&shape::Committed {
            check_tx: Outcome::checked(&sent.check),
            tx_result: included.and_then(Included::result).map_or_else(Outcome::none, Outcome::from),
            hash: Hex(hash.to_vec()),
            height: Number(included.map_or(0, |tx| tx.block.height())),
        })
    };
    if !sent.check.is_ok() || sent.included.is_some() {
        return report(sent.included.as_ref());
    }
    let inclusion = async {
        loop {
            // The transaction is also found if the subscription missed its block.
            let closed = matches!(blocks.recv().await, Err(tokio::sync::broadcast::error::RecvError::Closed));
            if let Some(found) = server.node.reader().tx(&hash) {
                return Ok(found);
            }
            if closed {
                return Err("txSub was canceled (reason: CometBFT exited)");
            }
        }
    };
    let included = tokio::time::timeout(server.options.commit_timeout, inclusion)
        .await
        .unwrap_or(Err("timed out waiting for tx to be included in a block"));
    report(Some(&included.map_err(|text| Failure::Internal(text.to_owned()))?))
}
