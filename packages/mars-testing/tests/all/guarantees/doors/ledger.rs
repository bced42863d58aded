//! Judges a message by what it changed: who has what, whatever the message is called.

use std::collections::BTreeMap;

use cosmwasm_std::Addr;
use mars_testing::{Contract, Mars, Snapshot, escrow};
use mars_types::{Asset, fixed_income};

use super::samples::Surroundings;
use super::situations::address;

/// An account's assets and claims, apart from the failed coin.
pub struct Wealth(BTreeMap<String, u128>);

impl Wealth {
    pub fn of(mars: &Mars, around: &Surroundings, account: &Addr) -> Self {
        Self(wealth(mars, around, account))
    }

    pub fn gain_since(&self, before: &Self) -> Option<String> {
        let gain = self.0.iter().find(|(what, now)| **now > before.0.get(*what).copied().unwrap_or(0));
        gain.map(|(what, now)| format!("the holder has {now} of {what}"))
    }
}

/// Each contract's balance of the failed coin.
pub struct Custody(Vec<(Contract, Addr, u128)>);

impl Custody {
    pub fn of(mars: &Mars, around: &Surroundings) -> Self {
        let entry = |contract| {
            let address = address(mars, contract);
            (contract, address.clone(), mars.balance_of(address, &around.coin.asset))
        };
        Self(Contract::ALL.map(entry).into())
    }

    /// Whether a contract has paid another asset for the coin since `state`, whose custody was `before`. Even if the
    /// holder gets nothing, whoever gave the coin away has then caused a loss.
    pub fn purchase_since(
        &self,
        before: &Self,
        state: &Snapshot,
        mars: &mut Mars,
        around: &Surroundings,
    ) -> Option<String> {
        let takers = self.0.iter().zip(&before.0).filter(|((.., has), (.., had))| has > had);
        let (now, others) = (mars.snapshot(), others(around));
        takers.map(|(taker, _)| taker).find_map(|(contract, address, _)| {
            let [then, now] = [state, &now].map(|state| {
                mars.restore(state);
                others.iter().map(|asset| mars.balance_of(address, asset)).collect::<Vec<_>>()
            });
            now.iter()
                .zip(then)
                .any(|(now, then)| *now < then)
                .then(|| format!("{contract:?} has paid for the coin"))
        })
    }
}

fn others(around: &Surroundings) -> Vec<Asset> {
    let coins = ["uusdm", "uxms"].map(|denom| Asset::Native(denom.into()));
    around.assets.iter().cloned().chain(coins).filter(|asset| *asset != around.coin.asset).collect()
}

fn wealth(mars: &Mars, around: &Surroundings, holder: &Addr) -> BTreeMap<String, u128> {
    let mut wealth = BTreeMap::new();
    // The escrow has what orders have sent to another chain.
    let accounts: [&Addr; 3] = [holder, &mars.outbox_of(holder).address, &escrow()];
    for asset in &others(around) {
        wealth.insert(asset.to_string(), accounts.iter().map(|it| mars.balance_of(*it, asset)).sum());
    }
    for (pool, _) in (1..).zip(&around.pools) {
        wealth.insert(format!("pool {pool}"), mars.lp_of(holder, pool));
    }
    for farm in mars.farms().pools {
        wealth.insert(format!("farm {}", farm.pool), mars.farmed(holder, farm.pool).lp.u128());
    }
    for date in mars.dates().dates.iter().map(|date| date.date) {
        let account: fixed_income::AccountResponse =
            mars.ask_fixed_income(&fixed_income::QueryMsg::Account { date, address: holder.to_string() });
        wealth.insert(format!("notes of {date}"), account.notes.u128());
        wealth.insert(format!("lending pool {date}"), account.units.u128());
    }
    let vesting = mars.vesting_account(holder);
    wealth.insert("vesting XMS".into(), (vesting.locked + vesting.claimable).u128());
    wealth.insert("staked XMS".into(), mars.staker(holder).stake.u128());
    wealth.insert("memberships".into(), mars.tokens_of(holder).len().try_into().unwrap());
    wealth
}
