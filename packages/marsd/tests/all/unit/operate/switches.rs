use marsd::tested::switches::name;
use serde_json::json;

#[test]
fn switches_are_named_as_in_events() {
    for (id, text) in [
        (json!("mint"), "mint"),
        (json!({"asset": {"native": "uusdc"}}), "native:uusdc"),
        (json!({"cw20": "mars1xms"}), "cw20:mars1xms"),
        (json!({"provide": 3}), "provide:3"),
    ] {
        assert_eq!(name(&id), text);
    }
}
