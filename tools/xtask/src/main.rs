//! Builds what cargo alone cannot: the contracts, the generated files and the release archive. Run it with
//! `cargo xtask`. It does not depend on the virtual machine, so that it compiles quickly.

mod archive;
mod checksums;
mod dist;
mod dist_node;
mod figures;
mod generate;
mod glibc;
mod manual;
mod prebuilt;
mod process;
mod wasm;
mod workspace;

use std::process::ExitCode;

use clap::Parser;

use crate::workspace::Workspace;

#[derive(Parser)]
#[command(name = "cargo xtask", bin_name = "cargo xtask")]
enum Task {
    Wasm(wasm::Wasm),
    #[command(subcommand)]
    Prebuilt(prebuilt::Prebuilt),
    Generate(generate::Generate),
    Dist(dist::Dist),
    DistNode(dist_node::DistNode),
}

fn main() -> ExitCode {
    let task = Task::parse();
    let done = Workspace::find().and_then(|workspace| match task {
        Task::Wasm(task) => task.run(&workspace),
        Task::Prebuilt(task) => task.run(&workspace),
        Task::Generate(task) => task.run(&workspace),
        Task::Dist(task) => task.run(&workspace),
        Task::DistNode(task) => task.run(&workspace),
    });
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("xtask: {error:#}");
            ExitCode::FAILURE
        }
    }
}
