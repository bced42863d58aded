//! An account's spendable balance.

use cosmwasm_std::Uint128;
use futures_util::try_join;
use mars_types::AssetUnchecked;

use crate::{Mars, Result};

/// More than the gas limit of any trade.
const TRADE_GAS: u64 = 2_500_000;

/// The sender's balance of an asset.
pub struct Funds {
    pub balance: Uint128,
    /// The amount reserved for a fee in this asset.
    pub fee: Uint128,
}

impl Funds {
    pub async fn query(mars: &Mars, account: &str, asset: &AssetUnchecked) -> Result<Self> {
        let denom = mars.coins().denom(asset);
        let fee = async {
            match mars.network().fees.fee_tokens.iter().find(|fee| Some(&fee.denom) == denom.as_ref()) {
                Some(fee) if mars.chain().balance(account, &fee.denom).await?.amount != "0" => {
                    fee.gas_price()?.times(TRADE_GAS)
                }
                _ => Ok(Uint128::zero()),
            }
        };
        let (balance, fee) = try_join!(mars.coins().balance(mars.chain(), account, asset), fee)?;
        Ok(Self { balance, fee })
    }

    /// The amount to send for something that costs `cost` now and may cost up to `max`. An account that has
    /// enough for the cost must not fail for lack of the margin, or because the margin takes its fee.
    pub fn affordable(&self, cost: Uint128, max: Uint128) -> Uint128 {
        if self.balance >= cost { max.min(self.balance.saturating_sub(self.fee).max(cost)) } else { max }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_margin_gives_way_to_the_fee() {
        let sent = |balance: u128| {
            let funds = Funds { balance: balance.into(), fee: Uint128::new(3) };
            funds.affordable(Uint128::new(100), Uint128::new(110)).u128()
        };
        assert_eq!([200, 110, 102, 99].map(sent), [110, 107, 100, 110]);
    }
}
