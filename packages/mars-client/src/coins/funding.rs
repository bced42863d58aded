//! Converts USDM and XMS to the form, token or coin, that each message spends.

use std::collections::BTreeMap;

use cosmrs::Any;
use cosmrs::proto::cosmos::bank::v1beta1::MsgSend;
use cosmrs::proto::cosmos::base::v1beta1::Coin;
use cosmrs::proto::cosmwasm::wasm::v1::{
    MsgExecuteContract, MsgInstantiateContract, MsgInstantiateContract2,
};
use cosmwasm_std::{Uint128, from_json};
use mars_types::token::{ExecuteMsg, TOP_UP};
use mars_types::treasury::Cw20HookMsg;
use prost::Message;

use super::{Coins, Holding, Pair};
use crate::Result;
use crate::interchain::ibc::{MSG_TRANSFER, MsgTransfer};
use crate::tx::message::{any, execute, unpack};

/// How a message spends.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Form {
    Coins,
    /// Tokens, for which the token contract also takes attached coins.
    Either,
    Tokens,
    /// Tokens that a later message draws, perhaps only in part.
    Allowance,
}

/// For an account that keeps coins. The result is valid however its balance is split by the time of execution, as
/// long as no coins became tokens.
pub fn with_coins(pair: Pair<'_>, sender: &str, mut has_tokens: bool, messages: &[Any]) -> Result<Vec<Any>> {
    let (mut funded, mut has_allowance) = (Vec::new(), false);
    for (message, spent) in spends(pair, messages) {
        match spent {
            None => funded.push(message.clone()),
            Some((form, amount)) => {
                if has_tokens && !has_allowance {
                    funded.push(pair.lock(sender, None)?);
                    has_tokens = false;
                }
                funded.extend(paid_with_coins(pair, sender, message, form, amount)?);
                has_allowance |= form == Form::Allowance;
            }
        }
        // Any contract may pay the sender.
        has_tokens |= unpack::<MsgExecuteContract>(message).is_some();
    }
    if has_allowance {
        funded.push(pair.lock(sender, None)?);
    }
    Ok(funded)
}

/// For an account that keeps tokens. Messages for which it has enough of the right form are unchanged.
pub fn with_tokens(pair: Pair<'_>, sender: &str, holding: Holding, messages: &[Any]) -> Result<Vec<Any>> {
    let (mut funded, Holding { mut tokens, mut coins }) = (Vec::new(), holding);
    for (message, spent) in spends(pair, messages) {
        let Some((form, amount)) = spent else {
            funded.push(message.clone());
            continue;
        };
        // The last coin is for fees.
        let has_the_coins = form == Form::Coins && coins >= amount.saturating_add(TOP_UP);
        let of_tokens = if has_the_coins { Uint128::zero() } else { amount.min(tokens) };
        let of_coins = amount.saturating_sub(of_tokens).min(coins);
        if form == Form::Coins && !of_tokens.is_zero() {
            funded.push(pair.lock(sender, Some(of_tokens))?);
        }
        funded.extend(paid_with_coins(pair, sender, message, form, of_coins)?);
        (tokens, coins) = (tokens.saturating_sub(of_tokens), coins.saturating_sub(of_coins));
    }
    Ok(funded)
}

/// The messages' total spending by denom. Tokens count toward their coin's denom.
pub fn spending(coins: Coins<'_>, messages: &[Any]) -> BTreeMap<String, Uint128> {
    let tokens = coins.pairs().flat_map(|pair| {
        let spent = spends(pair, messages).filter_map(|(_, spent)| spent);
        spent.filter(|(form, _)| *form != Form::Coins).map(move |(_, amount)| pair.coin(amount))
    });
    let mut sums = BTreeMap::<String, Uint128>::new();
    for Coin { denom, amount } in messages.iter().flat_map(attached).chain(tokens) {
        let sum = sums.entry(denom).or_default();
        *sum = sum.saturating_add(amount.parse().unwrap_or_default());
    }
    sums
}

/// The tokens that the first message is sure to mint for the sender, and that the others can therefore spend.
pub fn minted_first(coins: Coins<'_>, pair: Pair<'_>, messages: &[Any]) -> Option<Uint128> {
    let call = unpack::<MsgExecuteContract>(messages.first()?)?;
    let (contract, msg) = match from_json(&call.msg) {
        Ok(ExecuteMsg::Send { contract, msg, .. }) => (contract, msg.to_vec()),
        _ => (call.contract, call.msg),
    };
    let Ok(Cw20HookMsg::Mint { min_out, recipient: None, .. }) = from_json(msg) else { return None };
    let is =
        |name: &str, address: &str| coins.network.contract(name).is_ok_and(|known| known.address == address);
    (is("treasury", &contract) && is("usdm", pair.token)).then_some(min_out)
}

/// Whether the sender has chosen a form, which must not be undone.
pub fn is_conversion(coins: Coins<'_>, message: &Any) -> bool {
    use ExecuteMsg::{FromCoins, OpenCoins, ToCoins, TopUp};
    let mut calls = coins.pairs().filter_map(|pair| token_call(pair, message));
    calls.any(|call| matches!(call, OpenCoins { .. } | ToCoins { .. } | FromCoins {} | TopUp { .. }))
}

/// Each message with what it spends of a pair.
fn spends<'a>(
    pair: Pair<'_>,
    messages: &'a [Any],
) -> impl Iterator<Item = (&'a Any, Option<(Form, Uint128)>)> {
    (1..).zip(messages).map(move |(number, message)| {
        if let Some(coin) = attached(message).iter().find(|coin| coin.denom == pair.denom) {
            return (message, coin.amount.parse().ok().map(|amount| (Form::Coins, amount)));
        }
        let spent = token_call(pair, message).and_then(|call| match call {
            ExecuteMsg::Transfer { amount, .. } | ExecuteMsg::Send { amount, .. } => {
                Some((Form::Either, amount))
            }
            ExecuteMsg::Burn { amount } => Some((Form::Tokens, amount)),
            ExecuteMsg::IncreaseAllowance { amount, .. } if number < messages.len() => {
                Some((Form::Allowance, amount))
            }
            _ => None,
        });
        (message, spent)
    })
}

/// Rewrites a message to pay `amount` in coins.
fn paid_with_coins(
    pair: Pair<'_>,
    sender: &str,
    message: &Any,
    form: Form,
    amount: Uint128,
) -> Result<Vec<Any>> {
    let funds = vec![pair.coin(amount)];
    Ok(match unpack::<MsgExecuteContract>(message) {
        _ if form == Form::Coins || amount.is_zero() => vec![message.clone()],
        Some(call) if form == Form::Either && call.funds.is_empty() => {
            vec![any(&MsgExecuteContract { funds, ..call })]
        }
        _ => vec![execute(sender, pair.token, &ExecuteMsg::FromCoins {}, funds)?, message.clone()],
    })
}

fn token_call(pair: Pair<'_>, message: &Any) -> Option<ExecuteMsg> {
    let call = unpack::<MsgExecuteContract>(message).filter(|call| call.contract == pair.token)?;
    from_json(call.msg).ok()
}

/// The coins that leave the sender with a message.
fn attached(message: &Any) -> Vec<Coin> {
    if message.type_url == MSG_TRANSFER {
        return MsgTransfer::decode(message.value.as_slice())
            .into_iter()
            .filter_map(|sent| sent.token)
            .collect();
    }
    unpack::<MsgSend>(message)
        .map(|send| send.amount)
        .or_else(|| unpack::<MsgExecuteContract>(message).map(|call| call.funds))
        .or_else(|| unpack::<MsgInstantiateContract>(message).map(|new| new.funds))
        .or_else(|| unpack::<MsgInstantiateContract2>(message).map(|new| new.funds))
        .unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::tx::message::bank_send;
    use crate::vectors::{cases, field};

    const USDM: Pair<'static> = Pair { token: "usdm", denom: "uusdm" };
    const WHOLE: u128 = TOP_UP.u128();

    fn call(msg: &ExecuteMsg) -> Any {
        execute("ada", USDM.token, msg, vec![]).unwrap()
    }

    /// The ways to spend an amount. The last draws an allowance.
    fn ways(amount: Uint128) -> [Vec<Any>; 5] {
        let (to, coin) = (|| "bo".to_string(), || USDM.coin(amount));
        [
            vec![bank_send("ada", "bo", vec![coin()])],
            vec![MsgTransfer { token: Some(coin()), ..MsgTransfer::default() }.any()],
            vec![call(&ExecuteMsg::Transfer { recipient: to(), amount })],
            vec![call(&ExecuteMsg::Burn { amount })],
            vec![
                call(&ExecuteMsg::IncreaseAllowance { spender: to(), amount, expires: None }),
                call(&ExecuteMsg::BurnFrom { owner: "ada".into(), amount }),
            ],
        ]
    }

    /// The tokens and coins that are left, or none if the chain would reject it.
    fn run(messages: &[Any], mut tokens: u128, mut coins: u128) -> Option<(u128, u128)> {
        use ExecuteMsg::*;
        for message in messages {
            let funds: u128 = attached(message).iter().map(|coin| coin.amount.parse::<u128>().unwrap()).sum();
            coins = coins.checked_sub(funds)?;
            match token_call(USDM, message) {
                None => {}
                Some(FromCoins {}) => tokens += funds,
                Some(Transfer { amount, .. }) => tokens = (tokens + funds).checked_sub(amount.u128())?,
                Some(_) if funds > 0 => return None,
                Some(Burn { amount } | BurnFrom { amount, .. }) => {
                    tokens = tokens.checked_sub(amount.u128())?
                }
                Some(Mint { amount, .. }) => tokens += amount.u128(),
                Some(ToCoins { amount, .. }) => {
                    let amount = amount.map_or(tokens, u128::from);
                    (tokens, coins) = (tokens.checked_sub(amount)?, coins + amount);
                }
                Some(_) => {}
            }
        }
        Some((tokens, coins))
    }

    #[test]
    fn any_split_of_a_balance_pays_for_any_message_and_its_fee() {
        const FEE: u128 = 3_000;
        let sizes = [0, 1, WHOLE - FEE, WHOLE, 3 * WHOLE];
        let splits = sizes.into_iter().flat_map(|tokens| sizes.map(|coins| (tokens, coins)));
        for (tokens, coins) in splits {
            let holding = Holding { tokens: tokens.into(), coins: (coins + FEE).into() };
            for amount in [1, coins + FEE, tokens + 1, (tokens + coins).max(1), tokens + coins + 1] {
                for messages in ways(amount.into()) {
                    let left = (tokens + coins).checked_sub(amount);
                    let as_coins = with_coins(USDM, "ada", tokens > 0, &messages).unwrap();
                    assert_eq!(run(&as_coins, tokens, coins), left.map(|left| (0, left)));
                    let as_tokens = with_tokens(USDM, "ada", holding, &messages).unwrap();
                    assert_eq!(run(&as_tokens, tokens, coins).map(|(tokens, coins)| tokens + coins), left);
                }
            }
        }
    }

    /// A message as the vectors write it.
    fn step((name, amount, coins): (String, Option<Uint128>, Option<Uint128>)) -> Any {
        let funds = coins.into_iter().map(|coins| USDM.coin(coins)).collect();
        let body: Value = match name.as_str() {
            "bank" => return bank_send("ada", "bo", funds),
            "call" => return execute("ada", "other", &json!({}), funds).unwrap(),
            "from_coins" => json!({}),
            "transfer" => json!({"amount": amount, "recipient": "bo"}),
            "increase_allowance" => json!({"amount": amount, "spender": "bo"}),
            _ => json!({"amount": amount}),
        };
        let msg: ExecuteMsg = serde_json::from_value(json!({name: body})).unwrap();
        execute("ada", USDM.token, &msg, funds).unwrap()
    }

    #[test]
    fn shared_vectors() {
        for case in cases("conversions", "conversions") {
            let steps = |name| field::<Vec<_>>(&case, name).into_iter().map(step).collect::<Vec<_>>();
            let holding = Holding { tokens: field(&case, "tokens"), coins: field(&case, "coins") };
            let as_tokens = with_tokens(USDM, "ada", holding, &steps("messages")).unwrap();
            assert_eq!(as_tokens, steps("keeping_tokens"), "{case}");
            let as_coins = with_coins(USDM, "ada", !holding.tokens.is_zero(), &steps("messages")).unwrap();
            assert_eq!(as_coins, steps("keeping_coins"), "{case}");
        }
    }

    #[test]
    fn many_bank_sends_need_one_conversion() {
        let sends = vec![bank_send("ada", "bo", vec![USDM.coin(TOP_UP)]); 3];
        let funded = with_coins(USDM, "ada", true, &sends).unwrap();
        assert_eq!((funded.len(), run(&funded, 2 * WHOLE, WHOLE)), (4, Some((0, 0))));
    }

    #[test]
    fn what_one_message_receives_the_next_can_spend() {
        let mint = call(&ExecuteMsg::Mint { recipient: "ada".into(), amount: TOP_UP });
        for spend in ways(TOP_UP) {
            let funded = with_coins(USDM, "ada", false, &[vec![mint.clone()], spend].concat()).unwrap();
            assert_eq!(run(&funded, 0, 0), Some((0, 0)));
        }
    }
}
