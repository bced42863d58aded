use clap::{Arg, Args, Command, CommandFactory, Parser};
use clap_complete::engine::ArgValueCandidates;
use clap_complete::env::{CompleteEnv, Shells};
use clap_complete::{CompletionCandidate, Shell};

use super::Cli;
use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::output::Output;

#[derive(Debug, Args)]
pub struct Completions {
    pub shell: Shell,
}

/// Set by the shell's completion script when it asks for candidates.
const VARIABLE: &str = "MARSD_COMPLETE";

/// Arguments that take an account: an address, or the name of a key or contract.
const ACCOUNTS: [&str; 15] = [
    "account",
    "admin",
    "creator",
    "fee_granter",
    "grantee",
    "guardian",
    "on_behalf_of",
    "new_owner",
    "owner",
    "pauser",
    "recipient",
    "spender",
    "to",
    "voter",
    "collector",
];

impl Completions {
    pub fn run(self) -> Outcome {
        let mut script = Vec::new();
        let shell = self.shell.to_string();
        let known = Shells::builtins()
            .completer(&shell)
            .map(|completer| completer.write_registration(VARIABLE, "marsd", "marsd", "marsd", &mut script));
        match known {
            Some(Ok(())) => Ok(Output::plain(String::from_utf8_lossy(&script))),
            Some(Err(error)) => Err(mars_client::Error::Internal(error.to_string()).into()),
            None => Err(Failure::usage(format!("completion for {shell} is not supported"))),
        }
    }
}

/// If the shell is asking for completions, prints them and exits.
pub fn complete_shell_request() {
    CompleteEnv::with_factory(|| add_name_candidates(Cli::command())).var(VARIABLE).complete();
}

/// Adds the names of keys and contracts as candidates wherever they are accepted.
fn add_name_candidates(command: Command) -> Command {
    let complete = |argument: Arg| match argument.get_id().as_str() {
        "from" => argument.add(ArgValueCandidates::new(keys)),
        "contract" => argument.add(ArgValueCandidates::new(contracts)),
        id if ACCOUNTS.contains(&id) => {
            argument.add(ArgValueCandidates::new(|| keys().into_iter().chain(contracts()).collect()))
        }
        _ => argument,
    };
    command.mut_args(complete).mut_subcommands(add_name_candidates)
}

/// The context as far as the environment defines it. Completion fails silently.
fn context() -> Option<Context> {
    Context::new(Cli::try_parse_from(["marsd", "status"]).ok()?.globals).ok()
}

fn keys() -> Vec<CompletionCandidate> {
    let keys = context().and_then(|context| context.keyring().ok()?.list().ok());
    keys.unwrap_or_default().into_iter().map(|key| CompletionCandidate::new(key.name)).collect()
}

fn contracts() -> Vec<CompletionCandidate> {
    let context = context();
    let network = context.as_ref().and_then(|context| context.network_file().ok());
    let names = network.into_iter().flat_map(|network| network.mars.contracts.keys());
    names.map(CompletionCandidate::new).collect()
}
