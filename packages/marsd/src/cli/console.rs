//! Runs commands of marsd in this process, as a user would type them.

use std::path::PathBuf;

use clap::{CommandFactory, FromArgMatches};
use mars_client::{Error, Mars};
use mars_devnet::demo::{Console, Printed};

use crate::cli::{Cli, Command};
use crate::context::{Context, Globals};
use crate::failure::{Failure, Outcome};

pub struct InProcess {
    context: Context,
    /// Building the command tree takes longer than most commands.
    parser: clap::Command,
}

impl Console for InProcess {
    fn mars(&self) -> &Mars {
        &self.context
    }

    fn address(&self, name: &str) -> mars_client::Result<String> {
        self.context.address(name).map_err(|failure| match failure {
            Failure::Client(error) => *error,
            other => Error::config(other.text()),
        })
    }

    fn file(&self, name: &str) -> PathBuf {
        self.context.file(None, name)
    }

    async fn run(&mut self, command: &str, arguments: &[&str]) -> mars_client::Result<Printed> {
        let words: Vec<&str> =
            ["marsd"].into_iter().chain(command.split(' ')).chain(arguments.iter().copied()).collect();
        let output = self.run_words(&words).await.map_err(|failure| {
            Error::config(format!("the demo's command \"{}\" failed: {}", words.join(" "), failure.text()))
        })?;
        Ok(Printed { json: output.json().clone(), text: output.text().into() })
    }
}

impl InProcess {
    pub fn new(globals: &Globals) -> Result<Self, Failure> {
        Ok(Self { context: Context::muted(globals)?, parser: Cli::command() })
    }

    async fn run_words(&mut self, words: &[&str]) -> Outcome {
        let parsed =
            self.parser.try_get_matches_from_mut(words).and_then(|found| Cli::from_arg_matches(&found));
        match parsed.map_err(Failure::internal)?.command {
            Command::Tx(tx) => Box::pin(tx.run(&self.context)).await,
            Command::Airdrop(airdrop) => airdrop.run(&self.context).await,
            Command::Invoice(invoice) => invoice.run(&self.context).await,
            _ => Err(Failure::internal("the demo runs no such command")),
        }
    }
}
