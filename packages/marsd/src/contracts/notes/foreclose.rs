//! Forecloses one loan.

use mars_client::coins::Lookup;
use mars_client::pauses;
use mars_types::events;
use mars_types::fixed_income::ExecuteMsg;

use super::args::Loan;
use crate::context::Context;
use crate::context::names::FIXED_INCOME;
use crate::failure::Outcome;
use crate::output::event::show_income;
use crate::submit::execute;
use crate::submit::flags::TxArgs;

/// Follows the collateral's symbol. The contract forecloses such collateral after an auction.
pub const IS_PAUSED: &str = "is paused in the treasury; if the coin has failed, foreclosure leaves every lender without the loss reserve";

pub async fn run(context: &Context, loan: &Loan, tx: &TxArgs) -> Outcome {
    let (asset, borrower) = (context.asset_id(&loan.asset)?, loan.borrower(context, tx)?);
    // A treasury that does not respond must not stop the foreclosure.
    if tx.flags.lookup() != Lookup::Nothing
        && pauses::is_asset_paused(&context.chain()?, context.network()?, asset.clone())
            .await
            .unwrap_or(false)
    {
        context.warn(format!("{} {IS_PAUSED}", loan.asset));
    }
    let msg = ExecuteMsg::Foreclose { date: loan.date.0, asset, borrower };
    execute(context, tx, FIXED_INCOME, &msg, Box::new(show_income::<events::Liquidated>)).await
}
