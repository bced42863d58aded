use cosmwasm_std::MessageInfo;

use crate::error::ControlError;

/// Rejects attached coins.
pub fn nonpayable(info: &MessageInfo) -> Result<(), ControlError> {
    if info.funds.is_empty() { Ok(()) } else { Err(ControlError::wrong_funds(&info.funds, "no coins")) }
}
