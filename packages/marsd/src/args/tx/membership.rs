use std::path::PathBuf;

use clap::{Args, Subcommand};
use mars_client::moment::Moment;

use crate::args::tx::TxArgs;
use crate::args::tx::roles::Roles;
use crate::args::tx::terms::Gift;

#[derive(Debug, Subcommand)]
pub enum Membership {
    /// Mint a token from a drop, paying the mint price
    Mint {
        /// Drop id
        drop: u32,
        /// Allowlist file from marsd drop build, to mint before the public sale
        #[arg(long, value_name = "FILE")]
        list: Option<PathBuf>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Level up an item by burning another of the same drop and level
    Forge {
        /// Token id to level up
        keep: String,
        /// Token id to burn
        burn: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Wear a token to boost your staking rewards
    Wear(Token),
    /// Take a token off, so that it can be transferred
    TakeOff(Token),
    /// Apply the current boosts to an account's worn tokens, and notify the reward contracts
    #[command(visible_alias = "notify")]
    Tell {
        /// Account: an address, a key name or a contract name
        account: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Transfer a token
    Transfer {
        /// Token id
        token: String,
        /// Account: an address, a key name or a contract name
        to: String,
        #[command(flatten)]
        gift: Gift,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Transfer a token to a contract, together with a message
    Send {
        /// Token id
        token: String,
        /// Contract: an address or a contract name
        contract: String,
        /// Message, as JSON
        msg: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Let another account transfer a token
    Approve {
        /// Token id
        token: String,
        #[command(flatten)]
        spender: Spender,
    },
    /// Revoke an approval for one token
    Revoke {
        /// Token id
        token: String,
        /// Account: an address, a key name or a contract name
        spender: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Let another account transfer all your tokens
    ApproveAll(Spender),
    /// Revoke an approval for all your tokens
    RevokeAll {
        /// Account: an address, a key name or a contract name
        spender: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Burn a token
    Burn(Token),
    /// Claim the XMS rewards for your tokens
    ClaimReward {
        /// Token ids
        #[arg(required = true)]
        tokens: Vec<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Send a drop's expired, unclaimed rewards to the fee collector
    EndReward {
        /// Drop id
        drop: u32,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: update a drop; its allowlist can change only until the first token is minted
    UpdateDrop {
        /// Drop id
        drop: u32,
        /// Lower the supply to this many tokens
        #[arg(long, value_name = "N")]
        supply: Option<u32>,
        /// An earlier end time: a duration from now, or a Unix timestamp
        #[arg(long, value_name = "TIME")]
        end: Option<Moment>,
        /// Allowlist file from marsd drop build
        #[arg(long, value_name = "FILE", requires = "start")]
        list: Option<PathBuf>,
        /// When allowlist minting starts
        #[arg(long, value_name = "TIME", requires = "list")]
        start: Option<Moment>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: fund an XMS reward for a drop's token holders
    Reward {
        /// Drop id
        drop: u32,
        /// Reward per token, like 5XMS
        each: String,
        /// Claim deadline: a duration from now, or a Unix timestamp
        #[arg(long, value_name = "TIME", default_value = "90d")]
        until: Moment,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set the boost of each token class, in basis points; use the notify command to update tokens that
    /// are already worn
    SetBoosts {
        /// Boost for a Boarding Pass
        #[arg(long, value_name = "BP")]
        boarding_pass: u16,
        /// Boost for a Captain
        #[arg(long, value_name = "BP")]
        captain: u16,
        /// Boost per item level
        #[arg(long, value_name = "BP")]
        item: u16,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set the contracts that are notified of boost changes
    SetListeners {
        /// Contracts: addresses or contract names
        listeners: Vec<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner or guardian: pause minting
    Pause(TxArgs),
    /// Owner: extend a guardian's pause until the owner lifts it
    ConfirmPause(TxArgs),
    /// Owner: lift a pause
    Unpause(TxArgs),
    #[command(flatten)]
    Roles(Roles),
}

#[derive(Debug, Args)]
pub struct Spender {
    /// Account: an address, a key name or a contract name
    pub spender: String,
    /// When the approval expires: a duration from now, or a Unix timestamp [default: never]
    #[arg(long, value_name = "TIME")]
    pub expires: Option<Moment>,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Args)]
pub struct Token {
    /// Token id
    pub token: String,
    #[command(flatten)]
    pub tx: TxArgs,
}
