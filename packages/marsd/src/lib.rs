//! The command line of the Mars protocol: parses arguments, calls a library and prints the results.
//!
//! The modules are layers, from the lowest to the highest. Each imports only from the groups before its own.

mod output;
mod wasm_rules;

mod failure;

mod context;
mod signal;

mod input;
mod receipt;

mod submit;

mod cosmos;

mod contracts;

mod account;
mod operate;

mod local;

mod cli;

use std::process::ExitCode;
use std::sync::OnceLock;

use clap::CommandFactory;
use clap::error::{ContextKind, ContextValue, ErrorKind};
use serde_json::Value;

use crate::cli::{Cli, Command};
use crate::context::Context;
use crate::failure::Failure;
use crate::output::{Output, OutputFormat, Style};

/// Runs the command that the arguments of this process name. `app_files` are those of the web app.
#[tokio::main]
pub async fn run(app_files: mars_devnet::app::AppFiles) -> ExitCode {
    mars_devnet::app::provide(app_files);
    cli::completions::complete_shell_request();
    let cli = match Cli::of_process() {
        Ok(cli) => cli,
        Err(e) => return print_clap_error(e),
    };
    let (style, globals) = (cli.globals.style(), cli.globals.clone());
    let sends = matches!(cli.command, Command::Tx(_));
    let context = OnceLock::new();
    let outcome = cli::run(cli, &context).await.map(|shown| print(&shown, style, sends));
    let is_reported = !matches!(outcome, Ok(Err(_)));
    let outcome = outcome.flatten();
    let context =
        context.into_inner().or_else(|| outcome.as_ref().err().and_then(|_| Context::new(globals).ok()));
    if let Err(failure) = &outcome {
        let about = context.as_ref().map(|context| (&**context, &*context.subject));
        let advice = context.as_ref().filter(|_| failure.is_unsettled()).and_then(submit::retry::advice);
        failure.print(style, about, advice);
    }
    if let Some(context) = context
        && let Err(error) = context.record.close(is_reported)
    {
        let folder = context.record.folder().display();
        context.warn(format!("the next equal command will count as a retry, because of {folder}: {error}"));
    }
    outcome.map_or_else(|failure| ExitCode::from(failure.exit_code()), |()| ExitCode::SUCCESS)
}

fn print(shown: &Output, style: Style, sends: bool) -> Result<(), Failure> {
    match (shown.print(style), shown.json().get("txhash").and_then(Value::as_str)) {
        (Ok(()), _) => Ok(()),
        // The reader closed the pipe, like `head`.
        (Err(error), _) if error.kind() == std::io::ErrorKind::BrokenPipe => Ok(()),
        (Err(error), Some(txhash)) if sends => Err(Failure::Unwritten { txhash: txhash.into(), error }),
        (Err(error), _) => Err(Failure::internal(format!("the result cannot be written: {error}"))),
    }
}

/// The tree of all commands.
pub fn command() -> clap::Command {
    Cli::command()
}

/// Removes the global options from the usage line, where clap shows all that are set as if they were required.
fn without_globals(mut error: clap::Error) -> clap::Error {
    let Some(mut usage) = error.get(ContextKind::Usage).map(ToString::to_string) else { return error };
    for option in Cli::command().get_arguments() {
        let name = format!(" --{}", option.get_long().unwrap_or_default());
        let shown = match option.get_value_names() {
            Some([value]) if option.get_action().takes_values() => format!("{name} <{value}>"),
            _ => name,
        };
        usage = usage.replace(&shown, "");
    }
    error.insert(ContextKind::Usage, ContextValue::StyledStr(usage.into()));
    error
}

/// Prints an error of clap, or the help text that was requested.
fn print_clap_error(error: clap::Error) -> ExitCode {
    let code = ExitCode::from(u8::try_from(error.exit_code()).unwrap_or(2));
    let error = match error.kind() {
        ErrorKind::DisplayVersion => error,
        ErrorKind::DisplayHelp | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand => {
            cli::help::by_role(error)
        }
        _ if OutputFormat::of_raw_arguments(std::env::args()) == OutputFormat::Json => {
            let text = without_globals(error).to_string();
            let text = text.trim_start_matches("error: ").trim_end().to_string();
            Failure::from(mars_client::Error::Usage(text)).print(Style::Json, None, None);
            return code;
        }
        _ => cli::suggest::other_commands(without_globals(error), &Cli::command()),
    };
    // If this fails, the exit code still reports the error.
    let _ = error.print();
    code
}
