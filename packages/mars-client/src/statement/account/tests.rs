//! Events that only a real node emits, and those that an attacker can forge.

use cosmrs::Any;
use cosmrs::proto::cosmos::tx::v1beta1::{TxBody, TxRaw};
use cosmwasm_std::{Binary, Uint256};
use prost::Message;
use serde_json::json;

use super::assets::{Assets, Balances};
use super::history::{History, Step};
use super::{genesis, signed_text};
use crate::AccountId;
use crate::chain::{Attribute, Event, Included, modules};
use crate::network::Network;
use crate::tx::{authz, message};

fn network() -> Network {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/stored/0.1.0/network.json");
    let mut network = Network::load(file.as_ref()).unwrap();
    network.mars.other.insert("coins".into(), json!({"usdm": "uusdm", "xms": "uxms"}));
    network
}

/// Parses lines like `burn burner=me amount=5uxms`.
fn events(lines: &str) -> Vec<Event> {
    let event = |line: &str| {
        let mut words = line.split_whitespace();
        let kind = words.next()?.into();
        let pairs = words.filter_map(|word| word.split_once('='));
        Some(Event {
            kind,
            attributes: pairs
                .map(|(key, value)| Attribute { key: key.into(), value: value.into() })
                .collect(),
        })
    };
    lines.lines().filter_map(event).collect()
}

/// The kind, counterparty, amount and memo of each change of the account `me`.
fn read(add: impl FnOnce(&mut History<'_>)) -> Vec<String> {
    let network = network();
    let assets = Assets::new(&network, vec![], &[]);
    let mut history = History::new(&network, &assets, "me", 1..9, Balances::new());
    add(&mut history);
    let lines = history.changes.iter().map(|it| {
        format!("{} {} {} {}", it.kind, it.counterparty.as_deref().unwrap_or("-"), it.amount, it.memo)
    });
    lines.map(|line| line.trim().into()).chain(history.unlisted_tokens).collect()
}

fn of_tx(message: Any, lines: &str) -> Vec<String> {
    let body = TxBody { messages: vec![message], memo: "note".into(), ..TxBody::default() };
    let tx = Included {
        txhash: "AB".into(),
        height: 2,
        index: 0,
        codespace: String::new(),
        code: 0,
        log: String::new(),
        gas_used: 0,
        gas_wanted: 0,
        events: events(lines),
        tx: TxRaw { body_bytes: body.encode_to_vec(), ..TxRaw::default() }.encode_to_vec(),
    };
    read(|history| history.add_tx(&tx))
}

fn of_type(type_url: &str) -> Any {
    Any { type_url: type_url.into(), value: vec![] }
}

#[test]
fn a_delegation_has_its_fee_and_its_reward() {
    let rewards = modules::address("mars", "distribution").unwrap();
    let lines = format!(
        "coin_spent spender=me amount=2uxms
         coin_received receiver=fees amount=2uxms
         coin_spent spender={rewards} amount=3uusdm,4uxms msg_index=0
         coin_received receiver=me amount=3uusdm,4uxms msg_index=0
         coin_spent spender=me amount=50uxms msg_index=0
         coin_received receiver=pool amount=50uxms msg_index=0"
    );
    assert_eq!(
        of_tx(of_type("/cosmos.staking.v1beta1.MsgDelegate"), &lines),
        [
            "fee fees -2 note",
            &format!("staking_reward {rewards} 3 note"),
            &format!("staking_reward {rewards} 4 note"),
            "delegate pool -50 note"
        ]
    );
}

#[test]
fn a_multi_send_has_a_row_for_each_payee_but_the_sender() {
    let lines = "coin_spent spender=me amount=6ua,9ub msg_index=0
                 coin_received receiver=ann amount=1ua msg_index=0
                 coin_received receiver=me amount=2ua msg_index=0
                 coin_received receiver=bob amount=3ua,9ub msg_index=0";
    let rows = of_tx(of_type("/cosmos.bank.v1beta1.MsgMultiSend"), lines);
    assert_eq!(rows, ["transfer ann -1 note", "transfer bob -3 note", "transfer bob -9 note"]);
}

#[test]
fn a_voucher_of_any_size_names_its_sender_and_not_the_relayer() {
    let huge = Uint256::MAX;
    let lines = format!(
        "coin_received receiver=module amount={huge}ibc/AB msg_index=0
         coin_spent spender=module amount={huge}ibc/AB msg_index=0
         coin_received receiver=me amount={huge}ibc/AB msg_index=0
         fungible_token_packet sender=osmo1far receiver=me memo=rent msg_index=0"
    );
    let rows = of_tx(of_type("/ibc.core.channel.v1.MsgRecvPacket"), &lines);
    assert_eq!(rows, [format!("ibc_receive osmo1far {huge} rent")]);
}

#[test]
fn only_the_protocols_contracts_name_a_row_or_move_its_tokens() {
    let network = network();
    let [usdm, treasury] = ["usdm", "treasury"].map(|name| network.contract(name).unwrap().address.as_str());
    let hook = Binary::from(br#"{"redeem":{}}"#);
    let call = |token| {
        let send = json!({"send": {"contract": treasury, "amount": "5", "msg": hook}});
        message::execute("me", token, &send, vec![]).unwrap()
    };
    let real = format!("wasm _contract_address={usdm} from=me to=it amount=5 authz_msg_index=1 msg_index=0");
    let by_grant = authz::exec("agent", vec![call("fake"), call(usdm)]);
    assert_eq!(of_tx(by_grant, &real), ["treasury.redeem it -5 note"]);

    let forged = "wasm _contract_address=fake from=it to=me amount=7 msg_index=0
                  coin_spent spender=fake amount=1uusdm msg_index=0
                  coin_received receiver=me amount=1uusdm msg_index=0
                  wasm-mars_from_coins _contract_address=fake owner=me denom=uusdm amount=1 msg_index=0";
    assert_eq!(of_tx(call("fake"), forged), ["contract_call fake 1 note", "fake"]);
}

#[test]
fn coins_that_are_sent_to_their_token_without_a_conversion_are_a_loss() {
    let usdm = network().contract("usdm").unwrap().address.clone();
    let deposit = format!(
        "coin_spent spender=me amount=5uusdm msg_index=0
         coin_received receiver={usdm} amount=5uusdm msg_index=0\n"
    );
    let send = || of_type("/cosmos.bank.v1beta1.MsgSend");
    assert_eq!(of_tx(send(), &deposit), [format!("transfer {usdm} -5 note")]);
    let converted = format!("wasm-mars_from_coins _contract_address={usdm} owner=me amount=5 msg_index=0");
    assert_eq!(of_tx(send(), &(deposit + &converted)), [""; 0]);
}

#[test]
fn an_unbonding_ends_after_the_transactions_of_its_block() {
    let pool = modules::address("mars", "not_bonded_tokens_pool").unwrap();
    let lines = format!(
        "coin_spent spender={pool} amount=50uxms mode=EndBlock
         coin_received receiver=me amount=50uxms mode=EndBlock"
    );
    let rows = read(|history| {
        history.add_block(3, &events(&lines));
        assert!(history.changes[0].place > (3, Step::Tx(usize::MAX)) && history.changes[0].txhash.is_none());
    });
    assert_eq!(rows, [format!("unbonding {pool} 50")]);
}

#[test]
fn a_first_validator_stakes_in_the_genesis() {
    let network = network();
    let [account, validator] =
        ["mars", "marsvaloper"].map(|prefix| AccountId::new(prefix, &[7; 20]).unwrap());
    let coin = |amount: &str| json!({"denom": "uxms", "amount": amount});
    let gentx = json!({"body": {"messages": [{"validator_address": validator, "value": coin("60")}]},
        "auth_info": {"fee": {"amount": []}}});
    let mut file = json!({"chain_id": network.chain_id, "app_state": {"genutil": {"gen_txs": [gentx]},
        "bank": {"balances": [{"address": account, "coins": [coin("100")]}]}}});
    let payments = genesis::payments(file.to_string().as_bytes(), &network).unwrap();
    let found: Vec<_> =
        payments.iter().map(|it| (it.from.clone(), it.to.clone(), it.units().u128())).collect();
    let (account, pool) = (Some(account.to_string()), modules::address("mars", "bonded_tokens_pool"));
    assert_eq!(found, [(None, account.clone(), 100), (account, pool, 60)]);

    file["chain_id"] = json!("other-1");
    let error = genesis::payments(file.to_string().as_bytes(), &network).unwrap_err();
    assert!(error.to_string().contains("it is that of \"other-1\""), "{error}");
}

#[test]
fn amounts_keep_their_sign_and_every_digit() {
    assert_eq!([-1, 0, 1_500_000].map(|units| signed_text(units.into(), 6)), ["-0.000001", "0", "1.5"]);
}
