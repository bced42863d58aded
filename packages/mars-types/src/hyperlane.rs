//! The Hyperlane contract: locks USDM coins while tokens stand for them on a chain outside Cosmos.
//!
//! A *route* leads to one such chain, which Hyperlane identifies by a number, its *domain*. In field names, `out`
//! means outbound and `home` means inbound. Bytes are hex without `0x`.

pub mod agents;

use std::collections::BTreeSet;
use std::fmt;

use cosmwasm_schema::{QueryResponses, cw_serde};
use cosmwasm_std::{HexBinary, Uint128};
use cw_ownable::Action;

use crate::bucket::TokenBucket;
use crate::guardian::{Guardian, GuardianUnchecked};
use crate::refusal::InvalidInput;

pub const MAX_ROUTES: usize = 8;
/// Maximum number of validators per route.
pub const MAX_VALIDATORS: usize = 20;
/// Maximum number of storage locations that one validator can announce.
pub const MAX_LOCATIONS: usize = 16;
/// Maximum length of a storage location, in bytes.
pub const MAX_LOCATION: usize = 256;
/// Maximum length of a route's name, in bytes.
pub const MAX_NAME: usize = 32;
/// Upper bound on a route's cap, limits and fee, in uusdm.
pub const MAX_AMOUNT: Uint128 = Uint128::new(1_000_000_000_000_000);
/// Lower bound on the daily inbound limit, in uusdm. A much smaller one would refill by nothing in a block.
pub const MIN_HOME: Uint128 = Uint128::new(1_000_000);
/// Time for a route's rate limit to refill completely, in seconds.
pub const WINDOW: u64 = 86_400;

/// A hash, or an address that is padded with leading zeros.
pub type Word = [u8; 32];

/// Removes the padding of a 20-byte address. Twelve leading zero bytes always mean such an address.
pub fn unpadded(address: &[u8]) -> &[u8] {
    address.strip_prefix(&[0; 12]).unwrap_or(address)
}

/// Pads an address with leading zeros. Returns `None` if it is longer than 32 bytes.
pub fn padded(address: &[u8]) -> Option<Word> {
    let mut word = Word::default();
    word.get_mut(32_usize.checked_sub(address.len())?..)?.copy_from_slice(address);
    Some(word)
}

/// Checks that a field has exactly `N` bytes.
pub fn sized<const N: usize>(field: &str, bytes: &[u8]) -> Result<[u8; N], InvalidInput> {
    bytes.try_into().map_err(|_| InvalidInput::new(format!("{field} length"), bytes.len(), N))
}

#[cw_serde]
pub struct InstantiateMsg {
    pub owner: String,
    pub guardian: Option<GuardianUnchecked>,
    /// This network's domain. It is permanent, and no other network may have it, because signatures name no chain ID.
    pub domain: u32,
    /// Bank denom of USDM.
    pub denom: String,
}

#[cw_serde]
pub struct MigrateMsg {}

#[cw_serde]
pub enum ExecuteMsg {
    /// Anyone: sends USDM to another chain. Attach exactly the amount plus the route's fee. There are no refunds.
    TransferRemote {
        dest_domain: u32,
        /// Account on that chain, padded to 32 bytes.
        recipient: HexBinary,
        /// What the recipient gets, in uusdm.
        amount: Uint128,
    },
    /// Anyone: pays as much of a returning transfer as the route's limit and escrow allow. Repeat it for the rest.
    Process {
        /// The checkpoint, followed by signatures in the order of the route's validators.
        metadata: HexBinary,
        message: HexBinary,
    },
    /// Anyone: records where a Hyperlane validator publishes its checkpoints of this chain.
    Announce {
        /// The validator's 20-byte Ethereum address.
        validator: HexBinary,
        storage_location: String,
        /// The validator's signature of the location.
        signature: HexBinary,
    },
    /// Anyone: donates the attached USDM to a route's escrow, to repair a theft. It also works during a pause.
    Refill { domain: u32 },
    /// Owner: opens a route, or replaces its terms.
    SetRoute(RouteTerms),
    /// Owner or guardian: pauses one direction of a route.
    Pause { switch: Switch },
    /// Owner: extends a guardian's pause until the owner lifts it.
    ConfirmPause { switch: Switch },
    /// Owner: lifts a pause, if there is one. The guardian can end a time-limited pause, with an hour's delay.
    Unpause { switch: Switch },
    /// Owner: replaces or removes the guardian. Its expiry (`sunset`) can only be moved earlier.
    SetGuardian { guardian: Option<GuardianUnchecked> },
    /// Two-step transfer of ownership. Ownership cannot be renounced.
    UpdateOwnership(Action),
}

/// The owner's settings for one route.
#[cw_serde]
pub struct RouteTerms {
    /// The other chain's domain, such as 1 for Ethereum.
    pub domain: u32,
    /// Rises when the validators, threshold or tree change, so that an older proposal cannot restore them.
    pub revision: u32,
    /// What clients call the chain, such as `ethereum`: a lowercase letter, then up to 31 letters, digits or hyphens.
    pub name: String,
    /// The token contract on that chain, padded to 32 bytes. It is permanent after the first transfer.
    pub router: HexBinary,
    /// Length of an address on that chain: 20 or 32. It is permanent after the first transfer.
    pub address_bytes: u8,
    /// The Merkle tree hook on that chain, padded to 32 bytes.
    pub tree: HexBinary,
    /// Ethereum addresses of the 1 to 20 validators who sign that chain's messages.
    pub validators: Vec<HexBinary>,
    /// How many of them must sign: more than half.
    pub threshold: u8,
    /// Maximum escrow, in uusdm.
    pub cap: Uint128,
    /// Daily outbound limit, in uusdm: at most half of `home`. Zero retires the route.
    pub out: Uint128,
    /// Daily inbound limit, in uusdm.
    pub home: Uint128,
    /// Fee per outbound transfer, in uusdm.
    pub fee: Uint128,
    /// Account that receives the fees, usually the relayer's.
    pub fee_recipient: String,
}

impl RouteTerms {
    /// Validates everything that depends on neither the chain nor the contract's state.
    pub fn check(&self) -> Result<(), InvalidInput> {
        self.check_name()?;
        if !matches!(self.address_bytes, 20 | 32) {
            return Err(InvalidInput::new("address_bytes", self.address_bytes, "20 or 32"));
        }
        self.check_address("router", &self.router)?;
        self.check_address("tree", &self.tree)?;
        self.check_validators()?;
        let zero = Uint128::zero();
        InvalidInput::unless_within("cap", self.cap, zero, MAX_AMOUNT)?;
        InvalidInput::unless_within("home", self.home, MIN_HOME, MAX_AMOUNT)?;
        // Otherwise, round trips could use up the whole inbound limit for ever.
        InvalidInput::unless_within("out", self.out.u128(), 0, self.home.u128() / 2)?;
        InvalidInput::unless_within("fee", self.fee, zero, MAX_AMOUNT)
    }

    /// The lowest revision with which these terms can replace `old`. A change of limits keeps the revision, so it can
    /// neither undo nor block a change of validators.
    pub fn min_revision(&self, old: &Self) -> u64 {
        let same =
            self.validators == old.validators && self.threshold == old.threshold && self.tree == old.tree;
        u64::from(old.revision) + u64::from(!same)
    }

    /// Rejects a recipient that the other chain cannot pay, or that could never spend the tokens.
    pub fn check_recipient(&self, recipient: &HexBinary) -> Result<Word, InvalidInput> {
        if *recipient == self.router {
            return Err(InvalidInput::new("recipient", recipient, "an account other than the token itself"));
        }
        self.check_address("recipient", recipient)
    }

    fn check_address(&self, field: &str, address: &HexBinary) -> Result<Word, InvalidInput> {
        let word = sized(field, address)?;
        if word == Word::default() || unpadded(&word).len() != usize::from(self.address_bytes) {
            let expected = format!("a nonzero address of {} bytes", self.address_bytes);
            return Err(InvalidInput::new(field, address, expected));
        }
        Ok(word)
    }

    fn check_name(&self) -> Result<(), InvalidInput> {
        InvalidInput::unless_within("name length", self.name.len(), 1, MAX_NAME)?;
        let plain = self.name.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'));
        if plain && self.name.starts_with(|first: char| first.is_ascii_lowercase()) {
            return Ok(());
        }
        let expected = "lowercase letters, digits and hyphens, starting with a letter";
        Err(InvalidInput::new("name", self.name.escape_default(), expected))
    }

    fn check_validators(&self) -> Result<(), InvalidInput> {
        let count = self.validators.len();
        InvalidInput::unless_within("number of validators", count, 1, MAX_VALIDATORS)?;
        let mut seen = BTreeSet::new();
        for validator in &self.validators {
            let address = sized("validator", validator)?;
            if address == [0; 20] || !seen.insert(address) {
                return Err(InvalidInput::new("validators", validator, "distinct nonzero addresses"));
            }
        }
        InvalidInput::unless_within("threshold", self.threshold.into(), count / 2 + 1, count)
    }
}

/// The pause switches of a route, by its domain.
#[cw_serde]
#[derive(Copy, Eq)]
pub enum Switch {
    /// Outbound transfers.
    Out(u32),
    /// Inbound transfers.
    Home(u32),
}

impl Switch {
    pub fn domain(self) -> u32 {
        match self {
            Self::Out(domain) | Self::Home(domain) => domain,
        }
    }
}

impl fmt::Display for Switch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Out(domain) => write!(f, "out:{domain}"),
            Self::Home(domain) => write!(f, "home:{domain}"),
        }
    }
}

#[cw_serde]
#[derive(QueryResponses)]
pub enum QueryMsg {
    /// This network's domain, the denom and the guardian.
    #[returns(ConfigResponse)]
    Config {},
    /// The owner and the pending owner.
    #[returns(cw_ownable::Ownership<String>)]
    Ownership {},
    /// All routes, with their terms, totals, current limits and pauses.
    #[returns(RoutesResponse)]
    Routes {},
    /// The unpaid rest of an inbound message.
    #[returns(UnpaidResponse)]
    Unpaid { id: HexBinary },
    /// Simulates an outbound transfer.
    #[returns(crate::refusal::Simulation<TransferReceipt>)]
    SimulateTransfer { dest_domain: u32, recipient: HexBinary, amount: Uint128 },
    /// The pause state of every route.
    #[returns(crate::pause::PausesResponse<Switch>)]
    Pauses {},
    /// Checks that the contract's coins cover all escrows.
    #[returns(crate::InvariantsResponse)]
    Invariants {},
    /// For Hyperlane's agents: the next nonce, deliveries, and the address of the security module.
    #[returns(agents::MailboxResponse)]
    Mailbox(agents::MailboxQuery),
    /// For Hyperlane's agents: the Merkle tree of outbound messages.
    #[returns(agents::MerkleHookResponse)]
    MerkleHook(agents::MerkleHookQuery),
    /// For Hyperlane's agents: whose signatures an inbound message needs.
    #[returns(agents::IsmResponse)]
    Ism(agents::IsmQuery),
    /// For Hyperlane's agents: the locations that up to 20 validators have announced.
    #[returns(agents::StorageLocationsResponse)]
    GetAnnounceStorageLocations { validators: Vec<HexBinary> },
    /// For Hyperlane's tools: the coin that this contract locks.
    #[returns(agents::TokenResponse)]
    TokenDefault(agents::TokenQuery),
}

#[cw_serde]
pub struct ConfigResponse {
    pub domain: u32,
    pub denom: String,
    pub guardian: Option<Guardian>,
}

#[cw_serde]
pub struct RoutesResponse {
    /// Time of the block that this response describes, in Unix seconds.
    pub time: u64,
    pub routes: Vec<RouteResponse>,
}

#[cw_serde]
pub struct RouteResponse {
    pub terms: RouteTerms,
    /// Total of all outbound transfers and refills, in uusdm.
    pub sent: Uint128,
    /// Total paid for inbound transfers, in uusdm.
    pub returned: Uint128,
    /// `sent` minus `returned`.
    pub escrow: Uint128,
    /// The outbound limit, refilled up to this block.
    pub out: TokenBucket,
    /// The inbound limit, refilled up to this block.
    pub home: TokenBucket,
    pub out_paused: bool,
    pub home_paused: bool,
}

#[cw_serde]
pub struct UnpaidResponse {
    /// In uusdm. Null before the first installment, and zero once the message is delivered.
    pub unpaid: Option<Uint128>,
}

#[cw_serde]
pub struct TransferReceipt {
    /// The route's fee, in uusdm.
    pub fee: Uint128,
    /// The coins to attach: the amount plus the fee, in uusdm.
    pub total: Uint128,
}
