use cosmwasm_std::{Addr, Api};

use crate::refusal::InvalidInput;

/// Validates `text` as a lowercase address. `field` names the input in the error.
pub fn checked_address(api: &dyn Api, field: &str, text: &str) -> Result<Addr, InvalidInput> {
    api.addr_validate(text).map_err(|_| InvalidInput::new(field, text, "a lower-case address of this chain"))
}
