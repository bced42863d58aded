//! Shows a contract's configuration.

use serde_json::Value;

use crate::context::Context;
use crate::describe::values::{NONE, leaves};
use crate::output::Output;
use crate::render::table::fields;

/// Fields without a value are left out.
pub fn config(context: &Context, contract: &str, response: Value) -> Output {
    let rows = fields(leaves(context, contract, &response).into_iter().filter(|(_, value)| value != NONE));
    Output::new(response, rows)
}
