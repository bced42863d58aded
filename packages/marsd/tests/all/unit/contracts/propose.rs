use marsd::tested::propose::truncated;

#[test]
fn truncation_does_not_split_characters() {
    assert_eq!(truncated("aµb", 2), "a");
    assert_eq!(truncated("aµb", 3), "aµ");
    assert_eq!(truncated("aµb", 99), "aµb");
}
