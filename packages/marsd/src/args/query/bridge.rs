use clap::Subcommand;

use crate::args::query::contract::ContractQuery;
use crate::args::query::page::Page;

#[derive(Debug, Subcommand)]
pub enum Bridge {
    /// List the tokens on each channel, with their remaining transfer limits
    Lanes,
    /// List unpaid refunds
    Owed {
        /// USDM or XMS
        token: String,
        #[command(flatten)]
        page: Page,
    },
    #[command(flatten)]
    Contract(ContractQuery),
}
