//! An attacker with an expired allowance waits until the owner grants a small new one, hoping that the old
//! amount becomes valid again.

use cosmwasm_std::Timestamp;
use cw20::{Cw20ExecuteMsg as Msg, Expiration};
use mars_types::RefusalCode as Code;

use super::setup::{Token, assert_refused};

/// The holder granted 90, which has expired.
fn with_expired_allowance() -> Token {
    let mut token = Token::with_holder(100);
    let expires = Some(Expiration::AtTime(Timestamp::from_seconds(token.now() + 60)));
    let spender = token.spender.to_string();
    let allow = Msg::IncreaseAllowance { spender, amount: 90u128.into(), expires };
    token.execute(&token.holder.clone(), allow).unwrap();
    token.wait(60, 1);
    assert_eq!(token.allowance(&token.holder, &token.spender).allowance.u128(), 0);
    token
}

fn spend(token: &mut Token, amount: u128) -> super::setup::Outcome {
    let (attacker, owner) = (token.spender.clone(), token.holder.to_string());
    let recipient = attacker.to_string();
    token.execute(&attacker, Msg::TransferFrom { owner, recipient, amount: amount.into() })
}

#[test]
fn an_increase_starts_from_zero() {
    for expires in [Expiration::AtHeight(u64::MAX), Expiration::Never {}].map(Some) {
        let mut token = with_expired_allowance();
        let spender = token.spender.to_string();
        let allow = Msg::IncreaseAllowance { spender, amount: 5u128.into(), expires };
        token.execute(&token.holder.clone(), allow).unwrap();
        assert_refused(spend(&mut token, 6), Code::Allowance, 6, 5);
        spend(&mut token, 5).unwrap();
        assert_refused(spend(&mut token, 1), Code::Allowance, 1, 0);
    }
}

#[test]
fn an_increase_by_zero_with_a_new_expiry_revives_nothing() {
    let mut token = with_expired_allowance();
    let spender = token.spender.to_string();
    let expires = Some(Expiration::Never {});
    token
        .execute(&token.holder.clone(), Msg::IncreaseAllowance { spender, amount: 0u128.into(), expires })
        .unwrap();
    assert_refused(spend(&mut token, 1), Code::Allowance, 1, 0);
}

#[test]
fn a_decrease_with_a_new_expiry_revives_nothing() {
    for amount in [0u128, 1, 89, 90, 91] {
        let mut token = with_expired_allowance();
        let spender = token.spender.to_string();
        let expires = Some(Expiration::Never {});
        token
            .execute(
                &token.holder.clone(),
                Msg::DecreaseAllowance { spender, amount: amount.into(), expires },
            )
            .unwrap();
        assert_refused(spend(&mut token, 1), Code::Allowance, 1, 0);
        // The allowance is removed, not just expired.
        assert_eq!(token.allowance(&token.holder, &token.spender), Default::default());
    }
}

#[test]
fn an_expired_allowance_cannot_even_transfer_zero() {
    let mut token = with_expired_allowance();
    assert_refused(spend(&mut token, 0), Code::Allowance, 0, 0);
    assert_eq!(token.balance(&token.holder), 100);
}

#[test]
fn an_increase_without_an_expiry_does_not_lift_the_old_one() {
    let mut token = with_expired_allowance();
    let allow =
        Msg::IncreaseAllowance { spender: token.spender.to_string(), amount: 5u128.into(), expires: None };
    token.execute(&token.holder.clone(), allow).unwrap();
    assert_refused(spend(&mut token, 1), Code::Allowance, 1, 0);
}
