//! Creates pools, and provides and withdraws their liquidity. A withdrawal pro rata needs no prices, and has no limit.

use cosmwasm_std::Uint128;
use cw20::{Cw20ExecuteMsg, Expiration};
use mars_types::swap::{
    Cw20HookMsg, ExecuteMsg, NewPool, PoolResponse, ProvideReceipt, QueryMsg, WithdrawReceipt,
};
use mars_types::{AssetAmount, AssetUnchecked};

use super::Swap;
use crate::network::amount::Amount;
use crate::network::names::SWAP;
use crate::plan::{Planned, Planner, Reason, Sender};
use crate::proto::cosmos::base::v1beta1::Coin;
use crate::trade::{Limits, Order, Prices, below, deposit_loss, withdrawal_loss};
use crate::tx::message;
use crate::{Any, Result};

/// A call of the swap contract that takes coins and tokens together.
#[derive(Debug, Clone, Copy)]
pub struct Deposit<'a> {
    pub sender: &'a str,
    /// The contract's address.
    pub swap: &'a str,
    pub amounts: &'a [AssetAmount],
}

impl Deposit<'_> {
    /// An allowance for each token that is not zero, and then `msg` with the coins.
    pub fn messages(self, msg: &ExecuteMsg) -> Result<Vec<Any>> {
        let (mut messages, mut funds) = (vec![], vec![]);
        for &AssetAmount { ref asset, amount } in self.amounts.iter().filter(|it| !it.amount.is_zero()) {
            match asset.clone().into() {
                AssetUnchecked::Native(denom) => funds.push(Coin { denom, amount: amount.to_string() }),
                AssetUnchecked::Cw20(token) => {
                    // Without an expiry, that of an earlier allowance would apply, which may have passed.
                    let expires = Some(Expiration::Never {});
                    let allow =
                        Cw20ExecuteMsg::IncreaseAllowance { spender: self.swap.into(), amount, expires };
                    messages.push(message::execute(self.sender, &token, &allow, vec![])?);
                }
            }
        }
        messages.push(message::execute(self.sender, self.swap, msg, funds)?);
        Ok(messages)
    }
}

/// LP tokens to burn.
#[derive(Debug, Clone)]
pub struct Withdrawal {
    pub lp: Uint128,
    /// The only asset to get. Without one, it is pro rata.
    pub one: Option<AssetUnchecked>,
}

impl Swap<'_> {
    /// `amounts` are in the order of the pool's assets, and the limits' minimum is in LP tokens.
    pub async fn provide(
        self,
        sender: &Sender,
        pool: &PoolResponse,
        amounts: &[AssetAmount],
        limits: &Limits,
        deadline: u64,
    ) -> Planned<ProvideReceipt> {
        let mut plan = Planner::new(self.mars, &sender.address);
        let values: Vec<Uint128> = amounts.iter().map(|each| each.amount).collect();
        let (id, min_lp) = (pool.pool, limits.min_out);
        let query = QueryMsg::SimulateProvide {
            pool: id,
            amounts: values.clone(),
            min_lp,
            deadline: None,
            sender: None,
        };
        let receipt: ProvideReceipt = plan.receipt(self.query(&query).await?)?;
        let loss = deposit_loss(&plan.prices_in(pool, limits).await?, pool, &values, receipt.lp);
        plan.check_pool(loss, limits)?;
        let min_lp = match min_lp {
            Some(own) => plan.raise_minimum(
                own,
                limits.pool_floor(loss, receipt.lp),
                AssetUnchecked::cw20(&pool.lp_token),
            ),
            None => below(receipt.lp, limits.slippage),
        };
        let provide = ExecuteMsg::Provide { pool: id, amounts: values, min_lp, deadline, recipient: None };
        plan.messages = Deposit { sender: &sender.address, swap: self.mars.contract(SWAP)?, amounts }
            .messages(&provide)?;
        Ok(plan.finish(receipt))
    }

    pub async fn withdraw(
        self,
        order: Order<'_>,
        pool: &PoolResponse,
        withdrawal: Withdrawal,
        limits: &Limits,
    ) -> Planned<WithdrawReceipt> {
        let mut plan = Planner::new(self.mars, &order.sender);
        let (Order { deadline, recipient, gift, .. }, Withdrawal { lp, one }, id) =
            (order, withdrawal, pool.pool);
        let query = match one.clone() {
            None => QueryMsg::SimulateWithdraw { pool: id, lp, min_outs: None, deadline: None },
            Some(asset) => {
                QueryMsg::SimulateWithdrawOne { pool: id, lp, asset, min_out: None, deadline: None }
            }
        };
        let receipt: WithdrawReceipt = plan.receipt(self.query(&query).await?)?;
        let min_outs: Vec<Uint128> = receipt.amounts.iter().map(|out| below(*out, limits.slippage)).collect();
        let hook = match one {
            None => Cw20HookMsg::Withdraw { pool: id, min_outs, deadline, recipient },
            Some(asset) => {
                let loss = withdrawal_loss(&plan.prices_in(pool, limits).await?, pool, lp, &receipt.amounts);
                plan.check_pool(loss, limits)?;
                let min_out = min_outs.into_iter().max().unwrap_or_default();
                Cw20HookMsg::WithdrawOne { pool: id, asset, min_out, deadline, recipient }
            }
        };
        plan.pay(SWAP, &AssetUnchecked::cw20(&pool.lp_token), lp, &hook)?;
        plan.finish_checked(receipt, gift, Some(self.mars.chain())).await
    }

    /// Pays the creation fee if it is within `max_fee`, and expects that fee. Without a maximum it pays nothing, and a
    /// failed query does not stop it: the chain decides, because an earlier allowance may cover the fee.
    pub async fn create_pool(
        self,
        sender: &Sender,
        pool: NewPool,
        assets: Vec<AssetUnchecked>,
        max_fee: Option<&Amount>,
    ) -> Planned<Option<AssetAmount>> {
        let mut plan = Planner::new(self.mars, &sender.address);
        let fee = match self.creation_fee(&sender.address).await {
            Err(_) if max_fee.is_none() => None,
            fee => fee?,
        };
        let paid = fee.as_ref().zip(max_fee);
        if let Some((fee, max)) = paid
            && (AssetAmount::from(max).asset != fee.asset || max.value < fee.amount)
        {
            return Err(plan.decline(Reason::CreationFee { fee: fee.clone(), max: max.clone() }));
        }
        let amounts = paid.map_or(&[][..], |(fee, _)| std::slice::from_ref(fee));
        let deposit = Deposit { sender: &sender.address, swap: self.mars.contract(SWAP)?, amounts };
        plan.messages = deposit.messages(&ExecuteMsg::CreatePool { pool, assets })?;
        Ok(plan.finish(fee))
    }

    /// The owner pays none.
    async fn creation_fee(self, sender: &str) -> Result<Option<AssetAmount>> {
        let Some(fee) = self.config().await?.creation_fee.filter(|fee| !fee.amount.is_zero()) else {
            return Ok(None);
        };
        Ok((self.ownership().await?.owner.as_deref() != Some(sender)).then_some(fee))
    }
}

impl Planner<'_> {
    async fn prices_in(&mut self, pool: &PoolResponse, limits: &Limits) -> Result<Prices> {
        let assets: Vec<_> = pool.assets.iter().map(|entry| entry.asset.clone()).collect();
        self.prices(&assets, limits).await
    }
}
