//! Access control, and rejection of attached coins.

use mars_testing::Actor::{Attacker, Owner};
use mars_testing::{assert_coins_come_with, assert_senders, refused, Contract, Mars, Role};
use mars_types::vesting::{ConfigResponse, ExecuteMsg, GrantorRole, GrantorUnchecked, QueryMsg};
use mars_types::RefusalCode;

#[test]
fn every_message_by_every_role() {
    use Role::{Anyone, Genesis, Holder, Incentives, Owner, PendingOwner};
    let owners = ["receive: open", "receive: fund", "assign", "recover", "recover_from", "set_grantors"];
    assert_senders(
        Contract::Vesting,
        &[
            (&[Owner], &owners),
            (&[Owner, Genesis], &["begin"]),
            (&[Incentives], &["receive: harvest"]),
            (&[Holder], &["claim", "accept"]),
            (&[Anyone], &["delegate", "offer"]),
            (&[Owner], &["update_ownership: transfer_ownership"]),
            (&[PendingOwner], &["update_ownership: accept_ownership"]),
            (&[], &["update_ownership: renounce_ownership"]),
        ],
    );
}

#[test]
fn no_message_takes_coins() {
    assert_coins_come_with(Contract::Vesting, &[]);
}

#[test]
fn the_owner_names_twenty_grantors_each_once() {
    let mut mars = Mars::deploy();
    let grantor = |number: usize| GrantorUnchecked {
        address: mars.app.api().addr_make(&format!("grantor {number}")).into_string(),
        role: GrantorRole::Plans,
    };
    let all: Vec<GrantorUnchecked> = (0..20).map(grantor).collect();
    let set = |add: Vec<GrantorUnchecked>, remove: &[&str]| ExecuteMsg::SetGrantors {
        add,
        remove: remove.iter().map(ToString::to_string).collect(),
    };
    let denied = mars.tell_vesting(Attacker, &set(vec![], &[]));
    refused(denied, RefusalCode::Unauthorized, Attacker.addr(), "owner");
    // The airdrop contract is already a grantor.
    let known = mars.ask_vesting::<ConfigResponse>(&QueryMsg::Config {}).grantors[0].address.to_string();
    refused(mars.tell_vesting(Owner, &set(all.clone(), &[])), RefusalCode::TooMany, 21, 20);
    mars.tell_vesting(Owner, &set(all.clone(), &[&known])).unwrap();
    let twice = mars.tell_vesting(Owner, &set(vec![all[3].clone()], &[&all[2].address]));
    refused(twice, RefusalCode::Duplicate, &all[3].address, "once");
    // A removal and an addition in one message give another role.
    let farm = GrantorUnchecked { role: GrantorRole::Farm, ..all[3].clone() };
    mars.tell_vesting(Owner, &set(vec![farm], &[&all[3].address])).unwrap();
    let none = mars.tell_vesting(Owner, &set(vec![], &["nobody"]));
    refused(none, RefusalCode::NotFound, "nobody", "an existing entry");
}
