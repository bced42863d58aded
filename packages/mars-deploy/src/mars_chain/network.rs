//! The network file of a new Mars chain.

use cosmwasm_std::Decimal;
use mars_client::Error;
use mars_client::network::{FeeToken, Network};
use serde_json::{Number, json};

use super::file::{ChainFile, NetworkType, TestCoin};
use super::{USDM, XMS};

/// USDM and XMS are not among the assets yet: the deployment adds them.
pub fn describe(file: &ChainFile) -> Result<Network, Error> {
    let own = [USDM, XMS].map(|coin| (coin.denom, Decimal::percent(coin.gas_price)));
    // A new user has only the faucet's coins.
    let prices = own.into_iter().chain(file.faucet_fee_coins());
    let fee_tokens = prices.map(|(denom, price)| fee_token(denom, price)).collect::<Result<Vec<_>, _>>()?;
    let keyring = (file.network_type == NetworkType::Devnet).then_some("test");
    let network = json!({
        "chain_name": file.chain_name,
        "chain_id": file.chain_id,
        "bech32_prefix": file.bech32_prefix,
        "network_type": file.network_type,
        "slip44": 118,
        "key_algos": ["secp256k1"],
        "fees": {"fee_tokens": fee_tokens},
        "staking": {
            "staking_tokens": [{"denom": XMS.denom}],
            "lock_duration": {"time": format!("{}s", file.rules().unbonding)},
        },
        "apis": file.apis,
        "assets": file.test_coins.iter().map(TestCoin::asset).collect::<Vec<_>>(),
        "mars": {"keyring_backend": keyring, "convert": true},
    });
    let mut network: Network = serde_json::from_value(network).map_err(Error::internal)?;
    if let Some(name) = file.pretty_name() {
        network.other.insert("pretty_name".into(), name.into());
    }
    if file.peers().next().is_some() {
        network.other.insert("peers".into(), json!({"seeds": file.seeds, "persistent_peers": file.sentries}));
    }
    Ok(network)
}

/// There is only one price, which is enough until blocks are full. Clients then ask the node what to pay.
pub fn fee_token(denom: &str, price: Decimal) -> Result<FeeToken, Error> {
    let price = Some(price.to_string().parse::<Number>().map_err(Error::internal)?);
    Ok(FeeToken {
        denom: denom.into(),
        fixed_min_gas_price: price.clone(),
        low_gas_price: price.clone(),
        average_gas_price: price.clone(),
        high_gas_price: price,
    })
}
