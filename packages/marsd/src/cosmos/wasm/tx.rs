use std::path::PathBuf;

use clap::{ArgGroup, Args, Subcommand};
use mars_client::recipient::Gifts;
use mars_client::tx::message::{self, Instance};
use mars_client::tx::wasm;
use serde_json::value::RawValue;

use super::show::{new_contract, stored_code};
use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::input::bytes::Salt;
use crate::input::json_message;
use crate::submit::flags::TxArgs;
use crate::submit::terms::Gift;
use crate::submit::{Draft, coins, submit};
use crate::wasm_rules;

#[derive(Debug, Subcommand)]
pub enum Wasm {
    /// Check a contract as the chain would, and store its code
    Store {
        /// Compiled contract
        file: PathBuf,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Instantiate a contract
    Instantiate {
        /// Code id
        code_id: u64,
        /// Message, as JSON
        msg: String,
        #[command(flatten)]
        instance: InstanceArgs,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Instantiate a contract at a predictable address
    Instantiate2 {
        /// Code id
        code_id: u64,
        /// Message, as JSON
        msg: String,
        #[command(flatten)]
        salt: Salt,
        #[command(flatten)]
        instance: InstanceArgs,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Execute a message on a contract
    Execute {
        /// Contract: an address or a contract name
        contract: String,
        /// Message, as JSON
        msg: String,
        /// Coins to send with the message, like 5MARS
        #[arg(long, value_name = "AMOUNTS")]
        amount: Option<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Migrate a contract to a new code id
    Migrate {
        /// Contract: an address or a contract name
        contract: String,
        /// Code id
        code_id: u64,
        /// Message, as JSON
        msg: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Set who may migrate a contract
    #[command(group = ArgGroup::new("new_admin").required(true))]
    SetContractAdmin {
        /// Contract: an address or a contract name
        contract: String,
        /// Account: an address, a key name or a contract name
        #[arg(group = "new_admin")]
        admin: Option<String>,
        /// Remove the admin permanently: nobody can ever migrate the contract
        #[arg(long, group = "new_admin")]
        no_admin: bool,
        #[command(flatten)]
        gift: Gift,
        #[command(flatten)]
        tx: TxArgs,
    },
}

#[derive(Debug, Args)]
#[command(group = ArgGroup::new("migration").required(true))]
pub struct InstanceArgs {
    /// Label of the contract
    #[arg(long, value_name = "TEXT")]
    pub label: String,
    /// Account that may migrate it; or use --no-admin
    #[arg(long, value_name = "ACCOUNT", group = "migration")]
    pub admin: Option<String>,
    /// Nobody can ever migrate it
    #[arg(long, group = "migration")]
    pub no_admin: bool,
    /// Coins to send with the message, like 5MARS
    #[arg(long, value_name = "AMOUNTS")]
    pub amount: Option<String>,
    #[command(flatten)]
    pub gift: Gift,
}

impl InstanceArgs {
    fn instance(
        &self,
        context: &Context,
        code_id: u64,
        msg: &str,
    ) -> Result<Instance<Box<RawValue>>, Failure> {
        let admin = match &self.admin {
            Some(admin) => Some(context.address(admin)?),
            None => None,
        };
        let funds = funds(context, self.amount.as_deref())?;
        Ok(Instance { code_id, label: self.label.clone(), admin, msg: json_message(msg)?, funds })
    }
}

impl Wasm {
    pub async fn run(self, context: &Context) -> Outcome {
        let (Self::Store { tx, .. }
        | Self::Instantiate { tx, .. }
        | Self::Instantiate2 { tx, .. }
        | Self::Execute { tx, .. }
        | Self::Migrate { tx, .. }
        | Self::SetContractAdmin { tx, .. }) = &self;
        let sender = tx.sender(context)?;
        let sender = sender.as_ref();
        let draft = match &self {
            Self::Store { file, .. } => {
                let code = wasm::read(file)?;
                wasm_rules::check(&code).map_err(|error| Failure::Wasm { file: file.clone(), error })?;
                let messages = vec![message::store_code(sender, &code)?];
                Draft::of(messages).with_receipt(stored_code)
            }
            Self::Instantiate { code_id, msg, instance, .. } => {
                let messages = vec![message::instantiate(sender, instance.instance(context, *code_id, msg)?)];
                Draft::of(messages).with_receipt(new_contract)
            }
            Self::Instantiate2 { code_id, msg, salt, instance, .. } => {
                let instance = instance.instance(context, *code_id, msg)?;
                let messages = vec![message::instantiate2(sender, instance, &salt.bytes()?)];
                Draft::of(messages).with_receipt(new_contract)
            }
            Self::Execute { contract, msg, amount, .. } => {
                let funds = funds(context, amount.as_deref())?;
                let contract = context.address(contract)?;
                Draft::of(vec![message::execute(sender, &contract, &json_message(msg)?, funds)?])
            }
            Self::Migrate { contract, code_id, msg, .. } => Draft::of(vec![message::migrate(
                sender,
                &context.address(contract)?,
                *code_id,
                &json_message(msg)?,
            )]),
            Self::SetContractAdmin { contract, admin, .. } => {
                let admin = match admin {
                    Some(admin) => Some(context.address(admin)?),
                    None => None,
                };
                Draft::of(vec![message::set_admin(sender, &context.address(contract)?, admin.as_deref())])
            }
        };
        let gifts = match &self {
            Self::Instantiate { instance, .. } | Self::Instantiate2 { instance, .. } => instance.gift.into(),
            Self::SetContractAdmin { gift, .. } => (*gift).into(),
            // The user has written the whole message.
            Self::Execute { .. } | Self::Store { .. } | Self::Migrate { .. } => Gifts::Any,
        };
        submit(context, &tx.clone().accepting(gifts), draft).await
    }
}

fn funds(
    context: &Context,
    amounts: Option<&str>,
) -> Result<Vec<mars_client::proto::cosmos::base::v1beta1::Coin>, Failure> {
    amounts.map_or(Ok(Vec::new()), |amounts| coins(context, amounts))
}
