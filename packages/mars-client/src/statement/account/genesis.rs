//! The payments with which a chain begins. They have no events.

use cosmrs::AccountId;
use cosmwasm_std::Uint256;
use mars_types::AssetUnchecked;
use serde::Deserialize;

use super::super::Payment;
use crate::chain::modules::{self, BONDED, FEE_COLLECTOR};
use crate::network::Network;
use crate::{Error, Result};

#[derive(Deserialize)]
struct Genesis {
    chain_id: String,
    app_state: State,
}

#[derive(Deserialize)]
struct State {
    bank: Bank,
    #[serde(default)]
    genutil: Gentxs,
}

#[derive(Deserialize)]
struct Bank {
    balances: Vec<Account>,
}

#[derive(Deserialize)]
struct Account {
    address: String,
    coins: Vec<Coin>,
}

#[derive(Deserialize)]
struct Coin {
    denom: String,
    amount: Uint256,
}

#[derive(Default, Deserialize)]
struct Gentxs {
    gen_txs: Vec<Gentx>,
}

#[derive(Deserialize)]
struct Gentx {
    body: Body,
    auth_info: AuthInfo,
}

#[derive(Deserialize)]
struct Body {
    messages: (CreateValidator,),
}

#[derive(Deserialize)]
struct CreateValidator {
    validator_address: AccountId,
    value: Coin,
}

#[derive(Deserialize)]
struct AuthInfo {
    fee: Fee,
}

#[derive(Deserialize)]
struct Fee {
    amount: Vec<Coin>,
}

/// The accounts' first coins, and the first validators' stakes and fees.
pub fn payments(file: &[u8], network: &Network) -> Result<Vec<Payment>> {
    let invalid =
        |reason: &dyn std::fmt::Display| Error::Config(format!("the genesis cannot be used: {reason}"));
    let Genesis { chain_id, app_state } = serde_json::from_slice(file).map_err(|error| invalid(&error))?;
    if chain_id != network.chain_id {
        return Err(invalid(&format!("it is that of {chain_id:?}, not {:?}", network.chain_id)));
    }
    let pay = |from: Option<&str>, to: Option<&str>, Coin { denom, amount }| {
        Payment::new(from, to, AssetUnchecked::Native(denom), amount)
    };
    let mut payments = Vec::new();
    for Account { address, coins } in app_state.bank.balances {
        payments.extend(coins.into_iter().map(|coin| pay(None, Some(&address), coin)));
    }
    let [fees, stakes] = [FEE_COLLECTOR, BONDED].map(|name| modules::address(&network.bech32_prefix, name));
    for Gentx { body: Body { messages: (message,) }, auth_info } in app_state.genutil.gen_txs {
        let operator = AccountId::new(&network.bech32_prefix, &message.validator_address.to_bytes());
        let operator = operator.map_err(|error| invalid(&error))?;
        let from = Some(operator.as_ref());
        payments.extend(auth_info.fee.amount.into_iter().map(|coin| pay(from, fees.as_deref(), coin)));
        payments.push(pay(from, stakes.as_deref(), message.value));
    }
    payments.retain(|payment| !payment.amount.is_zero());
    Ok(payments)
}
