mod chain_codes;
mod refusal;

use mars_client::proposal::{DryRun, Simulated};
use mars_client::{Error, Refused};
use marsd::tested::Failure;
use serde_json::{Value, json};

#[test]
fn a_request_that_is_too_large_needs_a_private_node() {
    let error = Error::Protocol { node: "a".into(), reason: "HTTP status 413 Payload Too Large".into() };
    assert!(Failure::from(error).hint(None).unwrap().contains("private node"));
}

#[test]
fn failing_proposals_are_rejected_with_the_code_of_the_failing_message() {
    let of = |log: &str| {
        let refused = Refused { codespace: "sdk".into(), code: 6, log: log.into() };
        let dry_run = DryRun { outcome: Simulated::Fails(refused), text: "it fails".into() };
        Failure::Proposal(Box::new(dry_run))
    };
    let refused = of("failed: balance: the balance is smaller than the amount (value 2, limit 1)");
    assert_eq!((refused.exit_code(), refused.kind()), (6, "rejected"));
    assert_eq!(refused.code(), (json!("balance"), json!("mars")));
    assert!(refused.message().starts_with("it fails\nNothing was proposed."));
    assert_eq!(of("no such code").code(), (json!(6), json!("sdk")));
    let unknown = DryRun { outcome: Simulated::Unknown, text: "who knows".into() };
    let unknown = Failure::Proposal(Box::new(unknown));
    assert_eq!((unknown.exit_code(), unknown.code()), (6, (Value::Null, Value::Null)));
}
