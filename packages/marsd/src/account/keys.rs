use std::io::{self, IsTerminal, Write};
use std::path::{Path, PathBuf};

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use clap::{Args, Subcommand};
use mars_client::io::text;
use mars_client::keyring::{HdPath, Key, KeyInfo, KeyringError, Words};
use serde_json::{Value, json};

use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::output::table::{fields, list};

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

impl Keys {
    pub fn run(self, context: &Context) -> Outcome {
        match self {
            Self::Add(add) => add.run(context),
            Self::List => show_list(context),
            Self::Show(show) => show.run(context),
            Self::Import(import) => import.run(context),
            Self::Export(export) => export.run(context),
            Self::Delete(delete) => delete.run(context),
        }
    }
}

impl Add {
    fn run(self, context: &Context) -> Outcome {
        let path = match self.hd_path {
            Some(path) => path,
            None => HdPath::cosmos(self.account, self.index)?,
        };
        let keyring = context.keyring()?;
        keyring.require_free(&self.name)?;
        let words = if self.recover {
            context.require_safe_import(&keyring)?;
            read_mnemonic()?
        } else {
            Words::generate()?
        };
        let (words, needed) = match self.bip39_passphrase {
            true => {
                (words.with_passphrase(context.bip39_passphrase()?), "24 words and your BIP-39 passphrase")
            }
            false => (words, "24 words"),
        };
        let key = words.derive(&path)?;
        let info = keyring.add(&self.name, &key, context.new_passphrase(&keyring)?.as_deref())?;
        if !self.recover && !self.no_backup {
            // Not on standard output, which may be redirected to a file or log.
            let shown = writeln!(
                io::stderr(),
                "Write these {needed} down. Anyone who has them owns the key, and they cannot be recovered.\n\n{}\n",
                words.reveal()
            );
            shown.map_err(|e| {
                let name = &self.name;
                Failure::config(format!(
                    "key {name} is stored, but its mnemonic cannot be shown: {e}; delete the key and add it again"
                ))
            })?;
        }
        shown(context, &info)
    }
}

fn read_mnemonic() -> Result<Words, Failure> {
    let text = if io::stdin().is_terminal() {
        rpassword::prompt_password("Words: ")
            .map_err(|e| Failure::config(format!("the terminal cannot be read: {e}")))?
    } else {
        text::read("mnemonic", Path::new("-"))?
    };
    Ok(Words::parse(&text)?)
}

fn show_list(context: &Context) -> Outcome {
    let keyring = context.keyring()?;
    for error in keyring.unreadable()? {
        context.warn(error);
    }
    let keys = keyring.list()?;
    let mut json = Vec::new();
    let mut rows = Vec::new();
    for key in &keys {
        json.push(key_json(context, key)?);
        rows.push([key.name.clone(), key.public.address(context.prefix())?.to_string()]);
    }
    if rows.is_empty() {
        context.say(format!("no keys in the {} keyring", keyring.backend()));
        return Ok(Output::new(json.into(), ""));
    }
    Ok(Output::new(json.into(), list(&["name", "address"], rows)))
}

impl Show {
    fn run(self, context: &Context) -> Outcome {
        let key = context.key(&self.name)?;
        if self.address {
            return Ok(Output::plain(key.public.address(context.prefix())?));
        }
        if self.pubkey {
            let json = public_json(&key);
            return Ok(Output::new(json.clone(), json));
        }
        shown(context, &key)
    }
}

impl Import {
    fn run(self, context: &Context) -> Outcome {
        let keyring = context.keyring()?;
        keyring.require_free(&self.name)?;
        context.require_safe_import(&keyring)?;
        let text = text::read("key file", &self.file)?;
        let key = if self.raw.unarmored_hex {
            Key::from_hex(&text)?
        } else {
            Key::from_encrypted_pem(&text, &context.export_passphrase()?)?
        };
        let info = keyring.add(&self.name, &key, context.new_passphrase(&keyring)?.as_deref())?;
        shown(context, &info)
    }
}

impl Export {
    fn run(self, context: &Context) -> Outcome {
        let key = context.open(&context.key(&self.name)?)?;
        if self.raw.unarmored_hex {
            return Ok(Output::plain(key.to_hex_unprotected().as_str()));
        }
        Ok(Output::plain(key.to_encrypted_pem(&context.export_passphrase()?)?.as_str()))
    }
}

impl Delete {
    fn run(self, context: &Context) -> Outcome {
        let keyring = context.keyring()?;
        let address = match keyring.show(&self.name) {
            Err(KeyringError::Damaged { .. }) => None,
            key => Some(key?.public.address(context.prefix())?.to_string()),
        };
        let json = json!({"deleted": self.name, "address": address});
        let address = address.as_deref().unwrap_or("damaged");
        context.confirm(&format!("Delete key {} ({address}) permanently?", self.name), self.yes)?;
        keyring.delete(&self.name)?;
        Ok(Output::new(json, format!("deleted {} ({address})", self.name)))
    }
}

pub fn shown(context: &Context, key: &KeyInfo) -> Outcome {
    let address = key.public.address(context.prefix())?.to_string();
    let rows = [
        ("name", key.name.clone()),
        ("address", address.clone()),
        ("pubkey", BASE64_STANDARD.encode(key.public.to_bytes())),
        ("keyring", context.keyring()?.backend().to_string()),
    ];
    Ok(Output::new(key_json(context, key)?, fields(rows)).with_brief(address))
}

pub fn key_json(context: &Context, key: &KeyInfo) -> Result<Value, Failure> {
    let address = key.public.address(context.prefix())?.to_string();
    Ok(json!({"name": key.name, "type": "local", "address": address, "pubkey": public_json(key)}))
}

pub fn public_json(key: &KeyInfo) -> Value {
    json!({"@type": "/cosmos.crypto.secp256k1.PubKey", "key": BASE64_STANDARD.encode(key.public.to_bytes())})
}
