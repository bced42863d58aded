//! Lists that attackers have filled: the clients still find what matters, with about as many requests.

mod faulty_node;
mod holders;
mod nesting;

use std::fs;
use std::sync::atomic::Ordering;

use mars_client::chain::Chain;
use mars_client::proto::cosmos::base::v1beta1::Coin;
use mars_client::proto::cosmwasm::wasm::v1::{
    MsgInstantiateContract, QueryRawContractStateRequest, QueryRawContractStateResponse,
};
use mars_client::tx::message;
use mars_client::{AccountId, Any};
use mars_types::AssetUnchecked;
use mars_types::governance::LIGHT_EXECUTION_KEY;
use serde_json::{Value, json};
use tokio::runtime::Runtime;

use crate::bench::Home;
use crate::keeper::service::Service;
use crate::protocol::{Protocol, units};
use crate::rehearsal::call;
use crate::sender::Sender;
use crate::start::Running;

const KEEPER: &str = r#"
chain = { key = "keeper", max_gas_price = "0.1umars", max_daily_spend = "50MARS", max_block_age = "36500d" }
watch = { metrics = "127.0.0.1:0" }
"#;

fn start() -> (Protocol, Running) {
    let home = Home::deployed();
    let chain = Running::with(&home, &["--step", "100ms"]);
    let mars = Protocol { home };
    mars.run("dev time increase 2s");
    mars.run("dev mine");
    mars.feed("USDC=1 BUSD=1 BTC=60000 XMS=0.25");
    mars.run("tx treasury mint 100000USDC --from minter");
    mars.run("dev set-balance governance 1000MARS");
    (mars, chain)
}

fn requests(mars: &Protocol, chain: &Running, line: &str) -> u64 {
    let total = || -> u64 {
        let metrics = chain.metrics();
        let counts = metrics.lines().filter(|line| line.starts_with("chain_requests_total"));
        counts.map(|line| line.rsplit(' ').next().unwrap().parse::<u64>().unwrap()).sum()
    };
    let before = total();
    mars.run(line);
    total() - before
}

/// `trader` pairs each of 50 new tokens with USDC and with USDM, in both orders. Returns the last token.
fn add_pools(mars: &Protocol) -> String {
    let trader = Sender::new(mars, "trader");
    let token = MsgInstantiateContract {
        sender: trader.address.clone(),
        code_id: mars.run("query swap config")["lp_code_id"].as_u64().unwrap(),
        label: "mine".into(),
        msg: json!({"name": "Mine", "symbol": "MLP-254", "minter": trader.address}).to_string().into(),
        ..Default::default()
    };
    let made = trader.send(&vec![Any::from_msg(&token).unwrap(); 50]);
    let tokens: Vec<&str> = made.attributes("instantiate", "_contract_address").collect();
    for known in [json!({"native": "uusdc"}), json!({"cw20": trader.contract("usdm")})] {
        for side in [0, 1] {
            let create = |token| {
                let mut assets = [known.clone(), json!({"cw20": token})];
                assets.rotate_left(side);
                let msg = json!({"create_pool": {"pool": {"constant_product": {}}, "assets": assets}});
                trader.execute("swap", &msg)
            };
            trader.send(&Vec::from_iter(tokens.iter().map(create)));
        }
    }
    tokens[49].into()
}

fn route(mars: &Protocol, sale: &str) -> Vec<u64> {
    let quote = mars.run(&format!("query swap simulate-sell {sale}"));
    quote["receipt"]["hops"].as_array().unwrap().iter().map(|hop| hop["pool"].as_u64().unwrap()).collect()
}

fn paused_pools(mars: &Protocol) -> Vec<u64> {
    let all = mars.run("query swap pauses");
    let paused = all["pauses"].as_array().unwrap().iter().filter(|entry| entry["paused"] == true);
    paused.filter_map(|entry| entry["switch"]["swap"].as_u64()).collect()
}

#[test]
fn pools_of_unknown_tokens_neither_cost_nor_hide_anything() {
    let (mars, chain) = start();
    let lines = [
        "query swap simulate-sell 100USDC XMS",
        "tx pause-all --from guardian --dry-run",
        "query account minter",
        "query gov rehearse p.toml",
    ];
    mars.draft("");
    let costs = || lines.map(|line| requests(&mars, &chain, line));
    add_pools(&mars);
    let (before, token, after) = (costs(), add_pools(&mars), costs());
    // Known tokens have random positions in the index, so a page can reach the next one by chance.
    assert!(
        before.iter().zip(after).all(|(before, after)| (1..=before + 6).contains(&after)),
        "{before:?}, {after:?}"
    );
    assert_eq!(mars.run("query swap pools").as_array().unwrap().len(), 404);

    mars.run("tx swap register-native ubusd --decimals 6 --from governance --impersonate");
    mars.run("tx swap create-pool USDC BUSD USDM --stable 100 --from governance --impersonate");
    mars.run("tx swap create-pool BTC USDM --from trader");
    mars.run("dev set-balance minter 1000MARS,100000USDC,1000BUSD,1BTC");
    mars.run("tx swap provide 405 1000USDC,1000BUSD,1000USDM --from minter");
    assert_eq!(route(&mars, "1BUSD USDM")[0], 405);
    mars.assert_warns(&call("swap", "pause.switch.swap = 405"), "swap in pool 405", "[paused]");

    // Pools 254 and 404 pair the token with USDC and USDM, and together pay double.
    let mint =
        json!({"mint": {"recipient": mars.run("keys show minter")["address"], "amount": "2000000000"}});
    mars.run(&format!("tx wasm execute {token} {mint} --from trader"));
    mars.run(&format!("tx swap provide 254 1000000000cw20:{token},1000USDC --from minter"));
    mars.run(&format!("tx swap provide 404 1000000000cw20:{token},2000USDM --from minter"));
    assert_eq!(route(&mars, &format!("1USDC cw20:{token}")), [254]);
    assert!(!route(&mars, "1USDC USDM").contains(&254));
    assert_eq!(route(&mars, "1USDC USDM --with-pool 254"), [254, 404]);
    let account = mars.run("query account minter");
    assert_eq!(account["liquidity"][0]["pool"], 254);
    assert_eq!(mars.run("query token balance minter MLP-254")["balance"], account["liquidity"][0]["lp"]);

    mars.run("tx token send voter 2MLP-254 --from minter");
    let [likely, all] = ["", " --all-pools"].map(|flag| mars.run(&format!("query account voter{flag}")));
    assert_eq!(likely["liquidity"][0]["pool"], 254);
    assert_eq!(likely["liquidity"], all["liquidity"]);
    assert_eq!([&likely["unchecked_pools"], &all["unchecked_pools"]], [373, 0]);
    let balance = |token: &str| format!("query token balance voter cw20:{token}");
    let of_lp = balance(mars.run("query swap pool 254")["lp_token"].as_str().unwrap());
    assert_eq!(mars.run(&of_lp)["display"], "2 MLP-254");
    assert!(mars.text(&of_lp).contains("2 MLP-254"));
    assert!(!mars.text(&balance(&token)).contains("MLP"), "it only claims that symbol");

    let checked = mars.doctor_check("invariants of swap");
    assert!(
        checked["found"].to_string().contains("hold for the pools of known assets, 6 of 406"),
        "{checked}"
    );
    mars.run("tx swap pause swap:300 --from guardian");
    let said = mars.text("tx pause-all --from guardian");
    assert!(said.contains("leaves out 399 pools"), "{said}");
    assert_eq!(paused_pools(&mars), [1, 2, 3, 4, 300, 405, 406]);
    assert!(mars.text("tx unpause-all --from guardian").contains("swaps in pool 300"));

    mars.run("dev set-balance swap 1USDC");
    let checked = mars.doctor_check("invariants of swap");
    assert!(checked["found"].to_string().contains("reserves_of_native:uusdc_are_held"), "{checked}");
    chain.stop();
}

#[test]
fn a_creation_fee_is_paid_only_up_to_the_maximum() {
    let (mars, chain) = start();
    let refusal = |line: &str| mars.home.error(6, &line.split(' ').collect::<Vec<_>>()).to_string();
    let collected = || units(&mars.run("query token balance collector USDM")["balance"]);
    mars.run("tx swap set-creation-fee 100USDC --from governance --impersonate");
    let create = "tx swap create-pool BTC USDM --from minter";
    assert!(refusal(create).contains("wrong_funds"));
    assert!(refusal(&format!("{create} --max-creation-fee 99USDC")).contains("costs 100 USDC"));
    mars.run(&format!("{create} --max-creation-fee 100USDC"));
    mars.run("tx swap create-pool USDM BTC --max-creation-fee 100USDC --from governance --impersonate");

    mars.run("tx swap set-creation-fee 7USDM --from governance --impersonate");
    let unpaid = refusal("tx swap create-pool BTC XMS --from minter");
    assert!(unpaid.contains("costs 7 USDM; --max-creation-fee"), "{unpaid}");
    let before = collected();
    mars.run("tx swap create-pool BTC XMS --max-creation-fee 10USDM --from minter");
    assert_eq!(collected() - before, 7_000_000);
    chain.stop();
}

#[test]
fn dust_hides_neither_a_loan_nor_a_coin() {
    let (mars, chain) = start();
    let maturity = mars.run("query notes maturities")["can_open"][1].clone();
    mars.run(&format!("tx notes provide {maturity} 50000USDM --from minter"));
    // Addresses that start with `mars1q` come before those with `mars1z`.
    let account =
        |first: u8, number: u8| AccountId::new("mars", &[[first; 10], [number; 10]].concat()).unwrap();
    let dust = (0..65).map(|number| (account(0, number), 1, "0"));
    // The first is older than the transactions that give hints, so only reading on finds it.
    let loans = (0..32).map(|number| (account(16, number), 1_000_000, "100000000"));
    let borrowers: Vec<_> = dust.chain(loans).collect();

    mars.run("dev set-balance trader 1000MARS,1BTC");
    let trader = Sender::new(&mars, "trader");
    let coin = |amount: u128, denom: &str| Coin { denom: denom.into(), amount: amount.to_string() };
    let fund = |(account, sats, _): &(AccountId, u128, &str)| {
        message::bank_send(
            &trader.address,
            account.as_ref(),
            vec![coin(*sats, "sats"), coin(1_000_000, "umars")],
        )
    };
    trader.send(&Vec::from_iter(borrowers.iter().map(fund)));
    mars.run("dev impersonate --everyone");
    for (account, sats, notes) in borrowers {
        let (borrower, btc) = (Sender::unsigned(&mars, &account), AssetUnchecked::Native("sats".into()));
        let borrow =
            json!({"date": maturity, "asset": btc, "notes": notes, "min_out": "0", "deadline": u32::MAX});
        borrower.send(&[borrower.pay("fixed-income", &btc, sats, &json!({"borrow": borrow}))]);
    }
    mars.run("dev impersonate --everyone --stop");
    let (node, searches) = faulty_node::start(&mars.network());
    mars.run(&format!("tx notes lend {maturity} 100USDM --from minter --node {node}"));
    assert_eq!(searches.load(Ordering::Relaxed), 1, "a hint is not worth a second attempt");

    mars.run("dev time increase 400d");
    mars.run("dev mine");
    fs::write(mars.path("keeper.toml"), KEEPER).unwrap();
    let metrics = Service::start(&mars.home, &["keeper", "run", "burn"]).metrics();
    assert!(metrics.contains("loans 32\n"), "{metrics}");

    let dust: Vec<String> = (100..400).map(|number| format!("1dust{number}")).collect();
    mars.run(&format!("dev set-balance voter {},5USDC", dust.join(",")));
    let account = mars.run("query account voter");
    let coins = account["coins"].as_array().unwrap();
    assert!(
        coins.len() < 110 && coins.contains(&json!({"denom": "uusdc", "amount": "5000000"})),
        "{account}"
    );
    chain.stop();
}

/// Released clients depend on these bytes, so a new contract must keep them even if our own clients move on.
#[test]
fn the_storage_that_clients_read_keeps_its_keys() {
    let (mars, chain) = start();
    mars.run("tx swap create-pool BTC USDM --from trader");
    mars.run("tx swap register-native ubusd --decimals 6 --from governance --impersonate");
    mars.run("tx swap create-pool USDC BUSD USDM --stable 100 --from governance --impersonate");
    mars.run("tx swap pause swap:5 --from guardian");
    mars.run("tx swap pause provide:6 --from guardian");
    mars.run("tx payments open Cafe --till trader --from minter");
    mars.run("dev time increase 60d");
    mars.run("tx sale finish --from keeper");
    let (network, runtime) = (mars.network(), Runtime::new().unwrap());
    let node = Chain::new(network.rpc().unwrap()).unwrap();
    let address = |name: &str| network.contract(name).unwrap().address.clone();
    let stored = |name: &str, key: &str| {
        let request = QueryRawContractStateRequest { address: address(name), query_data: key.into() };
        let QueryRawContractStateResponse { data } =
            runtime.block_on(node.query("/cosmwasm.wasm.v1.Query/RawContractState", &request)).unwrap();
        String::from_utf8(data).unwrap()
    };
    let usdm = address("usdm");
    assert_eq!(stored("swap", &format!("\0\x07pool_ofconstant_product|native:sats|cw20:{usdm}")), "5");
    assert_eq!(stored("swap", &format!("\0\x07pool_ofstable|native:uusdc|native:ubusd|cw20:{usdm}")), "6");
    assert_ne!(stored("swap", "\0\x08switchesswap:5"), "");
    assert_ne!(stored("swap", "\0\x08switchesprovide:6"), "");
    assert_eq!(stored("payments", "count"), "1");
    let holder = address("swap");
    let tokens = json!({"balance": {"address": holder}});
    let tokens: Value = runtime.block_on(node.smart(&usdm, &tokens)).unwrap();
    assert_ne!(tokens["balance"], "0");
    assert_eq!(stored("usdm", &format!("\0\x07balance{holder}")), tokens["balance"].to_string());
    let object = |name: &str, key: &str| serde_json::from_str::<Value>(&stored(name, key)).unwrap();
    let closing = object("treasury", "closing");
    assert!(closing["epoch"].is_u64() && closing["closed_at"].is_u64(), "{closing}");
    assert_eq!(object("sale", "payouts"), json!({"proceeds": "0", "stakers": "0"}));
    // This entry exists only while a proposal executes.
    assert_eq!(LIGHT_EXECUTION_KEY, "light_execution");
    chain.stop();
}
