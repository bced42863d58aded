//! `marsd tx payroll`.

use std::path::PathBuf;

use clap::Args;
use futures_util::join;
use mars_client::chain::together;
use mars_client::coins::Lookup;
use mars_client::payroll::{DAYS, History, wait_for_turn};
use mars_client::plan::Reason;
use mars_client::table::Payment;
use mars_client::tx::message;
use mars_client::{Any, Error};
use mars_format::figures::{count, length};
use mars_inspect::describe::payouts::Summary;
use mars_types::token::ExecuteMsg;
use tokio::time::Instant;

use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::submit::flags::TxArgs;
use crate::submit::payroll::{MAX_PAYMENTS, Payroll, PayrollArgs, arrives_as_coins};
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
        let flags = &self.tx.flags;
        if flags.note.trim().is_empty() {
            return Err(Failure::usage(
                "a payroll needs a name, so that it is paid only once; add one like --note \"Payroll 2027-06\"",
            ));
        }
        let room = (MAX_PAYMENTS, "a transaction");
        let payroll = self.payroll.read(context, &self.table, flags.lookup(), room).await?;
        let mut deadline = None;
        loop {
            let outcome = self.pay(context, &payroll).await;
            let Err(Failure::Client(error)) = &outcome else { return outcome };
            let Error::Overtaken { account, next, .. } = &**error else { return outcome };
            // The other transaction may have the same name, which shows once it is in a block.
            context.say(
                "another transaction of this account came first; waiting for it, to check the name again",
            );
            let deadline = *deadline.get_or_insert_with(|| Instant::now() + flags.timeout);
            if !wait_for_turn(context.chain(), account, *next, deadline).await? {
                return outcome;
            }
        }
    }

    async fn pay(&self, context: &Context, payroll: &Payroll) -> Outcome {
        let (sender, lookup) = (self.tx.sender(context)?, self.tx.flags.lookup());
        let shortages = async {
            if lookup == Lookup::Nothing {
                Ok(vec![])
            } else {
                payroll.shortages(context, sender.as_ref()).await
            }
        };
        let transfers = payroll.table.rows.iter().map(|row| transfer(context, sender.as_ref(), row, lookup));
        let (history, shortages, messages) = join!(self.tx.history(context), shortages, together(transfers));
        let history = history?;
        context.notify(history.notice.as_slice());
        history.require_new(&self.tx.flags.note).map_err(|reason| context.declined(*reason))?;
        // The chain would only report the row at which the money runs out.
        if let Some((total, balance)) = shortages?.pop() {
            return Err(context.declined(Reason::ListExceedsFunds {
                total: total.clone(),
                payer: sender.to_string(),
                balance,
            }));
        }
        let shown = preview(context, payroll, &history);
        let draft =
            Draft::of(messages?).expecting(shown.clone()).with_receipt(move |_, _| Some(shown.clone()));
        let tx = TxArgs { max_sequence: history.sequence, ..self.tx.clone() };
        submit(context, &tx.accepting(self.payroll.gifts.resolve(context)?), draft).await
    }
}

/// Marks the payees that the account has not paid lately. That the chain knows an address says nothing about its owner.
fn preview(context: &Context, payroll: &Payroll, history: &History) -> Output {
    let new_accounts = history.payees.as_ref().map(|paid| {
        let mut seen = paid.clone();
        let payees = payroll.table.rows.iter().map(|row| row.account.clone());
        payees.filter(|account| seen.insert(account.clone())).collect::<Vec<_>>()
    });
    let payees = match new_accounts.as_deref() {
        None => "new payees: not checked".into(),
        Some([]) => "no new payees".into(),
        Some(new) => format!(
            "{}, with no payment from this account found in {DAYS} days; confirm each address with its owner",
            count(length(new.len()), "new payee")
        ),
    };
    let summary = Summary { new_accounts, ..Summary::of(&payroll.payouts()) };
    payroll.preview(context, &summary, &format!("{}\n{payees}", summary.headline(context)))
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
