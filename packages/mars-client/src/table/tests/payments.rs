use super::*;

/// The options are the total, and others like `amount=3 decimal=point`.
fn parse(text: &str, options: &str) -> Result<Payments, String> {
    let option = |name: &str| options.split(' ').find_map(|it| it.strip_prefix(name)?.strip_prefix('='));
    let layout = Layout {
        address_column: None,
        amount_column: option("amount").map(Into::into),
        mark: option("decimal").map(|mark| mark.parse().unwrap()),
    };
    let total = options.split(' ').next().unwrap();
    Payments::parse(&filled(text), "mars", &known(), &layout, total).map_err(|it| it.to_string())
}

fn read(text: &str, options: &str) -> Result<Vec<String>, String> {
    Ok(parse(text, options)?.rows.iter().map(|row| format!("{} {}", row.account, row.amount)).collect())
}

fn paid(rows: &[&str]) -> Result<Vec<String>, String> {
    Ok(rows.iter().map(|row| filled(row)).collect())
}

#[test]
fn every_usual_form_gives_the_same_payroll() {
    for (text, options) in [
        ("@1,1234.5\n@2,7", ""),
        ("@1,1234.5USDM\n@2,7 usdm", ""),
        ("@1,1234.5,USDM\n@2,7,USDM", ""),
        ("\u{feff}Address,Amount (USDM)\r\n@1,1234.5\r\n\r\n,\r\n@2,7\r\n", ""),
        (
            "sep=;\nName;Adresse;Betrag;Währung\nMüller;@1;1.234,50;USDM\nLuna;@2;7,00;USDM\nSumme;;1.241,50;",
            "",
        ),
        ("wallet\tUSDM\n@1\t1\u{a0}234,5\n@2\t7", ""),
        ("Wallet,Salary\n@1,\"$1,234.50\"\n@2, $ 7.00 \nTotal,\"$1,241.50\"", ""),
        ("@1;USDM 1'234.50\n@2;USDM 7", ""),
        ("address,amount,currency\n@1,1234.5,USD\n@2,7,USD", ""),
        ("Mars DAO payroll, June 2027\nAmounts in USDM\n\naddress,amount\n@1,1234.5\n@2,7", ""),
        (
            "Employee,Name,Wallet,Hours,Net pay,Pay date\n1001,\"Dai, Jo\",@1,160,1234.5,2027-06-30\n1002,Dai,@2,1,7,2027-06-30\n,Grand total,,161,1241.5,",
            "",
        ),
        (
            "Employee,Name,Wallet,Net pay,Pay date\n1001,Bob,@1,1234.5,2027-06-30\n1002,Ron,@2,7,2027-06-30",
            "",
        ),
        ("ALL STAFF in all offices\n\nBob,@1,1234.5\nBob,@2,7", ""),
        ("Employee,Role,Business unit,Wallet,Amount\nYuan,PHP,Ops,@1,1234.5\nSum Yen,Sales,Ops,@2,7", ""),
        ("Amounts in US dollars\naddress,Pay (net)\n@1,1234.5\n@2,7", ""),
        (
            "Salaries in June\nRecipient,address,Amount ($USDM),note\nTia,@1,1234.5,\nYuan,@2,7,\nTotal (USDM),,1241.5,",
            "",
        ),
        (
            "Amounts in U.S. dollars\naddress;Salary (May)\n@1;1234,50 $US\n@2;7 $US\nTotal $;1241,50",
            "amount=2",
        ),
        ("address,gross,net\n@1,2000,1234.5\n@2,9,7", ""),
        ("address,base pay\n@1,1234.5\n@2,7", "amount=2"),
        ("address,amount,denom\n@1,1234500000,uusdm\n@2,7000000,uusdm\ntotal,1241500000,", ""),
        ("Name,Account,Receiver,Net pay,Bonus\nBob,6000,@1,1234.5,$-\nRon,6000,@2,7,$-", ""),
        ("Name,Wallet,Amount,Hours\nAda,@1,1234.5,160\nCy,,0,0\nBo,@2,7,120", ""),
        ("Name,Wallet,Amount,Notes\nAda,@1,1234.5,12\nBo,@2,7,2027", ""),
        ("@1,\"1,234.500\"\n@2,7.000", ""),
        ("@1;1234,500\n@2;7,000", "decimal=comma"),
        (r#"[{"address": "@1", "amount": 1234.5}, {"address": "@2", "amount": "7 USDM"}]"#, ""),
    ] {
        assert_eq!(
            read(text, &format!("1241.5USDM {options}")),
            paid(&["@1 1234.5 USDM", "@2 7 USDM"]),
            "{text}"
        );
    }
}

#[test]
fn a_note_is_no_total() {
    assert_eq!(read("@1,5,\n@2,5,lump sum", "10USDM"), paid(&["@1 5 USDM", "@2 5 USDM"]));
}

#[test]
fn a_number_without_a_unit_has_that_of_the_total() {
    assert_eq!(read("@1,5", "5uusdm"), paid(&["@1 0.000005 USDM"]));
    assert_eq!(read("@1,5", "5XMS"), paid(&["@1 5 XMS"]));
}

#[test]
fn an_address_may_repeat_and_other_cells_are_kept() {
    let payments =
        parse("Name,Wallet,Amount,Empty,For\nAda,@1,5,,salary\nBo,@2,0.00,,leave\nAda,@1,2,,", "7USDM")
            .unwrap();
    let others: Vec<_> = payments.rows.iter().map(|row| (row.line, row.others.join("/"))).collect();
    assert_eq!(others, [(2, "Ada/salary".into()), (4, "Ada/".into())]);
    assert_eq!(payments.skipped, [3]);
}

#[test]
fn each_row_can_have_its_own_asset() {
    for text in [
        "address,amount,asset\n@1,5,USDM\n@1,0.00000001,BTC\n@2,7,XMS",
        "address,amount,paid in\n@1,5,USDM\n@1,1,sats\n@2,7,XMS\nTotal,7,XMS",
        "@1,5 USDM\n@1,1sats\n@2,7000000uxms",
        "token_type,token_address,receiver,amount,id\ncw20,@4,@1,5,\nnative,sats,@1,1,\ncw20,cw20:@5,@2,7,",
    ] {
        let expected = paid(&["@1 5 USDM", "@1 0.00000001 BTC", "@2 7 XMS"]);
        assert_eq!(read(text, "7XMS,1sats,5USDM"), expected, "{text}");
    }
}

#[test]
fn a_payroll_that_could_be_misread_is_refused_with_the_cause() {
    const USDM: &str = "5USDM";
    const BOTH: &str = "5USDM,5XMS";
    let huge = format!("address,amount\n@1,{0}\n@2,{0}", u128::MAX);
    let cases = [
        // The control total.
        ("@1,5.000001", USDM, "--total is 5 USDM, but the rows add up to 5.000001 USDM"),
        ("@1,5", "5000000uusdm", "the rows add up to 0.000005 USDM"),
        ("@1,5 USDM", BOTH, "--total is 5 XMS, but the rows add up to 0 XMS"),
        ("@1,4 USDM\n@2,6 XMS", BOTH, "--total is 5 USDM, but the rows add up to 4 USDM"),
        ("@1,5 USDM\n@2,5 XMS", USDM, "line 2: the row pays XMS, but --total has none"),
        ("token_address,receiver,amount\n@4,@1,2\n@5,@2,3", USDM, "line 3: the row pays XMS"),
        ("address,amount,ref\n@1,1,500", "1500USDM", "the rows add up to 1 USDM"),
        ("@1,5", "5USMD", "\"USMD\" is not known"),
        // The asset.
        ("@1,5", BOTH, "line 1: the asset is not named"),
        ("Funded by selling XMS\n@1,5", USDM, "line 1 says \"XMS\", but the total is in USDM"),
        (
            "address,amount,asset\n@1,5,XMS\n@2,5,",
            BOTH,
            "line 3: column 3 (\"asset\") names assets, but \"\"",
        ),
        ("address,amount,note\n@1,2,thanks\n@2,3,XMS", USDM, "line 2: column 3 (\"note\") names assets"),
        ("address,amount,Währung\n@1,2,USDM\n@2,3,EUR", USDM, "\"EUR\" is not an asset"),
        ("address,amount (uusdm)\n@1,5", USDM, "the rows add up to 0.000005 USDM"),
        ("address,XMS,asset\n@1,5,USDM", USDM, "column 3 (\"asset\") says \"USDM\", but column 2"),
        ("address,amount,token\n@1,5,STARS", USDM, "says \"STARS\""),
        ("@1,$5", "5XMS", "never converted"),
        ("@1,$5", "5uusdm", "never converted"),
        ("address,amount,currency\n@1,5,USD", "5XMS", "never converted"),
        ("@1;5,00 €", USDM, "says \"€\""),
        ("address,amount\n@1,CA$5", USDM, "says \"CA$\""),
        ("address,Net CAD\n@1,5", "5USDM amount=2", "says \"CAD\""),
        ("address,net_eur\n@1,5", USDM, "says \"eur\""),
        ("address,Amount R$\n@1,5", USDM, "says \"R$\""),
        ("address,Amount€\n@1,5", USDM, "says \"€\""),
        ("Wallet,Monto,Moneda\n@1,4,COP\n@2,1,USD", USDM, "says \"COP\""),
        ("@1,5,pen", USDM, "says \"pen\""),
        ("@1,2,R$\n@2,3,R$\nTotal,5,5", "5USDM amount=2", "says \"R$\""),
        ("Salaries (EUR)\naddress,amount\n@1,5", USDM, "line 1 says \"EUR\""),
        ("All amounts in pesos\naddress,amount\n@1,$5", USDM, "line 1 says \"pesos\""),
        ("Amounts in ₹\naddress,amount\n@1,5", USDM, "line 1 says \"₹\""),
        ("Amounts in Canadian dollars\naddress,amount\n@1,5", USDM, "line 1 says \"Canadian\""),
        ("address,amount\n@1,5\nTotal (EUR),5", USDM, "the total's label says \"EUR\""),
        ("address,amount\n@1,5\nTotal XMS,5", USDM, "the total is 5 XMS, but"),
        ("@1,5k", USDM, "says \"k\""),
        ("@1,5%", USDM, "says \"%\""),
        // The number.
        ("@1,\"$1,500\"\n@2,\"$2,000\"", USDM, "two ways"),
        ("@1;1.500", USDM, "two ways"),
        ("@1;$1,5\n@2;$1.5", USDM, "a different decimal mark"),
        ("@1,1.5E+03", USDM, "may have been rounded"),
        ("@1,333.3333333", USDM, "more than 6 decimals"),
        ("@1,5.5", "5uusdm", "not a whole number"),
        ("@1,-5", USDM, "is negative"),
        ("@1,($5.00)", USDM, "is negative"),
        ("@1,5-", USDM, "is negative"),
        ("@1,0.00", "0USDM", "every amount is 0"),
        ("@1,5\n@2,.5", USDM, "line 2: \".5\" is not an amount"),
        ("@1,5\n@2,#DIV/0!", USDM, "is not an amount"),
        ("address,amount\n@1,5\n@2,", USDM, "line 3: the amount is missing"),
        ("@1,2027-06-30", "2027USDM", "says \"-06-30\""),
        ("address,amount\n@1,$1,500.00", USDM, "3 cells"),
        ("address,amount,note\n@1,5,500", USDM, "may be one amount"),
        ("address,amount,note\n@1,5,500", "5USDM amount=amount", "may be one amount"),
        ("address,amount,for\n@1,2,50\n@2,3,rent", USDM, "may be one amount"),
        (&huge, "5uusdm", "the total of USDM is too large"),
        // The column.
        ("@1\n@2", USDM, "no column has amounts"),
        ("address,hours\n@1,5", USDM, "no column is named like an amount"),
        ("address,annual salary\n@1,5", USDM, "no column is named like an amount"),
        ("employee,address,amount\n1001,@1,", USDM, "the amount is missing"),
        ("1001,@1,5", USDM, "column 1 or column 3"),
        ("address,salary,net\n@1,9,5", USDM, "--amount-column"),
        ("address,USDM,XMS\n@1,5,5", BOTH, "--amount-column"),
        ("address,amount,memo\n@1,5,\n@2,5,104577", USDM, "line 3: the memo in column 3"),
        // The rows.
        ("name,address,amount\nAda,@1,5\nBo,,5", USDM, "line 3: the address is missing"),
        ("Bo,,5\nAda,@1,5", USDM, "line 1: the address is missing"),
        ("@1,5\n@2,6\nTotal,12", "11USDM", "line 3: the total is 12 USDM, but the rows add up to 11 USDM"),
        ("Ada,@1,5\nTotal,@2,5", USDM, "line 2: the row is labeled as a total"),
        ("Ada,@1,5\nSub-total June,@2,5", USDM, "line 2: the row is labeled as a total"),
        ("Ada,@1,5\nGrand Total:,@2,5.01", USDM, "line 2: the row is labeled as a total"),
        ("@1,5\nTotal,5\n@2,6", USDM, "line 2: \"Total\" is not an address"),
        ("@1,5 XMS\n@2,5 USDM\nTotal,10", BOTH, "line 3: the asset is not named"),
    ];
    let missed = cases.iter().filter_map(|(text, options, cause)| {
        let outcome = read(text, options);
        (!outcome.as_ref().is_err_and(|said| said.contains(&filled(cause)))).then_some((text, outcome))
    });
    assert_eq!(missed.collect::<Vec<_>>(), []);
}

#[test]
fn a_column_of_currencies_counts_whatever_its_cells() {
    for (name, cells) in
        [("Currency code", ["JPY", "USDT"]), ("Ccy", ["JPY", "n/a"]), ("Payout token", ["ETH", "ETH"])]
    {
        let text = format!("Wallet,Amount,{name}\n@1,100,{}\n@2,200,{}", cells[0], cells[1]);
        let said = read(&text, "300USDM").unwrap_err();
        assert!(said.contains(&format!("says {:?}", cells[0])), "{said}");
    }
}

#[test]
fn ordinary_columns_need_no_option() {
    for text in [
        "Wallet,Amount,Payment\n@1,5,salary",
        "Wallet,Monthly salary\n@1,5",
        "Unit,Wallet,Units,Amount\nSales,@1,2,5",
    ] {
        assert_eq!(read(text, "5USDM"), paid(&["@1 5 USDM"]), "{text}");
    }
}
