use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, Env, StdResult, Storage, Uint128};
use cw_storage_plus::Item;
use mars_raise::{Raise, RAISE, WINDOW};
use mars_types::genesis::{Launched, LAUNCH_WINDOW};
use mars_types::launch::LaunchMode;
use mars_types::raise::Status;

/// Genesis event configuration, fixed at instantiation.
#[cw_serde]
pub struct Config {
    pub xms: Addr,
    pub usdm: Addr,
    pub treasury: Addr,
    pub vesting: Addr,
    /// Maximum USDM to mint at launch, in uusdm.
    pub cap: Uint128,
    /// Minimum USDM that the launch must mint, in uusdm.
    pub minimum: Uint128,
    /// Total XMS bonus, in uxms.
    pub bonus: Uint128,
    pub mode: LaunchMode,
}

pub const CONFIG: Item<Config> = Item::new("config");
pub const LAUNCHED: Item<Launched> = Item::new("launched");
/// Set at launch to record that the entire bonus vests. Unset for launches before 0.16.0, which kept 20% of
/// the bonus in this contract to pay upfront.
pub const BONUS_VESTS: Item<bool> = Item::new("bonus_vests");

/// Loads the raise, reporting it as expired if it is still open after the launch window.
pub fn raise(storage: &dyn Storage, env: &Env) -> StdResult<Raise> {
    let raise = RAISE.load(storage)?;
    let until = WINDOW.load(storage)?.end.saturating_add(LAUNCH_WINDOW);
    if raise.status == Status::Open && env.block.time.seconds() > until {
        return Ok(Raise { status: Status::Expired, ..raise });
    }
    Ok(raise)
}
