use cosmwasm_std::Deps;
use mars_types::treasury::{Switch, SwitchUnchecked};

use crate::error::ContractError;
use crate::state::REGISTRY;
use crate::valuation::assets;

/// Validates a pause switch. An asset switch must refer to a registered asset.
pub fn checked(deps: Deps, switch: SwitchUnchecked) -> Result<Switch, ContractError> {
    Ok(match switch {
        SwitchUnchecked::Mint => Switch::Mint,
        SwitchUnchecked::Redeem => Switch::Redeem,
        SwitchUnchecked::Settle => Switch::Settle,
        SwitchUnchecked::Allocate => Switch::Allocate,
        SwitchUnchecked::Asset(asset) => {
            let asset = asset.check(deps.api)?;
            assets::registered(&mut REGISTRY.load(deps.storage)?, &asset)?;
            Switch::Asset(asset)
        }
    })
}
