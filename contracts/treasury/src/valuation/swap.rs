//! The part of the swap contract's interface that the treasury uses. Declaring minimal local types keeps the
//! unused ones out of the wasm binary.

use cosmwasm_std::{Addr, Coin, CosmosMsg, QuerierWrapper, StdResult, Uint128};
use mars_access::{query, tokens};
use mars_types::swap::{ObserveResponse, PoolAsset};
use mars_types::treasury::Position;
use mars_types::{PriceBand, Refusal, Simulation};
use serde::{Deserialize, Serialize};

use crate::error::ContractError;

#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
enum SwapQuery<'a> {
    Pool {
        pool: u32,
    },
    Observe {
        pools: &'a [u32],
        windows: &'a [u64],
    },
    SimulateProvide {
        pool: u32,
        amounts: &'a [Uint128],
        #[serde(skip_serializing_if = "Option::is_none")]
        sender: Option<&'a Addr>,
    },
    SimulateWithdraw {
        pool: u32,
        lp: Uint128,
    },
}

#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
enum SwapMsg<'a> {
    Provide {
        pool: u32,
        amounts: &'a [Uint128],
        min_lp: Uint128,
        deadline: u64,
    },
    /// Withdraws liquidity. Sent as a cw20 hook with the LP tokens.
    Withdraw {
        pool: u32,
        min_outs: &'a [Uint128],
        deadline: u64,
    },
}

/// A pool's state in the current block.
#[derive(Deserialize)]
pub struct Pool {
    pub kind: PoolKind,
    pub assets: Vec<PoolAsset>,
    pub lp_token: Addr,
    pub lp_supply: Uint128,
    pub reserves: Vec<Uint128>,
    pub prices: Vec<PriceBand>,
}

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PoolKind {
    ConstantProduct {},
    Stable {},
}

/// LP tokens and asset amounts from adding or withdrawing liquidity.
#[derive(Deserialize)]
pub struct Receipt {
    pub lp: Uint128,
    /// LP tokens permanently locked, in base units. Nonzero only for a pool's initial deposit.
    #[serde(default)]
    pub locked: Uint128,
    pub amounts: Vec<Uint128>,
}

pub fn pool(querier: QuerierWrapper, swap: &Addr, pool: u32) -> Result<Pool, ContractError> {
    Ok(query(querier, swap, &SwapQuery::Pool { pool })?)
}

/// Queries pool state and TWAPs as of the end of the previous block.
pub fn observe(
    querier: QuerierWrapper,
    swap: &Addr,
    pools: &[u32],
    windows: &[u64],
) -> Result<ObserveResponse, ContractError> {
    Ok(query(querier, swap, &SwapQuery::Observe { pools, windows })?)
}

/// Simulates providing these amounts in the current block. `sender` is required if the pool is reserved for
/// the treasury.
pub fn simulate_provide(
    querier: QuerierWrapper,
    swap: &Addr,
    pool: u32,
    amounts: &[Uint128],
    sender: Option<&Addr>,
) -> Result<Receipt, ContractError> {
    Ok(simulate(querier, swap, &SwapQuery::SimulateProvide { pool, amounts, sender })??)
}

/// Simulates withdrawing these LP tokens in the current block.
pub fn simulate_withdraw(
    querier: QuerierWrapper,
    swap: &Addr,
    pool: u32,
    lp: Uint128,
) -> Result<Result<Receipt, Refusal>, ContractError> {
    simulate(querier, swap, &SwapQuery::SimulateWithdraw { pool, lp })
}

fn simulate(
    querier: QuerierWrapper,
    swap: &Addr,
    message: &SwapQuery,
) -> Result<Result<Receipt, Refusal>, ContractError> {
    let response: Simulation<Receipt> = query(querier, swap, message)?;
    Ok(response.result())
}

pub fn provide(
    swap: &Addr,
    pool: u32,
    amounts: &[Uint128],
    min_lp: Uint128,
    deadline: u64,
    funds: Vec<Coin>,
) -> StdResult<CosmosMsg> {
    tokens::execute(swap, &SwapMsg::Provide { pool, amounts, min_lp, deadline }, funds)
}

pub fn withdraw(
    position: &Position,
    lp: Uint128,
    min_outs: &[Uint128],
    deadline: u64,
) -> StdResult<CosmosMsg> {
    let Position { swap, pool, lp_token, .. } = position;
    tokens::send(lp_token, swap, lp, &SwapMsg::Withdraw { pool: *pool, min_outs, deadline })
}

#[cfg(test)]
mod tests {
    use cosmwasm_std::{from_json, to_json_vec};
    use mars_types::swap::{Cw20HookMsg, ExecuteMsg, QueryMsg};

    use super::*;

    #[test]
    fn messages_match_the_swap_contract_api() {
        let (pool, lp, amounts) = (3, Uint128::new(7), vec![Uint128::new(1), Uint128::new(2)]);
        let sender = Addr::unchecked("treasury");
        let given = Some(sender.to_string());
        for (message, expected) in [
            (SwapQuery::Pool { pool }, QueryMsg::Pool { pool }),
            (
                SwapQuery::Observe { pools: &[1, 2], windows: &[1_800] },
                QueryMsg::Observe { pools: vec![1, 2], windows: vec![1_800] },
            ),
            (
                SwapQuery::SimulateProvide { pool, amounts: &amounts, sender: Some(&sender) },
                QueryMsg::SimulateProvide {
                    pool,
                    amounts: amounts.clone(),
                    min_lp: None,
                    deadline: None,
                    sender: given,
                },
            ),
            (
                SwapQuery::SimulateWithdraw { pool, lp },
                QueryMsg::SimulateWithdraw { pool, lp, min_outs: None, deadline: None },
            ),
        ] {
            assert_eq!(from_json::<QueryMsg>(to_json_vec(&message).unwrap()).unwrap(), expected);
        }
        let message = SwapMsg::Provide { pool, amounts: &amounts, min_lp: lp, deadline: 9 };
        let expected =
            ExecuteMsg::Provide { pool, amounts: amounts.clone(), min_lp: lp, deadline: 9, recipient: None };
        assert_eq!(from_json::<ExecuteMsg>(to_json_vec(&message).unwrap()).unwrap(), expected);
        let message = SwapMsg::Withdraw { pool, min_outs: &amounts, deadline: 9 };
        let expected =
            Cw20HookMsg::Withdraw { pool, min_outs: amounts.clone(), deadline: 9, recipient: None };
        assert_eq!(from_json::<Cw20HookMsg>(to_json_vec(&message).unwrap()).unwrap(), expected);
    }
}
