use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use super::{Format, Ledger, Period, Request, Statement, Zone};
use crate::vectors::field;

fn vectors<T: DeserializeOwned>(name: &str) -> T {
    let text = include_str!("../../../../tests/vectors/statements.json");
    field(&serde_json::from_str(text).unwrap(), name)
}

fn statement(case: &Value) -> Statement {
    let ledger = Ledger {
        chain_id: "mars-test-1".into(),
        time: field(case, "now"),
        payments: vectors("payments"),
        refunds: vectors("refunds"),
    };
    let request = Request {
        merchant: 1,
        period: field::<String>(case, "period").parse().unwrap(),
        time_zone: field::<String>(case, "time_zone").parse().unwrap(),
        sales: field::<Option<_>>(case, "sales").unwrap_or_default(),
    };
    Statement::of(&ledger, &request).unwrap()
}

#[test]
fn statements_match_the_shared_vectors() {
    for case in vectors::<Vec<Value>>("statements") {
        let (name, statement) = (&case["name"], statement(&case));
        let lines = [vec![vectors("header")], field(&case, "rows"), vec![String::new()]].concat();
        assert_eq!(statement.text(Format::Csv), lines.join("\n"), "{name}");
        let found = json!(statement);
        assert_eq!((&found["status"], &found["totals"]["net"]), (&case["status"], &case["net"]), "{name}");
        if let Some(lines) = field::<Option<Vec<String>>>(&case, "json") {
            assert_eq!(statement.text(Format::Json), lines.join("\n") + "\n", "{name}");
        }
    }
}

#[test]
fn ids_match_the_shared_vectors() {
    let mut statement = statement(&vectors::<Value>("statements")[0]);
    statement.rows.truncate(1);
    for [id, csv, spreadsheet] in vectors::<Vec<[String; 3]>>("ids") {
        (statement.rows[0].invoice, statement.rows[0].reference) = (id.clone(), Some(id.clone()));
        for (format, cell) in [(Format::Csv, csv), (Format::Excel, spreadsheet)] {
            let text = statement.text(format);
            let end = format!(",1,{cell},10,0,10,0,mars1payer,2026-01-10T12:00:00Z,{cell},,,\n");
            assert!(text.ends_with(&end), "{id:?} in {format:?}: {text:?}");
        }
        let json = statement.text(Format::Json).replace('\n', "");
        assert!(!json.contains(char::is_control), "{json:?}");
        assert_eq!(serde_json::from_str::<Value>(&json).unwrap()["rows"][0]["reference"], id);
    }
}

#[test]
fn periods_and_zones_match_the_shared_vectors() {
    for [text, from, to] in vectors::<Vec<[String; 3]>>("periods") {
        let period: Period = text.parse().unwrap();
        assert_eq!((period.from.to_string(), period.to.to_string()), (from, to));
    }
    for [text, reason] in vectors::<Vec<[String; 2]>>("invalid_periods") {
        assert!(text.parse::<Period>().unwrap_err().to_string().contains(&reason), "{text}");
    }
    for text in vectors::<Vec<String>>("invalid_zones") {
        assert!(text.parse::<Zone>().unwrap_err().to_string().contains("is not a time zone"), "{text}");
    }
}
