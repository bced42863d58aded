//! The cases that the web app and `mars-sdk` pass too.

use super::*;

fn list(value: &Value) -> impl Iterator<Item = &str> {
    value.as_array().into_iter().flatten().map(|text| text.as_str().unwrap())
}

#[test]
fn proposals() {
    let cases = include_str!("../../../../../tests/vectors/proposals.json");
    for case in serde_json::from_str::<Vec<Value>>(cases).unwrap() {
        let shown = shown(match (case["contract"].as_str(), case.get("hook")) {
            (Some(contract), Some(hook)) => send(contract, hook),
            (Some(contract), None) => {
                call(contract, case["raw"].as_str().map_or(case["msg"].to_string(), Into::into))
            }
            (None, _) => serde_json::from_value(case["message"].clone()).unwrap(),
        });
        for (field, text) in case["fields"].as_object().into_iter().flatten() {
            assert!(shown.contains(&format!("{field} {}", text.as_str().unwrap())), "{field}: {shown}");
        }
        assert!(list(&case["coins"]).all(|coin| shown.contains(coin)), "{shown}");
        for (flag, mark) in [("lost", "is lost"), ("ignored", " ignores "), ("undecoded", "[not decoded]")] {
            assert_eq!(shown.contains(mark), case["flag"] == flag, "{flag}: {shown}");
        }
    }
}
