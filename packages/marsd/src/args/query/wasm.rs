use std::path::PathBuf;

use clap::{Args, Subcommand};

use crate::args::bytes::{Encoding, Salt};

#[derive(Debug, Subcommand)]
pub enum Wasm {
    /// Download the wasm for a code id
    Code {
        /// Code id
        code_id: u64,
        /// File to write it to
        file: PathBuf,
    },
    /// List all stored codes
    ListCode,
    /// Show a contract's code id, creator and admin
    Contract {
        /// Contract: an address or a contract name
        contract: String,
    },
    /// Query a contract and its state
    #[command(subcommand)]
    ContractState(ContractState),
    /// List the contracts instantiated from a code id
    ListContractByCode {
        /// Code id
        code_id: u64,
    },
    /// Predict the address that instantiate2 would assign
    BuildAddress(BuildAddress),
}

#[derive(Debug, Subcommand)]
pub enum ContractState {
    /// Send a smart query
    Smart {
        /// Contract: an address or a contract name
        contract: String,
        /// Query, as JSON
        query: String,
    },
    /// Show the value of one key
    Raw {
        /// Contract: an address or a contract name
        contract: String,
        /// Key in hexadecimal, unless --ascii or --b64 is given
        key: String,
        #[command(flatten)]
        encoding: Encoding,
    },
    /// List all keys and values
    All {
        /// Contract: an address or a contract name
        contract: String,
    },
}

#[derive(Debug, Args)]
pub struct BuildAddress {
    /// SHA-256 of the wasm in hexadecimal
    pub checksum: String,
    /// Account that would instantiate it: an address or key name
    pub creator: String,
    #[command(flatten)]
    pub salt: Salt,
}
