//! Runs commands of marsd in this process, as a user would type them.

use clap::{CommandFactory, FromArgMatches};

use crate::cli::{Cli, Command, Globals};
use crate::context::Context;
use crate::failure::{Failure, Outcome};

pub struct Console {
    context: Context,
    /// Building the command tree takes longer than most commands.
    parser: clap::Command,
}

impl Console {
    pub fn new(globals: &Globals) -> Result<Self, Failure> {
        let context = Context::muted(globals)?;
        Ok(Self { context, parser: Cli::command() })
    }

    pub fn context(&self) -> &Context {
        &self.context
    }

    /// Runs `marsd COMMAND`, followed by `arguments`, which may contain spaces.
    pub async fn run(&mut self, command: &str, arguments: &[&str]) -> Outcome {
        let words: Vec<&str> =
            ["marsd"].into_iter().chain(command.split(' ')).chain(arguments.iter().copied()).collect();
        self.run_words(&words).await.map_err(|failure| {
            Failure::config(format!("the demo's command \"{}\" failed: {}", words.join(" "), failure.text()))
        })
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
