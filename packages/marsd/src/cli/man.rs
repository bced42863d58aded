use std::path::PathBuf;

use clap::{Args, CommandFactory};
use serde_json::json;

use super::Cli;
use crate::failure::{Failure, Outcome};
use crate::output::Output;

#[derive(Debug, Args)]
pub struct Man {
    /// Directory to write to, such as ~/.local/share/man/man1
    #[arg(value_name = "DIR")]
    pub folder: PathBuf,
}

impl Man {
    pub fn run(self) -> Outcome {
        let fail = |error: std::io::Error| Failure::config(format!("{}: {error}", self.folder.display()));
        std::fs::create_dir_all(&self.folder).map_err(fail)?;
        clap_mangen::generate_to(Cli::command(), &self.folder).map_err(fail)?;
        let text = format!("the manual pages are in {}", self.folder.display());
        Ok(Output::new(json!({ "folder": self.folder }), text))
    }
}
