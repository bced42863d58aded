use mars_codec::proto::cosmos::mint::v1beta1::Params;
use marsd::tested::coins::inflates;

#[test]
fn only_inflation_of_the_coin_itself_counts() {
    let mint =
        |max: &str| Params { mint_denom: "uxms".into(), inflation_max: max.into(), ..Params::default() };
    assert!(inflates(&mint("1"), "uxms"));
    assert!(!inflates(&mint("200000000000000000"), "uusdm"));
    assert!(!inflates(&mint("0"), "uxms"));
}
