//! The command tree.

pub mod completions;
mod console;
mod fingerprint;
pub mod help;
pub mod man;
pub mod query;
pub mod suggest;
pub mod tx;

use std::sync::OnceLock;

use clap::builder::styling::{AnsiColor, Styles};
use clap::parser::ValueSource;
use clap::{ArgMatches, CommandFactory, FromArgMatches, Parser, Subcommand};

use self::fingerprint::Invocation;
use crate::account::keys;
use crate::context::{Context, Globals};
use crate::contracts::airdrop;
use crate::contracts::membership::drop;
use crate::contracts::payments::invoice;
use crate::cosmos::{status, wasm};
use crate::failure::{Failure, Outcome, explain};
use crate::local::{app, dev, start, up};
use crate::operate::{chain, deploy, doctor, keeper, network};
use crate::output::Output;
use crate::submit::retry;

pub const STYLES: Styles = Styles::styled()
    .header(AnsiColor::Yellow.on_default().bold())
    .usage(AnsiColor::Yellow.on_default().bold())
    .literal(AnsiColor::Cyan.on_default())
    .placeholder(AnsiColor::Green.on_default());

/// Exit codes are part of the interface, scripts rely on them.
const AFTER_HELP: &str = "\
Amounts are written like 1.5USDM or 1500000uusdm; several are separated by commas.
Wherever an address is expected, you can use the name of a key or of a contract of the network.

Examples:
  marsd up

That runs a practice chain; skip it if scripts/start already runs one. Then, in another terminal:
  marsd query account minter
  marsd tx treasury mint 100USDC --from minter --dry-run
  marsd tx treasury mint 100USDC --from minter
  marsd query account minter
  marsd tx trade 50USDM USDC --from minter
  marsd tx treasury exit 20USDM --from minter
  marsd tx token send trader 5USDM --from minter
  marsd query treasury solvency --output json
  marsd doctor

Exit codes:
    0  success
    1  internal error
    2  wrong usage
    3  configuration or key problem
    4  node unreachable, or on another chain than expected
    5  not found
    6  rejected before it was included in a block (by a check or simulation): nothing happened
    7  included in a block, but failed: the fee was charged, nothing else happened
    8  not included in a block in time: it may still be; run the same command again
    9  you declined
   10  a check or marsd doctor found problems, a part was skipped, or an earlier run stopped the command
  130  interrupted

Results go to standard output, everything else to standard error. With --output json an error is one JSON object
on the last line of standard error: {\"error\":{kind, code, codespace, message, hint, txhash}}.";

#[derive(Debug, Parser)]
#[command(name = "marsd", version, about = "Command-line client for the Mars protocol", after_help = AFTER_HELP, styles = STYLES)]
#[command(subcommand_required = true, arg_required_else_help = true)]
pub struct Cli {
    #[command(flatten)]
    pub globals: Globals,
    #[command(subcommand)]
    pub command: Command,
    /// The arguments in a form that is the same for all commands.
    #[arg(skip)]
    matches: ArgMatches,
}

impl Cli {
    /// Parses the arguments and the environment of this process.
    pub fn of_process() -> Result<Self, clap::Error> {
        let matches = Self::command().try_get_matches()?;
        let mut cli = Self::from_arg_matches(&matches).map_err(|error| error.format(&mut Self::command()))?;
        // MARSD_CHAIN_ID names a chain to sign for, not one to start.
        if matches!(cli.command, Command::Up(_) | Command::Start(_))
            && matches.value_source("chain_id") == Some(ValueSource::EnvVariable)
        {
            cli.globals.chain_id = None;
        }
        Ok(Self { matches, ..cli })
    }
}

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Run the whole protocol locally: a chain, the contracts, prices and the web app
    Up(up::Up),
    /// Run a local chain in this process, for development
    Start(start::Start),
    /// Serve the web app
    App(app::App),
    /// Add, list, show, import, export and delete keys
    #[command(subcommand)]
    Keys(keys::Keys),
    /// Query the chain
    #[command(visible_alias = "q")]
    Query(query::Query),
    /// Sign an invoice, and show it as a link and a QR code
    Invoice(invoice::Invoice),
    /// Sign and send transactions
    #[command(subcommand)]
    Tx(Box<tx::Tx>),
    /// Check contract code without a chain
    #[command(subcommand)]
    Wasm(wasm::check::Wasm),
    /// Build and verify airdrop lists
    #[command(subcommand)]
    Airdrop(airdrop::list::Airdrop),
    /// Build allowlists for membership drops
    #[command(subcommand)]
    Drop(drop::Drop),
    /// Prepare the Mars chain's genesis, IBC coins and chain registry files
    #[command(subcommand)]
    Chain(chain::Chain),
    /// Deploy the protocol from a deployment file
    Deploy(deploy::Deploy),
    /// Report prices and run maintenance jobs, such as closing epochs, settling redemptions and collecting
    /// fees
    #[command(subcommand)]
    Keeper(keeper::Keeper),
    /// Control a chain run by marsd start: time, blocks, state, traces
    #[command(subcommand)]
    Dev(dev::Dev),
    /// Show the status of the node
    Status,
    /// Check the node, the network file and the protocol
    Doctor,
    /// Maintain the network file
    #[command(subcommand)]
    Network(network::Network),
    /// Explain an error code and what to do about it
    Explain(explain::Explain),
    /// Print the completion script for a shell
    Completions(completions::Completions),
    /// Write manual pages, one per command
    Man(man::Man),
    /// Print the version
    Version,
}

/// Runs the command, and leaves its context in `used`, for explaining a failure.
pub async fn run(cli: Cli, used: &OnceLock<Context>) -> Outcome {
    // Created only when needed, because some commands work without a home directory and network file.
    let context = || Context::new(cli.globals.clone()).map(|context| used.get_or_init(|| context));
    let outcome = match cli.command {
        Command::Up(up) => up.run(&cli.globals, console::InProcess::new).await,
        Command::Start(start) => start.run(&cli.globals).await,
        Command::App(app) => app.run(context()?).await,
        Command::Keys(keys) => keys.run(context()?),
        Command::Query(query) => query.run(&context()?.remembering()).await,
        Command::Invoice(invoice) => invoice.run(&context()?.remembering()).await,
        Command::Tx(tx) => once(*tx, &cli.matches, context()?).await,
        Command::Wasm(wasm) => wasm.run(),
        Command::Airdrop(airdrop) => airdrop.run(context()?).await,
        Command::Drop(drop) => drop.run(context()?),
        Command::Chain(chain) => chain.run(&cli.globals).await,
        Command::Deploy(deploy) => deploy.run(context()?).await,
        Command::Keeper(keeper) => keeper.run(context()?).await,
        Command::Dev(dev) => dev.run(context()?).await,
        Command::Status => status::run(&context()?.remembering()).await,
        Command::Doctor => doctor::run(&context()?.remembering()).await,
        Command::Network(network) => network.run(&context()?.remembering()).await,
        Command::Explain(explain) => explain.run(),
        Command::Completions(completions) => completions.run(),
        Command::Man(man) => man.run(),
        Command::Version => Ok(Output::plain(env!("CARGO_PKG_VERSION"))),
    };
    with_skipped(outcome, used.get().map_or(0, |context| context.printer.take_skipped()))
}

/// Runs a command that sends a transaction, unless an earlier run has already sent it.
async fn once(tx: tx::Tx, matches: &ArgMatches, context: &Context) -> Outcome {
    let remembering = &context.remembering();
    let Some(invocation) = Invocation::of(context, &tx, matches) else {
        return Box::pin(tx.run(remembering)).await;
    };
    // Without its key, the command fails by itself.
    if invocation.keeps_a_record()
        && let Ok(account) = invocation.tx.signer(context)
    {
        let (fingerprint, is_setter) = (invocation.fingerprint(context, &account), invocation.is_setter());
        if let Some(shown) = Box::pin(retry::take_up(context, &invocation.tx, fingerprint, is_setter)).await?
        {
            return Ok(shown);
        }
    }
    let args = invocation.tx;
    args.reading_ahead(remembering, Box::pin(tx.run(remembering))).await
}

/// A command that has skipped a part of its job shows its result, and then fails.
fn with_skipped(outcome: Outcome, found: usize) -> Outcome {
    outcome.and_then(|shown| {
        if found == 0 { Ok(shown) } else { Err(Failure::Problems { found, shown: Box::new(shown) }) }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tree_is_consistent() {
        Cli::command().debug_assert();
    }

    #[test]
    fn memo_means_note_except_in_an_ibc_transfer() {
        for (command, note) in [("bank send", "42"), ("ibc transfer --channel channel-0", "")] {
            let line = format!("marsd tx {command} bob 1USDM --from alice --memo 42");
            let mut matches = &Cli::command().try_get_matches_from(line.split(' ')).unwrap();
            while let Some((_, inner)) = matches.subcommand() {
                matches = inner;
            }
            assert_eq!(matches.get_one::<String>("note").unwrap(), note, "{command}");
        }
    }
}
