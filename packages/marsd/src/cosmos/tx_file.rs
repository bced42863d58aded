//! Explains and sends transactions that are signed elsewhere.

use std::path::PathBuf;
use std::time::Duration;

use clap::Args;
use mars_client::Error;
use mars_client::chain::Chain;
use mars_client::io::moment::duration;
use mars_client::payroll::{History, payer_of};
use mars_client::plan::{Declined, Reason};
use mars_client::tx::{Progress, hash};
use mars_format::tx_file::TxFile;
use mars_format::tx_file::multisig::Multisig;
use mars_inspect::describe::payouts::Payout;

use crate::context::Context;
use crate::cosmos::wasm::show::{new_contract, stored_code};
use crate::failure::Outcome;
use crate::receipt::tx::{accepted, report_progress, report_sent, with_receipt};
use crate::receipt::tx_file::explained;

#[derive(Debug, Args)]
pub struct Show {
    /// Transaction in Cosmos SDK JSON, signed or unsigned, or - for standard input
    pub file: PathBuf,
}

#[derive(Debug, Args)]
pub struct Broadcast {
    /// The output of wasmd tx sign or wasmd tx multisign, or - for standard input
    pub file: PathBuf,
    /// Return once the node has accepted the transaction, before it is in a block
    #[arg(long)]
    pub no_wait: bool,
    /// How long to wait for the transaction to be included in a block
    #[arg(long, default_value = "60s", value_name = "DURATION", value_parser = duration)]
    pub timeout: Duration,
}

impl Show {
    pub async fn run(self, context: &Context) -> Outcome {
        let file = TxFile::load(&self.file)?;
        warn_of_a_paid_name(context, &file).await;
        Ok(explained(context, &file).await.0)
    }
}

/// A payroll may have been paid since it was drafted, and a new signature would pay it again. A file does not say
/// whether it is a payroll, so only its signers can decide. They may have no node.
async fn warn_of_a_paid_name(context: &Context, file: &TxFile) {
    let (name, messages): (_, Vec<_>) = (&file.body.memo, file.messages.iter().flatten().cloned().collect());
    let payments = messages.iter().flat_map(|it| Payout::in_transaction(context, it)).flatten().count();
    let Some(payer) = payer_of(messages).filter(|_| payments > 0 && !name.trim().is_empty()) else { return };
    let history = History::read(context, &payer, &payer).await;
    let history = history.unwrap_or_else(|error| History::unread(error.to_string()));
    // A single payment is rarely a payroll.
    if payments > 1 {
        context.notify(history.notice.as_slice());
    }
    if let Err(reason) = history.require_new(name) {
        context.warn(context.declined(*reason).text());
    }
}

impl Broadcast {
    pub async fn run(self, context: &Context) -> Outcome {
        let file = TxFile::load(&self.file)?;
        let bytes = file.signed_bytes()?;
        require_thresholds(&file).map_err(|reason| context.declined(reason))?;
        context.checked_status().await?;
        let txhash = hash(&bytes);
        if let Err(reason) = require_success(context.chain(), &bytes, file.fee().gas_limit).await {
            require_unexecuted(context.chain(), &txhash).await.map_err(|reason| context.declined(reason))?;
            context.warn("if this file was sent before, it may still be executed; sign it again only with its sequence");
            return Err(context.declined(reason));
        }
        report_sent(context, &txhash);
        match context.chain().broadcast(bytes).await {
            Ok(()) => report_progress(context, Progress::Broadcast { txhash: txhash.clone() }),
            Err(Error::Unconfirmed { .. }) if !self.no_wait => {}
            Err(error) => return Err(error.into()),
        }
        if self.no_wait {
            return Ok(accepted(txhash));
        }
        let tx = context.chain().wait(&txhash, self.timeout).await?.success()?;
        let created = stored_code(context, &tx).or_else(|| new_contract(context, &tx));
        Ok(with_receipt(context, &tx, created.filter(|_| file.messages.len() == 1)))
    }
}

/// The chain would blame the chain id or the account number for a missing signature.
fn require_thresholds(file: &TxFile) -> Result<(), Declined> {
    let mut multisigs = file.auth_info.signer_infos.iter().filter_map(Multisig::of);
    match multisigs.find(|multisig| multisig.signed < multisig.threshold) {
        Some(multisig) => Err(Reason::MissingSignatures(multisig.to_string()).into()),
        None => Ok(()),
    }
}

/// A file that was executed earlier is neither a failed payment nor a new one.
async fn require_unexecuted(chain: &Chain, txhash: &str) -> Result<(), Declined> {
    match Box::pin(chain.tx(txhash)).await {
        Ok(Some(tx)) if tx.code == 0 => {
            Err(Reason::AlreadyExecuted { txhash: txhash.into(), height: tx.height }.into())
        }
        _ => Ok(()),
    }
}

/// Simulates the transaction, which may be hours old. If it failed in a block, its fee and its signatures would
/// be spent.
async fn require_success(chain: &Chain, bytes: &[u8], gas_limit: u64) -> Result<(), Declined> {
    match chain.simulate(bytes.to_vec()).await {
        Ok(needed) if needed <= gas_limit => Ok(()),
        Ok(needed) => Err(Reason::GasLimit { needed, limit: gas_limit }.into()),
        Err(Error::Rejected(refused)) if refused.expected_sequence().is_some() => {
            Err(Reason::NotNext { txhash: hash(bytes), refused }.into())
        }
        Err(error) => Err(error.into()),
    }
}
