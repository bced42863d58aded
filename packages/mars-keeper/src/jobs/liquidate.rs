use cosmwasm_std::{Addr, Uint128};
use mars_client::{Result, list};
use mars_types::fixed_income::{
    CollateralEntry, CollateralResponse, Cw20HookMsg, DateResponse, LiquidateReceipt, LoanResponse, QueryMsg,
};
use mars_types::oracle::{PriceResponse, QueryMsg as OracleQuery};
use mars_types::{Asset, AssetUnchecked};

use super::{Call, Message, View};

const CONTRACT: &str = "fixed-income";
/// Time until the call expires, seconds.
const DEADLINE: u64 = 60;

/// Repays loans that are late or short of collateral, with up to `max_usdm` of `account` each.
pub async fn due(view: View<'_>, account: &str, max_usdm: Uint128) -> Result<Vec<Call>> {
    if !view.has(CONTRACT) {
        return Ok(vec![]);
    }
    let token = Asset::Cw20(Addr::unchecked(view.address("usdm")?));
    let mut left = Uint128::new(view.balance(account, &token).await?);
    let listed: CollateralResponse = view.ask(CONTRACT, &QueryMsg::Collateral {}).await?;
    let mut collateral = vec![];
    for entry in listed.collateral.into_iter().filter(|entry| !entry.debt.is_zero()) {
        let query = OracleQuery::Price { asset: entry.asset.clone().into() };
        let price: PriceResponse = view.ask("oracle", &query).await?;
        collateral.push(Priced { entry, high18: price.price.map(|price| price.band.high18()) });
    }
    let mut calls = vec![];
    let dates = list::dates(view.chain, view.address(CONTRACT)?).await?.dates;
    for date in dates.into_iter().filter(|date| !date.debt.is_zero()) {
        for (loan, priced) in candidates(view, &date, &collateral).await? {
            let usdm = left.min(max_usdm);
            if usdm.is_zero() {
                return Ok(calls);
            }
            let (asset, borrower) = (AssetUnchecked::from(loan.asset), loan.borrower.to_string());
            let query = QueryMsg::SimulateLiquidate {
                date: date.date,
                asset: asset.clone(),
                borrower: borrower.clone(),
                usdm,
            };
            let receipt: Option<LiquidateReceipt> = view.simulate(CONTRACT, &query).await?;
            let Some(receipt) = receipt else { continue };
            let Some(gain) = priced.gain(&receipt) else { continue };
            let amount = payment(&receipt, usdm);
            left = left.saturating_sub(amount);
            let hook = Cw20HookMsg::Liquidate {
                date: date.date,
                asset,
                borrower: borrower.clone(),
                min_taken: priced.units(receipt.paid),
                deadline: view.now.saturating_add(DEADLINE),
                recipient: None,
            };
            let messages = vec![Message::new(CONTRACT, &hook)?.paying(&token, amount.u128())];
            let why = format!("the loan of {borrower} can be liquidated for {amount} uusdm");
            calls.push(Call { messages, why, reward: gain });
        }
    }
    Ok(calls)
}

/// The debt of a late loan grows every second, and a small rest cannot remain. So a whole debt is paid with 1 % more,
/// which the contract returns.
fn payment(receipt: &LiquidateReceipt, max: Uint128) -> Uint128 {
    if receipt.paid < receipt.most {
        return receipt.paid;
    }
    receipt.paid.saturating_add(receipt.paid / Uint128::new(100)).min(max)
}

/// Loans of a date that look as if they could be liquidated. The contract decides.
async fn candidates<'a>(
    view: View<'_>,
    date: &DateResponse,
    collateral: &'a [Priced],
) -> Result<Vec<(LoanResponse, &'a Priced)>> {
    let loans = list::loans(view.chain, view.address(CONTRACT)?, date.date, None).await?;
    let found = loans.into_iter().filter_map(|loan| {
        let priced = collateral.iter().find(|priced| priced.entry.asset == loan.asset)?;
        priced.is_candidate(&loan, date, view.now).then_some((loan, priced))
    });
    Ok(found.collect())
}

struct Priced {
    entry: CollateralEntry,
    /// None: only the sale without a price is possible, whose gain nobody can tell.
    high18: Option<u128>,
}

impl Priced {
    fn value(&self, units: Uint128) -> Option<u128> {
        mars_math::value_floor(units.u128(), self.high18?, self.entry.decimals).ok()
    }

    /// The collateral that is worth a payment.
    fn units(&self, usdm: Uint128) -> Uint128 {
        let units = self
            .high18
            .and_then(|price| mars_math::units_of_value_floor(usdm.u128(), price, self.entry.decimals).ok());
        Uint128::new(units.unwrap_or(u128::MAX))
    }

    fn is_candidate(&self, loan: &LoanResponse, date: &DateResponse, now: u64) -> bool {
        let (Some(value), Some(terms)) =
            (self.value(loan.loan.collateral), date.terms.of_level(self.entry.level))
        else {
            return false;
        };
        let is_late = loan.late_after.is_some_and(|late| now > late);
        let is_short = !mars_math::within_share(loan.due.u128(), value, terms.line.u128()).unwrap_or(true);
        !loan.loan.debt.is_zero() && (is_late || is_short)
    }

    /// What a liquidation earns, uusdm. None if it earns nothing.
    fn gain(&self, receipt: &LiquidateReceipt) -> Option<Uint128> {
        let gain = self.value(receipt.taken)?.checked_sub(receipt.paid.u128())?;
        (gain > 0).then(|| Uint128::new(gain))
    }
}

#[cfg(test)]
mod tests {
    use mars_types::fixed_income::{Loan, Params};
    use mars_types::treasury::Level;

    use super::*;

    fn btc(usd: u128) -> Priced {
        let entry = CollateralEntry {
            asset: Asset::Native("sats".into()),
            level: Level::Gold,
            decimals: 8,
            cap: Uint128::MAX,
            debt: Uint128::one(),
            locked: Uint128::one(),
            open: true,
        };
        Priced { entry, high18: Some(usd * 10u128.pow(18)) }
    }

    /// A loan of `usdm` against 0.1 BTC, late from second 1,000 on.
    fn loan(usdm: u128) -> LoanResponse {
        let debt = Uint128::new(usdm * 1_000_000);
        LoanResponse {
            asset: Asset::Native("sats".into()),
            borrower: Addr::unchecked("mars1b"),
            loan: Loan { collateral: Uint128::new(10_000_000), debt },
            due: debt,
            late_after: Some(1_000),
            sale_from: None,
        }
    }

    fn date() -> DateResponse {
        DateResponse {
            date: 900,
            rate: Uint128::zero(),
            borrow_rate: Uint128::zero(),
            lend_rate: Uint128::zero(),
            cash: Uint128::zero(),
            notes: Uint128::zero(),
            room: Uint128::zero(),
            units: Uint128::zero(),
            issued: Uint128::zero(),
            debt: Uint128::one(),
            paid: Uint128::zero(),
            lost: Uint128::zero(),
            late: Uint128::zero(),
            claimed: Uint128::zero(),
            payout: Uint128::zero(),
            closed: None,
            terms: Params::default(),
        }
    }

    #[test]
    fn a_loan_is_due_below_its_line_or_when_it_is_late() {
        // 0.1 BTC is worth 6,000 USD, and supports 80 % of that.
        let is_due = |usdm, now| btc(60_000).is_candidate(&loan(usdm), &date(), now);
        assert_eq!([is_due(4_800, 1_000), is_due(4_801, 1_000), is_due(100, 1_001)], [false, true, true]);
        let unpriced = Priced { high18: None, ..btc(0) };
        assert!(!unpriced.is_candidate(&loan(6_000), &date(), 1_001));
    }

    #[test]
    fn a_liquidation_has_to_earn_something() {
        let receipt = |paid: u128| LiquidateReceipt {
            most: Uint128::new(paid),
            paid: Uint128::new(paid),
            taken: Uint128::new(10_000_000),
            returned: Uint128::zero(),
            written_off: Uint128::zero(),
            loan: Loan { collateral: Uint128::zero(), debt: Uint128::zero() },
        };
        assert_eq!(btc(60_000).gain(&receipt(5_700_000_000)), Some(Uint128::new(300_000_000)));
        let whole = receipt(1_000_000_000);
        let part = LiquidateReceipt { most: Uint128::new(3_000_000_000), ..whole };
        let paid = |receipt, max: u128| payment(receipt, Uint128::new(max)).u128();
        assert_eq!(
            [paid(&whole, 5_000_000_000), paid(&whole, 1_002_000_000)],
            [1_010_000_000, 1_002_000_000]
        );
        assert_eq!(paid(&part, 1_000_000_000), 1_000_000_000);
        assert_eq!(btc(60_000).gain(&receipt(6_000_000_000)), None);
        assert_eq!(btc(60_000).units(Uint128::new(6_000_000_000)).u128(), 10_000_000);
    }
}
