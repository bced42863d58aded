//! Contracts pay out cw20 tokens, which cannot pay fees, so the transaction that triggers a payout also
//! converts it.

use std::collections::BTreeSet;

use cosmrs::Any;
use futures_util::try_join;
use mars_types::token::ExecuteMsg;

use super::top_ups::{TopUps, is_short};
use super::{Coins, Lookup, Pair, coin_balance, is_key_address, token_balance};
use crate::chain::{Event, together};
use crate::tx::{Signer, TxOptions, message};
use crate::{Error, Kind, Result};

/// Max payees whose balances are read.
const MAX_PAYEES: usize = 100;
/// Top-ups may not take a transaction beyond half a block.
const MAX_GAS: u64 = 25_000_000;

/// Appends `to_coins` if the signer is paid, and `top_up` for accounts that have tokens and are short of coins.
pub async fn follow_up(
    coins: Coins<'_>,
    signer: &Signer,
    options: &TxOptions,
    messages: &mut Vec<Any>,
) -> Result<()> {
    let events = match signer.trial(messages, options).await {
        // Fee estimation reports any rejection.
        Err(error) if error.kind() == Kind::Rejected => return Ok(()),
        trial => trial?.events,
    };
    let (chain, own) = (signer.chain(), signer.address().as_ref());
    let converts_own = coins.converts_for(chain, own, Lookup::Balances).await?;
    for pair in coins.pairs().filter(|_| converts_own) {
        if payees(pair, &events).any(|payee| payee == own) {
            convert(pair, own, messages)?;
        }
    }
    let pays_fees = |pair: &Pair| coins.network.fees.fee_tokens.iter().any(|fee| fee.denom == pair.denom);
    for pair in coins.pairs().filter(pays_fees) {
        if converts_own
            && !messages.contains(&pair.lock(own, None)?)
            && !token_balance(chain, own, pair.token).await?.is_zero()
        {
            top_up(coins, signer, options, pair, vec![own], messages).await?;
        }
        let others = payees(pair, &events).filter(|payee| *payee != own && is_key_address(payee));
        top_up(coins, signer, options, pair, others.take(MAX_PAYEES).collect(), messages).await?;
    }
    Ok(())
}

/// Makes the messages end by turning all tokens of the signer into coins.
pub fn convert(pair: Pair<'_>, own: &str, messages: &mut Vec<Any>) -> Result<()> {
    let lock = pair.lock(own, None)?;
    if messages.last() != Some(&lock) {
        messages.push(lock);
    }
    Ok(())
}

/// Appends a `top_up` for those `accounts` that keep coins and are short of them, as far as the chain accepts it.
async fn top_up(
    coins: Coins<'_>,
    signer: &Signer,
    options: &TxOptions,
    pair: Pair<'_>,
    accounts: Vec<&str>,
    messages: &mut Vec<Any>,
) -> Result<()> {
    let (chain, own) = (signer.chain(), signer.address().as_ref());
    let needs = |account| async move {
        let converts = coins.converts_for(chain, account, Lookup::Balances);
        let (converts, balance) = try_join!(converts, coin_balance(chain, account, pair.denom))?;
        let top_up = ExecuteMsg::TopUp { account: account.into() };
        (converts && is_short(balance))
            .then(|| message::execute(own, pair.token, &top_up, vec![]))
            .transpose()
    };
    let wanted = together(accounts.into_iter().map(needs)).await?.into_iter().flatten().collect();
    let mut top_ups = TopUps::after(messages.len(), wanted);
    while !top_ups.batch().is_empty() {
        match signer.trial(&[messages.as_slice(), top_ups.batch()].concat(), options).await {
            Ok(trial) if trial.gas_used <= MAX_GAS => break,
            Ok(_) => top_ups.shrink(),
            Err(Error::Rejected(refused)) => top_ups.reject(&refused.log),
            Err(error) => return Err(error),
        }
    }
    messages.extend_from_slice(top_ups.batch());
    Ok(())
}

/// The accounts to which the token contract has minted or moved tokens, in the order of their first payments.
fn payees<'a>(pair: Pair<'a>, events: &'a [Event]) -> impl Iterator<Item = &'a str> {
    let mut seen = BTreeSet::new();
    events
        .iter()
        .filter(move |event| event.kind == "wasm" && event.attribute("_contract_address") == Some(pair.token))
        .filter_map(|event| event.attribute("to"))
        .filter(move |payee| seen.insert(*payee))
}
