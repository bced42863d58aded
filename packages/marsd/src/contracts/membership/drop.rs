//! Builds drop allowlists, without sending transactions.

use std::path::PathBuf;

use clap::Subcommand;
use mars_client::network::names::MEMBERSHIP;
use mars_client::protocol::drop_list::DropList;
use mars_client::table::{Mark, Unit, WHOLE};
use mars_format::figures::{count, length};
use serde_json::json;

use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::input;
use crate::input::table::TableArgs;
use crate::output::table::fields;
use crate::output::{Output, columns};

#[derive(Debug, Subcommand)]
pub enum Drop {
    /// Build a drop's allowlist from a table of addresses and mint limits
    Build {
        /// Drop id
        #[arg(long, value_name = "N")]
        drop: u32,
        /// File to write [default: drop-N.json]
        #[arg(long, value_name = "FILE")]
        file: Option<PathBuf>,
        #[command(flatten)]
        table: TableArgs,
        /// Let each address mint this many tokens; to ignore amounts in the table, add --address-column
        /// [default: 1 if the table has only addresses]
        #[arg(long, value_name = "N", conflicts_with = "amount_column")]
        each: Option<u32>,
        /// Overwrite the file
        #[arg(long)]
        replace: bool,
    },
}

impl Drop {
    pub fn run(self, context: &Context) -> Outcome {
        let Self::Build { table, drop, file, each, replace } = self;
        let each = each.map(|each| WHOLE.saturating_mul(each.into()));
        let table = input::table(context, &table, (Unit::Tokens, Some(Mark::Point)), each)?;
        let network = context.network_file()?;
        let chain_id = context.chain_id().unwrap_or(&network.chain_id);
        let list = DropList::new(chain_id, context.contract(MEMBERSHIP)?, drop, &table.entries)?;
        let file = file.unwrap_or_else(|| PathBuf::from(format!("drop-{drop}.json")));
        let is_taken = file.metadata().is_ok_and(|file| file.len() > 0);
        if !replace && is_taken && !DropList::load(&file).is_ok_and(|old| old == list) {
            return Err(Failure::config(format!(
                "{} exists and is not this list; choose another --file, or add --replace",
                file.display()
            )));
        }
        list.write(&file)?;
        let (file, accounts) = (file.display().to_string(), length(list.limits.len()));
        let json =
            json!({"root": list.root, "accounts": accounts, "file": file, "columns": columns::json(&table)});
        let [addresses, amounts] = columns::rows(&table, |amount| (amount / WHOLE).to_string());
        let rows = [
            ("root", list.root.clone()),
            ("accounts", count(accounts, "account")),
            addresses,
            amounts,
            ("written to", file),
        ];
        Ok(Output::new(json, fields(rows)).with_brief(list.root))
    }
}
