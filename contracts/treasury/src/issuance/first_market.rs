//! How much surplus opens the XMS pool in a `fresh` launch.

use cosmwasm_std::{Decimal, Deps, Uint128};
use mars_math::{mul_div_ceil, units_of_value_floor, value_floor};
use mars_types::token;
use mars_types::treasury::PositionKind;

use crate::error::ContractError;
use crate::issuance::first_liquidity::candidates;
use crate::issuance::mint::credited;
use crate::liquidity::surplus;
use crate::state::{Listing, State};
use crate::valuation::prices::Prices;
use crate::valuation::supplies::Supplies;

pub struct FirstMarket {
    /// The surplus within the cap of the position, at the credited price, µUSD.
    value: u128,
    depth_multiple: u128,
    /// US dollars credited per whole token, 18 decimals.
    credited18: u128,
    decimals: u8,
}

impl FirstMarket {
    /// For a pool of XMS and the asset of `listing`. Refused without any surplus.
    pub fn new(
        deps: Deps,
        state: &State,
        supplies: &Supplies,
        listing: &Listing,
        prices: &Prices,
    ) -> Result<Self, ContractError> {
        let Supplies { usdm, positions, totals, .. } = supplies;
        let Listing { asset, decimals, .. } = listing;
        let credited18 = credited(prices, &state.params, listing)?.atomics().u128();
        let surplus = surplus::unpaired(deps, state, totals)?.saturating_sub(totals.to_cover(*usdm));
        // Surplus is valued at low, which can be above the dollar that is credited.
        let units = units_of_value_floor(surplus.u128(), prices.of(asset)?.band.low18(), *decimals)?;
        let value = value_floor(units, credited18, *decimals)?;
        if value == 0 {
            return Err(ContractError::LaunchTerms {
                what: "the treasury has no surplus to open the XMS pool with",
                value: "0".into(),
                limit: "a stablecoin sent with fund_surplus".into(),
            });
        }
        let caps = candidates(positions, PositionKind::Xms, asset).map(|position| position.cap.u128());
        let (value, depth_multiple) = (caps.fold(value, u128::min), state.params.depth_multiple.into());
        Ok(Self { value, depth_multiple, credited18, decimals: *decimals })
    }

    /// uusdm that a pool of this depth supports, by the rule of the supply cap.
    pub fn supported_usdm(&self) -> u128 {
        self.value.saturating_mul(self.depth_multiple)
    }

    /// Units of the asset to pair with XMS at `price`. The pool gets the depth that `user_owned` USDM needs, and
    /// more only while the rest of the reserve is worth half of that USDM, as after an allocation.
    pub fn amount(
        &self,
        reserve: Uint128,
        price: Decimal,
        user_owned: Uint128,
    ) -> Result<Uint128, ContractError> {
        let needed = mul_div_ceil(user_owned.u128(), 1, self.depth_multiple)?;
        let reserve = value_floor(reserve.u128(), price.atomics().u128(), token::DECIMALS)?;
        let spare = reserve.saturating_sub(user_owned.u128().div_ceil(2));
        let value = self.value.min(spare.max(needed));
        Ok(units_of_value_floor(value, self.credited18, self.decimals)?.into())
    }
}
