use marsd::tested::Change;

#[test]
fn only_a_list_of_members_shows_gains_and_losses() {
    let shown = |old: &str, new: &str| {
        Change { path: String::new(), old: Some(old.into()), new: new.into() }.values()
    };
    assert_eq!(shown("[swap, usdm, xms]", "[swap, oracle, xms]"), "gains [oracle], loses [usdm] and keeps 2");
    assert_eq!(shown("[swap, usdm]", "[swap]"), "loses [usdm] and keeps 1");
    for (old, new) in [
        ("[swap, usdm]", "[usdm, swap]"),
        ("[swap, usdm, xms]", "[xms, swap]"),
        ("[swap]", "[usdm]"),
        ("[swap]", "[swap, swap, usdm]"),
        ("[80 %, 70 %]", "[80 %, 60 %]"),
        ("[ab01, cd02]", "[ab01, ef03]"),
        ("[swap]", r#"[swap, "x, swap, y"]"#),
    ] {
        assert_eq!(shown(old, new), format!("{old} → {new}"));
    }
}
