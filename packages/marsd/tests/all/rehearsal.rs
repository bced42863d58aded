//! `marsd query gov rehearse`, and what else a voter is shown of a proposal.

mod consent;
mod nightly;

use std::fs;

use serde_json::{Value, json};

use crate::bench::{Home, text};
use crate::protocol::Protocol;
use crate::proxy;
use crate::start::Running;

const HEAD: &str = "title = 'A change'\ndescription = '-'\n";
const FEEDERS: &str = r#"["${feeder1}", "${feeder2}", "${feeder3}", "${faucet}", "${staker}"]"#;
const VERSION: &str = env!("CARGO_PKG_VERSION");

pub fn call(contract: &str, msg: &str) -> String {
    format!("[[messages]]\nexecute = {{ contract = '{contract}', msg = {{ {msg} }} }}\n")
}

fn action(toml: &str) -> String {
    format!("[[messages]]\n{toml}\n")
}

fn migration(contract: &str, code_id: &Value) -> String {
    let code_id = code_id.to_string().replace('"', "");
    action(&format!("migrate = {{ contract = '{contract}', code_id = {code_id}, msg = {{}} }}"))
}

impl Protocol {
    /// Writes `p.toml`.
    pub fn draft(&self, messages: &str) {
        fs::write(self.path("p.toml"), format!("{HEAD}{messages}")).unwrap();
    }

    /// The report on these messages, whose warnings must match the exit code.
    pub fn rehearse(&self, messages: &str) -> Value {
        self.draft(messages);
        let mut command = self.home.run(&["query", "gov", "rehearse", "p.toml", "--yes", "--output", "json"]);
        let output = command.current_dir(self.path(".")).output().unwrap();
        let report: Value =
            serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{}", text(&output.stderr)));
        assert_eq!(output.status.code(), Some(if report["warnings"] == json!([]) { 0 } else { 10 }));
        report
    }

    #[track_caller]
    pub fn assert_warns(&self, messages: &str, subject: &str, found: &str) {
        let report = self.rehearse(messages);
        let fits = |warning: &Value| {
            warning["subject"].as_str().unwrap().contains(subject)
                && warning["found"].as_str().unwrap().contains(found)
        };
        assert!(report["warnings"].as_array().unwrap().iter().any(fits), "{messages}{report:#}");
    }

    #[track_caller]
    fn assert_verdict(&self, messages: &str, verdict: &str) -> Value {
        let report = self.rehearse(messages);
        assert_eq!(report["verdict"], verdict, "{messages}{report:#}");
        report
    }

    /// The messages of a template.
    fn messages_of(&self, template: &str) -> String {
        let file = self.text(&format!("tx gov template {template}"));
        file.find("\n[[messages]]").map_or(String::new(), |start| file[start..].into())
    }

    /// Stores a contract's code with a higher version and a renamed key or field. Returns the migration to it.
    fn upgrade(&self, contract: &str, (old, new): (&str, &str)) -> String {
        let file = mars_types::Contract::from_key(contract).unwrap().info().wasm;
        let code: String =
            fs::read(self.path("artifacts").join(file)).unwrap().into_iter().map(char::from).collect();
        assert!(code.contains(old), "{old}");
        let code = code.replacen(VERSION, &format!("9{}", &VERSION[1..]), 1).replace(old, new);
        fs::write(
            self.path("next.wasm"),
            code.chars().map(|byte| u8::try_from(byte).unwrap()).collect::<Vec<_>>(),
        )
        .unwrap();
        let stored = self.run("tx wasm store next.wasm --from deployer");
        migration(contract, &stored["receipt"]["code_id"])
    }
}

/// `deploy/mainnet.toml` after a launch of 10 million USDM. `trader` owes 200,000 USDM against 6 BTC.
fn production() -> (Protocol, Running) {
    let home = Home::empty();
    let chain = Running::with(&home, &["--memory", "--step", "1s"]);
    let mars = Protocol::new(home);
    let pass = |time: &str| {
        mars.run(&format!("dev mine 2 --step {time}"));
        mars.feed("XMS=0.25 BTC=60000");
        mars.run("tx treasury poke --from keeper");
    };
    mars.write_launch_file();
    mars.run("deploy deploy/launch.toml");
    pass("14d");
    mars.run("tx genesis deposit 10000000USDC --from minter");
    pass("3d");
    mars.run("tx genesis launch --from keeper");
    mars.run("tx genesis claim --from minter");
    mars.run("tx staking stake 110000000XMS --from deployer");
    let maturity = mars.run("query notes maturities")["can_open"][1].to_string();
    mars.run(&format!("tx notes provide {maturity} 1000000USDM --from minter"));
    mars.run(&format!("tx notes borrow {maturity} 200000USDM --collateral 6BTC --from trader"));
    (mars, chain)
}

/// [`production`], in which `trader` has farmed in the USDM pool for a day.
fn with_a_farmer() -> (Protocol, Running) {
    let (mars, chain) = production();
    mars.run("tx token send trader 100000USDM --from minter");
    mars.run("tx swap provide 2 100000USDM,100000USDC --from trader");
    mars.run("tx incentives deposit 2 --from trader");
    mars.run("tx swap sell 8USDM USDC --from trader");
    mars.run("dev mine 2 --step 12h");
    mars.feed("XMS=0.25 BTC=60000");
    mars.run("tx treasury poke --from keeper");
    (mars, chain)
}

fn practice() -> (Protocol, Running) {
    let home = Home::deployed();
    let chain = Running::with(&home, &["--step", "100ms"]);
    let mars = Protocol::new(home);
    mars.run("tx staking stake 100000000XMS --from voter");
    mars.run("dev mine");
    (mars, chain)
}

#[test]
fn a_voter_without_keys_gets_a_report_for_a_forum() {
    let (mars, chain) = practice();
    let file = HEAD.replace("A change", "``` @all") + &mars.messages_of("spend");
    fs::write(mars.path("p.toml"), file).unwrap();
    assert!(mars.text("tx gov propose p.toml --from voter").contains("marsd query gov rehearse p.toml"));
    let shown = mars.text("query gov proposal 1");
    assert!(shown.contains("marsd query gov rehearse 1") && shown.contains("today's simulation"), "{shown}");

    let (voter, network, before) = (Home::empty(), mars.path("network.json"), mars.run("status"));
    let run = voter
        .exits(0, &["query", "gov", "rehearse", "1", "--markdown", "--network", network.to_str().unwrap()]);
    let report = text(&run.get_output().stdout);
    for part in [
        "**The rehearsal found no harm in what it measures.",
        "\n    treasury pays 1 XMS to mars1",
        "\n    \"``` @all\"",
    ] {
        assert!(report.contains(part), "{report}");
    }
    assert_eq!(fs::read_dir(voter.folder.path()).unwrap().count(), 0, "it stores nothing");
    assert_eq!(mars.run("status"), before, "it sends nothing");
    chain.stop();
}

#[test]
fn a_proposal_of_32_messages_is_described_rehearsed_and_executed() {
    let (mars, chain) = practice();
    let spend = mars.messages_of("spend");
    mars.draft(&spend.repeat(33));
    let file = mars.path("p.toml");
    let refusal = mars.home.error(6, &["tx", "gov", "propose", file.to_str().unwrap(), "--from", "voter"]);
    assert!(refusal.to_string().contains("has 33 messages, but this MarsDAO takes at most 32"), "{refusal}");

    mars.assert_verdict(&spend.repeat(32), "no_harm_found");
    let reserve = || crate::protocol::units(&mars.run("query treasury solvency")["reserve"]);
    let before = reserve();
    let id =
        mars.run("tx gov propose p.toml --from voter")["receipt"]["proposal"].as_str().unwrap().to_string();
    let shown = mars.text(&format!("query gov proposal {id}"));
    assert!(shown.contains("32. ") && shown.contains("today's simulation"), "{shown}");
    mars.run("dev mine 2 --step 1s");
    mars.run(&format!("tx gov vote {id} for --from voter"));
    mars.run("dev mine 15 --step 1s");
    mars.run(&format!("tx gov queue {id} --from voter"));
    mars.run("dev mine 120 --step 1s");
    mars.feed("USDC=1 BUSD=1 BTC=60000 XMS=0.25");
    mars.run(&format!("tx gov execute {id} --from keeper"));
    assert_eq!(before - reserve(), 32_000_000);
    let executed = mars.text(&format!("query gov proposal {id}"));
    assert_eq!(executed.matches("withdraw_reserve").count(), 32, "{executed}");
    chain.stop();
}

#[test]
fn a_node_that_prunes_the_block_midway_gives_no_report() {
    let (mars, chain) = practice();
    mars.draft(&mars.messages_of("spend"));
    let (file, node) = (mars.path("p.toml"), mars.home.network()["apis"]["rpc"][0]["address"].clone());
    for method in
        ["/Params", "/SmartContractState", "/ContractInfo", "/AllContractState", "/Account", "/Codes"]
    {
        let node = proxy::start(node.as_str().unwrap(), move |call, mut reply| {
            if call["params"]["path"].as_str().is_some_and(|path| path.ends_with(method))
                && call["params"]["height"] != "0"
            {
                let log = "failed to load state at height 9; version does not exist: not found";
                reply["result"]["response"] = json!({"code": 38, "codespace": "sdk", "log": log});
            }
            Some(reply)
        });
        let output = mars
            .home
            .run(&["query", "gov", "rehearse", file.to_str().unwrap(), "--node", &node])
            .output()
            .unwrap();
        let error = text(&output.stderr);
        assert!(error.contains("error: the node has pruned the state of block"), "{method}: {error}");
        assert!(output.stdout.is_empty() && !output.status.success(), "{method}");
    }
    chain.stop();
}

#[test]
fn a_message_that_the_copy_cannot_execute_is_neither_sound_nor_a_cover() {
    let (mars, chain) = practice();
    let vote = mars.messages_of("chain-vote");
    assert_eq!(mars.assert_verdict(&vote, "incomplete")["not_rehearsed"][0]["subject"], "message 1");
    let takeover = action("set_admin = { contract = 'treasury', admin = 'trader' }");
    mars.assert_warns(&(vote + &takeover), "wasm admins", "not the MarsDAO");
    chain.stop();
}

#[test]
fn a_proposal_shows_releases_liquidity_and_units() {
    let (mars, chain) = practice();
    let shown = |messages: &str, flag: &str| {
        mars.draft(messages);
        let mut command =
            mars.home.run(&["tx", "gov", "propose", "p.toml", "--from", "voter", "--dry-run", flag]);
        let output = command.current_dir(mars.path(".")).output().unwrap();
        text(&output.stdout) + &text(&output.stderr)
    };
    let code = |name: &str| mars.home.network()["mars"]["contracts"][name]["code_id"].clone();
    let token = shown(&migration("xms", &code("usdm")), "--allow-failing");
    assert!(
        token.contains(&format!("[the token contract of release {VERSION}]")) && !token.contains("warning"),
        "{token}"
    );

    let lp = mars.run("query swap pool 1")["lp_token"].as_str().unwrap().to_string();
    let withdrawal = "send = { to = 'swap', amount = '1000 MLP-1', msg.withdraw = \
        { pool = 1, min_outs = ['0', '0'], deadline = '2100-01-01T00:00Z', recipient = '${collector}' } }";
    for (messages, part) in [
        (mars.upgrade("oracle", ("", "")), "is not part of any release"),
        (migration("oracle", &code("swap")), "not the oracle contract"),
        (action(withdrawal), "send: amount 1,000 MLP-1, contract swap, msg (withdraw: "),
        (action(&withdrawal.replace("MLP-1", "LP")), "\"1000 LP\" names no pool"),
        (call(&lp, "burn.amount = '2LP'"), "burn: amount 2 MLP-1"),
        (call(&lp, "burn.amount = '2 MLP-1'"), "burn: amount 2 MLP-1"),
        (call(&lp, "burn.amount = '2 MLP-2'"), "is not an amount of LP"),
        (
            call("swap", "register_native = { denom = 'ubusd', decimals = 2 }"),
            "warning: swap counts BUSD with 2 decimals",
        ),
    ] {
        let shown = shown(&messages, "--allow-failing");
        assert!(shown.contains(part), "{shown}");
    }
    for (messages, part) in [
        (
            call("treasury", "set_reserve_limits = { per_day = '100.000 XMS', per_usdm = '0.6 XMS' }"),
            "per_day: 100 XMS, limit 1,000 XMS to ",
        ),
        (
            action("patch_params = { contract = 'staking', params.unbonding = '80 days' }"),
            "80 days, limit 1 day to 30 days",
        ),
        (
            action("patch_params = { contract = 'collector', params.slice = '2%' }"),
            "slice: 2 %, limit 0.01 % to 1 %",
        ),
    ] {
        let shown = shown(&messages, "--yes");
        assert!(shown.contains(part), "{shown}");
    }
    chain.stop();
}
