//! Signs a waiting transaction again at a higher fee.
//!
//! A replacement has the same body and sequence. So the chain executes at most one version, and all versions expire
//! after the same block.

use cosmrs::proto::cosmos::base::v1beta1::Coin;
use cosmrs::proto::cosmos::tx::v1beta1::{AuthInfo, Fee, TxRaw};
use cosmwasm_std::{Decimal, Uint128};
use prost::Message;

use super::{AccountState, Signer, hash};
use crate::network::GasPrice;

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
        let TxRaw { body_bytes, auth_info_bytes, .. } = TxRaw::decode(waiting).ok()?;
        let auth = AuthInfo::decode(auth_info_bytes.as_slice()).ok()?;
        let (sequence, old) = (auth.signer_infos.first()?.sequence, auth.fee?);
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

        let account = signer.account(&mut None).await.ok().filter(|account| account.sequence <= sequence)?;
        // The messages may need the coins of the higher fee, or may have missed their deadline by now.
        signer.simulate_at(&mut Some(account), body_bytes.clone(), fee.clone(), &|_| {}).await.ok()?;

        let bytes = signer.sign(body_bytes, fee, AccountState { sequence, ..account }).ok()?;
        let replacement =
            Replacement { txhash: hash(&bytes), replaces: hash(waiting), fee: amount, denom: denom.clone() };
        (bidding.approve)(&replacement).then_some(bytes)
    }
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
