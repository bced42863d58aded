//! Describes messages.

use cosmwasm_std::CosmosMsg;

use crate::context::Context;
use crate::failure::Failure;

pub async fn message(_context: &Context, message: &CosmosMsg) -> Result<String, Failure> {
    Ok(format!("{message:?}"))
}

pub fn quoted(text: &str) -> String {
    format!("{text:?}")
}
