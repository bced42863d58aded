//! Quotes orders for the gateway and writes their memos.

use std::time::Duration;

use clap::{Args, Subcommand};
use cosmwasm_std::Uint128;
use mars_client::amount::Amount;
use mars_client::chain::Chain;
use mars_client::ibc::TRANSFER_PORT;
use mars_client::moment::{Moment, seconds};
use mars_client::network::Asset;
use mars_client::route::Goal;
use mars_types::gateway::{Action, Forward, Memo, Order, OutboxResponse, QueryMsg};
use mars_types::treasury::{self, MintReceipt};
use mars_types::{AssetUnchecked, Simulation};

use super::show::{memo, outbox};
use crate::context::assets::{amount_of_asset, of_token};
use crate::context::names::{GATEWAY, TREASURY};
use crate::context::{Context, ask};
use crate::contracts::standard::query::ContractQuery;
use crate::contracts::swap::pools::{check_impact, quote};
use crate::failure::{Failure, Outcome};
use crate::input::percent::{Percent, SLIPPAGE, slippage};
use crate::input::terms::{Gift, ImpactArgs};
use crate::output::figures::utc;

#[derive(Debug, Subcommand)]
pub enum Gateway {
    /// Print the memo for an inbound IBC transfer that mints USDM
    MintMemo {
        /// Amount transferred, using this chain's name for the coin, like 100USDC
        amount: String,
        #[command(flatten)]
        order: OrderArgs,
    },
    /// Print the memo for an inbound IBC transfer that sells USDM
    SellMemo {
        /// Amount transferred, like 100USDM
        amount: String,
        /// Coin to receive, like USDC
        asset: String,
        #[command(flatten)]
        impact: ImpactArgs,
        #[command(flatten)]
        order: OrderArgs,
    },
    /// Show an account's outbox, and the refunds in it
    Outbox {
        /// Account: an address or a key name
        owner: String,
    },
    /// Show the contracts that the gateway uses
    Config,
    /// Show the owner and any pending ownership transfer
    Ownership,
    /// Check the contract's invariants
    Invariants,
}

#[derive(Debug, Args)]
pub struct OrderArgs {
    /// Your account on this chain; it receives the output, or the refund if forwarding fails
    #[arg(long, value_name = "ACCOUNT")]
    pub owner: String,
    /// Minimum to receive, like 99USDM [default: the quote minus slippage]
    #[arg(long, value_name = "AMOUNT", conflicts_with = "slippage")]
    pub min_out: Option<String>,
    /// Slippage tolerance, in percent; the transfer is refunded if it is exceeded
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

impl Gateway {
    pub async fn run(self, context: &Context, chain: &Chain) -> Outcome {
        // Without a gateway, a quote would fail for reasons that do not name it.
        context.network()?.contract(GATEWAY)?;
        match self {
            Self::MintMemo { amount, order } => order.mint(context, chain, &context.amount(&amount)?).await,
            Self::SellMemo { amount, asset, impact, order } => {
                let (usdm, asset) = (of_token(context, &amount, "usdm")?, context.asset(&asset)?);
                order.sell(context, chain, &usdm, asset, impact.max_impact).await
            }
            Self::Outbox { owner } => {
                let query = QueryMsg::Outbox { owner: context.address(&owner)? };
                let found: OutboxResponse = ask(context, chain, GATEWAY, &query).await?;
                Ok(outbox(context, &found, &chain.balances(found.address.as_str()).await?))
            }
            Self::Config => ContractQuery::Config.run(context, chain, GATEWAY).await,
            Self::Ownership => ContractQuery::Ownership.run(context, chain, GATEWAY).await,
            Self::Invariants => ContractQuery::Invariants.run(context, chain, GATEWAY).await,
        }
    }
}

impl OrderArgs {
    async fn mint(self, context: &Context, chain: &Chain, offer: &Amount) -> Outcome {
        if offer.asset.cw20_address().is_some() {
            return Err(Failure::usage(format!("the gateway mints with IBC coins, not with {offer}")));
        }
        let (asset, amount) = ((&offer.asset).into(), offer.value);
        let query = treasury::QueryMsg::SimulateMint { asset, amount, min_out: None, deadline: None };
        let simulation: Simulation<MintReceipt> = ask(context, chain, TREASURY, &query).await?;
        let value = simulation.result().map_err(Failure::would_refuse)?.usdm;
        let usdm = AssetUnchecked::cw20(&context.network()?.contract("usdm")?.address);
        let expected = Amount { value, asset: context.asset(&usdm.to_string())? };
        self.write(context, chain, offer, &expected, |min_out| Action::Mint { min_out }).await
    }

    async fn sell(
        self,
        context: &Context,
        chain: &Chain,
        usdm: &Amount,
        asset: Asset,
        max_impact: Percent,
    ) -> Outcome {
        let goal = Goal::Sell(usdm.value.u128());
        let quote = quote(context, chain, &(&usdm.asset).into(), &(&asset).into(), goal).await?;
        let value = quote.simulation.result().map_err(Failure::would_refuse)?.ask.amount;
        check_impact(context, quote.price_impact, max_impact)?;
        if self.forward.is_some() && asset.base.starts_with("ibc/") {
            // A local chain can have such a denom, but no IBC.
            let way_home =
                chain.ibc_denom(&asset.base).await.ok().and_then(|denom| denom.trace.into_iter().next());
            if let Some(warning) =
                way_home.and_then(|hop| detour(&asset.symbol, &hop.channel_id, self.channel.as_deref()))
            {
                context.say_before_asking(warning);
            }
        }
        let action = |min_out| Action::Sell { route: quote.route, min_out };
        self.write(context, chain, usdm, &Amount { value, asset }, action).await
    }

    async fn write(
        self,
        context: &Context,
        chain: &Chain,
        offer: &Amount,
        expected: &Amount,
        action: impl FnOnce(Uint128) -> Action,
    ) -> Outcome {
        let result = AssetUnchecked::from(&expected.asset);
        if context.coins()?.denom(&result).is_none() {
            return Err(Failure::usage(format!(
                "the gateway pays coins, and {} is only a token",
                expected.asset.symbol
            )));
        }
        let min_out = match &self.min_out {
            Some(text) => amount_of_asset(context, text, &result)?,
            None => self.slippage.below(expected.value),
        };
        let now = context.now().await?;
        let deadline = self.deadline.after(now);
        if min_out > expected.value {
            context.say_before_asking(
                "warning: the minimum is above the quote, so the transfer would be refunded",
            );
        }
        if deadline < now {
            context.say_before_asking(format_args!("warning: the deadline, {}, has passed", utc(deadline)));
        }
        let owner = self.gift.holder(context, &self.owner)?;
        let order = Order { action: action(min_out), deadline, owner, forward: self.forward(chain).await? };
        memo(&Memo::new(&context.network()?.contract(GATEWAY)?.address, order), offer, expected)
    }

    async fn forward(self, chain: &Chain) -> Result<Option<Forward>, Failure> {
        let Some(receiver) = self.forward else { return Ok(None) };
        let timeout = self.forward_timeout.map(|timeout| timeout.as_secs());
        let forward = Forward { receiver, channel: self.channel, timeout, memo: self.forward_memo };
        forward.check().map_err(|error| Failure::usage(error.to_string()))?;
        if let Some(channel) = &forward.channel {
            // Fails if the transfer module has no such channel.
            chain.ibc_client(TRANSFER_PORT, channel).await?;
        }
        Ok(Some(forward))
    }
}

/// Over any other channel than the one that it came from, a coin arrives as a voucher of this chain, which nobody accepts.
fn detour(symbol: &str, home: &str, chosen: Option<&str>) -> Option<String> {
    let cause = match chosen {
        Some(channel) if channel == home => return None,
        Some(channel) => format!("over {channel}"),
        None => format!("unless your transfer arrives over {home}"),
    };
    Some(format!(
        "warning: {cause}, the receiver gets a voucher that differs from the usual {symbol} there; \
         --channel {home} leads back to where {symbol} came from"
    ))
}

#[cfg(test)]
mod tests {
    use super::detour;

    #[test]
    fn only_the_way_home_needs_no_warning() {
        let warning = |chosen| detour("USDC", "channel-0", chosen);
        assert_eq!(warning(Some("channel-0")), None);
        assert!(warning(Some("channel-1")).unwrap().starts_with("warning: over channel-1, "));
        assert!(warning(None).unwrap().contains("unless your transfer arrives over channel-0"));
    }
}
