//! Decoding transactions.

use std::sync::{Arc, LazyLock};

use prost::Message;
use sha2::{Digest, Sha256};

use super::recent::Recent;
use super::{Msg, PubKey, SignatureData, schema, sign};
use crate::error::{Error, Result, sdk};
use crate::proto::cosmos::base::v1beta1::Coin as ProtoCoin;
use crate::proto::cosmos::tx::v1beta1::{AuthInfo, Fee, TxRaw};
use crate::proto::{Any, TxBody};
use crate::{address, coin};

/// The maximum gas limit of a transaction.
pub const MAX_GAS_WANTED: u64 = (1 << 63) - 1;

/// The number of cached transactions. Most are executed right after they arrive, and a larger cache is slower.
const MAX_CACHED: usize = 500;
/// Maximum size in bytes of a cached transaction. Larger ones are rare and would take much memory.
const MAX_CACHED_BYTES: usize = 4_096;

/// Recently decoded transactions by hash. Decoding depends only on the bytes, so all chains of a process
/// share the cache.
static CACHE: LazyLock<Recent<[u8; 32], Arc<Tx>>> = LazyLock::new(|| Recent::new(MAX_CACHED));

/// A decoded transaction.
#[derive(Debug, Clone)]
pub struct Tx {
    /// The encoded transaction.
    pub bytes: Vec<u8>,
    /// The parts as encoded bytes, over which the signatures are made.
    pub raw: TxRaw,
    pub body: TxBody,
    pub auth_info: AuthInfo,
    pub msgs: Vec<Msg>,
    /// The type URL of a message that wasmd supports but this chain does not.
    pub unhandled: Option<String>,
    /// Whether the body has unknown non-critical fields.
    pub has_ignored_fields: bool,
}

/// Checks that `TxRaw` has its one canonical encoding. Otherwise the same transaction could have several
/// hashes.
fn require_canonical(mut bytes: &[u8]) -> Result<(), String> {
    let invalid = |error| format!("invalid length; {error}");
    let mut previous = 0;
    while !bytes.is_empty() {
        let (number, wire, used) = schema::tag(bytes).map_err(invalid)?;
        if wire != 2 {
            return Err(format!("expected 2 wire type, got {wire}"));
        }
        if number < previous {
            return Err(format!("txRaw must follow ADR-027, got tagNum {number} after tagNum {previous}"));
        }
        previous = number;
        let rest = bytes.get(used..).unwrap_or_default();
        let (size, used) = schema::varint(rest).map_err(invalid)?;
        let shortest = usize::try_from((64 - (size | 1).leading_zeros()).div_ceil(7)).unwrap_or(used);
        if shortest != used {
            return Err(format!(
                "length prefix varint for tagNum {number} is not as short as possible, read {used}, only need {shortest}"
            ));
        }
        bytes = schema::value(number, wire, rest).map_err(invalid)?.1;
    }
    Ok(())
}

impl Tx {
    /// Decodes `bytes` as strictly as the SDK does.
    ///
    /// # Errors
    /// `tx parse error` with the reason.
    pub fn decode(bytes: &[u8]) -> Result<Self> {
        let parse = |error: &dyn std::fmt::Display| sdk::TX_DECODE.wrap(error);
        require_canonical(bytes).map_err(|error| parse(&error))?;
        schema::check("cosmos.tx.v1beta1.TxRaw", bytes, false)?;
        let raw = TxRaw::decode(bytes).map_err(|error| parse(&error))?;
        let has_ignored_fields = schema::check("cosmos.tx.v1beta1.TxBody", &raw.body_bytes, true)?;
        let body = TxBody::decode(raw.body_bytes.as_slice()).map_err(|error| parse(&error))?;
        let mut msgs = Vec::with_capacity(body.messages.len());
        let mut unhandled = None;
        for any in &body.messages {
            match Msg::decode(any)? {
                Some(msg) => msgs.push(msg),
                None => unhandled = unhandled.or_else(|| Some(any.type_url.clone())),
            }
        }
        if !body.extension_options.is_empty() || !body.non_critical_extension_options.is_empty() {
            return Err(parse(&"no registered implementations of type tx.TxExtensionOptionI"));
        }
        schema::check("cosmos.tx.v1beta1.AuthInfo", &raw.auth_info_bytes, false)?;
        let auth_info = AuthInfo::decode(raw.auth_info_bytes.as_slice()).map_err(|error| parse(&error))?;
        Ok(Self { bytes: bytes.to_vec(), raw, body, auth_info, msgs, unhandled, has_ignored_fields })
    }

    /// Like [`Tx::decode`], with a cache, because a transaction is decoded several times before it is in a
    /// block.
    ///
    /// # Errors
    /// Same as [`Tx::decode`].
    pub fn read(bytes: &[u8]) -> Result<Arc<Self>> {
        Self::read_with_hash(bytes).map(|(tx, _)| tx)
    }

    /// Like [`Tx::read`], and also returns the [hash](Tx::hash).
    ///
    /// # Errors
    /// Same as [`Tx::decode`].
    pub fn read_with_hash(bytes: &[u8]) -> Result<(Arc<Self>, [u8; 32])> {
        let hash = Self::hash(bytes);
        if let Some(tx) = CACHE.get(&hash) {
            return Ok((tx, hash));
        }
        let tx = Arc::new(Self::decode(bytes)?);
        if bytes.len() <= MAX_CACHED_BYTES {
            CACHE.insert(hash, tx.clone());
        }
        Ok((tx, hash))
    }

    /// The hash of an encoded transaction.
    pub fn hash(bytes: &[u8]) -> [u8; 32] {
        Sha256::digest(bytes).into()
    }

    /// The fee.
    ///
    /// # Errors
    /// The transaction has none, for which the SDK panics.
    pub fn fee(&self) -> Result<&Fee> {
        self.auth_info
            .fee
            .as_ref()
            .ok_or_else(|| Error::panic("runtime error: invalid memory address or nil pointer dereference"))
    }

    /// The required signers: those of the messages, without duplicates and in order, and then the fee payer
    /// if one is set.
    ///
    /// # Errors
    /// An invalid address.
    pub fn signers(&self, prefix: &str) -> Result<Vec<Vec<u8>>> {
        let mut signers: Vec<Vec<u8>> = Vec::new();
        for msg in &self.msgs {
            for signer in msg.signers(prefix)? {
                if !signers.contains(&signer) {
                    signers.push(signer);
                }
            }
        }
        let payer = &self.fee()?.payer;
        if !payer.is_empty() {
            let payer = address::decode(prefix, payer)?;
            if !signers.contains(&payer) {
                signers.push(payer);
            }
        }
        Ok(signers)
    }

    /// The account that pays the fee: the payer if one is set, otherwise the first signer.
    ///
    /// # Errors
    /// An invalid address.
    pub fn fee_payer(&self, prefix: &str) -> Result<Vec<u8>> {
        let payer = &self.fee()?.payer;
        if !payer.is_empty() {
            return address::decode(prefix, payer);
        }
        self.signers(prefix)?.into_iter().next().ok_or_else(|| sdk::NO_SIGNATURES.plain())
    }

    /// The public keys in the transaction. `None` where the chain already knows the key.
    ///
    /// # Errors
    /// A key has an unknown type.
    pub fn pub_keys(&self) -> Result<Vec<Option<PubKey>>> {
        self.auth_info
            .signer_infos
            .iter()
            .map(|info| info.public_key.as_ref().map(PubKey::decode).transpose())
            .collect()
    }

    /// The signatures with their modes and sequences, one for each signer info. `None` where there is no
    /// mode, as in simulations.
    ///
    /// # Errors
    /// There are not as many signatures as signer infos, or a multisignature is malformed.
    pub fn signatures(&self) -> Result<Vec<(Option<SignatureData>, u64)>> {
        let (infos, signatures) = (&self.auth_info.signer_infos, &self.raw.signatures);
        if infos.len() != signatures.len() {
            let (expected, got) = (infos.len(), signatures.len());
            return Err(sdk::TX_DECODE.wrap(format!("expected {expected} signatures, got {got}")));
        }
        (infos.iter().zip(signatures))
            .map(|(info, signature)| match &info.mode_info {
                None => Ok((None, 0)),
                Some(mode) => Ok((Some(SignatureData::new(mode, signature)?), info.sequence)),
            })
            .collect()
    }

    /// The bytes that a signer signs in `mode`.
    ///
    /// # Errors
    /// The mode is not supported, or cannot represent the body.
    pub fn sign_bytes(&self, mode: i32, signer: &sign::SignerData) -> Result<Vec<u8>> {
        sign::bytes(self, mode, signer)
    }

    /// Checks the rules that do not depend on state.
    ///
    /// # Errors
    /// The first violation.
    pub fn validate_basic(&self, prefix: &str) -> Result<()> {
        self.validated_signers(prefix).map(drop)
    }

    /// The [signers](Self::signers) of a transaction that passes [`Tx::validate_basic`].
    ///
    /// # Errors
    /// The first violation.
    pub fn validated_signers(&self, prefix: &str) -> Result<Vec<Vec<u8>>> {
        let fee = self.fee()?;
        if fee.gas_limit > MAX_GAS_WANTED {
            return Err(sdk::INVALID_REQUEST
                .wrap(format!("invalid gas supplied; {} > {MAX_GAS_WANTED}", fee.gas_limit)));
        }
        if fee.amount.iter().any(|coin| coin.amount.is_empty()) {
            return Err(sdk::INSUFFICIENT_FEE.wrap("invalid fee provided: null"));
        }
        if fee.amount.iter().any(|coin| matches!(coin::integer(&coin.amount), Ok((true, _)))) {
            return Err(sdk::INSUFFICIENT_FEE
                .wrap(format!("invalid fee provided: {}", coin::proto_text(&fee.amount))));
        }
        if !fee.payer.is_empty() {
            address::decode(prefix, &fee.payer)
                .map_err(|error| sdk::INVALID_ADDRESS.wrap(format!("Invalid fee payer address ({error})")))?;
        }
        if self.raw.signatures.is_empty() {
            return Err(sdk::NO_SIGNATURES.plain());
        }
        let signers = self.signers(prefix)?;
        let (expected, got) = (signers.len(), self.raw.signatures.len());
        if got != expected {
            return Err(
                sdk::UNAUTHORIZED.wrap(format!("wrong number of signers; expected {expected}, got {got}"))
            );
        }
        Ok(signers)
    }

    /// The coins of the fee.
    pub fn fee_coins(&self) -> &[ProtoCoin] {
        self.auth_info.fee.as_ref().map_or(&[], |fee| &fee.amount)
    }

    /// The packed messages.
    pub fn packed(&self) -> &[Any] {
        &self.body.messages
    }
}
