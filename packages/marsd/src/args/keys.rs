use std::path::PathBuf;

use clap::{Args, Subcommand};
use mars_client::keyring::HdPath;

#[derive(Debug, Subcommand)]
pub enum Keys {
    /// Create a key, or recover one from its mnemonic
    Add(Add),
    /// List all keys with their addresses
    List,
    /// Show a key
    Show(Show),
    /// Import an exported key
    Import(Import),
    /// Export a key as an encrypted PEM block
    Export(Export),
    /// Delete a key permanently
    Delete(Delete),
}

#[derive(Debug, Args)]
pub struct Add {
    /// Key name
    pub name: String,
    /// Read the mnemonic, 12 to 24 words, from standard input instead of generating one
    #[arg(long)]
    pub recover: bool,
    /// Account in the derivation path m/44'/118'/ACCOUNT'/0/INDEX
    #[arg(long, default_value_t = 0, value_name = "N")]
    pub account: u32,
    /// Index in the derivation path m/44'/118'/ACCOUNT'/0/INDEX
    #[arg(long, default_value_t = 0, value_name = "N")]
    pub index: u32,
    /// Full derivation path
    #[arg(long, value_name = "PATH", conflicts_with_all = ["account", "index"])]
    pub hd_path: Option<HdPath>,
    /// Combine the mnemonic with a BIP-39 passphrase, read from MARSD_BIP39_PASSPHRASE or a prompt
    #[arg(long)]
    pub bip39_passphrase: bool,
    /// Do not show the mnemonic; the key file is then the only copy
    #[arg(long, conflicts_with = "recover")]
    pub no_backup: bool,
}

#[derive(Debug, Args)]
pub struct Show {
    /// Name or address
    pub name: String,
    /// Print only the address
    #[arg(short, long, conflicts_with = "pubkey")]
    pub address: bool,
    /// Print only the public key
    #[arg(short, long)]
    pub pubkey: bool,
}

#[derive(Debug, Args)]
pub struct Import {
    /// Key name
    pub name: String,
    /// Encrypted PEM file, or - for standard input
    pub file: PathBuf,
    #[command(flatten)]
    pub raw: Raw,
}

#[derive(Debug, Args)]
pub struct Export {
    /// Key name
    pub name: String,
    #[command(flatten)]
    pub raw: Raw,
}

#[derive(Debug, Args)]
pub struct Raw {
    /// Use the unencrypted private key in hexadecimal
    #[arg(long, requires = "unsafe")]
    pub unarmored_hex: bool,
    /// Confirm that you want to handle an unencrypted private key
    #[arg(long, requires = "unarmored_hex")]
    pub r#unsafe: bool,
}

#[derive(Debug, Args)]
pub struct Delete {
    /// Key name
    pub name: String,
    /// Do not ask for confirmation
    #[arg(short, long)]
    pub yes: bool,
}
