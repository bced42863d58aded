//! `marsd chain`: writes the files with which operators launch the Mars chain.

mod add_coin;
mod genesis;
mod registry;

use std::fs;
use std::path::Path;

use mars_client::atomic_file;
use serde::Serialize;

use crate::args::Globals;
use crate::args::chain::Chain;
use crate::context::Context;
use crate::failure::{Failure, Outcome};

impl Chain {
    pub async fn run(self, globals: &Globals) -> Outcome {
        // Before the genesis, there is no network file.
        let context = || Context::new(globals.clone());
        match self {
            Self::Genesis { file, out } => genesis::draft(&file, &out),
            Self::Collect { file, gentxs, out } => genesis::collect(&file, &gentxs, &out),
            Self::AddCoin(coin) => coin.run(&context()?).await,
            Self::Registry { out } => registry::run(context()?.network()?, &out),
        }
    }
}

fn pretty(json: &impl Serialize) -> Result<String, Failure> {
    Ok(serde_json::to_string_pretty(json).map_err(Failure::internal)? + "\n")
}

fn write(path: &Path, text: &str) -> Result<(), Failure> {
    path.parent()
        .map_or(Ok(()), fs::create_dir_all)
        .and_then(|()| atomic_file::replace(path, text.as_bytes(), 0o644))
        .map_err(|error| Failure::config(format!("{} cannot be written: {error}", path.display())))
}
