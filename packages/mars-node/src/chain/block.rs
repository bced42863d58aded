//! Blocks with valid hashes and signatures, so that a light client can verify the chain.

use ed25519_consensus::SigningKey;
use mars_codec::error::{Error, Result};
use mars_codec::event::{Attribute, Event};
use mars_exec::app::TxResult;
use prost::Message;
use sha2::{Digest, Sha256};
use tendermint::block::header::Version;
use tendermint::block::{self, Commit, CommitSig, Header, Height, Round, parts};
use tendermint::merkle::simple_hash_from_byte_vectors;
use tendermint::{AppHash, Hash, PublicKey, Signature, Time, account, chain, evidence, validator, vote};
use tendermint_proto::v0_38::{abci as pb_abci, types as pb_types};

use crate::chain::postings::{Posting, postings_hint};

pub use mars_exec::genesis::{MAX_BYTES, consensus_params_json};

type MerkleHasher = tendermint::crypto::default::Sha256;

const PART_BYTES: usize = 65_536;
/// The voting power of the only validator.
pub const POWER: u32 = 100;

/// A block with its results and its commit.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Block {
    pub header: Header,
    /// The hashes of the header and of the block's parts.
    pub id: block::Id,
    /// The encoded transactions.
    pub txs: Vec<Vec<u8>>,
    /// The commit of the previous block.
    pub last_commit: Option<Commit>,
    /// The commit of this block.
    pub commit: Commit,
    /// One result for each transaction.
    pub results: Vec<TxResult>,
    /// The events before the first and after the last transaction.
    pub events: Vec<Event>,
    /// The hash of the state after this block, which the next header contains.
    pub app_hash: Vec<u8>,
}

impl Block {
    /// The height.
    pub fn height(&self) -> u64 {
        self.header.height.value()
    }

    /// The block without results, as in CometBFT.
    pub fn to_tendermint(&self) -> tendermint::Block {
        tendermint::Block::new(
            self.header.clone(),
            self.txs.clone(),
            evidence::List::default(),
            self.last_commit.clone(),
        )
    }

    /// The size of the encoded block.
    pub fn size(&self) -> usize {
        pb_types::Block::from(self.to_tendermint()).encoded_len()
    }

    /// About how many bytes of memory the transactions take, with their results and postings.
    pub(super) fn memory(&self) -> usize {
        let of_attribute =
            |Attribute { key, value }: &Attribute| size_of::<Attribute>() + key.len() + value.len();
        let of_event = |event: &Event| {
            size_of::<Event>() + event.kind.len() + event.attributes.iter().map(of_attribute).sum::<usize>()
        };
        let of_tx = |(bytes, result): (&Vec<u8>, &TxResult)| {
            let events: usize = result.events.iter().map(of_event).sum();
            size_of::<TxResult>() + bytes.len() + result.data.len() + result.log.len() + events
        };
        let txs: usize = self.txs.iter().zip(&self.results).map(of_tx).sum();
        txs + postings_hint(self) * size_of::<Posting>()
    }
}

/// The only validator.
pub struct Validator {
    key: SigningKey,
    set: validator::Set,
    /// The hash of the set, which is in every header.
    hash: Hash,
}

/// The contents of a new block.
pub struct Proposal<'a> {
    pub chain_id: &'a str,
    pub height: u64,
    /// Nanoseconds since 1970.
    pub time: u64,
    pub previous: Option<&'a Block>,
    /// The hash of the state before the block.
    pub app_hash: &'a [u8],
    pub txs: Vec<Vec<u8>>,
    pub max_block_gas: Option<u64>,
}

fn failed(error: impl std::fmt::Display) -> Error {
    Error::panic(error)
}

fn merkle<T: AsRef<[u8]>>(leaves: &[T]) -> Hash {
    Hash::Sha256(simple_hash_from_byte_vectors::<MerkleHasher>(leaves))
}

fn to_time(nanos: u64) -> Result<Time> {
    let seconds = i64::try_from(nanos / 1_000_000_000).map_err(failed)?;
    Time::from_unix_timestamp(seconds, u32::try_from(nanos % 1_000_000_000).map_err(failed)?).map_err(failed)
}

/// The hash of the transactions' results in the next header. It does not include events and logs.
pub fn results_hash(results: &[TxResult]) -> Hash {
    let leaves: Vec<Vec<u8>> = results
        .iter()
        .map(|result| {
            pb_abci::ExecTxResult {
                code: result.code,
                data: result.data.clone().into(),
                gas_wanted: i64::try_from(result.gas_wanted).unwrap_or(i64::MAX),
                gas_used: i64::try_from(result.gas_used).unwrap_or(i64::MAX),
                ..Default::default()
            }
            .encode_to_vec()
        })
        .collect();
    merkle(&leaves)
}

/// The hash of the transactions in a header.
pub fn data_hash(txs: &[Vec<u8>]) -> Hash {
    let leaves: Vec<[u8; 32]> = txs.iter().map(|tx| Sha256::digest(tx).into()).collect();
    merkle(&leaves)
}

fn consensus_hash(max_block_gas: Option<u64>) -> Hash {
    let gas = max_block_gas.map_or(-1, |gas| i64::try_from(gas).unwrap_or(i64::MAX));
    let params = pb_types::HashedParams { block_max_bytes: MAX_BYTES, block_max_gas: gas };
    Hash::Sha256(Sha256::digest(params.encode_to_vec()).into())
}

fn commit_hash(commit: Option<&Commit>) -> Hash {
    let signatures = commit.map_or(&[][..], |commit| &commit.signatures);
    let leaves: Vec<Vec<u8>> =
        signatures.iter().map(|sig| pb_types::CommitSig::from(sig.clone()).encode_to_vec()).collect();
    merkle(&leaves)
}

impl Validator {
    /// The validator with the secret key `seed`.
    ///
    /// # Errors
    /// The key is invalid.
    pub fn new(seed: [u8; 32]) -> Result<Self> {
        let key = SigningKey::from(seed);
        let public = PublicKey::from_raw_ed25519(key.verification_key().as_bytes())
            .ok_or_else(|| failed("not an ed25519 key"))?;
        let info = validator::Info::new(public, vote::Power::from(POWER));
        let set = validator::Set::with_proposer(vec![info.clone()], info.address).map_err(failed)?;
        let hash = set.hash();
        Ok(Self { key, set, hash })
    }

    /// The validator set, which never changes.
    pub fn set(&self) -> &validator::Set {
        &self.set
    }

    /// The address of the validator.
    pub fn address(&self) -> account::Id {
        self.set.proposer().as_ref().map_or(account::Id::new([0; 20]), |info| info.address)
    }

    /// The ed25519 public key of the validator.
    pub(super) fn public_key(&self) -> [u8; 32] {
        self.key.verification_key().to_bytes()
    }

    /// Creates and signs a block. Its results, events and app hash must be filled in later.
    ///
    /// # Errors
    /// The time or height is out of range.
    pub fn make(&self, proposal: Proposal<'_>) -> Result<Block> {
        let previous = proposal.previous;
        let header = Header {
            version: Version { block: 11, app: 0 },
            chain_id: chain::Id::try_from(proposal.chain_id.to_owned()).map_err(failed)?,
            height: Height::try_from(proposal.height).map_err(failed)?,
            time: to_time(proposal.time)?,
            last_block_id: previous.map(|block| block.id),
            last_commit_hash: Some(commit_hash(previous.map(|block| &block.commit))),
            data_hash: Some(data_hash(&proposal.txs)),
            validators_hash: self.hash,
            next_validators_hash: self.hash,
            consensus_hash: consensus_hash(proposal.max_block_gas),
            app_hash: AppHash::try_from(proposal.app_hash.to_vec()).map_err(failed)?,
            last_results_hash: Some(results_hash(previous.map_or(&[][..], |block| &block.results))),
            evidence_hash: Some(merkle::<[u8; 0]>(&[])),
            proposer_address: self.address(),
        };
        let last_commit = previous.map(|block| block.commit.clone());
        let whole = tendermint::Block::new(
            header.clone(),
            proposal.txs.clone(),
            evidence::List::default(),
            last_commit.clone(),
        );
        let bytes = pb_types::Block::from(whole).encode_to_vec();
        let chunks: Vec<&[u8]> = bytes.chunks(PART_BYTES).collect();
        let total = u32::try_from(chunks.len()).map_err(failed)?;
        let part_set_header = parts::Header::new(total, merkle(&chunks)).map_err(failed)?;
        let id = block::Id { hash: header.hash_with::<MerkleHasher>(), part_set_header };
        let commit = self.commit(&header, id)?;
        Ok(Block {
            header,
            id,
            txs: proposal.txs,
            last_commit,
            commit,
            results: Vec::new(),
            events: Vec::new(),
            app_hash: Vec::new(),
        })
    }

    fn commit(&self, header: &Header, id: block::Id) -> Result<Commit> {
        let vote = vote::Vote {
            vote_type: vote::Type::Precommit,
            height: header.height,
            round: Round::default(),
            block_id: Some(id),
            timestamp: Some(header.time),
            validator_address: self.address(),
            validator_index: vote::ValidatorIndex::try_from(0_u32).map_err(failed)?,
            signature: None,
            extension: Vec::new(),
            extension_signature: None,
        };
        let signature = self.key.sign(&vote.into_signable_vec(header.chain_id.clone()));
        let signature = Signature::new(signature.to_bytes()).map_err(failed)?;
        Ok(Commit {
            height: header.height,
            round: Round::default(),
            block_id: id,
            signatures: vec![CommitSig::BlockIdFlagCommit {
                validator_address: self.address(),
                timestamp: header.time,
                signature,
            }],
        })
    }
}
