//! Mars Swap: constant-product and StableSwap pools in one contract, with price history.
//!
//! Amounts are in base units of their asset, and lists of amounts in the pool's asset order. Each pool has
//! its own LP token, a cw20 token with 6 decimals.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::Uint128;
use cw_ownable::Action;
use cw20::Cw20ReceiveMsg;

use crate::asset::AssetUnchecked;
use crate::bps::Bps;
use crate::guardian::GuardianUnchecked;
use crate::refusal::InvalidInput;

mod observation;
mod query;
mod receipt;

pub use observation::*;
pub use query::*;
pub use receipt::*;

/// Maximum number of pools per swap.
pub const MAX_HOPS: usize = 4;
/// Maximum number of assets in a stable pool. Constant-product pools have two.
pub const MAX_POOL_ASSETS: usize = 4;
/// Maximum decimals of an asset.
pub const MAX_DECIMALS: u8 = 18;
/// LP tokens permanently locked when a pool first receives liquidity, in base units.
pub const LOCKED_LP: Uint128 = Uint128::new(1_000);
/// Maximum amplification of a stable pool.
pub const MAX_AMPLIFICATION: u32 = 10_000;
/// Minimum duration of an amplification ramp, in seconds. A ramp can at most double or halve the
/// amplification.
pub const MIN_RAMP: u64 = 86_400;
/// Maximum number of pools per `CollectFees` or `Observe`.
pub const MAX_POOLS_PER_CALL: usize = 20;
/// Maximum number of TWAP windows per `Observe` query.
pub const MAX_WINDOWS: usize = 5;
/// Maximum TWAP window in an `Observe` query, in seconds.
pub const MAX_WINDOW: u64 = 86_400;
/// Maximum number of days per `Mined` query.
pub const MAX_MINED_DAYS: usize = 31;

#[cw_serde]
pub struct InstantiateMsg {
    pub owner: String,
    pub guardian: Option<GuardianUnchecked>,
    /// Receives the protocol's share of the fees.
    pub fee_collector: String,
    /// Code id of the LP token, which is instantiated for every pool.
    pub lp_code_id: u64,
    /// Parameters for new pools. Omit to use the defaults.
    pub params: Option<Params>,
}

#[cw_serde]
pub struct MigrateMsg {}

/// Swap fee, deducted from the output.
#[cw_serde]
#[derive(Copy)]
pub struct Fee {
    /// Total fee, rounded up: 1 to 100 bp.
    pub total: Bps,
    /// The protocol's portion of the total fee, in bp of the output: at most half of `total`. It is rounded
    /// down and goes to the fee collector; the remainder stays in the pool.
    pub protocol: Bps,
}

impl Fee {
    pub fn check(&self) -> Result<(), InvalidInput> {
        InvalidInput::unless_within("fee.total", self.total, Bps(1), Bps(100))?;
        InvalidInput::unless_within("fee.protocol", self.protocol, Bps(0), Bps(self.total.0 / 2))
    }
}

/// Parameters of new pools. `check` enforces the bounds.
#[cw_serde]
#[derive(Copy)]
pub struct Params {
    /// Swap fee for constant-product pools. Defaults to 30 bp, of which 5 bp go to the protocol.
    pub constant_product_fee: Fee,
    /// Swap fee for stable pools. Defaults to 4 bp, of which 2 bp go to the protocol.
    pub stable_fee: Fee,
    /// Maximum share of each asset in a stable pool: by default 9,500 bp.
    pub share_limit: Bps,
}

impl Default for Params {
    fn default() -> Self {
        Self {
            constant_product_fee: Fee { total: Bps(30), protocol: Bps(5) },
            stable_fee: Fee { total: Bps(4), protocol: Bps(2) },
            share_limit: Bps(9_500),
        }
    }
}

impl Params {
    pub fn check(&self) -> Result<(), InvalidInput> {
        self.constant_product_fee.check()?;
        self.stable_fee.check()?;
        InvalidInput::unless_within("share_limit", self.share_limit, Bps(0), Bps::ONE)
    }
}

/// Pool creation fee, paid to the fee collector. The owner is exempt.
#[cw_serde]
pub struct CreationFee {
    pub asset: AssetUnchecked,
    /// Fee amount, in base units: at most 10,000 whole tokens.
    pub amount: Uint128,
}

/// Curve of a new pool.
#[cw_serde]
pub enum NewPool {
    /// x × y = k for two assets. Anyone can create one.
    ConstantProduct {},
    /// StableSwap for two to four assets. Only the owner can create one.
    Stable {
        /// Amplification coefficient: 1 to 10,000, typically 100.
        amplification: u32,
    },
}

/// One hop of a swap route: the pool and its output asset.
#[cw_serde]
pub struct Hop {
    pub pool: u32,
    pub ask: AssetUnchecked,
}

#[cw_serde]
pub enum ExecuteMsg {
    /// Creates an empty pool. The first asset is the base, and price history records its price in each of the
    /// others. Only one pool can have the same kind and the same assets in the same order. The owner pays no
    /// creation fee.
    CreatePool { pool: NewPool, assets: Vec<AssetUnchecked> },
    /// Adds liquidity. Unbalanced deposits pay the imbalance fee. Attached native coins must match `amounts`,
    /// and cw20 tokens require an allowance. The initial deposit must include every asset and sets the price.
    Provide {
        pool: u32,
        amounts: Vec<Uint128>,
        /// Minimum LP tokens to receive, in base units.
        min_lp: Uint128,
        /// Latest block time at which the message can execute, in Unix seconds.
        deadline: u64,
        /// Receives the LP tokens. Defaults to the sender.
        recipient: Option<String>,
    },
    /// Swaps the attached native coin along the route.
    Swap {
        route: Vec<Hop>,
        /// Minimum output, in base units of the route's last asset.
        min_out: Uint128,
        /// Latest block time at which the message can execute, in Unix seconds.
        deadline: u64,
        recipient: Option<String>,
        /// Account that earns trading rewards for this swap. If omitted, the swap earns none.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        miner: Option<String>,
    },
    /// Buys exactly `amount_out` of the route's last asset with the attached native coin. Any unspent input
    /// is refunded to the sender.
    SwapExactOut {
        route: Vec<Hop>,
        amount_out: Uint128,
        /// Latest block time at which the message can execute, in Unix seconds.
        deadline: u64,
        recipient: Option<String>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        miner: Option<String>,
    },
    /// Receives cw20 tokens sent with a [`Cw20HookMsg`].
    Receive(Cw20ReceiveMsg),
    /// Anyone: sends these pools' protocol fees to the fee collector. Does nothing if there are none.
    CollectFees { pools: Vec<u32> },

    /// Owner: sets the fee collector, and the LP token code id for new pools.
    UpdateConfig { fee_collector: Option<String>, lp_code_id: Option<u64> },
    /// Owner: replaces the parameters of new pools. Existing pools do not change.
    UpdateParams { params: Params },
    /// Owner: sets the pool creation fee. Omit it to make creation free.
    SetCreationFee { fee: Option<CreationFee> },
    /// Owner: registers a native coin's decimals so that pools can use it. They cannot be changed later. cw20
    /// tokens need no registration.
    RegisterNative { denom: String, decimals: u8 },
    /// Owner: sets the fee of a pool, starting with the next trade.
    SetFee { pool: u32, fee: Fee },
    /// Owner: sets the maximum share of each asset in a stable pool. An asset above its limit can only leave
    /// the pool, so a limit of 0 blocks all inflows.
    SetShareLimits { pool: u32, limits: Vec<Bps> },
    /// Owner: moves the amplification linearly to `target`, reaching it at `end` (Unix seconds). It can at
    /// most double or halve, over at least a day, and ramps start at least a day apart.
    RampAmplification { pool: u32, target: u32, end: u64 },
    /// Owner: stops the ramp at the current amplification.
    StopRamp { pool: u32 },
    /// Owner: makes a pool's protocol fees eligible for trading rewards. `dollar` is the pool asset valued at
    /// $1; in a stable pool, all assets are. Omit it to disable rewards.
    SetMined { pool: u32, dollar: Option<AssetUnchecked> },
    /// Owner: sets the farm contract. When a provider names the farm as recipient, the farm is notified and
    /// stakes the LP tokens for the provider.
    SetFarm { farm: Option<String> },
    /// Owner: restricts a pool's initial deposit, which sets its price, to `opener`. Omit `opener` to allow
    /// anyone.
    ReservePool { pool: u32, opener: Option<String> },
    /// Owner: sets an account that can pause pools, like the guardian. The role does not expire.
    SetPauser { pauser: Option<String> },
    /// Owner, guardian or pauser: pauses the operations that `switch` controls.
    Pause { switch: Switch },
    /// Owner: extends a guardian's or pauser's pause until it is explicitly lifted.
    ConfirmPause { switch: Switch },
    /// Owner: lifts a pause. The guardian can end a time-limited pause, with an hour's delay.
    Unpause { switch: Switch },
    /// Owner: replaces or removes the guardian. The sunset can only be moved earlier.
    SetGuardian { guardian: Option<GuardianUnchecked> },
    /// Two-step transfer of ownership. Ownership cannot be renounced.
    UpdateOwnership(Action),
}

/// The message inside a cw20 `Send` to the swap contract.
#[cw_serde]
pub enum Cw20HookMsg {
    /// Same as [`ExecuteMsg::Swap`], with the tokens sent.
    Swap {
        route: Vec<Hop>,
        min_out: Uint128,
        /// Latest block time at which the message can execute, in Unix seconds.
        deadline: u64,
        recipient: Option<String>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        miner: Option<String>,
    },
    /// Same as [`ExecuteMsg::SwapExactOut`], paying at most the tokens sent.
    SwapExactOut {
        route: Vec<Hop>,
        amount_out: Uint128,
        /// Latest block time at which the message can execute, in Unix seconds.
        deadline: u64,
        recipient: Option<String>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        miner: Option<String>,
    },
    /// Adds single-sided liquidity with the tokens sent. Needs no allowance.
    Provide {
        pool: u32,
        min_lp: Uint128,
        /// Latest block time at which the message can execute, in Unix seconds.
        deadline: u64,
        recipient: Option<String>,
    },
    /// Burns the LP tokens sent for a pro rata share of every pool asset. Cannot be paused.
    Withdraw {
        pool: u32,
        min_outs: Vec<Uint128>,
        /// Latest block time at which the message can execute, in Unix seconds.
        deadline: u64,
        recipient: Option<String>,
    },
    /// Burns the LP tokens sent for a single pool asset. This counts as a trade, so it pays the imbalance fee
    /// and is paused together with swaps.
    WithdrawOne {
        pool: u32,
        asset: AssetUnchecked,
        min_out: Uint128,
        /// Latest block time at which the message can execute, in Unix seconds.
        deadline: u64,
        recipient: Option<String>,
    },
}

/// An operation that can be paused independently. Proportional withdrawals cannot be paused.
#[cw_serde]
#[derive(Copy, Eq)]
pub enum Switch {
    /// Pauses swaps, deposits and single-asset withdrawals in the given pool.
    Swap(u32),
    /// Pauses liquidity deposits into the given pool.
    Provide(u32),
}

impl std::fmt::Display for Switch {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Swap(pool) => write!(f, "swap:{pool}"),
            Self::Provide(pool) => write!(f, "provide:{pool}"),
        }
    }
}
