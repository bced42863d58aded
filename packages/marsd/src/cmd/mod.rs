//! The commands, one file each: they query the chain or send a transaction, and pass the result to `render`.
//! Commands do not depend on each other, except for `up`, which combines several.

pub mod airdrop;
pub mod app;
pub mod chain;
pub mod completions;
pub mod deploy;
pub mod dev;
pub mod doctor;
pub mod drop;
pub mod explain;
pub mod invoice;
pub mod keeper;
pub mod keys;
pub mod man;
pub mod network;
pub mod query;
pub mod start;
pub mod status;
pub mod tx;
pub mod up;
pub mod wasm;

use crate::args::{Cli, Command};
use crate::context::Context;
use crate::failure::Outcome;

pub async fn run(cli: Cli) -> Outcome {
    // Created only when needed, because some commands work without a home directory and network file.
    let context = || Context::new(cli.globals.clone());
    match cli.command {
        Command::Up(up) => up.run(&cli.globals).await,
        Command::Start(start) => start.run(&cli.globals).await,
        Command::App(app) => app.run(&context()?).await,
        Command::Keys(keys) => keys.run(&context()?),
        Command::Query(query) => query.run(&context()?).await,
        Command::Invoice(invoice) => invoice.run(&context()?).await,
        Command::Tx(tx) => tx.run(&context()?).await,
        Command::Wasm(wasm) => wasm.run(),
        Command::Airdrop(airdrop) => airdrop.run(&context()?).await,
        Command::Drop(drop) => drop.run(&context()?),
        Command::Chain(chain) => chain.run(&cli.globals).await,
        Command::Deploy(deploy) => deploy.run(&context()?).await,
        Command::Keeper(keeper) => keeper.run(&context()?).await,
        Command::Dev(dev) => dev.run(&context()?).await,
        Command::Status => status::run(&context()?).await,
        Command::Doctor => doctor::run(&context()?).await,
        Command::Network(network) => network.run(&context()?).await,
        Command::Explain(explain) => explain.run(),
        Command::Completions(completions) => completions.run(),
        Command::Man(man) => man.run(),
    }
}
