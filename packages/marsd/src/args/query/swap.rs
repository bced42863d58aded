use clap::Subcommand;

#[derive(Debug, Subcommand)]
pub enum Swap {
    /// List all pools
    Pools,
    /// Show a pool
    Pool {
        /// Pool id
        pool: u32,
    },
    /// Quote selling an exact amount via the best route
    SimulateSell {
        /// Amount to sell, like 100USDC
        amount: String,
        /// Asset to receive: symbol, denom, native:DENOM or cw20:ADDRESS
        asset: String,
    },
    /// Quote buying an exact amount via the best route
    SimulateBuy {
        /// Amount to buy, like 100XMS
        amount: String,
        /// Asset to pay with: symbol, denom, native:DENOM or cw20:ADDRESS
        asset: String,
    },
    /// Show spot and average prices of a pool, as contracts read them
    Observe {
        /// Pool id
        pool: u32,
    },
    /// Show fee collector, pauser and parameters
    Config,
    /// Show the pause switches and their status
    Pauses {
        /// Start after this pool
        #[arg(long, value_name = "POOL")]
        start_after: Option<u32>,
        /// Maximum number of entries to list
        #[arg(long, value_name = "N")]
        limit: Option<u32>,
    },
    /// Show the owner and any pending ownership transfer
    Ownership,
    /// Check the contract's invariants
    Invariants,
}
