use clap::Args;
use mars_client::moment::Moment;
use mars_client::trade::{self, Purpose};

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

/// Limit on the loss of a mint, an exit or a redemption.
#[derive(Debug, Args)]
pub struct LossArgs {
    /// Maximum loss against the oracle's prices, in percent and before slippage [default: any, with a warning above 1]
    #[arg(long, value_name = "PERCENT")]
    pub max_loss: Option<Percent>,
}

impl LossArgs {
    pub fn limits(&self) -> trade::Limits {
        PriceArgs { max_impact: None, max_loss: self.max_loss }.limits(Purpose::Direct)
    }
}

/// Limits on the price of a trade that may swap.
#[derive(Debug, Args)]
pub struct PriceArgs {
    /// Maximum price impact to accept, in percent; a payment, or the swap of a gateway sale, may also lose this much [default: 5]
    #[arg(long, value_name = "PERCENT")]
    max_impact: Option<Percent>,
    /// Maximum loss against the oracle's prices or by price impact, in percent and before slippage; it replaces the default limits
    #[arg(long, value_name = "PERCENT")]
    max_loss: Option<Percent>,
}

impl PriceArgs {
    pub fn limits(&self, purpose: Purpose) -> trade::Limits {
        let mut limits = trade::Limits::of(purpose);
        limits.max_impact = self.max_impact.map(Percent::points);
        limits.max_loss = self.max_loss.map(Percent::points);
        limits
    }
}

/// Limit on how much liquidity or notes may move a pool's prices.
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
