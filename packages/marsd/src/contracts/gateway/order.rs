//! Turns a quote into an order, with its limits and its destination.

use std::time::Duration;

use clap::Args;
use mars_client::chain::Chain;
use mars_client::interchain::ibc::TRANSFER_PORT;
use mars_client::io::moment::{Moment, seconds};
use mars_client::network::Asset;
use mars_client::network::amount::Amount;
use mars_client::trade::order_action;
use mars_format::figures::utc;
use mars_format::percent::{Percent, SLIPPAGE, slippage};
use mars_types::AssetUnchecked;
use mars_types::gateway::{Forward, Order};

use super::quote::{QuoteArgs, Quoted};
use super::show::terms;
use crate::context::Context;
use crate::cosmos::ibc::receiver::{check_any_chain, check_chain, check_owner};
use crate::failure::Failure;
use crate::output::Output;
use crate::submit::terms::Gift;

#[derive(Debug, Args)]
pub struct OrderArgs {
    #[command(flatten)]
    quote: QuoteArgs,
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

impl OrderArgs {
    /// The order that turns `pays` into `wanted`, and its terms for display.
    pub async fn order(
        &self,
        context: &Context,
        owner: &str,
        pays: Amount,
        wanted: Asset,
    ) -> Result<(Order, Output), Failure> {
        let quoted = &self.quote.quote(context, pays, wanted, self.slippage).await?;
        let asset = AssetUnchecked::from(&quoted.gets.asset);
        if context.coins().denom(&asset).is_none() {
            return Err(Failure::usage(format!(
                "the gateway pays coins, and {} is only a token",
                quoted.gets.asset.symbol
            )));
        }
        let action = order_action(context.network_file()?, &quoted.quote, quoted.min_out)?;
        let now = context.now().await?;
        let deadline = self.deadline.after(now);
        if deadline < now {
            context.warn(format!("the deadline, {}, has passed", utc(deadline)));
        }
        let owner = context.address(owner)?;
        let forward = self.forward(context, &owner, quoted).await?;
        let order = Order { action, deadline, owner, forward };
        let terms = terms(context, &order, quoted);
        Ok((order, terms))
    }

    async fn forward(
        &self,
        context: &Context,
        owner: &str,
        quoted: &Quoted,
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
        let inbound = way_home(context.chain(), &quoted.pays.asset).await;
        if let Some(channel) = self.channel.as_ref().or(inbound.as_ref()) {
            let client = context.chain().ibc_client(TRANSFER_PORT, channel).await?;
            check_chain(Some(context.network_file()?), &client.chain_id, receiver)?;
        } else {
            check_any_chain(receiver)?;
        }
        if let Some(home) = way_home(context.chain(), &quoted.gets.asset).await
            && let Some(warning) = detour(&quoted.gets.asset.symbol, &home, self.channel.as_deref())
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
        assert!(warning(Some("channel-1")).unwrap().starts_with("warning: over channel-1, "));
        assert!(warning(None).unwrap().contains("unless your transfer arrives over channel-0"));
    }
}
