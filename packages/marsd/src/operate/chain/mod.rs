//! `marsd chain`: writes the files with which operators launch the Mars chain.

mod add_coin;
mod genesis;
pub mod origin;
pub mod registry;

use std::path::PathBuf;

use clap::{Args, Subcommand};
use cosmwasm_std::Decimal;
use serde::Serialize;

use crate::context::{Context, Globals};
use crate::failure::{Failure, Outcome};
use crate::output::printer::Printer;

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
    /// Check the operators' gentxs, and write the genesis, the network file, and settings for nodes and keepers
    Collect {
        /// Chain file, like deploy/mars-chain/chain.toml
        file: PathBuf,
        /// One file from marschaind genesis gentx for each operator
        #[arg(required = true, value_name = "GENTX")]
        gentxs: Vec<PathBuf>,
        /// Folder for genesis.json, network.json, configure-node, keepers/ and services/
        #[arg(long, value_name = "DIR")]
        out: PathBuf,
    },
    /// Add a coin that arrives over an IBC channel, and its chain, to the network file
    AddCoin(AddCoin),
    /// Write the chain's entries for the chain registry and for Keplr's, from the network file
    Registry {
        /// Folder for the files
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
    /// Denom on the other chain; if it is a voucher there, its path, like transfer/channel-7/uatom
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
    /// That chain's folder in the chain registry, with chain.json and assetlist.json; lets the web app sign there
    #[arg(long, value_name = "DIR")]
    pub origin_folder: Option<PathBuf>,
    /// Also list it as a fee coin, at this price in base units per gas
    #[arg(long, value_name = "PRICE")]
    pub gas_price: Option<Decimal>,
}

impl Chain {
    pub async fn run(self, globals: &Globals) -> Outcome {
        // Before the genesis, there is no network file.
        let context = || Context::new(globals.clone());
        let printer = Printer::new(Some(globals.style()));
        match self {
            Self::Genesis { file, out } => genesis::draft(&file, &out, &printer),
            Self::Collect { file, gentxs, out } => genesis::collect(&file, &gentxs, &out, &printer),
            Self::AddCoin(coin) => coin.run(&context()?).await,
            Self::Registry { out } => registry::run(&context()?, &out).await,
        }
    }
}

fn pretty(json: &impl Serialize) -> Result<String, Failure> {
    Ok(serde_json::to_string_pretty(json).map_err(Failure::internal)? + "\n")
}
