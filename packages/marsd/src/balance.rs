//! What an account can pay.

use cosmwasm_std::Uint128;
use cw20::{BalanceResponse, Cw20QueryMsg};
use mars_client::chain::Chain;
use mars_types::AssetUnchecked;

use crate::failure::Failure;

pub async fn balance(chain: &Chain, asset: &AssetUnchecked, account: &str) -> Result<Uint128, Failure> {
    match asset {
        AssetUnchecked::Native(denom) => {
            chain.balance(account, denom).await?.amount.parse().map_err(Failure::internal)
        }
        AssetUnchecked::Cw20(token) => {
            let query = Cw20QueryMsg::Balance { address: account.into() };
            Ok(chain.smart::<BalanceResponse>(token, &query).await?.balance)
        }
    }
}

/// What to send for something that costs `cost` now and may cost up to `max`. An account that has enough for the
/// cost must not fail for lack of the margin.
pub fn affordable(cost: Uint128, max: Uint128, balance: Uint128) -> Uint128 {
    if balance >= cost { max.min(balance) } else { max }
}
