//! Turns the messages of a command into those that are signed. Every conversion between tokens and coins is added
//! here.

use mars_client::coins::{Lookup, Prepared};
use mars_client::tx::{FeeChoice, Signer, TxOptions, authz};
use mars_client::{AccountId, Any};
use mars_types::AssetUnchecked;

use super::fee::{Choice, Fees};
use super::flags::{GasFlag, TxFlags};
use crate::context::Context;
use crate::failure::Failure;

/// What is signed.
pub struct Ready {
    pub messages: Vec<Any>,
    pub options: TxOptions,
}

impl TxFlags {
    /// A fixed gas limit turns simulation off, and an unsigned transaction then needs no node.
    pub fn lookup(&self) -> Lookup {
        match self.gas {
            GasFlag::Auto => Lookup::Payouts,
            GasFlag::Exactly(_) if self.generate_only => Lookup::Nothing,
            GasFlag::Exactly(_) => Lookup::Balances,
        }
    }

    /// Prepares a transaction of `signer`, or one that it sends for an authz `granter`.
    pub async fn prepare(
        &self,
        context: &Context,
        signer: &Signer,
        granter: Option<&AccountId>,
        messages: Vec<Any>,
    ) -> Result<Ready, Failure> {
        let coins = context.coins();
        if coins.pairs().next().is_none() {
            let messages = match granter {
                Some(_) => vec![authz::exec(signer.address().as_ref(), messages)],
                None => messages,
            };
            return Ok(Ready { messages, options: self.current_options(context).await? });
        }
        let (tx, Choice { options, shortage, is_below_market }) =
            self.choose(context, signer, granter, messages).await?;
        if let (true, FeeChoice::AtPrice(price)) = (is_below_market, &options.fee) {
            context.warn(format!(
                "too little is left for the current gas price, so this offers the listed {}{} and may have to wait",
                price.amount, price.denom
            ));
        }
        // For other coins, the exit code of a transaction that fails in its block is released behavior.
        match shortage.filter(|short| coins.pair(&AssetUnchecked::native(&short.fee.denom)).is_some()) {
            Some(shortage) => Err(context.declined(shortage.reason())),
            None => Ok(Ready { messages: tx.messages, options }),
        }
    }

    /// Adds the conversions, and chooses the fee. The fee comes first, so that one simulation serves for everything.
    pub(super) async fn choose(
        &self,
        context: &Context,
        signer: &Signer,
        granter: Option<&AccountId>,
        messages: Vec<Any>,
    ) -> Result<(Prepared, Choice), Failure> {
        let coins = context.coins();
        let mut tx = coins.fund(signer, granter, messages, self.lookup()).await?;
        let choose = async |tx: &Prepared| Fees { context, flags: self, signer, tx }.choose().await;
        let (choice, funded) = (choose(&tx).await?, tx.messages.len());
        let options = if choice.shortage.is_some() { &TxOptions::free() } else { &choice.options };
        coins.follow_up(signer, &mut tx, options).await?;
        let choice = if tx.messages.len() == funded { choice } else { choose(&tx).await? };
        Ok((tx, choice))
    }
}
