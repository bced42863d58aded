//! Incentives: reward liquidity and trades with vesting XMS.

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
/// Maximum duration of a budget, seconds. What a lower rate cannot pay in this time stays spare.
pub const MAX_DURATION: u64 = 4 * 365 * DAY;
/// Maximum entries per page.
pub const MAX_LIMIT: u32 = 100;
pub const DEFAULT_LIMIT: u32 = 30;

#[cw_serde]
pub struct InstantiateMsg {
    pub owner: String,
    pub guardian: Option<GuardianUnchecked>,
    pub xms: String,
    /// Holds the pools and records the fees of trades.
    pub swap: String,
    /// Provides the price of XMS.
    pub oracle: String,
    /// Pays out the rewards.
    pub vesting: String,
    /// None: the defaults.
    pub params: Option<Params>,
}

#[cw_serde]
pub struct MigrateMsg {}

/// Parameters set by the owner. `check` enforces the bounds.
#[cw_serde]
#[derive(Copy)]
pub struct Params {
    /// uxms per day for all pools together: 1 to 100,000 XMS.
    pub rate: Uint128,
    /// Maximum uxms per day for trades: 0 to 100,000 XMS.
    pub pot: Uint128,
    /// Part of the protocol's fees that trades earn back: 0 to 8,000 bp.
    pub trade_share: Bps,
}

impl Default for Params {
    fn default() -> Self {
        Self { rate: Uint128::new(28_800 * XMS), pot: Uint128::new(5_000 * XMS), trade_share: Bps(5_000) }
    }
}

impl Params {
    pub fn check(&self) -> Result<(), InvalidInput> {
        let most = Uint128::new(100_000 * XMS);
        InvalidInput::unless_within("rate", self.rate, Uint128::new(XMS), most)?;
        InvalidInput::unless_within("pot", self.pot, Uint128::zero(), most)?;
        InvalidInput::unless_within("trade_share", self.trade_share, Bps(0), Bps(8_000))
    }
}

/// A pool whose liquidity earns rewards.
#[cw_serde]
#[derive(Copy)]
pub struct Farm {
    /// Id of the pool.
    pub pool: u32,
    /// Share of the rate relative to the sum of all weights: 0 to 10,000.
    pub weight: u16,
    /// Minimum staked LP units for rewards. Otherwise a single unit could earn all of them.
    pub min_staked: Uint128,
}

impl Farm {
    pub fn check(&self) -> Result<(), InvalidInput> {
        InvalidInput::unless_within("weight", self.weight, 0, MAX_WEIGHT)?;
        InvalidInput::unless_within("min_staked", self.min_staked, Uint128::one(), Uint128::MAX)
    }
}

/// Purpose of a budget.
#[cw_serde]
#[derive(Copy, Eq)]
pub enum Purpose {
    /// Rewards for liquidity.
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
    /// Swap contract: liquidity was provided for `staker`, and this contract received the LP tokens.
    Minted { pool: u32, staker: String, lp: Uint128 },
    /// Withdraws LP tokens. Their rewards can still be harvested. Cannot be paused.
    Withdraw { pool: u32, lp: Uint128 },
    /// Moves the sender's rewards of 1 to 20 pools to vesting, which pays out a sixtieth immediately.
    Harvest { pools: Vec<u32> },
    /// Does the same with the rewards for the sender's trades on 1 to 31 past days. A day is the block time ÷
    /// 86,400, rounded down.
    ClaimTrades { days: Vec<u32> },

    /// Owner: replaces the list of pools. A pool that is left out earns nothing more; its LP tokens can still
    /// be withdrawn, and its rewards harvested.
    SetPools { pools: Vec<Farm> },
    /// Owner: replaces all parameters.
    UpdateParams { params: Params },
    /// Owner or guardian: pauses a switch.
    Pause { switch: Switch },
    /// Owner: makes a guardian's pause last until it is lifted.
    ConfirmPause { switch: Switch },
    /// Owner: lifts a pause.
    Unpause { switch: Switch },
    /// Owner: replaces or removes the guardian. The sunset can only be moved earlier.
    SetGuardian { guardian: Option<GuardianUnchecked> },
    /// Two-step transfer of ownership. Ownership cannot be renounced.
    UpdateOwnership(Action),
    /// Membership: sets by how much an account's stakes count more for rewards, 0 to 2,000 bp. While there is no
    /// membership contract, anyone can set it to 0.
    Boost { account: String, bps: u16 },
    /// Owner: sets the membership contract.
    SetMembership { contract: Option<String> },
    /// Owner: takes back up to `amount` uxms of a budget; none: all that is left. Rewards that liquidity has
    /// earned stay, and so do those of days that somebody has claimed.
    Recover { purpose: Purpose, amount: Option<Uint128> },
}

/// The message inside a cw20 `Send` to incentives.
#[cw_serde]
pub enum Cw20HookMsg {
    /// With LP tokens of a listed pool: stakes them for the sender.
    Deposit {},
    /// Anyone, with XMS: adds to a budget at least a day's rewards.
    Fund { purpose: Purpose },
}

/// Can be paused independently of each other.
#[cw_serde]
#[derive(Copy)]
pub enum Switch {
    /// Staking LP tokens. Withdrawing and harvesting cannot be paused.
    Deposit,
    /// Claiming rewards for trades.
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
    /// All listed pools and the budgets, as of this block.
    #[returns(PoolsResponse)]
    Pools {},
    /// Stakes and rewards of an account in all pools, listed or not.
    #[returns(StakerResponse)]
    Staker { address: String },
    /// Every account that ever staked LP tokens of a pool, by address. Limit 30 by default, 100 at most.
    #[returns(StakersResponse)]
    Stakers { pool: u32, start_after: Option<String>, limit: Option<u32> },
    /// Rewards for trades on these days, 31 at most, and the share of an account.
    #[returns(DaysResponse)]
    Days { days: Vec<u32>, account: Option<String> },
    /// What a harvest by this account would move to vesting in this block.
    #[returns(crate::refusal::Simulation<HarvestReceipt>)]
    SimulateHarvest { address: String, pools: Vec<u32> },
    /// What claiming these days would move to vesting in this block.
    #[returns(crate::refusal::Simulation<HarvestReceipt>)]
    SimulateClaimTrades { address: String, days: Vec<u32> },
    /// Same as [`crate::circulating::QueryMsg::NonCirculating`]: budgets that have not been distributed yet.
    #[returns(crate::circulating::NonCirculatingResponse)]
    NonCirculating {},
    /// All switches.
    #[returns(crate::pause::PausesResponse<Switch>)]
    Pauses {},
    /// The invariants of the books, recomputed.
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
    /// Sets boosts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub membership: Option<Addr>,
}

#[cw_serde]
pub struct PoolResponse {
    pub pool: u32,
    pub lp_token: Addr,
    pub weight: u16,
    /// Minimum staked LP units for rewards.
    pub min_staked: Uint128,
    /// Staked LP units.
    pub staked: Uint128,
    pub stream: StreamResponse,
    /// Distributed but not harvested, uxms.
    pub unclaimed: Uint128,
    /// Sum of what boosts add to stakes, LP units; none: nothing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bonus: Option<Uint128>,
}

#[cw_serde]
pub struct PoolsResponse {
    pub pools: Vec<PoolResponse>,
    /// uxms for liquidity that are not allocated to a pool.
    pub spare: Uint128,
    /// uxms for trades that are not allocated to a day.
    pub trades: Uint128,
    /// uxms allocated to days but not claimed yet.
    pub granted: Uint128,
}

#[cw_serde]
#[derive(Copy)]
pub struct StakeResponse {
    pub pool: u32,
    /// LP units.
    pub lp: Uint128,
    /// What a harvest in this block would move to vesting, uxms.
    pub owed: Uint128,
}

#[cw_serde]
pub struct StakerResponse {
    pub address: Addr,
    /// Pools in which the account has LP tokens or rewards: listed ones in the order of the list, then others.
    pub stakes: Vec<StakeResponse>,
}

#[cw_serde]
pub struct PoolStaker {
    pub address: Addr,
    /// LP units.
    pub lp: Uint128,
    /// uxms.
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
    /// Fees that count for rewards, µUSD.
    pub fees: Uint128,
    /// uxms for all traders of the day; none until the first claim determines it.
    pub grant: Option<Uint128>,
    /// Fees of the account, µUSD, and whether it has claimed its reward.
    pub own_fees: Uint128,
    pub claimed: bool,
}

#[cw_serde]
pub struct DaysResponse {
    pub days: Vec<DayResponse>,
}

#[cw_serde]
#[derive(Copy)]
pub struct HarvestReceipt {
    /// uxms moved to vesting.
    pub amount: Uint128,
}
