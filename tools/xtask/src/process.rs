//! Runs other commands, and names them when they fail.

use std::ffi::OsStr;
use std::process::{Command, Stdio};

use anyhow::{Context, Result, ensure};

/// A command without the variables that `cargo run` sets for this binary. Some build scripts watch them, so cargo
/// would build those crates again.
pub fn command(program: impl AsRef<OsStr>) -> Command {
    let mut command = Command::new(program);
    for (name, _) in std::env::vars_os() {
        if name
            .to_str()
            .is_some_and(|name| name.starts_with("CARGO_PKG_") || name.starts_with("CARGO_MANIFEST_"))
        {
            command.env_remove(name);
        }
    }
    command
}

pub trait Run {
    /// Runs the command with this process's output.
    fn run(&mut self) -> Result<()>;
    /// Runs the command and returns its standard output.
    fn bytes(&mut self) -> Result<Vec<u8>>;

    fn text(&mut self) -> Result<String> {
        Ok(String::from_utf8(self.bytes()?)?)
    }
}

impl Run for Command {
    fn run(&mut self) -> Result<()> {
        self.stdout(Stdio::inherit()).bytes().map(drop)
    }

    fn bytes(&mut self) -> Result<Vec<u8>> {
        let words = std::iter::once(self.get_program()).chain(self.get_args().take(2));
        let name = words.map(OsStr::to_string_lossy).collect::<Vec<_>>().join(" ");
        let output = self.stderr(Stdio::inherit()).output().with_context(|| format!("cannot run {name}"))?;
        ensure!(output.status.success(), "{name} failed with {}", output.status);
        Ok(output.stdout)
    }
}
