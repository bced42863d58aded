//! Checks gentxs, the transactions that create the first validators. wasmd collects them without checking
//! their signatures, and a single wrong one stops every node at the launch.

use std::path::{Path, PathBuf};

use mars_client::io::text;
use mars_client::{Any, Error};
use mars_codec::address;
use mars_codec::proto::cosmos::staking::v1beta1::MsgCreateValidator;
use mars_codec::proto::cosmos::tx::v1beta1::{SignDoc, TxRaw};
use mars_codec::tx::{DIRECT, PubKey, SignatureData};
use mars_format::tx_file::TxFile;
use prost::Message;
use serde_json::Value;

use super::file::ChainFile;
use super::{XMS, peers};

const CREATE_VALIDATOR: &str = "/cosmos.staking.v1beta1.MsgCreateValidator";

pub struct Gentx {
    pub json: Value,
    pub operator: String,
    pub validator: String,
    pub moniker: String,
    /// False for the signatures of Ledgers and multisigs, which only a node can verify.
    pub verified: bool,
    consensus_key: Option<Any>,
}

/// Reads exactly one gentx for each operator, and returns them in the order of the chain file.
pub fn collect(file: &ChainFile, paths: &[PathBuf]) -> Result<Vec<Gentx>, Error> {
    let mut gentxs: Vec<Gentx> = Vec::new();
    for path in paths {
        let gentx = parse(file, &text::read("gentx", path)?).map_err(|reason| invalid(path, &reason))?;
        if gentxs.iter().any(|other| other.operator == gentx.operator) {
            return Err(invalid(path, &format!("it is the second one of {}", gentx.operator)));
        }
        if let Some(other) = gentxs.iter().find(|other| other.consensus_key == gentx.consensus_key) {
            return Err(invalid(path, &format!("{} uses the same consensus key", other.operator)));
        }
        gentxs.push(gentx);
    }
    let mut missing = file.operators.clone();
    missing.retain(|operator| gentxs.iter().all(|gentx| gentx.operator != *operator));
    if !missing.is_empty() {
        return Err(Error::config(format!("these operators have no gentx: {}", missing.join(", "))));
    }
    gentxs.sort_by_key(|gentx| file.operators.iter().position(|operator| *operator == gentx.operator));
    Ok(gentxs)
}

fn invalid(path: &Path, reason: &str) -> Error {
    Error::config(format!("gentx {}: {reason}", path.display()))
}

fn parse(file: &ChainFile, text: &str) -> Result<Gentx, String> {
    let tx = TxFile::parse(text)?;
    let message = match tx.messages.as_slice() {
        [Ok(any)] if any.type_url == CREATE_VALIDATOR => {
            MsgCreateValidator::decode(any.value.as_slice()).map_err(|error| error.to_string())?
        }
        [Err(undecoded)] => return Err(undecoded.reason.clone()),
        _ => return Err("it must create one validator and do nothing else".into()),
    };
    let (prefix, validator) = (&file.bech32_prefix, message.validator_address);
    let account = address::decode(&format!("{prefix}valoper"), &validator)
        .map_err(|_| format!("{validator:?} is not an address like {prefix}valoper1…"))?;
    let operator = address::encode(prefix, &account);
    if !file.operators.contains(&operator) {
        return Err(format!("{operator} is not among the operators of the chain file"));
    }
    let stake = message.value.unwrap_or_default();
    if stake.denom != XMS.denom || stake.amount != file.stake.to_string() {
        return Err(format!("it stakes {}{}, not {}{}", stake.amount, stake.denom, file.stake, XMS.denom));
    }
    if !tx.fee().amount.is_empty() {
        return Err("it pays a fee; sign it without --fees and --gas-prices".into());
    }
    let json: Value = serde_json::from_str(text).map_err(|error| error.to_string())?;
    peers::check_memo(file, json.pointer("/body/memo").and_then(Value::as_str).unwrap_or_default())?;
    Ok(Gentx {
        json,
        verified: verify(&tx, &file.chain_id, &account)?,
        moniker: message.description.unwrap_or_default().moniker,
        consensus_key: message.pubkey,
        operator,
        validator,
    })
}

/// Rejects a wrong signature. Returns whether it is of a kind that can be verified here.
fn verify(tx: &TxFile, chain_id: &str, account: &[u8]) -> Result<bool, String> {
    let ([signer], [signature]) = (tx.auth_info.signer_infos.as_slice(), tx.signatures.as_slice()) else {
        return Err("it must have exactly one signature".into());
    };
    let key = signer.public_key.as_ref().and_then(|any| PubKey::decode(any).ok());
    let key = key.filter(|key| key.address() == account).ok_or("it is not signed by its operator")?;
    if signer.sequence != 0 {
        return Err(format!("it is signed with the sequence {}, not 0", signer.sequence));
    }
    let signature = signer.mode_info.as_ref().and_then(|mode| SignatureData::new(mode, signature).ok());
    let signature = signature.ok_or("its signature is malformed")?;
    if !matches!(signature, SignatureData::Single { mode: DIRECT, .. }) {
        return Ok(false);
    }
    let signed = tx.signed_bytes().map_err(|error| error.to_string())?;
    let TxRaw { body_bytes, auth_info_bytes, .. } =
        TxRaw::decode(signed.as_slice()).map_err(|error| error.to_string())?;
    // In the genesis, every account signs with the number 0.
    let document = SignDoc { body_bytes, auth_info_bytes, chain_id: chain_id.into(), account_number: 0 };
    match key.verify(&signature, &|_| Ok(document.encode_to_vec())) {
        Ok(()) => Ok(true),
        Err(_) => Err(format!("it was not signed for {chain_id}, or was changed afterwards")),
    }
}
