//! The checks before a transaction's messages, in the order of wasmd 0.61. The order matters, because each
//! check charges gas, which shows in the gas used by rejected transactions.

use std::cmp::Ordering;
use std::sync::Arc;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use mars_codec::coin::{self, Coin, Uint256};
use mars_codec::error::{Error, Result, go_text, sdk};
use mars_codec::event::Event;
use mars_codec::proto::cosmos::auth::v1beta1::Params;
use mars_codec::tx::{DIRECT, PubKey, SignatureData, SignerData, Tx};

use super::account::{self, Account};
use crate::context::{Ctx, GasPrice, Mode};
use crate::gas::{GasMeter, length};
use crate::key::concat;
use crate::store::{Bytes, StoreKey};
use crate::{bank, feegrant};

/// The key under which wasmd counts the transactions of a block.
pub const TX_COUNTER: &[u8] = &[0x08];
/// Maximum gas of a simulation if blocks have no gas limit. Simulations are free and unsigned, so an endless
/// loop in a contract must not block a thread forever.
const SIMULATION_GAS: u64 = 50_000_000;
/// The key that simulations use for accounts without one, because its size affects gas.
const SIMULATED_KEY: [u8; 33] = [
    0x03, 0x5a, 0xd6, 0x81, 0x0a, 0x47, 0xf0, 0x73, 0x55, 0x3f, 0xf3, 0x0d, 0x2f, 0xcc, 0x7e, 0x0d, 0x3b,
    0x1c, 0x0b, 0x74, 0xb6, 0x1a, 0x1a, 0xaa, 0x25, 0x82, 0x34, 0x40, 0x37, 0x15, 0x1e, 0x14, 0x3a,
];
/// How deep multisignatures may nest, and how many signatures each may have.
const MAX_MULTISIG_DEPTH: u32 = 2;
const MAX_MULTISIG_BREADTH: usize = 32;
const UNORDERED_GAS: u64 = 2_240;
const MAX_UNORDERED_NANOS: u64 = 600_000_000_000;
const UNORDERED_NONCES: u8 = 90;

/// The result of the checks.
pub struct AnteOutcome {
    /// The context for the messages, with the transaction's gas meter.
    pub ctx: Ctx,
    /// The error if the transaction is rejected.
    pub result: Result<()>,
}

/// Runs all checks on `tx`. `ctx` must be a fork, because failed checks leave changes in it.
pub fn run(ctx: &Ctx, tx: &Tx) -> AnteOutcome {
    let gas_limit = match tx.fee() {
        Ok(fee) => fee.gas_limit,
        Err(error) => return AnteOutcome { ctx: ctx.clone(), result: Err(error) },
    };
    let meter = match ctx.block.height {
        _ if ctx.simulate() => GasMeter::guarded(SIMULATION_GAS),
        0 => GasMeter::infinite(),
        _ => GasMeter::limited(gas_limit),
    };
    let mut ctx = ctx.with_gas(meter);
    if let Some(max) = ctx.block.max_gas {
        if gas_limit > max {
            let error =
                sdk::INVALID_GAS_LIMIT.wrap(format!("tx gas limit {gas_limit} exceeds block max gas {max}"));
            return AnteOutcome { ctx, result: Err(error) };
        }
        if ctx.simulate() {
            ctx = ctx.with_gas(GasMeter::limited(max));
        }
    }
    let result = checks(&mut ctx, tx).map_err(|error| match error {
        Error::OutOfGas(descriptor) => sdk::OUT_OF_GAS.wrap(format!(
            "out of gas in location: {descriptor}; gasWanted: {gas_limit}, gasUsed: {}",
            ctx.gas.consumed()
        )),
        other => other,
    });
    AnteOutcome { ctx, result }
}

fn checks(ctx: &mut Ctx, tx: &Tx) -> Result<()> {
    count_tx(ctx)?;
    for msg in &tx.msgs {
        ctx.app.require_enabled(ctx, msg.static_type_url())?;
    }
    if !tx.body.extension_options.is_empty() {
        return Err(sdk::UNKNOWN_EXTENSION_OPTIONS.plain());
    }
    let signers = tx.validated_signers(&ctx.app.prefix)?;
    timeout(ctx, tx)?;
    memo(ctx, tx)?;
    size_gas(ctx, tx, &signers)?;
    deduct_fee(ctx, tx, &signers)?;
    let cache = &mut AccountCache::default();
    let keys = tx.pub_keys()?;
    set_pub_keys(ctx, &keys, &signers, cache)?;
    let signatures = tx.signatures()?;
    emit_signatures(ctx, tx, &signatures, &signers)?;
    signature_count(ctx, &keys)?;
    signature_gas(ctx, &signatures, &signers, cache)?;
    verify_signatures(ctx, tx, &signatures, &signers, cache)?;
    increment_sequences(ctx, tx, &signers, cache)
}

/// See [`Tx::signatures`].
type Signatures = [(Option<SignatureData>, u64)];

fn count_tx(ctx: &mut Ctx) -> Result<()> {
    if ctx.simulate() {
        return Ok(());
    }
    let kv = ctx.kv(StoreKey::Wasm);
    let stored = kv.get(TX_COUNTER)?;
    let stored = stored.as_deref().and_then(|bytes| {
        let (height, counter) = bytes.split_at_checked(8)?;
        Some((u64::from_be_bytes(height.try_into().ok()?), u32::from_be_bytes(counter.try_into().ok()?)))
    });
    let counter = stored.filter(|(height, _)| *height == ctx.block.height).map_or(0, |(_, counter)| counter);
    let next = counter.saturating_add(1);
    kv.set(TX_COUNTER, &concat([&ctx.block.height.to_be_bytes(), &next.to_be_bytes()]))?;
    if let Some(tx) = &mut ctx.tx {
        tx.counter = Some(counter);
    }
    Ok(())
}

fn timeout(ctx: &Ctx, tx: &Tx) -> Result<()> {
    // Outside a block, the height and time are those of the last block, which the transaction has missed.
    let missed = ctx.mode != Mode::Finalize && ctx.block.height > 0;
    let expired = |now: Ordering| now.is_gt() || (missed && now.is_eq());
    let (height, limit) = (ctx.block.height, tx.body.timeout_height);
    if limit > 0 && expired(height.cmp(&limit)) {
        return Err(sdk::TX_TIMEOUT_HEIGHT.wrap(format!("block height: {height}, timeout height: {limit}")));
    }
    if let Some(nanos) = timeout_nanos(tx)
        && expired(i128::from(ctx.block.time.0).cmp(&nanos))
    {
        return Err(sdk::TX_TIMEOUT.wrap(format!(
            "block time: {}, timeout timestamp: {}",
            mars_codec::time::go(i128::from(ctx.block.time.0)),
            mars_codec::time::go(nanos)
        )));
    }
    Ok(())
}

/// The time after which the transaction is invalid, in nanoseconds since 1970, if it has one.
fn timeout_nanos(tx: &Tx) -> Option<i128> {
    let timestamp = tx.body.timeout_timestamp.as_ref().filter(|timestamp| timestamp.seconds != 0)?;
    Some(i128::from(timestamp.seconds) * 1_000_000_000 + i128::from(timestamp.nanos))
}

fn memo(ctx: &Ctx, tx: &Tx) -> Result<()> {
    let characters = length(tx.body.memo.as_bytes());
    if characters == 0 {
        return Ok(());
    }
    let max = account::params(ctx)?.max_memo_characters;
    if characters > max {
        return Err(sdk::MEMO_TOO_LARGE
            .wrap(format!("maximum number of characters is {max} but received {characters} characters")));
    }
    Ok(())
}

fn size_gas(ctx: &Ctx, tx: &Tx, signers: &[Vec<u8>]) -> Result<()> {
    let params = account::params(ctx)?;
    let charge = |bytes: u64| ctx.gas.consume(params.tx_size_cost_per_byte.saturating_mul(bytes), "txSize");
    charge(length(&tx.bytes))?;
    if !ctx.simulate() {
        return Ok(());
    }
    let signatures = tx.signatures()?;
    for (index, signer) in signers.iter().enumerate() {
        let given = signatures.get(index).and_then(|(signature, _)| signature.as_ref());
        if given.is_some_and(|signature| !signature.is_incomplete()) {
            continue;
        }
        let key = account::get(ctx, signer)?.map(|account| account.pub_key()).transpose()?.flatten();
        let key = key.unwrap_or_else(|| PubKey::Secp256k1(SIMULATED_KEY.to_vec()));
        // The size of an amino-encoded signature: two length-prefixed fields, and six bytes that the SDK
        // adds.
        let key_bytes = length(&key.amino());
        let mut bytes = key_bytes.saturating_add(if key_bytes < 128 { 2 } else { 3 }) + 66 + 6;
        if matches!(key, PubKey::Multisig { .. }) {
            bytes = bytes.saturating_mul(params.tx_sig_limit);
        }
        charge(bytes)?;
    }
    Ok(())
}

fn deduct_fee(ctx: &Ctx, tx: &Tx, signers: &[Vec<u8>]) -> Result<()> {
    let fee = tx.fee()?;
    if !ctx.simulate() && ctx.block.height > 0 && fee.gas_limit == 0 {
        return Err(sdk::INVALID_GAS_LIMIT.wrap("must provide positive gas"));
    }
    if ctx.mode == Mode::Check {
        require_min_fee(ctx, tx, fee.gas_limit)?;
    }
    let payer = match signers.first() {
        Some(first) if fee.payer.is_empty() => first.clone(),
        _ => tx.fee_payer(&ctx.app.prefix)?,
    };
    let mut source = payer.clone();
    if !fee.granter.is_empty() {
        let granter = ctx.address(&fee.granter).map_err(Error::panic)?;
        if granter != payer {
            let coins = coin::validate(&fee.amount).unwrap_or_default();
            feegrant::use_granted_fees(ctx, &granter, &payer, &coins, &tx.msgs).map_err(|error| {
                // The SDK prints the raw bytes of both addresses.
                error.wrap(format!(
                    "{} does not allow to pay fees for {}",
                    go_text(&granter),
                    go_text(&payer)
                ))
            })?;
        }
        source = granter;
    }
    if account::read(ctx, &source)?.is_none() {
        return Err(
            sdk::UNKNOWN_ADDRESS.wrap(format!("fee payer address: {} does not exist", go_text(&source)))
        );
    }
    let is_zero = fee.amount.iter().all(|coin| coin.amount.bytes().all(|digit| digit == b'0'));
    if !is_zero {
        let coins = coin::validate(&fee.amount).map_err(|_| {
            sdk::INSUFFICIENT_FEE.wrap(format!("invalid fee amount: {}", coin::proto_text(&fee.amount)))
        })?;
        bank::send_to_module(ctx, &source, "fee_collector", &coins).map_err(|error| match error {
            Error::Failed(failure) => sdk::INSUFFICIENT_FUNDS.wrap(&failure.log),
            out_of_gas => out_of_gas,
        })?;
    }
    ctx.emit_with(|| {
        Event::new("tx").with("fee", coin::proto_text(&fee.amount)).with("fee_payer", ctx.text(&source))
    });
    Ok(())
}

/// The fee for `gas` at `price`, rounded up.
///
/// # Errors
/// The fee overflows.
pub fn fee_at(price: &GasPrice, gas: u64) -> Result<Coin> {
    let one = Uint256::from(1_000_000_000_000_000_000_u64);
    let atomics = price.atomics.checked_mul(Uint256::from(gas)).map_err(Error::panic)?;
    let rounding = one.checked_sub(Uint256::one()).unwrap_or_default();
    let amount = atomics.checked_add(rounding).map_err(Error::panic)? / one;
    Ok(Coin::new(price.denom.clone(), amount))
}

fn require_min_fee(ctx: &Ctx, tx: &Tx, gas: u64) -> Result<()> {
    let paid = tx.fee_coins();
    let mut required = Vec::new();
    for price in ctx.min_gas_prices.iter().filter(|price| !price.atomics.is_zero()) {
        required.push(fee_at(price, gas)?);
    }
    let enough = required.is_empty()
        || required.iter().any(|needed| {
            paid.iter().any(|coin| {
                coin.denom == needed.denom
                    && coin
                        .amount
                        .parse::<Uint256>()
                        .is_ok_and(|amount| !amount.is_zero() && amount >= needed.amount)
            })
        });
    if enough {
        return Ok(());
    }
    Err(sdk::INSUFFICIENT_FEE.wrap(format!(
        "insufficient fees; got: {} required: {}",
        coin::proto_text(paid),
        coin::text(&required)
    )))
}

/// Caches the last account that was decoded. Each check reads the signer's account and pays gas for that, but
/// it rarely changes in between.
#[derive(Default)]
struct AccountCache(Option<(Bytes, Account)>);

impl AccountCache {
    fn signer(&mut self, ctx: &Ctx, signer: &[u8]) -> Result<&Account> {
        let entry = self.take(ctx, signer)?;
        Ok(&self.0.insert(entry).1)
    }

    /// Reads the account of `signer`, in encoded and decoded form, and leaves the cache empty.
    fn take(&mut self, ctx: &Ctx, signer: &[u8]) -> Result<(Bytes, Account)> {
        let missing = || sdk::UNKNOWN_ADDRESS.wrap(format!("account {} does not exist", ctx.text(signer)));
        let stored = account::read(ctx, signer)?.ok_or_else(missing)?;
        let account = match self.0.take() {
            Some((bytes, account)) if Arc::ptr_eq(&bytes, &stored) => account,
            _ => Account::read(&stored)?,
        };
        Ok((stored, account))
    }
}

fn set_pub_keys(
    ctx: &Ctx,
    keys: &[Option<PubKey>],
    signers: &[Vec<u8>],
    cache: &mut AccountCache,
) -> Result<()> {
    if keys.len() != signers.len() {
        let (expected, got) = (signers.len(), keys.len());
        return Err(sdk::TX_DECODE.wrap(format!("expected {expected} signer infos, got {got}")));
    }
    for (index, (key, signer)) in keys.iter().zip(signers).enumerate() {
        let key = match key {
            Some(key) => key,
            None if ctx.simulate() => &PubKey::Secp256k1(SIMULATED_KEY.to_vec()),
            None => continue,
        };
        let impersonated = ctx.overrides().is_impersonated(signer)?;
        if !ctx.simulate() && !impersonated {
            key.require_size()?;
        }
        if !ctx.simulate() && !impersonated && key.address() != *signer {
            return Err(sdk::INVALID_PUB_KEY.wrap(format!(
                "pubKey does not match signer address {} with signer index: {index}",
                ctx.text(signer)
            )));
        }
        let account = cache.signer(ctx, signer)?;
        // An impersonated transaction does not contain the account's own key.
        if account.pub_key()?.is_none() && !impersonated {
            let mut account = account.clone();
            account.set_pub_key(key);
            account::update(ctx, signer, &account)?;
        }
    }
    Ok(())
}

fn emit_signatures(ctx: &Ctx, tx: &Tx, signatures: &Signatures, signers: &[Vec<u8>]) -> Result<()> {
    for ((signature, sequence), signer) in signatures.iter().zip(signers) {
        if !tx.body.unordered {
            ctx.emit_with(|| Event::new("tx").with("acc_seq", format!("{}/{sequence}", ctx.text(signer))));
        }
        let signature =
            signature.as_ref().ok_or_else(|| sdk::TOO_MANY_SIGNATURES.wrap("SignatureData is required"))?;
        require_shape(signature, 0)?;
        for raw in signature.raw() {
            ctx.emit_with(|| Event::new("tx").with("signature", STANDARD.encode(raw)));
        }
    }
    Ok(())
}

fn require_shape(signature: &SignatureData, depth: u32) -> Result<()> {
    match signature {
        _ if depth > MAX_MULTISIG_DEPTH => {
            Err(sdk::TOO_MANY_SIGNATURES.wrap(format!("max depth of {MAX_MULTISIG_DEPTH} reached")))
        }
        SignatureData::Single { .. } => Ok(()),
        SignatureData::Multi { signatures, .. } if signatures.len() > MAX_MULTISIG_BREADTH => {
            Err(sdk::TOO_MANY_SIGNATURES.wrap(format!("max breadth of {MAX_MULTISIG_BREADTH} reached")))
        }
        SignatureData::Multi { signatures, .. } => {
            signatures.iter().try_for_each(|part| require_shape(part, depth.saturating_add(1)))
        }
    }
}

fn signature_count(ctx: &Ctx, keys: &[Option<PubKey>]) -> Result<()> {
    let limit = account::params(ctx)?.tx_sig_limit;
    let mut count = 0_u64;
    for key in keys.iter().flatten() {
        count = count.saturating_add(key.count());
        if count > limit {
            return Err(sdk::TOO_MANY_SIGNATURES.wrap(format!("signatures: {count}, limit: {limit}")));
        }
    }
    Ok(())
}

fn signature_gas(
    ctx: &Ctx,
    signatures: &Signatures,
    signers: &[Vec<u8>],
    cache: &mut AccountCache,
) -> Result<()> {
    let params = account::params(ctx)?;
    for ((signature, _), signer) in signatures.iter().zip(signers) {
        let mut key = cache.signer(ctx, signer)?.pub_key()?;
        if key.is_none() && (ctx.simulate() || ctx.overrides().is_impersonated(signer)?) {
            key = Some(PubKey::Secp256k1(SIMULATED_KEY.to_vec()));
        }
        charge_signature(ctx, key.as_ref(), signature.as_ref(), &params)?;
    }
    Ok(())
}

fn charge_signature(
    ctx: &Ctx,
    key: Option<&PubKey>,
    signature: Option<&SignatureData>,
    params: &Params,
) -> Result<()> {
    match (key, signature) {
        (Some(PubKey::Secp256k1(_)), _) => {
            ctx.gas.consume(params.sig_verify_cost_secp256k1, "ante verify: secp256k1")
        }
        (Some(PubKey::Ed25519(_)), _) => {
            ctx.gas.consume(params.sig_verify_cost_ed25519, "ante verify: ed25519")
        }
        (
            Some(PubKey::Multisig { keys, .. }),
            Some(SignatureData::Multi { bits, too_few_bytes, signatures }),
        ) => {
            if too_few_bytes.is_some() || bits.len() != keys.len() {
                let expected = keys.len();
                return Err(Error::unregistered(format!(
                    "bit array size is incorrect, expecting: {expected}"
                )));
            }
            let mut remaining = signatures.iter();
            for (key, _) in keys.iter().zip(bits).filter(|(_, set)| **set) {
                let signature = remaining.next().ok_or_else(|| {
                    Error::unregistered(format!("signature size is incorrect {}", signatures.len()))
                })?;
                charge_signature(ctx, Some(key), Some(signature), params)?;
            }
            Ok(())
        }
        (Some(PubKey::Multisig { .. }), _) => Err(Error::unregistered(
            "expected *signing.MultiSignatureData, got, *signing.SingleSignatureData",
        )),
        (None, _) => Err(sdk::INVALID_PUB_KEY.wrap("unrecognized public key type: <nil>")),
    }
}

fn verify_signatures(
    ctx: &Ctx,
    tx: &Tx,
    signatures: &Signatures,
    signers: &[Vec<u8>],
    cache: &mut AccountCache,
) -> Result<()> {
    if tx.body.unordered && !ctx.app.unordered_enabled {
        return Err(sdk::NOT_SUPPORTED.wrap("unordered transactions are not enabled"));
    }
    if tx.body.unordered {
        use_nonce(ctx, tx, signers)?;
    }
    for (signer, (signature, sequence)) in signers.iter().zip(signatures) {
        if *sequence > 0 && tx.body.unordered {
            return Err(sdk::INVALID_REQUEST.wrap("sequence is not allowed for unordered transactions"));
        }
        let account = cache.signer(ctx, signer)?;
        let key = account.pub_key()?;
        let impersonated = ctx.overrides().is_impersonated(signer)?;
        if !ctx.simulate() && !impersonated && key.is_none() {
            return Err(sdk::INVALID_PUB_KEY.wrap("pubkey on account is not set"));
        }
        if !tx.body.unordered && *sequence != account.sequence() && !impersonated {
            return Err(sdk::WRONG_SEQUENCE.wrap(format!(
                "account sequence mismatch, expected {}, got {sequence}",
                account.sequence()
            )));
        }
        if ctx.simulate() || impersonated {
            continue;
        }
        let number = if ctx.block.height == 0 { 0 } else { account.number() };
        let (Some(key), Some(signature)) = (key, signature) else {
            return Err(Error::panic("unexpected SignatureData <nil>"));
        };
        if let Err(error) = verify(ctx, tx, signer, &key, (number, *sequence), signature) {
            // The fault is in a contract message, so advice about the account would mislead.
            if error.is(sdk::INVALID_REQUEST) {
                return Err(error);
            }
            let chain_id = &ctx.app.chain_id;
            let text = if signature.is_amino_only() {
                format!(
                    "signature verification failed; please verify account number ({number}), sequence ({}) and chain-id ({chain_id})",
                    account.sequence()
                )
            } else {
                format!(
                    "signature verification failed; please verify account number ({number}) and chain-id ({chain_id}): ({error})"
                )
            };
            return Err(sdk::UNAUTHORIZED.wrap(text));
        }
    }
    Ok(())
}

/// Verifies the signature of `signer`, who has `key` and this account number and sequence.
fn verify(
    ctx: &Ctx,
    tx: &Tx,
    signer: &[u8],
    key: &PubKey,
    (account_number, sequence): (u64, u64),
    signature: &SignatureData,
) -> Result<()> {
    key.verify(signature, &|mode| {
        // The usual mode signs neither, and encoding an address takes time.
        let (address, key) = match mode {
            DIRECT => (String::new(), None),
            _ => (ctx.text(signer), Some(key.clone())),
        };
        let chain_id = ctx.app.chain_id.clone();
        tx.sign_bytes(mode, &SignerData { chain_id, account_number, sequence, address, key })
    })
}

/// Maximum number of signers whose signatures are verified in advance.
const MAX_ADVANCE_SIGNERS: usize = 7;

/// Verifies signatures of `tx` in advance, so that checking it later is fast: those of single keys over the
/// sequences that the transaction itself states. The result is only cached, it decides nothing.
///
/// # Errors
/// The transaction will be rejected.
pub fn verify_ahead(ctx: &Ctx, tx: &Tx) -> Result<()> {
    let signers = tx.signers(&ctx.app.prefix)?;
    let signatures = tx.signatures()?;
    let keys = tx.pub_keys()?;
    let cache = &mut AccountCache::default();
    for ((signer, (signature, sequence)), key) in
        signers.iter().zip(&signatures).zip(keys).take(MAX_ADVANCE_SIGNERS)
    {
        let account = cache.signer(ctx, signer)?;
        let (Some(signature), Some(key @ PubKey::Secp256k1(_))) = (signature, account.pub_key()?.or(key))
        else {
            continue;
        };
        verify(ctx, tx, signer, &key, (account.number(), *sequence), signature)?;
    }
    Ok(())
}

/// Prevents replays of an unordered transaction, which is identified by its timeout instead of a sequence.
fn use_nonce(ctx: &Ctx, tx: &Tx, signers: &[Vec<u8>]) -> Result<()> {
    let Some(nanos) = timeout_nanos(tx) else {
        return Err(sdk::INVALID_REQUEST.wrap("unordered transaction must have timeout_timestamp set"));
    };
    let now = i128::from(ctx.block.time.0);
    if nanos < now {
        return Err(sdk::INVALID_REQUEST
            .wrap("unordered transaction has a timeout_timestamp that has already passed"));
    }
    if nanos > now + i128::from(MAX_UNORDERED_NANOS) {
        return Err(sdk::INVALID_REQUEST.wrap("unordered tx ttl exceeds 10m0s"));
    }
    ctx.gas.consume(UNORDERED_GAS, "unordered tx")?;
    if ctx.simulate() {
        return Ok(());
    }
    for signer in signers {
        let kv = ctx.kv(StoreKey::Auth);
        // Signed numbers are stored with their top bit flipped, so that they sort by value.
        let time = u64::try_from(nanos).unwrap_or_default() ^ (1 << 63);
        let key = [&[UNORDERED_NONCES][..], &time.to_be_bytes(), signer].concat();
        if kv.has(&key)? {
            return Err(sdk::INVALID_REQUEST.wrap(format!(
                "failed to add unordered nonce: sender {} has already used timeout {nanos}",
                ctx.text(signer)
            )));
        }
        kv.set(&key, &[])?;
    }
    Ok(())
}

fn increment_sequences(ctx: &Ctx, tx: &Tx, signers: &[Vec<u8>], cache: &mut AccountCache) -> Result<()> {
    if tx.body.unordered {
        return Ok(());
    }
    for signer in signers {
        let (_, mut account) = cache.take(ctx, signer)?;
        account.set_sequence(account.sequence().saturating_add(1));
        account::update(ctx, signer, &account)?;
    }
    Ok(())
}
