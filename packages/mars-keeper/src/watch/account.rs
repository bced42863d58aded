//! One account's loans, and the maturities to which it has lent.

use cosmwasm_std::Uint128;
use mars_client::Result;
use mars_client::io::moment::utc;
use mars_client::network::amount::decimal_text;
use mars_client::protocol::loans::{Lending, OwnLoan, Positions};
use mars_client::protocol::value::Risk;
use mars_types::fixed_income::DAY;

use crate::alerts::{Alert, AlertKind};
use crate::loans::{self, Troubled};
use crate::tick::Tick;

/// The oracle follows a fall of 10% at once, and that liquidates a loan below about this health, in basis points.
const MIN_HEALTH: Uint128 = Uint128::new(11_000);
/// Seconds before maturity from which a borrower is reminded. A loan can be rolled over until the last day begins.
const NOTICE: u64 = 3 * DAY;

pub async fn alerts(tick: Tick<'_>, account: &str) -> Result<Vec<Alert>> {
    let Positions { loans: own, lending } = Positions::query(tick.mars, account, tick.now).await?;
    let mut alerts = vec![];
    for loan in own.iter().filter(|own| !own.loan.due.is_zero()) {
        let about = format!("{} due {}", tick.symbol(&loan.loan.asset), day(loan.date));
        alerts.extend(health(loan, &about));
        alerts.extend(deadline(loan, &about, tick.now));
    }
    if !lending.is_empty() {
        let troubled = loans::troubled(tick).await?;
        alerts.extend(lending.iter().flat_map(|own| notes(own, &troubled)));
    }
    Ok(alerts)
}

fn health(OwnLoan { health, .. }: &OwnLoan, about: &str) -> Option<Alert> {
    let unknown = format!("{about}, unknown");
    if health.risk == Risk::Unknown {
        let text = "your collateral has no current price, so the loan's health is unknown";
        return Some(Alert::new(AlertKind::LoanHealth, unknown, text));
    }
    let ratio = health.health.filter(|_| health.risk != Risk::Safe)?;
    let price =
        health.liquidation_price.map(|price| decimal_text(price.atomics() / Uint128::new(10).pow(12), 6));
    let text = format!(
        "your loan's health is {}: it can be liquidated below {} USD; add collateral or repay",
        decimal_text(ratio / Uint128::new(100), 2),
        price.unwrap_or_default()
    );
    let [near, below] = [format!("{about}, health below 1.1"), format!("{about}, health below 1")];
    let alert = match health.risk {
        Risk::Below => Alert::new(AlertKind::Liquidation, below, text),
        _ if ratio < MIN_HEALTH => {
            Alert::new(AlertKind::Liquidation, near, text).hidden_by(AlertKind::Liquidation, below)
        }
        _ => Alert::new(AlertKind::LoanHealth, about, text)
            .hidden_by(AlertKind::Liquidation, near)
            .hidden_by(AlertKind::Liquidation, below),
    };
    Some(alert.hidden_by(AlertKind::LoanHealth, unknown))
}

fn deadline(OwnLoan { date, loan, .. }: &OwnLoan, about: &str, now: u64) -> Option<Alert> {
    let (debt, overdue) = (decimal_text(loan.due, 6), format!("{about}, overdue"));
    let text = match loan.late_after {
        Some(late) => {
            format!("you owe {debt} USDM; unless you repay, anyone can liquidate the loan from {}", utc(late))
        }
        None => format!(
            "you owe {debt} USDM; during the recovery it is not late, but can be foreclosed after 30 days"
        ),
    };
    if now >= *date && loan.late_after.is_some() {
        return Some(Alert::new(AlertKind::Liquidation, overdue, text));
    }
    (date.saturating_sub(now) <= NOTICE)
        .then(|| Alert::new(AlertKind::LoanDue, about, text).hidden_by(AlertKind::Liquidation, overdue))
}

fn notes(own: &Lending, troubled: &[Troubled]) -> Vec<Alert> {
    let alert =
        |what: &str, text| Alert::new(AlertKind::Notes, format!("due {}, {what}", day(own.date)), text);
    let mut alerts = vec![];
    if !own.lost.is_zero() {
        let [lost, payout] = [decimal_text(own.lost, 6), decimal_text(own.payout, 2)];
        let text = format!("this maturity has lost {lost} USDM, so your notes are expected to pay {payout}%");
        alerts.push(alert("bad debt", text).sized([(0, own.lost.into())].into()));
    }
    for (is_only_late, state) in [(true, "late"), (false, "undercollateralized")] {
        let loans =
            troubled.iter().filter(|it| it.date == own.date && it.full_bonus.is_some() == is_only_late);
        if let Some(debt) = loans.map(|it| it.loan.due).reduce(Uint128::saturating_add) {
            let text = format!(
                "loans of {} USDM behind your notes are {state}; see marsd query notes loans {}",
                decimal_text(debt, 6),
                day(own.date)
            );
            alerts.push(alert(&format!("{state} loans"), text).sized([(0, debt.into())].into()));
        }
    }
    alerts
}

/// Like `2026-03-08`.
fn day(date: u64) -> String {
    utc(date).split('T').next().unwrap_or_default().into()
}
