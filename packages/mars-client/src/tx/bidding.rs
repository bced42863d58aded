//! Signs a waiting transaction again at a higher fee.
//!
//! A replacement has the same body and sequence. So the chain executes at most one version, and all versions expire
//! after the same block.

use cosmrs::proto::cosmos::base::v1beta1::Coin;
use cosmrs::proto::cosmos::tx::v1beta1::{AuthInfo, Fee, TxRaw};
use cosmwasm_std::{Decimal, Uint128};
use prost::Message;

use super::{AccountState, Gas, Signer, TxOptions, hash};
use crate::network::GasPrice;
use crate::{Error, Result};

/// The Mars chain takes a replacement only if it pays a tenth more.
const MIN_RAISE: Decimal = Decimal::percent(110);

/// Permission to follow the fee market while a transaction waits.
pub struct Bidding<'a> {
    /// The highest gas price, in the coin of the transaction's fee.
    pub max_price: Decimal,
    /// Called before a replacement is sent. If it returns false, the replacement is discarded.
    pub approve: &'a (dyn Fn(&Replacement) -> bool + Sync),
}

/// A new version of a waiting transaction. An earlier version can still be included instead.
#[derive(Debug, Clone)]
pub struct Replacement {
    pub txhash: String,
    /// The hash of the previous version.
    pub replaces: String,
    /// In base units of `denom`.
    pub fee: Uint128,
    pub denom: String,
    /// The signed transaction.
    pub bytes: Vec<u8>,
}

#[derive(Clone, Copy)]
pub(crate) struct Bidder<'a> {
    pub signer: &'a Signer,
    pub bidding: &'a Bidding<'a>,
}

impl Bidder<'_> {
    /// The signed replacement, if one is due and approved. After any error, the transaction just keeps waiting.
    ///
    /// Unpaid bids can crowd a mempool without moving the market's price, so a fee that is crowded out at least doubles.
    pub async fn replacement(self, waiting: &[u8], is_crowded_out: bool) -> Option<Vec<u8>> {
        let Self { signer, bidding } = self;
        let old = offered_fee(waiting)?;
        let [Coin { denom, amount: offered }] = old.amount.as_slice() else { return None };

        let market = signer.chain.market_gas_price(denom).await.ok()??;
        let fee_at = |amount| GasPrice { amount, denom: denom.clone() }.times(old.gas_limit).ok();
        let offered: Uint128 = offered.parse().ok()?;
        let least = if is_crowded_out { offered.saturating_add(offered) } else { offered };
        let amount = fee_at(market)?.max(least).min(fee_at(bidding.max_price)?);
        if !is_raise(offered, amount) {
            return None;
        }
        let fee = Fee { amount: vec![Coin { denom: denom.clone(), amount: amount.to_string() }], ..old };
        let replacement = signer.with_fee(waiting, fee).await.ok()??;
        (bidding.approve)(&replacement).then_some(replacement.bytes)
    }
}

impl Signer {
    /// A new version of a waiting transaction, if `options` offer more of a coin, or another account now pays.
    ///
    /// # Errors
    /// If that version would fail.
    pub async fn replacement(&self, waiting: &[u8], options: &TxOptions) -> Result<Option<Replacement>> {
        let old = offered_fee(waiting).unwrap_or_default();
        let gas_limit = match options.gas {
            Gas::Auto { .. } => old.gas_limit,
            Gas::Exactly(limit) => limit,
        };
        let fee = Fee { gas_limit, ..self.paying(options.fee.for_gas(gas_limit)?) };
        let offered = |fee: &Fee, denom: &str| {
            fee.amount
                .iter()
                .find(|coin| coin.denom == denom)
                .and_then(|coin| coin.amount.parse::<u128>().ok())
        };
        let is_higher = fee.amount.iter().any(|coin| offered(&fee, &coin.denom) > offered(&old, &coin.denom));
        if is_higher || fee.granter != old.granter { self.with_fee(waiting, fee).await } else { Ok(None) }
    }

    /// None if the transaction's sequence is used by now.
    async fn with_fee(&self, waiting: &[u8], fee: Fee) -> Result<Option<Replacement>> {
        let TxRaw { body_bytes, auth_info_bytes, .. } = TxRaw::decode(waiting).map_err(Error::internal)?;
        let signers = AuthInfo::decode(auth_info_bytes.as_slice()).map_err(Error::internal)?.signer_infos;
        let account = self.account(&mut None).await?;
        let Some(sequence) = signers.first().map(|it| it.sequence).filter(|it| *it >= account.sequence)
        else {
            return Ok(None);
        };
        // The messages may need the coins of the higher fee, or may have missed their deadline by now.
        self.simulate_at(&mut Some(account), body_bytes.clone(), fee.clone(), &|_| {}).await?;

        let Coin { denom, amount } = fee.amount.first().cloned().unwrap_or_default();
        let bytes = self.sign(body_bytes, fee, AccountState { sequence, ..account })?;
        let fee = amount.parse().unwrap_or_default();
        Ok(Some(Replacement { txhash: hash(&bytes), replaces: hash(waiting), fee, denom, bytes }))
    }
}

/// The fee of a signed transaction.
pub fn offered_fee(tx: &[u8]) -> Option<Fee> {
    AuthInfo::decode(TxRaw::decode(tx).ok()?.auth_info_bytes.as_slice()).ok()?.fee
}

fn is_raise(offered: Uint128, fee: Uint128) -> bool {
    offered.checked_mul_floor(MIN_RAISE).is_ok_and(|threshold| fee > threshold)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::vectors::{cases, field};

    #[test]
    fn shared_vectors() {
        for case in cases("fees", "raises") {
            assert_eq!(case["replaces"], is_raise(field(&case, "offered"), field(&case, "fee")), "{case}");
        }
    }
}
