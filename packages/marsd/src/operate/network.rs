//! `marsd network`: keeps the network file in line with the chain.

use std::collections::BTreeMap;

use clap::Subcommand;
use mars_client::chain::Chain;
use mars_client::chain::together;
use mars_client::interchain::hyperlane::registry;
use mars_client::network::Contract;
use mars_client::network::names::HYPERLANE;
use mars_client::protocol::delegator;
use mars_client::{Error, Kind};
use serde::Serialize;
use serde_json::json;

use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::output::table::{Table, list};

#[derive(Debug, Subcommand)]
pub enum Network {
    /// Update the code ids and checksums in the network file after an upgrade
    Update {
        /// Only show what would change
        #[arg(long)]
        dry_run: bool,
    },
}

/// A contract that runs other code than the network file says.
#[derive(Serialize)]
struct Change {
    name: String,
    before: Contract,
    after: Contract,
}

impl Network {
    pub async fn run(self, context: &Context) -> Outcome {
        match self {
            Self::Update { dry_run } => update(context, dry_run).await,
        }
    }
}

/// Writes the file only after every contract was found, and never changes an address.
async fn update(context: &Context, dry_run: bool) -> Outcome {
    let mut network = context.network_file()?.clone();
    context.checked_status().await?;
    let mut changes = Vec::new();
    let current =
        network.mars.contracts.iter().map(|(name, it)| on_chain(context.chain(), name, &it.address));
    let current = together(current).await?;
    for ((name, listed), after) in network.mars.contracts.iter_mut().zip(current) {
        if after != *listed {
            let before = std::mem::replace(listed, after.clone());
            changes.push(Change { name: name.clone(), before, after });
        }
    }
    let added = new_contracts(context).await?;
    network.mars.contracts.extend(added.clone());
    let is_current = changes.is_empty() && added.is_empty();
    let (path, written) = (context.network_path(), !dry_run && !is_current);
    if written {
        network.save(path)?;
    }
    let text = match (is_current, written) {
        (true, _) => format!("{} is up to date", path.display()),
        (false, true) => format!("{}\nUpdated {}", table(&changes, &added), path.display()),
        (false, false) => format!("{}\nDry run: {} was not changed", table(&changes, &added), path.display()),
    };
    Ok(Output::new(
        json!({"file": path.to_string_lossy(), "written": written, "changes": changes, "added": added}),
        text,
    ))
}

/// The delegators and the Hyperlane contract that the MarsDAO has added, and that the network file lacks.
async fn new_contracts(context: &Context) -> Result<BTreeMap<String, Contract>, Failure> {
    let (chain, mut added) = (context.chain(), BTreeMap::new());
    for found in delegator::all(context).await? {
        if !context.has(&found.name) {
            added.insert(found.name.clone(), on_chain(chain, &found.name, &found.address).await?);
        }
    }
    if !context.has(HYPERLANE)
        && let Some(address) = registry::discover(context).await?
    {
        added.insert(HYPERLANE.into(), on_chain(chain, HYPERLANE, &address).await?);
    }
    Ok(added)
}

async fn on_chain(chain: &Chain, name: &str, address: &str) -> Result<Contract, Failure> {
    let info = chain.contract_info(address).await.map_err(|error| match error.kind() {
        Kind::NotFound => Error::NotFound(format!(
            "the network file lists {name} at {address}, but the chain has no contract there"
        )),
        _ => error,
    })?;
    let (code, _) = chain.code(info.code_id).await?;
    Ok(Contract { address: address.into(), code_id: info.code_id, checksum: hex::encode(code.data_hash) })
}

fn table(changes: &[Change], added: &BTreeMap<String, Contract>) -> Table {
    let rows = changes.iter().map(|Change { name, before, after }| {
        [name.clone(), format!("{} → {}", before.code_id, after.code_id), after.checksum.clone()]
    });
    let added =
        added.iter().map(|(name, new)| [name.clone(), format!("new: {}", new.code_id), new.checksum.clone()]);
    list(&["contract", "code id", "new checksum"], rows.chain(added))
}
