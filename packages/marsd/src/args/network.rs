use clap::Subcommand;

#[derive(Debug, Subcommand)]
pub enum Network {
    /// After an upgrade, write the code ids and checksums that the contracts now run into the network file
    Update {
        /// Only show what would change
        #[arg(long)]
        dry_run: bool,
    },
}
