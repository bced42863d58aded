//! What the keeper can do with the collateral that it takes.

use cosmwasm_std::Uint128;
use mars_client::protocol::{pauses, pools};
use mars_client::trade::route::{self, Goal};
use mars_client::{Any, Result};
use mars_types::swap::{self, PoolResponse, SwapReceipt};
use mars_types::treasury::{self, MintReceipt};
use mars_types::{Asset, Simulation};

use super::payment::{DEADLINE, Payment, less_slippage};
use super::sum;
use crate::tick::Tick;

/// The buyers of one asset.
pub struct Market<'a> {
    tick: Tick<'a>,
    asset: Asset,
    usdm: Asset,
    pools: Vec<PoolResponse>,
    /// What the asset's backing cap leaves for mints. None if the treasury has paused or delisted the asset.
    room: Option<Uint128>,
    /// Whether other sales are sent at the same time, and move the price. A sale then only has to recover its payment.
    has_company: bool,
}

pub struct Sale {
    pub message: Any,
    /// At today's price, less slippage, in uusdm.
    pub min_out: Uint128,
}

impl<'a> Market<'a> {
    pub async fn query(tick: Tick<'a>, asset: &Asset, usdm: &Asset, has_company: bool) -> Result<Self> {
        let pools = pools::known(tick.mars, &[asset.clone().into()]).await?;
        let pools =
            route::unpaused(&pools, &pools::pauses(tick.chain(), tick.contract("swap")?, &pools).await?);
        let known = tick.treasury().assets().await?;
        let is_paused = pauses::is_asset_paused(tick.mars, asset.clone().into()).await?;
        let entry = known.assets.iter().find(|entry| entry.listed && entry.asset == *asset && !is_paused);
        let room = entry.map(|entry| entry.cap.saturating_sub(entry.held));
        Ok(Self { tick, asset: asset.clone(), usdm: usdm.clone(), pools, room, has_company })
    }

    /// Whether to keep collateral that cannot be sold now. A balance that does not cover the debt is saved for
    /// payments with a sale, unless the treasury has no room for this collateral. An asset that the treasury has
    /// paused or delisted, such as a stranded IBC coin, may be worth far less than its price.
    pub fn may_hold(&self, payment: &Payment, covers_debt: bool) -> bool {
        self.room.is_some_and(|room| covers_debt || room < payment.min_taken)
    }

    /// One sale of all the collateral, if its price recovers each payment. No loan's bonus pays for another's loss.
    pub async fn sale(&self, payments: &[Payment]) -> Result<Option<Sale>> {
        let amount = sum(payments, |it| it.min_taken);
        let recovers = |sale: &Sale, it: &Payment| {
            sale.min_out
                .checked_multiply_ratio(it.min_taken, amount)
                .is_ok_and(|part| part >= it.receipt.paid)
        };
        let enough = if self.has_company { sum(payments, |it| it.receipt.paid) } else { Uint128::MAX };
        Ok(self.best_sale(amount, enough).await?.filter(|sale| payments.iter().all(|it| recovers(sale, it))))
    }

    /// Minting with the asset or swapping it, whichever pays more USDM. The message demands no more than `enough`.
    async fn best_sale(&self, amount: Uint128, enough: Uint128) -> Result<Option<Sale>> {
        let Self { tick, asset, usdm, pools, .. } = self;
        let (offer, deadline) = (|| asset.clone().into(), tick.now.saturating_add(DEADLINE));
        let mut sales = vec![];
        let mint = treasury::QueryMsg::SimulateMint { asset: offer(), amount, min_out: None, deadline: None };
        if let Some(minted) = tick.treasury().query::<Simulation<MintReceipt>>(&mint).await?.receipt {
            let min_out = less_slippage(minted.usdm);
            let hook =
                treasury::Cw20HookMsg::Mint { min_out: min_out.min(enough), deadline, recipient: None };
            sales.push(Sale { message: tick.pay("treasury", &hook, asset, amount.u128())?, min_out });
        }
        if let Some(best) = route::best(pools, &offer(), &usdm.clone().into(), Goal::Sell(amount.u128())) {
            let route = best.hops;
            let sell = swap::QueryMsg::SimulateSwap {
                offer: offer(),
                amount,
                route: route.clone(),
                min_out: None,
                deadline: None,
            };
            if let Some(sold) = tick.swap().query::<Simulation<SwapReceipt>>(&sell).await?.receipt {
                let min_out = less_slippage(sold.ask.amount);
                let hook = swap::Cw20HookMsg::Swap {
                    route,
                    min_out: min_out.min(enough),
                    deadline,
                    recipient: None,
                    miner: None,
                };
                sales.push(Sale { message: tick.pay("swap", &hook, asset, amount.u128())?, min_out });
            }
        }
        Ok(sales.into_iter().max_by_key(|sale| sale.min_out))
    }
}
