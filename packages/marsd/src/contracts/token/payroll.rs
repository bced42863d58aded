//! `marsd tx payroll`.

use std::path::PathBuf;

use clap::Args;
use mars_client::Any;
use mars_client::coins::Lookup;
use mars_client::plan::Reason;
use mars_client::table::Payment;
use mars_client::tx::message;
use mars_types::token::ExecuteMsg;

use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::submit::flags::TxArgs;
use crate::submit::payroll::{MAX_PAYMENTS, PayrollArgs, arrives_as_coins};
use crate::submit::{Draft, coin, submit};

#[derive(Debug, Args)]
pub struct Pay {
    /// CSV or JSON file of addresses and amounts, or - for standard input
    table: PathBuf,
    #[command(flatten)]
    payroll: PayrollArgs,
    #[command(flatten)]
    tx: TxArgs,
}

impl Pay {
    pub async fn run(self, context: &Context) -> Outcome {
        let (sender, lookup) = (self.tx.sender(context)?, self.tx.flags.lookup());
        let payroll =
            self.payroll.read(context, &self.table, lookup, (MAX_PAYMENTS, "a transaction")).await?;
        // The chain would only report the row at which the money runs out.
        if lookup != Lookup::Nothing
            && let Some((total, balance)) = payroll.shortages(context, sender.as_ref()).await?.pop()
        {
            return Err(context.declined(Reason::ListExceedsFunds {
                total: total.clone(),
                payer: sender.to_string(),
                balance,
            }));
        }
        let mut messages = vec![];
        for payment in &payroll.table.rows {
            messages.push(transfer(context, sender.as_ref(), payment, lookup).await?);
        }
        let expected = Some(payroll.preview(context));
        let receipt = Box::new(move |context: &Context, _: &_| Some(payroll.preview(context)));
        submit(
            context,
            &self.tx.accepting(self.payroll.gifts.resolve(context)?),
            Draft::of(messages).expecting(expected).with_receipt(receipt),
        )
        .await
    }
}

async fn transfer(
    context: &Context,
    sender: &str,
    payment: &Payment,
    lookup: Lookup,
) -> Result<Any, Failure> {
    let Payment { account, amount, .. } = payment;
    Ok(match amount.asset.cw20_address() {
        Some(token) if !arrives_as_coins(context, payment, lookup).await? => {
            let transfer = ExecuteMsg::Transfer { recipient: account.clone(), amount: amount.value };
            message::execute(sender, token, &transfer, vec![])?
        }
        _ => message::bank_send(sender, account, vec![coin(context, amount)?]),
    })
}
