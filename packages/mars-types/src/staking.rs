//! XMS staking: rewards from emissions and buy-backs, and MarsDAO voting power.

use cosmwasm_schema::{QueryResponses, cw_serde};
use cosmwasm_std::{Addr, Uint128};
use cw_ownable::Action;
use cw20::Cw20ReceiveMsg;

use crate::guardian::{Guardian, GuardianUnchecked};
use crate::refusal::InvalidInput;

const HOUR: u64 = 3_600;
const DAY: u64 = 24 * HOUR;

/// Maximum stake per account that a boost applies to, in uxms.
pub const MAX_BOOSTED: Uint128 = Uint128::new(100_000_000_000);
/// Maximum number of unbonding entries per account. Further ones are merged into the newest.
pub const MAX_UNBONDINGS: usize = 32;
/// Maximum entries per page.
pub const MAX_LIMIT: u32 = 100;
pub const DEFAULT_LIMIT: u32 = 30;

#[cw_serde]
pub struct InstantiateMsg {
    pub owner: String,
    pub guardian: Option<GuardianUnchecked>,
    pub xms: String,
    /// The fee collector. Only it and the owner can stream buy-backs.
    pub collector: Option<String>,
    /// The first emission, which begins once it is funded.
    pub emission: Option<Emission>,
    /// Initial parameters. Omit to use the defaults.
    pub params: Option<Params>,
}

#[cw_serde]
pub struct MigrateMsg {}

/// XMS distributed to stakers evenly over time.
#[cw_serde]
#[derive(Copy)]
pub struct Emission {
    /// Total rewards to emit, in uxms.
    pub total: Uint128,
    /// Duration in seconds, excluding any time with nothing staked: one day to four years.
    pub duration: u64,
}

impl Emission {
    pub fn check(&self) -> Result<(), InvalidInput> {
        let max = crate::token::XMS_SUPPLY;
        InvalidInput::unless_within("emission.total", self.total, Uint128::one(), max)?;
        InvalidInput::unless_within("emission.duration", self.duration, DAY, 4 * 365 * DAY)
    }
}

/// Parameters set by the owner. `check` enforces the bounds.
#[cw_serde]
#[derive(Copy)]
pub struct Params {
    /// Seconds from unstaking to withdrawal: 1 to 30 days. Changes do not affect stakes that are already
    /// unbonding.
    pub unbonding: u64,
    /// Seconds over which a buy-back is streamed: 1 hour to 7 days.
    pub buy_back_window: u64,
}

impl Default for Params {
    fn default() -> Self {
        Self { unbonding: 7 * DAY, buy_back_window: DAY }
    }
}

impl Params {
    pub fn check(&self) -> Result<(), InvalidInput> {
        InvalidInput::unless_within("unbonding", self.unbonding, DAY, 30 * DAY)?;
        InvalidInput::unless_within("buy_back_window", self.buy_back_window, HOUR, 7 * DAY)
    }
}

#[cw_serde]
pub enum ExecuteMsg {
    /// Receives XMS sent with a [`Cw20HookMsg`].
    Receive(Cw20ReceiveMsg),
    /// Starts unbonding. The amount loses its rewards and voting power immediately, and can be
    /// withdrawn after the unbonding period.
    Unstake { amount: Uint128 },
    /// Restakes unbonding XMS, newest entries first.
    Rebond { amount: Uint128 },
    /// Withdraws all of the sender's XMS that has finished unbonding.
    Withdraw {},
    /// Claims the sender's pending rewards, or compounds them if `restake` is true.
    Claim { restake: bool },
    /// Delegates the voting power of the sender's current and future stake. Omit `to` to
    /// undelegate.
    Delegate { to: Option<String> },

    /// Owner: sets the next emission, which begins once it is funded. Omit `emission` to cancel it.
    PlanEmission { emission: Option<Emission> },
    /// Owner: sets the account that may stream buy-backs besides the owner.
    SetCollector { collector: Option<String> },
    /// Owner: replaces all parameters.
    UpdateParams { params: Params },
    /// Owner or guardian: pauses the operations that `switch` controls.
    Pause { switch: Switch },
    /// Owner: extends a guardian's pause until it is explicitly lifted.
    ConfirmPause { switch: Switch },
    /// Owner: lifts a pause. The guardian can end a time-limited pause, with an hour's delay.
    Unpause { switch: Switch },
    /// Owner: replaces or removes the guardian. The sunset can only be moved earlier.
    SetGuardian { guardian: Option<GuardianUnchecked> },
    /// Two-step transfer of ownership. Ownership cannot be renounced.
    UpdateOwnership(Action),
    /// Membership: sets an account's reward boost, 0 to 2,000 bp. If no membership contract is set,
    /// anyone can reset a boost to 0.
    Boost { account: String, bps: u16 },
    /// Owner: sets the membership contract.
    SetMembership { contract: Option<String> },
}

/// The message inside a cw20 `Send` of XMS to the staking contract.
#[cw_serde]
pub enum Cw20HookMsg {
    /// Anyone: adds the XMS sent to the sender's stake.
    Stake {},
    /// Collector or owner: streams the XMS to stakers, together with the remainder of the previous
    /// buy-back.
    BuyBack {},
    /// Anyone: funds and starts the planned emission, rolling over undistributed rewards from the current
    /// one. The amount must equal the planned total.
    FundEmission {},
}

/// The staking contract's pause switches.
#[cw_serde]
#[derive(Copy)]
pub enum Switch {
    /// Pauses staking, restaking and rebonding. Unstaking, withdrawing, claiming and delegating cannot be
    /// paused.
    Stake,
}

impl std::fmt::Display for Switch {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Stake => f.write_str("stake"),
        }
    }
}

#[cw_serde]
#[derive(QueryResponses)]
pub enum QueryMsg {
    /// Addresses, the guardian, parameters, and the emission waiting to be funded.
    #[returns(ConfigResponse)]
    Config {},
    /// The owner and the pending owner.
    #[returns(cw_ownable::Ownership<String>)]
    Ownership {},
    /// Totals and reward streams as of this block.
    #[returns(PoolResponse)]
    Pool {},
    /// Staking APR from emissions only, based on a 360-day year without compounding.
    #[returns(AprResponse)]
    Apr {},
    /// An account's stake, pending rewards and unbonding entries. All zero if it has never staked.
    #[returns(StakerResponse)]
    Staker { address: String },
    /// Every account that ever staked or received a delegation, by address. The page size defaults
    /// to 30, with a maximum of 100.
    #[returns(StakersResponse)]
    Stakers { start_after: Option<String>, limit: Option<u32> },
    /// An account's voting power at the end of block `height`, in uxms.
    #[returns(crate::voting::VotingPowerResponse)]
    VotingPower { address: String, height: u64 },
    /// Total voting power at the end of block `height`, in uxms.
    #[returns(crate::voting::VotingPowerResponse)]
    TotalPower { height: u64 },
    /// Non-circulating XMS: the undistributed rewards, in uxms.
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
    pub collector: Option<Addr>,
    pub guardian: Option<Guardian>,
    pub params: Params,
    /// The emission waiting to be funded.
    pub planned: Option<Emission>,
    /// The membership contract, which sets reward boosts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub membership: Option<Addr>,
}

/// A linear reward stream, which pauses while nothing is staked.
#[cw_serde]
#[derive(Copy)]
pub struct StreamResponse {
    /// Total rewards in the stream, in uxms.
    pub total: Uint128,
    /// Total duration, in seconds.
    pub duration: u64,
    /// Elapsed time, in seconds.
    pub elapsed: u64,
    /// Undistributed rewards, in uxms.
    pub left: Uint128,
}

#[cw_serde]
#[derive(Copy)]
pub struct PoolResponse {
    /// Total stake, in uxms.
    pub staked: Uint128,
    /// Total unbonding, in uxms.
    pub unbonding: Uint128,
    /// Accrued but unclaimed rewards, in uxms. At least the sum of all stakers' pending rewards.
    pub unclaimed: Uint128,
    pub emission: StreamResponse,
    pub buy_back: StreamResponse,
    /// Total reward weight added by boosts, in uxms. Omitted if zero.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bonus: Option<Uint128>,
}

#[cw_serde]
#[derive(Copy)]
pub struct AprResponse {
    /// Emission APR in bp, rounded down. Unset while nothing is staked.
    pub emission_apr_360_days_bps: Option<Uint128>,
    /// Days per year in the APR calculation.
    pub year_days: u64,
    /// Total stake, in uxms.
    pub staked: Uint128,
}

#[cw_serde]
#[derive(Copy)]
pub struct Unbonding {
    /// Amount unbonding, in uxms.
    pub amount: Uint128,
    /// End of the unbonding period, in Unix seconds.
    pub release: u64,
}

#[cw_serde]
pub struct StakerResponse {
    pub address: Addr,
    /// The account's stake, in uxms.
    pub stake: Uint128,
    /// Pending rewards, in uxms.
    pub owed: Uint128,
    /// The account's delegate. If unset, the account votes for itself.
    pub delegate: Option<Addr>,
    /// Current voting power, in uxms. Proposals use the power at their snapshot height instead.
    pub power: Uint128,
    /// Unbonding entries, oldest first.
    pub unbonding: Vec<Unbonding>,
    /// Reward boost, in bp. Omitted if zero.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub boost: Option<u16>,
}

#[cw_serde]
pub struct StakersResponse {
    pub stakers: Vec<StakerResponse>,
}
