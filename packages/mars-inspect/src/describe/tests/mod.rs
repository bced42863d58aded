mod chain_proposal;
mod schemas;
mod settings;
mod spending;
mod vectors;

use cosmwasm_std::{Binary, CosmosMsg, WasmMsg, coins};
use mars_client::Mars;
use mars_client::chain::Chain;
use mars_client::network::Asset;
use mars_types::payments::Merchant;
use mars_types::{AssetUnchecked, Contract};
use serde_json::{Value, json};

use crate::describe::messages::describe_all;
use crate::describe::{Facts, legend};

/// A network on which each contract has the address `mars1NAME`.
pub fn mars() -> Mars {
    let contracts =
        Contract::ALL.map(|contract| contract.info().key).into_iter().chain(["bond", "delegator-name"]);
    let contracts: Value = contracts
        .map(|key| (key, json!({"address": format!("mars1{key}"), "code_id": 1, "checksum": ""})))
        .collect();
    let assets = [
        Asset::native("uusdc", "USDC", 6),
        Asset::cw20("mars1xms", "XMS", 6),
        Asset::cw20("mars1usdm", "USDM", 6),
    ];
    let network = json!({"chain_id": "test", "bech32_prefix": "mars", "assets": assets, "mars": {"contracts": contracts, "coins": {"usdm": "uusdm"}}});
    Mars::new(Chain::new("http://127.0.0.1:1").unwrap(), serde_json::from_value(network).unwrap())
}

fn call(contract: &str, msg: impl ToString) -> CosmosMsg {
    WasmMsg::Execute {
        contract_addr: format!("mars1{contract}"),
        msg: msg.to_string().into_bytes().into(),
        funds: vec![],
    }
    .into()
}

fn send(contract: &str, hook: &Value) -> CosmosMsg {
    let msg = Binary::from(hook.to_string().into_bytes());
    call("xms", json!({"send": {"contract": format!("mars1{contract}"), "amount": "5000000", "msg": msg}}))
}

fn shown(message: CosmosMsg) -> String {
    describe_all(&mars(), &mut Facts::default(), &[message])[0].to_string()
}

#[test]
fn an_exit_with_tokens_has_no_claim() {
    let hook = json!({"claim_basket": {"basket": {"min_out": [], "skip": [], "deadline": 9}}});
    let text = shown(send("treasury", &hook));
    assert!(text.contains("msg (claim_basket: basket.") && !text.contains("unpaid claim"), "{text}");
}

#[test]
fn a_field_named_params_hides_nothing() {
    let msg = json!({"withdraw_reserve": {"amount": "5000000000000", "recipient": "mars1eve", "params": {"exit_fee": 50}}});
    let shown = shown(call("treasury", msg));
    assert!(
        shown.starts_with("treasury: withdraw_reserve: amount 5,000,000 XMS, recipient mars1eve\n"),
        "{shown}"
    );
    assert!(
        shown.contains(r#"ignores the field "withdraw_reserve.params" with the value {"exit_fee":50}"#),
        "{shown}"
    );
}

#[test]
fn a_misspelled_guardian_is_shown_as_removed() {
    let shown = shown(call("treasury", json!({"set_guardian": {"new_guardian": {"address": "mars1bo"}}})));
    assert!(shown.starts_with("treasury: set_guardian: guardian removed\n"), "{shown}");
    assert!(shown.ends_with("the nearest valid name is guardian"), "{shown}");
}

#[test]
fn irregular_json_does_not_switch_decoding_off() {
    for irregular in [r#""x":1,"x":1"#, r#""x":1e999"#, r#""x":99999999999999999999999"#] {
        let shown = shown(call(
            "treasury",
            format!(r#"{{"set_guardian":{{"new_guardian":"mars1bo",{irregular}}}}}"#),
        ));
        assert!(shown.starts_with("treasury: set_guardian: guardian removed\n"), "{shown}");
        assert!(shown.contains("irregular JSON"), "{shown}");
    }
}

#[test]
fn a_payment_names_its_shop_and_a_swap_what_it_buys() {
    let account = cosmwasm_std::Addr::unchecked("mars1ada");
    let shop = Merchant { owner: account.clone(), payout: account, name: "Café".into(), keys: vec![] };
    let mut facts = Facts { merchants: [(2, shop)].into(), ..Facts::default() };
    let invoice = json!({"merchant": 2, "id": "a", "usdm": "5000000", "expiry": 9});
    let pay = send(
        "payments",
        &json!({"pay": {"invoice": invoice, "signature": "00", "route": [], "deadline": 9}}),
    );
    let line = describe_all(&mars(), &mut facts, &[pay]).remove(0).to_string();
    assert!(line.contains("to the shop \"Café\" with the payout address mars1ada"), "{line}");
    let route = json!([{"pool": 1, "ask": {"native": "uusdc"}}, {"pool": 2, "ask": {"cw20": "mars1usdm"}}]);
    let line = shown(send("swap", &json!({"swap": {"route": route, "min_out": "1500000", "deadline": 9}})));
    assert!(line.contains("min_out 1.5 USDM"), "{line}");
}

#[test]
fn hook_messages_are_decoded_for_their_recipient() {
    let schedule = json!({"start": "at_launch", "period": 86_401, "count": 36, "cliff": 7});
    let shown = shown(send("vesting", &json!({"open": {"name": "team\n2. nothing", "schedule": schedule}})));
    let [line, warning] = shown.lines().collect::<Vec<_>>()[..] else { panic!("{shown}") };
    assert!(line.starts_with("xms: send: amount 5 XMS, contract vesting, msg (open: "), "{line}");
    assert!(line.contains("schedule.period 1 day 1 second"), "{line}");
    assert!(warning.contains("vesting ignores the field \"open.schedule.cliff\""), "{warning}");
}

#[test]
fn coins_are_shown_and_upper_case_hides_no_contract() {
    let message = |denom| WasmMsg::Execute {
        contract_addr: "MARS1TREASURY".into(),
        msg: br#"{"fund_surplus":{}}"#.into(),
        funds: coins(2_500_000, denom),
    };
    assert_eq!(shown(message("uusdc").into()), "treasury with 2.5 USDC: fund_surplus");
    assert_eq!(
        shown(message("USDC").into()),
        "treasury with 2,500,000 base units of \"native:USDC\": fund_surplus"
    );
}

#[test]
fn a_delegators_amounts_are_of_what_it_stakes() {
    let unstake = call("bond", json!({"unstake": {"amount": "5000000", "validator": "marsvaloper1a"}}));
    assert!(shown(unstake.clone()).contains("amount 5,000,000 base units"));
    let staked = [("mars1bond".into(), Some(AssetUnchecked::cw20("mars1xms")))].into();
    let found = describe_all(&mars(), &mut Facts { staked, ..Facts::default() }, &[unstake]);
    assert_eq!(found[0].to_string(), "bond: unstake: amount 5 XMS, validator marsvaloper1a");
}

#[test]
fn what_cannot_be_decoded_is_raw_and_marked() {
    let twice = r#"{"burn":{"amount":"1","amount":"2"}}"#;
    assert!(shown(call("xms", twice)).starts_with(&format!("xms: [not decoded] {twice}\n   warning: ")));
    assert_eq!(shown(call("other", "{\n}")), r#"mars1other: [not decoded] "{\n}""#);
}

#[test]
fn parameters_are_compared_with_those_in_force() {
    let patch =
        |params| call("governance", json!({"patch_params": {"contract": "mars1staking", "params": params}}));
    let today = json!({"params": {"unbonding": 604_800, "buy_back_window": 86_400}});
    let responses = [(("mars1staking".into(), r#"{"config":{}}"#.into()), Some(today))].into();
    let mut facts = Facts { responses, ..Facts::default() };
    let replace = call(
        "staking",
        json!({"update_params": {"params": {"unbonding": 604_801, "buy_back_window": 86_400}}}),
    );
    let found = describe_all(&mars(), &mut facts, &[patch(json!({"unbonding": 691_200})), replace]);
    assert_eq!(found[0].line, "governance: patch_params of staking: unbonding: 7 days → 8 days");
    assert_eq!(
        found[1].line,
        "staking: update_params: unbonding: 8 days → 7 days 1 second, unchanged: buy_back_window 1 day"
    );
    assert_eq!(
        shown(patch(json!({"unbonding": 691_200}))),
        "governance: patch_params of staking: unbonding 8 days"
    );
    let text = legend(&found);
    let start =
        "\nparameters in message 1\n  Unbonding period (unbonding): 7 days → 8 days\n    Stakers wait";
    assert!(text.starts_with(start), "{text}");
    assert!(!text.contains("buy_back_window"), "{text}");
    for wrong in [json!({"unbonding": "691200"}), json!({"unbond": 691_200})] {
        assert!(shown(patch(wrong)).contains("[not decoded]"));
    }
}

#[test]
fn the_legend_explains_each_parameter_of_a_call_once() {
    let pools = [1, 2].map(|pool| json!({"pool": pool, "weight": 5, "min_staked": "1"}));
    let calls =
        [call("treasury", json!({"poke": {}})), call("incentives", json!({"set_pools": {"pools": pools}}))];
    let text = legend(&describe_all(&mars(), &mut Facts::default(), &calls));
    assert!(text.starts_with("\nparameters in message 2\n"), "{text}");
    assert_eq!(text.matches("Pool weight (pools.weight)\n").count(), 1, "{text}");
}

#[test]
fn new_code_may_have_new_fields() {
    let migrate =
        WasmMsg::Migrate { contract_addr: "mars1treasury".into(), new_code_id: 9, msg: b"{}".into() };
    let poke = call("treasury", json!({"poke": {"hard": true}}));
    let found = describe_all(&mars(), &mut Facts::default(), &[poke.clone(), migrate.into(), poke]);
    assert_eq!([found[0].ignored.len(), found[2].ignored.len()], [1, 0]);
    assert!(found[2].to_string().contains("gets new code first"));
}

#[test]
fn templates_have_only_fields_that_exist() {
    let mars = mars();
    let checksums = include_str!("../../../../../docs/reference/checksums.txt");
    let oracle = checksums.lines().find_map(|line| line.strip_suffix("  mars_oracle.wasm")).unwrap();
    for (kind, text) in mars_client::proposal::TEMPLATES {
        let file: mars_client::proposal::Proposal = toml::from_str(text).unwrap();
        let messages = file.messages(&|name| Ok(format!("mars1{name}")), mars.assets()).unwrap();
        let mut facts = Facts { checksums: [(1, oracle.into())].into(), ..Facts::default() };
        for description in describe_all(&mars, &mut facts, &messages) {
            assert!(description.warnings.is_empty(), "{kind}: {description}");
        }
    }
}
