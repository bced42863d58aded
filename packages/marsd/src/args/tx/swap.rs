use clap::{Args, Subcommand};
use mars_types::Bps;
use mars_types::swap::{Fee, Switch};

use crate::args::tx::TxArgs;
use crate::args::tx::roles::Roles;
use crate::args::tx::terms::{ImpactArgs, Limits, Terms};
use mars_client::moment::Moment;

#[derive(Debug, Subcommand)]
pub enum Swap {
    /// Sell an exact amount by the best route
    Sell(Sell),
    /// Buy an exact amount by the best route
    Buy(Buy),
    /// Add liquidity to a pool
    Provide(Provide),
    /// Withdraw liquidity from a pool, in all of its assets or in one
    Withdraw(Withdraw),
    /// Create an empty pool; its average prices are those of the first asset
    CreatePool {
        /// Symbols, denoms, native:DENOM or cw20:ADDRESS
        #[arg(required = true, num_args = 2..=4)]
        assets: Vec<String>,
        /// Owner only: create a stable pool with this amplification
        #[arg(long, value_name = "A")]
        stable: Option<u32>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Send the protocol's fees from pools to the fee collector
    CollectFees {
        #[arg(required = true)]
        pools: Vec<u32>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: register the decimals of a native coin; this is permanent
    RegisterNative {
        denom: String,
        #[arg(long, value_name = "N")]
        decimals: u8,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set the parameters of new pools
    UpdateParams {
        /// Fee of new constant-product pools, and the protocol's part of it, in basis points
        #[arg(long, value_name = "TOTAL,PROTOCOL", value_parser = fee)]
        product_fee: Fee,
        /// Fee of new stable pools, and the protocol's part of it, in basis points
        #[arg(long, value_name = "TOTAL,PROTOCOL", value_parser = fee)]
        stable_fee: Fee,
        /// Maximum share of each asset in a new stable pool, in basis points
        #[arg(long, value_name = "BP")]
        share_limit: u16,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set the fee for creating a pool; without an amount it is free
    SetCreationFee {
        /// Like 100USDC
        amount: Option<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set the code of the LP tokens of new pools
    SetLpCode {
        code_id: u64,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set the fee of a pool
    SetFee {
        pool: u32,
        /// Total fee, in basis points
        #[arg(long, value_name = "BP")]
        total: u16,
        /// The protocol's part of it, in basis points
        #[arg(long, value_name = "BP")]
        protocol: u16,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set the maximum share of each asset in a stable pool; at 0 an asset can only be withdrawn
    SetShareLimits {
        pool: u32,
        /// One for each asset, in basis points
        #[arg(required = true)]
        limits: Vec<u16>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: change the amplification of a stable pool gradually
    Ramp {
        pool: u32,
        target: u32,
        /// When the target is reached: a duration from now, or seconds since 1970
        #[arg(long, value_name = "MOMENT", default_value = "25h")]
        #[arg(default_value_if("generate_only", "true", "49h"))]
        end: Moment,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: stop changing the amplification
    StopRamp {
        pool: u32,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set who receives the protocol's fees
    SetFeeCollector {
        /// Account: an address, a key name or a contract name
        collector: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: let the protocol's fees of a pool count for rewards, with this asset as US dollars
    SetMined {
        pool: u32,
        /// Symbol, denom, native:DENOM or cw20:ADDRESS; in a stable pool any of its assets
        #[arg(required_unless_present = "none")]
        dollar: Option<String>,
        /// The fees of the pool no longer count
        #[arg(long, conflicts_with = "dollar")]
        none: bool,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set the contract that stakes liquidity provided for it; without a contract, none
    SetFarm {
        /// Contract: an address or a contract name
        farm: Option<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: let only one account add the first liquidity of a pool; without an account, anyone may
    ReservePool {
        pool: u32,
        /// Account: an address, a key name or a contract name
        opener: Option<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set who else may pause pools; without an account, nobody
    SetPauser {
        /// Account: an address, a key name or a contract name
        pauser: Option<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner, guardian or pauser: pause swaps in a pool or adding liquidity to it
    Pause(SwitchArgs),
    /// Owner: extend another's pause until the owner lifts it
    ConfirmPause(SwitchArgs),
    /// Owner: lift a pause
    Unpause(SwitchArgs),
    #[command(flatten)]
    Roles(Roles),
}

#[derive(Debug, Args)]
pub struct Sell {
    /// Like 100USDC
    pub amount: String,
    /// The asset to get: symbol, denom, native:DENOM or cw20:ADDRESS
    pub asset: String,
    /// Minimum to get, like 399XMS, otherwise the transaction fails [default: set by --slippage]
    #[arg(long, value_name = "AMOUNT", conflicts_with = "slippage")]
    pub min_out: Option<String>,
    /// Account for whose rewards the fee counts
    #[arg(long, value_name = "ACCOUNT")]
    pub miner: Option<String>,
    #[command(flatten)]
    pub impact: ImpactArgs,
    #[command(flatten)]
    pub terms: Terms,
}

#[derive(Debug, Args)]
pub struct Buy {
    /// Like 100XMS
    pub amount: String,
    /// The asset to pay with: symbol, denom, native:DENOM or cw20:ADDRESS
    pub asset: String,
    /// Maximum to pay, like 26USDC, otherwise the transaction fails [default: set by --slippage]
    #[arg(long, value_name = "AMOUNT", conflicts_with = "slippage")]
    pub max_in: Option<String>,
    /// Account for whose rewards the fee counts
    #[arg(long, value_name = "ACCOUNT")]
    pub miner: Option<String>,
    #[command(flatten)]
    pub impact: ImpactArgs,
    #[command(flatten)]
    pub terms: Terms,
}

#[derive(Debug, Args)]
pub struct Provide {
    /// Number of the pool
    pub pool: u32,
    /// Amounts of one or more of its assets, separated by commas, like 400XMS,100USDC
    pub amounts: String,
    /// Minimum LP tokens to get, like 199LP, otherwise the transaction fails [default: set by --slippage]
    #[arg(long, value_name = "AMOUNT", conflicts_with = "slippage")]
    pub min_lp: Option<String>,
    #[command(flatten)]
    pub impact: ImpactArgs,
    #[command(flatten)]
    pub limits: Limits,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Args)]
pub struct Withdraw {
    /// Number of the pool
    pub pool: u32,
    /// LP tokens, like 5000LP [default: all that you have]. In base units: 5000000000ulp, or
    /// 5000000000cw20:ADDRESS with the address of the LP token. A unit is required, because release 0.1.0
    /// took plain numbers for base units
    #[arg(value_name = "AMOUNT")]
    pub lp: Option<String>,
    /// Withdraw only this asset
    #[arg(long, value_name = "ASSET")]
    pub one: Option<String>,
    #[command(flatten)]
    pub impact: ImpactArgs,
    #[command(flatten)]
    pub terms: Terms,
}

#[derive(Debug, Args)]
pub struct SwitchArgs {
    /// swap:POOL or provide:POOL
    #[arg(value_parser = switch)]
    pub switch: Switch,
    #[command(flatten)]
    pub tx: TxArgs,
}

pub fn fee(text: &str) -> Result<Fee, String> {
    let wrong = || format!("{text:?} is not a total fee and the protocol's part in basis points, like 30,5");
    let (total, protocol) = text.split_once(',').ok_or_else(wrong)?;
    let bps = |text: &str| text.trim().parse().map(Bps).map_err(|_| wrong());
    Ok(Fee { total: bps(total)?, protocol: bps(protocol)? })
}

pub fn switch(text: &str) -> Result<Switch, String> {
    let wrong = || format!("{text:?} is not swap:POOL or provide:POOL");
    let (what, pool) = text.split_once(':').ok_or_else(wrong)?;
    let pool = pool.parse().map_err(|_| wrong())?;
    match what {
        "swap" => Ok(Switch::Swap(pool)),
        "provide" => Ok(Switch::Provide(pool)),
        _ => Err(wrong()),
    }
}
