//! State migrations from earlier versions.

use cosmwasm_std::Storage;
use mars_types::treasury::{Position, PositionKind};
use mars_types::Bps;
use semver::Version;

use crate::error::ContractError;
use crate::limits::params;
use crate::state::PARAMS;
use crate::valuation::positions;

/// Default exit fee before 0.16.0.
const LEGACY_EXIT_FEE: Bps = Bps(50);

/// Migrates state written by version `from`.
pub fn migrate_state(storage: &mut dyn Storage, from: &str) -> Result<(), ContractError> {
    if from == "0.1.0" {
        params::raise_mint_fees(storage)?;
    }
    if Version::parse(from).is_ok_and(|from| from < Version::new(0, 16, 0)) {
        lower_exit_fee(storage)?;
        mark_xms_positions_exit_only(storage)?;
    }
    Ok(())
}

/// Replaces the old default exit fee with the current default. Any other fee was chosen by the owner and is
/// kept.
fn lower_exit_fee(storage: &mut dyn Storage) -> Result<(), ContractError> {
    let mut params = PARAMS.load(storage)?;
    params.exit_fee = params.exit_fee.filter(|fee| *fee != LEGACY_EXIT_FEE);
    Ok(PARAMS.save(storage, &params)?)
}

/// Versions before 0.16.0 paired backing with XMS. Marking those positions exit-only keeps their assets
/// counted as backing, so coverage is unchanged.
fn mark_xms_positions_exit_only(storage: &mut dyn Storage) -> Result<(), ContractError> {
    for position in positions::load(storage)? {
        if position.kind == PositionKind::Xms && !position.lp.is_zero() {
            positions::save(storage, &Position { exit_only: true, ..position })?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use cosmwasm_std::testing::MockStorage;
    use mars_types::treasury::Params;

    use super::*;

    #[test]
    fn migration_from_recent_versions_keeps_params() {
        let mut storage = MockStorage::new();
        let params = Params { exit_fee: Some(LEGACY_EXIT_FEE), ..Params::default() };
        PARAMS.save(&mut storage, &params).unwrap();
        for from in ["0.16.0", "0.16.1", "0.100.0", "1.0.0"] {
            migrate_state(&mut storage, from).unwrap();
            assert_eq!(PARAMS.load(&storage).unwrap(), params, "{from}");
        }
    }
}
