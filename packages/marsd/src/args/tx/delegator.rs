use clap::{Args, Subcommand};

use crate::args::tx::TxArgs;
use crate::args::tx::roles::TransferOwnership;
use crate::args::tx::treasury::VoteArg;

#[derive(Debug, Subcommand)]
pub enum Delegator {
    /// Cast the owner's decision on a proposal; without one, the bond votes no
    Vote {
        #[command(flatten)]
        name: Name,
        proposal: u64,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Claim staking rewards, or unbonded assets from another DAO
    Claim(Call),
    /// Return idle assets to the treasury or the DAO
    GiveBack {
        #[command(flatten)]
        name: Name,
        /// Symbol or denom [default: the staked asset]
        asset: Option<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: stake assets that were transferred to the delegator
    Stake(Stake),
    /// Owner, and in recovery anyone: start unbonding
    Unstake(Stake),
    /// Owner: return assets that were never staked, regardless of the treasury's caps and pauses
    Release {
        #[command(flatten)]
        name: Name,
        /// Amount, such as 1000XMS
        amount: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: move stake to another validator
    Redelegate {
        #[command(flatten)]
        name: Name,
        /// Amount, such as 1000XMS
        amount: String,
        /// Operator address of the validator that has the stake
        source: String,
        /// Operator address of the validator that gets it
        destination: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: decide how to vote on a proposal
    Decide {
        #[command(flatten)]
        name: Name,
        proposal: u64,
        option: VoteArg,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: offer the ownership to another account
    #[group(skip)]
    TransferOwnership {
        #[command(flatten)]
        name: Name,
        #[command(flatten)]
        transfer: TransferOwnership,
    },
    /// Accept the ownership that was offered to you
    AcceptOwnership(Call),
}

#[derive(Debug, Args)]
pub struct Name {
    /// bond, delegator-NAME or an address; marsd query delegator list shows them
    pub delegator: String,
}

#[derive(Debug, Args)]
pub struct Call {
    #[command(flatten)]
    pub name: Name,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Args)]
pub struct Stake {
    #[command(flatten)]
    pub name: Name,
    /// Amount, such as 1000XMS
    pub amount: String,
    /// Operator address of the validator, if the venue is the chain
    #[arg(long, value_name = "ADDRESS")]
    pub validator: Option<String>,
    #[command(flatten)]
    pub tx: TxArgs,
}
