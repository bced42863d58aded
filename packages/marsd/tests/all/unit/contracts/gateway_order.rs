use marsd::tested::gateway_order::detour;

#[test]
fn only_the_way_home_needs_no_warning() {
    let warning = |chosen| detour("USDC", "channel-0", chosen);
    assert_eq!(warning(Some("channel-0")), None);
    assert!(warning(Some("channel-1")).unwrap().starts_with("warning: over channel-1, "));
    assert!(warning(None).unwrap().contains("unless your transfer arrives over channel-0"));
}
