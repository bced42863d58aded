use clap::Subcommand;
use mars_client::chain::Chain;
use mars_client::list;
use mars_types::payments::{InvoiceResponse, MerchantsResponse, PaymentsResponse, QueryMsg};

use super::show::{merchants, payments};
use crate::context::names::PAYMENTS;
use crate::context::{Context, ask};
use crate::contracts::standard::query::ContractQuery;
use crate::failure::Outcome;
use crate::output::{Output, json_of};

#[derive(Debug, Subcommand)]
pub enum Payments {
    /// List merchants
    Merchants,
    /// Show whether an invoice was paid, by whom, and how much was refunded
    Invoice {
        /// Merchant id
        merchant: u32,
        /// Invoice id
        id: String,
    },
    /// List a merchant's payments
    List {
        /// Merchant id
        merchant: u32,
        /// Only payments after this one
        #[arg(long, value_name = "N")]
        start_after: Option<u64>,
        /// Maximum number of entries to list
        #[arg(long, value_name = "N")]
        limit: Option<u32>,
    },
    #[command(flatten)]
    Contract(ContractQuery),
}

impl Payments {
    pub async fn run(self, context: &Context, chain: &Chain) -> Outcome {
        match self {
            Self::Merchants => {
                let contract = &context.network()?.contract(PAYMENTS)?.address;
                let answer = MerchantsResponse { merchants: list::merchants(chain, contract).await? };
                Ok(Output::new(json_of(&answer)?, merchants(context, &answer.merchants)?))
            }
            Self::Invoice { merchant, id } => {
                let query = QueryMsg::Invoice { merchant, id };
                let answer: InvoiceResponse = ask(context, chain, PAYMENTS, &query).await?;
                Ok(Output::new(json_of(&answer)?, payments(context, answer.payment.as_slice())?))
            }
            Self::List { merchant, start_after, limit } => {
                let query = QueryMsg::Payments { merchant, start_after, limit };
                let answer: PaymentsResponse = ask(context, chain, PAYMENTS, &query).await?;
                Ok(Output::new(json_of(&answer)?, payments(context, &answer.payments)?))
            }
            Self::Contract(query) => query.run(context, chain, PAYMENTS).await,
        }
    }
}
