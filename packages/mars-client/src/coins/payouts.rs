//! Contracts pay out cw20 tokens, which cannot pay fees, so the transaction that triggers a payout also
//! converts it.

use std::collections::BTreeSet;

use cosmrs::Any;
use cosmwasm_std::Uint128;
use mars_types::token::{ExecuteMsg, TOP_UP};

use super::{Coins, Lookup, Pair, coin_balance, token_balance};
use crate::chain::Event;
use crate::tx::Signer;
use crate::{Kind, Result, message};

/// An account with fewer coins is topped up. Otherwise every fee would be followed by a top-up.
const LOW: Uint128 = Uint128::new(TOP_UP.u128() / 2);
/// The signer pays for top-ups, so neither a contract nor a node may ask for more. A settlement of the redemption
/// queue, the largest payout, has fewer payees.
const MAX_PAYEES: usize = 40;

/// Appends `to_coins` if the signer is paid, and `top_up` for accounts that have tokens and are short of coins.
pub async fn follow_up(coins: Coins<'_>, signer: &Signer, messages: &mut Vec<Any>) -> Result<()> {
    // Fee estimation reports any rejection.
    let Some(events) = simulate(signer, messages).await? else { return Ok(()) };
    let (chain, own) = (signer.chain(), signer.address().as_ref());
    let converts_own = coins.converts_for(chain, own, Lookup::Balances).await?;
    let mut top_ups = Vec::new();
    for pair in coins.pairs() {
        let mut payees = payees(pair, &events);
        let (is_paid, lock) = (payees.remove(own), pair.lock(own, None)?);
        if converts_own && is_paid {
            messages.push(lock.clone());
        }
        if coins.network.fees.fee_tokens.iter().all(|fee| fee.denom != pair.denom) {
            continue;
        }
        if converts_own
            && !messages.contains(&lock)
            && !token_balance(chain, own, pair.token).await?.is_zero()
        {
            payees.insert(own);
        }
        for account in payees.into_iter().take(MAX_PAYEES) {
            if coins.converts_for(chain, account, Lookup::Balances).await?
                && coin_balance(chain, account, pair.denom).await? < LOW
            {
                let top_up = ExecuteMsg::TopUp { account: account.into() };
                top_ups.push(message::execute(own, pair.token, &top_up, vec![])?);
            }
        }
    }
    append_accepted(signer, messages, top_ups).await
}

/// The bank refuses to pay the chain's modules. A payee with such an address must not block the transaction.
async fn append_accepted(signer: &Signer, messages: &mut Vec<Any>, top_ups: Vec<Any>) -> Result<()> {
    if top_ups.len() > 1 && simulate(signer, &[messages.as_slice(), &top_ups].concat()).await?.is_some() {
        messages.extend(top_ups);
        return Ok(());
    }
    for top_up in top_ups {
        messages.push(top_up);
        if simulate(signer, messages).await?.is_none() {
            messages.pop();
        }
    }
    Ok(())
}

/// None if the chain would reject it.
async fn simulate(signer: &Signer, messages: &[Any]) -> Result<Option<Vec<Event>>> {
    match signer.simulate_events(messages).await {
        Err(error) if error.kind() == Kind::Rejected => Ok(None),
        events => events.map(Some),
    }
}

/// The accounts to which the token contract has minted or moved tokens.
fn payees<'a>(pair: Pair<'_>, events: &'a [Event]) -> BTreeSet<&'a str> {
    let of_token =
        |event: &&Event| event.kind == "wasm" && event.attribute("_contract_address") == Some(pair.token);
    events.iter().filter(of_token).filter_map(|event| event.attribute("to")).collect()
}
