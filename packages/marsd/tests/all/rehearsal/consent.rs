//! A rehearsal runs code that is not part of a release only if its user agrees.

use cosmwasm_std::CosmosMsg;
use mars_client::Mars;
use mars_client::network::Network;
use mars_client::proto::cosmwasm::wasm::v1::MsgStoreCode;
use mars_rehearsal::{Download, Replica};
use prost::{Message, Name};
use serde_json::Value;

use super::{call, practice};
use crate::bench::{Home, MINTER, text};
use crate::terminal::{answer, at_terminal, end};

const QUESTION: &str = "Run it here?";
const COMPILING: &str = "compiling the contracts";

#[test]
fn unreleased_code_needs_an_answer_or_a_flag() {
    let (mars, chain) = practice();
    // The first message fails, which keeps each rehearsal short.
    mars.draft(&(call("usdm", "burn.amount = '1USDM'") + &mars.upgrade("staking", ("", ""))));
    let file = mars.path("p.toml");
    let rehearse = ["query", "gov", "rehearse", file.to_str().unwrap()];

    for flags in [&[][..], &["--quiet"], &["--output", "json"]] {
        let script = mars.home.run(&rehearse).args(flags).write_stdin("y\n").assert().code(2);
        let said = text(&script.get_output().stderr);
        assert!(said.contains("is not part of any release") && said.contains("confirm with --yes"), "{said}");
        assert!(!said.contains(COMPILING), "{said}");
    }

    let mut session = at_terminal(&mars.home, &rehearse);
    answer(&mut session, QUESTION, "n");
    let (shown, code) = end(session);
    assert!(code != 0 && !shown.contains(COMPILING), "{shown}");

    let mut session = at_terminal(&mars.home, &rehearse);
    answer(&mut session, QUESTION, "y");
    session.exp_string(COMPILING).unwrap();
    assert_eq!(end(session).1, 10);

    let script = mars.home.run(&rehearse).args(["--yes", "--output", "json"]).assert().code(10);
    let report: Value = serde_json::from_slice(&script.get_output().stdout).unwrap();
    assert_eq!(report["unreleased_codes"].as_array().unwrap().len(), 1);
    chain.stop();
}

/// Our MarsDAO takes no such message, but a node could lie about a proposal.
#[test]
#[allow(deprecated, reason = "CosmosMsg::Any needs a feature")]
fn a_proposal_cannot_upload_code_to_the_copy() {
    let network = Network::load(&Home::with_network().folder.path().join("network.json")).unwrap();
    let mars = Mars::open("network.json".into(), Some(network), None, None).unwrap();
    let mut copy = Replica::start(&mars, "copy-1", &Download { height: 1, ..Download::default() }).unwrap();
    let store = MsgStoreCode { sender: MINTER.into(), wasm_byte_code: b"\0asm".into(), ..Default::default() };
    let store =
        CosmosMsg::Stargate { type_url: MsgStoreCode::type_url(), value: store.encode_to_vec().into() };
    let refusal = copy.send(MINTER, &store, None).unwrap_err().to_string();
    assert!(refusal.contains("can not create code"), "{refusal}");
}
