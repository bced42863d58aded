use cosmwasm_std::{Binary, Uint128, WasmMsg};
use mars_types::AssetUnchecked;
use serde_json::{Value, json};

use super::*;
use crate::interchain::ibc::MsgTransfer;
use crate::mock;
use crate::plan::Reason;
use crate::protocol::treasury::Basket;
use crate::trade::{Limits, Order, Purpose};
use crate::vectors::{cases, field};

const BURN: &str = "mars1qqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqw7exjx";

fn long_address(byte: u8) -> String {
    AccountId::new("mars", &[byte; 32]).unwrap().to_string()
}

/// Replaces the JSON in each `msg` by its base64.
fn encoded(value: &Value) -> Value {
    let field = |(name, value): (&String, &Value)| match (name.as_str(), encoded(value)) {
        ("msg", inner) => (name.clone(), json!(Binary::from(inner.to_string().into_bytes()))),
        (_, inner) => (name.clone(), inner),
    };
    match value {
        Value::Object(fields) => Value::Object(fields.iter().map(field).collect()),
        Value::Array(entries) => entries.iter().map(encoded).collect(),
        other => other.clone(),
    }
}

#[test]
fn shared_verdicts() {
    let network = mock::network();
    for case in cases("recipients", "verdicts") {
        let (role, address): (Role, String) = (field(&case, "role"), field(&case, "address"));
        let address = if role == Role::Remote { address } else { address.to_lowercase() };
        let risk = Check::new(&network).known_risk(&Recipient::new(role, &address));
        assert_eq!(risk.is_some(), case["lost"], "{case}");
    }
}

#[test]
fn shared_messages() {
    for case in cases("recipients", "messages") {
        let (network, sender) = (mock::network(), case["sender"].as_str().unwrap());
        // The DAO cannot send an IBC transfer, so only a transaction has one.
        let found = match case["message"].pointer("/ibc/transfer") {
            Some(transfer) => {
                let (receiver, memo) = (field(transfer, "to_address"), field(transfer, "memo"));
                in_messages(
                    &network,
                    &[MsgTransfer { sender: sender.into(), receiver, memo, ..Default::default() }.any()],
                )
            }
            None => {
                in_proposal(&network, sender, &serde_json::from_value(encoded(&case["message"])).unwrap())
            }
        };
        let mut found: Vec<_> = found.into_iter().map(|it| (it.address, it.role)).collect();
        found.sort_by(|a, b| a.0.cmp(&b.0));
        let expected =
            case["recipients"].as_array().unwrap().iter().map(|it| (field(it, "address"), field(it, "role")));
        assert_eq!(found, expected.collect::<Vec<(String, Role)>>(), "{}", case["about"]);
    }
}

#[test]
fn a_field_that_the_contract_ignores_hides_no_recipient() {
    let msg =
        format!(r#"{{"transfer":{{"x":1e999,"recipient":"{BURN}","amount":"1"}}}}"#).into_bytes().into();
    let call = WasmMsg::Execute { contract_addr: "MARS1USDM".into(), msg, funds: vec![] };
    let found = in_proposal(&mock::network(), "mars1governance", &call.into());
    assert_eq!(found, [Recipient { address: BURN.into(), role: Role::Payee, is_proposed: true }]);
}

#[tokio::test]
async fn a_program_pays_an_unknown_contract_and_a_person_must_confirm_it() {
    let [token, wallet, interchain] = [1, 2, 3].map(long_address);
    let contracts = [token.clone(), wallet.clone()];
    let mars = mock::mars(move |address, query| match query {
        "exists" => contracts.iter().any(|it| it == address).then_some(Value::Null),
        _ => (address == contracts[0])
            .then(|| json!({"name": "LP", "symbol": "MLP-1", "decimals": 6, "total_supply": "1"})),
    });
    let program = || Check::new(mars.network()).on(Some(mars.chain()));
    let hazard = async |check: Check<'_>, address: &str, is_proposed| match check
        .require_safe(&[Recipient { address: address.into(), role: Role::Payee, is_proposed }])
        .await
    {
        Err(Error::Recipient(risk)) => Some(risk.hazard),
        other => other.map(|_| None).unwrap(),
    };
    let person = || program().refusing_unknown_contracts();
    assert_eq!(hazard(program(), &token, false).await, Some(Hazard::Token("MLP-1".into())));
    assert_eq!(hazard(program(), &wallet, false).await, None);
    assert_eq!(hazard(person(), &wallet, false).await, Some(Hazard::UnknownContract));
    assert_eq!(hazard(person(), &wallet, true).await, None);
    assert_eq!(hazard(person(), &interchain, false).await, None);
    assert_eq!(hazard(person().on(None), &token, false).await, None);
    assert_eq!(hazard(person().accepting(Gifts::Only(vec![wallet.clone()])), &wallet, false).await, None);
    assert!(hazard(person().accepting(Gifts::Only(vec![wallet])), &token, false).await.is_some());
}

#[tokio::test]
async fn an_action_declines_a_burn_address_unless_it_is_a_gift() {
    let mars = mock::mars(|_, query| panic!("an exit with a minimum needs no node, but asked for {query}"));
    let min_out = vec![mars_types::treasury::AssetFloor {
        asset: AssetUnchecked::native("uusdc"),
        least: Uint128::one(),
    }];
    let basket = Basket { min_out, skip: vec![], limits: Limits::of(Purpose::Exit), simulates: false };
    let exit = async |gift| {
        let order = Order { recipient: Some(BURN.into()), gift, ..Order::new(mars.network(), "mars1me", 9) };
        mars.treasury().exit(order, Uint128::one(), &basket).await
    };
    let reason = *exit(false).await.unwrap_err().reason;
    assert!(
        matches!(&reason, Reason::Failed(Error::Recipient(risk)) if risk.hazard == Hazard::Burn),
        "{reason}"
    );
    assert_eq!(exit(true).await.unwrap().messages.len(), 1);
}

#[test]
fn an_order_checks_its_miner_but_never_its_sender() {
    let network = mock::network();
    let sell = |sender, miner: &str| {
        let order = Order { miner: Some(miner.into()), ..Order::new(&network, sender, 9) };
        order.sell(&AssetUnchecked::native("uusdc"), Uint128::one(), vec![], Uint128::one())
    };
    assert_eq!(
        sell("mars1me", "mars1collector").unwrap_err().to_string(),
        "what goes to collector is lost: it credits nobody"
    );
    assert!(sell("mars1collector", "mars1collector").is_ok());
}
