use marsd::tested::table::{fields, flatten, list};
use serde_json::json;

const ADDRESS: &str = "mars14hj2tavq8fpesdwxxcu44rty3hh90vhujrvcmstl4zr3txmfvw9sxgqkdn";

#[test]
fn addresses_stay_whole_on_narrow_terminals() {
    let contracts = list(
        &["contract", "address", ">code id"],
        [["governance", ADDRESS, "8"], ["usdm", ADDRESS, "1"]].map(|row| row.map(String::from)),
    );
    let receipt =
        fields([("what it was for, in some words", "much of it ".repeat(9)), ("to", ADDRESS.into())]);
    for width in [None, Some(20), Some(72), Some(80), Some(120), Some(200)] {
        for table in [&contracts, &receipt] {
            let text = table.text(width);
            assert!(text.contains(ADDRESS), "{width:?}:\n{text}");
            let widest = text.lines().map(|line| line.chars().count()).max().unwrap();
            let boxed = text.starts_with('┌');
            assert!(!boxed || width.is_none_or(|width| widest <= width.into()), "{width:?}:\n{text}");
        }
    }
    assert!(contracts.text(Some(80)).starts_with("contract  governance\naddress   mars1"));
    assert_eq!(list(&["name"], Vec::<[String; 1]>::new()).text(None), "none");
}

#[test]
fn nested_fields_are_joined_with_dots() {
    let mut rows = Vec::new();
    flatten("", &json!({"a": {"b": [1, "x"]}, "c": null, "d": []}), &mut rows);
    let rows: Vec<_> = rows.iter().map(|(n, v)| format!("{n}={v}")).collect();
    assert_eq!(rows, ["a.b.0=1", "a.b.1=x", "c=-", "d=[]"]);
}
