use std::path::PathBuf;

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use clap::{Args, Subcommand};
use mars_client::io::atomic_file;
use mars_client::tx::wasm;
use mars_client::{AccountId, Error};
use serde_json::{Value, json};

use super::show::{code_json, history, readable};
use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::input::bytes::{Encoding, Salt};
use crate::input::json_message;
use crate::output::Output;
use crate::output::table::{fields, list};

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
    /// List a contract's instantiation and migrations
    #[command(visible_alias = "history")]
    ContractHistory {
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

impl Wasm {
    pub async fn run(self, context: &Context) -> Outcome {
        match self {
            Self::Code { code_id, file } => {
                let (info, code) = context.chain().code(code_id).await?;
                atomic_file::write(&file, &code)?;
                let text = format!("{} bytes written to {}", code.len(), file.display());
                Ok(Output::new(code_json(&info), text))
            }
            Self::ListCode => {
                let codes = context.chain().codes().await?;
                let rows = codes
                    .iter()
                    .map(|c| [c.code_id.to_string(), hex::encode(&c.data_hash), c.creator.clone()]);
                let table = list(&[">code id", "checksum", "creator"], rows);
                Ok(Output::new(json!({"code_infos": codes.iter().map(code_json).collect::<Vec<_>>()}), table))
            }
            Self::Contract { contract } => {
                let address = context.address(&contract)?;
                let info = context.chain().contract_info(&address).await?;
                let json = json!({"address": address, "contract_info": {"code_id": info.code_id.to_string(),
                    "creator": info.creator, "admin": info.admin, "label": info.label, "ibc_port_id": info.ibc_port_id}});
                let rows = [
                    ("address", address),
                    ("label", info.label),
                    ("code id", info.code_id.to_string()),
                    ("creator", info.creator),
                    ("admin", info.admin),
                ];
                Ok(Output::new(json, fields(rows)))
            }
            Self::ContractHistory { contract } => {
                Ok(history(&context.chain().code_history(&context.address(&contract)?).await?))
            }
            Self::ContractState(state) => state.run(context).await,
            Self::ListContractByCode { code_id } => {
                let contracts = context.chain().contracts_by_code(code_id).await?;
                let text = contracts.join("\n");
                Ok(Output::new(json!({"contracts": contracts}), text))
            }
            Self::BuildAddress(build) => build.run(context),
        }
    }
}

impl ContractState {
    async fn run(self, context: &Context) -> Outcome {
        match self {
            Self::Smart { contract, query } => {
                let response: Value =
                    context.chain().smart(&context.address(&contract)?, &json_message(&query)?).await?;
                Ok(Output::new(json!({"data": response}), format!("{response:#}")))
            }
            Self::Raw { contract, key, encoding } => {
                let value =
                    context.chain().raw(&context.address(&contract)?, &encoding.decode(&key)?).await?;
                if value.is_empty() {
                    return Err(
                        Error::NotFound(format!("contract {contract} has no value for key {key:?}")).into()
                    );
                }
                Ok(Output::new(json!({"data": BASE64_STANDARD.encode(&value)}), readable(&value)))
            }
            Self::All { contract } => {
                let models = context.chain().contract_state(&context.address(&contract)?).await?;
                let rows = models.iter().map(|model| [readable(&model.key), readable(&model.value)]);
                let table = list(&["key", "value"], rows);
                let json: Vec<Value> = models
                    .iter()
                    .map(|m| json!({"key": hex::encode_upper(&m.key), "value": BASE64_STANDARD.encode(&m.value)}))
                    .collect();
                Ok(Output::new(json!({"models": json}), table))
            }
        }
    }
}

impl BuildAddress {
    fn run(self, context: &Context) -> Outcome {
        let checksum = hex::decode(&self.checksum)
            .map_err(|e| Failure::usage(format!("checksum {:?} is not hexadecimal: {e}", self.checksum)))?;
        let creator: AccountId = context
            .address(&self.creator)?
            .parse()
            .map_err(|e| Failure::usage(format!("creator {:?} is not an address: {e}", self.creator)))?;
        let address = wasm::predict_address(&checksum, &creator, &self.salt.bytes()?)?;
        Ok(Output::new(json!({"address": address.to_string()}), address))
    }
}
