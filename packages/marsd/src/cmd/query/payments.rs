use mars_client::chain::Chain;
use mars_client::list;
use mars_types::payments::{InvoiceResponse, MerchantsResponse, PaymentsResponse, QueryMsg};

use crate::args::query::payments::Payments;
use crate::context::names::PAYMENTS;
use crate::context::{Context, ask};
use crate::failure::Outcome;
use crate::output::{Output, json_of};
use crate::render::payments::{merchants, payments};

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
