use std::path::PathBuf;

use clap::{Args, Subcommand, ValueEnum};
use mars_types::governance::Choice;

use crate::args::tx::TxArgs;
use crate::args::tx::staking::Delegate;

#[derive(Debug, Subcommand)]
pub enum Gov {
    /// Print a proposal file to start from
    Template {
        kind: Kind,
        /// For params: the contract whose current parameters to fill in, like treasury. For foreign-asset: the coin, like
        /// ibc/HASH
        #[arg(value_name = "CONTRACT|COIN")]
        about: Option<String>,
    },
    /// Simulate a proposal as the DAO, and submit it
    Propose(Propose),
    /// Vote on a proposal; a vote is final
    Vote(VoteArgs),
    /// Start the timelock of a proposal that passed
    Queue(StepArgs),
    /// Execute a proposal whose timelock is over
    Execute(StepArgs),
    /// Guardian: veto a proposal before it is executed
    Veto {
        proposal: u64,
        /// Public reason
        #[arg(long, value_name = "TEXT")]
        reason: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Cancel your proposal, or one whose proposer no longer has the power to propose
    Cancel(ProposalArgs),
    /// Delegate the votes of your stake
    Delegate(Delegate),
    /// Have the DAO accept the ownership of a contract
    AcceptOwnership {
        /// Contract: an address or a contract name
        contract: String,
        #[command(flatten)]
        tx: TxArgs,
    },
}

#[derive(Debug, Clone, Copy, ValueEnum)]
pub enum Kind {
    /// A text without messages
    Text,
    /// Parameters of a contract
    Params,
    /// An asset that the treasury accepts
    Asset,
    /// A coin of another chain that the treasury accepts
    ForeignAsset,
    /// A price of XMS from its pool
    Price,
    /// Recovery
    Recovery,
    /// The treasury's vote in another DAO
    Vote,
    /// The treasury's vote in the chain's governance
    ChainVote,
    /// XMS from the treasury's reserve
    Spend,
    /// Coins or tokens that the DAO holds
    Send,
    /// Stablecoins of the DAO as surplus of the treasury
    Surplus,
    /// New code for a contract
    Migrate,
    /// A new guardian
    Guardian,
    /// The DAO's own parameters
    Dao,
    /// Contracts that give voting power
    Votes,
    /// Contracts of the protocol
    Contracts,
    /// XMS that is released over time
    Vesting,
    /// An airdrop
    Airdrop,
    /// The end of a wrong airdrop
    AirdropCancel,
    /// More XMS for an airdrop that is short
    AirdropFund,
    /// Rewards for liquidity and trades
    Incentives,
    /// Unspent rewards back to the DAO
    IncentivesRecover,
    /// The launch of USDM by genesis
    Launch,
    /// Membership tokens
    Drop,
    /// A new delegator, which stakes and votes on the chain or in another DAO
    Delegator,
    /// Surplus of the treasury, staked by a delegator
    DelegatorStake,
    /// The end of a delegator's stake
    DelegatorUnstake,
    /// The vote of the bond or of another delegator
    DelegatorVote,
    /// A delegator's proposal in another DAO
    DelegatorPropose,
    /// More XMS of the DAO with the chain's validators, or with other ones
    Bond,
    /// The bond's proposal in the chain's governance
    BondPropose,
    /// Coins that reached the gateway without an order
    GatewaySweep,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
pub enum VoteChoice {
    #[value(alias = "yes")]
    For,
    #[value(alias = "no")]
    Against,
    Abstain,
}

impl From<VoteChoice> for Choice {
    fn from(choice: VoteChoice) -> Self {
        match choice {
            VoteChoice::For => Self::For,
            VoteChoice::Against => Self::Against,
            VoteChoice::Abstain => Self::Abstain,
        }
    }
}

#[derive(Debug, Args)]
pub struct VoteArgs {
    pub proposal: u64,
    /// yes and no work too
    #[arg(ignore_case = true)]
    pub choice: VoteChoice,
    /// If voting has not begun, wait until it does
    #[arg(long)]
    pub wait: bool,
    #[command(flatten)]
    pub sources: SourceArgs,
    #[command(flatten)]
    pub tx: TxArgs,
}

/// Sources of voting power to leave out.
#[derive(Debug, Args)]
pub struct SourceArgs {
    /// Ignore the voting power from this source, for example because it uses up all gas
    #[arg(long, value_name = "SOURCE")]
    pub without: Vec<String>,
}

#[derive(Debug, Args)]
pub struct StepArgs {
    pub proposal: u64,
    /// If it is too early, wait
    #[arg(long)]
    pub wait: bool,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Args)]
pub struct ProposalArgs {
    pub proposal: u64,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Args)]
pub struct Propose {
    /// Proposal file, TOML or JSON; marsd tx gov template prints one to start from
    pub file: PathBuf,
    /// Propose it even if its messages currently fail
    #[arg(long, alias = "though-failing")]
    pub allow_failing: bool,
    #[command(flatten)]
    pub sources: SourceArgs,
    #[command(flatten)]
    pub tx: TxArgs,
}
