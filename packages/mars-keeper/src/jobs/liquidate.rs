//! Liquidates late or undercollateralized loans. Where it can, the keeper turns the collateral back into USDM
//! in the same transaction, so that its balance lasts through a crash.

use cosmwasm_std::{Addr, Uint128};
use mars_client::coins::Coins;
use mars_client::contracts::{pauses, pools};
use mars_client::trade::route::{self, Goal};
use mars_client::{Error, Result};
use mars_math::bps_of_floor;
use mars_types::fixed_income::{Cw20HookMsg, LiquidateReceipt, QueryMsg};
use mars_types::swap::{self, SwapReceipt};
use mars_types::treasury::{self, AssetsResponse, MintReceipt};
use mars_types::{Asset, RefusalCode, Simulation};

use super::{Call, Message, View};
use crate::loans::{self, CONTRACT, Troubled};

/// Time until the call expires, seconds.
const DEADLINE: u64 = 60;
/// The balance reserved for fees if the keeper pays them in USDM, in uusdm.
const FEE_RESERVE: Uint128 = Uint128::new(10_000_000);

/// One payment of at most `max_usdm` for each kind of collateral. A second one would have to be planned at the prices
/// that the first sale leaves behind.
pub async fn due(view: View<'_>, account: &str, max_usdm: Uint128, fee_denom: &str) -> Result<Vec<Call>> {
    let troubled = loans::troubled(view).await?;
    let usdm = Asset::Cw20(Addr::unchecked(view.address("usdm")?));
    let mut left = Uint128::new(view.balance(account, &usdm).await?);
    if Coins::of(view.network).denom(&usdm.clone().into()).as_deref() == Some(fee_denom) {
        left = left.saturating_sub(FEE_RESERVE);
    }
    let min = troubled.iter().map(|it| it.min_part.min(it.loan.due)).min().unwrap_or_default();
    if left < min {
        return Err(Error::Config(format!(
            "{account} has {left} uusdm to liquidate with, and needs at least {min}"
        )));
    }
    let total = troubled.iter().fold(Uint128::zero(), |sum, it| sum.saturating_add(it.loan.due));
    let (mut calls, mut served) = (vec![], vec![]);
    for troubled in &troubled {
        let (asset, max) = (&troubled.loan.asset, left.min(max_usdm));
        if max.is_zero() || served.contains(&asset) {
            continue;
        }
        let Some(receipt) = simulate(view, troubled, max).await? else { continue };
        let min_taken = less_slippage(receipt.taken);
        let value = troubled.collateral.value(min_taken).unwrap_or_default();
        if value <= receipt.paid.u128() {
            continue;
        }
        let (amount, borrower) = (payment(&receipt, max), &troubled.loan.borrower);
        let hook = Cw20HookMsg::Liquidate {
            date: troubled.date,
            asset: asset.clone().into(),
            borrower: borrower.to_string(),
            min_taken,
            deadline: view.now.saturating_add(DEADLINE),
            recipient: None,
        };
        let mut messages = vec![Message::new(CONTRACT, &hook)?.paying(&usdm, amount.u128())];
        let sale =
            best_sale(view, asset, min_taken, &usdm).await?.filter(|sale| sale.min_out >= receipt.paid);
        // Behind the speed limit a sale soon pays, and many small loans would empty the key just like a large one.
        let needed = if troubled.collateral.is_held_up() { total } else { troubled.loan.due };
        if sale.is_none()
            && (is_bonus_growing(troubled, &receipt)
                || !may_hold(view, asset, min_taken, left >= needed).await?)
        {
            continue;
        }
        let worth = sale.as_ref().map_or(value.into(), |sale| sale.min_out);
        let then = if sale.is_some() { "sold" } else { "kept, because nobody pays enough for it" };
        messages.extend(sale.map(|sale| sale.message));
        let why =
            format!("the loan of {borrower} can be liquidated for {amount} uusdm; its collateral is {then}");
        calls.push(Call { messages, why, reward: worth.saturating_sub(receipt.paid) });
        left = left.saturating_sub(amount);
        served.push(asset);
    }
    Ok(calls)
}

/// A sound loan can wait until its bonus pays for a sale. Keeping its collateral sooner would tie up the USDM that
/// a crash needs.
fn is_bonus_growing(troubled: &Troubled, receipt: &LiquidateReceipt) -> bool {
    let (paid, value) = (receipt.paid.u128(), troubled.collateral.value(receipt.taken).unwrap_or_default());
    // One basis point allows for rounding.
    let full = troubled.full_bonus.and_then(|bonus| bps_of_floor(paid, bonus.u128().saturating_sub(1)).ok());
    full.is_some_and(|full| value.saturating_sub(paid) < full)
}

/// Whether to keep collateral that cannot be sold now. A balance that does not cover the debt is saved for payments
/// with a sale, unless the treasury has no room for this collateral. An asset that the treasury has paused or
/// delisted, such as a stranded IBC coin, may be worth far less than its price.
async fn may_hold(view: View<'_>, asset: &Asset, taken: Uint128, covers_debt: bool) -> Result<bool> {
    let known: AssetsResponse = view.ask("treasury", &treasury::QueryMsg::Assets {}).await?;
    let is_paused = pauses::is_asset_paused(view.chain, view.network, asset.clone().into()).await?;
    let entry = known.assets.iter().find(|entry| entry.listed && entry.asset == *asset);
    Ok(!is_paused && entry.is_some_and(|entry| covers_debt || entry.cap.saturating_sub(entry.held) < taken))
}

/// The largest payment up to `max` that the contract accepts.
async fn simulate(view: View<'_>, troubled: &Troubled, max: Uint128) -> Result<Option<LiquidateReceipt>> {
    let query = |usdm| QueryMsg::SimulateLiquidate {
        date: troubled.date,
        asset: troubled.loan.asset.clone().into(),
        borrower: troubled.loan.borrower.to_string(),
        usdm,
    };
    match view.ask::<Simulation<LiquidateReceipt>>(CONTRACT, &query(max)).await?.result() {
        // A partial repayment must not leave dust.
        Err(refusal) if refusal.code == RefusalCode::TooSmall => {
            view.simulate(CONTRACT, &query(max.saturating_sub(troubled.min_part))).await
        }
        simulated => Ok(simulated.ok()),
    }
}

/// A late loan's debt grows every second, and dust cannot remain. A full repayment therefore sends 1% extra,
/// and the contract refunds the excess.
fn payment(receipt: &LiquidateReceipt, max: Uint128) -> Uint128 {
    if receipt.paid < receipt.most {
        return receipt.paid;
    }
    receipt.paid.saturating_add(receipt.paid / Uint128::new(100)).min(max)
}

/// Deducts 0.5% for slippage.
fn less_slippage(amount: Uint128) -> Uint128 {
    amount.multiply_ratio(995u128, 1_000u128)
}

struct Sale {
    message: Message,
    /// uusdm.
    min_out: Uint128,
}

/// Minting with the asset or swapping it, whichever pays more USDM.
async fn best_sale(view: View<'_>, asset: &Asset, amount: Uint128, usdm: &Asset) -> Result<Option<Sale>> {
    let (offer, deadline) = (|| asset.clone().into(), view.now.saturating_add(DEADLINE));
    let mut sales = vec![];
    let mint = treasury::QueryMsg::SimulateMint { asset: offer(), amount, min_out: None, deadline: None };
    if let Some(minted) = view.simulate::<MintReceipt>("treasury", &mint).await? {
        let min_out = less_slippage(minted.usdm);
        let hook = treasury::Cw20HookMsg::Mint { min_out, deadline, recipient: None };
        sales.push(Sale { message: Message::new("treasury", &hook)?.paying(asset, amount.u128()), min_out });
    }
    let pools = pools::known(view.chain, view.network, &[offer()]).await?;
    let pools = route::unpaused(&pools, &pools::pauses(view.chain, view.address("swap")?, &pools).await?);
    if let Some(best) = route::best(&pools, &offer(), &usdm.clone().into(), Goal::Sell(amount.u128())) {
        let route = best.hops;
        let sell = swap::QueryMsg::SimulateSwap {
            offer: offer(),
            amount,
            route: route.clone(),
            min_out: None,
            deadline: None,
        };
        if let Some(sold) = view.simulate::<SwapReceipt>("swap", &sell).await? {
            let min_out = less_slippage(sold.ask.amount);
            let hook = swap::Cw20HookMsg::Swap { route, min_out, deadline, recipient: None, miner: None };
            sales.push(Sale { message: Message::new("swap", &hook)?.paying(asset, amount.u128()), min_out });
        }
    }
    Ok(sales.into_iter().max_by_key(|sale| sale.min_out))
}

#[cfg(test)]
mod tests {
    use mars_types::fixed_income::Loan;

    use super::*;

    #[test]
    fn only_a_whole_debt_is_paid_with_a_margin() {
        let paid = |most: u128, max: u128| {
            let (zero, paid) = (Uint128::zero(), Uint128::new(1_000));
            let loan = Loan::default();
            let receipt = LiquidateReceipt {
                most: most.into(),
                paid,
                taken: paid,
                returned: zero,
                written_off: zero,
                loan,
            };
            payment(&receipt, max.into()).u128()
        };
        assert_eq!([paid(1_000, 5_000), paid(1_000, 1_002), paid(3_000, 1_000)], [1_010, 1_002, 1_000]);
    }
}
