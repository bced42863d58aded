//! The arguments of an order: its limits and its destination.

use std::time::Duration;

use clap::{Args, ValueEnum};
use mars_client::chain::Chain;
use mars_client::interchain::ibc::TRANSFER_PORT;
use mars_client::io::moment::{Moment, seconds};
use mars_client::network::Asset;
use mars_client::network::amount::Amount;
use mars_client::plan::Planned;
use mars_client::protocol::gateway::{Ordered, Placement};
use mars_client::trade::Way;
use mars_format::percent::{Percent, SLIPPAGE, slippage};
use mars_types::gateway::Forward;

use crate::context::Context;
use crate::context::assets::amount_of_asset;
use crate::cosmos::ibc::receiver::{check_any_chain, check_chain, check_owner};
use crate::failure::Failure;
use crate::submit::terms::{Gift, PriceArgs};

#[derive(Debug, Args)]
pub struct OrderArgs {
    /// Use this route instead of the best one
    #[arg(long)]
    way: Option<WayArg>,
    #[command(flatten)]
    price: PriceArgs,
    /// Minimum to receive, like 99USDM [default: the quote minus slippage]
    #[arg(long, value_name = "AMOUNT", conflicts_with = "slippage")]
    min_out: Option<String>,
    /// Slippage tolerance, in percent; the order is refunded if it is exceeded
    #[arg(long, value_name = "PERCENT", value_parser = slippage, default_value_t = SLIPPAGE)]
    pub slippage: Percent,
    /// When the order expires: a duration from now, or a Unix timestamp
    #[arg(long, value_name = "TIME", default_value = "30m")]
    pub deadline: Moment,
    /// Forward the output to this address on another chain
    #[arg(long, value_name = "ADDRESS")]
    pub forward: Option<String>,
    /// Channel on this chain to forward over [default: the one on which the transfer arrives]
    #[arg(long, value_name = "CHANNEL", requires = "forward")]
    pub channel: Option<String>,
    /// Timeout of the forwarded transfer [default: 1h]
    #[arg(long, value_name = "DURATION", value_parser = seconds, requires = "forward")]
    pub forward_timeout: Option<Duration>,
    /// Memo of the forwarded transfer, passed on byte for byte
    #[arg(long, value_name = "TEXT", requires = "forward")]
    pub forward_memo: Option<String>,
    #[command(flatten)]
    pub gift: Gift,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
enum WayArg {
    Mint,
    Exit,
    Swap,
}

impl OrderArgs {
    /// Plans the order that turns `pays` into `wanted`. A memo has no `sender`.
    pub async fn plan(
        &self,
        context: &Context,
        sender: &str,
        owner: &str,
        pays: &Amount,
        wanted: &Asset,
    ) -> Result<Planned<Ordered>, Failure> {
        context.subject.trades(&pays.asset, wanted);
        let mut limits = self.price.limits(self.slippage);
        limits.way = self.way.map(|way| match way {
            WayArg::Mint => Way::Mint,
            WayArg::Exit => Way::Exit,
            WayArg::Swap => Way::Swap,
        });
        limits.min_out =
            self.min_out.as_deref().map(|text| amount_of_asset(context, text, &wanted.into())).transpose()?;
        let by = Placement { sender: sender.into(), owner: context.address(owner)?, gift: self.gift.gift };
        let forward = self.forward(context, &by.owner, &pays.asset, wanted).await?;
        let deadline = context.time(self.deadline).await?;
        Ok(context.gateway().order(by, (pays, wanted), forward, &limits, deadline).await)
    }

    async fn forward(
        &self,
        context: &Context,
        owner: &str,
        pays: &Asset,
        gets: &Asset,
    ) -> Result<Option<Forward>, Failure> {
        let Some(receiver) = &self.forward else { return Ok(None) };
        let forward = Forward {
            receiver: receiver.trim().into(),
            channel: self.channel.clone(),
            timeout: self.forward_timeout.map(|timeout| timeout.as_secs()),
            memo: self.forward_memo.clone(),
        };
        forward.check().map_err(|error| Failure::usage(error.to_string()))?;

        check_owner(context.network_file()?, owner, receiver)?;
        // An IBC coin can arrive over only one channel. USDM can arrive over any.
        let inbound = way_home(context.chain(), pays).await;
        if let Some(channel) = self.channel.as_ref().or(inbound.as_ref()) {
            let client = context.chain().ibc_client(TRANSFER_PORT, channel).await?;
            check_chain(Some(context.network_file()?), &client.chain_id, receiver)?;
        } else {
            check_any_chain(receiver)?;
        }
        if let Some(home) = way_home(context.chain(), gets).await
            && let Some(warning) = detour(&gets.symbol, &home, self.channel.as_deref())
        {
            context.warn(warning);
        }
        Ok(Some(forward))
    }
}

/// The channel over which a coin came to this chain.
async fn way_home(chain: &Chain, asset: &Asset) -> Option<String> {
    if !asset.base.starts_with("ibc/") {
        return None;
    }
    // A local chain can have such a denom, but no IBC.
    Some(chain.ibc_denom(&asset.base).await.ok()?.trace.into_iter().next()?.channel_id)
}

/// Over any other channel than the one that it came from, a coin arrives as a voucher of this chain, which nobody accepts.
fn detour(symbol: &str, home: &str, chosen: Option<&str>) -> Option<String> {
    let cause = match chosen {
        Some(channel) if channel == home => return None,
        Some(channel) => format!("over {channel}"),
        None => format!("unless your transfer arrives over {home}"),
    };
    Some(format!(
        "{cause}, the receiver gets a voucher that differs from the usual {symbol} there; \
         --channel {home} leads back to where {symbol} came from"
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_way_home_needs_no_warning() {
        let warning = |chosen| detour("USDC", "channel-0", chosen);
        assert_eq!(warning(Some("channel-0")), None);
        assert!(warning(Some("channel-1")).unwrap().starts_with("over channel-1, "));
        assert!(warning(None).unwrap().contains("unless your transfer arrives over channel-0"));
    }
}
