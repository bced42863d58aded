//! Pays an invoice with USDM, or with an asset that is minted into USDM or swapped for it.

use cosmrs::Any;
use cosmwasm_std::Uint128;
use mars_types::AssetUnchecked;
use mars_types::payments::Cw20HookMsg;
use mars_types::swap::Hop;

use crate::Result;
use crate::checkout::invoice::SignedInvoice;
use crate::network::Network;
use crate::recipient::{self, Check};
use crate::trade::{Order, Quote, Way};
use crate::tx::message;

/// Where the USDM for an invoice comes from.
#[derive(Debug, Clone, PartialEq)]
pub enum Funding {
    /// The buyer's balance.
    Usdm,
    /// The treasury takes the whole amount, and the buyer keeps any USDM beyond the invoice.
    Mint,
    /// The payments contract swaps by this route, and returns what it does not need.
    Swap(Vec<Hop>),
}

impl Funding {
    /// For a quote of [`compare_payments`](crate::trade::compare_payments).
    pub fn of(quote: &Quote) -> Self {
        if quote.offer.way == Way::Mint { Self::Mint } else { Self::Swap(quote.offer.route.clone()) }
    }
}

#[derive(Debug, Clone, PartialEq)]
pub struct Payment {
    pub funding: Funding,
    pub asset: AssetUnchecked,
    /// What the buyer sends, in base units.
    pub amount: Uint128,
    /// Defaults to the sender.
    pub refund_to: Option<String>,
}

impl Payment {
    /// The messages of one transaction. Pass them through [`Coins::prepare`](crate::coins::Coins::prepare).
    pub fn messages(self, network: &Network, sender: &str, signed: &SignedInvoice) -> Result<Vec<Any>> {
        let messages = self.unchecked(network, sender, signed)?;
        Check::new(network).require_safe_offline(&recipient::in_messages(network, &messages))?;
        Ok(messages)
    }

    /// Accepts any account for refunds.
    pub(crate) fn unchecked(
        self,
        network: &Network,
        sender: &str,
        signed: &SignedInvoice,
    ) -> Result<Vec<Any>> {
        let Self { funding, asset, amount, refund_to } = self;
        let (due, deadline) = (signed.invoice.usdm, signed.invoice.expiry);
        let contract = &network.contract("payments")?.address;
        let pay = |asset: &AssetUnchecked, amount: Uint128, route: Vec<Hop>| {
            let (invoice, signature) = (signed.invoice.clone(), signed.signature.clone().into());
            let msg = Cw20HookMsg::Pay { invoice, signature, route, deadline, refund_to };
            message::pay(sender, contract, asset, amount, &msg)
        };
        Ok(match funding {
            Funding::Usdm => vec![pay(&asset, amount, vec![])?],
            Funding::Swap(route) => vec![pay(&asset, amount, route)?],
            Funding::Mint => vec![
                Order::new(network, sender, deadline).mint(&asset, amount, due)?,
                pay(&AssetUnchecked::cw20(&network.contract("usdm")?.address), due, vec![])?,
            ],
        })
    }
}
