use clap::Subcommand;

use crate::args::query::contract::ContractQuery;

#[derive(Debug, Subcommand)]
pub enum Treasury {
    /// Show USDM's backing, coverage and limits
    Solvency,
    /// List the accepted assets and holdings
    Assets,
    /// Show the current limits on USDM and what sets them
    Epoch,
    /// Quote a mint
    SimulateMint {
        /// Amount to pay, like 100USDC
        amount: String,
    },
    /// Show how much of an asset it takes to mint an amount of USDM
    RequiredForMint {
        /// Amount to mint, like 100USDM
        amount: String,
        /// Symbol, denom, native:DENOM or cw20:ADDRESS
        asset: String,
    },
    /// Quote a redemption
    SimulateRedeem {
        /// Amount, like 10USDM
        amount: String,
        /// Queue any amount that cannot be paid immediately
        #[arg(long)]
        queue: bool,
    },
    /// Show the totals of the redemption queue
    Queue,
    /// List the claims in the redemption queue
    Claims {
        /// Only claims of this account
        #[arg(long, value_name = "ACCOUNT")]
        owner: Option<String>,
        /// Start after this claim
        #[arg(long, value_name = "ID")]
        start_after: Option<u64>,
        /// Maximum number of entries to list
        #[arg(long, value_name = "N")]
        limit: Option<u32>,
    },
    /// Show the treasury's liquidity positions
    Positions,
    /// Show how much USDM can exit now, and the exit fee
    ExitWindow,
    /// Show whether recovery is active, and the conditions that start or end it
    Recovery,
    #[command(flatten)]
    Contract(ContractQuery),
}
