//! Claims the payout for notes at maturity: USDM and any foreclosed collateral.

use cosmwasm_std::Uint128;
use futures_util::try_join;
use mars_types::fixed_income::{ExecuteMsg, ForeclosedResponse, SALE_AFTER};
use mars_types::{Asset, AssetUnchecked, RefusalCode};

use super::Loans;
use crate::Result;
use crate::chain::together;
use crate::network::names::FIXED_INCOME;
use crate::plan::{Notice, Planned, Planner, Sender};

/// Loans to foreclose in one transaction. The next claim goes on with the others.
const MAX_FORECLOSURES: usize = 10;

impl Loans<'_> {
    /// Claims all that is due, and first forecloses what can be. A failed query declines that, but a claim of `only`
    /// one asset needs none.
    pub async fn claim(self, sender: &Sender, date: u64, only: Option<AssetUnchecked>) -> Planned<()> {
        let mut plan = Planner::new(self.mars, &sender.address);
        let (claims_usdm, assets) = match only {
            Some(asset) if asset == self.mars.usdm()? => (true, vec![]),
            Some(asset) => (false, vec![asset]),
            None => {
                let assets: Vec<_> =
                    self.foreclose(&mut plan, date).await?.into_iter().map(Into::into).collect();
                let claims_usdm = assets.is_empty()
                    || self.simulate_claim(date, sender.address.clone()).await?.receipt.is_some();
                (claims_usdm, assets)
            }
        };
        if claims_usdm {
            plan.call(FIXED_INCOME, &ExecuteMsg::Claim { date, recipient: None })?;
        }
        for asset in assets {
            plan.call(FIXED_INCOME, &ExecuteMsg::ClaimCollateral { date, asset, recipient: None })?;
        }
        Ok(plan.finish(()))
    }

    /// Adds the foreclosures that are possible now. Returns the assets of which the sender then has a share to claim.
    async fn foreclose(self, plan: &mut Planner<'_>, date: u64) -> Result<Vec<Asset>> {
        // The earliest foreclosure follows an auction.
        if self.mars.now().await? < date.saturating_add(SALE_AFTER) {
            return Ok(vec![]);
        }
        let (held, ForeclosedResponse { foreclosed }, pool, loans) = try_join!(
            self.account(date, plan.sender.clone()),
            self.foreclosed(date, plan.sender.clone()),
            self.date(date),
            self.with_debt(date),
        )?;
        // Claiming USDM turns pool shares into notes, which have received no collateral yet.
        let share =
            |amount: Uint128, part, whole| amount.checked_multiply_ratio(part, whole).unwrap_or_default();
        let pooled = share(pool.notes, held.units, pool.units);
        let owed = foreclosed.into_iter().filter(|entry| {
            !entry.claimable.is_zero() || !share(entry.amount, pooled, pool.issued).is_zero()
        });
        let (mut assets, mut pauses) = (owed.map(|entry| entry.asset).collect::<Vec<_>>(), vec![]);
        let simulations = loans
            .iter()
            .map(|it| self.simulate_foreclose(date, it.asset.clone().into(), it.borrower.to_string()));
        for (simulated, loan) in together(simulations).await?.into_iter().zip(loans) {
            let (asset, borrower) = (AssetUnchecked::from(loan.asset.clone()), loan.borrower.to_string());
            pauses.extend(
                simulated.refusal.filter(|it| it.code == RefusalCode::Paused && !pauses.contains(it)),
            );
            let taken = simulated.receipt.map_or(Uint128::zero(), |receipt| receipt.taken);
            if share(taken, held.notes.saturating_add(pooled), pool.issued).is_zero() {
                continue;
            }
            plan.call(FIXED_INCOME, &ExecuteMsg::Foreclose { date, asset, borrower })?;
            if !assets.contains(&loan.asset) {
                assets.push(loan.asset);
            }
            if plan.messages.len() == MAX_FORECLOSURES {
                break;
            }
        }
        plan.notices.extend(pauses.into_iter().map(Notice::ForeclosurePaused));
        Ok(assets)
    }
}
