use std::fs::File;
use std::io::{self, IsTerminal, Write};

use tracing_appender::non_blocking::WorkerGuard;
use tracing_subscriber::EnvFilter;

use super::{Format, Log};
use crate::context::Globals;
use crate::failure::Failure;

impl Log {
    /// Logs until the returned guard is dropped. If the log is not read fast enough, lines are dropped, so
    /// that the chain never waits for it.
    pub fn init(&self, globals: &Globals) -> Result<WorkerGuard, Failure> {
        let default = if globals.quiet { "error" } else { "info" };
        let colours = io::stderr().is_terminal() && std::env::var_os("NO_COLOR").is_none_or(|v| v.is_empty());
        self.write_to(io::stderr(), default, colours)
    }

    /// Like [`Log::init`], but logs to a file.
    pub fn init_file(&self, file: File) -> Result<WorkerGuard, Failure> {
        self.write_to(file, "info", false)
    }

    fn write_to(
        &self,
        out: impl Write + Send + 'static,
        default: &str,
        colours: bool,
    ) -> Result<WorkerGuard, Failure> {
        let filter = self.log_level.as_deref().unwrap_or(default);
        let filter = EnvFilter::try_new(filter)
            .map_err(|error| Failure::usage(format!("--log-level {filter}: {error}")))?;
        let (writer, guard) = tracing_appender::non_blocking(out);
        let log = tracing_subscriber::fmt().with_env_filter(filter).with_ansi(colours).with_writer(writer);
        let result = match self.log_format {
            Format::Text => log.try_init(),
            Format::Json => log.json().flatten_event(true).try_init(),
        };
        result.map_err(|error| mars_client::Error::Internal(error.to_string()))?;
        Ok(guard)
    }
}
