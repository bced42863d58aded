use marsd::tested::gas_prices::judge;

#[test]
fn a_newcomer_with_only_a_voucher_must_be_able_to_pay() {
    let prices = |list: &str| Vec::from_iter(list.split_terminator(',').map(|price| price.parse().unwrap()));
    let judged =
        |node, file| judge(&["ibc/AB", "sats", "uxms"].map(String::from), &prices(node), &prices(file));
    let both = "2ibc/AB,8uxms";
    assert_eq!(judged(both, both).unwrap(), "the node takes 2ibc/AB, no sats, 8uxms");
    for (node, file, reason) in [
        ("8uxms", both, "refuses the fee coin ibc/AB"),
        ("8uxms", "8uxms", "refuses the fee coin ibc/AB"),
        (both, "8uxms", "lacks the fee coin ibc/AB"),
        ("2ibc/AB,9uxms", both, "asks for 9uxms, but the network file offers 8"),
        ("", both, "for free"),
    ] {
        assert!(judged(node, file).unwrap_err().contains(reason), "{reason}");
    }
}
