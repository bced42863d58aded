//! Sizes the XMS pool that a `fresh` launch seeds with surplus.

use cosmwasm_std::{Decimal, Deps, Uint128};
use mars_math::{mul_div_ceil, units_of_value_floor, value_floor};
use mars_types::token;
use mars_types::treasury::PositionKind;

use crate::error::ContractError;
use crate::issuance::first_liquidity::eligible_positions;
use crate::issuance::mint::credited;
use crate::liquidity::surplus;
use crate::state::{Listing, State};
use crate::valuation::prices::Prices;
use crate::valuation::supplies::Supplies;

pub struct InitialXmsPool {
    /// Usable surplus at the credited price, limited by the position's cap, in µUSD.
    value: u128,
    depth_multiple: u128,
    /// Credited price, in USD per whole token with 18 decimals.
    credited18: u128,
    decimals: u8,
}

impl InitialXmsPool {
    /// Sizes a pool that pairs XMS with the asset in `listing`. Fails if there is no surplus.
    pub fn new(
        deps: Deps,
        state: &State,
        supplies: &Supplies,
        listing: &Listing,
        prices: &Prices,
    ) -> Result<Self, ContractError> {
        let Supplies { usdm, positions, position_totals, .. } = supplies;
        let Listing { asset, decimals, .. } = listing;
        let credited18 = credited(prices, &state.params, listing)?.atomics().u128();
        let surplus = surplus::unpaired_asset_value(deps, state, position_totals)?
            .saturating_sub(position_totals.to_cover(*usdm));
        // Surplus is valued at the low price, which can exceed the credited price of at most $1.
        let units = units_of_value_floor(surplus.u128(), prices.of(asset)?.band.low18(), *decimals)?;
        let value = value_floor(units, credited18, *decimals)?;
        if value == 0 {
            return Err(ContractError::LaunchTerms {
                what: "the treasury has no surplus to open the XMS pool with",
                value: "0".into(),
                limit: "a stablecoin sent with fund_surplus".into(),
            });
        }
        let caps =
            eligible_positions(positions, PositionKind::Xms, asset).map(|position| position.cap.u128());
        let (value, depth_multiple) = (caps.fold(value, u128::min), state.params.depth_multiple.into());
        Ok(Self { value, depth_multiple, credited18, decimals: *decimals })
    }

    /// The supply cap that a pool of this depth supports, in uusdm.
    pub fn supported_usdm(&self) -> u128 {
        self.value.saturating_mul(self.depth_multiple)
    }

    /// Stablecoin amount to pair with XMS at `price`, in base units. The pool gets enough depth to support
    /// `user_owned`. It gets more only if the remaining reserve still covers half of that USDM, the same rule
    /// as for allocations.
    pub fn stablecoin_amount(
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
