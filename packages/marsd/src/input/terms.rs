use clap::Args;
use mars_client::moment::Moment;

use super::percent::{MAX_IMPACT, Percent, SLIPPAGE, slippage};
use crate::submit::flags::TxArgs;

/// Slippage tolerance and deadline.
#[derive(Debug, Args)]
pub struct Limits {
    /// Slippage tolerance, in percent; the transaction fails if it is exceeded
    #[arg(long, value_name = "PERCENT", value_parser = slippage, default_value_t = SLIPPAGE)]
    pub slippage: Percent,
    /// When the transaction expires: a duration from now, or a Unix timestamp
    #[arg(long, value_name = "TIME", default_value = "120s")]
    #[arg(default_value_if("generate_only", "true", "1d"))]
    pub deadline: Moment,
}

/// Arguments shared by all trades with the protocol.
#[derive(Debug, Args)]
pub struct Terms {
    #[command(flatten)]
    pub limits: Limits,
    /// Account that receives the output [default: the sender]
    #[arg(long, value_name = "ACCOUNT")]
    pub recipient: Option<String>,
    #[command(flatten)]
    pub gift: Gift,
    #[command(flatten)]
    pub tx: TxArgs,
}

/// Limit on how much a trade may move prices.
#[derive(Debug, Args)]
pub struct ImpactArgs {
    /// Maximum price impact to accept, in percent
    #[arg(long, value_name = "PERCENT", default_value_t = MAX_IMPACT)]
    pub max_impact: Percent,
}

/// Disables the check for recipients where funds would be lost.
#[derive(Debug, Clone, Copy, Args)]
pub struct Gift {
    /// Accept a contract as the recipient even if it would not credit anyone
    #[arg(long)]
    pub gift: bool,
}
