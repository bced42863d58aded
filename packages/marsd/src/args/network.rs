use clap::Subcommand;

#[derive(Debug, Subcommand)]
pub enum Network {
    /// Update the code ids and checksums in the network file after an upgrade
    Update {
        /// Only show what would change
        #[arg(long)]
        dry_run: bool,
    },
}
