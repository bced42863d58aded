//! Incentives: liquidity mining and trading rewards, paid in vesting XMS.

use cosmwasm_schema::{QueryResponses, cw_serde};
use cosmwasm_std::{Addr, Uint128};
use cw_ownable::Action;
use cw20::Cw20ReceiveMsg;

use crate::bps::Bps;
use crate::guardian::{Guardian, GuardianUnchecked};
use crate::refusal::InvalidInput;
use crate::staking::StreamResponse;

const DAY: u64 = 86_400;
const XMS: u128 = 1_000_000;

/// Maximum number of listed pools, and of pools per `Harvest`.
pub const MAX_POOLS: usize = 20;
/// Maximum number of days per `ClaimTrades` and per query.
pub const MAX_DAYS: usize = 31;
/// Maximum weight of a pool.
pub const MAX_WEIGHT: u16 = 10_000;
/// Maximum duration of a reward budget, in seconds. Any amount that the rate cannot pay out in this
/// time stays unallocated.
pub const MAX_DURATION: u64 = 4 * 365 * DAY;
/// Maximum entries per page.
pub const MAX_LIMIT: u32 = 100;
pub const DEFAULT_LIMIT: u32 = 30;

#[cw_serde]
pub struct InstantiateMsg {
    pub owner: String,
    pub guardian: Option<GuardianUnchecked>,
    pub xms: String,
    /// The swap contract, which holds the pools and records trading fees.
    pub swap: String,
    /// The oracle, which provides the XMS price.
    pub oracle: String,
    /// The vesting contract, which pays out the rewards.
    pub vesting: String,
    /// Initial parameters. Omit to use the defaults.
    pub params: Option<Params>,
}

#[cw_serde]
pub struct MigrateMsg {}

/// Parameters set by the owner. `check` enforces the bounds.
#[cw_serde]
#[derive(Copy)]
pub struct Params {
    /// Daily liquidity mining rewards across all pools, in uxms: 1 to 100,000 XMS.
    pub rate: Uint128,
    /// Daily cap on trading rewards, in uxms: 0 to 100,000 XMS.
    pub pot: Uint128,
    /// Share of protocol fees rebated to traders: 0 to 8,000 bp.
    pub trade_share: Bps,
}

impl Default for Params {
    fn default() -> Self {
        Self { rate: Uint128::new(28_800 * XMS), pot: Uint128::new(5_000 * XMS), trade_share: Bps(5_000) }
    }
}

impl Params {
    pub fn check(&self) -> Result<(), InvalidInput> {
        let max = Uint128::new(100_000 * XMS);
        InvalidInput::unless_within("rate", self.rate, Uint128::new(XMS), max)?;
        InvalidInput::unless_within("pot", self.pot, Uint128::zero(), max)?;
        InvalidInput::unless_within("trade_share", self.trade_share, Bps(0), Bps(8_000))
    }
}

/// A pool whose liquidity earns rewards.
#[cw_serde]
#[derive(Copy)]
pub struct Farm {
    /// The pool ID.
    pub pool: u32,
    /// The pool's reward weight, relative to the sum of all weights: 0 to 10,000.
    pub weight: u16,
    /// Minimum total stake for rewards to accrue, in LP token base units. Prevents a dust stake from earning
    /// all rewards.
    pub min_staked: Uint128,
}

impl Farm {
    pub fn check(&self) -> Result<(), InvalidInput> {
        InvalidInput::unless_within("weight", self.weight, 0, MAX_WEIGHT)?;
        InvalidInput::unless_within("min_staked", self.min_staked, Uint128::one(), Uint128::MAX)
    }
}

/// Selects a reward budget.
#[cw_serde]
#[derive(Copy, Eq)]
pub enum Purpose {
    /// Liquidity mining rewards.
    Mining,
    Trades,
}

impl std::fmt::Display for Purpose {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            Self::Mining => "mining",
            Self::Trades => "trades",
        })
    }
}

#[cw_serde]
pub enum ExecuteMsg {
    /// Tokens sent to this contract with a [`Cw20HookMsg`].
    Receive(Cw20ReceiveMsg),
    /// Swap contract: stakes newly minted LP tokens on behalf of `staker`.
    Minted { pool: u32, staker: String, lp: Uint128 },
    /// Withdraws LP tokens. Their rewards can still be harvested. Cannot be paused.
    Withdraw { pool: u32, lp: Uint128 },
    /// Harvests the sender's rewards from 1 to 20 pools into vesting, which pays out 1/60
    /// immediately.
    Harvest { pools: Vec<u32> },
    /// Claims the sender's trading rewards for 1 to 31 past days into vesting. A day number is Unix
    /// time ÷ 86,400, rounded down.
    ClaimTrades { days: Vec<u32> },

    /// Owner: replaces the list of pools. An omitted pool stops earning; its LP tokens can still be
    /// withdrawn, and its rewards harvested.
    SetPools { pools: Vec<Farm> },
    /// Owner: replaces all parameters.
    UpdateParams { params: Params },
    /// Owner or guardian: pauses the operations that `switch` controls.
    Pause { switch: Switch },
    /// Owner: confirms a guardian's pause, so that it lasts until the owner lifts it.
    ConfirmPause { switch: Switch },
    /// Owner: lifts a pause. The guardian can end a time-limited pause, with an hour's delay.
    Unpause { switch: Switch },
    /// Owner: replaces or removes the guardian. Its expiry (`sunset`) can only be moved earlier.
    SetGuardian { guardian: Option<GuardianUnchecked> },
    /// Two-step transfer of ownership. Ownership cannot be renounced.
    UpdateOwnership(Action),
    /// Membership contract: sets an account's reward boost, 0 to 2,000 bp. If no membership contract is set,
    /// anyone can reset a boost to 0.
    Boost { account: String, bps: u16 },
    /// Owner: sets the membership contract.
    SetMembership { contract: Option<String> },
    /// Owner: withdraws up to `amount` uxms from a reward budget, or all of it by default. Accrued
    /// liquidity rewards and finalized trading rewards are not affected.
    Recover { purpose: Purpose, amount: Option<Uint128> },
}

/// Payload of a cw20 `Send` to the incentives contract.
#[cw_serde]
pub enum Cw20HookMsg {
    /// Stakes the LP tokens sent. Their pool must be listed for rewards.
    Deposit {},
    /// Anyone: adds the XMS sent to a reward budget. The minimum is one day's rewards.
    Fund { purpose: Purpose },
}

/// The incentives contract's pause switches.
#[cw_serde]
#[derive(Copy)]
pub enum Switch {
    /// Staking LP tokens. Withdrawing and harvesting cannot be paused.
    Deposit,
    /// Claiming trading rewards.
    Trades,
}

impl std::fmt::Display for Switch {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            Self::Deposit => "deposit",
            Self::Trades => "trades",
        })
    }
}

#[cw_serde]
#[derive(QueryResponses)]
pub enum QueryMsg {
    /// Addresses, the guardian and parameters.
    #[returns(ConfigResponse)]
    Config {},
    /// The owner and the pending owner.
    #[returns(cw_ownable::Ownership<String>)]
    Ownership {},
    /// All listed pools and the reward budgets, as of this block.
    #[returns(PoolsResponse)]
    Pools {},
    /// Stakes and rewards of an account in all pools, listed or not.
    #[returns(StakerResponse)]
    Staker { address: String },
    /// Every account that ever staked LP tokens of a pool, by address. The page size defaults to
    /// 30, with a maximum of 100.
    #[returns(StakersResponse)]
    Stakers { pool: u32, start_after: Option<String>, limit: Option<u32> },
    /// Trading rewards for up to 31 days, optionally with one account's fees.
    #[returns(DaysResponse)]
    Days { days: Vec<u32>, account: Option<String> },
    /// Simulates a harvest in the current block.
    #[returns(crate::refusal::Simulation<HarvestReceipt>)]
    SimulateHarvest { address: String, pools: Vec<u32> },
    /// Simulates a claim of trading rewards in the current block.
    #[returns(crate::refusal::Simulation<HarvestReceipt>)]
    SimulateClaimTrades { address: String, days: Vec<u32> },
    /// Non-circulating XMS: the undistributed reward budgets, in uxms.
    #[returns(crate::circulating::NonCirculatingResponse)]
    NonCirculating {},
    /// The state of every pause switch.
    #[returns(crate::pause::PausesResponse<Switch>)]
    Pauses {},
    /// Checks the contract's accounting invariants.
    #[returns(crate::InvariantsResponse)]
    Invariants {},
}

#[cw_serde]
pub struct ConfigResponse {
    pub xms: Addr,
    pub swap: Addr,
    pub oracle: Addr,
    pub vesting: Addr,
    pub guardian: Option<Guardian>,
    pub params: Params,
    /// The membership contract, which sets reward boosts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub membership: Option<Addr>,
}

#[cw_serde]
pub struct PoolResponse {
    pub pool: u32,
    pub lp_token: Addr,
    pub weight: u16,
    /// Minimum total stake for rewards to accrue, in LP token base units.
    pub min_staked: Uint128,
    /// Total staked LP tokens, in base units.
    pub staked: Uint128,
    pub stream: StreamResponse,
    /// Accrued but unharvested rewards, in uxms.
    pub unclaimed: Uint128,
    /// Total reward weight added by boosts, in LP token base units. Omitted if zero.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bonus: Option<Uint128>,
}

#[cw_serde]
pub struct PoolsResponse {
    pub pools: Vec<PoolResponse>,
    /// Unallocated liquidity mining budget, in uxms.
    pub spare: Uint128,
    /// Unallocated trading reward budget, in uxms.
    pub trades: Uint128,
    /// Finalized but unclaimed trading rewards, in uxms.
    pub granted: Uint128,
}

#[cw_serde]
#[derive(Copy)]
pub struct StakeResponse {
    pub pool: u32,
    /// Staked LP tokens, in base units.
    pub lp: Uint128,
    /// Pending rewards, in uxms.
    pub owed: Uint128,
}

#[cw_serde]
pub struct StakerResponse {
    pub address: Addr,
    /// Pools in which the account has a stake or pending rewards, listed pools first.
    pub stakes: Vec<StakeResponse>,
}

#[cw_serde]
pub struct PoolStaker {
    pub address: Addr,
    /// Staked LP tokens, in base units.
    pub lp: Uint128,
    /// Pending rewards, in uxms.
    pub owed: Uint128,
}

#[cw_serde]
pub struct StakersResponse {
    pub stakers: Vec<PoolStaker>,
}

#[cw_serde]
#[derive(Copy)]
pub struct DayResponse {
    pub day: u32,
    /// Fees eligible for trading rewards, in µUSD.
    pub fees: Uint128,
    /// Total trading rewards for the day, in uxms. Unset until the first claim finalizes them.
    pub grant: Option<Uint128>,
    /// Eligible fees paid by the account, in µUSD.
    pub own_fees: Uint128,
    /// Whether the account has claimed this day's reward.
    pub claimed: bool,
}

#[cw_serde]
pub struct DaysResponse {
    pub days: Vec<DayResponse>,
}

#[cw_serde]
#[derive(Copy)]
pub struct HarvestReceipt {
    /// XMS moved to vesting, in uxms.
    pub amount: Uint128,
}
