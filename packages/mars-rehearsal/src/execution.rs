//! Sends a proposal's messages as the DAO, and finds those that need something that the copy lacks.

use cosmwasm_std::CosmosMsg;
use mars_client::chain::Chain;
use mars_client::io::json::json_of;
use mars_client::network::names::DAO;
use mars_client::{Error, Mars, Refused};
use mars_format::refusal::Readable;
use mars_format::subject::Subject;
use mars_inspect::describe::messages::describe_all;
use mars_inspect::describe::{Facts, venues};
use mars_inspect::governance::simulation::simulate_today;
use mars_node::dev::{Action, Recorder, Step};
use mars_node::{Event, Snapshot};
use mars_types::governance::LIGHT_EXECUTION_KEY;
use serde_json::{Value, json};

use crate::download;
use crate::mentions::Mentions;
use crate::replica::Replica;
use crate::report::{Finding, Report};

/// A message that ran, with the state on either side of it.
pub struct Sent {
    pub events: Vec<Event>,
    pub before: Snapshot,
    pub after: Snapshot,
}

/// Returns none if the proposal cannot execute.
pub async fn execute(
    report: &mut Report,
    replica: &mut Replica,
    live: &Mars,
    messages: &[CosmosMsg],
    is_heavy: bool,
    subject: &Subject,
) -> Result<Option<Vec<Sent>>, Error> {
    let (dao, flag) = (replica.address(DAO)?, LIGHT_EXECUTION_KEY.as_bytes());
    // Contracts read this flag, so that a light proposal's pause ends by itself.
    replica.set_state(&dao, flag, (!is_heavy).then(|| messages.len().into()))?;
    let descriptions = describe_all(&replica.mars, &mut Facts::default(), messages);
    // The node is asked once the copy has had to skip a message.
    let (mut sent, mut on_node) = (vec![], None::<String>);
    for ((number, message), description) in (1u64..).zip(messages).zip(descriptions) {
        let finding = |text: String| Finding::new(format!("message {number}"), text);
        report.warnings.extend(description.ignored.iter().map(|field| finding(field.to_string())));
        let (before, recorder) = (replica.snapshot(), Recorder::default());
        let outcome = replica.send(&dao, message, Some(recorder.clone()));
        let gap = gap(replica, live.chain(), message, &recorder.steps()).await?;
        match outcome {
            Ok(events) => sent.push(Sent { events, before, after: replica.snapshot() }),
            Err(_) if gap.is_some() && on_node.is_some() => {}
            Err(_) if gap.is_some() => {
                on_node = Some(simulate_today(&live.at(None), messages).await);
            }
            Err(failure) => {
                let reason = failure.text_in(&replica.mars, subject);
                let code = failure.refused().and_then(Refused::refusal).map(|refusal| refusal.code);
                if on_node.as_ref().is_none_or(|text| code.is_some_and(|code| text.contains(code.as_str()))) {
                    report
                        .warnings
                        .push(finding(format!("it fails, so the proposal cannot execute: {reason}")));
                    return Ok(None);
                }
                report
                    .not_rehearsed
                    .push(finding(format!("it may need a skipped message, without which: {reason}")));
            }
        }
        report.not_rehearsed.extend(gap.map(finding));
    }
    report.not_rehearsed.extend(on_node.map(|text| Finding::new("the node's simulation of today", text)));
    replica.set_state(&dao, flag, None)?;
    Ok(Some(sent))
}

/// Why the copy cannot show all that a message does, judging by the steps that it took.
async fn gap(
    replica: &Replica,
    live: &Chain,
    message: &CosmosMsg,
    steps: &[Step],
) -> Result<Option<String>, Error> {
    if venues::are_involved(&replica.mars, std::slice::from_ref(message)) {
        return Ok(Some("it submits or votes on a proposal of the chain or of another DAO".into()));
    }
    let message = json_of(message)?;
    let mut called = Mentions::default();
    for request in steps.iter().flat_map(requests).chain([&message]) {
        if request.get("bank").or(request.get("wasm")).is_none() {
            return Ok(Some(
                "it uses a module that the copy lacks, such as staking, IBC or the chain's governance".into(),
            ));
        }
        let bodies =
            request.get("wasm").and_then(Value::as_object).into_iter().flat_map(|kinds| kinds.values());
        bodies.for_each(|body| called.add(replica.mars.prefix(), &json!(body.get("contract_addr"))));
    }
    for address in called.addresses {
        if download::contract_info(replica.mars.chain(), &address).await?.is_none()
            && download::contract_info(live, &address).await?.is_some()
        {
            return Ok(Some(format!("it uses the contract {address}, which was not copied")));
        }
    }
    Ok(None)
}

/// The query or the messages that a contract sends in this step.
fn requests(step: &Step) -> Vec<&Value> {
    match &step.action {
        Action::Query { request, .. } => vec![request],
        Action::Call { answer, .. } => {
            let sent = answer.pointer("/ok/messages").and_then(Value::as_array).into_iter().flatten();
            sent.filter_map(|submessage| submessage.get("msg")).collect()
        }
        _ => vec![],
    }
}
