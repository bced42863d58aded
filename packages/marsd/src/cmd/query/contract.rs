use cw_ownable::Ownership;
use mars_client::chain::Chain;
use mars_types::pause::PausesResponse;
use serde_json::{Value, json};

use crate::args::query::contract::ContractQuery;
use crate::context::{Context, ask};
use crate::failure::Outcome;
use crate::output::json_of;
use crate::render::answers::{invariants, pauses};
use crate::render::config::config;
use crate::render::table::fields_of;

impl ContractQuery {
    pub async fn run(self, context: &Context, chain: &Chain, contract: &str) -> Outcome {
        match self {
            Self::Config => {
                let answer: Value = ask(context, chain, contract, &json!({"config": {}})).await?;
                Ok(config(context, contract, answer))
            }
            Self::Pauses => {
                let entries = mars_client::pauses::query(chain, context.network()?, contract).await?;
                pauses(context, contract, &PausesResponse { pauses: entries })
            }
            Self::Ownership => {
                let answer: Ownership<String> =
                    ask(context, chain, contract, &json!({"ownership": {}})).await?;
                Ok(fields_of(json_of(&answer)?))
            }
            Self::Invariants => {
                invariants(&mars_client::invariants::query(chain, context.network()?, contract).await?)
            }
        }
    }
}
