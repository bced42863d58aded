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
/// Time of the migration from a version before 0.17.0, or 0 if there was none.
pub const WINDOW_EXTENDED: Item<u64> = Item::new("window_extended");

/// Length of the launch window before 0.17.0, in seconds.
const LEGACY_LAUNCH_WINDOW: u64 = 10_800;

/// End of the launch window for deposits that close at `end`. A migration never extends a window that has
/// opened, because refunds may already have been paid.
pub fn launch_until(storage: &dyn Storage, end: u64) -> StdResult<u64> {
    let opened_before_migration = end <= WINDOW_EXTENDED.load(storage)?;
    Ok(end.saturating_add(if opened_before_migration { LEGACY_LAUNCH_WINDOW } else { LAUNCH_WINDOW }))
}

/// Loads the raise, reporting it as expired if it is still open after the launch window.
pub fn raise(storage: &dyn Storage, env: &Env) -> StdResult<Raise> {
    let raise = RAISE.load(storage)?;
    let now = env.block.time.seconds();
    if raise.status == Status::Open && now > launch_until(storage, WINDOW.load(storage)?.end)? {
        return Ok(Raise { status: Status::Expired, ..raise });
    }
    Ok(raise)
}
