//! What the demo needs of the command line.

use std::path::PathBuf;

use mars_client::{Mars, Result};
use serde_json::Value;

/// Runs commands of marsd, as a user would type them.
pub trait Console {
    fn mars(&self) -> &Mars;

    /// The address of a key or a contract.
    fn address(&self, name: &str) -> Result<String>;

    /// The path of a file in the home directory.
    fn file(&self, name: &str) -> PathBuf;

    /// Runs `marsd COMMAND`, followed by `arguments`, which may contain spaces.
    fn run(&mut self, command: &str, arguments: &[&str]) -> impl Future<Output = Result<Printed>>;
}

/// The result of a command.
pub struct Printed {
    pub json: Value,
    pub text: String,
}
