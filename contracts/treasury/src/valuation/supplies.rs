//! The supplies of USDM and XMS, and the treasury's share of each.

use cosmwasm_std::{Deps, Uint128};
use mars_types::token;
use mars_types::treasury::Position;

use crate::error::ContractError;
use crate::state::State;
use crate::valuation::circulating::Supply;
use crate::valuation::positions::{self, PositionTotals};

/// Token supplies and position totals, queried once per call to save gas.
pub struct Supplies {
    /// Total USDM supply, in uusdm.
    pub usdm: Uint128,
    pub xms: Supply,
    pub positions: Vec<Position>,
    pub position_totals: PositionTotals,
}

impl Supplies {
    pub fn query(deps: Deps, now: u64, state: &State) -> Result<Self, ContractError> {
        let positions = positions::load(deps.storage)?;
        let position_totals = PositionTotals::of_positions(deps.querier, &state.config, &positions)?;
        let usdm = token::query_supply(&deps.querier, &state.config.usdm)?;
        let xms = Supply::query(deps, now, state, &position_totals)?;
        Ok(Self { usdm, xms, positions, position_totals })
    }
}
