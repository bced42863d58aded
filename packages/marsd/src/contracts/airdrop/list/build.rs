//! Writes the list of an airdrop, and the proposal that opens its campaign.

use std::path::{Path, PathBuf};

use mars_client::coins::Lookup;
use mars_client::io::atomic_file::{Batch, PUBLIC};
use mars_client::io::text::quoted;
use mars_client::network::amount::decimal_text;
use mars_client::network::names::AIRDROP;
use mars_client::proposal::{Action, Proposal};
use mars_client::protocol::airdrop::{Published, Summary};
use mars_client::recipient::Role;
use mars_client::table::Unit;
use mars_format::figures::count;
use mars_types::airdrop::MAX_LABEL;
use serde_json::json;

use super::Build;
use crate::context::Context;
use crate::context::assets::of_token;
use crate::contracts::airdrop::show::{summary, xms};
use crate::failure::{Failure, Outcome};
use crate::input;
use crate::output::columns;
use crate::submit::terms::NamedGifts;

impl Build {
    pub async fn run(self, context: &Context) -> Outcome {
        let Self { label, folder, table, unit, decimal, each, replace, gift } = self;
        check_label(&label)?;
        let folder = folder.map_or_else(|| folder_of(&label), Ok)?;
        let each =
            each.map(|each| of_token(context, &each, "xms")).transpose()?.map(|each| each.value.u128());
        let table = input::table(context, &table, (unit.unwrap_or(Unit::Xms), decimal), each)?;
        if gift.as_ref().is_none_or(|named| !named.is_empty()) {
            let holders =
                Vec::from_iter(table.entries.iter().map(|it| ("the list".into(), it.account.as_str())));
            let gifts = NamedGifts { gift: gift.unwrap_or_default() };
            context.notify(&gifts.check(context, Lookup::Nothing, Role::Holder, &holders).await?);
        }
        let contract = context.contract(AIRDROP)?;
        let file = folder.join("proposal.toml");
        if !replace && (Published::exists(&folder) || file.exists()) {
            let new = Summary::of(contract, &label, &table.entries)?;
            if !Published::open(&folder).is_ok_and(|old| old.summary == new) {
                return Err(Failure::config(format!(
                    "{} holds another list or proposal, and a campaign cannot be claimed without its list; choose another --folder, or add --replace",
                    folder.display()
                )));
            }
        }
        let mut files = Batch::default();
        let list = Published::draft(&mut files, &folder, contract, &label, &table.entries)?.summary;
        // Building the same list again keeps what the proposer has added.
        if replace || !file.exists() {
            files.add(&file, proposal(&list)?.to_toml()?, PUBLIC)?;
        }
        files.commit()?;
        let file = file.display().to_string();
        let json = [("columns", columns::json(&table)), ("proposal_file", json!(file))];
        summary(&list, columns::rows(&table, xms).into_iter().chain([("proposal", file)]), json)
    }
}

fn check_label(label: &str) -> Result<(), Failure> {
    let why = if label.is_empty() || label.len() > MAX_LABEL {
        format!("has {} bytes; a label has 1 to {MAX_LABEL}", label.len())
    } else if label.contains("${") {
        "contains ${, which stands for an address in a proposal".into()
    } else {
        return Ok(());
    };
    Err(Failure::usage(format!("the label {} {why}", quoted(label))))
}

fn folder_of(label: &str) -> Result<PathBuf, Failure> {
    if Path::new(label).file_name().is_some_and(|name| name == label) {
        return Ok(label.into());
    }
    Err(Failure::usage(format!("the label {} cannot be the name of a folder; add --folder", quoted(label))))
}

fn proposal(list: &Summary) -> Result<Proposal, Failure> {
    let Summary { label, root, leaves, .. } = list;
    let total = list.uxms()?;
    Ok(Proposal {
        title: format!("Airdrop {label}"),
        description: format!(
            "Pays {} to {}. Check the published list with marsd airdrop verify.",
            xms(total),
            count((*leaves).into(), "account")
        ),
        messages: vec![Action::Send {
            to: AIRDROP.into(),
            amount: format!("{}XMS", decimal_text(total.into(), 6)),
            msg: Some(json!({"open": {"label": label, "root": root, "leaves": leaves}})),
        }],
    })
}
