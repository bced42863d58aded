//! Builds the genesis. The same chain file, contracts and gentxs always give the same bytes, so every
//! operator can check the published hash.

use std::collections::BTreeMap;

use cosmwasm_std::{Binary, Coin, Uint128};
use mars_client::Error;
use mars_client::network::Asset;
use mars_client::tx::wasm::checksum;
use mars_codec::address;
use mars_types::Contract;
use serde_json::{Value, json};

use super::file::{ChainFile, NetworkType, TestCoin};
use super::gentx::Gentx;
use super::rules::{DISABLED_MESSAGES, MAX_BLOCK_GAS, Rules};
use super::{USDM, XMS};

/// The state of wasmd's modules, as far as it depends on neither the chain file nor the [`Rules`].
const BASE: &str = include_str!("../../assets/mars-chain.json");

pub fn build(file: &ChainFile, gentxs: &[Gentx]) -> Result<Value, Error> {
    let mut genesis = serde_json::from_str(BASE).map_err(Error::internal)?;
    let gentxs: Vec<&Value> = gentxs.iter().map(|gentx| &gentx.json).collect();
    let state = json!({
        "auth": {"accounts": accounts(file)},
        "bank": bank(file),
        "circuit": {"disabled_type_urls": DISABLED_MESSAGES},
        "genutil": {"gen_txs": gentxs},
        "transfer": {"total_escrowed": escrow_counters(file)},
        "wasm": wasm(file)?,
    });
    merge(&mut genesis, parameters(&file.rules()));
    merge(
        &mut genesis,
        json!({"chain_id": file.chain_id, "genesis_time": file.genesis_time, "app_state": state}),
    );
    if file.network_type == NetworkType::Devnet {
        let params = json!({"signed_blocks_window": "30", "downtime_jail_duration": "60s"});
        merge(&mut genesis, json!({"app_state": {"slashing": {"params": params}}}));
    }
    genesis.sort_all_objects();
    Ok(genesis)
}

fn merge(base: &mut Value, changes: Value) {
    match (base, changes) {
        (Value::Object(base), Value::Object(changes)) => {
            for (name, value) in changes {
                merge(base.entry(name).or_insert(Value::Null), value);
            }
        }
        (base, value) => *base = value,
    }
}

fn parameters(rules: &Rules) -> Value {
    json!({
        "app_state": {
            "gov": {"params": {
                "quorum": rules.quorum,
                "threshold": rules.threshold,
                "expedited_threshold": rules.expedited_threshold,
                "voting_period": format!("{}s", rules.voting),
                "expedited_voting_period": format!("{}s", rules.expedited_voting),
                "min_deposit": [Coin::new(rules.deposit, XMS.denom)],
                "expedited_min_deposit": [Coin::new(rules.expedited_deposit, XMS.denom)],
                "min_initial_deposit_ratio": rules.initial_deposit_ratio,
            }},
            "staking": {"params": {"unbonding_time": format!("{}s", rules.unbonding)}},
        },
        "consensus": {"params": {
            "block": {"max_gas": MAX_BLOCK_GAS.to_string()},
            // In nanoseconds. Double signing can be punished for as long as the stake is there.
            "evidence": {"max_age_duration": format!("{}000000000", rules.unbonding)},
        }},
    })
}

fn accounts(file: &ChainFile) -> Value {
    let account = |(number, address): (usize, &String)| json!({"@type": "/cosmos.auth.v1beta1.BaseAccount", "address": address, "account_number": number.to_string()});
    file.addresses().enumerate().map(account).collect()
}

/// Nothing backs USDM yet, so only the deployer has any, until it moves into the token's contract.
fn bank(file: &ChainFile) -> Value {
    let balance = |address: &String| {
        let mut coins = BTreeMap::from([(XMS.denom, file.xms_of(address))]);
        coins.extend((*address == file.deployer).then_some((USDM.denom, Uint128::new(USDM.supply))));
        coins
            .extend(file.test_coins.iter().map(|coin| (coin.denom.as_str(), Uint128::from(coin.each.get()))));
        let coins: Vec<Coin> = coins.into_iter().map(|(denom, amount)| Coin::new(amount, denom)).collect();
        json!({"address": address, "coins": coins})
    };
    let metadata = |Asset { denom_units, base, display, name, symbol, .. }| json!({"denom_units": denom_units, "base": base, "display": display, "name": name, "symbol": symbol});
    let assets = [USDM.asset(), XMS.asset()].into_iter().chain(file.test_coins.iter().map(TestCoin::asset));
    // The node takes these entries as its list of fee coins. Other coins can be sent too.
    let enabled = |denom: String| json!({"denom": denom, "enabled": true});
    json!({
        "send_enabled": file.fee_coins().into_iter().map(enabled).collect::<Value>(),
        "balances": file.addresses().map(balance).collect::<Value>(),
        "denom_metadata": assets.map(metadata).collect::<Value>(),
    })
}

/// ibc-go has one counter of escrowed coins for all channels, and fails a return that would take it below zero. Anyone
/// can lower it, by sending coins to the escrow of a made-up channel and returning them. So it starts out of reach.
fn escrow_counters(file: &ChainFile) -> Vec<Coin> {
    file.fee_coins().into_iter().map(|denom| Coin::new(10u128.pow(36), denom)).collect()
}

/// Stores and pins every code, so the deployer need not upload any. After the genesis, pinning takes a vote. The bridge is
/// only for chains without coins.
fn wasm(file: &ChainFile) -> Result<Value, Error> {
    let mut codes: Vec<Vec<u8>> = Vec::new();
    for contract in Contract::ALL.into_iter().filter(|contract| *contract != Contract::Bridge) {
        let path = file.artifacts.join(contract.info().wasm);
        // The artifacts of releases before 0.19.0 lack it.
        if contract == Contract::Hyperlane && !path.exists() {
            continue;
        }
        let code = mars_client::tx::wasm::read(&path)?;
        if !code.starts_with(b"\0asm") {
            return Err(Error::config(format!("{} is not a wasm file", path.display())));
        }
        // The tokens share one code.
        if !codes.contains(&code) {
            codes.push(code);
        }
    }
    let sequence = |key: &[u8], next: usize| json!({"id_key": Binary::from(key), "value": next.to_string()});
    let sequences = [sequence(b"\x04lastCodeId", codes.len() + 1), sequence(b"\x04lastContractId", 1)];
    // A creator can forbid instantiating its code.
    let creator = address::encode(&file.bech32_prefix, &address::module("gov"));
    let stored = |(id, code): (u64, Vec<u8>)| {
        let info = json!({
            "code_hash": Binary::from(checksum(&code)),
            "creator": creator,
            "instantiate_config": {"permission": "Everybody"},
        });
        json!({"code_id": id.to_string(), "code_info": info, "code_bytes": Binary::new(code), "pinned": true})
    };
    let permission = if file.uploaders.is_empty() { "Nobody" } else { "AnyOfAddresses" };
    Ok(json!({
        "params": {"code_upload_access": {"permission": permission, "addresses": file.uploaders}},
        "codes": (1..).zip(codes).map(stored).collect::<Value>(),
        "sequences": sequences,
    }))
}
