use std::path::PathBuf;

use clap::{Args, Subcommand};
use mars_client::moment::Moment;

use crate::args::tx::TxArgs;
use crate::args::tx::roles::Roles;
use crate::args::tx::terms::Gift;

#[derive(Debug, Subcommand)]
pub enum Membership {
    /// Mint a token of a drop, for its price
    Mint {
        /// Number of the drop
        drop: u32,
        /// File of marsd drop build, for those who can mint before the open sale
        #[arg(long, value_name = "FILE")]
        list: Option<PathBuf>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Burn an item to raise another one of the same drop and level
    Forge {
        /// The token that rises by a level
        keep: String,
        /// The token that is burned
        burn: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Wear a token, so that your stake earns more
    Wear(Token),
    /// Take a token off, so that it can be transferred
    TakeOff(Token),
    /// Apply the current boosts to what an account wears, and tell staking
    Tell {
        /// Account: an address, a key name or a contract name
        account: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Transfer a token
    Transfer {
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
        token: String,
        /// Contract: an address or a contract name
        contract: String,
        /// JSON
        msg: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Let another account transfer a token
    Approve {
        token: String,
        #[command(flatten)]
        spender: Spender,
    },
    /// Take back what approve allowed
    Revoke {
        token: String,
        /// Account: an address, a key name or a contract name
        spender: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Let another account transfer all your tokens
    ApproveAll(Spender),
    /// Take back what approve-all allowed
    RevokeAll {
        /// Account: an address, a key name or a contract name
        spender: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Burn a token
    Burn(Token),
    /// Claim the rewards of your tokens
    ClaimReward {
        #[arg(required = true)]
        tokens: Vec<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Send what nobody claimed of a reward to the fee collector
    EndReward {
        /// Number of the drop
        drop: u32,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: change a drop; its list can change until the first token is minted
    UpdateDrop {
        /// Number of the drop
        drop: u32,
        /// Fewer tokens than before
        #[arg(long, value_name = "N")]
        supply: Option<u32>,
        /// An earlier end: a duration from now, or seconds since 1970
        #[arg(long, value_name = "MOMENT")]
        end: Option<Moment>,
        /// File of marsd drop build
        #[arg(long, value_name = "FILE", requires = "start")]
        list: Option<PathBuf>,
        /// When those on the list can mint
        #[arg(long, value_name = "MOMENT", requires = "list")]
        start: Option<Moment>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: give XMS to everybody who owns a token of a drop
    Reward {
        /// Number of the drop
        drop: u32,
        /// For each token, like 5XMS
        each: String,
        /// Until when it can be claimed: a duration from now, or seconds since 1970
        #[arg(long, value_name = "MOMENT", default_value = "90d")]
        until: Moment,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set how much tokens boost, in basis points; tell applies it to tokens that are already worn
    SetBoosts {
        #[arg(long, value_name = "BP")]
        boarding_pass: u16,
        #[arg(long, value_name = "BP")]
        captain: u16,
        /// For each level
        #[arg(long, value_name = "BP")]
        item: u16,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set the contracts that are told of boosts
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
    /// When this expires: a duration from now, or seconds since 1970 [default: never]
    #[arg(long, value_name = "MOMENT")]
    pub expires: Option<Moment>,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Args)]
pub struct Token {
    /// Id of the token
    pub token: String,
    #[command(flatten)]
    pub tx: TxArgs,
}
