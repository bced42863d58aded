//! Finds out what became of a transaction that a block lists as failed without a fee.
//!
//! Such a failure does not use the sequence, so the same bytes can succeed before or after it. A proposer can list
//! any transaction again, and the index keeps only the last result.
//!
//! If the sequence is used, the block that used it decides, and without that block's results the outcome is
//! unknown. If it is unused, the transaction can still succeed until its last block.

use cosmrs::proto::cosmos::auth::v1beta1::{Bech32PrefixRequest, Bech32PrefixResponse};
use cosmrs::proto::cosmos::crypto::multisig::LegacyAminoPubKey;
use cosmrs::proto::cosmos::crypto::secp256k1::PubKey;
use cosmrs::proto::cosmos::tx::v1beta1::{SignerInfo, Tx, TxRaw};
use cosmrs::{AccountId, Any, crypto};
use prost::Message;
use sha2::{Digest, Sha256};

use super::{Chain, Included};
use crate::{Error, Result, tx};

const MULTISIG: &str = "/cosmos.crypto.multisig.LegacyAminoPubKey";
/// Amino's prefixes of a multisig and of a member's key, the latter with the key's length.
const AMINO_MULTISIG: [u8; 4] = [0x22, 0xc1, 0xf7, 0xe2];
const AMINO_MEMBER: [u8; 5] = [0xeb, 0x5a, 0xe9, 0x87, 33];

#[derive(Message)]
struct AminoMultisig {
    #[prost(uint32, tag = "1")]
    threshold: u32,
    #[prost(bytes = "vec", repeated, tag = "2")]
    members: Vec<Vec<u8>>,
}

/// A field of a transaction's body that is newer than our generated types.
#[derive(Message)]
struct Ordering {
    #[prost(bool, tag = "4")]
    unordered: bool,
}

impl Included {
    /// The error for the transaction `bytes`, whose sequence this one has used.
    pub(super) fn displaces(&self, bytes: &[u8]) -> Error {
        let purpose = |bytes: &[u8]| Tx::decode(bytes).ok()?.body.map(|body| (body.messages, body.memo));
        let (txhash, other) = (tx::hash(bytes), self.txhash.clone());
        if self.code == 0 && purpose(bytes) == purpose(&self.tx) {
            return Error::Lookalike { txhash, other };
        }
        Error::NotIncluded { txhash, reason: format!("another transaction, {other}, has used its sequence") }
    }

    pub(super) fn describe_unpaid(&self) -> String {
        format!("block {} refused a copy of it without a fee ({})", self.height, self.log)
    }
}

impl Chain {
    /// The listing of the `unpaid` transaction that used its sequence. None if it can still be included.
    ///
    /// # Errors
    /// `NotIncluded` or `Lookalike` if it never can be. Any other error leaves the outcome unknown.
    pub(super) async fn paid_listing(&self, unpaid: &Included) -> Result<Option<Included>> {
        let bytes = unpaid.tx.as_slice();
        let never = |reason| Err(Error::NotIncluded { txhash: tx::hash(bytes), reason });
        let Some(SignerInfo { public_key, sequence, .. }) = signers(bytes).into_iter().next() else {
            return never("it has no signer".into());
        };
        let key = public_key.filter(|_| !is_unordered(bytes));
        let mut height = unpaid.height;
        if let Some(sender) = self.address_of(key.as_ref()).await {
            let latest = self.executed_height().await?.max(height);
            if !self.is_used(&sender, sequence, latest).await? {
                let passed = last_block(bytes).filter(|last| latest >= *last);
                return passed.map_or(Ok(None), |last| never(format!("it expired after block {last}")));
            }
            height = self.first_state_after(&sender, sequence, latest).await;
        }
        let wanted = |each: &[u8]| each == bytes || claims(each, key.as_ref(), sequence);
        match self.in_recent_blocks(height, &wanted).await? {
            Ok(found) if found.used_its_sequence() && found.tx == bytes => Ok(Some(found)),
            Ok(other) if other.used_its_sequence() => Err(other.displaces(bytes)),
            _ => Err(Error::NotFound("the block that used its sequence was not found".into())),
        }
    }

    pub(super) async fn is_used(&self, sender: &str, sequence: u64, height: u64) -> Result<bool> {
        match self.clone().at(Some(height)).account(sender).await {
            Err(Error::NotFound(why)) if why.contains(sender) => Ok(false),
            account => Ok(account?.sequence > sequence),
        }
    }

    /// The oldest state that the nodes keep in which the sequence is used, as it is in the state `used`.
    async fn first_state_after(&self, sender: &str, sequence: u64, mut used: u64) -> u64 {
        let mut before = 0_u64;
        while before + 1 < used {
            let middle = before.midpoint(used);
            match self.is_used(sender, sequence, middle).await {
                Ok(true) => used = middle,
                _ => before = middle,
            }
        }
        used
    }

    async fn address_of(&self, key: Option<&Any>) -> Option<String> {
        let key = key?;
        let response: Bech32PrefixResponse =
            self.query("/cosmos.auth.v1beta1.Query/Bech32Prefix", &Bech32PrefixRequest {}).await.ok()?;
        Some(address(key, &response.bech32_prefix)?.to_string())
    }
}

/// Whether a transaction names this key and sequence.
pub(super) fn claims(bytes: &[u8], key: Option<&Any>, sequence: u64) -> bool {
    let is_same = |signer: &SignerInfo| signer.public_key.as_ref() == key && signer.sequence == sequence;
    key.is_some() && signers(bytes).iter().any(is_same) && !is_unordered(bytes)
}

/// The last block that can include a transaction, if it expires.
pub(crate) fn last_block(bytes: &[u8]) -> Option<u64> {
    Some(Tx::decode(bytes).ok()?.body?.timeout_height).filter(|last| *last > 0)
}

pub(super) fn signers(bytes: &[u8]) -> Vec<SignerInfo> {
    Tx::decode(bytes).ok().and_then(|tx| tx.auth_info).unwrap_or_default().signer_infos
}

/// An unordered transaction leaves its account's sequence alone.
fn is_unordered(bytes: &[u8]) -> bool {
    let body = TxRaw::decode(bytes).and_then(|raw| Ordering::decode(raw.body_bytes.as_slice()));
    body.is_ok_and(|body| body.unordered)
}

fn address(key: &Any, prefix: &str) -> Option<AccountId> {
    if key.type_url != MULTISIG {
        return crypto::PublicKey::try_from(key).ok()?.account_id(prefix).ok();
    }
    let LegacyAminoPubKey { threshold, public_keys } = Message::decode(key.value.as_slice()).ok()?;
    let member = |key: &Any| Some([&AMINO_MEMBER[..], &key.to_msg::<PubKey>().ok()?.key].concat());
    let amino = AminoMultisig { threshold, members: public_keys.iter().map(member).collect::<Option<_>>()? };
    let hash = Sha256::new().chain_update(AMINO_MULTISIG).chain_update(amino.encode_to_vec()).finalize();
    AccountId::new(prefix, hash.get(..20)?).ok()
}

#[cfg(test)]
mod tests;
