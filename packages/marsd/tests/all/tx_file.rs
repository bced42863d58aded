//! Transaction files, without a chain. The manual's multisig page signs and sends them on wasmd.

use serde_json::{Value, json};

use crate::bench::{Home, MINTER, TRADER, text};

/// Its key is not in the keyring.
const GUARDIAN: &str = "mars1aztnx2s96ecqa7d7kqyq4k50rsc4nxttpwxz68";
const MARK: &str = "warning: marsd cannot explain this";

fn generate(home: &Home, arguments: &[&str]) -> String {
    let flags = ["--from", GUARDIAN, "--generate-only", "--gas", "200000"];
    text(&home.exits(0, &[&["tx"], arguments, &flags].concat()).get_output().stdout)
}

fn show(home: &Home, tx: &Value) -> String {
    text(&home.run(&["tx", "show", "-"]).write_stdin(tx.to_string()).assert().success().get_output().stdout)
}

fn with_messages(messages: &[Value]) -> Value {
    json!({"body": {"messages": messages}})
}

fn send() -> Value {
    json!({"@type": "/cosmos.bank.v1beta1.MsgSend", "from_address": GUARDIAN, "to_address": TRADER,
           "amount": [{"denom": "umars", "amount": "5"}]})
}

#[test]
fn contract_messages_are_written_as_typed_in_every_format() {
    let home = Home::with_network();
    let typed = "{\"z\":340282366920938463463374607431768211455,\"a\":\"\u{202e}é\"}";
    let call = ["wasm", "execute", TRADER, typed];
    let written = generate(&home, &call);
    assert!(written.contains(typed), "{written}");
    assert_eq!(generate(&home, &[&call[..], &["--output", "json"]].concat()), written);
}

#[test]
fn a_grantee_signs_for_the_granter_and_a_third_account_pays() {
    let home = Home::with_network();
    let pause = ["treasury", "pause", "mint", "--on-behalf-of", "minter", "--fee-granter", "trader"];
    let tx: Value = serde_json::from_str(&generate(&home, &pause)).unwrap();
    let exec = &tx["body"]["messages"][0];
    assert_eq!([&exec["grantee"], &exec["msgs"][0]["sender"]], [GUARDIAN, MINTER]);
    assert_eq!(
        tx["auth_info"]["fee"],
        json!({"amount": [{"denom": "umars", "amount": "5000"}], "gas_limit": "200000", "payer": "", "granter": TRADER})
    );
    let shown = show(&home, &tx);
    assert!(shown.contains(&format!("\n   1. from {MINTER}: ")), "{shown}");
}

#[test]
fn everything_beside_the_messages_is_shown() {
    let tx = json!({
        "body": {"messages": [send()], "memo": "rent\n2. nothing", "timeout_height": "77", "unordered": true,
                 "timeout_timestamp": "2030-01-02T03:04:05Z"},
        "auth_info": {"fee": {"amount": [{"denom": "umars", "amount": "9000000000"}], "gas_limit": "1234",
                              "payer": MINTER, "granter": "x\n2. nothing"},
                      "tip": {"amount": [{"denom": "uusdc", "amount": "3000000"}], "tipper": GUARDIAN}},
    });
    let shown = show(&Home::with_network(), &tx);
    for part in [
        "9,000 MARS",
        "1,234",
        MINTER,
        "fee granter",
        "rent",
        " 77 ",
        "2030-01-02 03:04:05",
        "unordered",
        "3 USDC",
    ] {
        assert!(shown.contains(part), "{part}: {shown}");
    }
    assert!(!shown.lines().any(|line| line.trim_start_matches(['│', ' ']).starts_with("2.")), "{shown}");
}

#[test]
fn what_cannot_be_explained_in_full_is_raw_and_marked() {
    let with = |mut message: Value, field: &str, value: Value| {
        message[field] = value;
        message
    };
    let transfer = json!({"@type": "/ibc.applications.transfer.v1.MsgTransfer", "source_port": "transfer",
        "sender": GUARDIAN, "token": {"denom": "umars", "amount": "5"}});
    let messages = [
        transfer.clone(),
        with(transfer, "timeout_height", json!({"revision_height": "4242"})),
        json!({"@type": "/other.v1.MsgLock", "days": 4242}),
        json!({"@type": "/cosmos.gov.v1.MsgVote", "proposal_id": "4242"}),
        with(send(), "toAddress", json!("4242")),
        with(send(), "amount", json!([{"denom": "umars", "amount": "5", "times": 4242}])),
    ];
    let shown = show(&Home::with_network(), &with_messages(&messages));
    let is_raw = shown.lines().take(messages.len()).map(|line| line.contains(MARK) && line.contains("4242"));
    assert_eq!(is_raw.collect::<Vec<_>>(), [false, true, true, true, true, true], "{shown}");
    assert!(shown.contains("send 0.000005 MARS over"), "{shown}");
}

#[test]
fn a_wider_grant_does_not_look_like_the_one_to_pause() {
    let home = Home::with_network();
    let grant =
        generate(&home, &["authz", "grant-pause", "trader", "--contract", "treasury", "--contract", "swap"]);
    let tx: Value = serde_json::from_str(&grant).unwrap();
    let shown = show(&home, &tx);
    assert!(shown.matches("without coins").count() == 2 && !shown.contains("warning"), "{shown}");
    for (part, wider, said) in [
        ("/grants/1/filter/keys", json!(["pause", "veto"]), "veto"),
        ("/grants/1/filter", json!({"@type": "/cosmwasm.wasm.v1.AllowAllMessagesFilter"}), MARK),
        (
            "/grants/1/limit",
            json!({"@type": "/cosmwasm.wasm.v1.CombinedLimit", "calls_remaining": "1"}),
            MARK,
        ),
        ("", json!({"@type": "/cosmos.authz.v1beta1.GenericAuthorization", "msg": "/a"}), "without a limit"),
    ] {
        let mut tx = tx.clone();
        *tx.pointer_mut(&format!("/body/messages/0/grant/authorization{part}")).unwrap() = wider;
        assert!(show(&home, &tx).contains(said), "{part}");
    }
    home.exits(2, &["tx", "authz", "grant-pause", "trader", "--contract", "governance", "--from", "minter"]);
}

#[test]
fn ambiguous_and_incomplete_files_are_refused() {
    let home = Home::with_network();
    let unsigned = with_messages(&[send()]).to_string();
    for (command, file, code, cause) in [
        ("show", "", 3, "it is empty"),
        ("show", &unsigned.repeat(2), 3, "trailing characters"),
        ("show", r#"{"body":{"messages":[],"messages":[]}}"#, 3, "appears twice"),
        ("show", r#"{"body":{"messages":[]},"auth_info":{},"authInfo":{}}"#, 3, "authInfo"),
        ("broadcast", r#"{"signatures":[{}]}"#, 3, "multisign"),
        ("broadcast", &unsigned, 2, "is not signed"),
        ("broadcast", r#"{"body":{"messages":[{"@type":"/a"}]},"signatures":["AA=="]}"#, 3, "message 1"),
    ] {
        let refused = home.run(&["tx", command, "-"]).write_stdin(file).assert().code(code);
        let said = text(&refused.get_output().stderr);
        assert!(said.contains(cause), "{file}: {said}");
    }
}

#[test]
fn a_multisig_below_its_threshold_is_not_broadcast() {
    let key = json!({"@type": "/cosmos.crypto.secp256k1.PubKey", "key": "Anm+Zn753LusVaBilc6HCwcCm/zbLc4o2VnygVsW+BeY"});
    let signer = json!({
        "public_key": {"@type": "/cosmos.crypto.multisig.LegacyAminoPubKey", "threshold": 2, "public_keys": [key, key, key]},
        "mode_info": {"multi": {"mode_infos": [{"single": {"mode": "SIGN_MODE_LEGACY_AMINO_JSON"}}]}},
    });
    let tx =
        json!({"body": {"messages": []}, "auth_info": {"signer_infos": [signer]}, "signatures": ["AA=="]});
    let refused =
        Home::with_network().run(&["tx", "broadcast", "-"]).write_stdin(tx.to_string()).assert().code(6);
    let said = text(&refused.get_output().stderr);
    assert!(said.contains("signed by only 1 member of a 2-of-3 multisig"), "{said}");
}
