use clap::Subcommand;

#[derive(Debug, Subcommand)]
pub enum Oracle {
    /// Show the price of an asset, or why it has none
    Price {
        /// Symbol, denom, native:DENOM or cw20:ADDRESS
        asset: String,
    },
    /// Show how a price is derived, and which actions could use it
    Inspect {
        /// Symbol, denom, native:DENOM or cw20:ADDRESS
        asset: String,
    },
    /// Show prices [default: of every asset that has a source]
    Prices {
        /// Symbols, denoms, native:DENOM or cw20:ADDRESS
        assets: Vec<String>,
    },
    /// Show the market data used for mint limits and redemptions
    Market {
        /// Symbol, denom, native:DENOM or cw20:ADDRESS
        #[arg(default_value = "XMS")]
        asset: String,
    },
    /// Show where each asset's price comes from
    Sources,
    /// Show the feeder reports for an asset, and why any are ignored
    Feeds {
        /// Symbol, denom, native:DENOM or cw20:ADDRESS
        asset: String,
    },
    /// Show the USDM token and the guardian
    Config,
    /// Show the owner and any pending ownership transfer
    Ownership,
    /// Check the contract's invariants
    Invariants,
}
