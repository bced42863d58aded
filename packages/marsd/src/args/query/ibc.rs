use clap::Subcommand;

#[derive(Debug, Subcommand)]
pub enum Ibc {
    /// List channels and their counterparty chains
    Channels,
    /// Show the origin of an IBC denom
    Denom {
        /// Denom, like ibc/27394FB092D2ECCD56123C74F36E4C1F926001CEADA9CA97EA622B25F41E5EB2
        denom: String,
    },
}
