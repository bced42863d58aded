use marsd::tested::replacements::linked;

#[test]
fn any_version_leads_to_all_others() {
    let record = "A1 A2\nB1 B2\nA2 A3\n";
    for txhash in ["A1", "a2", "A3"] {
        assert_eq!(linked(record, txhash), ["A1", "A2", "A3"]);
    }
    assert_eq!(linked(record, "C1"), ["C1"]);
}
