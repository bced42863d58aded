use std::path::PathBuf;

use clap::{Args, Subcommand};
use mars_keeper::Job;

#[derive(Debug, Subcommand)]
pub enum Keeper {
    /// Do everything that is due, until SIGTERM; SIGHUP reloads the file
    Run(Jobs),
    /// Do what is due now, for use with cron
    Once(Jobs),
    /// Show what is due, with its cost, without sending anything
    Plan(File),
    /// Check the file, its price sources and nodes, and the roles and balances of its keys
    Check(File),
    /// Print a file with every setting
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
    /// File with the settings; marsd keeper example prints one to start from [default: HOME/keeper.toml]
    #[arg(long, value_name = "FILE")]
    pub config: Option<PathBuf>,
}
