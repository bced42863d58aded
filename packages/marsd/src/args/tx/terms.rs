use clap::Args;

use crate::args::percent::{MAX_IMPACT, Percent, SLIPPAGE, slippage};
use crate::args::tx::TxArgs;
use mars_client::moment::Moment;

/// How much a result may differ from the simulation, and when the transaction expires.
#[derive(Debug, Args)]
pub struct Limits {
    /// How much worse than simulated the result may be, in percent, before the transaction fails
    #[arg(long, value_name = "PERCENT", value_parser = slippage, default_value_t = SLIPPAGE)]
    pub slippage: Percent,
    /// When the transaction expires: a duration from now, or seconds since 1970
    #[arg(long, value_name = "MOMENT", default_value = "120s")]
    #[arg(default_value_if("generate_only", "true", "1d"))]
    pub deadline: Moment,
}

/// Arguments shared by all trades with the protocol.
#[derive(Debug, Args)]
pub struct Terms {
    #[command(flatten)]
    pub limits: Limits,
    /// Who receives the result [default: the sender]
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

/// Turns off the guard against recipients with whom money is lost.
#[derive(Debug, Clone, Copy, Args)]
pub struct Gift {
    /// Accept a contract as the recipient even if it would not credit anyone
    #[arg(long)]
    pub gift: bool,
}
