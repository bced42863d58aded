use std::path::PathBuf;

use clap::{Args, Subcommand};
use serde_json::json;

use super::rules;
use crate::failure::{Failure, Outcome};
use crate::input::wasm;
use crate::output::Output;
use crate::output::table::list;

#[derive(Debug, Subcommand)]
pub enum Wasm {
    /// Check whether wasmd 0.61 would accept contract code
    Check(Check),
}

#[derive(Debug, Args)]
pub struct Check {
    /// Compiled contracts
    #[arg(required = true, value_name = "FILE")]
    pub files: Vec<PathBuf>,
}

impl Wasm {
    pub fn run(self) -> Outcome {
        let Self::Check(check) = self;
        check.run()
    }
}

impl Check {
    fn run(self) -> Outcome {
        let mut json = Vec::new();
        let mut rows = Vec::new();
        let mut found: usize = 0;
        for file in &self.files {
            let code = wasm(file)?;
            let name = file.display().to_string();
            let checksum = hex::encode(mars_client::wasm::checksum(&code));
            match rules::check(&code) {
                Ok(report) => {
                    json.push(
                        json!({"file": name, "accepted": true, "checksum": checksum, "report": report}),
                    );
                    rows.push([name, "accepted".into(), report.size.to_string(), checksum]);
                }
                Err(error) => {
                    found = found.saturating_add(1);
                    json.push(json!({"file": name, "accepted": false, "checksum": checksum, "error": error.to_string(), "fix": error.fix()}));
                    rows.push([name, format!("{error}. {}", error.fix()), code.len().to_string(), checksum]);
                }
            }
        }
        let shown = Output::new(json.into(), list(&["file", "result", ">bytes", "checksum"], rows));
        if found == 0 { Ok(shown) } else { Err(Failure::Problems { found, shown: Box::new(shown) }) }
    }
}
