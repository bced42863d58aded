//! What waits for an account in the launch contracts, the reward contracts and the bridges.

use cosmwasm_std::Uint128;
use mars_client::chain::together;
use mars_client::network::names::{BRIDGE, GENESIS, SALE};
use mars_client::protocol::list::PAGE;
use mars_client::trade::token;
use mars_types::bridge::{self, OwedEntry, OwedResponse};
use mars_types::fixed_income::DAY;
use mars_types::gateway::OutboxResponse;
use mars_types::incentives::{DaysResponse, MAX_DAYS};
use mars_types::raise::DepositResponse;
use mars_types::{Asset, AssetAmount, RefusalCode, Simulation};
use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::context::Context;
use crate::contracts::raise::terms::{genesis_terms, sale_terms};
use crate::failure::Failure;

/// A deposit in the genesis event or the sale.
#[derive(Serialize)]
pub struct Raise {
    pub contract: &'static str,
    pub asset: Asset,
    pub deposit: Uint128,
    /// None until the event has ended.
    pub claimable: Option<Payout>,
}

/// The receipts of both contracts fit this.
#[derive(Deserialize, Serialize)]
pub struct Payout {
    /// In the deposit's asset.
    pub refund: Uint128,
    #[serde(default)]
    pub usdm: Uint128,
    /// XMS that is paid at once.
    #[serde(default)]
    pub bonus: Uint128,
    /// XMS that vests.
    pub vesting: Uint128,
}

/// A day whose trading reward is unclaimed.
#[derive(Serialize)]
pub struct TradingReward {
    pub day: u32,
    /// None while it cannot be claimed, as before the day ends.
    pub xms: Option<Uint128>,
}

#[derive(Serialize)]
pub struct Membership {
    pub token_id: String,
    /// In uxms.
    pub reward: Uint128,
}

/// Leaves out a deposit whose payout has been claimed.
pub async fn raises(context: &Context, account: &str) -> Result<Vec<Raise>, Failure> {
    let deployed = [GENESIS, SALE].into_iter().filter(|contract| is_deployed(context, contract));
    let raises = together(deployed.map(|contract| raise(context, account, contract))).await?;
    Ok(raises.into_iter().flatten().collect())
}

async fn raise(context: &Context, account: &str, contract: &'static str) -> Result<Option<Raise>, Failure> {
    let DepositResponse { amount: deposit, .. } =
        context.ask(contract, &json!({"account": {"address": account}})).await?;
    if deposit.is_zero() {
        return Ok(None);
    }
    let claim: Simulation<Payout> =
        context.ask(contract, &json!({"simulate_claim": {"address": account}})).await?;
    let claimable = match claim.result() {
        Ok(payout) => Some(payout),
        Err(refusal) if refusal.code == RefusalCode::WrongStatus => None,
        Err(refusal) if matches!(refusal.code, RefusalCode::Claimed | RefusalCode::TooSmall) => {
            return Ok(None);
        }
        Err(refusal) => return Err(Failure::would_refuse(refusal)),
    };
    let asset = match contract {
        GENESIS => genesis_terms(context).await?.asset,
        _ => sale_terms(context).await?.asset,
    };
    Ok(Some(Raise { contract, asset, deposit, claimable }))
}

/// Covers today, and the days that `tx incentives claim-trades` claims by default.
pub async fn trading_rewards(
    context: &Context,
    account: &str,
    now: u64,
) -> Result<Vec<TradingReward>, Failure> {
    let (today, incentives) = (u32::try_from(now / DAY).unwrap_or(u32::MAX), context.incentives());
    let lists = [vec![today], (0..today).rev().take(MAX_DAYS).collect()];
    let lists = together(lists.map(|days| incentives.days(days, Some(account.into())))).await?;
    let days = lists.into_iter().flat_map(|DaysResponse { days }| days);
    let unclaimed = days.filter(|it| !it.claimed && !it.own_fees.is_zero()).map(|it| it.day);
    // Day by day, because one that pays nothing would fail a claim of all.
    together(unclaimed.map(|day| async move {
        let claim = incentives.simulate_claim_trades(account.into(), vec![day]).await?;
        Ok(TradingReward { day, xms: claim.receipt.map(|receipt| receipt.amount) })
    }))
    .await
}

pub async fn memberships(context: &Context, account: &str) -> Result<Vec<Membership>, Failure> {
    let tokens = context.membership().tokens_of(Some(account)).await?;
    // Each reward takes a query.
    let has_rewards = !tokens.is_empty()
        && context
            .membership()
            .all_drops()
            .await?
            .iter()
            .filter_map(|it| it.reward)
            .any(|it| !it.left.is_zero());
    together(tokens.into_iter().map(|token_id| async move {
        let mut reward = Uint128::zero();
        if has_rewards {
            reward = context.membership().reward(token_id.clone()).await?.waiting;
        }
        Ok(Membership { token_id, reward })
    }))
    .await
}

/// The refunds in the account's outbox.
pub async fn outbox(context: &Context, account: &str) -> Result<Vec<AssetAmount>, Failure> {
    let OutboxResponse { address, .. } = context.gateway().outbox(account.into()).await?;
    let coins = context.coins_of(context.chain(), address.as_str()).await?.into_iter().map(|coin| {
        Ok(AssetAmount {
            amount: coin.amount.parse().map_err(Failure::internal)?,
            asset: Asset::Native(coin.denom),
        })
    });
    coins.collect()
}

pub async fn bridge_refunds(context: &Context, account: &str) -> Result<Vec<AssetAmount>, Failure> {
    let refunds = ["usdm", "xms"].map(|name| async move {
        let address = context.contract(name)?;
        let after = |last: Option<&OwedEntry>| bridge::QueryMsg::Owed {
            token: address.into(),
            start_after: last.map(|last| last.owner.to_string()),
            limit: PAGE,
        };
        let owed =
            context.chain().list(context.contract(BRIDGE)?, after, |page: OwedResponse| page.owed).await?;
        let (own, asset) =
            (owed.iter().find(|it| it.owner.as_str() == account), token(context.network(), name)?);
        Ok::<_, Failure>(own.map(|own| AssetAmount { asset, amount: own.amount }))
    });
    Ok(together(refunds).await?.into_iter().flatten().collect())
}

/// The labels of the campaigns that have not ended. Only their lists, which are not on the chain, say who can claim.
pub async fn open_airdrops(context: &Context, now: u64) -> Result<Vec<String>, Failure> {
    let campaigns = context.airdrop().all_campaigns().await?;
    Ok(campaigns.into_iter().filter(|it| now < it.end && !it.left.is_zero()).map(|it| it.label).collect())
}

/// A network need not have every contract, or any.
pub fn is_deployed(context: &Context, contract: &str) -> bool {
    context.network_file().is_ok_and(|network| network.contract(contract).is_ok())
}
