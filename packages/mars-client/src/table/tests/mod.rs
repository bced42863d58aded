mod payments;

use cosmrs::AccountId;

use super::*;
use crate::network::Asset;

/// Replaces `@1` to `@5` by addresses. The last two are the contracts of USDM and XMS.
fn filled(text: &str) -> String {
    (1..=5).fold(text.into(), |text: String, number| {
        text.replace(&format!("@{number}"), AccountId::new("mars", &[number; 20]).unwrap().as_ref())
    })
}

fn known() -> [Asset; 5] {
    [
        Asset::cw20(&filled("@4"), "USDM", 6),
        Asset::cw20(&filled("@5"), "XMS", 6),
        Asset::native("uusdc", "USDC", 6),
        Asset::native("umars", "MARS", 6),
        Asset::native("sats", "BTC", 8),
    ]
}

#[derive(Clone, Default)]
struct Flags {
    layout: Layout,
    unit: Option<Unit>,
    each: Option<u128>,
}

fn read(text: &str, Flags { layout, unit, each }: &Flags) -> Result<Vec<Entry>, ListProblems> {
    Ok(Table::parse(&filled(text), "mars", &known(), layout, unit.unwrap_or(Unit::Xms), *each)?.entries)
}

fn list(one: u128, two: u128) -> Vec<Entry> {
    let mut list =
        vec![Entry { account: filled("@1"), amount: one }, Entry { account: filled("@2"), amount: two }];
    list.sort_by_key(|entry| entry.account.clone());
    list
}

#[track_caller]
fn assert_refused(text: &str, flags: &Flags, cause: &str) {
    let said = read(text, flags).expect_err(text).to_string();
    assert!(said.contains(cause), "{text}\n{said}");
}

fn unit(unit: Unit) -> Flags {
    Flags { unit: Some(unit), ..Flags::default() }
}

fn laid_out(layout: Layout) -> Flags {
    Flags { layout, ..Flags::default() }
}

fn amounts(column: &str) -> Flags {
    laid_out(Layout { amount_column: Some(column.into()), ..Layout::default() })
}

fn addresses(column: &str) -> Flags {
    laid_out(Layout { address_column: Some(column.into()), ..Layout::default() })
}

#[test]
fn every_usual_form_gives_the_same_list() {
    for text in [
        "@1,1234.5\n@2,7",
        "\u{feff}address,amount\r\n@1,1234.5\r\n@2,7\r\n\r\n",
        "Account;Amount (XMS)\n@1;1234,50\n@2;7,00\n",
        "Adresse;Betrag (XMS)\n@1;1234,50 XMS\n@2;7xms\n",
        "\"@1\",\"1,234.50\"\n\"@2\", \"7\"\n",
        "@1\t1 234,5\n@2\t7",
        &filled("@1;1.234,5\n@2;7").to_uppercase(),
        "1234.5,@1\n7,@2",
        "no,who,amount\n1,@1,1234.5\n2,@2,7",
        "sep=;\nAirdrop of June\n\nno;who;amount\n1;@1;1234,5\n2;@2;7\n;;\n",
        "Exported,2026-06-01\naddress,amount\n@1,1234.5,\n@2,7,",
        "who,reward,note\n@1,\"1,234.5\",\"for \"\"June\"\", twice\"\n@2,7,\n",
        "address,amount,note\n@1,1234.5,tester; translator\tpilot\n@2,7",
        "address,amount,note\n@1,1234.5,\"tester\nfriend of @3\"\n@2,7,a 5\" disk",
        "address,amount,denom\n@1,1234.5,XMS\n@2,7,xms",
        "token_address,receiver,amount\n@5,@1,1234.5\ncw20:@5,@2,7",
        "address,amount,zip\n@1,1234.5,10001\n@3,0,90210\n@2,7,501\nTotal,1241.5,",
        r#"[{"address": "@1", "amount": 1234.5}, {"amount": "7.000", "address": "@2", "rank": 2}]"#,
        r#"[["@1", "1234.5"], ["@2", 7]]"#,
        r#"{"@1": 1.2345e3, "@2": 7}"#,
        ",address,amount,joined\n0,@1,1234.5,2026-06-01\n1,@2,7,2026-06-02",
        r#"{"name": "June", "claims": {"@1": {"amount": 1234.5}, "@2": {"amount": 7}}}"#,
        "{\"address\": \"@1\", \"amount\": 1234.5}\n{\"address\": \"@2\", \"amount\": 7}\n",
    ] {
        assert_eq!(read(text, &Flags::default()), Ok(list(1_234_500_000, 7_000_000)), "{text}");
    }
}

#[test]
fn an_unclear_table_is_read_once_it_is_told_how() {
    let uxms = || unit(Unit::Uxms);
    for (text, cause, layout) in [
        (
            "address, amount staked, GKEY\n@1,50,1\n@2,90,2",
            r#"if it is column 2 ("amount staked") or column 3 ("GKEY")"#,
            amounts("gkey"),
        ),
        ("address,amount,XMS\n@1,50,1\n@2,90,2", "--amount-column", amounts("XMS")),
        ("address,amount,total\n@1,50,1\n@2,90,2", "--amount-column", amounts("3")),
        ("@1,50,1\n@2,90,2", "column 2 or column 3", amounts("3")),
        ("rank,address\n1,@1\n2,@2", "no column is named like", amounts("rank")),
        ("address,GKEY\n@1,1\n@2,2", "no column is named like", amounts("2")),
        ("referrer,address,amount\n@3,@1,1\n,@2,2", "--address-column", addresses("Address")),
        ("address,amount_uxms\n@1,1000000\n@2,2000000", "see --unit", uxms()),
        ("address,amount (base units)\n@1,1000000\n@2,2000000", "see --unit", uxms()),
        ("address,amount,denom\n@1,1000000,uxms\n@2,2000000,uxms", "see --unit", uxms()),
        ("@1,1000000,uxms\n@2,2000000,uxms", "see --unit", uxms()),
        ("@1,1000000uxms\n@2,2000000 uxms", "--unit", uxms()),
        ("Amounts in uxms\n@1,1000000\n@2,2000000", "see --unit", uxms()),
        (r#"{"denom": "uxms", "list": {"@1": 1000000, "@2": 2000000}}"#, "see --unit", uxms()),
        (
            r#"{"@1": [{"denom": "uxms", "amount": "1000000"}], "@2": [{"denom": "uxms", "amount": "2000000"}]}"#,
            "see --unit",
            uxms(),
        ),
        ("@1;1,000\n@2;2", "two ways", laid_out(Layout { mark: Some(Mark::Comma), ..Layout::default() })),
    ] {
        assert_refused(text, &Flags::default(), cause);
        assert_eq!(read(text, &layout), Ok(list(WHOLE, 2 * WHOLE)), "{text}");
    }
}

#[test]
fn a_wrong_table_is_refused_with_its_line_and_the_cause() {
    for (text, cause) in [
        ("", "no account"),
        ("[]", "no account"),
        ("address,amount\n@1,25,000", "line 2: the row has 3 cells, but the header has 2"),
        ("address,amount,rank\n@1,25,000,", "line 2: the row has 4 cells, but the header has 3"),
        ("rank,address,amount\n1,@1,50\n250,@2", "line 3: the row has only 2 of 3"),
        ("address,amount,rank\n@1,50,1\n@2,250", "line 3: the row has only 2 of 3"),
        ("rank,address,amount\n1,@1,", "line 2: the amount is missing"),
        ("address,referrer,amount\ncosmos1abc,@3,5", "--address-column"),
        ("@1,5,\"tester\n@2,6,pilot", "line 1: a quote is not closed"),
        ("@1;5\n@2,6\n@3,7", "line 1:"),
        ("mras1abc,5\n@2,6", "line 1: \"mras1abc\" is not an address"),
        ("@1q,5", "not a valid address"),
        ("@1,5,\"a\nb\"\n\n\n@2,-1", "line 5: \"-1\" is negative"),
        ("@1,0", "every amount is 0"),
        ("@1,5\n@1,6", "is also in line 1"),
        ("@1,5 USDC", "says \"USDC\", but the list is in XMS"),
        ("@1,1.23457E+5", "may have been rounded"),
        ("address,zip\n@1,10001", "no column is named like an amount"),
        ("address,amountUsd\n@1,1", "says \"Usd\", but the list is in XMS"),
        ("Amounts in dong\n@1,1", "line 1 says \"dong\""),
        ("In thousands\n@1,1", "line 1 says \"thousands\""),
        ("address,amount (%)\n@1,1", "says \"%\""),
        ("address,amount,decimals\n@1,1,6", "says \"6\""),
        ("token_address,receiver,amount\n@4,@1,5", "but the list is in XMS"),
        ("address,amount,memo\n@1,5,104577", "the memo in column 3"),
        ("address,amount,ref\n@1,1,500\n@2,900,", "may be one amount"),
        ("@1 5", "separate them from the addresses"),
        ("address,tokens,Betrag\n@1,5,6", "may be the amount"),
        ("address,amount,\n@1,1,500", "may be one amount"),
        (",address\n1,@1\n2,@2", "no column is named like"),
        ("address,XMS held\n@1,5", "no column is named like"),
        ("ADDRESS,STARS\n@1,5", "no column is named like"),
        ("address,amount,denom\n@1,25,uatom", "says \"uatom\""),
        ("address,amount,rank\n@1,25,000", "may be one amount"),
        ("address,ustars\n@1,5", "no column is named like"),
        ("@1,5,uusdc", "but the list is in XMS"),
        ("// June\n[[\"@1\", 5]]", "looks like JSON"),
        (r#"{"address": "@1", "amount": 5, "referrer": {"address": "@3", "amount": 1}}"#, "--address-column"),
        ("@1;1,5\n@2;1.5", "a different decimal mark"),
        ("@1,1000000001", "more than the supply"),
        ("@1,5,XMS\n@2,5,GKEY", "line 2: column 3 names assets, but \"GKEY\" is not"),
        (
            "[\n[\"@1\", 1],\n[\"@2\", 1.00000000000000000001]]",
            "line 3: \"1.00000000000000000001\" has more than 6",
        ),
        (r#"{"@1": 1, "@1": 2}"#, "appears twice"),
        (r#"{"@1": "1,500"}"#, "two ways"),
        (r#"{"a": [["@1", 1]], "b": [["@2", 1]]}"#, "could both be the list"),
        (r#"[["@1", 1]"#, "not valid JSON"),
    ] {
        assert_refused(text, &Flags::default(), cause);
    }
}

#[test]
fn settings_cannot_contradict_the_table() {
    assert_refused("address,uxms\n@1,5", &unit(Unit::Xms), "says \"uxms\", but the list is in XMS");
    assert_refused("@1,5 XMS", &unit(Unit::Uxms), "but the list is in uxms");
    assert_refused("@1,5.5", &unit(Unit::Uxms), "not a whole number");
    assert_refused("address,XMS\n@1,5", &unit(Unit::Tokens), "but the list is in tokens");
    assert_refused("address,amount,note\n@1,1,500\n@2,2,x", &amounts("2"), "\"1,500\" may be one amount");
    assert_refused("address,gross (EUR)\n@1,5", &amounts("2"), "says \"EUR\"");
    assert_refused("address,amount (k)\n@1,5", &unit(Unit::Uxms), "says \"k\"");
    assert_refused("address,amount\n@1,1,500", &amounts("amount"), "3 cells");
    assert_refused("address,amount\n@1,5", &amounts("0"), "there is no column \"0\"");
    assert_refused("address,amount,amount\n@1,5,6", &amounts("amount"), "can mean");
}

#[test]
fn amounts_in_the_table_are_ignored_only_on_request() {
    let each = Flags { each: Some(5), ..Flags::default() };
    for text in ["address,amount\n@1,7\n@2,8", "@1,7\n@2,8"] {
        assert_refused(text, &each, "--each would replace the amounts in column 2");
        assert_eq!(read(text, &Flags { each: Some(5), ..addresses("1") }), Ok(list(5, 5)));
    }
    assert_eq!(read("address,rank\n@1,1\n@2,2", &each), Ok(list(5, 5)));
}

#[test]
fn bare_addresses_all_get_the_same() {
    for text in ["@1\n@2", "Wallet\n@1,\n@2\n", r#"["@1", "@2"]"#] {
        assert_refused(text, &Flags::default(), "--each");
        assert_eq!(read(text, &Flags { each: Some(5), ..Flags::default() }), Ok(list(5, 5)));
        assert_eq!(read(text, &unit(Unit::Tokens)), Ok(list(WHOLE, WHOLE)));
    }
    assert_refused("@1,two", &unit(Unit::Tokens), "--each");
    assert_refused("mars1short\n@1", &unit(Unit::Tokens), "line 1");
    assert_refused(r#"["alice", "@1"]"#, &unit(Unit::Tokens), "alice");
}

#[test]
fn errors_stay_short() {
    let problems = read(&format!("@1,5\n{}", "x,5\n".repeat(100)), &Flags::default()).unwrap_err();
    assert_eq!((problems.named.len(), problems.count), (20, 100));
    assert!(problems.to_string().ends_with("and 80 more"));
    for text in [
        "@1~,5",
        "@1,5~",
        "~,5",
        "address,~,~\n@1,5,6",
        "address,amount,asset\n@1,5,~",
        r#"{"~": 1, "~": 1}"#,
    ] {
        for long in ["9", "é "] {
            let said = read(&text.replace('~', &long.repeat(5_000)), &Flags::default()).unwrap_err();
            assert!(said.to_string().len() < 1_000, "{text}");
        }
    }
}

#[test]
fn a_list_has_no_total_to_expose_a_wrong_column_or_scale() {
    for header in ["Total,Final airdrop", "Tokens,Airdrop share", "XMS,Airdrop (10%)", "tokens,max mint"] {
        let text = format!("Address,{header}\n@1,1000.0,1\n@2,2000.0,2");
        assert_refused(&text, &Flags::default(), "choose with --amount-column");
        assert_eq!(read(&text.replace(" (10%)", ""), &amounts("3")), Ok(list(WHOLE, 2 * WHOLE)));
    }
    for (text, cause) in [
        ("address,amount,unit\n@1,3500000,base units", "\"base units\""),
        ("address,amount,symbol\n@1,35,ATOM", "\"ATOM\""),
        ("All values are micro units\naddress,amount\n@1,35", "\"micro\""),
        ("Airdrop (thousands)\naddress,amount\n@1,35", "\"thousands\""),
        ("address,amount (x1000)\n@1,35", "\"x1000\""),
    ] {
        assert_refused(text, &Flags::default(), cause);
    }
}
