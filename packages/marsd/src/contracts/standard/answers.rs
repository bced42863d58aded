//! Responses that several contracts share: simulations, invariants, pauses.

use mars_client::io::json::json_of;
use mars_client::protocol::pauses::switches::name as switch_name;
use mars_format::pauses::{stops, until};
use mars_format::refusal::refusal_text;
use mars_types::pause::{PauseEntry, PausesResponse};
use mars_types::{InvariantsResponse, Simulation};
use serde::Serialize;
use serde_json::Value;

use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::output::table::{Table, list};

/// Shows a simulation. A refusal is a valid result here, not an error.
pub fn simulated<T: Serialize>(
    answer: &Simulation<T>,
    table: impl FnOnce(&T) -> Result<Table, Failure>,
) -> Outcome {
    simulated_as(json_of(answer)?, answer, table)
}

/// Like [`simulated`], with JSON that contains more than the simulation.
pub fn simulated_as<T>(
    json: Value,
    answer: &Simulation<T>,
    table: impl FnOnce(&T) -> Result<Table, Failure>,
) -> Outcome {
    let text = match (&answer.receipt, &answer.refusal) {
        (Some(receipt), _) => table(receipt)?.to_string(),
        (None, Some(refusal)) => format!("would be rejected: {}", refusal_text(refusal)),
        (None, None) => "no answer".into(),
    };
    Ok(Output::new(json, text))
}

/// Shows invariants. Violated ones are problems.
pub fn invariants(answer: &InvariantsResponse) -> Outcome {
    let rows = answer.invariants.iter().map(|invariant| {
        let holds = if invariant.holds { "holds" } else { "VIOLATED" };
        [
            invariant.name.clone(),
            invariant.left.clone(),
            invariant.relation.clone(),
            invariant.right.clone(),
            holds.into(),
        ]
    });
    let shown = Output::new(json_of(answer)?, list(&["invariant", ">left", "", "right", "state"], rows));
    match answer.invariants.iter().filter(|invariant| !invariant.holds).count() {
        0 if answer.hold => Ok(shown),
        found => Err(Failure::Problems { found: found.max(1), shown: Box::new(shown) }),
    }
}

/// Shows the switches of a contract and what they pause.
pub fn pauses<S: Serialize>(context: &Context, contract: &str, answer: &PausesResponse<S>) -> Outcome {
    let row = |entry: &PauseEntry<S>| {
        let name = switch_name(&json_of(&entry.switch)?);
        let end = entry.state.pause.and_then(|pause| pause.until);
        let (state, end) = if entry.paused { ("paused", until(end)) } else { ("open", "-".into()) };
        Ok([name.clone(), stops(context, contract, &name), state.into(), end])
    };
    let rows: Vec<[String; 4]> = answer.pauses.iter().map(row).collect::<Result<_, Failure>>()?;
    Ok(Output::new(json_of(answer)?, list(&["switch", "stops", "state", "until"], rows)))
}
