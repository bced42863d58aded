use std::path::PathBuf;

use clap::{Args, Subcommand};
use mars_keeper::Job;

#[derive(Debug, Subcommand)]
pub enum Keeper {
    /// Run jobs as they become due, until SIGTERM; SIGHUP reloads the keeper file
    Run(Jobs),
    /// Run the jobs that are due and exit, for use with cron
    Once(Jobs),
    /// Show the jobs that are due and their cost, without sending anything
    Plan(File),
    /// Check the keeper file, its price sources and nodes, and the roles and balances of its keys
    Check(File),
    /// Print an example keeper file with every setting
    Example,
}

#[derive(Debug, Args)]
pub struct Jobs {
    /// Only these jobs: feed, guard, unwind, settle, liquidate, poke, fees, allocate, launch, peg, vote, reclaim, refund, burn [default: all]
    #[arg(value_name = "JOB")]
    pub jobs: Vec<Job>,
    #[command(flatten)]
    pub file: File,
}

impl Jobs {
    pub fn list(&self) -> &[Job] {
        if self.jobs.is_empty() { &Job::ALL } else { &self.jobs }
    }
}

#[derive(Debug, Args)]
pub struct File {
    /// Keeper file; marsd keeper example prints a template [default: HOME/keeper.toml]
    #[arg(long, value_name = "FILE")]
    pub config: Option<PathBuf>,
}
