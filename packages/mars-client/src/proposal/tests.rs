use std::fs;

use mars_types::{airdrop, genesis, incentives, membership, vesting};
use serde_json::json;

use super::*;

fn names(name: &str) -> Result<String> {
    Ok(format!("mars1{name}"))
}

fn assets() -> Vec<Asset> {
    vec![
        Asset::native("uusdc", "USDC", 6),
        Asset::native("ubusd", "BUSD", 6),
        Asset::native("sats", "BTC", 8),
        Asset::cw20("mars1xms", "XMS", 6),
        Asset::cw20("mars1usdm", "USDM", 6),
    ]
}

fn messages(text: &str) -> Result<Vec<CosmosMsg>> {
    toml::from_str::<Proposal>(text).unwrap().messages(&names, &assets())
}

#[test]
fn templates_are_valid_proposals() {
    for (kind, text) in TEMPLATES {
        let messages = messages(text);
        assert!(messages.is_ok(), "{kind}: {messages:?}");
        assert_eq!(messages.unwrap().is_empty(), *kind == "text");
    }
}

#[test]
fn names_are_resolved_and_tokens_are_sent_with_a_message() {
    let (_, text) = TEMPLATES.iter().find(|(kind, _)| *kind == "send").unwrap();
    let CosmosMsg::Wasm(WasmMsg::Execute { contract_addr, msg, .. }) = &messages(text).unwrap()[0] else {
        panic!("a call");
    };
    assert_eq!(contract_addr, "mars1xms");
    let sent: Cw20ExecuteMsg = cosmwasm_std::from_json(msg).unwrap();
    let Cw20ExecuteMsg::Send { contract, amount, msg } = sent else { panic!("a send") };
    assert_eq!((contract.as_str(), amount.u128()), ("mars1staking", 1_000_000_000));
    assert_eq!(msg.as_slice(), br#"{"fund_emission":{}}"#);

    let (_, text) = TEMPLATES.iter().find(|(kind, _)| *kind == "spend").unwrap();
    let CosmosMsg::Wasm(WasmMsg::Execute { msg, .. }) = &messages(text).unwrap()[0] else {
        panic!("a call");
    };
    let msg: Value = serde_json::from_slice(msg).unwrap();
    assert_eq!(msg, json!({"withdraw_reserve": {"amount": "1000000", "recipient": "mars1voter"}}));
}

#[test]
fn an_asset_can_be_named_by_its_symbol() {
    let call = |contract: &str, msg: &str| {
        messages(&format!(
            "title = ''\ndescription = ''\nmessages = [{{ execute = {{ contract = '{contract}', msg = {{ {msg} }} }} }}]"
        ))
    };
    let spend = |asset: &str| {
        call("treasury", &format!("spend = {{ asset = {asset}, amount = '5USDC', recipient = 'USDC' }}"))
    };
    let CosmosMsg::Wasm(WasmMsg::Execute { msg, .. }) = &spend("'USDC'").unwrap()[0] else {
        panic!("a call")
    };
    let expected = json!({"spend": {"asset": {"native": "uusdc"}, "amount": "5000000", "recipient": "USDC"}});
    assert_eq!(serde_json::from_slice::<Value>(msg).unwrap(), expected);
    for (asset, cause) in
        [("'usdC'", "spend.asset: asset \"usdC\" is not known"), ("'BTC'", "not an amount of BTC")]
    {
        let refusal = spend(asset).unwrap_err().to_string();
        assert!(refusal.contains(cause), "{refusal}");
    }
    let swap = |ask: &str| {
        call(
            "swap",
            &format!("swap = {{ route = [{{ pool = 2, ask = {ask} }}], min_out = '5USDM', deadline = 1 }}"),
        )
    };
    assert_eq!(swap("'USDM'").unwrap(), swap("{ cw20 = '${usdm}' }").unwrap());
}

#[test]
fn templates_have_valid_messages() {
    let messages_of = |kind: &str| -> Vec<(String, Binary)> {
        let (_, text) = TEMPLATES.iter().find(|(of, _)| *of == kind).unwrap();
        let message = |message: CosmosMsg| {
            let CosmosMsg::Wasm(WasmMsg::Execute { contract_addr, msg, .. }) = message else {
                panic!("a call");
            };
            match cosmwasm_std::from_json(&msg) {
                Ok(Cw20ExecuteMsg::Send { contract, msg, .. }) => (contract, msg),
                _ => (contract_addr, msg),
            }
        };
        messages(text).unwrap().into_iter().map(message).collect()
    };
    let vesting = messages_of("vesting");
    assert!(cosmwasm_std::from_json::<vesting::Cw20HookMsg>(&vesting[0].1).is_ok());
    assert!(cosmwasm_std::from_json::<vesting::ExecuteMsg>(&vesting[1].1).is_ok());
    assert!(cosmwasm_std::from_json::<airdrop::Cw20HookMsg>(&messages_of("airdrop")[0].1).is_ok());
    assert!(cosmwasm_std::from_json::<airdrop::Cw20HookMsg>(&messages_of("airdrop-fund")[0].1).is_ok());
    assert!(cosmwasm_std::from_json::<airdrop::ExecuteMsg>(&messages_of("airdrop-cancel")[0].1).is_ok());
    let recover = messages_of("incentives-recover");
    assert!(cosmwasm_std::from_json::<incentives::ExecuteMsg>(&recover[0].1).is_ok());
    let incentives = messages_of("incentives");
    assert!(cosmwasm_std::from_json::<incentives::ExecuteMsg>(&incentives[0].1).is_ok());
    for (_, hook) in &incentives[1..3] {
        assert!(cosmwasm_std::from_json::<incentives::Cw20HookMsg>(hook).is_ok());
    }
    for (_, msg) in &incentives[3..] {
        assert!(cosmwasm_std::from_json::<mars_types::swap::ExecuteMsg>(msg).is_ok());
    }
    assert!(cosmwasm_std::from_json::<treasury::ExecuteMsg>(&messages_of("surplus")[0].1).is_ok());
    let launch = messages_of("launch");
    assert!(cosmwasm_std::from_json::<treasury::ExecuteMsg>(&launch[0].1).is_ok());
    assert!(cosmwasm_std::from_json::<vesting::ExecuteMsg>(&launch[1].1).is_ok());
    assert!(cosmwasm_std::from_json::<genesis::Cw20HookMsg>(&launch[2].1).is_ok());
    for drop in [drops_of("drop"), drops_of("collection")].concat() {
        assert_eq!(drop.check(1_800_000_000), Ok(()), "{}", drop.name);
    }
}

/// The drops that a template creates.
fn drops_of(kind: &str) -> Vec<membership::Drop> {
    drops_in(text_of(TEMPLATES, kind))
}

fn text_of<'a>(templates: &[(&str, &'a str)], kind: &str) -> &'a str {
    templates.iter().find(|(of, _)| *of == kind).unwrap().1
}

fn drops_in(text: &str) -> Vec<membership::Drop> {
    let created = |message: CosmosMsg| {
        let CosmosMsg::Wasm(WasmMsg::Execute { msg, .. }) = message else { panic!("a call") };
        let Ok(membership::ExecuteMsg::CreateDrop { drop }) = cosmwasm_std::from_json(msg) else {
            panic!("a drop")
        };
        drop
    };
    messages(text).unwrap().into_iter().map(created).collect()
}

#[test]
fn the_collection_sells_only_items_and_states_their_total() {
    let mut total = 0;
    for drop in drops_of("collection") {
        let is_item = drop.class == membership::Class::Item;
        assert_eq!([drop.open.is_some(), drop.price.is_some()], [is_item; 2], "{}", drop.name);
        if let Some(membership::Price::Usdm(price)) = drop.price {
            let whole = price.u128() / 1_000_000;
            total += whole * u128::from(drop.supply);
        }
    }
    assert_eq!(total, 50_000, "the total in the description");
}

#[test]
fn the_dao_creates_and_owns_a_delegator() {
    let (_, text) = TEMPLATES.iter().find(|(kind, _)| *kind == "delegator").unwrap();
    let CosmosMsg::Wasm(WasmMsg::Instantiate { admin, msg, .. }) = &messages(text).unwrap()[0] else {
        panic!("a new contract");
    };
    let msg: mars_types::delegator::InstantiateMsg = cosmwasm_std::from_json(msg).unwrap();
    assert_eq!((admin.as_deref(), msg.owner.as_str()), (Some("mars1governance"), "mars1governance"));
}

#[test]
fn treasury_calls_another_dao() {
    let (_, text) = TEMPLATES.iter().find(|(kind, _)| *kind == "vote").unwrap();
    let CosmosMsg::Wasm(WasmMsg::Execute { contract_addr, msg, funds }) = &messages(text).unwrap()[0] else {
        panic!("a call");
    };
    assert_eq!((contract_addr.as_str(), funds.as_slice()), ("mars1treasury", &[][..]));
    let call: treasury::ExecuteMsg = cosmwasm_std::from_json(msg).unwrap();
    let treasury::ExecuteMsg::CallDao { contract, msg } = call else { panic!("a call of another DAO") };
    assert_eq!(contract, "mars1mars1address-of-the-other-dao");
    assert_eq!(msg.as_slice(), br#"{"vote":{"choice":"for","proposal":1}}"#);
}

#[test]
fn coins_are_sent_without_a_message() {
    let text = "title = 't'\ndescription = 'd'\n[[messages]]\nsend = { to = 'voter', amount = '5USDC' }";
    let sent: CosmosMsg =
        BankMsg::Send { to_address: "mars1voter".into(), amount: cosmwasm_std::coins(5_000_000, "uusdc") }
            .into();
    assert_eq!(messages(text).unwrap(), [sent]);
    let with = text.replace("'5USDC'", "'5USDC', msg = { x = 1 }");
    assert!(messages(&with).is_err());
}

#[test]
fn the_coin_of_a_token_is_attached_by_its_id() {
    let attached = coins("5native:uxms, 7native:uusdc", &assets()).unwrap();
    assert_eq!(attached, [cosmwasm_std::coin(5, "uxms"), cosmwasm_std::coin(7, "uusdc")]);
    assert!(coins("5XMS", &assets()).is_err());
}

#[test]
fn saved_proposals_can_be_loaded() {
    let text = |text: &str| text.to_string();
    let written = Proposal {
        title: text("Changes"),
        description: text("So that:\n\n- \"treasury\": at most 5 BTC"),
        messages: vec![
            Action::Execute {
                contract: text("treasury"),
                msg: json!({"update_asset": {"asset": {"native": "sats"}, "cap": "5", "list": [{"a": 1}, 2]}}),
                funds: None,
            },
            Action::Migrate { contract: text("oracle"), code_id: 7, msg: json!({}) },
            Action::Send { to: text("staking"), amount: text("5XMS"), msg: None },
            Action::SetAdmin { contract: text("oracle"), admin: text("mars1a") },
        ],
    };
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("p.toml");
    fs::write(&path, written.to_toml().unwrap()).unwrap();
    assert_eq!(Proposal::load(&path).unwrap(), written);
    let null = Action::Execute { contract: text("x"), msg: json!({"a": {"guardian": null}}), funds: None };
    fs::write(&path, Proposal { messages: vec![null], ..written }.to_toml().unwrap()).unwrap();
    let read = Proposal::load(&path).unwrap().messages.remove(0);
    assert!(matches!(read, Action::Execute { msg, .. } if msg == json!({"a": {}})));
}

#[test]
fn encoding_and_line_endings_do_not_matter() {
    let folder = tempfile::tempdir().unwrap();
    let load = |name: &str, bytes: &[u8]| {
        let path = folder.path().join(name);
        fs::write(&path, bytes).unwrap();
        Proposal::load(&path).unwrap()
    };
    let toml = "title = \"A well\"\ndescription = \"\"\"\nFor the\nvillage.\"\"\"\n";
    let expected = load("p.toml", toml.as_bytes());
    assert_eq!(expected.description, "For the\nvillage.");
    assert_eq!(load("windows.txt", toml.replace('\n', "\r\n").as_bytes()), expected);
    let json = "\u{feff}{\"title\": \"A well\", \"description\": \"For the\\r\\nvillage.\"}";
    for name in ["p.json", "P.JSON", "p.txt"] {
        assert_eq!(load(name, json.as_bytes()), expected, "{name}");
    }
}

#[test]
fn errors_name_the_mistake() {
    let folder = tempfile::tempdir().unwrap();
    let refused = |name: &str, text: &str| {
        let file = folder.path().join(name);
        fs::write(&file, text).unwrap();
        Proposal::load(&file).map(|_| ()).unwrap_err().to_string()
    };
    assert!(refused("a.toml", "title = 't'\ndescripton = 'd'").contains("descripton"));
    assert!(
        refused("a.json", r#"{"title": "t", "description": "d", "messages": [{"burn": {}}]}"#)
            .contains("burn")
    );
    assert!(Proposal::load(&folder.path().join("none.toml")).is_err());
}

/// What the contract gets for a `msg` in TOML.
fn read(contract: &str, msg: &str) -> Result<Value> {
    let file = format!(
        "title = 't'\ndescription = 'd'\n[[messages]]\nexecute.contract = '{contract}'\nexecute.msg.{msg}"
    );
    let CosmosMsg::Wasm(WasmMsg::Execute { msg, .. }) = messages(&file)?.remove(0) else { panic!("a call") };
    Ok(serde_json::from_slice(&msg).unwrap())
}

const IN_BASE_UNITS: &str = include_str!("../../tests/stored/0.19.0/templates.txt");

/// The kind and text of each template of a release.
fn stored_templates(file: &str, count: usize) -> Vec<(&str, &str)> {
    let templates: Vec<_> = file.split("### ").filter_map(|template| template.split_once('\n')).collect();
    assert_eq!(templates.len(), count);
    templates
}

#[test]
fn files_with_the_units_of_0_20_keep_their_meaning() {
    let with_units = stored_templates(include_str!("../../tests/stored/0.20.0/templates.txt"), 37);
    for (kind, bare) in stored_templates(IN_BASE_UNITS, 37) {
        assert_eq!(messages(text_of(&with_units, kind)).unwrap(), messages(bare).unwrap(), "{kind}");
    }
}

const WITH_COLLECTION: &str = include_str!("../../tests/stored/0.21.0/templates.txt");

#[test]
fn files_of_0_21_keep_their_meaning() {
    let saved = stored_templates(WITH_COLLECTION, 40);
    for (kind, bare) in stored_templates(IN_BASE_UNITS, 37) {
        let saved = text_of(&saved, kind);
        if kind == "drop" {
            // Only its picture differs.
            let art = drops_in(saved).remove(0).art;
            assert_eq!(drops_in(saved), [membership::Drop { art, ..drops_in(bare).remove(0) }]);
        } else {
            assert_eq!(messages(saved).unwrap(), messages(bare).unwrap(), "{kind}");
        }
    }
}

/// Only this template changed in that release, and only in its texts.
#[test]
fn the_collection_of_0_22_keeps_its_meaning() {
    let terms = |file, count| -> Vec<membership::Drop> {
        let drops = drops_in(text_of(&stored_templates(file, count), "collection"));
        drops.into_iter().map(|drop| membership::Drop { text: String::new(), ..drop }).collect()
    };
    assert_eq!(terms(include_str!("../../tests/stored/0.22.0/templates.txt"), 1), terms(WITH_COLLECTION, 40));
}

/// That release added two templates, and changed only the texts and optional fields of the others.
#[test]
fn files_of_0_23_keep_their_meaning() {
    let saved = stored_templates(include_str!("../../tests/stored/0.23.0/templates.txt"), 9);
    let (changed, added) = saved.split_at(7);
    let earlier = stored_templates(WITH_COLLECTION, 40);
    for (kind, text) in changed {
        assert_eq!(messages(text).unwrap(), messages(text_of(&earlier, kind)).unwrap(), "{kind}");
    }
    let calls = |kind| -> Vec<(String, Value)> {
        let call = |message| match message {
            CosmosMsg::Wasm(WasmMsg::Execute { contract_addr, msg, .. }) => {
                (contract_addr, serde_json::from_slice(&msg).unwrap())
            }
            other => panic!("{other:?}"),
        };
        let usdm = "mars14tu9667ysqm8460664jfyxsx4xyphsz3pndnnkqnkcu3dvdyjjgshzzmtc";
        messages(&text_of(added, kind).replace(usdm, "mars1usdm")).unwrap().into_iter().map(call).collect()
    };
    let paid = calls("payroll").into_iter().map(|(token, call)| json!([token, call["transfer"]["amount"]]));
    assert_eq!(Value::from_iter(paid), json!([["mars1usdm", "1200000000"], ["mars1xms", "50000000"]]));
    let (token, sale) = calls("sell-xms").remove(0);
    let Cw20ExecuteMsg::Send { amount, msg, .. } = serde_json::from_value(sale).unwrap() else { panic!() };
    let swap: Value = serde_json::from_slice(&msg).unwrap();
    assert_eq!(
        json!([token, amount, swap["swap"]["min_out"]]),
        json!(["mars1xms", "422090667", "100000000"])
    );
}

#[test]
fn the_files_of_the_collection_of_0_21_keep_their_meaning() {
    let saved = stored_templates(WITH_COLLECTION, 40);
    let drops = drops_in(text_of(&saved, "collection"));
    let terms: Vec<Value> = drops.iter().map(|drop| json!([drop.name, drop.supply, drop.price])).collect();
    let expected = [
        json!(["Boarding Pass", 1000, null]),
        json!(["Captain", 100, null]),
        json!(["Spacecraft", 100, {"usdm": "100000000"}]),
        json!(["Oxygen Cylinder", 500, {"usdm": "20000000"}]),
        json!(["Towel", 2000, {"usdm": "5000000"}]),
        json!(["Speaker", 1000, {"usdm": "10000000"}]),
        json!(["Skateboard", 250, {"usdm": "40000000"}]),
    ];
    assert_eq!(terms, expected);

    let call = |kind| -> (String, Value) {
        let message = messages(text_of(&saved, kind)).unwrap().remove(0);
        let CosmosMsg::Wasm(WasmMsg::Execute { contract_addr, msg, .. }) = message else { panic!("a call") };
        (contract_addr, serde_json::from_slice(&msg).unwrap())
    };
    let list = json!({"update_drop": {"drop": 0, "list": {"root": "0".repeat(64), "start": 0}}});
    assert_eq!(call("drop-list"), ("mars1membership".into(), list));
    let (token, sent) = call("drop-reward");
    let Ok(Cw20ExecuteMsg::Send { contract, amount, msg }) = serde_json::from_value(sent) else {
        panic!("a send")
    };
    assert_eq!((&*token, &*contract, amount.u128()), ("mars1xms", "mars1membership", 1_000_000_000));
    let reward = json!({"reward": {"drop": 0, "each": "10000000", "until": 1_956_528_000}});
    assert_eq!(serde_json::from_slice::<Value>(&msg).unwrap(), reward);
}

#[test]
fn templates_give_the_messages_of_0_19_in_both_spellings() {
    for (kind, old) in stored_templates(IN_BASE_UNITS, 37) {
        let (_, new) = TEMPLATES.iter().find(|(of, _)| *of == kind).unwrap();
        let old = &match old.lines().find(|line| line.starts_with("art = ")) {
            // The picture has been redrawn.
            Some(line) => old.replace(line, &format!("art = {:?}", drops_of(kind)[0].art)),
            None => old.to_string(),
        };
        assert_eq!(messages(new).unwrap(), messages(old).unwrap(), "{kind}");
        let without_assets =
            |text: &str| toml::from_str::<Proposal>(text).unwrap().messages(&names, &[]).ok();
        assert_eq!(without_assets(new), without_assets(old), "{kind}");
        for action in toml::from_str::<Proposal>(old).unwrap().messages {
            let (contract, form, bare) = match action {
                Action::Execute { contract, msg, .. } => (contract, Form::Execute, msg),
                Action::Send { to, msg: Some(msg), .. } => (to, Form::Hook, msg),
                Action::PatchParams { contract, params, .. } => (contract, Form::Params, params),
                _ => continue,
            };
            let assets = assets();
            let units = Units::new(&names, &assets);
            for spelling in [&bare, &units.written(&contract, form, &bare).unwrap()] {
                assert_eq!(units.read(&contract, form, spelling).unwrap(), bare, "{kind}");
            }
        }
    }
}

#[test]
fn units_mean_the_same_as_bare_numbers() {
    for (contract, msg, unit, bare) in [
        ("treasury", "set_reserve_limits.per_day = ?", "' 1.5 XMS'", "'1500000'"),
        ("mars1treasury", "set_reserve_limits.per_day = ?", "'7uxms'", "'7'"),
        ("treasury", "set_reserve_limits.per_usdm = ?", "'600000uxms'", "'0.6'"),
        ("treasury", "spend = { asset.native = 'sats', amount = ? }", "'1BTC'", "'100000000'"),
        ("treasury", "spend = { asset.cw20 = '${xms}', amount = ? }", "'1XMS'", "'1000000'"),
        (
            "treasury",
            "register_asset = { asset.native = 'new', decimals = 2, cap = ? }",
            "'5 coins'",
            "'500'",
        ),
        ("collector", "withdraw = { asset.native = 'uusdm', amount = ? }", "'1USDM'", "'1000000'"),
        ("staking", "update_params.params.unbonding = ?", "'8 days'", "691200"),
        ("treasury", "set_reserve_limits.per_day = ?", "'100000 XMS'", "'100000000000'"),
        ("usdm", "transfer.amount = ?", "'1USDM'", "'1000000'"),
        ("swap", "set_share_limits.limits = [9000, ?]", "'0.05 %'", "5"),
        ("oracle", "set_source.source.fixed.price = ?", "'0.99USD'", "'0.99'"),
        ("sale", "reschedule.start = ?", "2032-01-01T01:00:00+01:00", "1956528000"),
        ("sale", "reschedule.start = ?", "'2032-01-01 00:00:00 UTC'", "1956528000"),
        (
            "governance",
            "patch_params = { contract = '${staking}', params.unbonding = ? }",
            "'1w1s'",
            "604801",
        ),
    ] {
        let [unit, bare] = [unit, bare].map(|value| read(contract, &msg.replace('?', value)).unwrap());
        assert_eq!(unit, bare);
    }
}

#[test]
fn text_and_the_messages_of_other_contracts_are_never_converted() {
    for (contract, msg) in [
        ("vesting", "recover = { name = '7d', to = '5XMS' }"),
        ("bond", "propose_chain = { title = '5XMS', description = '5%' }"),
        ("treasury", "poke.deadline = '2032-01-01T00:00Z'"),
        ("stranger", "transfer = { amount = '5XMS', period = '7d' }"),
    ] {
        assert_eq!(read(contract, msg).unwrap(), toml::from_str::<Value>(msg).unwrap());
    }
}

#[test]
fn a_wrong_unit_or_type_names_its_field() {
    for (msg, reason) in [
        (
            "set_reserve_limits.per_day = '5USDM'",
            "message 1: set_reserve_limits.per_day: \"5USDM\" is not an amount of XMS",
        ),
        ("set_reserve_limits.per_day = '1.5'", "per_day: \"1.5\" is not an amount of XMS"),
        ("set_reserve_limits.per_day = '1,500XMS'", "not thousands"),
        ("set_reserve_limits.per_day = '0.0000001XMS'", "has 7 decimals"),
        ("set_reserve_limits.per_usdm = '60%'", "per_usdm: \"60%\" is not an amount of XMS"),
        ("spend = { asset.native = 'sats', amount = '5USDC' }", "not an amount of BTC"),
        ("spend = { asset.native = 'USDC', amount = '5USDC' }", "its asset is unknown"),
        ("deposit.amounts = ['5USDC']", "deposit.amounts.0: \"5USDC\" cannot be converted"),
        ("lower_limits.limits.mint_rate = '0.005%'", "at most two decimals"),
        ("lower_limits.limits.mint_rate = '0.5'", "not a percentage"),
        (
            "register_asset = { asset.native = 'ubusd', decimals = 18, cap = '1BUSD' }",
            "cap: the message gives BUSD 18 decimals, but it has 6",
        ),
        ("lower_limits.limits.mint_rate = '.5%'", "\".5%\" is not a percentage"),
        ("set_reserve_limits.per_day = 'XMS 100000'", "is not an amount of XMS, like \"1.5 XMS\""),
        ("remove.deadline = '7d'", "deadline: \"7d\" is not a date"),
        ("set_reserve_limits.per_usdm = 0.6", "per_usdm: 0.6 is not a number in quotes"),
        ("set_reserve_limits.per_day = 5", "per_day: 5 is not an amount in quotes"),
        ("set_reserve_limits.per_day = '-5XMS'", "per_day: \"-5XMS\" is not an amount"),
        ("register_asset.decimals = 256", "decimals: 256 is not a whole number from 0 to 255"),
        ("unregister_position.pool = '7d'", "pool: \"7d\" is not a whole number"),
        ("vote_chain.option = 'for'", "option: \"for\" is not one of \"yes\""),
        ("update_asset.asset = 5", "asset: 5 is not a table"),
    ] {
        let error = match read("treasury", msg) {
            Ok(msg) => decode::execute(mars_types::Contract::Treasury, msg.to_string().as_bytes())
                .message
                .unwrap_err(),
            Err(error) => error.to_string(),
        };
        assert!(error.contains(reason), "{msg}: {error}");
    }
}

#[test]
fn a_mistyped_denom_and_a_hexadecimal_receiver_are_refused() {
    let hex = "0xa00c59ff5a080d2b954d0c75e46e22a0c371235a";
    let transfer = |to: &str| json!({"channel": "channel-0", "remote_address": to});
    let forward = json!({"order": {"forward": {"channel": "channel-0", "receiver": hex}}});
    let encode = |msg| {
        let messages = vec![Action::Execute { contract: "other".into(), msg, funds: None }];
        let proposal = Proposal { title: "t".into(), description: format!("erc20:{hex}"), messages };
        proposal.messages(&|name| Ok(name.into()), &[]).map_err(|error| error.to_string())
    };
    for (msg, cause) in [
        (json!({"denom": format!("erc20:{hex}")}), "must be spelled erc20:0xa00C59fF"),
        (transfer(hex), "bech32 address"),
        (forward, "bech32 address"),
    ] {
        let error = encode(msg).unwrap_err();
        assert!(error.contains(cause), "{error}");
    }
    encode(transfer("inj17c4us49gzm0aj4lsluswn5st9yn2cnwgu4c3s3")).unwrap();
}
