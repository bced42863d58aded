use clap::Args;

/// Pagination of an account list.
#[derive(Debug, Args)]
pub struct Page {
    /// Start after this address
    #[arg(long, value_name = "ADDRESS")]
    pub start_after: Option<String>,
    /// Maximum number of entries to list
    #[arg(long, value_name = "N")]
    pub limit: Option<u32>,
}
