use std::collections::BTreeMap;

use cosmwasm_std::{Deps, Env};
use mars_access::tokens;
use mars_math::{minus, plus};
use mars_types::{Asset, Invariant, InvariantsResponse};

use crate::error::ContractError;
use crate::state::{Term, Totals, COLLATERAL, CONFIG, FORECLOSED, SECURED_DEBT, TERMS, TOTALS};

/// Recomputes the totals over all maturities and assets, and compares them with the contract's balances.
pub fn check(deps: Deps, env: &Env) -> Result<InvariantsResponse, ContractError> {
    let holder = &env.contract.address;
    let Totals { reserve, debt: total_debt, held } = TOTALS.load(deps.storage)?;
    let (mut invariants, mut usdm, mut debts) = (vec![], reserve, 0);
    // Unclaimed foreclosed collateral, by asset key.
    let mut unclaimed = BTreeMap::<String, u128>::new();
    let mut secured = 0;
    for maturity in TERMS.keys_after(deps.storage, None, usize::MAX)? {
        let Some(Term { cash, issued, debt, paid, lost, late, claimed, .. }) =
            TERMS.may_load(deps.storage, maturity)?
        else {
            continue;
        };
        let (expected, mut accounted) = (plus(issued, late)?, plus(plus(debt, paid)?, lost)?);
        for key in FORECLOSED.keys_under(deps.storage, maturity, None, usize::MAX)? {
            let foreclosed = FORECLOSED.may_load(deps.storage, (maturity, &key))?.unwrap_or_default();
            accounted = plus(accounted, foreclosed.notes)?;
            let units = unclaimed.entry(key).or_default();
            *units = plus(*units, minus(foreclosed.amount, foreclosed.claimed)?)?;
        }
        for key in SECURED_DEBT.keys_under(deps.storage, maturity, None, usize::MAX)? {
            secured =
                plus(secured, SECURED_DEBT.may_load(deps.storage, (maturity, &key))?.unwrap_or_default())?;
        }
        invariants.push(Invariant::equal(
            format!("notes_of_{maturity}_are_owed_paid_or_lost"),
            expected,
            accounted,
        ));
        usdm = plus(usdm, minus(plus(cash, paid)?, claimed)?)?;
        debts = plus(debts, debt)?;
    }
    invariants.push(Invariant::equal("usdm_received_is_in_the_books", usdm, held));
    invariants.push(Invariant::equal("debts_of_dates_add_up", debts, total_debt));
    let mut by_asset = 0;
    for key in COLLATERAL.keys_after(deps.storage, None, usize::MAX)? {
        if let Some(collateral) = COLLATERAL.may_load(deps.storage, &key)? {
            by_asset = plus(by_asset, collateral.debt)?;
            let (asset, name) = (Asset::from_key(&key)?, format!("collateral_{key}_is_held"));
            let units = plus(collateral.locked, unclaimed.get(&key).copied().unwrap_or_default())?;
            invariants.push(tokens::held_invariant(deps.querier, holder, &asset, name, units.into()));
        }
    }
    invariants.push(Invariant::equal("debts_by_asset_add_up", by_asset, total_debt));
    invariants.push(Invariant::equal("debts_by_date_and_asset_add_up", secured, total_debt));
    let token = Asset::Cw20(CONFIG.load(deps.storage)?.usdm);
    invariants.push(tokens::held_invariant(deps.querier, holder, &token, "usdm_is_held", held.into()));
    Ok(invariants.into())
}
