//! The queries of Hyperlane's agents and tools, which fix every name here. They expect a mailbox, a Merkle tree hook,
//! a security module (ISM) and a token. One contract plays all four.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, HexBinary};

#[cw_serde]
pub enum MailboxQuery {
    /// The nonce of the next outbound message.
    Nonce {},
    /// Whether an inbound message has been paid in full.
    MessageDelivered { id: HexBinary },
    /// This contract's address.
    DefaultIsm {},
    /// This contract's address, whoever the recipient is.
    RecipientIsm { recipient_addr: String },
}

#[cw_serde]
pub enum MailboxResponse {
    Nonce(u32),
    Delivered(bool),
    DefaultIsm(Addr),
    Ism(Addr),
}

#[cw_serde]
pub enum MerkleHookQuery {
    /// The number of leaves.
    Count {},
    /// The latest left node of each of the 32 levels, and the number of leaves.
    Tree {},
    /// The root, and the index of the last leaf.
    CheckPoint {},
}

#[cw_serde]
#[serde(untagged)]
pub enum MerkleHookResponse {
    Tree {
        branch: Vec<HexBinary>,
        count: u32,
    },
    CheckPoint {
        root: HexBinary,
        /// Despite its name, the index of the last leaf.
        count: u32,
    },
    Count {
        count: u32,
    },
}

#[cw_serde]
pub enum IsmQuery {
    /// Always `message_id_multisig`.
    ModuleType {},
    /// The validators and threshold of the message's origin.
    VerifyInfo { message: HexBinary },
    /// Whether enough of them have signed the message.
    Verify { metadata: HexBinary, message: HexBinary },
}

#[cw_serde]
#[serde(untagged)]
pub enum IsmResponse {
    ModuleType { r#type: String },
    VerifyInfo { threshold: u8, validators: Vec<HexBinary> },
    Verify { verified: bool },
}

#[cw_serde]
pub struct StorageLocationsResponse {
    /// Each requested validator and its locations, newest last.
    pub storage_locations: Vec<(HexBinary, Vec<String>)>,
}

#[cw_serde]
pub enum TokenQuery {
    /// The denom of the coin.
    TokenType {},
}

#[cw_serde]
pub struct TokenResponse {
    pub r#type: TokenType,
}

#[cw_serde]
pub enum TokenType {
    Native(NativeToken),
}

#[cw_serde]
pub enum NativeToken {
    Fungible { denom: String },
}
