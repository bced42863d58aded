use clap::Args;
use mars_client::io::moment::Moment;
use mars_client::trade::{self, Purpose};
use mars_format::percent::{Percent, SLIPPAGE, slippage};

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

/// Limit on a trade's loss.
#[derive(Debug, Default, PartialEq, Args)]
pub struct LossArgs {
    /// Maximum loss against the oracle's prices or by price impact, in percent and before slippage [default: 5]
    #[arg(long, value_name = "PERCENT")]
    pub max_loss: Option<Percent>,
}

impl LossArgs {
    pub fn limits(&self, slippage: Percent) -> trade::Limits {
        let mut limits = trade::Limits::of(Purpose::Trade);
        (limits.max_loss, limits.slippage) = (self.max_loss.map(Percent::points), slippage.fraction());
        limits
    }
}

/// Limits on a trade that may move a pool's price.
#[derive(Debug, Args)]
pub struct PriceArgs {
    #[command(flatten)]
    pub loss: LossArgs,
    /// Maximum price impact, in percent; above 5, it also becomes a swap's default for --max-loss
    #[arg(long, value_name = "PERCENT")]
    pub max_impact: Option<Percent>,
}

impl PriceArgs {
    pub fn limits(&self, slippage: Percent) -> trade::Limits {
        let mut limits = self.loss.limits(slippage);
        limits.max_impact = self.max_impact.map(Percent::points);
        limits
    }
}

/// Disables the check for recipients where funds would be lost.
#[derive(Debug, Clone, Copy, Args)]
pub struct Gift {
    /// Accept a recipient where funds are lost: a burn address, or a contract that may credit nobody
    #[arg(long)]
    pub gift: bool,
}

/// Like [`Gift`], for many recipients. Accepting one of them leaves the others checked.
#[derive(Debug, Default, PartialEq, Args)]
pub struct NamedGifts {
    /// Accept this recipient, although it is a burn address or a contract that may credit nobody; repeatable
    #[arg(long, value_name = "ACCOUNT")]
    pub gift: Vec<String>,
}
