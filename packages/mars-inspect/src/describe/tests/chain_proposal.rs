use mars_client::Any;
use mars_client::chain::governance::Proposal;
use mars_client::proto::cosmwasm::wasm::v1::MsgExecuteContract;

use super::mars;
use crate::describe::chain_proposal::review;

#[tokio::test]
async fn an_ignored_field_does_not_hide_a_call() {
    // Without a node, the review only lacks its simulation.

    for ignored in ["1e999".to_string(), "[".repeat(125) + &"]".repeat(125)] {
        let msg = format!(r#"{{"burn":{{"amount":"7000000","x":{ignored}}}}}"#).into();
        let call = MsgExecuteContract { contract: "mars1usdm".into(), msg, ..Default::default() };
        let proposal = Proposal::draft(vec![Any::from_msg(&call).unwrap()], false);
        let shown = review(&mars(), &proposal, Some(0)).await.description.to_string();
        assert!(shown.contains("usdm: burn") && shown.contains("7 USDM"), "{shown}");
        assert!(shown.contains(r#"MsgExecuteContract", which is not known to be safe"#), "{shown}");
    }
}
