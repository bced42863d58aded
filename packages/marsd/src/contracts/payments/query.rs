use clap::Subcommand;
use mars_client::io::json::json_of;
use mars_client::network::names::PAYMENTS;
use mars_client::protocol::list::PAGE;
use mars_types::payments::{MerchantsResponse, PaymentResponse, PaymentsResponse, QueryMsg};

use super::lookup::payment_of;
use super::show::{merchants, payments};
use super::statement::Statement;
use crate::context::Context;
use crate::contracts::standard::query::ContractQuery;
use crate::failure::{Failure, Outcome};
use crate::input::page::Limit;
use crate::output::Output;

#[derive(Debug, Subcommand)]
pub enum Payments {
    /// List merchants
    Merchants,
    /// Show whether an invoice was paid, by whom, and how much was refunded
    ///
    /// Exits with 5 if it is not paid, or was refunded in full.
    Invoice {
        /// Merchant id
        merchant: u32,
        /// Invoice id, or its link, which distinguishes it from other invoices with that id
        id: String,
    },
    /// List a merchant's payments
    List {
        /// Merchant id
        merchant: u32,
        /// Only payments after this one
        #[arg(long, value_name = "N")]
        start_after: Option<u64>,
        #[command(flatten)]
        limit: Limit,
    },
    /// Export a period's payments and refunds as CSV, or as JSON with --output json
    Statement(Statement),
    #[command(flatten)]
    Contract(ContractQuery),
}

impl Payments {
    pub async fn run(self, context: &Context) -> Outcome {
        match self {
            Self::Merchants => {
                let answer = MerchantsResponse { merchants: context.payments().all_merchants().await? };
                Ok(Output::new(json_of(&answer)?, merchants(context, &answer.merchants)?))
            }
            Self::Invoice { merchant, id } => check_invoice(context, merchant, &id).await,
            Self::List { merchant, start_after, limit } => {
                let contract = context.contract(PAYMENTS)?;
                let after = |last: Option<&PaymentResponse>| QueryMsg::Payments {
                    merchant,
                    start_after: last.map(|last| last.payment).or(start_after),
                    limit: PAGE,
                };
                let (entries, more) = limit
                    .list(context.chain(), contract, after, |page: PaymentsResponse| page.payments)
                    .await?;
                let answer = PaymentsResponse { payments: entries };
                Ok(Output::new(json_of(&answer)?, payments(context, &answer.payments)?).with_more(more))
            }
            Self::Statement(statement) => statement.run(context).await,
            Self::Contract(query) => query.run(context, PAYMENTS).await,
        }
    }
}

/// Succeeds only if the merchant has the invoice's payment, so that a script can deliver on success.
async fn check_invoice(context: &Context, merchant: u32, id_or_link: &str) -> Outcome {
    let (answer, id) = if id_or_link.contains("#pay=") {
        let signed = context.payments().invoice_in(id_or_link).await?;
        let issuer = signed.invoice.merchant;
        if issuer != merchant {
            return Err(Failure::usage(format!("the link is for merchant {issuer}, not {merchant}")));
        }
        (context.quoted(context.payments().payment_of(&signed).await)?, signed.invoice.id)
    } else {
        (payment_of(context, merchant, id_or_link).await?, id_or_link.into())
    };
    let shown = Output::new(json_of(&answer)?, payments(context, answer.payment.as_slice())?);
    let state = match answer.payment {
        None => "is not paid".into(),
        Some(PaymentResponse { usdm, refunded, .. }) if refunded >= usdm => {
            format!("was refunded in full ({})", context.show_token("usdm", refunded)?)
        }
        Some(_) => return Ok(shown),
    };
    let message = format!("the invoice {id} of merchant {merchant} {state}");
    Err(Failure::Missing { message, shown: Box::new(shown) })
}
