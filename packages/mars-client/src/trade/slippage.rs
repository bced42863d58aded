//! The minimums that a trade accepts.

use cosmwasm_std::{Decimal, Uint128};
use mars_types::treasury::{AssetFloor, BasketReceipt};
use mars_types::{Asset, AssetAmount};

use super::token;
use crate::Result;
use crate::network::Network;

/// What the treasury's assets lack of $1 per USDM. An exit pays that part in XMS.
#[derive(Debug, Clone, PartialEq)]
pub struct Shortfall {
    xms: Asset,
    /// In µUSD.
    missing: Uint128,
    /// In uusdm.
    user_owned: Uint128,
}

impl Shortfall {
    pub fn of(network: &Network, receipt: &BasketReceipt) -> Result<Option<Self>> {
        Ok(Self::paid_in(token(network, "xms")?, receipt))
    }

    fn paid_in(xms: Asset, &BasketReceipt { user_owned, external_high, .. }: &BasketReceipt) -> Option<Self> {
        let missing = user_owned.saturating_sub(external_high);
        (!missing.is_zero()).then_some(Self { xms, missing, user_owned })
    }

    /// The XMS may fall by the slippage of the whole exit. When USDC rises from $0.9998 to $0.9999, the XMS halves
    /// and the seller loses nothing.
    fn least(&self, xms: Uint128, slippage: Decimal) -> Uint128 {
        let allowed = self.user_owned.checked_mul_floor(slippage).unwrap_or(Uint128::MAX);
        xms.checked_multiply_ratio(self.missing.saturating_sub(allowed), self.missing).unwrap_or_default()
    }
}

/// The minimum to accept of each amount. `slippage` is a fraction of 1, and only exits have a `shortfall`.
pub fn floors(expected: &[AssetAmount], shortfall: Option<&Shortfall>, slippage: Decimal) -> Vec<AssetFloor> {
    let floor = |AssetAmount { asset, amount }: &AssetAmount| AssetFloor {
        asset: asset.clone().into(),
        least: match shortfall.filter(|shortfall| shortfall.xms == *asset) {
            Some(shortfall) => shortfall.least(*amount, slippage),
            None => below(*amount, slippage),
        },
    };
    expected.iter().map(floor).collect()
}

/// `expected` less the slippage, rounded down.
pub fn below(expected: Uint128, slippage: Decimal) -> Uint128 {
    expected.mul_floor(Decimal::one().saturating_sub(slippage))
}

/// The amount that is `cost` after the slippage is deducted, rounded down.
pub fn above(cost: Uint128, slippage: Decimal) -> Uint128 {
    cost.checked_div_floor(Decimal::one().saturating_sub(slippage)).unwrap_or(Uint128::MAX)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn slippage_is_rounded_down() {
        let (thousand, half) = (Uint128::new(1_000), Decimal::permille(5));
        assert_eq!([below(thousand, half), above(thousand, half)].map(|it| it.u128()), [995, 1_005]);
        assert_eq!(
            [below(thousand, Decimal::one()), above(thousand, Decimal::one())],
            [Uint128::zero(), Uint128::MAX]
        );
    }

    use crate::vectors::{cases, field};

    #[test]
    fn shared_vectors() {
        for case in cases("ways", "exit_minimums") {
            let amount = |denom| AssetAmount {
                asset: Asset::Native(String::from(denom)),
                amount: field(&case, denom),
            };
            let receipt = BasketReceipt {
                usdm: Uint128::zero(),
                paid: vec![amount("usdc"), amount("xms")],
                external_high: field(&case, "external_high"),
                user_owned: field(&case, "user_owned"),
                remaining: None,
            };
            let shortfall = Shortfall::paid_in(Asset::Native("xms".into()), &receipt);
            let floors = floors(&receipt.paid, shortfall.as_ref(), Decimal::bps(field(&case, "tolerance")));
            let least: Vec<_> = floors.iter().map(|floor| floor.least).collect();
            assert_eq!(json!(least), case["least"], "{case}");
        }
    }
}
