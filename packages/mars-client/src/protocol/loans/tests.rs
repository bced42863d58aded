use cosmwasm_std::Uint128;
use mars_types::fixed_income::{DAY, Params};
use serde_json::{Value, json};

use super::{BadDebt, Terms};
use crate::plan::{Notice, Reason, Sender};
use crate::trade::{Limits, Purpose};
use crate::{Mars, mock};

const DATE: u64 = 100 * DAY;

const DEBT: &str = "10000000000";

pub(super) fn maturity(date: u64) -> Value {
    json!({"date": date, "rate": "0", "borrow_rate": "0", "lend_rate": "0", "cash": DEBT, "notes": DEBT,
        "room": "0", "units": "1", "issued": DEBT, "debt": DEBT, "paid": "0", "lost": "0", "late": "0", "claimed": "0",
        "payout": "10000", "terms": Params::default()})
}

/// The maturity's only loan owes 10,000 USDM, and its collateral of 0.1 BTC is worth 6,000.
fn with_insolvent_loan(reserve: &'static str) -> Mars {
    mock::mars(move |_, query| {
        Some(match query {
            "observe" => json!({"time": 1, "height": 1, "pools": []}),
            "simulate_lend" => {
                json!({"receipt": {"notes": "100", "cost": "100", "fee": "0", "yearly": "0", "rate": "0"}})
            }
            "date" => maturity(DATE),
            "dates" => json!({"dates": [maturity(DATE)], "can_open": []}),
            "loans" => json!({"loans": [{"asset": {"native": "sats"}, "borrower": "mars1b",
                "loan": {"collateral": "10000000", "debt": DEBT}, "due": DEBT}]}),
            "inspect" => json!({"asset": {"native": "sats"}, "path": [], "verdicts": [],
                "price": {"band": {"low": "60000", "high": "60000"}, "median": "60000", "age": 0}}),
            "reserve" => {
                json!({"reserve": reserve, "funded": "0", "floor": "0", "target": "0", "lost": "0", "surplus": "0"})
            }
            _ => return None,
        })
    })
}

#[tokio::test]
async fn lending_into_bad_debt_needs_a_reserve_or_consent() {
    let lend = async |reserve, max_loss| {
        let terms =
            Terms { deadline: 9, slippage: None, limits: Limits { max_loss, ..Limits::of(Purpose::Trade) } };
        with_insolvent_loan(reserve)
            .loans()
            .lend(&Sender::new("mars1me"), DATE, Uint128::new(100), &terms)
            .await
    };
    let reason = *lend("0", None).await.unwrap_err().reason;
    let Reason::BadDebt(found @ BadDebt { loss: Some(loss), .. }) = reason else { panic!("{reason}") };
    assert!((4_000..4_500).contains(&loss), "{found:?}");
    assert!(matches!(*lend("0", Some(loss - 1)).await.unwrap_err().reason, Reason::BadDebt(_)));
    let accepted = lend("0", Some(loss)).await.unwrap();
    assert!(
        matches!(accepted.notices[..], [Notice::BadDebt(noted)] if noted == found),
        "{:?}",
        accepted.notices
    );
    let covered = lend("5000000000", None).await.unwrap();
    assert!(
        matches!(covered.notices[..], [Notice::BadDebt(BadDebt { loss: None, .. })]),
        "{:?}",
        covered.notices
    );
}
