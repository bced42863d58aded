use mars_types::swap::PoolResponse;
use marsd::tested::Subject;
use marsd::tested::pools::lp_amount;

fn pool() -> PoolResponse {
    serde_json::from_value(serde_json::json!({
        "pool": 1, "kind": {"constant_product": {}}, "fee": {"total": 30, "protocol": 5},
        "lp_token": "mars1lp", "lp_supply": "0", "assets": [], "reserves": [], "fees_owed": [], "prices": [],
    }))
    .unwrap()
}

#[test]
fn lp_tokens_need_a_unit() {
    let amount = |text: &str| lp_amount(&Subject::default(), &pool(), text).map(|units| units.u128());
    for (text, units) in [
        ("5000LP", 5_000_000_000),
        ("0.5LP", 500_000),
        ("7ulp", 7),
        ("7cw20:mars1lp", 7),
        ("0LP", 0),
        ("2MLP-1", 2_000_000),
    ] {
        assert_eq!(amount(text).unwrap(), units, "{text}");
    }
    let error = amount("5000").unwrap_err().message();
    assert!(error.contains("5000LP for whole") && error.contains("5000ulp for base units"), "{error}");
    for wrong in ["", "LP", "5USDC", "5cw20:mars1other", "1.5ulp", "2MLP-2"] {
        assert!(amount(wrong).is_err(), "{wrong}");
    }
}
