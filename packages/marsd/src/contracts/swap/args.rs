use clap::{Args, Subcommand};
use mars_client::io::moment::Moment;
use mars_types::Bps;
use mars_types::swap::{Fee, Switch};

use crate::contracts::standard::roles::Roles;
use crate::submit::flags::TxArgs;
use crate::submit::terms::{Gift, Limits, PriceArgs, Terms};

#[derive(Debug, Subcommand)]
pub enum Swap {
    /// Sell an exact amount via the best route
    Sell(Sell),
    /// Buy an exact amount via the best route
    Buy(Buy),
    /// Add liquidity to a pool
    Provide(Provide),
    /// Withdraw liquidity from a pool, in all of its assets or in one
    Withdraw(Withdraw),
    /// Create an empty pool; its first asset is the base asset for average prices
    CreatePool {
        /// Symbols, denoms, native:DENOM or cw20:ADDRESS
        #[arg(required = true, num_args = 2..=4)]
        assets: Vec<String>,
        /// Owner only: create a stable pool with this amplification
        #[arg(long, value_name = "A")]
        stable: Option<u32>,
        /// Pay the fee for creating a pool, if there is one, up to this amount, like 100USDC
        #[arg(long, value_name = "AMOUNT")]
        max_creation_fee: Option<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Send the protocol's fees from pools to the fee collector
    CollectFees {
        /// Pool ids
        #[arg(required = true)]
        pools: Vec<u32>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: register the decimals of a native coin; this is permanent
    RegisterNative {
        denom: String,
        /// The asset's decimals
        #[arg(long, value_name = "N")]
        decimals: u8,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set the parameters of new pools
    UpdateParams {
        /// Fee of new constant-product pools, and the protocol's share of it, in basis points
        #[arg(long, value_name = "TOTAL,PROTOCOL", value_parser = fee)]
        product_fee: Fee,
        /// Fee of new stable pools, and the protocol's share of it, in basis points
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
        /// Amount, like 100USDC
        amount: Option<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set the LP token code id for new pools
    SetLpCode {
        /// Code id
        code_id: u64,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set a pool's swap fee
    SetFee {
        /// Pool id
        pool: u32,
        /// Total fee, in basis points
        #[arg(long, value_name = "BP")]
        total: u16,
        /// The protocol's share of it, in basis points
        #[arg(long, value_name = "BP")]
        protocol: u16,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set the maximum share of each asset in a stable pool; at 0 an asset can only be withdrawn
    SetShareLimits {
        /// Pool id
        pool: u32,
        /// One for each asset, in basis points
        #[arg(required = true)]
        limits: Vec<u16>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: change the amplification of a stable pool gradually
    Ramp {
        /// Pool id
        pool: u32,
        /// Target amplification
        target: u32,
        /// When the target is reached: a duration from now, or a Unix timestamp
        #[arg(long, value_name = "TIME", default_value = "25h")]
        #[arg(default_value_if("generate_only", "true", "49h"))]
        end: Moment,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: stop changing the amplification
    StopRamp {
        /// Pool id
        pool: u32,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set the recipient of protocol fees
    SetFeeCollector {
        /// Account: an address, a key name or a contract name
        collector: String,
        #[command(flatten)]
        gift: Gift,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: count a pool's protocol fees toward trading rewards, valuing this asset at one US dollar
    SetMined {
        /// Pool id
        pool: u32,
        /// Symbol, denom, native:DENOM or cw20:ADDRESS; in a stable pool any of its assets
        #[arg(required_unless_present = "none")]
        dollar: Option<String>,
        /// Stop counting this pool's fees
        #[arg(long, conflicts_with = "dollar")]
        none: bool,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set the farm contract, which can stake liquidity as it is provided; omit it to remove the farm
    SetFarm {
        /// Contract: an address or a contract name
        farm: Option<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: let only one account add a pool's initial liquidity; omit the account to allow anyone
    ReservePool {
        /// Pool id
        pool: u32,
        /// Account: an address, a key name or a contract name
        opener: Option<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set an additional account that may pause pools; omit it to remove the pauser
    SetPauser {
        /// Account: an address, a key name or a contract name
        pauser: Option<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner, guardian or pauser: pause a pool's swaps or deposits
    Pause(SwitchArgs),
    /// Owner: extend a guardian's or pauser's pause until the owner lifts it
    ConfirmPause(SwitchArgs),
    /// Owner or guardian: lift a pause; when the guardian does, it ends an hour later
    Unpause(SwitchArgs),
    #[command(flatten)]
    Roles(Roles),
}

#[derive(Debug, Args)]
pub struct Routing {
    /// Also consider routes through the tokens of this pool, even if they are unknown; can be repeated
    #[arg(long, value_name = "POOL")]
    pub with_pool: Vec<u32>,
}

#[derive(Debug, Args)]
pub struct Sell {
    /// Amount to sell, like 100USDC
    pub amount: String,
    /// Asset to receive: symbol, denom, native:DENOM or cw20:ADDRESS
    pub asset: String,
    /// Minimum to receive, like 399XMS, otherwise the transaction fails [default: set by --slippage]
    #[arg(long, value_name = "AMOUNT", conflicts_with = "slippage")]
    pub min_out: Option<String>,
    /// Account to credit with the trading rewards
    #[arg(long, value_name = "ACCOUNT")]
    pub miner: Option<String>,
    #[command(flatten)]
    pub routing: Routing,
    #[command(flatten)]
    pub price: PriceArgs,
    #[command(flatten)]
    pub terms: Terms,
}

#[derive(Debug, Args)]
pub struct Buy {
    /// Amount to buy, like 100XMS
    pub amount: String,
    /// Asset to pay with: symbol, denom, native:DENOM or cw20:ADDRESS
    pub asset: String,
    /// Maximum to pay, like 26USDC, otherwise the transaction fails [default: set by --slippage]
    #[arg(long, value_name = "AMOUNT", conflicts_with = "slippage")]
    pub max_in: Option<String>,
    /// Account to credit with the trading rewards
    #[arg(long, value_name = "ACCOUNT")]
    pub miner: Option<String>,
    #[command(flatten)]
    pub routing: Routing,
    #[command(flatten)]
    pub price: PriceArgs,
    #[command(flatten)]
    pub terms: Terms,
}

#[derive(Debug, Args)]
pub struct Provide {
    /// Pool id
    pub pool: u32,
    /// Amounts of one or more of its assets, separated by commas, like 400XMS,100USDC
    pub amounts: String,
    /// Minimum LP tokens to receive, like 199LP, otherwise the transaction fails [default: set by --slippage]
    #[arg(long, value_name = "AMOUNT", conflicts_with = "slippage")]
    pub min_lp: Option<String>,
    #[command(flatten)]
    pub price: PriceArgs,
    #[command(flatten)]
    pub limits: Limits,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Args)]
pub struct Withdraw {
    /// Pool id
    pub pool: u32,
    /// LP tokens, like 5000LP [default: all]. In base units: 5000000000ulp, or 5000000000cw20:ADDRESS with
    /// the LP token's address. The unit is required
    #[arg(value_name = "AMOUNT")]
    pub lp: Option<String>,
    /// Withdraw only this asset; a pro-rata withdrawal has no price limits
    #[arg(long, value_name = "ASSET")]
    pub one: Option<String>,
    #[command(flatten)]
    pub price: PriceArgs,
    #[command(flatten)]
    pub terms: Terms,
}

#[derive(Debug, Args)]
pub struct SwitchArgs {
    /// swap:POOL for swaps and deposits, or provide:POOL for deposits alone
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
