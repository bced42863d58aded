use marsd::tested::proposal_file::parse;

const FILE: &str = r#"{"expedited": true, "messages": [
    {"@type": "/cosmos.bank.v1beta1.MsgSend", "from_address": "gov", "to_address": "ada"},
    {"@type": "/cosmos.authz.v1beta1.MsgExec", "grantee": "gov", "msgs": [
        {"@type": "/cosmos.auth.v1beta1.MsgUpdateParams", "params": {"sig_verify_cost_ed25519": "5"}}]}]}"#;

#[test]
fn fields_may_have_any_name_that_the_node_accepts() {
    let usual = parse(FILE, "gov").unwrap();
    for (name, other) in [
        ("from_address", "fromAddress"),
        ("sig_verify_cost_ed25519", "sigVerifyCostEd25519"),
        ("messages", "Messages"),
        ("expedited", "Expedited"),
    ] {
        assert_eq!(parse(&FILE.replace(name, other), "gov").as_ref(), Ok(&usual), "{other}");
    }
}

#[test]
fn no_field_is_skipped() {
    for (name, other, reason) in [
        ("expedited", "Messages", r#"the field "messages" is given twice"#),
        ("expedited", "meſſages", r#"the field "messages" is given twice"#),
        ("to_address", "toaddress", r#"message 1: unknown field "toaddress""#),
        ("sig_verify_cost_ed25519", "sigVerifyCost", r#"message 2: unknown field "sigVerifyCost""#),
        (
            r#""ada""#,
            r#""ada", "toAddress": "eve""#,
            r#"message 1: the field "to_address" is given twice, also as "toAddress""#,
        ),
        (
            r#""from_address": "gov""#,
            r#""fromAddress": "eve""#,
            r#"message 1: its from_address is "eve", but must be the chain's governance, gov"#,
        ),
    ] {
        assert_eq!(parse(&FILE.replace(name, other), "gov"), Err(reason.into()));
    }
}
