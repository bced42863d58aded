use std::path::PathBuf;

use clap::{Args, Command, CommandFactory};
use mars_client::io::atomic_file::{Batch, PUBLIC};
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
        let mut command = Cli::command().disable_help_subcommand(true);
        command.build();
        let mut pages = Batch::default();
        self.add_pages(&command, &mut pages)?;
        pages.commit()?;
        let text = format!("the manual pages are in {}", self.folder.display());
        Ok(Output::new(json!({ "folder": self.folder }), text))
    }

    fn add_pages(&self, command: &Command, pages: &mut Batch) -> Result<(), Failure> {
        let (page, mut text) = (clap_mangen::Man::new(command.clone()), Vec::new());
        page.render(&mut text).map_err(Failure::internal)?;
        pages.add(&self.folder.join(page.get_filename()), text, PUBLIC)?;
        let mut shown = command.get_subcommands().filter(|command| !command.is_hide_set());
        shown.try_for_each(|command| self.add_pages(command, pages))
    }
}
