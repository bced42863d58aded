//! The messages of trades.

use cosmrs::Any;
use cosmwasm_std::{Decimal, Uint128};
use mars_types::AssetUnchecked;
use mars_types::swap::{self, Hop};
use mars_types::treasury::{self, AssetFloor, BasketTerms};
use serde::Serialize;

use super::{Quote, Way};
use crate::network::Network;
use crate::recipient::{self, Check};
use crate::tx::message;
use crate::{Error, Result};

/// Who trades, for whom, and until when. Pass its messages through [`Coins::prepare`](crate::coins::Coins::prepare).
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Order<'a> {
    pub network: &'a Network,
    pub sender: String,
    /// Latest block time at which the message can execute, in Unix seconds.
    pub deadline: u64,
    /// Defaults to the sender.
    pub recipient: Option<String>,
    /// The account that earns rewards for a swap.
    pub miner: Option<String>,
    /// Accepts a recipient or a miner [at which the output is lost](crate::recipient).
    pub gift: bool,
}

impl<'a> Order<'a> {
    pub fn new(network: &'a Network, sender: &str, deadline: u64) -> Self {
        Self { network, sender: sender.into(), deadline, recipient: None, miner: None, gift: false }
    }

    /// Executes a quote, with the minimums of [`Quote::floors`].
    pub fn execute(self, quote: &Quote, slippage: Decimal) -> Result<Any> {
        if slippage >= Decimal::one() {
            return Err(Error::Usage(format!("a slippage of {slippage} is not below 1")));
        }
        let (asset, amount) = (&quote.pays.asset.clone().into(), quote.pays.amount);
        let floors = quote.floors(slippage);
        let min_out = floors.first().ok_or_else(|| Error::Usage("the quote pays nothing".into()))?.least;
        match quote.offer.way {
            Way::Mint => self.mint(asset, amount, min_out),
            Way::Exit => self.exit(amount, floors, vec![]),
            Way::Redeem => self.redeem(amount, min_out, false),
            Way::Swap => self.sell(asset, amount, quote.offer.route.clone(), min_out),
        }
    }

    /// Mints USDM with an asset that the treasury accepts.
    pub fn mint(self, asset: &AssetUnchecked, amount: Uint128, min_out: Uint128) -> Result<Any> {
        let Self { deadline, recipient, .. } = self.clone();
        let msg = treasury::Cw20HookMsg::Mint { min_out, deadline, recipient };
        self.pay("treasury", asset, amount, &msg)
    }

    /// Redeems USDM for XMS. With `queue`, any amount over the budgets is queued. `min_out` is for the whole amount.
    pub fn redeem(self, usdm: Uint128, min_out: Uint128, queue: bool) -> Result<Any> {
        let (deadline, recipient) = (self.deadline, self.recipient.clone());
        self.burn(usdm, &treasury::Cw20HookMsg::Redeem { min_out, deadline, recipient, queue })
    }

    /// Exchanges USDM for a share of the treasury's assets, and forgoes those in `skip`.
    pub fn exit(self, usdm: Uint128, min_out: Vec<AssetFloor>, skip: Vec<AssetUnchecked>) -> Result<Any> {
        let basket =
            BasketTerms { min_out, skip, deadline: self.deadline, recipient: self.recipient.clone() };
        self.burn(usdm, &treasury::Cw20HookMsg::ClaimBasket { basket })
    }

    /// Swaps an exact amount.
    pub fn sell(
        self,
        asset: &AssetUnchecked,
        amount: Uint128,
        route: Vec<Hop>,
        min_out: Uint128,
    ) -> Result<Any> {
        let Self { deadline, recipient, miner, .. } = self.clone();
        let msg = swap::Cw20HookMsg::Swap { route, min_out, deadline, recipient, miner };
        self.pay("swap", asset, amount, &msg)
    }

    /// Swaps for an exact amount. What is left of `max_in` is refunded.
    pub fn buy(
        self,
        asset: &AssetUnchecked,
        max_in: Uint128,
        route: Vec<Hop>,
        amount_out: Uint128,
    ) -> Result<Any> {
        let Self { deadline, recipient, miner, .. } = self.clone();
        let msg = swap::Cw20HookMsg::SwapExactOut { route, amount_out, deadline, recipient, miner };
        self.pay("swap", asset, max_in, &msg)
    }

    fn burn(self, amount: Uint128, hook: &treasury::Cw20HookMsg) -> Result<Any> {
        let usdm = AssetUnchecked::cw20(&self.network.contract("usdm")?.address);
        self.pay("treasury", &usdm, amount, hook)
    }

    fn pay(
        self,
        contract: &str,
        asset: &AssetUnchecked,
        amount: Uint128,
        msg: &impl Serialize,
    ) -> Result<Any> {
        let message =
            message::pay(&self.sender, &self.network.contract(contract)?.address, asset, amount, msg)?;
        let recipients = recipient::in_messages(self.network, std::slice::from_ref(&message));
        Check::new(self.network).accepting(self.gift).require_safe_offline(&recipients)?;
        Ok(message)
    }
}
