use clap::Subcommand;

/// Queries that most contracts have.
#[derive(Debug, Subcommand)]
pub enum ContractQuery {
    /// Show contracts and parameters
    Config,
    /// Show the pause switches and their status
    Pauses,
    /// Show the owner and any pending ownership transfer
    Ownership,
    /// Check the contract's invariants
    Invariants,
}
