//! Forecloses one loan.

use mars_client::coins::Lookup;
use mars_client::contracts::{older, pauses};
use mars_client::network::names::FIXED_INCOME;
use mars_types::fixed_income::ExecuteMsg;
use mars_types::{AssetUnchecked, events};

use super::args::Loan;
use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::receipt::event::show_income;
use crate::submit::execute;
use crate::submit::flags::TxArgs;

/// Follows the collateral's symbol.
pub const IS_PAUSED: &str = "is paused in the treasury; if the coin has failed, foreclosure leaves every lender without the loss reserve";

pub async fn run(context: &Context, loan: &Loan, tx: &TxArgs) -> Outcome {
    let (asset, borrower) = (context.asset_id(&loan.asset)?, loan.borrower(context, tx)?);
    // A treasury that does not respond must not stop the foreclosure.
    if tx.flags.lookup() != Lookup::Nothing
        && would_take_paused(context, asset.clone()).await.unwrap_or(false)
    {
        return Err(Failure::Guarded {
            message: format!("{} {IS_PAUSED}", loan.asset),
            hint: "if the coin is sound, the guardian or the MarsDAO can lift its pause".into(),
        });
    }
    let msg = ExecuteMsg::Foreclose { date: loan.date.0, asset, borrower };
    execute(context, tx, FIXED_INCOME, &msg, Box::new(show_income::<events::Liquidated>)).await
}

/// Whether the treasury has paused this collateral, and the loans would foreclose it anyway.
pub async fn would_take_paused(context: &Context, asset: AssetUnchecked) -> Result<bool, Failure> {
    let (chain, network) = (context.chain()?, context.network()?);
    Ok(older::forecloses_paused_collateral(&chain, &network.contract(FIXED_INCOME)?.address).await?
        && pauses::is_asset_paused(&chain, network, asset).await?)
}
