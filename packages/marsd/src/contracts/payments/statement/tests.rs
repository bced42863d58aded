use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use super::{Ledger, Period, Report, Zone};

fn field<T: DeserializeOwned>(object: &Value, name: &str) -> T {
    serde_json::from_value(object[name].clone()).unwrap()
}

fn vectors<T: DeserializeOwned>(name: &str) -> T {
    let text = include_str!("../../../../../../tests/vectors/statements.json");
    field(&serde_json::from_str(text).unwrap(), name)
}

#[test]
fn statements_match_the_shared_vectors() {
    for case in vectors::<Vec<Value>>("statements") {
        let text = |name: &str| field::<String>(&case, name);
        let ledger = Ledger {
            chain_id: "mars-test-1".into(),
            merchant: 1,
            time: field(&case, "now"),
            payments: vectors("payments"),
            refunds: field::<bool>(&case, "lists_refunds").then(|| vectors("refunds")),
        };
        let report =
            Report::new(&ledger, text("period").parse().unwrap(), &text("time_zone").parse().unwrap());
        let (name, report) = (text("name"), report.unwrap());
        let rows = field::<Vec<String>>(&case, "rows");
        let lines = [vec![vectors("header")], rows, vec![String::new()]].concat();
        assert_eq!(report.csv().unwrap(), lines.join("\n"), "{name}");
        let found = json!(report);
        assert_eq!((&found["status"], &found["totals"]["net"]), (&case["status"], &case["net"]), "{name}");
        if let Some(lines) = field::<Option<Vec<String>>>(&case, "json") {
            assert_eq!(format!("{found:#}"), lines.join("\n"), "{name}");
        }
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
