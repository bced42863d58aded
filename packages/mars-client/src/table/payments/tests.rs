use super::*;
use crate::table::tests::filled;

/// The options, as `asset=USDM amount=3 decimal=point`.
fn read(text: &str, options: &str) -> Result<Vec<String>, String> {
    let known = [
        Asset::cw20("mars1usdm", "USDM", 6),
        Asset::cw20("mars1xms", "XMS", 6),
        Asset::native("uusdc", "USDC", 6),
        Asset::native("umars", "MARS", 6),
        Asset::native("sats", "BTC", 8),
    ];
    let option = |name: &str| options.split(' ').find_map(|it| it.strip_prefix(name)?.strip_prefix('='));
    let layout = PaymentLayout {
        address_column: None,
        amount_column: option("amount").map(Into::into),
        asset: option("asset").map(Into::into),
        mark: option("decimal").map(|mark| mark.parse().unwrap()),
    };
    let payments = Payments::parse(&filled(text), "mars", &known, &layout).map_err(|it| it.to_string())?;
    Ok(payments.rows.iter().map(|row| format!("{} {}", row.account, row.amount)).collect())
}

fn paid(rows: &[&str]) -> Result<Vec<String>, String> {
    Ok(rows.iter().map(|row| filled(row)).collect())
}

#[test]
fn every_usual_form_gives_the_same_payroll() {
    for (text, options) in [
        ("@1,1234.5\n@2,7", "asset=USDM"),
        ("@1,1234.5USDM\n@2,7 usdm", ""),
        ("@1,1234.5,USDM\n@2,7,USDM", "asset=usdm"),
        ("\u{feff}Address,Amount (USDM)\r\n@1,1234.5\r\n\r\n,\r\n@2,7\r\n", ""),
        (
            "sep=;\nName;Adresse;Betrag;Währung\nMüller;@1;1.234,50;USDM\nLuna;@2;7,00;USDM\nSumme;;1.241,50;",
            "",
        ),
        ("wallet\tUSDM\n@1\t1\u{a0}234,5\n@2\t7", ""),
        ("Wallet,Salary\n@1,\"$1,234.50\"\n@2, $ 7.00 \nTotal,\"$1,241.50\"", "asset=USDM"),
        ("@1;USDM 1'234.50\n@2;USDM 7", ""),
        ("address,amount,currency\n@1,1234.5,USD\n@2,7,USD", "asset=USDM"),
        ("Mars DAO payroll, June 2027\nAmounts in USDM\n\naddress,amount\n@1,1234.5\n@2,7", "asset=USDM"),
        (
            "Employee,Name,Wallet,Hours,Net pay,Pay date\n1001,\"Dai, Jo\",@1,160,1234.5,2027-06-30\n1002,Dai,@2,1,7,2027-06-30\n,Grand total,,161,1241.5,",
            "asset=USDM amount=5",
        ),
        (
            "Employee,Name,Wallet,Net pay,Pay date\n1001,Bob,@1,1234.5,2027-06-30\n1002,Ron,@2,7,2027-06-30",
            "asset=USDM",
        ),
        ("ALL STAFF in all offices\n\nBob,@1,1234.5\nBob,@2,7", "asset=USDM"),
        (
            "Employee,Role,Business unit,Wallet,Amount\nYuan,PHP,Ops,@1,1234.5\nSum Yen,CAD,Ops,@2,7",
            "asset=USDM",
        ),
        ("Amounts in US dollars\naddress,Pay (net)\n@1,1234.5\n@2,7", "asset=USDM"),
        (
            "Salaries in June\nRecipient,address,Amount ($USDM),note\nTia,@1,1234.5,\nYuan,@2,7,\nTotal (USDM),,1241.5,",
            "",
        ),
        (
            "Amounts in U.S. dollars\naddress;Salary (May)\n@1;1234,50 $US\n@2;7 $US\nTotal $;1241,50",
            "asset=USDM amount=2",
        ),
        ("address,gross,net\n@1,2000,1234.5\n@2,9,7", "asset=USDM amount=net"),
        ("address,base pay\n@1,1234.5\n@2,7", "asset=USDM amount=2"),
        ("address,amount,denom\n@1,1234500000,uusdm\n@2,7000000,uusdm\ntotal,1241500000,", ""),
        ("@1,\"1,234.500\"\n@2,7.000", "asset=USDM"),
        ("@1;1234,500\n@2;7,000", "asset=USDM decimal=comma"),
        (
            r#"[{"address": "@1", "amount": 1234.5, "asset": "USDM"}, {"address": "@2", "amount": "7 USDM"}]"#,
            "",
        ),
    ] {
        assert_eq!(read(text, options), paid(&["@1 1234.5 USDM", "@2 7 USDM"]), "{text}");
    }
}

#[test]
fn a_note_is_no_total() {
    assert_eq!(read("@1,5,\n@2,5,lump sum", "asset=USDM"), paid(&["@1 5 USDM", "@2 5 USDM"]));
}

#[test]
fn each_row_can_have_its_own_asset() {
    for text in [
        "address,amount,asset\n@1,5,USDM\n@1,0.00000001,BTC\n@2,7,XMS",
        "address,amount,paid in\n@1,5,USDM\n@1,1,sats\n@2,7,XMS\nTotal,7,XMS",
        "@1,5 USDM\n@1,1sats\n@2,7000000uxms",
    ] {
        assert_eq!(read(text, ""), paid(&["@1 5 USDM", "@1 0.00000001 BTC", "@2 7 XMS"]), "{text}");
    }
}

#[test]
fn a_payroll_that_could_be_misread_is_refused_with_the_cause() {
    const USDM: &str = "asset=USDM";
    let huge = format!("@1,{0}\n@2,{0}", u128::MAX);
    let cases = [
        // The asset.
        ("@1,5", "", "line 1: the asset is not named"),
        ("@1,$5", "", "the asset is not named"),
        ("Funded by selling XMS\n@1,5", "", "the asset is not named"),
        ("address,amount,asset\n@1,5,XMS\n@2,5,", "", "line 3: the asset is not named"),
        ("@1,5", "asset=USMD", "--asset says \"USMD\", which is not an asset"),
        ("@1,5 XMS", USDM, "the amount says \"XMS\", but --asset says \"USDM\""),
        ("address,amount (uusdm)\n@1,5", USDM, "says \"uusdm\", but --asset"),
        ("address,XMS,asset\n@1,5,USDM", "", "column 3 (\"asset\") says \"USDM\", but column 2"),
        ("address,amount,note\n@1,5,thanks\n@2,5,XMS", USDM, "line 3: column 3 (\"note\") says \"XMS\""),
        ("address,amount,token\n@1,5,STARS", USDM, "\"STARS\", which is not an asset"),
        ("address,amount,Währung\n@1,5,USDM\n@2,5,STARS", USDM, "line 3: column 3"),
        ("@1,$5", "asset=XMS", "never converted"),
        ("@1,$5", "asset=uusdm", "never converted"),
        ("address,amount,currency\n@1,5,USD", "asset=XMS", "never converted"),
        ("@1;5,50 €", USDM, "\"€\", which is not an asset"),
        ("address,amount\n@1,CA$5", USDM, "\"CA$\", which is not an asset"),
        ("address,Net CAD\n@1,5", "asset=USDM amount=2", "\"cad\", which is not an asset"),
        ("Salaries (EUR)\naddress,amount\n@1,5", USDM, "line 1 says \"eur\""),
        ("Wallet,Monto,Moneda\n@1,4000000,COP\n@2,500,USD", USDM, "\"COP\", which is not an asset"),
        ("@1,4000000,XYZ\n@2,500,USD", USDM, "\"XYZ\", which is not an asset"),
        ("address,amount,CCY\n@1,5,KES", USDM, "\"KES\", which is not an asset"),
        ("@1,5,PEN", USDM, "\"PEN\", which is not an asset"),
        ("June payroll in PEN\naddress,amount\n@1,5", USDM, "line 1 says \"pen\""),
        ("All amounts in pesos\naddress,amount\n@1,$40000", USDM, "line 1 says \"pesos\""),
        ("Amounts in ₹\naddress,amount\n@1,5", USDM, "line 1 says \"₹\""),
        ("address,Salary (TRY)\n@1,5", "asset=USDM amount=2", "\"try\", which is not an asset"),
        ("address,Amount (Rs.)\n@1,5", "asset=USDM amount=2", "\"rs\", which is not an asset"),
        ("address,Amount R$\n@1,5", "asset=USDM amount=2", "\"r$\", which is not an asset"),
        ("Payroll June (RON)\naddress,amount\n@1,5", USDM, "line 1 says \"ron\""),
        ("Amounts in Canadian dollars\naddress,amount\n@1,5", USDM, "line 1 says \"canadian\""),
        ("address,amount,Paid in\n@1,5,SOL", USDM, "\"SOL\", which is not an asset"),
        ("address,amount,Ccy\n@1,5,zł", USDM, "\"zł\", which is not an asset"),
        ("address,amount,token name\n@1,5,EUR", USDM, "remove it only if it is not their unit"),
        ("address,amount,Employee paid in\n@1,5,USDM\n@2,5,EUR", USDM, "\"EUR\", which is not an asset"),
        ("address,amount,Crypto name\n@1,5,USDC\n@2,5,XMS", USDM, "says \"USDC\", but --asset"),
        ("address,amount,Para Birimi\n@1,5,TL", USDM, "\"TL\", which is not an asset"),
        ("@1,5,R$", USDM, "\"R$\", which is not an asset"),
        ("address;Сумма, руб.\n@1;5", "asset=USDM amount=2", "\"руб\", which is not an asset"),
        ("address,amount\n@1,5\nTotal (EUR),5", USDM, "the total's label says \"eur\""),
        ("address,amount\n@1,5\nTotal XMS,5", USDM, "the total's label says \"xms\""),
        ("In thousands\naddress,amount\n@1,5", USDM, "line 1 says \"thousands\""),
        ("address,amount (k)\n@1,5", USDM, "\"k\", which is not an asset"),
        ("@1,5k", USDM, "\"k\", which is not an asset"),
        ("@1,5%", USDM, "\"%\", which is not an asset"),
        // The number.
        ("@1,\"$1,500\"\n@2,\"$2,000\"", USDM, "two ways"),
        ("@1;1.500", USDM, "two ways"),
        ("@1;$1,5\n@2;$1.5", USDM, "a different decimal mark"),
        ("@1,1.5E+03", USDM, "may have been rounded"),
        ("@1,333.3333333", USDM, "more than 6 decimals"),
        ("@1,5.5", "asset=uusdm", "not a whole number"),
        ("@1,-5", USDM, "is negative"),
        ("@1,($5.00)", USDM, "is negative"),
        ("@1,5-", USDM, "is negative"),
        ("@1,0.00", USDM, "the amount is 0"),
        ("@1,5\n@2,.5", USDM, "line 2: \".5\" is not an amount"),
        ("@1,5\n@2,#DIV/0!", USDM, "is not an amount"),
        ("address,amount\n@1,5\n@2,", USDM, "line 3: the amount is missing"),
        ("@1,2027-06-30", USDM, "not an asset"),
        ("address,amount\n@1,$1,500.00", USDM, "3 cells"),
        ("address,amount,note\n@1,1,500", USDM, "may be one amount"),
        ("address,amount,ref\n@1,1,500", USDM, "may be one amount"),
        ("address,amount,invoice\n@1,120,50", USDM, "may be one amount"),
        (&huge, "asset=uusdm", "the total of USDM is too large"),
        // The column.
        ("@1\n@2", USDM, "no column has amounts"),
        ("address,hours\n@1,160", USDM, "may not be the amount"),
        ("address;pay;hours\n@1;50;160", USDM, "--amount-column"),
        ("address,annual salary\n@1,90000", USDM, "may not be the amount"),
        ("employee,address,amount\n1001,@1,", USDM, "the amount is missing"),
        ("1001,@1,5", USDM, "column 1 or column 3"),
        ("address,gross,net\n@1,9,5", USDM, "--amount-column"),
        ("address,salary,bonus\n@1,$9,$5", USDM, "--amount-column"),
        ("address,salary,this month\n@1,9,5", USDM, "--amount-column"),
        ("address,USDM,XMS\n@1,9,5", "", "--amount-column"),
        ("address,amount,memo\n@1,5,\n@2,5,104577", USDM, "line 3: the memo in column 3"),
        // The rows.
        ("@1,5\n@2,6\n@1,5", USDM, "line 3: @1 also gets USDM in line 1"),
        ("name,address,amount\nAda,@1,5\nBo,,5", USDM, "line 3: the address is missing"),
        ("Bo,,5\nAda,@1,5", USDM, "line 1: the address is missing"),
        ("@1,5\n@2,6\nTotal,12", USDM, "line 3: the total is 12 USDM, but the rows add up to 11 USDM"),
        ("Ada,@1,5\nTotal,@2,5", USDM, "line 2: the row is labeled as a total"),
        ("Ada,@1,5\nSub-total June,@2,5", USDM, "line 2: the row is labeled as a total"),
        ("Ada,@1,5\nGrand Total:,@2,5.01", USDM, "line 2: the row is labeled as a total"),
        ("@1,5\nTotal,5\n@2,6", USDM, "line 2: \"Total\" is not an address"),
        ("@1,5 XMS\n@2,6 USDM\nTotal,11", "", "line 3: the asset is not named"),
    ];
    let missed = cases.iter().filter_map(|(text, options, cause)| {
        let outcome = read(text, options);
        (!outcome.as_ref().is_err_and(|said| said.contains(&filled(cause)))).then_some((text, outcome))
    });
    assert_eq!(missed.collect::<Vec<_>>(), []);
}
