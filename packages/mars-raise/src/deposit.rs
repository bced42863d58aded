use cosmwasm_std::{Addr, Coin, DepsMut, Env, Response, Uint128};
use mars_access::{AccessError, assert_nonzero, assert_token};
use mars_math::{plus, times};
use mars_types::{Asset, events};

use crate::error::ContractError;
use crate::event::{DEPOSITS, RAISE, WINDOW};

/// Funds sent with a message.
pub enum Payment {
    /// The attached coins.
    Native(Vec<Coin>),
    /// cw20 tokens, as reported by the token contract's hook.
    Cw20(Addr, Uint128),
}

impl Payment {
    /// Returns the amount paid. Fails unless the payment consists solely of `asset`.
    fn must_pay(self, asset: &Asset) -> Result<Uint128, ContractError> {
        match (self, asset) {
            (Self::Cw20(token, amount), Asset::Cw20(expected)) => {
                assert_token(&token, expected)?;
                Ok(amount)
            }
            (Self::Cw20(token, _), Asset::Native(denom)) => {
                Err(AccessError::WrongToken { got: token.into(), expected: denom.clone() }.into())
            }
            (Self::Native(funds), Asset::Native(denom)) => match funds.as_slice() {
                [coin] if coin.denom == *denom => Ok(coin.amount),
                _ => Err(AccessError::wrong_funds(&funds, "one coin of the event's asset").into()),
            },
            (Self::Native(funds), Asset::Cw20(_)) => {
                Err(AccessError::wrong_funds(&funds, "a cw20 send").into())
            }
        }
    }
}

/// Deposit rules for a genesis event or sale.
pub struct Rules {
    /// XMS that must be funded before deposits are accepted, in uxms.
    pub xms: Uint128,
    /// Maximum total per address, in base units of the payment asset. 0 means no limit.
    pub account_cap: Uint128,
    /// Deposits made at least this many seconds before the window closes earn the full bonus weight.
    pub full_weight: u64,
}

/// Adds to the sender's deposit.
pub fn deposit(
    deps: DepsMut,
    env: &Env,
    sender: Addr,
    payment: Payment,
    rules: &Rules,
) -> Result<Response, ContractError> {
    let mut raise = RAISE.load(deps.storage)?;
    raise.assert_open("open")?;
    let window = WINDOW.load(deps.storage)?;
    let now = env.block.time.seconds();
    if now < window.start || now >= window.end {
        let limit = format!("{} to before {}", window.start, window.end);
        return Err(ContractError::Window { what: "deposits are not open", now, limit });
    }
    if !raise.funded {
        return Err(ContractError::Unfunded { missing: rules.xms });
    }
    let amount = payment.must_pay(&window.asset)?;
    assert_nonzero(amount)?;
    let mut account_deposit = DEPOSITS.may_load(deps.storage, &sender)?.unwrap_or_default();
    account_deposit.amount = plus(account_deposit.amount, amount.u128())?;
    if !rules.account_cap.is_zero() && account_deposit.amount > rules.account_cap.u128() {
        return Err(ContractError::AccountCap {
            amount: account_deposit.amount.into(),
            cap: rules.account_cap,
        });
    }
    let seconds = window.end.saturating_sub(now).min(rules.full_weight);
    let weight = times(amount.u128(), seconds.into())?;
    account_deposit.weight = plus(account_deposit.weight, weight)?;
    raise.deposits = plus(raise.deposits, amount.u128())?;
    raise.weights = plus(raise.weights, weight)?;
    DEPOSITS.save(deps.storage, &sender, &account_deposit)?;
    RAISE.save(deps.storage, &raise)?;
    Ok(Response::new().add_attribute("action", "deposit").add_event(events::RaiseDeposited {
        account: sender,
        amount,
        deposit: account_deposit.amount.into(),
        weight: account_deposit.weight.into(),
        deposits: raise.deposits.into(),
    }))
}
