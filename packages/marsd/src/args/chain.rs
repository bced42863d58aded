use std::path::PathBuf;

use clap::{Args, Subcommand};
use cosmwasm_std::Decimal;

#[derive(Debug, Subcommand)]
pub enum Chain {
    /// Write the draft genesis, which each operator needs to sign a gentx
    Genesis {
        /// Chain file, like deploy/mars-chain/chain.toml
        file: PathBuf,
        /// Folder for draft-genesis.json
        #[arg(long, value_name = "DIR")]
        out: PathBuf,
    },
    /// Check the operators' gentxs, and write the final genesis and the network file
    Collect {
        /// Chain file, like deploy/mars-chain/chain.toml
        file: PathBuf,
        /// One file from wasmd genesis gentx for each operator
        #[arg(required = true, value_name = "GENTX")]
        gentxs: Vec<PathBuf>,
        /// Folder for genesis.json and network.json
        #[arg(long, value_name = "DIR")]
        out: PathBuf,
    },
    /// Add a coin that arrives over an IBC channel to the network file
    AddCoin(AddCoin),
    /// Write chain.json and assetlist.json for the chain registry, from the network file
    Registry {
        /// Folder for both files
        #[arg(long, value_name = "DIR")]
        out: PathBuf,
    },
}

#[derive(Debug, Args)]
pub struct AddCoin {
    /// Symbol of the coin, like USDC
    pub symbol: String,
    /// Channel id on this chain
    #[arg(long)]
    pub channel: String,
    /// Denom on the other chain; if it is a voucher there, its path, like transfer/channel-7/uusdc
    #[arg(long)]
    pub denom: String,
    /// Decimals of the coin, according to its issuer
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(..=18))]
    pub decimals: u32,
    /// Name of the other chain in the chain registry
    #[arg(long, value_name = "NAME")]
    pub origin: String,
    /// Expected chain id of the counterparty
    #[arg(long, value_name = "ID")]
    pub origin_id: String,
    /// Also list it as a fee coin, at this price in base units per gas
    #[arg(long, value_name = "PRICE")]
    pub gas_price: Option<Decimal>,
}
