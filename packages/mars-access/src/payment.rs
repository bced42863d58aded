use cosmwasm_std::MessageInfo;

use crate::error::AccessError;

/// Rejects attached coins.
pub fn nonpayable(info: &MessageInfo) -> Result<(), AccessError> {
    if info.funds.is_empty() { Ok(()) } else { Err(AccessError::wrong_funds(&info.funds, "no coins")) }
}
