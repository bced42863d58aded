use marsd::tested::chain_codes::{CHAIN_CODES, chain_code};

#[test]
fn codes_are_unique_and_sorted() {
    assert!(CHAIN_CODES.is_sorted_by(|a, b| (a.0, a.1) < (b.0, b.1)));
    assert!(chain_code("sdk", 32).unwrap().contains("sequence"));
    assert_eq!(chain_code("wasm", 999), None);
}
