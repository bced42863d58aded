//! Builds, signs and sends transactions.
//!
//! A [`Signer`] sends the transactions of one key in sequence. It signs the same messages with another sequence
//! only when the first transaction can no longer succeed: it has expired, lost its sequence, or run out of gas.

pub mod authz;
mod bidding;
mod gas;
pub mod message;
mod overdraft;
mod sent;
mod turn;
pub mod wasm;

use std::path::PathBuf;
use std::time::Duration;

use cosmrs::proto::cosmos::base::v1beta1::Coin;
use cosmrs::proto::cosmos::crypto::multisig::LegacyAminoPubKey;
use cosmrs::proto::cosmos::crypto::multisig::v1beta1::CompactBitArray;
use cosmrs::proto::cosmos::crypto::secp256k1::PubKey;
use cosmrs::proto::cosmos::tx::signing::v1beta1::SignMode;
use cosmrs::proto::cosmos::tx::v1beta1::mode_info::{Multi, Single, Sum};
use cosmrs::proto::cosmos::tx::v1beta1::{AuthInfo, Fee, ModeInfo, SignDoc, SignerInfo, TxBody, TxRaw};
use cosmrs::{AccountId, Any};
use cosmwasm_std::Decimal;
use prost::{Message, Name};
use rand::Rng;
use sha2::{Digest, Sha256};
use tokio::sync::Mutex;

pub(crate) use self::bidding::Bidder;
pub use self::bidding::{Bidding, Replacement, offered_fee};
use self::gas::multiply;
pub use self::sent::{Sent, Tip};
use self::turn::Turn;
use crate::chain::{Account, Chain, Included, Simulation, Validity};
use crate::error::Refused;
use crate::keyring::{Key, PublicKey};
use crate::network::GasPrice;
use crate::{Error, Result};

/// Factor for simulated gas, because the state can change before execution.
pub const GAS_ADJUSTMENT: Decimal = Decimal::percent(140);
/// Factor for the gas used by a transaction that ran out of gas, when it is sent again.
pub const OUT_OF_GAS_ADJUSTMENT: Decimal = Decimal::percent(150);

/// The most that a signed gas limit is below its estimate.
const MAX_GAS_VARIATION: u64 = 10_000;

/// Length of a secp256k1 signature.
const SIGNATURE_BYTES: usize = 64;

/// Added to the gas of a transaction that is signed elsewhere. Before its first transaction, a multisig is
/// simulated like a single key. This pays for storing and verifying seven, the SDK's default maximum.
const MULTISIG_GAS: u64 = 80_000;

/// How often a transaction adopts another sequence, in simulation or after signing.
const MAX_CORRECTIONS: usize = 3;

/// The gas limit of a transaction.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Gas {
    /// The simulated gas times a factor. A call that can close an epoch gets at least enough for that.
    Auto { adjustment: Decimal },
    /// A fixed limit. The messages are not simulated.
    Exactly(u64),
}

/// The fee of a transaction.
#[derive(Debug, Clone)]
pub enum FeeChoice {
    /// Gas × price, rounded up.
    AtPrice(GasPrice),
    /// A fixed fee.
    Coins(Vec<Coin>),
}

impl FeeChoice {
    fn for_gas(&self, gas: u64) -> Result<Vec<Coin>> {
        match self {
            Self::Coins(coins) => Ok(message::sorted(coins.clone())),
            Self::AtPrice(price) if price.amount.is_zero() => Ok(Vec::new()),
            Self::AtPrice(price) => {
                Ok(vec![Coin { denom: price.denom.clone(), amount: price.times(gas)?.to_string() }])
            }
        }
    }
}

/// Gas limit, fee and note of a transaction.
#[derive(Debug, Clone)]
pub struct TxOptions {
    pub gas: Gas,
    pub fee: FeeChoice,
    pub note: String,
}

impl TxOptions {
    /// For a simulation that leaves the sender all its coins.
    pub fn free() -> Self {
        Self {
            gas: Gas::Auto { adjustment: GAS_ADJUSTMENT },
            fee: FeeChoice::Coins(vec![]),
            note: String::new(),
        }
    }
}

/// Progress of a transaction.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Progress {
    /// Another client used the sequence. The transaction is signed again with the expected one.
    SequenceCorrected { expected: u64 },
    /// The transaction is about to be sent. From now on, it can be included even if this process ends.
    Signed(Sent),
    /// The node has accepted the transaction. It is not in a block yet.
    Broadcast { txhash: String },
    /// The transaction ran out of gas. It is sent again with a higher limit.
    OutOfGas { txhash: String, gas_used: u64, gas_limit: u64 },
}

/// The estimated cost of a transaction.
#[derive(Debug, Clone)]
pub struct Estimate {
    /// The simulated gas, or none if the limit is fixed.
    pub gas_used: Option<u64>,
    pub gas_limit: u64,
    pub fee: Vec<Coin>,
}

impl Estimate {
    /// Gives up a random part of the margin above the simulated gas. Otherwise two senders with one key and equal
    /// payments would sign the same bytes, and both take the one payment for their own. The fee never rises.
    fn varied(self, fee: &FeeChoice, random: &mut impl Rng) -> Result<Self> {
        let Some(used) = self.gas_used else { return Ok(self) };
        let most = (self.gas_limit.saturating_sub(used) / 4).min(MAX_GAS_VARIATION);
        let gas_limit = self.gas_limit.saturating_sub(random.gen_range(0..=most));
        Ok(Self { gas_limit, fee: fee.for_gas(gas_limit)?, ..self })
    }
}

/// The account number and next sequence of a key.
#[derive(Debug, Clone, Copy)]
struct AccountState {
    account_number: u64,
    sequence: u64,
    /// The number of keys, if the chain knows the account as a multisig.
    members: Option<usize>,
    /// Whether it can spend its whole balance: nothing vests, and it has no transaction in the mempool.
    is_unencumbered: bool,
}

impl AccountState {
    fn moved_to(self, sequence: u64) -> Self {
        Self { sequence, is_unencumbered: self.is_unencumbered && sequence == self.sequence, ..self }
    }
}

/// When a transaction that has not been included expires.
#[derive(Clone, Copy)]
enum Expiry {
    Never,
    Blocks(u64),
    After(Duration),
}

/// The credentials of a signer.
enum Credentials {
    Key(Key),
    /// Without the private key, a signer can only estimate.
    Public(PublicKey),
    /// The transaction is signed elsewhere, perhaps by several keys.
    Elsewhere,
    /// Unsigned transactions, for accounts that the node impersonates.
    None,
}

/// Signs and sends transactions of one key on one chain.
pub struct Signer {
    chain: Chain,
    chain_id: String,
    credentials: Credentials,
    address: AccountId,
    /// None until the account has been queried. Locked from reading the sequence until the node has accepted
    /// the transaction.
    account: Mutex<Option<AccountState>>,
    /// File to lock while a sequence is in use.
    lock_file: Option<PathBuf>,
    expiry: Expiry,
    fee_granter: Option<AccountId>,
    max_sequence: Option<u64>,
}

impl Signer {
    /// Creates a signer for `key` on the chain `chain_id` with the address prefix `prefix`.
    pub fn new(chain: Chain, chain_id: &str, prefix: &str, key: Key) -> Result<Self> {
        let address = key.public().address(prefix)?;
        Ok(Self::with(chain, chain_id, address, Credentials::Key(key)))
    }

    /// Creates a signer that can estimate and simulate, but not sign.
    pub fn watch_only(chain: Chain, chain_id: &str, prefix: &str, public: PublicKey) -> Result<Self> {
        let address = public.address(prefix)?;
        Ok(Self::with(chain, chain_id, address, Credentials::Public(public)))
    }

    /// Creates a signer that estimates for any account, with enough gas for the signatures of a multisig. It
    /// cannot sign.
    pub fn for_address(chain: Chain, chain_id: &str, address: AccountId) -> Self {
        Self::with(chain, chain_id, address, Credentials::Elsewhere)
    }

    /// Creates a signer that sends unsigned transactions of an account that the node impersonates.
    pub fn unsigned(chain: Chain, chain_id: &str, address: AccountId) -> Self {
        Self::with(chain, chain_id, address, Credentials::None)
    }

    fn with(chain: Chain, chain_id: &str, address: AccountId, credentials: Credentials) -> Self {
        Self {
            chain,
            chain_id: chain_id.into(),
            credentials,
            address,
            account: Mutex::new(None),
            lock_file: None,
            expiry: Expiry::Never,
            fee_granter: None,
            max_sequence: None,
        }
    }

    /// Coordinates with other processes that send for the same key by locking `file` from reading the
    /// sequence until the node has accepted the transaction.
    pub fn with_lock_file(self, file: PathBuf) -> Self {
        Self { lock_file: Some(file), ..self }
    }

    /// Makes transactions expire unless they are included within the next `blocks` blocks. After that they can be
    /// sent again safely.
    pub fn valid_for(self, blocks: u64) -> Self {
        Self { expiry: Expiry::Blocks(blocks), ..self }
    }

    /// Like [`Signer::valid_for`], with as many blocks as the chain produces in `time`, and at least five.
    pub fn expiring_after(self, time: Duration) -> Self {
        Self { expiry: Expiry::After(time), ..self }
    }

    /// Pays fees from an allowance that `fee_granter` has given to the sender.
    pub fn with_fee_granter(self, fee_granter: Option<AccountId>) -> Self {
        Self { fee_granter, ..self }
    }

    /// Fails with `Overtaken` instead of adopting a later sequence, for messages that are safe only if no other
    /// transaction of the account comes first.
    pub fn up_to_sequence(self, max_sequence: Option<u64>) -> Self {
        Self { max_sequence, ..self }
    }

    /// The fee of a transaction with this estimate.
    pub fn fee(&self, estimate: &Estimate) -> Fee {
        Fee { gas_limit: estimate.gas_limit, ..self.paying(estimate.fee.clone()) }
    }

    fn paying(&self, amount: Vec<Coin>) -> Fee {
        let granter = self.fee_granter.as_ref().map(AccountId::to_string).unwrap_or_default();
        Fee { amount, granter, ..Default::default() }
    }

    /// The sender's address.
    pub fn address(&self) -> &AccountId {
        &self.address
    }

    pub fn chain(&self) -> &Chain {
        &self.chain
    }

    /// Estimates the cost of `messages`. With automatic gas they are simulated, so errors are found here.
    pub async fn estimate(&self, messages: &[Any], options: &TxOptions) -> Result<Estimate> {
        let mut account = self.account.lock().await;
        self.estimate_at(&mut account, messages, options, &|_| {}).await
    }

    /// Simulates `messages` and returns the gas used.
    pub async fn simulate(&self, messages: &[Any], note: &str) -> Result<u64> {
        let mut account = self.account.lock().await;
        let body = body(messages, note, 0);
        self.simulate_at(&mut account, body, Fee::default(), &|_| {}).await
    }

    /// The simulation that [`Signer::estimate`] makes with these options. A [remembering](Chain::remembering) client
    /// asks for it once.
    pub(crate) async fn trial(&self, messages: &[Any], options: &TxOptions) -> Result<Simulation> {
        self.trial_at(&mut *self.account.lock().await, messages, options, &|_| {}).await
    }

    /// Sends `messages` and returns the transaction's hash once the node has accepted it.
    pub async fn broadcast(
        &self,
        messages: &[Any],
        options: &TxOptions,
        report: &(dyn Fn(Progress) + Sync),
    ) -> Result<String> {
        self.submit(messages, options, None, report).await
    }

    async fn submit(
        &self,
        messages: &[Any],
        options: &TxOptions,
        bidder: Option<Bidder<'_>>,
        report: &(dyn Fn(Progress) + Sync),
    ) -> Result<String> {
        let mut account = self.account.lock().await;
        let turn = match &self.lock_file {
            Some(file) => Some(Turn::wait(file).await?),
            None => None,
        };
        if turn.as_ref().and_then(Turn::next_sequence) > Some(self.account(&mut account).await?.sequence) {
            self.chain.forget();
        }
        let mut corrections = 0..MAX_CORRECTIONS;
        loop {
            let estimate = self.estimate_at(&mut account, messages, options, report).await?;
            let estimate = estimate.varied(&options.fee, &mut rand::thread_rng())?;
            if estimate.gas_used.is_none() {
                self.learn_sequence(&mut account, report).await?;
            }
            let signed =
                self.sign_at(self.account(&mut account).await?, messages, &options.note, &estimate).await?;
            report(Progress::Signed(signed.clone()));
            let sent = self.broadcast_at(&mut account, signed, bidder).await;
            if !matches!(sent, Err(Error::NotIncluded { .. })) || corrections.next().is_none() {
                if let Some((turn, at)) = turn.zip(*account) {
                    turn.end(at.sequence);
                }
                return sent.inspect(|txhash| report(Progress::Broadcast { txhash: txhash.clone() }));
            }
        }
    }

    /// Sends `messages` and waits until they have succeeded in a block.
    ///
    /// # Errors
    /// After an error of the kind `TimedOut` the outcome is unknown, and sending the messages again could execute
    /// them twice. After any other, they were not executed.
    pub async fn send(
        &self,
        messages: &[Any],
        options: &TxOptions,
        limit: Duration,
        report: &(dyn Fn(Progress) + Sync),
    ) -> Result<Included> {
        self.send_bidding(messages, options, None, limit, report).await
    }

    /// Like [`Signer::send`], but replaces the transaction while the fee market's price rises, as far as `bidding`
    /// allows. Returns whichever version was included.
    pub async fn send_bidding(
        &self,
        messages: &[Any],
        options: &TxOptions,
        bidding: Option<&Bidding<'_>>,
        limit: Duration,
        report: &(dyn Fn(Progress) + Sync),
    ) -> Result<Included> {
        let bidder = bidding.map(|bidding| Bidder { signer: self, bidding });
        let txhash = self.submit(messages, options, bidder, report).await.or_else(Error::into_pending)?;
        let outcome = self.follow(&txhash, bidding, limit).await?.success();
        let (txhash, gas_used, price) = match (outcome, options) {
            (
                Err(Error::Failed { txhash, refused, gas_used, .. }),
                TxOptions { gas: Gas::Auto { .. }, fee: FeeChoice::AtPrice(price), .. },
            ) if refused.is_out_of_gas() && self.max_sequence.is_none() => (txhash, gas_used, price),
            (outcome, _) => return outcome,
        };
        let gas_limit = multiply(gas_used, OUT_OF_GAS_ADJUSTMENT)?;
        report(Progress::OutOfGas { txhash, gas_used, gas_limit });
        let again = TxOptions {
            gas: Gas::Exactly(gas_limit),
            fee: FeeChoice::AtPrice(price.clone()),
            note: options.note.clone(),
        };
        let txhash = self.submit(messages, &again, bidder, report).await.or_else(Error::into_pending)?;
        self.follow(&txhash, bidding, limit).await?.success()
    }

    /// Like [`Chain::wait`], but replaces the transaction as far as `bidding` allows.
    pub async fn follow(
        &self,
        txhash: &str,
        bidding: Option<&Bidding<'_>>,
        limit: Duration,
    ) -> Result<Included> {
        self.chain.follow(txhash, bidding.map(|bidding| Bidder { signer: self, bidding }), limit).await
    }

    async fn estimate_at(
        &self,
        account: &mut Option<AccountState>,
        messages: &[Any],
        options: &TxOptions,
        report: &(dyn Fn(Progress) + Sync),
    ) -> Result<Estimate> {
        let adjustment = match options.gas {
            Gas::Auto { adjustment } => adjustment,
            Gas::Exactly(gas_limit) => {
                return Ok(Estimate { gas_used: None, gas_limit, fee: options.fee.for_gas(gas_limit)? });
            }
        };
        let simulation = self.trial_at(account, messages, options, report).await?;
        let signatures = if matches!(self.credentials, Credentials::Elsewhere) { MULTISIG_GAS } else { 0 };
        let gas_limit = gas::limit(&self.chain, &simulation, adjustment).await?.saturating_add(signatures);
        let estimate =
            Estimate { gas_used: Some(simulation.gas_used), gas_limit, fee: options.fee.for_gas(gas_limit)? };
        // Messages that need the coins of the fee would fail in a block, and cost it.
        let body = body(messages, &options.note, 0);
        if let (FeeChoice::AtPrice(_), [fee]) = (&options.fee, estimate.fee.as_slice())
            && String::from_utf8_lossy(&body).contains(&fee.denom)
            && !self.affords(self.account(account).await?, fee, &simulation).await?
            && let Err(Error::Rejected(refused)) =
                self.simulate_at(account, body, self.fee(&estimate), report).await
            && refused.is_of_a_message()
        {
            return Err(Error::Rejected(refused));
        }
        Ok(estimate)
    }

    async fn trial_at(
        &self,
        account: &mut Option<AccountState>,
        messages: &[Any],
        options: &TxOptions,
        report: &(dyn Fn(Progress) + Sync),
    ) -> Result<Simulation> {
        let body = body(messages, &options.note, 0);
        let is_priced = matches!(options.fee, FeeChoice::AtPrice(_));
        // Deducting the fee uses gas too, whatever its amount.
        match self.simulation_at(account, body.clone(), self.paying(options.fee.for_gas(1)?), report).await {
            // An account can learn the cost before it has the coins.
            Err(Error::Rejected(refused)) if is_priced && !refused.is_of_a_message() => {
                self.simulation_at(account, body, self.paying(vec![]), report).await
            }
            simulation => simulation,
        }
    }

    /// Whether the sender's balance certainly pays both the fee and the simulated messages.
    async fn affords(&self, at: AccountState, fee: &Coin, simulation: &Simulation) -> Result<bool> {
        if !at.is_unencumbered || self.fee_granter.is_some() {
            return Ok(false);
        }
        let balance = self.chain.balance(self.address.as_ref(), &fee.denom).await?;
        let [balance, fee_amount] = [&balance, fee].map(|coin| coin.amount.parse::<u128>().ok());
        let left = balance.zip(fee_amount).and_then(|(balance, fee)| balance.checked_sub(fee));
        Ok(left.is_some_and(|left| {
            let left = cosmwasm_std::Coin::new(left, &fee.denom);
            overdraft::is_covered(left, self.address.as_ref(), &simulation.events)
        }))
    }

    /// Only a simulation shows the sequence after the transactions in the mempool. It need not succeed for that.
    async fn learn_sequence(
        &self,
        account: &mut Option<AccountState>,
        report: &(dyn Fn(Progress) + Sync),
    ) -> Result<()> {
        let known = self.account(account).await?;
        let (own, coin) = (self.address.as_ref(), Coin { denom: "nothing".into(), amount: "1".into() });
        let probe = async {
            let body = body(&[message::bank_send(own, own, vec![coin])], "", 0);
            let _ = self.simulate_at(account, body, Fee::default(), report).await;
            Ok(account.unwrap_or(known).sequence)
        };
        let sequence = self.chain.recall(self.sequence_key(), probe).await?;
        *account = Some(known.moved_to(sequence));
        Ok(())
    }

    fn sequence_key(&self) -> String {
        format!("simulated sequence of {}", self.address)
    }

    async fn simulate_at(
        &self,
        account: &mut Option<AccountState>,
        body: Vec<u8>,
        fee: Fee,
        report: &(dyn Fn(Progress) + Sync),
    ) -> Result<u64> {
        Ok(self.simulation_at(account, body, fee, report).await?.gas_used)
    }

    async fn simulation_at(
        &self,
        account: &mut Option<AccountState>,
        body: Vec<u8>,
        fee: Fee,
        report: &(dyn Fn(Progress) + Sync),
    ) -> Result<Simulation> {
        let mut corrections = 0..MAX_CORRECTIONS;
        loop {
            let at = self.account(account).await?;
            let unsigned = TxRaw {
                body_bytes: body.clone(),
                auth_info_bytes: self.auth_info(at, fee.clone()),
                signatures: vec![Vec::new()],
            };
            match self.chain.simulation(unsigned.encode_to_vec()).await {
                Err(Error::Rejected(refused)) if corrections.next().is_some() => {
                    correct(account, refused, report)?
                }
                other => return other.inspect(|_| self.chain.note(self.sequence_key(), at.sequence)),
            }
        }
    }

    async fn sign_at(
        &self,
        at: AccountState,
        messages: &[Any],
        note: &str,
        estimate: &Estimate,
    ) -> Result<Sent> {
        let status = self.chain.status().await?;
        let blocks = match self.expiry {
            Expiry::Never => None,
            Expiry::Blocks(blocks) => Some(blocks),
            Expiry::After(time) => Some(self.chain.blocks_within(&status, time).await),
        };
        let last_block = blocks.map(|blocks| status.height.saturating_add(blocks).max(1));
        let bytes = self.sign(body(messages, note, last_block.unwrap_or(0)), self.fee(estimate), at)?;
        Ok(Sent {
            chain_id: self.chain_id.clone(),
            sender: self.address.to_string(),
            bytes: bytes.into(),
            signed_after: Tip { height: status.height, hash: status.block_hash, time: status.block_time },
        })
    }

    async fn broadcast_at(
        &self,
        account: &mut Option<AccountState>,
        signed: Sent,
        bidder: Option<Bidder<'_>>,
    ) -> Result<String> {
        let validity = Validity::of(&signed)?;
        // Unless a node accepts the transaction, the next sequence is unknown.
        let at = account.take();
        let txhash = self.chain.deliver(signed.bytes.into(), Some(validity), bidder).await?;
        *account = at.map(|at| at.moved_to(at.sequence.saturating_add(1)));
        Ok(txhash)
    }

    async fn account(&self, cached: &mut Option<AccountState>) -> Result<AccountState> {
        let at = self.any_account(cached).await?;
        match self.max_sequence.filter(|limit| at.sequence > *limit) {
            Some(limit) => {
                Err(Error::Overtaken { account: self.address.to_string(), next: at.sequence, limit })
            }
            None => Ok(at),
        }
    }

    async fn any_account(&self, cached: &mut Option<AccountState>) -> Result<AccountState> {
        if let Some(known) = *cached {
            return Ok(known);
        }
        let (account, key) = self.chain.account_with_key(self.address.as_ref()).await.map_err(|e| match e {
            Error::NotFound(_) => Error::NotFound(format!(
                "account {} does not exist on {} yet: it needs a coin for fees; where USDM is one, anyone can \
                 convert some of its tokens with marsd tx token top-up",
                self.address, self.chain_id
            )),
            other => other,
        })?;
        let multisig = key.as_ref().and_then(message::unpack::<LegacyAminoPubKey>);
        let members = multisig.map(|multisig| multisig.public_keys.len());
        let Account { account_number, sequence, kind, .. } = account;
        let found =
            AccountState { account_number, sequence, members, is_unencumbered: kind == "BaseAccount" };
        *cached = Some(found);
        Ok(found)
    }

    fn sign(&self, body_bytes: Vec<u8>, fee: Fee, at: AccountState) -> Result<Vec<u8>> {
        let auth_info_bytes = self.auth_info(at, fee);
        let document = SignDoc {
            body_bytes: body_bytes.clone(),
            auth_info_bytes: auth_info_bytes.clone(),
            chain_id: self.chain_id.clone(),
            account_number: at.account_number,
        };
        let signature = match &self.credentials {
            Credentials::Key(key) => key.sign(&document.encode_to_vec()),
            Credentials::Public(_) | Credentials::Elsewhere => {
                return Err(Error::Config(format!("the key of {} is not unlocked", self.address)));
            }
            Credentials::None if at.members.is_some() => Vec::new(),
            // The length of a signature, so that the transaction uses the same gas as a signed one.
            Credentials::None => vec![0; SIGNATURE_BYTES],
        };
        let raw = TxRaw { body_bytes, auth_info_bytes, signatures: vec![signature] };
        Ok(raw.encode_to_vec())
    }

    fn public(&self) -> Option<PublicKey> {
        match &self.credentials {
            Credentials::Key(key) => Some(key.public()),
            Credentials::Public(public) => Some(public.clone()),
            Credentials::Elsewhere | Credentials::None => None,
        }
    }

    fn packed_key(&self) -> Option<Any> {
        self.public().map(|public| Any {
            type_url: PubKey::type_url(),
            value: PubKey { key: public.to_bytes() }.encode_to_vec(),
        })
    }

    fn auth_info(&self, at: AccountState, fee: Fee) -> Vec<u8> {
        auth_info(self.packed_key(), at.members, at.sequence, fee)
    }
}

/// Simulates messages of a contract and returns the gas used. Simulations do not need a signature, which
/// contracts cannot provide.
pub async fn simulate_for_contract(chain: &Chain, messages: &[Any]) -> Result<u64> {
    Ok(simulate_unsigned(chain, messages, "").await?.gas_used)
}

pub(crate) async fn simulate_unsigned(chain: &Chain, messages: &[Any], note: &str) -> Result<Simulation> {
    let simulate = |sequence| {
        let unsigned = TxRaw {
            body_bytes: body(messages, note, 0),
            auth_info_bytes: auth_info(None, None, sequence, Fee::default()),
            signatures: vec![Vec::new()],
        };
        chain.simulation(unsigned.encode_to_vec())
    };
    let result = simulate(0).await;
    // On test chains, transactions can be sent in the name of a contract. They count like those of any account.
    let expected = match &result {
        Err(Error::Rejected(refused)) => refused.expected_sequence(),
        _ => None,
    };
    match expected {
        Some(sequence) => simulate(sequence).await,
        None => result,
    }
}

fn auth_info(public_key: Option<Any>, members: Option<usize>, sequence: u64, fee: Fee) -> Vec<u8> {
    let mode = match members {
        None => Sum::Single(Single { mode: SignMode::Direct.into() }),
        // Even a simulation refuses a single signature for a multisig. This one says that nobody has signed yet.
        Some(members) => {
            let extra_bits_stored = u32::try_from(members % 8).unwrap_or_default();
            let signed = CompactBitArray { extra_bits_stored, elems: vec![0; members.div_ceil(8)] };
            Sum::Multi(Multi { bitarray: Some(signed), mode_infos: vec![] })
        }
    };
    let mode_info = ModeInfo { sum: Some(mode) };
    let signer = SignerInfo { public_key, mode_info: Some(mode_info), sequence };
    AuthInfo { signer_infos: vec![signer], fee: Some(fee), ..Default::default() }.encode_to_vec()
}

/// The hash of a transaction: SHA-256 of its bytes in upper-case hexadecimal.
pub fn hash(tx_bytes: &[u8]) -> String {
    hex::encode_upper(Sha256::digest(tx_bytes))
}

/// `timeout_height` is the last block that can include the transaction; 0: there is none.
fn body(messages: &[Any], note: &str, timeout_height: u64) -> Vec<u8> {
    let body =
        TxBody { messages: messages.to_vec(), memo: note.into(), timeout_height, ..Default::default() };
    body.encode_to_vec()
}

/// Adopts the sequence that the chain expects. Other errors are returned.
fn correct(
    account: &mut Option<AccountState>,
    refused: Refused,
    report: &(dyn Fn(Progress) + Sync),
) -> Result<()> {
    match (refused.expected_sequence(), account.as_mut()) {
        (Some(expected), Some(known)) => {
            *known = known.moved_to(expected);
            report(Progress::SequenceCorrected { expected });
            Ok(())
        }
        _ => Err(Error::Rejected(refused)),
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use k256::ecdsa::signature::Verifier;
    use k256::ecdsa::{Signature, VerifyingKey};
    use rand::SeedableRng;
    use rand::rngs::StdRng;

    use super::*;
    use crate::keyring::{HdPath, Words};
    use crate::tx::message;

    fn signer() -> Signer {
        let words = "economy stock theory fatal elder harbor betray wasp final emotion task crumble siren bottom \
                     lizard educate guess current outdoor pair theory focus wife stone";
        let key = Words::parse(words).unwrap().derive(&HdPath::cosmos(0, 0).unwrap()).unwrap();
        Signer::new(Chain::new("http://127.0.0.1:1").unwrap(), "simd-testing", "cosmos", key).unwrap()
    }

    fn signed() -> Vec<u8> {
        let coin = |denom: &str, amount: &str| Coin { denom: denom.into(), amount: amount.into() };
        let send = message::bank_send(
            "cosmos1pkptre7fdkl6gfrzlesjjvhxhlc3r4gmmk8rs6",
            "cosmos1qypqxpq9qcrsszg2pvxq6rs0zqg3yyc5lzv7xu",
            vec![coin("ucosm", "1234567")],
        );
        let fee = Fee { amount: vec![coin("ucosm", "2000")], gas_limit: 200_000, ..Default::default() };
        let at = AccountState { account_number: 1, sequence: 0, members: None, is_unencumbered: true };
        signer().sign(body(&[send], "", 0), fee, at).unwrap()
    }

    #[test]
    fn a_gas_limit_varies_within_its_margin_unless_it_is_fixed() {
        let fee = FeeChoice::AtPrice("1umars".parse().unwrap());
        let limits = |gas_used, gas_limit| {
            let mut random = StdRng::seed_from_u64(1);
            let varied = (0..100).map(|_| {
                let estimate = Estimate { gas_used, gas_limit, fee: vec![] };
                estimate.varied(&fee, &mut random).unwrap().gas_limit
            });
            varied.collect::<BTreeSet<_>>()
        };
        let usual = limits(Some(1_000_000), 1_400_000);
        assert!(usual.len() > 95 && usual.iter().all(|it| (1_390_000..=1_400_000).contains(it)), "{usual:?}");
        assert!(limits(Some(100_000), 104_000).iter().all(|it| *it >= 103_000));
        assert_eq!(limits(None, 200_000), [200_000].into());
    }

    /// The transaction signed by the Cosmos SDK with the same key and message.
    #[test]
    fn signs_like_the_sdk() {
        let sdk = "0a93010a90010a1c2f636f736d6f732e62616e6b2e763162657461312e4d736753656e6412700a2d636f736d6f7331706b707472653766646b6c366766727a6c65736a6a766878686c63337234676d6d6b38727336122d636f736d6f7331717970717870713971637273737a673270767871367273307a716733797963356c7a763778751a100a0575636f736d12073132333435363712650a4e0a460a1f2f636f736d6f732e63727970746f2e736563703235366b312e5075624b657912230a21034f04181eeba35391b858633a765c4a0c189697b40d216354d50890d350c7029012040a02080112130a0d0a0575636f736d12043230303010c09a0c1a40c9dd20e07464d3a688ff4b710b1fbc027e495e797cfa0b4804da2ed117959227772de059808f765aa29b8f92edf30f4c2c5a438e30d3fe6897daa7141e3ce6f9";
        assert_eq!(hex::encode(signed()), sdk);
    }

    #[test]
    fn signature_covers_the_sign_document() {
        let raw = TxRaw::decode(signed().as_slice()).unwrap();
        let document = SignDoc {
            body_bytes: raw.body_bytes,
            auth_info_bytes: raw.auth_info_bytes,
            chain_id: "simd-testing".into(),
            account_number: 1,
        };
        let key = VerifyingKey::from_sec1_bytes(&signer().public().unwrap().to_bytes()).unwrap();
        let signature = Signature::from_slice(&raw.signatures[0]).unwrap();
        key.verify(&document.encode_to_vec(), &signature).unwrap();
        assert!(signature.normalize_s().is_none(), "low S");
        let other = SignDoc { account_number: 2, ..document };
        assert!(key.verify(&other.encode_to_vec(), &signature).is_err());
    }

    #[test]
    fn gas_is_rounded_up_and_bounded() {
        assert_eq!(multiply(100_001, GAS_ADJUSTMENT).unwrap(), 140_002);
        assert_eq!(multiply(3, OUT_OF_GAS_ADJUSTMENT).unwrap(), 5);
        assert!(matches!(multiply(u64::MAX, GAS_ADJUSTMENT), Err(Error::Usage(_))));
    }

    #[tokio::test]
    async fn fee_coins_are_sorted_by_denom() {
        let coin = |denom: &str| Coin { denom: denom.into(), amount: "1".into() };
        let fee = FeeChoice::Coins(vec![coin("uusdc"), coin("umars")]);
        let options = TxOptions { gas: Gas::Exactly(1), fee, note: String::new() };
        let estimate = signer().estimate(&[], &options).await.unwrap();
        assert_eq!(estimate.fee, [coin("umars"), coin("uusdc")]);
    }

    #[tokio::test]
    async fn only_a_sequence_mismatch_is_corrected() {
        let signer = signer();
        *signer.account.lock().await =
            Some(AccountState { account_number: 1, sequence: 4, members: None, is_unencumbered: true });
        let refused = |log: &str| Refused { codespace: "sdk".into(), code: 32, log: log.into() };
        let mut account = signer.account.lock().await;
        let mismatch = refused("account sequence mismatch, expected 9, got 4: incorrect account sequence");
        correct(&mut account, mismatch, &|_| {}).unwrap();
        assert_eq!(account.unwrap().sequence, 9);
        assert!(correct(&mut account, refused("insufficient fees"), &|_| {}).is_err());
        assert_eq!(account.unwrap().sequence, 9);
    }
}
