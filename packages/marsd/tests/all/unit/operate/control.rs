use cw_ownable::Ownership;
use marsd::tested::control::stranger;

#[test]
fn an_unfinished_or_offered_hand_over_is_a_problem() {
    let found = |owner: &str, next: Option<&str>| {
        let (owner, pending_owner) = (Some(owner.into()), next.map(Into::into));
        stranger(&Ownership { owner, pending_owner, pending_expiry: None }, "dao")
    };
    assert_eq!(found("dao", None), None);
    assert_eq!(found("deployer", Some("dao")).unwrap(), "the owner is deployer, not the MarsDAO");
    assert_eq!(found("dao", Some("other")).unwrap(), "ownership is offered to other");
}
