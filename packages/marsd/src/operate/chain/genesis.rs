//! `marsd chain genesis` and `marsd chain collect`.

use std::fs;
use std::path::{Path, PathBuf};

use mars_client::io::atomic_file::{Batch, PUBLIC};
use mars_client::network::Network;
use mars_client::plan::Level;
use mars_client::tx::wasm::checksum;
use mars_deploy::mars_chain::file::ChainFile;
use mars_deploy::mars_chain::gentx::{self, Gentx};
use mars_deploy::mars_chain::{XMS, genesis, network, settings};
use mars_deploy::test_accounts::require_unpublished;
use serde_json::{Value, json};

use super::pretty;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::output::printer::Printer;
use crate::output::table::{fields, list};

fn load(path: &Path) -> Result<(ChainFile, Network), Failure> {
    let file = ChainFile::load(path)?;
    let network = network::describe(&file)?;
    if let Some(address) =
        file.addresses().find(|address| require_unpublished(&network, "", address).is_err())
    {
        return Err(Failure::config(format!(
            "{address} is a published test account, so anyone can use it; only a devnet accepts it"
        )));
    }
    Ok((file, network))
}

fn warn(file: &ChainFile, printer: &Printer) -> Vec<String> {
    let warnings = settings::warnings(file);
    warnings.iter().for_each(|warning| printer.print(Level::Warning, warning));
    warnings
}

pub fn draft(file: &Path, out: &Path, printer: &Printer) -> Outcome {
    let (file, _) = load(file)?;
    let path = out.join("draft-genesis.json");
    let mut batch = Batch::default();
    batch.add(&path, pretty(&genesis::build(&file, &[])?)?, PUBLIC)?;
    batch.commit()?;
    let (path, stake) = (path.display().to_string(), format!("{}{}", file.stake, XMS.denom));
    let text = format!(
        "Wrote {path}. Each operator copies it to HOME/config/genesis.json and runs:\n  \
         {}chaind genesis gentx KEY {stake} --chain-id {} --home HOME --pubkey NODE_PUBKEY --ip 127.0.0.1",
        file.bech32_prefix, file.chain_id
    );
    let json = json!({"genesis": path, "stake": stake, "warnings": warn(&file, printer)});
    Ok(Output::new(json, text).with_brief(stake))
}

pub fn collect(file: &Path, gentxs: &[PathBuf], out: &Path, printer: &Printer) -> Outcome {
    let (file, network) = load(file)?;
    let gentxs = gentx::collect(&file, gentxs)?;
    let genesis = pretty(&genesis::build(&file, &gentxs)?)?;
    let hash = hex::encode(checksum(genesis.as_bytes()));
    let files = [
        ("genesis.json", genesis),
        ("network.json", pretty(&network)?),
        ("configure-node", settings::node_script(&file)),
    ]
    .map(|(name, text)| (out.join(name), text));
    let keepers = settings::keeper_files(&file).map(|(name, text)| (out.join("keepers").join(name), text));
    let folder = out.join("services");
    let services = Vec::from_iter(
        settings::service_files(&file).into_iter().map(|(name, text)| (folder.join(name), text)),
    );
    let all = || files.iter().chain(&keepers).chain(&services);
    // They may belong to a running chain.
    for (path, text) in all() {
        if path.exists() && !fs::read(path).is_ok_and(|old| old == text.as_bytes()) {
            let path = path.display();
            return Err(Failure::config(format!("{path} exists with other content; choose another --out")));
        }
    }
    let mut batch = Batch::default();
    for (path, text) in all() {
        batch.add(path, text, if text.starts_with("#!") { 0o755 } else { PUBLIC })?;
    }
    batch.commit()?;

    let [genesis, network, script] = files.map(|(path, _)| path.display().to_string());
    let keepers = keepers.map(|(path, _)| path.display().to_string());
    let services = Vec::from_iter(services.iter().map(|(path, _)| path.display().to_string()));
    let validators: Value = gentxs.iter().map(validator_json).collect();
    let written = fields([
        ("genesis", &genesis),
        ("SHA-256", &hash),
        ("network file", &network),
        ("node settings", &script),
        ("keeper files", &out.join("keepers").display().to_string()),
        ("service files", &folder.display().to_string()),
    ]);
    let table = list(&["validator", "signature", "name"], gentxs.iter().map(validator_row));
    let (text, warnings) = (format!("{table}\n\n{written}"), warn(&file, printer));
    let json = json!({"genesis": genesis, "sha256": hash, "network": network, "validators": validators,
        "configure_node": script, "keepers": keepers, "services": services, "warnings": warnings});
    Ok(Output::new(json, text).with_brief(hash))
}

fn validator_json(Gentx { operator, validator, moniker, verified, .. }: &Gentx) -> Value {
    json!({"operator": operator, "validator": validator, "moniker": moniker, "verified": verified})
}

fn validator_row(gentx: &Gentx) -> [String; 3] {
    let signature = if gentx.verified { "valid" } else { "NOT VERIFIED: try the genesis on a node" };
    [gentx.validator.clone(), signature.into(), format!("{:?}", gentx.moniker)]
}
