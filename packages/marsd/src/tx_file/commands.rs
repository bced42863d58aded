//! Explains and sends transactions that are signed elsewhere.

use std::path::PathBuf;
use std::time::Duration;

use clap::Args;
use mars_client::chain::{Chain, Included};
use mars_client::moment::duration;
use mars_client::tx::{Progress, hash};
use mars_client::{Error, Refused};

use super::TxFile;
use super::multisig::Multisig;
use super::show::explained;
use crate::context::Context;
use crate::cosmos::wasm::show::{new_contract, stored_code};
use crate::failure::{Failure, Outcome};
use crate::output::tx::{accepted, report_progress, with_receipt};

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
        Ok(explained(context, &TxFile::load(&self.file)?).await)
    }
}

impl Broadcast {
    pub async fn run(self, context: &Context) -> Outcome {
        let file = TxFile::load(&self.file)?;
        let bytes = file.signed_bytes()?;
        require_thresholds(&file)?;
        let chain = context.chain()?;
        context.checked_status(&chain).await?;
        let txhash = hash(&bytes);
        // The file may be hours old. If it failed in a block, its fee and its signatures would be spent.
        let sent = match chain.simulate(bytes.clone()).await {
            Ok(needed) => {
                require_gas(needed, file.fee().gas_limit)?;
                chain.broadcast(bytes.clone()).await
            }
            Err(error) => Err(error),
        };
        if sent.is_ok() {
            report_progress(context, Progress::Broadcast { txhash: txhash.clone() });
        }
        let tx = match sent {
            Ok(()) | Err(Error::Unconfirmed { .. }) if !self.no_wait => {
                chain.wait(&txhash, self.timeout).await?
            }
            Ok(()) => return Ok(accepted(txhash)),
            Err(Error::Rejected(refused)) => {
                let tx = Box::pin(self.earlier_result(&chain, &bytes, refused)).await?;
                context.warn("this transaction was sent before, and was not executed again");
                tx
            }
            Err(error) => return Err(error.into()),
        };
        let tx = tx.success()?;
        let created = stored_code(context, &tx).or_else(|| new_contract(context, &tx));
        Ok(with_receipt(context, &tx, created.filter(|_| file.messages.len() == 1)))
    }

    /// A node also refuses a transaction that is already in its mempool or in a block.
    async fn earlier_result(
        &self,
        chain: &Chain,
        bytes: &[u8],
        refused: Refused,
    ) -> Result<Included, Failure> {
        match chain.earlier_result(bytes, refused.clone()).await {
            Err(Error::Unconfirmed { txhash, .. }) if !self.no_wait => {
                match chain.wait(&txhash, self.timeout).await {
                    Ok(tx) => Ok(tx),
                    // Another transaction may have used the sequence meanwhile. A mere refusal settles nothing.
                    Err(unknown) => match chain.earlier_result(bytes, refused).await {
                        Err(Error::Rejected(_)) => Err(unknown.into()),
                        result => Ok(result?),
                    },
                }
            }
            Err(Error::Rejected(refused)) if refused.expected_sequence().is_some() => Err(Failure::Guarded {
                message: format!("this is not the account's next transaction: {refused}"),
                hint: "send the account's earlier transactions first, and then this file again".into(),
            }),
            result => Ok(result?),
        }
    }
}

/// The chain would blame the chain id or the account number for a missing signature.
fn require_thresholds(file: &TxFile) -> Result<(), Failure> {
    let mut multisigs = file.auth_info.signer_infos.iter().filter_map(Multisig::of);
    match multisigs.find(|multisig| multisig.signed < multisig.threshold) {
        Some(multisig) => Err(Failure::Guarded {
            message: format!("the transaction is signed by only {multisig}"),
            hint: "nothing was sent; collect the missing signatures and combine them with wasmd tx multisign"
                .into(),
        }),
        None => Ok(()),
    }
}

fn require_gas(needed: u64, gas_limit: u64) -> Result<(), Failure> {
    if needed <= gas_limit {
        return Ok(());
    }
    Err(Failure::Guarded {
        message: format!("the transaction needs {needed} gas, but its limit is {gas_limit}"),
        hint: "nothing was sent; generate and sign it again".into(),
    })
}
