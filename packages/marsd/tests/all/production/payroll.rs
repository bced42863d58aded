//! A treasurer's month: the DAO starts without USDM, and none of its payees has an account.

use std::fs;

use mars_client::AccountId;
use serde_json::{Value, json};

use super::{PRICES, approve};
use crate::bench::{Home, TRADER, text};
use crate::protocol::{Protocol, units};
use crate::rehearsal::call;
use crate::sender::Sender;
use crate::start::Running;

const WHOLE: u128 = 1_000_000;
const PAYEES: u128 = 30;

/// One test, because the deployment takes most of its time.
#[test]
fn one_proposal_sells_xms_and_pays_thirty_new_accounts() {
    let home = Home::empty();
    let chain = Running::with(&home, &["--memory", "--step", "1s"]);
    let mars = Protocol::new(home);
    mars.write_launch_file();
    mars.run("deploy deploy/launch.toml");
    // As on the Mars chain.
    mars.home.edit_network(|network| network["mars"]["convert"] = true.into());
    mars.run("tx staking stake 110000000XMS --from deployer");
    mars.run("dev time increase 1d");
    mars.feed(PRICES);
    mars.run("tx treasury poke --from keeper");

    the_dao_pays(&mars);
    a_key_pays_all_or_nobody(&mars);
    unsafe_spending_gets_a_warning(&mars);
    chain.stop();
}

fn usdm(mars: &Protocol, account: &str) -> u128 {
    units(&mars.run(&format!("query token balance {account} USDM"))["balance"])
}

fn fails(mars: &Protocol, code: i32, line: &str) -> String {
    let mut command = mars.home.run(&line.split(' ').collect::<Vec<_>>());
    text(&command.current_dir(mars.path(".")).assert().code(code).get_output().stderr)
}

fn stranger(number: u8) -> String {
    AccountId::new("mars", &[[number; 10], [1; 10]].concat()).unwrap().to_string()
}

fn write_strangers(mars: &Protocol, count: u8, amount: &str) {
    let rows = (1..=count).map(|number| format!("{},{amount}\n", stranger(number)));
    fs::write(mars.path("list.csv"), rows.collect::<String>()).unwrap();
}

fn the_dao_pays(mars: &Protocol) {
    let (mut table, mut payees) = (String::from("No.,Name,Wallet,Salary\r\n"), vec![]);
    for number in 0..PAYEES {
        let address = mars.run(&format!("keys add payee{number}"))["address"].clone();
        table += &format!("{number},\"Doe, J.\",{},\"$1,0{number:02}.50\"\r\n", address.as_str().unwrap());
        payees.push(address);
    }
    fs::write(mars.path("june.csv"), table + ",Total,,\"$30,450.00\"\r\n").unwrap();
    let template = "tx gov template payroll june.csv --total 30450USDM";
    assert!(mars.text(template).contains("pays 30,450 USDM, but governance has 0 USDM; --sell-xms"));
    fs::write(mars.path("june.toml"), mars.run(&format!("{template} --sell-xms")).as_str().unwrap()).unwrap();

    let propose = "tx gov propose june.toml --from deployer";
    let expected = &mars.run(&format!("{propose} --dry-run"))["expected"];
    let total =
        json!({"asset": {"cw20": mars.network().contract("usdm").unwrap().address}, "amount": "30450000000"});
    assert_eq!(expected["payments"], json!({"count": 30, "totals": [total], "new_accounts": payees}));
    assert_eq!(expected["warnings"], json!([]));
    let proposed = mars.text(propose);
    assert!(proposed.contains("30 payments of 30,450 USDM in all\n30 new accounts"), "{proposed}");
    approve(mars, 1);

    // After a fall of more than 5%, the minimum fails the whole proposal.
    let snapshot = mars.run("dev snapshot")["id"].to_string();
    mars.run("tx swap sell 300000XMS USDC --from deployer");
    assert!(fails(mars, 6, "tx gov execute 1 --from keeper").contains("min_out"));
    mars.run(&format!("dev revert {snapshot}"));

    // Like plain CosmJS, this client tops up nobody.
    let stranger = Sender::new(mars, "keeper");
    stranger.send(&[stranger.execute("governance", &json!({"execute": {"proposal": 1}}))]);
    let kept = usdm(mars, "governance");
    assert!(kept.abs_diff(30_450 * WHOLE * 5 / 95) < WHOLE, "the DAO keeps the margin: {kept}");
    let before = usdm(mars, TRADER);
    let mut fees = 0;
    for number in 0..PAYEES {
        assert_eq!(usdm(mars, &format!("payee{number}")), (1_000 + number) * WHOLE + WHOLE / 2);
        let sent = mars.run(&format!("tx token send trader maxUSDM --from payee{number}"));
        fees += units(&sent["fee"][0]["amount"]);
    }
    assert_eq!(usdm(mars, TRADER) - before + fees, 30_450 * WHOLE);

    for (count, sale, limit) in
        [(32, " --sell-xms", "with a sale holds at most 31"), (33, "", "holds at most 32")]
    {
        write_strangers(mars, count, "1USDM");
        assert!(
            fails(mars, 6, &format!("tx gov template payroll list.csv --total {count}USDM{sale}"))
                .contains(limit)
        );
    }
    assert!(fails(mars, 6, "tx gov template sell-xms 200000USDM").contains("--max-loss"));
}

fn a_key_pays_all_or_nobody(mars: &Protocol) {
    let pay = "tx payroll list.csv --from trader --note June --total 10USDM";
    write_strangers(mars, 2, "20000USDM");
    assert!(fails(mars, 6, &pay.replace("10USDM", "40000USDM")).contains("the list pays 40,000 USDM, but"));

    // The bank refuses to pay the chain's modules.
    let module = AccountId::new("mars", &mars_codec::address::module("fee_collector")).unwrap();
    fs::write(mars.path("list.csv"), format!("{},5USDM\n{module},5USDM", stranger(1))).unwrap();
    assert!(fails(mars, 6, pay).contains("the chain's module fee_collector"));
    assert!(
        fails(mars, 7, &format!("{pay} --gas 900000 --gift {module}")).contains("not allowed to receive")
    );
    assert_eq!(usdm(mars, &stranger(1)), 0);

    let (file, contract) =
        (mars.path("network.json"), mars.network().contract("airdrop").unwrap().address.clone());
    let listed = fs::read(&file).unwrap();
    mars.home.edit_network(|network| {
        drop(network["mars"]["contracts"].as_object_mut().unwrap().remove("airdrop"))
    });
    fs::write(mars.path("list.csv"), format!("{},5USDM\n{contract},5USDM", stranger(1))).unwrap();
    for line in [pay, "tx gov template payroll list.csv --total 10USDM"] {
        assert!(fails(mars, 6, line).contains(&format!("line 2: what goes to {contract} may be lost")));
    }
    // The failed transaction has not used up the name.
    let paid = mars.run(&format!("{pay} --gift {contract}"));
    assert_eq!(paid["receipt"]["new_accounts"], json!([stranger(1), contract]));
    let coins = |account: &str| mars.run(&format!("query bank balances {account}"))["balances"].clone();
    assert_eq!(coins(&stranger(1)), json!([{"denom": "uusdm", "amount": "5000000"}]));
    assert_eq!((coins(&contract), usdm(mars, &contract)), (json!([]), 5 * WHOLE), "a contract gets tokens");

    // The longest list fits, even as tokens, which cost most.
    write_strangers(mars, 200, "1USDM");
    mars.home.edit_network(|network| network["mars"]["convert"] = false.into());
    let paid = mars.run("tx payroll list.csv --from trader --note July --total 200USDM");
    assert!(units(&paid["gas_wanted"]) < 50_000_000, "{}", paid["gas_wanted"]);
    assert_eq!(usdm(mars, &stranger(200)), WHOLE);
    fs::write(file, listed).unwrap();
}

fn unsafe_spending_gets_a_warning(mars: &Protocol) {
    let warnings = |messages: &str| -> Value {
        mars.draft(messages);
        mars.run("tx gov propose p.toml --from deployer --dry-run")["expected"]["warnings"].clone()
    };
    let spend = |usdc: u32| {
        call(
            "treasury",
            &format!("spend = {{ asset = 'USDC', amount = '{usdc}USDC', recipient = '{TRADER}' }}"),
        )
    };
    assert_eq!(mars.run("query treasury solvency")["surplus"], "10000000000");
    assert_eq!(warnings(&spend(10_000)), json!([]));
    let short = warnings(&spend(8_000).repeat(2)).to_string();
    assert!(
        short.contains("USDM is 6,000 USD short of backing: coverage goes from 101.66 % to 99 %"),
        "{short}"
    );

    let burn = AccountId::new("mars", &[0; 20]).unwrap();
    mars.draft(&call("xms", &format!("to_coins = {{ amount = '5XMS', recipient = '{burn}' }}")));
    assert!(
        fails(mars, 6, "tx gov propose p.toml --from deployer")
            .contains(&format!("the burn address {burn} is lost"))
    );

    let sale = mars.run("tx gov template sell-xms 1000USDM");
    let sale = &sale.as_str().unwrap()[sale.as_str().unwrap().find("[[messages]]").unwrap()..];
    assert_eq!(warnings(sale), json!([]));
    let cheap = warnings(&sale.replace("\"1000 USDM\"", "\"100 USDM\"")).to_string();
    assert!(cheap.contains("for as little as 100 USDM, although the pools pay 1,052"), "{cheap}");
}
