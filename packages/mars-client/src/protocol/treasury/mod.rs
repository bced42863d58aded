//! The treasury, which issues and redeems USDM.

mod exit;
mod issue;

use cosmwasm_std::Uint128;
use mars_types::launch::{LaunchReceipt, LaunchTerms};
use mars_types::pause::PausesResponse;
use mars_types::treasury::{
    AllocateReceipt, AssetsResponse, BasketReceipt, BasketTerms, CancelReceipt, EpochResponse,
    ExitWindowResponse, MintRequirement, PositionsResponse, QueryMsg, Queue, RecoveryResponse,
    SolvencyResponse, Switch,
};
use mars_types::{AssetUnchecked, Simulation};

pub use self::exit::Basket;
use crate::network::names::TREASURY;

contract! {
    /// The treasury, which issues and redeems USDM.
    Treasury = treasury(TREASURY);

    RequiredForMint => fn required_for_mint(asset: AssetUnchecked, usdm: Uint128) -> MintRequirement;
    SimulateCancel => fn simulate_cancel(id: u64) -> Simulation<CancelReceipt>;
    SimulateClaimBasket => fn simulate_claim_basket(id: Option<u64>, amount: Option<Uint128>, basket: BasketTerms)
        -> Simulation<BasketReceipt>;
    Queue => fn queue() -> Queue;
    SimulateAllocate => fn simulate_allocate(pool: u32, amount: Uint128, deadline: Option<u64>)
        -> Simulation<AllocateReceipt>;
    SimulateLaunch => fn simulate_launch(asset: AssetUnchecked, terms: LaunchTerms)
        -> Simulation<LaunchReceipt>;
    Positions => fn positions() -> PositionsResponse;
    ExitWindow => fn exit_window() -> ExitWindowResponse;
    Recovery => fn recovery() -> RecoveryResponse;
    Solvency => fn solvency() -> SolvencyResponse;
    Epoch => fn epoch() -> EpochResponse;
    Assets => fn assets() -> AssetsResponse;
    Pauses => fn pauses() -> PausesResponse<Switch>;
}
